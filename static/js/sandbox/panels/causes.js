/**
 * The Because panel: the recorded chain of causes from the selected thing back to an action. Clicking a
 * sentence asks for its own causes, clicking a time moves the timeline there. evidence.js draws evidence and
 * consequences. Pure.
 */
import { linkGlyph } from '../stage/glyphs.js';
import { formatInstant, tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { BecauseMessage, ChainLink } from '../connection/protocol.js' */
/** @import { Causes } from '../state/causes.js' */

/**
 * @typedef {object} Options
 * @property {boolean} mayGo Whether the timeline may be moved.
 * @property {boolean} isStill Whether this is a saved moment.
 * @property {typeof import('./evidence.js') | null} evidence That module, once it is loaded.
 */

/** Things that may be waiting for something. */
const WAITABLE_REFERENCE = /^(pods|nodes|machines|components)\//;
/** References that belong to an API object. */
const OWNED_REFERENCE = /^(pods|nodes|services|object|machines\/worker-)/;

/**
 * @param {Causes} causes
 * @param {Options} options
 */
export function draw(causes, options) {
  const { mayGo, isStill, evidence } = options;
  const { answer: explanation, consequences } = causes;
  if (!explanation) {
    return [
      drawHeading({ hasTrail: false }),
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
  const change = isStill ? 0 : explanation.links[0]?.number;
  return [
    drawHeading({ hasTrail: causes.trail.length > 0, change, isTree: consequences !== null }),
    tag(
      'p',
      { key: 'announcement', class: 'visually-hidden', role: 'status', lang: 'en' },
      consequences ? (consequences.answer?.title ?? '') : summarise(explanation),
    ),
    ...(consequences
      ? (evidence?.drawConsequences(consequences.answer, mayGo) ?? [
          tag('p', { key: 'wait', class: 'empty' }, t('Looking for the causes…')),
        ])
      : drawExplanation(explanation, causes.openEvidence, options)),
  ];
}

/**
 * The question, the summary and the chain.
 *
 * @param {BecauseMessage} explanation
 * @param {number} openEvidence The number of the link whose evidence is shown, or 0.
 * @param {Options} options
 */
function drawExplanation(explanation, openEvidence, options) {
  const { mayGo, isStill, evidence } = options;
  return [
    drawQuestion(explanation),
    ...(evidence?.drawAnswer(explanation, mayGo) ?? []),
    tag(
      'ol',
      { key: 'chain', class: 'chain', lang: 'en', 'data-because': explanation.of },
      explanation.links.map((link) =>
        drawChainLink(link, { ...options, asked: explanation.of, isOpen: openEvidence === link.number }),
      ),
    ),
    explanation.missing && tag('p', { key: 'missing', class: 'empty', lang: 'en' }, explanation.missing),
    WAITABLE_REFERENCE.test(explanation.of) &&
      !isStill &&
      tag(
        'button',
        {
          key: 'waiting',
          type: 'button',
          class: 'link-button',
          'data-act': `why:waiting/${explanation.of}`,
          'data-waiting': '',
        },
        t('Why has nothing happened yet?'),
      ),
    OWNED_REFERENCE.test(explanation.of) &&
      tag(
        'button',
        {
          key: 'owners',
          type: 'button',
          class: 'link-button',
          'data-act': `graph:${explanation.of}`,
          'aria-haspopup': 'dialog',
        },
        t('Owners and owned objects'),
      ),
  ];
}

/** @param {BecauseMessage} explanation */
function drawQuestion(explanation) {
  return tag(
    'div',
    { key: 'question', class: 'question' },
    tag(
      'div',
      null,
      tag('h3', { 'data-because-title': '', lang: 'en' }, explanation.title),
      tag(
        'p',
        { class: 'full' },
        explanation.of.startsWith('change/')
          ? t('change {number}', { number: explanation.of.slice(7) })
          : explanation.of.replace(/^(pods|nodes|machines|components)\//, ''),
      ),
    ),
  );
}

/**
 * One link of the chain: symbol, sentence, time, and a button for its evidence.
 *
 * @param {ChainLink} link
 * @param {Options & {asked: string, isOpen: boolean}} options
 */
function drawChainLink(link, { asked: askedReference, isOpen, mayGo, isStill, evidence }) {
  const tables = link.evidence ?? [];
  const otherCauses = link.beside ?? [];
  const hasEvidence = evidence !== null && tables.length + otherCauses.length > 0;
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
      link.detail && tag('span', { class: 'detail' }, link.detail),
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

/**
 * The answer for screen readers: the question, the length of the chain, and its first cause.
 *
 * @param {BecauseMessage} because
 */
function summarise({ title, message, links, missing }) {
  const firstCause = links.at(-1);
  if (!firstCause) return `${title} ${missing ?? ''}`;
  return `${title} ${message ?? ''} ${t('{count} steps. The first cause: {end}', { count: links.length, end: firstCause.message })}`;
}

/** @param {{hasTrail: boolean, change?: number, isTree?: boolean}} state `change` is the first link's. */
const drawHeading = ({ hasTrail, change = 0, isTree = false }) =>
  tag(
    'h2',
    { key: 'heading' },
    tag('span', null, isTree ? t('What it caused') : t('Because')),
    tag(
      'span',
      { key: 'ways', class: 'ways' },
      change > 0 &&
        tag(
          'button',
          {
            type: 'button',
            class: 'link-button',
            'data-act': isTree ? 'chain' : `caused:${change}`,
            title: 'Shift+B',
            'data-turn': '',
          },
          isTree ? t('Because') : t('What it caused'),
        ),
      hasTrail &&
        !isTree &&
        tag('button', { type: 'button', class: 'link-button', 'data-act': 'back' }, t('Back')),
    ),
  );
