/** What the last visitors got, and where their requests went. The figure and the dots both come from this. */
import { findVisitorsHop, rowOf, rowsOf } from '../../projection/projection.js';
import { hidesMachines } from './model.js';

/** @import { Projection } from '../../projection/projection.js' */

/**
 * @typedef {object} Traffic
 * @property {number} count Of the last visitors, at most VISITORS_SHOWN.
 * @property {number} errors How many of them got an error.
 * @property {boolean} isLastServed
 * @property {Set<string>} served The pods that have answered visitors.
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
  const runs = Object.values(projection.tables.visitors ?? {}).sort((one, other) => other.start - one.start);
  let [count, errors] = [0, 0];
  for (const { served, failed } of runs.slice(0, VISITORS_SHOWN)) {
    const taken = Math.min(served + failed, VISITORS_SHOWN - count);
    count += taken;
    if (failed) errors += taken;
  }
  const firstHop = rowOf(projection, 'traffic', findVisitorsHop(projection));
  const answering = Object.entries(firstHop?.per_pod ?? {}).filter(([, { rate }]) => rate > 0);
  // The rates cover ten seconds, which can be more than the visitors that are shown.
  const hops = errors ? rowsOf(projection, 'traffic').map(([, hop]) => hop) : [];
  const failing = hops.flatMap((hop) => Object.entries(hop.per_pod ?? {})).filter(([, { failed }]) => failed);
  return {
    count,
    errors,
    isLastServed: !runs[0]?.failed,
    served: new Set(answering.map(([key]) => key)),
    failing: new Set(failing.map(([key]) => key)),
    // In an incident, the machine whose rules fail can be the hidden cause.
    failedOn: hidesMachines(projection) ? [] : [...new Set(hops.flatMap((hop) => hop.failed_on ?? []))],
    failsAtEntry: errors > 0 && !hidesMachines(projection) && Boolean(firstHop?.failed_on?.length),
  };
}
