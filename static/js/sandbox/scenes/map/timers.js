/** The timers that matter on the map. Each is a ring around the component that waits, with one number. */
import { inMinutes } from '../../../shared/format.js';
import { t } from '../../../shared/i18n.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { listTimers } from '../../projection/timers.js';
import { machineRow } from '../kit/machines.js';
import { podsOn } from '../kit/pods.js';

/** @import { Projection } from '../../projection/projection.js' */
/** @import { Timer } from '../../projection/timers.js' */
/** @import { Input } from '../kit/types.js' */

/** @typedef {{fraction: number, words: string[]}} Wait How much has passed, and its wordings, longest first. */

/** A kubelet renews its Lease every 10 s, and the node controller looks every 5 s. In microseconds. */
const USUAL_SILENCE_MAX = 16e6;
const CHECK_PERIOD = 5e6;
const TAINT_DELAY_MAX = 30e6; // after the node has become Unknown

/**
 * The first wait of a component to end, or null.
 *
 * @param {Input} input
 * @param {string} address
 * @returns {Wait | null}
 */
export function findWait({ projection, now, viewer, tables }, address) {
  if (viewer.isAsked) return null; // it would tell who acts next
  const timers = listTimers(projection, now - CHECK_PERIOD).filter(([, { owner }]) => owner === address);
  for (const [key, timer] of timers.sort(([, one], [, other]) => one.due - other.due)) {
    const words = describeWait(projection, now, key, timer);
    if (words) return { fraction: Math.min((now - timer.armed) / (timer.due - timer.armed), 1), words };
  }
  // At the instant of a taint, the controller has not started its timers yet.
  const [node, toleration] = Object.entries(tables?.tolerations ?? {})[0] ?? [];
  const isEvicting =
    address.endsWith('/controller-manager') && rowOf(projection, 'components', address)?.leads;
  if (!node || !toleration || !isEvicting) return null;
  const { ready = 'True', since = 0 } = rowOf(projection, 'nodes', node) ?? {};
  if (ready === 'True' || now - since > TAINT_DELAY_MAX) return null;
  if (podsOn(projection, node).some(([, pod]) => pod.deleting !== null)) return null;
  return { fraction: 0, words: describeEviction(node, inMinutes(toleration.seconds)) };
}

/** @type {(node: string, time: string) => string[]} */
const describeEviction = (node, time) => [
  t('deletes the pods of {node} in {time}', { node, time }),
  t('deletes pods in {time}', { time }),
  t('waits {time}', { time }),
];

/** @type {(projection: Projection, now: number, key: string, timer: Timer) => string[] | null} */
function describeWait(projection, now, key, { about = '', owner = '', armed, due }) {
  const time = inMinutes(Math.ceil((due - now) / 1e6));
  const subject = about.slice(about.indexOf('/') + 1);
  const pod = rowOf(projection, 'pods', subject);
  if (key.includes(' silence of ')) {
    if (now - armed < USUAL_SILENCE_MAX && canReport(projection, subject)) return null;
    const node = rowOf(projection, 'nodes', subject);
    // The wait starts again if the controller has not yet seen the last heartbeat.
    if (node?.ready === 'Unknown' || (node?.renewed ?? 0) > armed) return null;
    if (due <= now) return [t('has waited long enough for {node}', { node: subject }), t('time is up')];
    return [
      t('waits {time} more for {node} to report', { node: subject, time }),
      t('waits {time} more for {node}', { node: subject, time }),
      t('waits {time} more', { time }),
    ];
  }
  if (due <= now) return null;
  if (key.includes(' eviction of ') && pod) return describeEviction(pod.node, time);
  if (key.startsWith('old lease ') && !hasLeader(projection, owner.split('/')[1]))
    return [t('may take over in {time}', { time }), t('waits {time}', { time })];
  if (key.includes('back-off') && pod)
    return [
      t('tries {app} again in {time}', { app: pod.app, time }),
      t('tries again in {time}', { time }),
      time,
    ];
  return null;
}

/** @type {(projection: Projection, node: string) => boolean} */
function canReport(projection, node) {
  const { power, cable } = machineRow(projection, node);
  const kubelet = rowOf(projection, 'components', `${node}/kubelet`);
  return power && cable && kubelet?.running !== false && !kubelet?.frozen;
}

/** @type {(projection: Projection, program: string) => boolean} */
const hasLeader = (projection, program) =>
  rowsOf(projection, 'components').some(
    ([, row]) =>
      row.program === program && row.leads && !row.frozen && machineRow(projection, row.machine).cable,
  );
