/**
 * Inside an etcd member: the Raft log of every member, committed and discarded entries, and the messages
 * between members. Pure.
 */
import { crown } from '../stage/glyphs.js';
import { classes, formatInstant, tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import { termOf } from './parts.js';
import { sequence } from './sequence.js';

/**
 * The legend of the term colours.
 *
 * @param {any} view
 */
export const aside = (view) =>
  view.terms.filter(Boolean).length > 0 && [
    tag('span', { key: 'message' }, t('Colours show terms:')),
    ...view.terms
      .filter(Boolean)
      .map((term) =>
        tag(
          'span',
          { key: `term${term}`, class: 'swatch' },
          tag('i', { class: termOf(term) }),
          t('term {term}', { term }),
        ),
      ),
  ];

/**
 * @param {any} view
 * @param {{now: number, width: number, height: number}} eye
 */
export const draw = (view, eye) => [
  tag(
    'section',
    { key: 'logs', class: 'logs', 'data-newest-right': '', 'aria-label': t('The log of each member') },
    columns(view),
    ...view.members.map((member) => memberOf(member, view)),
  ),
  tag(
    'section',
    { key: 'sequence-pane', class: 'sequence-pane', 'data-stick': '' },
    tag('h3', null, t('The messages'), tag('small', null, t('from top to bottom'))),
    view.sequence
      ? sequence(view.sequence, { ...eye, named: 'machine' })
      : tag(
          'p',
          { key: 'fast', class: 'absent' },
          t('The cluster is running too fast to show individual messages. Slow down or pause to see them.'),
        ),
  ),
];

function columns(view) {
  const last = view.indexes.at(-1) ?? 0;
  return tag(
    'div',
    { key: 'columns', class: 'log-row indexes', style: { '--cells': view.indexes.length } },
    tag(
      'h3',
      null,
      t('The log, by index'),
      tag(
        'span',
        { class: 'pager' },
        tag(
          'button',
          {
            type: 'button',
            'data-act': `depth-window:${Math.max(view.indexes[0] - 1, 1)}`,
            'aria-label': t('Earlier entries'),
            disabled: view.indexes[0] <= 1,
          },
          '‹',
        ),
        tag(
          'button',
          {
            type: 'button',
            'data-act': `depth-window:${last + view.indexes.length >= view.newest ? 0 : last + view.indexes.length}`,
            'aria-label': t('Later entries'),
            disabled: last >= view.newest,
          },
          '›',
        ),
      ),
    ),
    ...view.indexes.map((index) => tag('span', { key: String(index), class: 'index' }, String(index))),
  );
}

function memberOf(member, view) {
  const { name, cells, here, dropped } = member;
  const leads = member.role === 'leader';
  return tag(
    'div',
    {
      key: name,
      style: { '--cells': view.indexes.length },
      class: classes('log-row', here && 'here', !member.runs && 'stopped', member.cut && 'cutoff'),
    },
    tag(
      'div',
      {
        class: 'member',
        'data-see': `components/${name}/etcd`,
        'data-walk': '',
        tabindex: -1,
        role: 'button',
        'aria-label': `${t('etcd on {machine}', { machine: name })}, ${memberState(member)}`,
      },
      tag('b', null, t('etcd on {machine}', { machine: name })),
      leads && tag('svg', { class: 'crownbox', viewBox: '-1 -1 17 12', 'aria-hidden': 'true' }, crown(0, 0)),
      tag('span', { key: 'standing' }, memberState(member)),
      tag('span', { key: 'how' }, member.runs ? t('commit {commit}, applied {applied}', member) : member.why),
    ),
    ...cells.map((cell, index) => cellOf(cell, view.indexes[index])),
    member.runs && tag('div', { key: 'under', class: 'under' }, ...commitBar(member, view)),
    dropped.length > 0 &&
      tag('div', { key: 'dropped', class: 'under drops' }, ...droppedEntries(member, view)),
  );
}

/** For example "follower in term 3, voted for cp-3". */
function memberState(member) {
  if (!member.runs) return t('not running');
  const words = [
    member.role === 'leader'
      ? t('leader of term {term}', member)
      : member.role === 'follower'
        ? t('follower in term {term}', member)
        : t('{role} in term {term}', member),
    member.vote && member.vote !== member.name && t('voted for {vote}', member),
    member.frozen && t('frozen'),
    member.cut && t('cable unplugged'),
  ];
  return words.filter(Boolean).join(', ');
}

function cellOf(cell, index) {
  if (!cell) return tag('span', { key: `cell${index}`, class: 'entry none' });
  const words =
    cell.state === 'coming'
      ? t('entry {index} of term {term}, {what}, not here yet', { ...cell, index })
      : t('entry {index} of term {term}, {what}', { ...cell, index });
  return tag(
    'span',
    {
      key: `cell${index}`,
      class: classes('entry', cell.state, cell.state === 'held' && termOf(cell.term)),
      'data-see': cell.change ? `change/${cell.change}` : null,
      'data-walk': '',
      tabindex: -1,
      role: 'button',
      'aria-label': words,
      title: cell.full,
    },
    tag('b', null, cell.state === 'compacted' ? '' : t('term {term}', cell)),
    tag('span', null, cell.what),
  );
}

const NOTE_CELLS = 4;

/** The bar below committed entries, and a note about missing ones. */
function commitBar(member, { indexes }) {
  const done = indexes.filter((index) => index <= member.commit).length,
    coming = member.cells.findIndex((cell) => cell?.state === 'coming'),
    isNarrow = indexes.length - coming < NOTE_CELLS; // no room beside the bar: put the note below it
  const all = done === indexes.length;
  return [
    done > 0 &&
      tag(
        'div',
        { key: 'bar', class: 'bar', style: { 'grid-column': `1 / span ${done}` } },
        tag(
          'span',
          null,
          all || done < 3 ? t('committed') : t('committed up to here'),
          ' ',
          tag('i', null, '▲'),
        ),
      ),
    done === 0 &&
      member.commit < (indexes[0] ?? 0) &&
      tag(
        'div',
        { key: 'before', class: 'note', style: { 'grid-column': '1 / span 4' } },
        t('committed up to {commit}, before these entries', member),
      ),
    coming >= 0 &&
      tag(
        'div',
        {
          key: 'coming',
          class: classes('note', isNarrow && 'below'),
          style: { 'grid-column': isNarrow ? '1 / -1' : `${coming + 2} / -1` },
        },
        member.coming > 0
          ? t('{coming} on their way from {leader}', member)
          : member.reached
            ? t('{behind} behind {leader}', member)
            : t('{behind} behind {leader}, which cannot reach it', member),
      ),
  ];
}

/** Discarded entries, which never had a majority, at their old index. */
function droppedEntries(member, { indexes }) {
  const first = member.dropped[0],
    column = Math.max(indexes.indexOf(first.index), 0) + 1;
  const many = member.dropped.length > 1;
  const going = first.state === 'going';
  const shown = member.dropped.filter((_, index) => column + index <= indexes.length),
    after = column + shown.length,
    isLeft = indexes.length - after < NOTE_CELLS; // no room to the right
  return [
    ...shown.map((entry, index) =>
      tag(
        'span',
        {
          key: `drop${entry.index}`,
          class: 'entry dropped',
          style: { 'grid-column': `${column + index}` },
          'data-see': entry.change ? `change/${entry.change}` : null,
          'data-walk': '',
          tabindex: -1,
          role: 'button',
          'aria-label': t('entry {index} of term {term}, {what}, was never committed', entry),
          title: entry.full,
        },
        tag('b', null, t('term {term}', entry)),
        tag('s', null, entry.what),
      ),
    ),
    tag(
      'p',
      {
        key: 'words',
        class: classes('drop-words', isLeft && 'left'),
        style: { 'grid-column': isLeft ? `1 / ${column}` : `${after} / -1` },
      },
      tag(
        'span',
        null,
        many
          ? t('{name} wrote these entries, but they were never committed.', member)
          : t('{name} wrote this entry, but it was never committed.', member),
      ),
      ' ',
      tag(
        'small',
        null,
        going
          ? t('Entries of the leader replace them. No client received a confirmation.')
          : t('Dropped at {at} and replaced by entries of {leader}. No client received a confirmation.', {
              at: formatInstant(first.at),
              leader: first.leader,
            }),
      ),
    ),
  ];
}
