/**
 * What the timeline knows of the past, and of the recorded future: commands, turning points and visitors.
 * Pure.
 */
import { turningPointsOf } from '../state/turning_points.js';
import { tag } from '../stage/tag.js';
import { placeOf } from './axis.js';

/** @import { Projection } from '../state/projection.js' */
/** @import { TurningPoint } from '../state/turning_points.js' */
/** @import { Axis } from './axis.js' */

const SINGLE_MAX = 120e6; // microseconds; on a longer axis, served visitors are a band

/**
 * @typedef {[number, number, number, number]} Run Visitors in a row: instants of the first and the last, how
 *   many were served, how many got an error.
 * @typedef {{acts: {at: number, message: string}[], points: TurningPoint[], visitors: Run[]}} Known
 */

/**
 * @param {Projection} projection
 * @param {any} branch The shown branch, as the server describes it.
 * @param {boolean} past
 * @returns {Known}
 */
export function knownOf(projection, branch, past) {
  const { bands = {}, visitors = {} } = projection.tables;
  const acts = new Map();
  for (const [at, , state, message] of [
    ...(branch?.bands.acts?.segments ?? []),
    ...(bands.acts?.segments ?? []),
  ])
    if (state === 'act') acts.set(`${at} ${message}`, { at, message });
  return {
    acts: [...acts.values()].sort((one, other) => one.at - other.at),
    points: turningPointsOf(projection, past ? branch?.turning_points : {}).filter(
      ({ event }) => event !== 'command',
    ),
    visitors:
      (past && branch?.bands.visitors?.segments) ||
      Object.values(visitors).map(({ start, end, served, failed }) => [start, end, served, failed]),
  };
}

/**
 * Visitors as marks: short if served, tall if not. There are never more marks than there is room for.
 *
 * @param {Run[]} runs
 * @param {Axis} axis
 * @param {number} y
 * @param {number} tall px.
 */
export function visitorMarks(runs, axis, y, tall) {
  const short = Math.round(tall * 0.6),
    areSingle = axis.to - axis.from <= SINGLE_MAX;
  const strokes = { band: '', served: '', failed: '' }; // in this order, errors are never hidden
  runs.forEach(([start, end, served, failed], index) => {
    if (end < axis.from || start > axis.to) return;
    for (const at of instantsOf(start, end, failed, axis))
      strokes.failed += `M${placeOf(axis, at).toFixed(1)} ${y}v${tall}`;
    if (areSingle)
      for (const at of instantsOf(start, end, served, axis))
        strokes.served += `M${placeOf(axis, at).toFixed(1)} ${y}v${short}`;
    else if (served)
      strokes.band += `M${placeOf(axis, start).toFixed(1)} ${y}H${placeOf(axis, runs[index + 1]?.[0] ?? end).toFixed(1)}v${short}H${placeOf(axis, start).toFixed(1)}z`;
  });
  return Object.entries(strokes).map(([kind, d]) => d !== '' && tag('path', { key: kind, class: kind, d }));
}

/**
 * Instants of `count` visitors between two instants, as far as they are on the axis. They come at an even
 * pace.
 *
 * @param {number} start
 * @param {number} end
 * @param {number} count
 * @param {Axis} axis
 */
function instantsOf(start, end, count, axis) {
  if (!count) return [];
  const pace = (end - start) / Math.max(count - 1, 1) || 1;
  const first = Math.max(Math.ceil((axis.from - start) / pace), 0),
    last = Math.min(Math.floor((axis.to - start) / pace), count - 1);
  const step = Math.max(
    Math.ceil((last - first) / Math.max(placeOf(axis, end) - placeOf(axis, start), 1)),
    1,
  );
  const instants = [];
  for (let index = first; index <= last; index += step) instants.push(start + index * pace);
  return instants;
}
