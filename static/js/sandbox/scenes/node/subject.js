/** The machine and pod that the Node scene shows. */
import { matchesReference } from '../../../shared/references.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { componentState } from '../../projection/states.js';
import { hostsOf, machineRow, machinesOf } from '../kit/machines.js';
import { findLearnerProgram } from '../kit/roles.js';

/** @import { ContainerRow, NodeSubjectRow, ReportedContainerRow } from '../../../shared/protocol.js' */
/** @import { Input } from '../kit/types.js' */

/** @typedef {ReturnType<typeof buildSubject>} Subject */
/** @typedef {ContainerRow & {name: string}} Container */
/** @typedef {Subject & {pod: NonNullable<Subject['pod']>, container: Container}} PodSubject */

/** @type {Omit<ContainerRow, keyof ReportedContainerRow>} For a cluster that hides these fields. */
const NO_DETAILS = {
  message: '',
  memory: { request: 0, limit: 0 },
  cpu: { request: 0, limit: 0 },
  runs: [],
  has_image: false,
  pulls: [],
  failed_pulls: 0,
  retry: null,
  probe_failure: '',
  probes: [],
};

/** @type {(one: {place: number}, other: {place: number}) => number} */
const byPlace = (one, other) => one.place - other.place;

/**
 * Until the rows have arrived, only the machine is known.
 *
 * @param {Input} input
 */
export function buildSubject({ projection, tables, focus, now }) {
  const subjectRow = tables?.subject?.node;
  const workers = hostsOf(projection);
  const focusedPod = rowsOf(projection, 'pods').find(([key]) => matchesReference(focus, `pods/${key}`));
  const machine =
    subjectRow?.machine ||
    focusedPod?.[1].node ||
    workers.find((name) => focus.split('/')[1] === name) ||
    workers[0];
  /** @type {Container[]} */
  const containers = Object.entries(tables?.containers ?? {})
    .map(([name, row]) => ({ name, ...NO_DETAILS, ...row }))
    .sort(byPlace);
  const container = containers.find(({ name }) => name === subjectRow?.container);
  const key = subjectRow?.pod ?? '';
  const row = rowOf(projection, 'pods', key);
  const host = machineRow(projection, machine);
  /** @param {string} address */
  const isWorking = (address) => {
    const program = rowOf(projection, 'components', address);
    return !program || (componentState(projection, now, program).on && !program.frozen);
  };
  const servers = machinesOf(projection, 'control-plane').map((name) => `${name}/api-server`);
  const hasKubelet = isWorking(`${machine}/kubelet`);
  return {
    now,
    machine,
    workers,
    host,
    node: rowOf(projection, 'nodes', machine),
    servers,
    server: servers.find(isWorking) ?? servers[0],
    hasKubelet,
    isManual: findLearnerProgram({ tables }) === 'kubelet' && tables?.role?.now.machine === machine,
    hasRuntime: isWorking(`${machine}/runtime`),
    isHeard: hasKubelet && host.cable && servers.some(isWorking),
    silence: subjectRow?.silence ?? 50e6,
    hasRows: Boolean(subjectRow),
    key,
    pod: container && tables?.pod?.[key],
    isReady: Boolean(row?.ready),
    tone: row ? `app${row.hue ?? row.shape}` : 'plain',
    containers,
    container,
    topic:
      container && host.power ? chooseTopic(subjectRow?.topic ?? 'status', container, hasKubelet) : 'status',
    usage: tables?.usage?.container,
    memory: tables?.usage?.machine,
    samples: Object.values(tables?.samples ?? {}).sort((one, other) => one.at - other.at),
    settings: Object.values(tables?.settings ?? {}).sort(byPlace),
    shutdown: tables?.shutdown?.pod,
  };
}

/**
 * A missing kubelet overrides the topic of a running container.
 *
 * @param {NonNullable<NodeSubjectRow['topic']>} topic
 * @param {Container} container
 * @param {boolean} hasKubelet
 */
const chooseTopic = (topic, container, hasKubelet) =>
  !hasKubelet && container.state === 'running' && topic !== 'status' ? 'unattended' : topic;

/**
 * @param {Subject} subject
 * @returns {subject is PodSubject}
 */
export const hasPod = (subject) => Boolean(subject.pod);
