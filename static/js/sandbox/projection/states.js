/**
 * The states of machines, components, nodes and pods as text, both real and as the cluster believes them.
 * Uses the words of Kubernetes where they exist. Pure.
 */
import { formatDuration } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { rowOf, rowsOf } from './projection.js';

/** @import { ComponentRow, MachineRow, NodeRow, PodRow } from '../../shared/protocol.js' */
/** @import { Projection } from './projection.js' */

const DEFAULT_GRACE_PERIOD = 30e6; // default terminationGracePeriodSeconds of a pod

/** @type {Record<string, string>} */
const IMPAIRMENTS = {
  packet_loss: t('packet loss'),
  full_disk: t('disk full'),
  memory_pressure: t('low memory'),
  clock_ahead: t('clock ahead'),
  clock_behind: t('clock behind'),
};

/** @type {Record<NodeRow['ready'], string>} */
export const NODE_STATUSES = { True: 'Ready', False: 'NotReady', Unknown: 'Unknown' };

/** @type {ComponentRow['word'][]} */
const ETCD_ROLES = ['leader', 'follower', 'no leader'];

/** Why a component does not run (projection/folds/processes.py), longest wording first. */
const REASONS = {
  stopped: [t('stopped')],
  starting: [t('starting')],
  gone: [t('stopped: its file is gone'), t('its file is gone'), t('no file')],
  invalid: [t('stopped: its file is invalid'), t('invalid file'), t('invalid')],
  image: [t('cannot pull its image'), t('no image')],
  exited: [t('exited: restart follows'), t('exited')],
  unhealthy: [t('ended: its probes failed'), t('unhealthy')],
  failed: [t('crash loop'), t('fails')],
};

/**
 * The wordings for a component that does not run on a machine with power, and whether that is a failure.
 *
 * @param {Projection} projection
 * @param {ComponentRow} row
 * @returns {{words: string[], tone: 'fail' | 'wait' | 'plain'}}
 */
export function describeStoppedComponent(projection, row) {
  if (row.word === 'off') return { words: [t('off')], tone: 'fail' };
  if (row.why === 'failed' && /kubelet config file.*no such file/.test(row.error ?? ''))
    return { words: [t('crash loop: no configuration'), ...REASONS.failed], tone: 'fail' };
  if (row.why === 'failed')
    return { words: [t('crash loop: {error}', row), ...REASONS.failed], tone: 'fail' };
  if (row.why) return { words: REASONS[row.why], tone: row.why === 'starting' ? 'wait' : 'fail' };
  if (row.word) return { words: [t('crashed: restart follows'), t('crashed')], tone: 'fail' };
  const isExpected = row.program === 'kube-proxy' && rowOf(projection, 'nodes', row.machine);
  return { words: [isExpected ? t('not started') : t('not installed')], tone: 'plain' };
}

/**
 * The programs that a control plane machine has lost, and that its compact drawing has no tiles for.
 *
 * @type {(projection: Projection, name: string) => string[]}
 */
const listLostPrograms = (projection, name) =>
  Object.entries({ kubelet: t('no kubelet'), runtime: t('no containerd') }).flatMap(([program, label]) => {
    const row = rowOf(projection, 'components', `${name}/${program}`);
    return row && ['stopped', 'frozen'].includes(row.word) ? [label] : [];
  });

/**
 * The real state of a machine. Unknown until the first projection arrives.
 *
 * @param {Projection} projection
 * @param {string} name
 * @param {MachineRow} row
 */
export function machineState(projection, name, row) {
  if (!projection.number) return { label: '', lost: false, faults: [], isHealthy: true, hasNode: false };
  const isLost = !row.power || !row.cable;
  const faults = [
    ...(row.slow ? [t('slow')] : []),
    ...(row.impairments ?? []).map((impairment) => IMPAIRMENTS[impairment]),
    ...(row.role === 'control-plane' ? listLostPrograms(projection, name) : []),
  ];
  const node = rowOf(projection, 'nodes', name);
  const state = { lost: isLost, faults, isHealthy: false, hasNode: Boolean(node) };
  if (!row.power) return { ...state, label: t('no power') };
  if (!row.cable) return { ...state, label: t('no network') };
  if (faults.length) return { ...state, label: faults.join(', ') };
  if (node)
    return { ...state, label: NODE_STATUSES[node.ready] ?? 'Unknown', isHealthy: node.ready === 'True' };
  const awaitsNode =
    row.role === 'worker' || rowOf(projection, 'components', `${name}/api-server`)?.word === '';
  return { ...state, label: awaitsNode ? t('no Node yet') : t('runs'), isHealthy: !awaitsNode };
}

/**
 * A component's status text, whether it runs (`on`), and whether its proxy rules are outdated (`behind`).
 *
 * @param {Projection} projection
 * @param {number} now
 * @param {ComponentRow} row
 */
export function componentState(projection, now, row) {
  const machine = rowOf(projection, 'machines', row.machine) ?? { power: true };
  const isRunning = row.running && machine.power;
  if (!machine.power) return { label: t('stopped'), on: isRunning, behind: false };
  if (!isRunning)
    return { label: describeStoppedComponent(projection, row).words[0], on: isRunning, behind: false };
  if (row.frozen) return { label: t('frozen'), on: isRunning, behind: false };
  const isBehind = row.program === 'kube-proxy' && !areRulesCurrent(projection, row.machine);
  return {
    label: isBehind ? t('behind') : describeRunningComponent(projection, now, row),
    on: isRunning,
    behind: isBehind,
  };
}

