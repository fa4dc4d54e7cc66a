/** The instants of a cluster as text. A lesson counts them from its first command. */
import { formatClock, inSeconds } from '../../shared/format.js';

let clockStart = /** @type {number | null} */ (null);

/**
 * Set the instant from which `formatInstant` counts, or null for cluster time.
 *
 * @param {number | null} at
 */
export const setClockStart = (at) => {
  clockStart = at;
};

/** @param {number} at */
export const isBeforeClockStart = (at) => clockStart !== null && at < clockStart;

/**
 * An instant in microseconds: "0:41.2" on the clock of a lesson, and "71.2 s" of cluster time elsewhere.
 * Without digits, it has the seconds that have ended.
 *
 * @param {number} at
 */
export const formatInstant = (at, digits = 1) =>
  clockStart === null
    ? inSeconds(digits ? at : at - (at % 1e6), digits)
    : formatClock(at - clockStart, digits);
