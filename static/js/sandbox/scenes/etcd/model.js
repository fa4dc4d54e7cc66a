/** The data of the etcd scene, from the projection and the rows of k8sarch/explain/scenes/etcd.py. */
import { decimal, t } from '../../i18n.js';
import { rowOf } from '../../state/projection.js';
import { machinesOf } from '../kit/machines.js';
import { byName } from '../kit/references.js';

/**
 * @typedef {Record<string, any> & {name: string, zone: string, state: State}} Member Its row, and its machine.
 * @typedef {'running' | 'frozen' | 'crashed' | 'off' | 'silent'} State
 * @typedef {ReturnType<typeof modelOf>} Model
 */

const ELECTION_SHOWN = 5e6; // how long the votes are shown, in microseconds

/** @param {import('../index.js').Input} input */
export function modelOf({ projection, tables, now }) {
  const members = machinesOf(projection, 'control-plane').map((name) => {
    const machine = rowOf(projection, 'machines', name);
    const process = rowOf(projection, 'components', `${name}/etcd`);
    const row = tables?.members?.[name] ?? { role: process?.leads ? 'leader' : '', term: process?.term };
    const state = stateOf(machine, process, row);
    return /** @type {Member} */ ({ ...row, name, zone: machine?.zone ?? '', cable: machine?.cable, state });
  });
  const working = members.filter((member) => member.state === 'running' && member.cable !== false);
  const status = tables?.status?.etcd ?? {
    connected: working.map((member) => member.name),
    leader: working.find((member) => member.role === 'leader')?.name,
  };
  return {
    members,
    /** Members of one zone are neighbours. */
    byZone: members.toSorted((one, other) => byName(one.zone, other.zone)),
    quorum: Math.floor(members.length / 2) + 1,
    status,
    isKnown: Boolean(projection.number),
    isJustElected: now - status.elected < ELECTION_SHOWN,
    entries: tables?.entries,
    revisions: tables?.revisions,
    snapshot: tables?.snapshots?.newest,
  };
}

/** @returns {State} */
function stateOf(machine, process, row) {
  if (machine?.power === false) return 'off';
  if (process?.running === false) return 'crashed';
  if (process?.frozen) return 'frozen';
  return row.answers === false ? 'silent' : 'running';
}

/** @type {(member: Member) => boolean} */
export const isCandidate = (member) => member.state === 'running' && /candidate/.test(member.role);

/** @type {(zone: string) => string} */
export const zoneName = (zone) => t('Zone {zone}', { zone: zone.toUpperCase() });

/**
 * A size in the units of etcdctl.
 *
 * @param {number} bytes
 */
export const inBytes = (bytes) =>
  bytes >= 1e9 ? `${decimal(bytes / 1e9, 1)} GB` : `${decimal(bytes / 1e6, 1)} MB`;

/**
 * What a write does to an object.
 *
 * @param {string} verb
 */
export const verbName = (verb) =>
  ({
    create: t('create'),
    bind: t('bind'),
    update: t('update'),
    terminate: t('terminate'),
    delete: t('delete'),
  })[verb] ?? verb;

/**
 * The name of an object, and shorter forms of it: without a hash in the middle, and only its ends.
 *
 * @param {string} name
 */
export function shortNames(name) {
  const parts = name.split('-');
  return parts.length < 2 ? [name] : [name, `${parts[0]}…${name.slice(-5)}`, `…${name.slice(-5)}`];
}
