/**
 * What the timeline knows of the past, and of the recorded future: commands, turning points and visitors.
 * Pure.
 */
import { tag } from '../../shared/tag.js';
import { getTracks } from '../state/branches.js';
import { listTurningPoints } from '../state/turning_points.js';
import { positionOf } from './axis.js';

/** @import { Branch } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */
/** @import { Clock } from '../projection/instants.js' */
/** @import { Page } from '../state/page.js' */
/** @import { TurningPoint } from '../state/turning_points.js' */
/** @import { Axis } from './axis.js' */

const ERROR_PAUSE_MAX = 10e6; // microseconds; errors that are no further apart are one bar
const SINGLE_MARKS_MAX_SPAN = 120e6; // microseconds; on a longer axis, served visitors are a band

/**
 * @typedef {[number, number, number, number]} Run Visitors in a row: instants of the first and the last, how
 *   many were served, how many got an error.
 * @typedef {{acts: {at: number, message: string}[], points: TurningPoint[], visitors: Run[]}} History The
 *   `points` include the commands.
 */

/**
 * @param {Projection} projection
 * @param {{branch?: Branch, isPast?: boolean}} [shown] The shown branch, and whether more of it is recorded.
 * @returns {History}
 */
export function collectHistory(projection, { branch, isPast = false } = {}) {
  const { bands = {}, visitors = {} } = projection.tables;
  const recorded = getTracks(branch);
  const points = listTurningPoints(projection, isPast ? branch?.turning_points : {});
  /** @type {Map<number, {at: number, message: string}>} */
  const acts = new Map();
  // After many commands that only read, the track no longer has the last action.
  for (const { at, event, message } of points) if (event === 'command') acts.set(at, { at, message });
  for (const [at, , state, message] of [...(recorded.acts?.segments ?? []), ...(bands.acts?.segments ?? [])])
    if (state === 'act') acts.set(at, { at, message });
  return {
    acts: [...acts.values()].sort((one, other) => one.at - other.at),
    points,
    visitors:
      (isPast && recorded.visitors?.segments) ||
      Object.values(visitors).map(({ start, end, served, failed }) => [start, end, served, failed]),
  };
}

/**
 * The clock of a page. While the user drags or jumps, it is that of the target.
 *
 * @param {Page} page
 * @param {number} now
 * @returns {Clock}
 */
export function findClock({ projection, branches, playback, timeline, lessonStart }, now) {
  const target = timeline.dragAt ?? playback.seekTarget ?? Math.max(now, projection.at);
  const { acts } = collectHistory(projection, { branch: branches.find(branches.current) });
  const action = acts.findLast(({ at }) => at <= target);
  return { start: action?.at ?? timeline.arrival, hasAction: action !== undefined, lessonStart };
}

/**
 * The periods in which visitors got errors.
 *
 * @param {Run[]} runs
 */
export function listErrorPeriods(runs) {
  /** @type {{from: number, to: number}[]} */
  const periods = [];
  for (const [from, to, , failed] of runs) {
    if (failed === 0) continue;
    const last = periods.at(-1);
    if (last && from - last.to <= ERROR_PAUSE_MAX) last.to = to;
    else periods.push({ from, to });
  }
  return periods;
}

/**
 * Visitors as marks: short if served, tall if not. There are never more marks than there is room for.
 *
 * @param {Run[]} runs
 * @param {Axis} axis
 * @param {number} y
 * @param {number} tallHeight px.
 */
export function drawVisitorMarks(runs, axis, y, tallHeight) {
  const shortHeight = Math.round(tallHeight * 0.6);
  const drawsSingleMarks = axis.to - axis.from <= SINGLE_MARKS_MAX_SPAN;
  const strokes = { band: '', served: '', failed: '' }; // in this order, errors are never hidden
  runs.forEach(([start, end, served, failed], index) => {
    if (end < axis.from || start > axis.to) return;
    for (const at of spreadInstants(start, end, failed, axis))
      strokes.failed += `M${positionOf(axis, at).toFixed(1)} ${y}v${tallHeight}`;
    if (drawsSingleMarks)
      for (const at of spreadInstants(start, end, served, axis))
        strokes.served += `M${positionOf(axis, at).toFixed(1)} ${y}v${shortHeight}`;
    else if (served)
      strokes.band += `M${positionOf(axis, start).toFixed(1)} ${y}H${positionOf(axis, runs[index + 1]?.[0] ?? end).toFixed(1)}v${shortHeight}H${positionOf(axis, start).toFixed(1)}z`;
  });
  return Object.entries(strokes).map(
    ([kind, pathData]) => pathData !== '' && tag('path', { key: kind, class: kind, d: pathData }),
  );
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
function spreadInstants(start, end, count, axis) {
  if (!count) return [];
  const interval = (end - start) / Math.max(count - 1, 1) || 1;
  const first = Math.max(Math.ceil((axis.from - start) / interval), 0);
  const last = Math.min(Math.floor((axis.to - start) / interval), count - 1);
  const step = Math.max(
    Math.ceil((last - first) / Math.max(positionOf(axis, end) - positionOf(axis, start), 1)),
    1,
  );
  const instants = [];
  for (let index = first; index <= last; index += step) instants.push(start + index * interval);
  return instants;
}
