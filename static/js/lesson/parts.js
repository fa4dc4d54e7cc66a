/**
 * The parts of a task: which are done, where the next one stands, and the way back if something
 * stands in its way.
 */
import { t } from '../sandbox/i18n.js';

/** @import { Verdict } from '../sandbox/connection/protocol.js' */

/**
 * Show the state of each part.
 *
 * @param {HTMLElement} list
 * @param {Verdict} verdict
 * @param {{isPassed: boolean, hasActed: boolean}} learner
 */
export function paintParts(list, verdict, { isPassed, hasActed }) {
  for (const [index, part] of [...list.children].entries()) {
    const { state = 'later', message = '', at = null, restart = false } = verdict.parts[index] ?? {},
      shownState = isPassed ? 'done' : state,
      isOpen =
        shownState === 'working' ||
        shownState === 'missed' ||
        (shownState === 'todo' && (hasActed || at !== null));
    part.setAttribute('data-state', shownState);
    if (shownState === 'todo' || shownState === 'working' || shownState === 'missed')
      part.setAttribute('aria-current', 'step');
    else part.removeAttribute('aria-current');
    writeWithCode(part.querySelector('[data-stands]'), isOpen ? message : '');
    paintUndoButton(part, isOpen ? at : null, { isNeeded: shownState === 'missed', isRestart: restart });
  }
}

/**
 * What has changed since the last verdict, for screen readers: a part is done, or offers to go back.
 *
 * @param {HTMLElement} list
 * @param {Verdict | null} before
 * @param {Verdict} verdict
 */
export function describeProgress(list, before, verdict) {
  const next = verdict.parts.at(-1);
  const previous = before?.parts.at(-1);
  const isNew = previous?.at !== next?.at || previous?.state !== next?.state;
  if (before && next && next.state !== 'done' && next.at !== null && isNew)
    return stripBackticks(next.message);
  const doneCount = countDoneParts(verdict);
  if (!before || doneCount <= countDoneParts(before)) return '';
  const nextInstruction = list.children[doneCount]?.querySelector('[data-say]')?.textContent;
  return [t('Done.'), stripBackticks(verdict.parts[doneCount - 1].message), nextInstruction]
    .filter(Boolean)
    .join(' ');
}

/** @param {Verdict} verdict */
const countDoneParts = ({ parts }) => parts.filter(({ state }) => state === 'done').length;

/**
 * Offer to go back, below the status line. The button stays the same element while the status changes, so
 * that it keeps the focus and a click that has begun.
 *
 * @param {Element} part
 * @param {number | null} at The instant to go back to before; null removes the button.
 * @param {{isNeeded: boolean, isRestart: boolean}} kind Whether the part is impossible without it, and
 *   whether `at` is the start of the part.
 */
function paintUndoButton(part, at, { isNeeded, isRestart }) {
  const existingButton = /** @type {HTMLButtonElement | null} */ (part.querySelector('[data-undo]'));
  if (at === null) return existingButton?.remove();
  const button = existingButton ?? document.createElement('button'),
    label = isRestart ? t('Go back to the start of this step') : t('Go back to before it');
  button.type = 'button';
  button.className = isNeeded ? 'button primary' : 'button';
  button.dataset.undo = String(at);
  if (button.textContent !== label) button.textContent = label;
  if (!existingButton) part.querySelector('[data-stands]')?.after(button);
}

/**
 * Write a text in which `code` stands in backticks.
 *
 * @param {Element | null} element
 * @param {string} text
 */
function writeWithCode(element, text) {
  if (!element || element.textContent === stripBackticks(text)) return;
  element.replaceChildren(
    ...text.split('`').map((piece, index) => {
      if (index % 2 === 0) return piece;
      const code = document.createElement('code');
      code.textContent = piece;
      return code;
    }),
  );
}

/** @param {string} text */
const stripBackticks = (text) => text.replaceAll('`', '');
