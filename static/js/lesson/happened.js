/**
 * The list "What has happened": the learner's commands and the turning points after them. A click goes to
 * that moment.
 */
import { formatClock, keepUnitsWithNumbers } from '../sandbox/stage/tag.js';
import { isAt } from '../sandbox/state/turning_points.js';

/** @import { TurningPoint } from '../sandbox/state/turning_points.js' */

/**
 * Update the list. Returns whether it has an entry.
 *
 * @param {Element} list
 * @param {TurningPoint[]} all
 * @param {number} now
 * @param {number} start Of the lesson's clock. What happened before it is not listed.
 */
export function listHappened(list, all, now, start) {
  const points = all.filter(({ at }) => at >= start),
    wanted = points.map(({ number, at }) => `${number}@${at - start}`).join(' ');
  if (list.getAttribute('data-shown') !== wanted) {
    list.setAttribute('data-shown', wanted);
    list.replaceChildren(...points.map((point) => entry(point, start)));
  }
  const current = points.findLastIndex((point) => isAt(point, now));
  for (const [index, button] of list.querySelectorAll('button').entries())
    if (index === current) button.setAttribute('aria-current', 'true');
    else button.removeAttribute('aria-current');
  return points.length > 0;
}

/**
 * A word that is not broken at its hyphens, such as "-n".
 *
 * @param {string} text
 */
function whole(text) {
  const word = document.createElement('span');
  word.className = 'word-whole';
  word.textContent = text;
  return word;
}

/**
 * @param {TurningPoint} point
 * @param {number} start
 */
function entry({ at, event, message }, start) {
  const item = document.createElement('li'),
    button = document.createElement('button'),
    time = document.createElement('time'),
    sentence = document.createElement('span');
  button.type = 'button';
  button.dataset.go = String(at);
  if (event === 'command') button.className = 'you';
  time.textContent = formatClock(at - start);
  if (event === 'command')
    sentence.append(
      ...message
        .split(/(?<!\S)((?=\S*-)\S{2,24}(?!\S)|-[^\s=]{1,22})/)
        .map((text, index) => (index % 2 ? whole(text) : text)),
    );
  else sentence.textContent = keepUnitsWithNumbers(message);
  button.append(time, sentence);
  item.append(button);
  return item;
}
