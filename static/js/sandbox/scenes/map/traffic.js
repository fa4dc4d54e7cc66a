/** What the last visitors got, and where their requests went. The figure and the dots both come from this. */
import { findOwnService, findVisitorsHop, rowOf, rowsOf } from '../../projection/projection.js';

/** @import { VisitorsRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */

/**
 * @typedef {object} Traffic
 * @property {number} count Of the last visitors, at most VISITORS_SHOWN.
 * @property {number} errors How many of them got an error.
 * @property {boolean} isLastServed
 * @property {boolean} isJustRepaired Whether the rules have been repaired, and no visitor has come since.
 * @property {Set<string>} served The pods that answer visitors.
 * @property {Set<string>} failing The pods at which requests have failed.
 * @property {string[]} failedOn The machines on which requests have failed before a pod was chosen.
 * @property {boolean} failsAtEntry Whether that has happened to requests as they entered the cluster.
 */

export const VISITORS_SHOWN = 20;

/**
 * @param {Projection} projection
 * @returns {Traffic}
 */
export function readTraffic(projection) {
  const { visitors = {}, turning_points: points = {} } = projection.tables;
  // Those who came before the rules were repaired say nothing about the cluster as it is now.
  const repairs = Object.values(points).filter(
    ({ event, at }) => event === 'errors_over' && at <= projection.at,
  );
  const repairedAt = Math.max(-1, ...repairs.map(({ at }) => at));
  const runs = Object.values(visitors)
    .filter(({ end }) => end > repairedAt)
    .sort((one, other) => other.start - one.start);
  let [count, errors] = [0, 0];
  for (const run of runs.slice(0, VISITORS_SHOWN)) {
    const taken = Math.min(countSince(run, repairedAt), VISITORS_SHOWN - count);
    count += taken;
    if (run.failed) errors += taken;
  }
  const firstHop = rowOf(projection, 'traffic', findVisitorsHop(projection));
  const service = rowOf(projection, 'services', findOwnService(projection) ?? 'shop/web');
  const answering = Object.entries(firstHop?.per_pod ?? {}).filter(([, { rate }]) => rate > 0);
  // The rates cover ten seconds, which can be more than the visitors that are shown.
  const hops = errors ? rowsOf(projection, 'traffic').map(([, hop]) => hop) : [];
  const failing = hops.flatMap((hop) => Object.entries(hop.per_pod ?? {})).filter(([, { failed }]) => failed);
  return {
    count,
    errors,
    isLastServed: !runs[0]?.failed,
    isJustRepaired: repairs.length > 0 && count === 0,
    served: new Set(count ? answering.map(([key]) => key) : service?.ready),
    failing: new Set(failing.map(([key]) => key)),
    failedOn: [...new Set(hops.flatMap((hop) => hop.failed_on ?? []))],
    failsAtEntry: errors > 0 && Boolean(firstHop?.failed_on?.length),
  };
}

/**
 * How many visitors of a run came after an instant. They come at an even pace.
 *
 * @type {(run: VisitorsRow, at: number) => number}
 */
const countSince = ({ start, end, served, failed }, at) =>
  start > at ? served + failed : Math.ceil(((served + failed - 1) * (end - at)) / (end - start));
