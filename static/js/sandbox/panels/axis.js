/** The time axis: visible span and positions. Instants are in microseconds. Pure. */

const MINUTE = 60e6,
  DAY = 1440 * MINUTE,
  RECENT_SPAN = 40e6; // shown before the first command
// After a power cut, the shop heals within 7 minutes.
const SCALES = [1, 2, 7, 15, 30, 60, 120, 360, 720].map((minutes) => minutes * MINUTE);

/** @typedef {{from: number, to: number, left: number, right: number}} Axis */

/**
 * The x position of an instant, in px.
 *
 * @param {Axis} axis
 * @param {number} at
 */
export const positionOf = ({ from, to, left, right }, at) =>
  left + ((Math.min(Math.max(at, from), to) - from) / (to - from)) * (right - left);

/**
 * The instant at an x position.
 *
 * @param {Axis} axis
 * @param {number} x
 */
export const instantAt = ({ from, to, left, right }, x) =>
  Math.round(from + Math.min(Math.max((x - left) / (right - left), 0), 1) * (to - from));

/**
 * The visible span. It begins at the last command, and grows in steps. Before the first command, it is the
 * last 40 s.
 *
 * @param {{acts: number[], now: number, end: number, whole: boolean, begin?: number}} history The instants of
 *   the commands, the shown instant, the end of the record, whether to show all of it, and its beginning.
 * @returns {[number, number]}
 */
export function computeSpan({ acts, now, end, whole, begin = 0 }) {
  const start = whole ? begin : (acts.filter((at) => at <= now).pop() ?? (end > now ? begin : null));
  if (start === null) return [now - RECENT_SPAN, now];
  const duration = Math.max(now, end) - start;
  return [start, start + (SCALES.find((scale) => scale >= duration) ?? Math.ceil(duration / DAY) * DAY)];
}

/**
 * The instant that a key leads to, or null for other keys.
 *
 * @param {{key: string, shiftKey: boolean}} event
 * @param {number} now
 * @param {number} end
 */
export function instantForKey({ key, shiftKey }, now, end) {
  const distance = shiftKey ? 10e6 : 1e6;
  const at = { ArrowLeft: now - distance, ArrowRight: now + distance, Home: 0, End: end }[key];
  return at === undefined ? null : Math.round(Math.min(Math.max(at, 0), end));
}
