/**
 * The Why? panel: what the selected thing is, what it is doing, and the recorded chain of its causes. Clicking
 * a sentence asks for its own causes, clicking a time moves the timeline there. evidence.js draws evidence and
 * consequences. Pure.
 */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { describeInstant, getClock } from '../projection/instants.js';
import { findInsideAction } from '../scenes/index.js';
import { linkGlyph } from '../scenes/kit/glyphs.js';

/** @import { BecauseMessage, ChainLink } from '../../shared/protocol.js' */
/** @import { Tree } from '../../shared/tag.js' */
/** @import { Causes } from '../state/causes.js' */

/**
 * @typedef {object} Options
 * @property {boolean} mayGo Whether the timeline may be moved.
 * @property {boolean} isStill Whether this is a saved moment.
 * @property {string[]} [services] The keys of the Services to which the user may send the visitors.
 * @property {boolean} [isOnMap] Whether the picture shows the map, from which one can look inside a part.
 * @property {Record<string, object> | null} [switches] The programs that are off, if the user may switch them.
 * @property {{key: string, desired: number} | null} [workload] The Deployment of the thing, if the user may scale it.
 * @property {typeof import('./evidence.js') | null} evidence That module, once it is loaded.
 */

/** References that belong to an API object. */
const OWNED_REFERENCE = /^(pods|nodes|services|object|machines\/worker-)/;

/**
 * @param {Causes} causes
 * @param {Options} options
 */
export function draw(causes, options) {
  const { answer: explanation, consequences } = causes;
  if (!explanation) {
    const invitation = t('Select anything in the picture to see what it is, what it is doing, and why.');
    return [tag('p', { class: 'empty', 'data-because': '' }, causes.of ? t('Loading.') : invitation)];
  }
  const tree = consequences && options.evidence?.drawConsequences(consequences.answer, options.mayGo);
  const service = options.services?.find((key) => explanation.of.endsWith(`services/${key}`));
  const visitorsButton = service && drawButton(`idea-visitors:${service}`, t('Send the visitors here'));
  return [
    (consequences || causes.trail.length > 0) && drawButton(consequences ? 'chain' : 'back', t('Back')),
    tag(
      'p',
      { key: 'announcement', class: 'visually-hidden', role: 'status', lang: 'en' },
      consequences ? (consequences.answer?.title ?? '') : summarise(explanation),
    ),
    ...(consequences
      ? (tree ?? [])
      : [
          ...drawSubject(explanation),
          drawControls(explanation.of, options),
          visitorsButton,
          ...drawCauses(explanation, causes, options),
        ]),
  ];
}

/** @type {(action: string, label: string, attributes?: object) => Tree} */
const drawButton = (action, label, attributes = {}) =>
  tag(
    'button',
    { key: action, type: 'button', class: 'link-button', 'data-act': action, ...attributes },
    label,
  );

/**
 * "Look inside", the switch of a component, and the buttons that scale a Deployment.
 *
 * @param {string} reference
 * @param {Options} options
 */
function drawControls(reference, { isOnMap, switches, workload }) {
  const inside = isOnMap && findInsideAction(reference);
  const [kind, , program] = reference.split('/');
  const isOff = Boolean(switches?.[program]);
  const label = isOff ? t('Switch on') : t('Switch off on all machines');
  const buttons = [
    inside && drawButton(inside, t('Look inside'), { class: 'control' }),
    switches &&
      kind === 'components' &&
      drawButton(`switch:${isOff ? 'on' : 'off'}:${program}`, label, { class: 'control', key: 'switch' }),
    ...(workload ? drawScaleButtons(workload) : []),
  ];
  return buttons.some(Boolean) && tag('p', { key: 'controls', class: 'part-controls' }, buttons);
}

/** @param {NonNullable<Options['workload']>} workload */
function drawScaleButtons({ key, desired }) {
  const name = key.split('/')[1];
  return [desired - 1, desired + 1]
    .filter((count) => count >= 0)
    .map((count) =>
      drawButton(`scale:${key}:${count}`, t('Ask for {count} of {name}', { count, name }), {
        class: 'control',
        key: count > desired ? 'more' : 'fewer',
      }),
    );
}

/**
 * What the thing is, what it is doing, and what it waits for.
 *
 * @param {BecauseMessage} explanation
 */
function drawSubject({ subject, definition, delay }) {
  if (!subject?.name) return [];
  return [
    tag('h2', { key: 'name', lang: 'en' }, subject.name),
    definition && tag('p', { key: 'definition', class: 'answer', lang: 'en' }, definition),
    subject.state && tag('h3', { key: 'now' }, t('What is it doing now?')),
    subject.state && tag('p', { key: 'state', class: 'answer', lang: 'en', 'data-state': '' }, subject.state),
    delay &&
      tag(
        'details',
        { key: 'delay', class: 'answer' },
        tag('summary', { 'data-waiting': '' }, t('Why has nothing happened yet?')),
        tag('p', { lang: 'en', 'data-delay': '' }, delay),
      ),
  ];
}

