/** What the cluster waited for between its turning points, and what it still waits for. Pure. */
import { formatDuration } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { listTimers } from '../projection/timers.js';

/** @import { Projection } from '../projection/projection.js' */
/** @import { TurningPoint } from '../state/turning_points.js' */

/**
 * @typedef {{from: number, to: number, wordings: string[]}} Wait Instants are in microseconds. The wordings
 *   begin with the longest.
 */

const USUAL_WAIT_MIN = 1e6; // microseconds; only a lesson names a shorter wait

/**
 * The names of the waits that turning points end, where no lesson has chosen the turning points.
 *
 * @type {Record<string, (machine: string) => string>}
 */
const USUAL_WAITS = {
  leader_elected: () => t('to elect a leader'),
  lease_taken: () => t('to take over'),
  node_ready: () => t('to come back'),
  node_unknown: () => t('to notice'),
  pod_evicted: (machine) => t('in case {machine} comes back', { machine }),
  shop_complete: () => t('to start'),
};

/** @param {TurningPoint} point */
const machineOf = ({ of = '' }) => (of.startsWith('machines/') ? of.slice('machines/'.length) : '');

/**
 * The name of the wait that a turning point ends, if it ends one.
 *
 * @param {TurningPoint} point
 * @param {TurningPoint[]} points
 */
function findWaitName(point, points) {
  if (point.wait || point.scene) return point.wait; // only the turning points of a lesson have a scene
  const wasSilent = points.some(({ event, of }) => event === 'node_unknown' && of === point.of);
  if (point.event === 'pod_evicted' && !wasSilent) return undefined; // a user has set the taint
  return USUAL_WAITS[point.event]?.(machineOf(point));
}

/**
 * The waits that these turning points end, oldest first. They do not overlap.
 *
 * @param {TurningPoint[]} points With the commands, oldest first.
 * @returns {Wait[]}
 */
export function listPassedWaits(points) {
  const bounds = points.filter(
    (point) => findWaitName(point, points) || ['command', 'node_tainted'].includes(point.event),
  );
  /** @type {Wait[]} */
  const waits = [];
  for (const [index, point] of bounds.entries()) {
    const name = findWaitName(point, points);
    // Several nodes or Leases in a row are one wait.
    if (!name || bounds[index + 1]?.event === point.event) continue;
    const start = findStart(point, bounds.slice(0, index));
    if (!start || point.at - start.at < (point.wait ? 1 : USUAL_WAIT_MIN)) continue;
    const duration = formatDuration(point.at - start.at);
    const from = Math.max(start.at, waits.at(-1)?.to ?? 0);
    waits.push({
      from,
      to: point.at,
      wordings: [`${duration} ${name}`, t('waited {duration}', { duration })],
    });
  }
  return waits;
}

/**
 * The turning point with which a wait began: the last one about its machine, or else the last one. So a
 * command about something else does not make the wait look shorter.
 *
 * @param {TurningPoint} end
 * @param {TurningPoint[]} earlier
 */
function findStart(end, earlier) {
  const machine = machineOf(end);
  /** @param {TurningPoint} point */
  const isAboutMachine = (point) =>
    point.event === 'command' ? point.line?.split(/[ =]/).includes(machine) : point.of === end.of;
  const sameMachine = machine ? earlier.findLast(isAboutMachine) : undefined;
  return sameMachine ?? earlier.findLast(({ event }) => event !== end.event);
}

/**
 * The wait for a silent node, while its pods tolerate the taint. It ends at `now`, and its name has no length.
 *
 * @param {Projection} projection
 * @param {number} now
 * @returns {Wait | null}
 */
export function findOpenWait(projection, now) {
  for (const [key, { about = '', armed }] of listTimers(projection, now)) {
    if (!key.includes('eviction') || armed >= now) continue;
    const machine = projection.tables.pods?.[about.replace('pods/', '')]?.node;
    if (!machine || projection.tables.nodes?.[machine]?.ready === 'True') continue;
    const wordings = [t('waiting in case {machine} comes back', { machine }), t('waiting')];
    return { from: armed, to: now, wordings };
  }
  return null;
}
