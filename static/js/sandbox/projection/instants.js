/**
 * The instants of a cluster as text. A page has one clock, which counts from the last action before the shown
 * instant. Until there is one, it counts from the user's arrival.
 */
import { formatDuration, inMinutes } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';

/**
 * @typedef {object} Clock Instants are in microseconds.
 * @property {number} start The instant from which it counts.
 * @property {boolean} hasAction Whether that is an action, and not the arrival.
 * @property {number} [lessonStart] In a lesson: the times of earlier causes do not matter.
 */

/** @type {Clock} */
let clock = { start: 0, hasAction: false };

/** @param {Clock} shown */
export const setClock = (shown) => {
  clock = shown;
};

export const getClock = () => clock;

/**
 * An instant for a column or a picture: "45 s", "5 min 50.123 s", and "−12 s" before the clock's start.
 *
 * @param {number} at
 * @param {number} [digits] A fixed number of decimals.
 */
export function formatInstant(at, digits) {
  const distance = Math.abs(at - clock.start);
  const duration = digits === undefined ? formatDuration(distance) : inMinutes(distance / 1e6, digits);
  return at < clock.start ? `−${duration}` : duration;
}

/**
 * An instant for a sentence: "45 s", or "12 s before the last action".
 *
 * @param {number} at
 */
export function describeInstant(at) {
  if (at >= clock.start) return formatInstant(at);
  const duration = formatDuration(clock.start - at);
  return clock.hasAction
    ? t('{duration} before the last action', { duration })
    : t('{duration} before you came', { duration });
}
