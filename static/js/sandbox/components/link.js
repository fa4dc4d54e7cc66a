/** A network cable: latency, delayed messages, connections and recent messages. Pure. */
import { classes, formatInstant, tag } from '../stage/tag.js';
import { decimal, t } from '../i18n.js';
import { sequence } from './sequence.js';

const APART = 200,
  DIGITS = 3;

/**
 * @param {any} view
 * @param {{now: number, width: number}} eye
 */
export const draw = (view, eye) => [
  tag(
    'div',
    { key: 'cards', class: 'facets cable' },
    card('ways', t('Paths'), view.ways.map(wayOf)),
    card(
      'connections',
      t('Open connections'),
      view.connections.length ? view.connections.map(connectionOf) : [none(t('No connection uses it.'))],
    ),
    card(
      'held',
      t('Held back'),
      view.held.length ? view.held.map(heldOf) : [none(t('No message is waiting.'))],
    ),
  ),
  tag(
    'section',
    {
      key: 'sequence-pane',
      class: 'sequence-pane',
      'data-stick': '',
      'aria-label': t('Messages on this link'),
    },
    tag('h3', { key: 'title' }, t('The messages'), tag('small', null, t('from top to bottom'))),
    view.sequence?.lifelines.length
      ? sequence(view.sequence, {
          now: eye.now,
          width: eye.width,
          apart: APART,
          digits: DIGITS,
          named: 'program',
        })
      : tag('p', { key: 'none', class: 'absent' }, t('No message has passed here in the last ten seconds.')),
  ),
];

const card = (key, title, children) =>
  tag('section', { key, class: `facet ${key}` }, tag('h3', null, title), tag('ul', null, children));
const none = (words) => tag('li', { key: 'none', class: 'none' }, words);
const inMs = (duration) => `${decimal(duration / 1000, 2)} ms`;

const wayOf = (way) =>
  tag(
    'li',
    {
      key: `${way.from}|${way.to}`,
      class: classes(!way.open && 'cut'),
      'data-act': `depth:inside:links/${way.from}|${way.to}`,
      'data-walk': '',
      tabindex: -1,
      role: 'button',
      'aria-label': t('{from} and {to}: {state}', { ...way, state: stateOf(way) }),
    },
    tag('b', null, t('{from} and {to}', way)),
    tag('span', null, stateOf(way)),
    tag('code', null, way.held ? t('{held} held', way) : ''),
  );

const stateOf = (way) =>
  !way.open
    ? t('cut')
    : way.drag
      ? t('{latency} plus {drag}', { latency: inMs(way.latency), drag: inMs(way.drag) })
      : inMs(way.latency);

const connectionOf = (row) =>
  tag(
    'li',
    { key: row.ends.join('|'), class: classes(!row.passes && 'cut') },
    tag('b', null, row.ends.join(' – ')),
    tag(
      'span',
      null,
      [
        row.via && t('via {via}', row),
        !row.passes && t('nothing passes'),
        row.kept.length === 1 && t('open only at {one}', { one: row.kept[0] }),
      ]
        .filter(Boolean)
        .join(', '),
    ),
  );

const heldOf = (row) =>
  tag(
    'li',
    { key: row.id },
    tag('b', null, row.message),
    tag('span', null, `${row.from} → ${row.to}`),
    tag('code', null, formatInstant(row.sent, 2)),
  );
