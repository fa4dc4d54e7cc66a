/** What the map reads from a projection: the pods as etcd stores them and as the runtimes run them. */
import { t } from '../../../shared/i18n.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { machineState, podState } from '../../projection/states.js';
import { hidesMachines, machineRow, machinesOf } from '../kit/machines.js';
import { podsOn } from '../kit/pods.js';

/** @import { ContainersRow, PodRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Input } from '../kit/types.js' */

/**
 * A pod in the record or on a machine.
 *
 * @typedef {object} Pod
 * @property {string} key Such as "shop/web-5cc768c749-x7k2p".
 * @property {string} id Its key, unless that is gone from the record or now belongs to another pod.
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
/** @type {Record<string, string>} The names of the components' pods, without what follows. */
const STATIC_PODS = {
  etcd: 'etcd',
  'api-server': 'kube-apiserver',
  scheduler: 'kube-scheduler',
  'controller-manager': 'kube-controller-manager',
};
/** The pods that the map draws as components. */
const COMPONENT_POD = new RegExp(`^kube-system/(kube-proxy|${Object.values(STATIC_PODS).join('|')})-`);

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
    return { id: key, key, app: row.app, hue: row.hue, state, label: row.word, isUsual: state === 'ready' };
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
      const id = findStoredPod(projection, row) ? key : `${machine}/${key}/${row.born}`;
      return { id, key, app, hue, state, label: RUNTIME_LABELS[state], isUsual: state === 'running' };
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

/**
 * The record of some containers. A StatefulSet gives the name of a pod to the next one.
 *
 * @type {(projection: Projection, row: Pick<ContainersRow, 'node' | 'pod' | 'born'>) => PodRow | undefined}
 */
function findStoredPod(projection, { node, pod, born }) {
  const stored = rowOf(projection, 'pods', pod);
  // A static pod runs before its record is created.
  return stored?.node === node && (stored.born === born || stored.owner.startsWith('Node '))
    ? stored
    : undefined;
}

/** @type {(projection: Projection, row: ContainersRow) => keyof typeof RUNTIME_LABELS} */
function findRuntimeState(projection, { node, pod, born, running, has_run }) {
  if (!machineRow(projection, node).power) return 'dead';
  const stored = findStoredPod(projection, { node, pod, born });
  if (!running && stored?.phase === 'Succeeded') return 'completed';
  if (!running) return has_run && stored?.phase !== 'Pending' ? 'exited' : 'starting'; // or between two init containers
  if (!stored) return 'unlisted';
  if (stored.deleting !== null) return 'deleted';
  // The pods of a silent node are marked as not ready, whatever their probes say.
  return stored.ready || rowOf(projection, 'nodes', node)?.ready === 'Unknown' ? 'running' : 'unready';
}

/**
 * The key of the pod that a component runs in, if the system pods are shown.
 *
 * @param {Projection} projection
 * @param {string} address Such as "cp-1/scheduler".
 */
export function findComponentPod(projection, address) {
  const [machine, program] = address.split('/');
  const name = STATIC_PODS[program] ?? program;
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

/**
 * The tone of pods with a hue. If a tour that builds the map has one workload, it gets the first colour.
 *
 * @type {(input: Input, hue: number) => string}
 */
export function toneOf({ focus, projection }, hue) {
  if (focus !== 'overview') return `app${hue}`;
  const hasOneHue = new Set(Object.values(projection.tables.pods ?? {}).map((pod) => pod.hue)).size === 1;
  return `app${hasOneHue ? 1 : hue}`;
}

/**
 * Whether the machines of the control plane are drawn separately: the step is about them, or they differ.
 *
 * @param {Input} input
 */
export function showsCopies({ projection, focus, viewer, tables }) {
  const names = machinesOf(projection, 'control-plane');
  if (names.length < 2) return false;
  if (focus === 'control-plane' || viewer.showsSystem || tables?.system_pods) return true;
  const subjects = [focus, ...(viewer.cast ?? []), ...(viewer.picks?.among ?? [])];
  return subjects.some((pattern) => pattern.startsWith('machines/cp-')) || statesDiffer(projection, names);
}

/**
 * Whether one of these machines of the control plane has a fault, or its components differ from the others'.
 *
 * @type {(projection: Projection, names: string[]) => boolean}
 */
export function statesDiffer(projection, names) {
  const machines = names.map((name) => machineState(projection, name, machineRow(projection, name)));
  if (machines.some(({ lost, faults }) => lost || faults.length)) return true;
  const states = rowsOf(projection, 'components')
    .filter(([, row]) => row.program in STATIC_PODS)
    .map(([, row]) => `${row.program} ${row.running} ${row.frozen} ${Boolean(row.left_out)}`);
  return new Set(states).size > Object.keys(STATIC_PODS).length;
}
