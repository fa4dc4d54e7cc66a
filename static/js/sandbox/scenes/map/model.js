/** What the map knows of pods, both as etcd stores them and as the runtimes run them. */
import { t } from '../../../shared/i18n.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { podState } from '../../projection/states.js';
import { machineRow } from '../kit/machines.js';
import { podsOn } from '../kit/pods.js';

/** @import { ContainersRow, PodRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Input } from '../kit/types.js' */

/**
 * A pod in the record or on a machine.
 *
 * @typedef {object} Pod
 * @property {string} key Such as "shop/web-5cc768c749-x7k2p".
 * @property {string} app
 * @property {number} hue
 * @property {string} state In the record, one of `podState`. On a machine, one of RUNTIME_LABELS.
 * @property {string} label Its state in words.
 * @property {boolean} isUsual Whether it is ready, or runs as its record says.
 */

const RUNTIME_LABELS = {
  running: t('runs'),
  unready: t('runs, but is not ready'),
  unlisted: t('runs, but is gone from etcd'),
  deleted: t('runs, but is being deleted'),
  starting: t('has not started'),
  completed: t('has finished'),
  exited: t('has stopped'),
  dead: t('stopped with its machine'),
};
/** The pods that the map draws as components. */
const COMPONENT_POD =
  /^kube-system\/(kube-proxy|etcd|kube-apiserver|kube-scheduler|kube-controller-manager)-/;

/**
 * Whether an incident hides the true state of all machines.
 *
 * @param {Projection} projection
 */
export const hidesMachines = (projection) => Boolean(rowOf(projection, 'metrics', 'shop')?.hides);

/**
 * Whether a tour that builds the map part by part has got to a worker or a component.
 *
 * @param {Input} input
 * @param {string} name
 */
export const isIntroduced = ({ focus, viewer }, name) =>
  focus !== 'overview' || (viewer.introduced?.includes(name) ?? true);

/**
 * The pods that etcd stores for a node, or with "" for none, oldest first.
 *
 * @param {Input} input
 * @param {string} node
 * @returns {Pod[]}
 */
export const listStoredPods = ({ projection, now }, node) =>
  podsOn(projection, node).map(([key, row]) => {
    const { state } = podState(projection, now, { ...row, stopped: false });
    return { key, app: row.app, hue: row.hue, state, label: row.word, isUsual: state === 'ready' };
  });

/**
 * The pods that the runtime of a machine has, oldest first, except those that are drawn as components.
 *
 * @param {Projection} projection
 * @param {string} machine
 * @returns {Pod[]}
 */
export function listRunningPods(projection, machine) {
  if (hidesMachines(projection)) return [];
  return listContainers(projection)
    .filter(({ node, pod }) => node === machine && !COMPONENT_POD.test(pod))
    .sort((one, other) => one.born - other.born)
    .map((row) => {
      const state = findRuntimeState(projection, row);
      const { pod: key, app, hue } = row;
      return { key, app, hue, state, label: RUNTIME_LABELS[state], isUsual: state === 'running' };
    });
}

/**
 * A moment that was saved by an older release has no table of containers. Its pods tell nearly the same.
 *
 * @param {Projection} projection
 * @returns {ContainersRow[]}
 */
function listContainers({ tables }) {
  if (tables.containers) return Object.values(tables.containers);
  return Object.entries(tables.pods ?? {}).map(([pod, row]) => {
    const running = Number(row.phase === 'Running' && !row.stopped);
    return { ...row, pod, running, has_run: row.phase !== 'Pending' };
  });
}

/** @type {(projection: Projection, row: ContainersRow) => keyof typeof RUNTIME_LABELS} */
function findRuntimeState(projection, { node, pod, running, has_run }) {
  if (!machineRow(projection, node).power) return 'dead';
  const stored = rowOf(projection, 'pods', pod);
  if (!running && stored?.phase === 'Succeeded') return 'completed';
  if (!running) return has_run ? 'exited' : 'starting';
  if (stored?.node !== node) return 'unlisted';
  if (stored.deleting !== null) return 'deleted';
  return stored.ready ? 'running' : 'unready';
}

/**
 * The key of the pod that a component runs in, if the system pods are shown.
 *
 * @param {Projection} projection
 * @param {string} address Such as "cp-1/scheduler".
 */
export function findComponentPod(projection, address) {
  const [machine, program] = address.split('/');
  const name = program.replace('api-server', 'apiserver').replace(/^(?!etcd|kube-)/, 'kube-');
  return rowsOf(projection, 'pods').find(
    ([key, row]) => row.node === machine && key.startsWith(`kube-system/${name}-`),
  )?.[0];
}

/**
 * Whether pods of another version of its workload exist beside a pod.
 *
 * @param {Projection} projection
 * @param {PodRow} pod
 */
export const isRollingOut = (projection, pod) =>
  rowsOf(projection, 'pods').some(([, other]) => other.app === pod.app && other.version !== pod.version);
