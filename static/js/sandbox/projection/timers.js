/** The running timers of a projection. Pure. */
import { rowsOf } from './projection.js';

/** @import { TimerRow } from '../../shared/protocol.js' */
/** @import { Projection } from './projection.js' */

/** @typedef {TimerRow & Required<Pick<TimerRow, 'text' | 'armed' | 'due'>>} Timer */

/**
 * @param {TimerRow} row
 * @returns {row is Timer}
 */
export const isTimer = (row) => row.due !== undefined;

/**
 * Return the timers that end after an instant, with their keys.
 *
 * @param {Projection} projection
 * @param {number} after
 * @returns {[string, Timer][]}
 */
export const listTimers = (projection, after) =>
  rowsOf(projection, 'timers').flatMap(([key, row]) => (isTimer(row) && row.due > after ? [[key, row]] : []));
