/** The data of the Scheduler scene, from the projection and the scene's own rows. */
import { formatNumber, t } from '../../../shared/i18n.js';
import { byName, matchesReference } from '../../../shared/references.js';
import { rowOf } from '../../projection/projection.js';
import { machineRow, machinesOf } from '../kit/machines.js';
import { podsOn } from '../kit/pods.js';
import { findLearnerProgram } from '../kit/roles.js';

/** @import { DecisionRow, ResourcesRow } from '../../../shared/protocol.js' */
/** @import { PodEntry } from '../kit/pods.js' */
/** @import { Input } from '../kit/types.js' */

/**
 * @typedef {ReturnType<typeof buildModel>} Model
 * @typedef {Model['nodes'][number]} Node
 * @typedef {'cpu' | 'memory'} Resource
 */

const RECENT_DURATION = 10e6; // how long a decision is shown unless its pod is the focus, in microseconds
const NO_REQUESTS = { cpu: 0, memory: 0 };
/** @type {DecisionRow} */
const NO_DECISION = { at: null, node: '', unschedulable: false, nominated: '' };
const MEBIBYTE = 1024 ** 2;

/** @param {Input} input */
export function buildModel(input) {
  const { projection, tables, focus } = input;
  /** @type {(key: string) => ResourcesRow} */
  const requestsOf = (key) => tables?.requests?.[key] ?? NO_REQUESTS;
  /** @param {string} key */
  const isInFocus = (key) => matchesReference(focus, `pods/${key}`);
  const planeNodes = machinesOf(projection, 'control-plane').filter((name) => tables?.nodes?.[name]);
  const nodes = [...machinesOf(projection, 'worker'), ...planeNodes]
    .map((name) => {
      const pods = podsOn(projection, name);
      const row = tables?.nodes?.[name];
      /** @param {Resource} resource */
      const computeFree = (resource) =>
        pods.reduce((free, [key]) => free - requestsOf(key)[resource], row?.[resource] ?? 0);
      const { zone, power } = machineRow(projection, name);
      // Shapes on a machine without power need the colours of the dark theme.
      const theme = power ? '' : 'unpowered';
      return {
        name,
        zone,
        theme,
        pods,
        row,
        free: { cpu: computeFree('cpu'), memory: computeFree('memory') },
      };
    })
    .sort((one, other) => byName(one.zone, other.zone));
  const waiting = podsOn(projection, '');
  const hasFocus = [...waiting, ...nodes.flatMap((node) => node.pods)].some(([key]) => isInFocus(key));
  const key = chooseSubject(input, waiting);
  const pod = rowOf(projection, 'pods', key);
  return {
    nodes,
    waiting,
    requestsOf,
    isInFocus,
    isManual: isManual(input),
    highlighted: input.viewer.highlighted,
    /** @param {string} other The key of a pod. */
    isOutsideFocus: (other) => hasFocus && focus.includes('*') && !isInFocus(other),
    /** The pod whose scheduling is explained. */
    subject: pod && {
      key,
      pod,
      requests: requestsOf(key),
      decision: tables?.decisions?.[key] ?? NO_DECISION,
    },
  };
}

/**
 * Whether the learner does the scheduler's work.
 *
 * @param {Pick<Input, 'tables'>} input
 */
export const isManual = (input) => findLearnerProgram(input) === 'scheduler';

/**
 * The pod that the caption or the focus names, or else one that waits, or else the one placed just now.
 *
 * @type {(input: Input, waiting: PodEntry[]) => string}
 */
function chooseSubject({ tables, focus, viewer, now }, waiting) {
  const decisions = tables?.decisions ?? {};
  const newestFirst = Object.keys(decisions).sort(
    (one, other) => (decisions[other].at ?? 0) - (decisions[one].at ?? 0),
  );
  const named = [...(viewer.named ?? []), viewer.selected, focus]
    .map((reference) => newestFirst.find((key) => reference === `pods/${key}`))
    .find(Boolean);
  const recent = newestFirst.find((key) => now - (decisions[key].at || -Infinity) < RECENT_DURATION);
  if (!named && isManual({ tables })) return recent ?? '';
  return named ?? waiting.find(([key]) => key in decisions)?.[0] ?? recent ?? '';
}

/**
 * An amount of CPU as a number of cores, or of memory with its unit.
 *
 * @type {(resource: Resource, amount: number) => string}
 */
export function formatAmount(resource, amount) {
  if (resource === 'cpu') return formatNumber(amount / 1000);
  const mebibytes = amount / MEBIBYTE;
  return mebibytes < 1024
    ? `${Math.round(mebibytes)} Mi`
    : `${formatNumber(Math.round(mebibytes / 102.4) / 10)} Gi`;
}

/** @type {(amount: number) => string} */
export const formatCpus = (amount) =>
  amount === 1000 ? t('1 CPU') : t('{count} CPUs', { count: formatAmount('cpu', amount) });

/**
 * Alternative texts for the requests of a pod, longest first.
 *
 * @param {ResourcesRow} requests
 */
export function describeRequests({ cpu, memory }) {
  const parts = [cpu && formatCpus(cpu), memory && formatAmount('memory', memory)].filter(Boolean);
  if (!parts.length) return [t('no requests')];
  return [t('requests {amounts}', { amounts: parts.join(', ') }), parts.join(', ')];
}
