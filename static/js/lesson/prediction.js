/** The prediction: the number on its scale, the pick on the stage, and its mark on the timeline. */
import { t } from '../sandbox/i18n.js';
import { listPredictionMarks } from '../sandbox/panels/labels.js';

/**
 * A prediction, as the server sends it: seconds after the event, the number to which it was changed, when the
 * event happened, and a shape.
 *
 * @typedef {{
 *   after: number | null,
 *   later: number | null,
 *   unit: string,
 *   begun: number | null,
 *   shape: string,
 * }} SavedPrediction
 */

/**
 * The marks of the prediction on the timeline, once the event has happened from which the question counts:
 * the first number, and the one to which it was changed.
 *
 * @param {SavedPrediction | null} saved
 * @param {number | null} begun When that event happened, in microseconds.
 * @returns {{at: number, message: string}[]}
 */
export function timelinePrediction(saved, begun) {
  const from = saved?.begun ?? begun;
  return !saved || saved.unit !== 's' || from === null
    ? []
    : listPredictionMarks(from, saved.after, saved.later);
}

/**
 * @param {string} number
 * @param {string} unit
 */
const numberText = (number, unit) => `${number} ${unit}`.trim();

/**
 * Show the number above the thumb of its slider. One that the learner has not set shows none, and cannot be
 * sent.
 *
 * @param {HTMLInputElement} scale
 */
export function paintScale(scale) {
  const place = /** @type {HTMLElement | null} */ (scale.closest('[data-scale]'));
  const output = place?.querySelector('output');
  const unit = place?.querySelector('[data-unit]')?.getAttribute('data-unit') ?? '';
  if (!place || !output) return;
  const isUnset = 'unset' in scale.dataset;
  output.textContent = isUnset ? '?' : numberText(scale.value, unit);
  scale.setCustomValidity(isUnset ? t('Move the slider to your guess.') : '');
  const [least, most] = [Number(scale.min), Number(scale.max)];
  output.style.setProperty('--at', String((Number(scale.value) - least) / (most - least)));
}

/**
 * What can be picked on the stage now, and what is picked.
 *
 * @param {HTMLElement | null} section
 * @returns {{among: string[], picked: string | null} | null}
 */
export function picksOf(section) {
  const place = section?.querySelector('[data-picks]');
  if (!place) return null;
  const among = (place.getAttribute('data-picks') ?? '').trim().split(/\s+/);
  const field = /** @type {HTMLInputElement | HTMLSelectElement | null} */ (
    place.querySelector('select, input:checked')
  );
  return { among, picked: field?.value || null };
}

/**
 * Pick a shape in the form in `section`. Returns false if the form does not offer it.
 *
 * @param {HTMLElement | null} section
 * @param {string} shape
 */
export function pick(section, shape) {
  if (!picksOf(section)?.among.includes(shape)) return false;
  const select = section?.querySelector('[data-picks] select');
  if (select instanceof HTMLSelectElement) select.value = shape;
  for (const radio of section?.querySelectorAll('[data-picks] input') ?? [])
    if (radio instanceof HTMLInputElement) radio.checked = radio.value === shape;
  return true;
}
