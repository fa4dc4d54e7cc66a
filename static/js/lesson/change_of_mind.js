/**
 * Offers to change a prediction at a turning point that speaks against it, once at each. Nobody has to
 * answer.
 */
import { isAt } from '../sandbox/state/turning_points.js';
import { inMinutes } from '../sandbox/stage/tag.js';
import { t } from '../sandbox/i18n.js';

/** @import { Verdict } from '../sandbox/connection/protocol.js' */
/** @import { TurningPoint } from '../sandbox/state/turning_points.js' */

const answeredPoints = /** @type {Set<string>} */ (new Set()); // turning points at which the learner has answered

/**
 * Show the first form that such a turning point speaks against, and hide it later, unless the learner is
 * changing the answer.
 *
 * @param {HTMLFormElement[]} forms One for each answer.
 * @param {Verdict | null} verdict
 * @param {TurningPoint[]} points
 * @param {number} now
 */
export function offerChange(forms, verdict, points, now) {
  if (forms.some((form) => form.querySelector('details')?.open)) return;
  const point = points.findLast((candidate) => isAt(candidate, now)),
    isUnanswered = point && point.event !== 'command' && !answeredPoints.has(point.number),
    offeredForm =
      isUnanswered && verdict ? forms.find((form) => contradictsPrediction(form, point, verdict)) : undefined;
  for (const form of forms) form.hidden = form !== offeredForm;
  if (!offeredForm || !point) return;
  offeredForm.dataset.point = point.number;
  const { seconds, yet } = offeredForm.dataset,
    progressNote = offeredForm.querySelector('[data-so-far]'),
    time = inMinutes((point.at - (verdict?.begun ?? 0)) / 1e6);
  if (progressNote && seconds) progressNote.textContent = t('It is {time} now, and {yet}.', { time, yet });
}

/**
 * The learner has answered: do not ask again at this turning point.
 *
 * @param {HTMLElement} form
 */
export function keepAnswer(form) {
  answeredPoints.add(form.dataset.point ?? '');
  form.querySelector('details')?.removeAttribute('open');
  form.hidden = true;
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
  /** @param {string} sentence */
  const isInMessage = (sentence) => sentence.split('{pod}').every((piece) => point.message.includes(piece));
  if (seconds === undefined) return !measured.choice && JSON.parse(against ?? '[]').some(isInMessage);
  return (
    begun !== null && !measured.number && undecided >= point.at && point.at - begun > Number(seconds) * 1e6
  );
}
