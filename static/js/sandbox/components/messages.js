/** A sequence diagram of the messages between selected components. Pure. */
import { formatDecimal, t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { messageGlyph } from '../scenes/kit/glyphs.js';
import { drawSequence, formatAddress } from './sequence.js';

/** @import { SequenceView } from '../../shared/protocol.js' */

const LIFELINES_MAX = 8;

/**
 * @param {SequenceView} view
 * @param {{now: number, width: number, chosenKinds: string[]}} options
 */
export const draw = (view, { now, width, chosenKinds }) => [
  tag(
    'div',
    { key: 'choice', class: 'choice' },
    drawKindFilter(view, chosenKinds),
    drawLifelineChooser(view),
  ),
  tag(
    'section',
    { key: 'sequence-pane', class: 'sequence-pane', 'data-stick': '', 'aria-label': t('Messages') },
    view.rows.length === 0 &&
      tag(
        'p',
        { key: 'none', class: 'absent' },
        t('No message was sent between these components. The record begins at {at} s.', {
          at: formatDecimal(view.since / 1e6, 1),
        }),
      ),
    drawSequence(view, { now, width }),
  ),
];

/** @type {Record<string, string>} */
const KIND_LABELS = {
  raft: t('Raft'),
  request: t('Requests'),
  response: t('Responses'),
  watch: t('Watch events'),
  probe: t('Probes'),
  traffic: t('App traffic'),
};

/**
 * Buttons that filter by kind. If none is selected, all kinds are shown.
 *
 * @param {SequenceView} view
 * @param {string[]} chosen
 */
function drawKindFilter(view, chosen) {
  return tag(
    'div',
    { key: 'kinds', class: 'kinds', role: 'group', 'aria-label': t('Kinds of messages') },
    ...Object.entries(view.kinds).map(([kind, count]) =>
      tag(
        'button',
        {
          key: kind,
          type: 'button',
          'data-act': `depth-kind:${kind}`,
          'aria-pressed': String(chosen.length === 0 || chosen.includes(kind)),
        },
        tag('svg', { viewBox: '-8 -8 16 16', 'aria-hidden': 'true' }, messageGlyph(kind, 'done')),
        `${KIND_LABELS[kind]} ${count}`,
      ),
    ),
  );
}

/**
 * Buttons that add and remove lifelines.
 *
 * @param {SequenceView} view
 */
function drawLifelineChooser(view) {
  const shownAddresses = view.lifelines.map(({ address }) => address),
    otherAddresses = view.choices.filter((address) => !shownAddresses.includes(address));
  return tag(
    'div',
    { key: 'lines', class: 'lines', role: 'group', 'aria-label': t('Lifelines') },
    ...shownAddresses.map((address) =>
      tag(
        'button',
        {
          key: address,
          type: 'button',
          class: 'chip',
          'data-act': `depth-line:${address}`,
          'aria-label': t('Remove {program}', { program: formatAddress(address) }),
        },
        formatAddress(address),
        tag('span', { 'aria-hidden': 'true' }, ' ×'),
      ),
    ),
    shownAddresses.length < LIFELINES_MAX &&
      tag(
        'details',
        { key: 'add', class: 'add' },
        tag('summary', null, t('Add a lifeline')),
        tag(
          'div',
          null,
          ...otherAddresses.map((address) =>
            tag(
              'button',
              { key: address, type: 'button', class: 'link-button', 'data-act': `depth-line:${address}` },
              formatAddress(address),
            ),
          ),
        ),
      ),
  );
}
