/** A sequence diagram of the messages between selected components. Pure. */
import { message as glyph } from '../stage/glyphs.js';
import { tag } from '../stage/tag.js';
import { decimal, t } from '../i18n.js';
import { sequence, programName } from './sequence.js';

/** @import { Page } from '../state/page.js' */

const APART = 200, // px between lifelines
  DIGITS = 3;
const LINES_MOST = 8;

/**
 * @param {any} view
 * @param {{now: number, width: number, page: Page}} eye
 */
export const draw = (view, eye) => [
  tag(
    'div',
    { key: 'choice', class: 'choice' },
    kinds(view, eye.page.depths.current.kinds ?? []),
    lines(view),
  ),
  tag(
    'section',
    { key: 'sequence-pane', class: 'sequence-pane', 'data-stick': '', 'aria-label': t('Messages') },
    view.rows.length === 0 &&
      tag(
        'p',
        { key: 'none', class: 'absent' },
        t('No message was sent between these components. The record begins at {at} s.', {
          at: decimal(view.since / 1e6, 1),
        }),
      ),
    sequence(view, { now: eye.now, width: eye.width, apart: APART, digits: DIGITS, named: 'program' }),
  ),
];

const named = () => ({
  raft: t('Raft'),
  request: t('Requests'),
  response: t('Responses'),
  watch: t('Watch events'),
  probe: t('Probes'),
  traffic: t('App traffic'),
});

/** Buttons that filter by kind. If none is selected, all kinds are shown. */
function kinds(view, chosen) {
  const names = named();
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
        tag('svg', { viewBox: '-8 -8 16 16', 'aria-hidden': 'true' }, glyph(kind, 'done')),
        `${names[kind]} ${count}`,
      ),
    ),
  );
}

/** Buttons that add and remove lifelines. */
function lines(view) {
  const present = view.lifelines.map(({ address }) => address),
    others = view.choices.filter((address) => !present.includes(address));
  return tag(
    'div',
    { key: 'lines', class: 'lines', role: 'group', 'aria-label': t('Lifelines') },
    ...present.map((address) =>
      tag(
        'button',
        {
          key: address,
          type: 'button',
          class: 'chip',
          'data-act': `depth-line:${address}`,
          'aria-label': t('Remove {program}', { program: programName(address) }),
        },
        programName(address),
        tag('span', { 'aria-hidden': 'true' }, ' ×'),
      ),
    ),
    present.length < LINES_MOST &&
      tag(
        'details',
        { key: 'add', class: 'add' },
        tag('summary', null, t('Add a lifeline')),
        tag(
          'div',
          null,
          ...others.map((address) =>
            tag(
              'button',
              { key: address, type: 'button', class: 'link-button', 'data-act': `depth-line:${address}` },
              programName(address),
            ),
          ),
        ),
      ),
  );
}
