/**
 * The Because panel: the recorded chain of causes from the selected thing back to an action. Clicking a
 * sentence asks for its own causes, clicking a time moves the timeline there. evidence.js draws evidence and
 * consequences. Pure.
 */
import { link } from '../stage/glyphs.js';
import { formatInstant, tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Causes } from '../state/causes.js' */
/** @import { Projection } from '../state/projection.js' */

/** @typedef {typeof import('./evidence.js')} Drawing */

/** Things that may be waiting for something. */
const MAY_WAIT = /^(pods|nodes|machines|components)\//;
/** References that belong to an API object. */
const HAS_OWNERS = /^(pods|nodes|services|object|machines\/worker-)/;

/**
 * @param {Causes} causes
 * @param {Projection} projection
 * @param {boolean} mayGo Whether the timeline may be moved.
 * @param {boolean} isStill A kept moment.
 * @param {Drawing | null} drawing
 */
export function trees(causes, projection, mayGo, isStill, drawing) {
  const { answer: because, consequences: tree } = causes;
  if (!because) {
    return [
      heading(0),
      tag(
        'p',
        { class: 'empty', 'data-because': '' },
        causes.of
          ? t('Looking for the causes…')
          : t(
              'Select a machine, a component or a pod to see the causes of its state, step by step back to what you did.',
            ),
      ),
    ];
  }
  const first = because.links[0];
  return [
    heading(causes.trail.length, first && !isStill ? first.number : 0, tree !== null),
    tag(
      'p',
      { key: 'announcement', class: 'visually-hidden', role: 'status', lang: 'en' },
      tree ? (tree.answer?.title ?? '') : announcement(because),
    ),
    ...(tree
      ? (drawing?.caused(tree.answer, mayGo) ?? [
          tag('p', { key: 'wait', class: 'empty' }, t('Looking for the causes…')),
        ])
      : explanation(causes, projection, mayGo, isStill, drawing)),
  ];
}

/** The question, the summary and the chain. */
function explanation(causes, projection, mayGo, isStill, drawing) {
  const { answer: because, openEvidence: opened } = causes;
  return [
    question(because),
    ...(drawing?.before(because, mayGo) ?? []),
    tag(
      'ol',
      { key: 'chain', class: 'chain', lang: 'en', 'data-because': because.of },
      because.links.map((each) =>
        chainLink(each, because.of, opened === each.number, mayGo, isStill, drawing),
      ),
    ),
    because.missing && tag('p', { key: 'missing', class: 'empty', lang: 'en' }, because.missing),
    MAY_WAIT.test(because.of) &&
      !isStill &&
      tag(
        'button',
        {
          key: 'waiting',
          type: 'button',
          class: 'link-button',
          'data-act': `why:waiting/${because.of}`,
          'data-waiting': '',
        },
        t('Why has nothing happened yet?'),
      ),
    HAS_OWNERS.test(because.of) &&
      tag(
        'button',
        {
          key: 'owners',
          type: 'button',
          class: 'link-button',
          'data-act': `graph:${because.of}`,
          'aria-haspopup': 'dialog',
        },
        t('Owners and owned objects'),
      ),
  ];
}

function question(because) {
  return tag(
    'div',
    { key: 'question', class: 'question' },
    tag(
      'div',
      null,
      tag('h3', { 'data-because-title': '', lang: 'en' }, because.title),
      tag(
        'p',
        { class: 'full' },
        because.of.startsWith('change/')
          ? t('change {number}', { number: because.of.slice(7) })
          : because.of.replace(/^(pods|nodes|machines|components)\//, ''),
      ),
    ),
  );
}

/** One link of the chain: symbol, sentence, time, and a button for its evidence. */
function chainLink(each, asked, isOpen, mayGo, isStill, drawing) {
  const tables = each.evidence ?? [],
    beside = each.beside ?? [];
  const more = tables.length + beside.length > 0 && drawing;
  return tag(
    'li',
    { key: String(each.number), class: each.glyph },
    tag(
      'button',
      {
        type: 'button',
        class: 'sentence',
        'data-act': `why:change/${each.number}`,
        'data-link': each.number,
        'aria-current': asked === `change/${each.number}` && 'true',
      },
      tag('svg', { viewBox: '-8 -8 16 16', 'aria-hidden': 'true' }, link(each)),
      tag('span', { class: 'message-text' }, each.message),
      each.detail && tag('span', { class: 'detail' }, each.detail),
    ),
    instantButton(each.at, mayGo),
    more &&
      tag(
        'button',
        {
          type: 'button',
          class: 'more',
          'data-act': `evidence:${each.number}`,
          'aria-expanded': String(isOpen),
          'data-evidence': each.number,
        },
        drawing.label(tables, beside),
      ),
    each.glyph === 'you' &&
      mayGo &&
      tag(
        'button',
        { type: 'button', class: 'more undo', 'data-act': `go:${Math.max(each.at - 1, 0)}`, 'data-undo': '' },
        t('Undo: go back to just before it'),
      ),
    each.glyph === 'you' &&
      !isStill &&
      tag(
        'button',
        { type: 'button', class: 'more', 'data-act': `caused:${each.number}`, 'data-caused': each.number },
        t('What did this cause?'),
      ),
    isOpen && more && drawing.behind(tables, beside, mayGo),
  );
}

/**
 * A time that moves the timeline there, or plain text.
 *
 * @param {number} at
 * @param {boolean} mayGo
 */
export const instantButton = (at, mayGo) =>
  mayGo
    ? tag(
        'button',
        {
          type: 'button',
          class: 'at',
          'data-act': `go:${at}`,
          title: t('Show this moment'),
          'aria-label': t('Show the cluster at {instant}', { instant: formatInstant(at) }),
        },
        formatInstant(at),
      )
    : tag('span', { class: 'at' }, formatInstant(at));

/** The answer for screen readers: the question, the length of the chain, and its first cause. */
function announcement({ title, message, links, missing }) {
  const last = links.at(-1);
  if (!last) return `${title} ${missing ?? ''}`;
  return `${title} ${message ?? ''} ${t('{count} steps. The first cause: {end}', { count: links.length, end: last.message })}`;
}

const heading = (depth, number = 0, isTree = false) =>
  tag(
    'h2',
    { key: 'heading' },
    tag('span', null, isTree ? t('What it caused') : t('Because')),
    tag(
      'span',
      { key: 'ways', class: 'ways' },
      number > 0 &&
        tag(
          'button',
          {
            type: 'button',
            class: 'link-button',
            'data-act': isTree ? 'chain' : `caused:${number}`,
            title: 'Shift+B',
            'data-turn': '',
          },
          isTree ? t('Because') : t('What it caused'),
        ),
      depth > 0 &&
        !isTree &&
        tag('button', { type: 'button', class: 'link-button', 'data-act': 'back' }, t('Back')),
    ),
  );
