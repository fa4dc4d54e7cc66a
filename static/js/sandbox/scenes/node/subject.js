/** The machine and pod that the Node scene shows. The rows are described in k8sarch/explain/scenes/node/. */
import { componentState } from '../../stage/states.js';
import { rowOf, rowsOf } from '../../state/projection.js';
import { hostsOf, machinesOf } from '../kit/machines.js';
import { matchesReference } from '../kit/references.js';

/** @typedef {ReturnType<typeof subjectOf>} Subject */

const byPlace = (one, other) => one.place - other.place;

/**
 * Until the rows have arrived, only the machine is known.
 *
 * @param {import('../index.js').Input} input
 */
export function subjectOf({ projection, tables, focus, now }) {
  const head = tables?.subject?.node;
  const workers = hostsOf(projection);
  const named = rowsOf(projection, 'pods').find(([key]) => matchesReference(focus, `pods/${key}`));
  /** @type {string} */
  const machine =
    head?.machine || named?.[1].node || workers.find((name) => focus.split('/')[1] === name) || workers[0];
  const containers = Object.entries(tables?.containers ?? {})
    .map(([name, row]) => ({ name, ...row }))
    .sort(byPlace);
  const container = containers.find(({ name }) => name === head?.container);
  const key = head?.pod ?? '';
  const row = rowOf(projection, 'pods', key);
  const host = rowOf(projection, 'machines', machine) ?? { power: true, cable: true };
  /** @param {string} address */
  const works = (address) => {
    const program = rowOf(projection, 'components', address);
    return !program || (componentState(projection, now, program).on && !program.frozen);
  };
  const servers = machinesOf(projection, 'control-plane').map((name) => `${name}/api-server`);
  return {
    now,
    machine,
    workers,
    host,
    node: rowOf(projection, 'nodes', machine),
    servers,
    server: servers.find(works) ?? servers[0],
    hasKubelet: works(`${machine}/kubelet`),
    hasRuntime: works(`${machine}/runtime`),
    isHeard: works(`${machine}/kubelet`) && host.cable && servers.some(works),
    silence: head?.silence ?? 50e6,
    hasRows: Boolean(head),
    key,
    pod: container && tables?.pod?.[key],
    isReady: Boolean(row?.ready),
    tone: row ? `app${row.hue ?? row.shape}` : 'plain',
    containers,
    container,
    topic: container ? topicOf(head.topic, container, host.power, works(`${machine}/kubelet`)) : '',
    usage: tables?.usage?.container,
    memory: tables?.usage?.machine,
    samples: Object.values(tables?.samples ?? {}).sort((one, other) => one.at - other.at),
    settings: Object.values(tables?.settings ?? {}).sort(byPlace),
    shutdown: tables?.shutdown?.pod,
  };
}

/** A machine without power or without a kubelet overrides the topic of its container. */
function topicOf(topic, container, hasPower, hasKubelet) {
  if (!hasPower) return 'status';
  return !hasKubelet && container.state === 'running' && topic !== 'status' ? 'unattended' : topic;
}

/** The last instance of a container that has ended. */
export const lastEnded = (container) => container?.runs?.findLast((run) => run.end !== null);
