/**
 * The parts of a task: which are done, where the next one stands, and the way back if it has become
 * impossible.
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
    const { state = 'later', message = '', at = null } = verdict.parts[index] ?? {},
      shown = isPassed ? 'done' : state,
      isOpen = shown === 'working' || shown === 'missed' || (shown === 'todo' && hasActed);
    part.setAttribute('data-state', shown);
    if (shown === 'todo' || shown === 'working' || shown === 'missed')
      part.setAttribute('aria-current', 'step');
    else part.removeAttribute('aria-current');
    write(part.querySelector('[data-stands]'), isOpen ? message : '');
    part.querySelector('[data-undo]')?.remove();
    if (isOpen && at !== null) part.append(wayBack(at, shown === 'missed'));
  }
}

/**
 * What has changed since the last verdict, for screen readers: a part is done, or has become impossible.
 *
 * @param {HTMLElement} list
 * @param {Verdict | null} before
 * @param {Verdict} verdict
 */
export function newsOf(list, before, verdict) {
  const count = (each) => each?.parts.filter(({ state }) => state === 'done').length ?? 0,
    next = verdict.parts.at(-1),
    instructionOf = (index) => list.children[index]?.querySelector('[data-say]')?.textContent ?? '';
  if (before && next?.state === 'missed' && before.parts.at(-1)?.at !== next.at) return plain(next.message);
  if (!before || count(verdict) <= count(before)) return '';
  const done = verdict.parts[count(verdict) - 1];
  return [t('Done.'), plain(done.message), instructionOf(count(verdict))].filter(Boolean).join(' ');
}

/**
 * @param {number} at
 * @param {boolean} isNeeded Whether the part is impossible without it.
 */
function wayBack(at, isNeeded) {
  const button = document.createElement('button');
  button.type = 'button';
  button.className = isNeeded ? 'button primary' : 'button';
  button.dataset.undo = String(at);
  button.textContent = t('Go back to before it');
  return button;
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
