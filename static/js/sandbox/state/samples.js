/** The recent values of the metrics, for their charts. Pure. */
import { rowsOf } from './projection.js';

/** @import { Projection } from './projection.js' */

/** @typedef {{at: number, success?: number | null, latency?: number | null}} Sample */

/** The cluster time that the samples cover, in microseconds. */
export const SAMPLED_SPAN = 60e6;

/**
 * Add a sample once per second of cluster time.
 *
 * @param {Sample[]} samples
 * @param {Projection} projection
 * @returns {Sample[]}
 */
export function addSample(samples, projection) {
  const [, row] = rowsOf(projection, 'metrics')[0] ?? [];
  if (!row) return samples;
  const last = samples.at(-1);
  if (last && projection.at < last.at) return [];
  if (last && projection.at - last.at < 1e6) return samples;
  return [
    ...samples.filter((sample) => sample.at > projection.at - SAMPLED_SPAN),
    { at: projection.at, success: row.success, latency: row.latency },
  ];
}
