/** Offers to change a prediction at a turning point that speaks against it. Nobody has to answer. */
import { inMinutes } from '../shared/format.js';
import { t } from '../shared/i18n.js';

/** @import { TurningPoint } from '../sandbox/api.js' */
/** @import { Verdict } from '../shared/protocol.js' */

/**
 * Show the first form that the turning point of the step speaks against.
 *
 * @param {HTMLFormElement[]} forms One for each answer.
 * @param {Verdict | null} verdict
 * @param {TurningPoint} [point]
 */
export function offerChange(forms, verdict, point) {
  const offered = point && verdict && forms.find((form) => contradictsPrediction(form, point, verdict));
  for (const form of forms) form.hidden = form !== offered;
  if (!offered || !point) return;
  const { seconds, yet } = offered.dataset;
  const note = offered.querySelector('[data-so-far]');
  const time = inMinutes((point.at - (verdict?.begun ?? 0)) / 1e6);
  if (note && seconds) note.textContent = t('It is {time} now, and {yet}.', { time, yet });
}

/**
 * Whether the predicted time has passed without the event, or the turning point disproves the chosen answer.
 * A verdict that is older than the turning point does not know whether the event happened there.
 *
 * @param {HTMLFormElement} form
 * @param {TurningPoint} point
 * @param {Verdict} verdict
 */
function contradictsPrediction(form, point, { begun, measured, undecided }) {
  const { seconds, against } = form.dataset;
  if (seconds === undefined) return !measured.choice && JSON.parse(against ?? '[]').includes(point.stop);
  return (
    begun !== null && !measured.number && undecided >= point.at && point.at - begun > Number(seconds) * 1e6
  );
}
