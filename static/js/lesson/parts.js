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
      shown = isPassed ? 'done' : state,
      isOpen = shown === 'working' || shown === 'missed' || (shown === 'todo' && (hasActed || at !== null));
    part.setAttribute('data-state', shown);
    if (shown === 'todo' || shown === 'working' || shown === 'missed')
      part.setAttribute('aria-current', 'step');
    else part.removeAttribute('aria-current');
    write(part.querySelector('[data-stands]'), isOpen ? message : '');
    paintWayBack(part, isOpen ? at : null, { isNeeded: shown === 'missed', isRestart: restart });
  }
}

/**
 * What has changed since the last verdict, for screen readers: a part is done, or offers to go back.
 *
 * @param {HTMLElement} list
 * @param {Verdict | null} before
 * @param {Verdict} verdict
 */
export function newsOf(list, before, verdict) {
  const count = (each) => each?.parts.filter(({ state }) => state === 'done').length ?? 0,
    next = verdict.parts.at(-1),
    instructionOf = (index) => list.children[index]?.querySelector('[data-say]')?.textContent ?? '';
  const last = before?.parts.at(-1),
    isNew = last?.at !== next?.at || last?.state !== next?.state;
  if (before && next && next.state !== 'done' && next.at !== null && isNew) return plain(next.message);
  if (!before || count(verdict) <= count(before)) return '';
  const done = verdict.parts[count(verdict) - 1];
  return [t('Done.'), plain(done.message), instructionOf(count(verdict))].filter(Boolean).join(' ');
}

/**
 * Offer to go back, below the status line. The button stays the same element while the status changes, so
 * that it keeps the focus and a click that has begun.
 *
 * @param {Element} part
 * @param {number | null} at The instant to go back to before; null removes the button.
 * @param {{isNeeded: boolean, isRestart: boolean}} kind Whether the part is impossible without it, and
 *   whether `at` is the start of the part.
 */
function paintWayBack(part, at, { isNeeded, isRestart }) {
  const shown = /** @type {HTMLButtonElement | null} */ (part.querySelector('[data-undo]'));
  if (at === null) return shown?.remove();
  const button = shown ?? document.createElement('button'),
    label = isRestart ? t('Go back to the start of this step') : t('Go back to before it');
  button.type = 'button';
  button.className = isNeeded ? 'button primary' : 'button';
  button.dataset.undo = String(at);
  if (button.textContent !== label) button.textContent = label;
  if (!shown) part.querySelector('[data-stands]')?.after(button);
}

/**
 * Write a text in which `code` stands in backticks.
 *
 * @param {Element | null} place
 * @param {string} text
 */
function write(place, text) {
  if (!place || place.textContent === plain(text)) return;
  place.replaceChildren(
    ...text.split('`').map((piece, index) => {
      if (index % 2 === 0) return piece;
      const code = document.createElement('code');
      code.textContent = piece;
      return code;
    }),
  );
}

const plain = (text) => text.replaceAll('`', '');