/**
 * The question and its chain: the deciding links, or all with their details.
 *
 * @param {BecauseMessage} explanation
 * @param {Causes} causes
 * @param {Options} options
 */
function drawCauses(explanation, { isExpanded, openEvidence }, options) {
  const { of, links, deciding } = explanation;
  const shown = links.filter((_, index) => isExpanded || (deciding?.includes(index) ?? true));
  const more =
    shown.length < links.length ? t('Show all {count} steps', { count: links.length }) : t('Show details');
  return [
    tag(
      explanation.subject?.name ? 'h3' : 'h2',
      { key: 'question', 'data-because-title': '', lang: 'en' },
      explanation.title,
    ),
    explanation.message && tag('p', { key: 'message', class: 'answer', lang: 'en' }, explanation.message),
    tag(
      'ol',
      { key: 'chain', class: 'chain', lang: 'en', 'data-because': of },
      shown.map((link) =>
        drawChainLink(link, { ...options, asked: of, isExpanded, isOpen: openEvidence === link.number }),
      ),
    ),
    explanation.missing && tag('p', { key: 'missing', class: 'empty', lang: 'en' }, explanation.missing),
    links.length > 0 &&
      drawButton('all-causes', isExpanded ? t('Show less') : more, { 'aria-expanded': String(isExpanded) }),
    OWNED_REFERENCE.test(of) &&
      drawButton(`graph:${of}`, t('Owners and owned objects'), { 'aria-haspopup': 'dialog' }),
    isExpanded && options.evidence?.drawTables(explanation.tables),
  ];
}

/**
 * One link of the chain: symbol, sentence, time, and a button for its evidence.
 *
 * @param {ChainLink} link
 * @param {Options & {asked: string, isExpanded: boolean, isOpen: boolean}} options
 */
function drawChainLink(link, { asked: askedReference, isExpanded, isOpen, mayGo, isStill, evidence }) {
  const tables = link.evidence ?? [];
  const otherCauses = link.beside ?? [];
  const hasEvidence = isExpanded && evidence !== null && tables.length + otherCauses.length > 0;
  return tag(
    'li',
    { key: String(link.number), class: link.glyph },
    tag(
      'button',
      {
        type: 'button',
        class: 'sentence',
        'data-act': `why:change/${link.number}`,
        'data-link': link.number,
        'aria-current': askedReference === `change/${link.number}` && 'true',
      },
      tag('svg', { viewBox: '-8 -8 16 16', 'aria-hidden': 'true' }, linkGlyph(link)),
      tag('span', { class: 'message-text' }, link.message),
      isExpanded && link.detail && tag('span', { class: 'detail' }, link.detail),
    ),
    instantButton(link.at, mayGo),
    hasEvidence &&
      tag(
        'button',
        {
          type: 'button',
          class: 'more',
          'data-act': `evidence:${link.number}`,
          'aria-expanded': String(isOpen),
          'data-evidence': link.number,
        },
        evidence.labelEvidence(tables, otherCauses),
      ),
    link.glyph === 'you' &&
      mayGo &&
      tag(
        'button',
        { type: 'button', class: 'more undo', 'data-act': `go:${Math.max(link.at - 1, 0)}`, 'data-undo': '' },
        t('Undo: go back to just before it'),
      ),
    link.glyph === 'you' &&
      !isStill &&
      tag(
        'button',
        { type: 'button', class: 'more', 'data-act': `caused:${link.number}`, 'data-caused': link.number },
        t('What did this cause?'),
      ),
    isOpen && hasEvidence && evidence.drawEvidence(tables, otherCauses, mayGo),
  );
}

/**
 * A time that moves the timeline there, or plain text.
 *
 * @param {number} at
 * @param {boolean} mayGo
 */
export function instantButton(at, mayGo) {
  if (at < (getClock().lessonStart ?? 0))
    return tag('span', { class: 'at', title: t('Before you began') }, t('earlier'));
  if (!mayGo) return tag('span', { class: 'at' }, describeInstant(at));
  const label = t('Show the cluster at {instant}', { instant: describeInstant(at) });
  return tag(
    'button',
    { type: 'button', class: 'at', 'data-act': `go:${at}`, title: label, 'aria-label': label },
    describeInstant(at),
  );
}

/**
 * The answer for screen readers: the thing, the question, and its first cause. It leaves out what changes
 * with time, so that it is not read again and again.
 *
 * @param {BecauseMessage} because
 */
function summarise({ subject, definition, title, links, missing }) {
  const firstCause = links.at(-1);
  const end = firstCause
    ? t('{count} steps. The first cause: {end}', { count: links.length, end: firstCause.message })
    : missing;
  return [subject?.name && `${subject.name}.`, definition, title, end].filter(Boolean).join(' ');
}