/**
 * @param {Projection} projection
 * @param {number} now
 * @param {ComponentRow} row
 */
function describeRunningComponent(projection, now, row) {
  const { program, machine, word } = row;
  if (program === 'kubelet') {
    const renewed = rowOf(projection, 'nodes', machine)?.renewed;
    if (!renewed) return word || t('starting');
    return t('{duration} ago', { duration: formatDuration(Math.max(now - renewed, 0)) });
  }
  if (program === 'runtime') {
    const pods = Object.values(projection.tables.pods ?? {});
    const runningPods = pods.filter((pod) => pod.node === machine && !pod.stopped && pod.phase === 'Running');
    return t('{count} running', { count: runningPods.length });
  }
  return program === 'kube-proxy' && !word ? t('in step') : describeStatus(row);
}

/**
 * A member of etcd shows its term from the second election on, which tells an old leader from a new one.
 *
 * @param {ComponentRow} row
 */
export const describeStatus = ({ word, term }) =>
  term && term > 1 && ETCD_ROLES.includes(word) ? t('{role}, term {term}', { role: word, term }) : word;

/**
 * Whether a node's proxy rules match the ready pods of its Services.
 *
 * @param {Projection} projection
 * @param {string} machine
 */
function areRulesCurrent(projection, machine) {
  const rules = rowOf(projection, 'proxies', machine)?.rules;
  if (!rules) return true;
  return rowsOf(projection, 'services').every(([key, service]) => {
    const ready = service.ready
      .map((pod) => rowOf(projection, 'pods', pod)?.ip)
      .filter(Boolean)
      .sort()
      .join();
    return !(key in rules) || [...rules[key]].sort().join() === ready;
  });
}

/**
 * The wordings of each key of a node's taints, longest first.
 *
 * @param {NodeRow} node
 * @returns {string[][]}
 */
export function listTaints({ taints = [], unschedulable }) {
  /** @type {Map<string, Set<string>>} */
  const effectsByKey = new Map();
  for (const taint of taints) {
    const [fullKey, effect] = taint.split(':');
    const key = fullKey.replace('node.kubernetes.io/', '');
    if (key === 'unschedulable' && unschedulable) continue; // "cordoned" says the same
    effectsByKey.set(key, (effectsByKey.get(key) ?? new Set()).add(effect));
  }
  const wordings = [...effectsByKey].map(([key, effects]) => {
    const list = [...effects].join(', ');
    return [`${key}: ${list}`, list, [...effects].at(-1) ?? key];
  });
  return unschedulable ? [[t('cordoned')], ...wordings] : wordings;
}

const POD_STATUSES = {
  ready: 'Running',
  starting: t('starting'),
  notready: t('not ready'),
  backoff: t('back-off'),
  completed: 'Completed',
  ending: 'Terminating',
  stopped: t('stopped'),
  unknown: 'Unknown',
};

/**
 * The state of a pod. `believed` is what the cluster thinks, if that differs; `left` is the part of the ring
 * to draw.
 *
 * @param {Projection} projection
 * @param {number} now
 * @param {PodRow} row
 */
export function podState(projection, now, row) {
  const status = row.word || row.phase;
  const machine = row.node ? rowOf(projection, 'machines', row.node) : null;
  if (row.deleting !== null && row.deleting !== undefined) {
    const grace = row.grace ?? DEFAULT_GRACE_PERIOD;
    const timeLeft = row.deleting + grace - now;
    const isInGracePeriod = timeLeft > 0 && !row.stopped;
    return {
      state: 'ending',
      label: isInGracePeriod
        ? t('ends in {seconds} s', { seconds: Math.ceil(timeLeft / 1e6) })
        : 'Terminating',
      shortLabel: isInGracePeriod ? t('ending') : undefined,
      left: isInGracePeriod ? timeLeft / grace : 0,
      believed: row.stopped ? 'Terminating' : '',
    };
  }
  if (row.phase === 'Succeeded')
    return { state: 'completed', label: POD_STATUSES.completed, left: 0, believed: '' };
  if (row.word === 'back-off' || row.phase === 'Failed')
    return { state: 'backoff', label: status, left: 0, believed: '' };
  if (row.stopped)
    return {
      state: 'stopped',
      label: POD_STATUSES.stopped,
      left: 0,
      believed: row.ready ? 'Running' : status,
    };
  if (row.phase === 'Unknown')
    return { state: 'unknown', label: POD_STATUSES.unknown, left: 0, believed: '' };
  if (row.ready)
    return { state: 'ready', label: status, left: 1, believed: machine && !machine.cable ? 'Running' : '' };
  if (row.phase === 'Running')
    return {
      state: 'notready',
      label: machine && !machine.cable ? t('running, cut off') : POD_STATUSES.notready,
      shortLabel: machine && !machine.cable ? t('running') : undefined,
      left: 0,
      believed: machine && !machine.cable ? t('not ready') : '',
    };
  const hasRuntime = rowOf(projection, 'components', `${row.node}/runtime`)?.running !== false;
  const startingWord = hasRuntime ? POD_STATUSES.starting : t('waiting');
  return {
    state: 'starting',
    label: row.node ? startingWord : 'Pending',
    left: row.node ? 0.72 : 0,
    believed: '',
  };
}
