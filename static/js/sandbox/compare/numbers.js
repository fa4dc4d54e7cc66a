/** Computes the table of differences between two branches at one instant, from recorded facts. Pure. */
import { inMinutes } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { rowOf } from '../projection/projection.js';
import { getTracks } from '../state/branches.js';
import { describeInstant } from '../projection/instants.js';

/** @import { BandRow, Branch, TallyRow } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */

/**
 * @typedef {{letter: string, branch?: Branch, projection: Projection}} Half One of the compared branches.
 * @typedef {{key: string, title: string, values: string[], notes?: string[], difference: string}} Row
 */

/**
 * Time until `now` with fewer running pods than desired.
 *
 * @param {Half} half
 * @param {number} now
 */
function measureShortageSoFar({ projection }, now) {
  const tally = rowOf(projection, 'tally', 'run');
  return (tally?.below ?? 0) + (tally?.below_since == null ? 0 : Math.max(now - tally.below_since, 0));
}

/**
 * The segments of a track, including what is recorded after `now`.
 *
 * @param {Half} half
 * @param {string} track
 * @param {number} now
 * @returns {BandRow['segments']}
 */
export function getSegments({ branch, projection }, track, now) {
  const recorded = (branch?.end ?? 0) > now ? getTracks(branch)[track] : undefined;
  return (recorded ?? projection.tables.bands?.[track])?.segments ?? [];
}

/**
 * Total recorded time with too few pods, and whether the shortage has ended.
 *
 * @param {Half} half
 * @param {number} now
 */
export function measureShortage(half, now) {
  const segments = getSegments(half, 'up', now),
    end = Math.max(half.branch?.end ?? 0, now);
  const laterShortage = segments
    .filter(([, to, state]) => state !== 'ok' && (to ?? end) > now)
    .reduce((sum, [from, to]) => sum + (to ?? end) - Math.max(from, now), 0);
  return {
    lasts: measureShortageSoFar(half, now) + laterShortage,
    isOver: segments.at(-1)?.[2] !== 'waiting',
    end,
  };
}

/**
 * Pods on machines without power. Their objects stay until they are deleted.
 *
 * @param {Half} half
 */
function countStrandedPods({ projection }) {
  const dead = Object.entries(projection.tables.machines ?? {})
    .filter(([, row]) => !row.power && row.role === 'worker')
    .map(([name]) => name);
  const pods = Object.values(projection.tables.pods ?? {}).filter((pod) => dead.includes(pod.node));
  const terminating = pods.filter((pod) => pod.deleting !== null).length;
  return { dead, count: pods.length, terminating };
}

/**
 * @param {Half} left
 * @param {Half} right
 * @param {number} now
 * @returns {Row[]}
 */
export function computeDifferences(left, right, now) {
  const halves = [left, right];
  const desired = halves.map(({ projection }) => rowOf(projection, 'tally', 'run')?.desired ?? 0);
  const shortageTitle =
    desired[0] === desired[1]
      ? t('Fewer than {desired} pods running', { desired: desired[0] })
      : t('Fewer pods running than desired');
  /** @param {keyof TallyRow} field */
  const readTallies = (field) =>
    halves.map(({ projection }) => rowOf(projection, 'tally', 'run')?.[field] ?? 0);
  const failed = halves.map(({ projection }) => rowOf(projection, 'metrics', 'shop')?.failed ?? 0);
  const shortagesSoFar = halves.map((half) => measureShortageSoFar(half, now));
  const shortages = halves.map((half) => measureShortage(half, now));
  const strandedPods = halves.map(countStrandedPods);
  const deadMachines = [...new Set(strandedPods.flatMap(({ dead }) => dead))].sort();

  const totalRow = {
    key: 'in-all',
    title: t('{pods}, in total', { pods: shortageTitle }),
    ...compareDurations(
      shortages.map(({ lasts }) => lasts),
      right,
    ),
    notes: shortages.map(({ isOver, end }) =>
      isOver ? '' : t('still ongoing at {end}, the end of the record', { end: describeInstant(end) }),
    ),
  };
  if (shortages.some(({ isOver }) => !isOver)) totalRow.difference = t('not known yet');
  /** @type {Row[]} */
  const tableRows = [
    {
      key: 'so-far',
      title: t('{pods}, so far', { pods: shortageTitle }),
      ...compareDurations(shortagesSoFar, right),
    },
    totalRow,
    { key: 'failed', title: t('Requests failed'), ...compareCounts(failed, right) },
    { key: 'anew', title: t('Pods recreated'), ...compareCounts(readTallies('anew'), right) },
    { key: 'refused', title: t('Writes refused'), ...compareCounts(readTallies('refused'), right) },
  ];
  if (deadMachines.length)
    tableRows.push({
      key: 'left',
      title: t('Pod objects left on {machines}', { machines: deadMachines.join(', ') }),
      ...compareCounts(
        strandedPods.map(({ count }) => count),
        right,
      ),
      notes: strandedPods.map(describeStrandedPods),
    });
  return tableRows;
}

/** @param {{count: number, terminating: number}} pods */
function describeStrandedPods({ count, terminating }) {
  if (!count) return '';
  if (terminating === count) return t('Terminating');
  return terminating ? t('{going} Terminating', { going: terminating }) : t('believed Running');
}

/** @param {number} number */
const groupDigits = (number) => String(number).replace(/\B(?=(\d{3})+$)/g, '\u202f');

/**
 * @param {number[]} counts Of the left and the right branch.
 * @param {Half} right
 */
function compareCounts(counts, { letter: branch }) {
  const excess = counts[1] - counts[0];
  const amount = groupDigits(Math.abs(excess));
  const difference =
    excess > 0
      ? t('{much} more in {branch}', { much: amount, branch })
      : t('{much} fewer in {branch}', { much: amount, branch });
  return { values: counts.map(groupDigits), difference: excess ? difference : t('none') };
}

/**
 * Compare two durations as they are shown: rounded to tenths of a second.
 *
 * @param {number[]} durations Of the left and the right branch, in microseconds.
 * @param {Half} right
 */
function compareDurations(durations, { letter: branch }) {
  const [leftTenths, rightTenths] = durations.map((duration) => Math.round(duration / 1e5));
  const excess = rightTenths - leftTenths;
  const amount = inMinutes(Math.abs(excess) / 10, 1);
  const difference =
    excess > 0
      ? t('{much} more in {branch}', { much: amount, branch })
      : t('{much} less in {branch}', { much: amount, branch });
  return {
    values: [leftTenths, rightTenths].map((tenths) => inMinutes(tenths / 10, 1)),
    difference: excess ? difference : t('none'),
  };
}
