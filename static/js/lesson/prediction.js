/** The prediction: the number on its scale, and its mark on the timeline. */
import { t } from '../shared/i18n.js';

/** @import { Prediction } from '../sandbox/api.js' */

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
 * The prediction for the timeline, once the event has happened from which the question counts.
 *
 * @param {SavedPrediction | null} saved
 * @param {number | null} begun When that event happened, in microseconds.
 * @returns {Prediction | null}
 */
export function timelinePrediction(saved, begun) {
  const from = saved?.begun ?? begun;
  if (!saved || saved.unit !== 's' || from === null) return null;
  return { begun: from, after: saved.after, later: saved.later };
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

/** A click or a tap on the thumb chooses its number, too. A tap there fires no click. */
export function listenForScales() {
  for (const name of ['input', 'click', 'pointerup'])
    document.addEventListener(name, ({ target }) => {
      if (!(target instanceof HTMLInputElement && target.closest('[data-scale]'))) return;
      delete target.dataset.unset;
      paintScale(target);
    });
}
