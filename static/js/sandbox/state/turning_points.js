/** The turning points of a projection, and the one at which the clock stands. Pure. */
import { rowsOf } from '../projection/projection.js';

/** @import { Ending, TurningPointRow } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */
/** @import { Page } from './page.js' */

/** @typedef {TurningPointRow & {number: string}} TurningPoint */
/** @typedef {TurningPoint & {ending: Ending}} EndingPoint */

const AT_POINT_TOLERANCE = 1e6; // microseconds

/**
 * The turning points and commands up to the shown instant, oldest first.
 *
 * @param {Projection} projection
 * @param {Record<string, TurningPointRow>} [recorded] Those that are known after that instant.
 * @returns {TurningPoint[]}
 */
export const listTurningPoints = (projection, recorded = {}) =>
  Object.entries({ ...recorded, ...projection.tables.turning_points })
    .map(([number, row]) => ({ number, ...row }))
    .sort((one, other) => one.at - other.at || Number(one.number) - Number(other.number));

/**
 * The turning point at which the clock stands, or null. A clock that was paused soon after one does not stand
 * at it, nor does one at which a command was given since, or that has found no further one. An ending has a
 * card instead; see `findEnding`.
 *
 * @param {Page} page
 */
export function findCurrentTurningPoint({ projection, playback }) {
  const { paused, speed } = playback.playhead; // a recording plays at speed 0
  if ((!paused && speed) || playback.isOver) return null;
  const point = listTurningPoints(projection).findLast((candidate) => isAt(candidate, projection.at));
  if (!point || point.event === 'command' || point.ending) return null;
  return point.at === projection.at || point.number === playback.currentPoint ? point : null;
}

/**
 * The ending of a fault's story, for as long as it is the last word, or null.
 *
 * @param {Projection} projection
 * @returns {EndingPoint | null}
 */
export function findEnding(projection) {
  const point = listTurningPoints(projection).at(-1);
  if (!point?.ending) return null;
  const hasFailedSince = (projection.tables.metrics?.shop?.last_failure ?? 0) > Number(point.number);
  return point.ending.outcome === 'well' && hasFailedSince ? null : { ...point, ending: point.ending };
}

/**
 * The patterns for what a turning point speaks of. `{new}` stands for the pods since the last command that
 * led to new ones.
 *
 * @param {Projection} projection
 * @param {TurningPoint} point
 */
export function listSubjects(projection, { names, of, at }) {
  const pods = rowsOf(projection, 'pods');
  const command = listTurningPoints(projection).findLast(
    (other) =>
      other.event === 'command' && other.at <= at && pods.some(([, { born }]) => born > Number(other.number)),
  );
  const newPods = pods.filter(([, { born }]) => born > Number(command?.number)).map(([key]) => `pods/${key}`);
  return (names ?? [of]).flatMap((name) => (name === '{new}' ? newPods : name));
}

/**
 * Whether a clock that is paused at `now` stands at this turning point. It moves a little when kubectl reads
 * something there.
 *
 * @param {{at: number}} point
 * @param {number} now In microseconds.
 */
export const isAt = ({ at }, now) => at <= now && now - at < AT_POINT_TOLERANCE;
