/** The data of the etcd scene, from the projection and the rows of k8sarch/explain/scenes/etcd.py. */
import { formatDecimal, t } from '../../../shared/i18n.js';
import { byName } from '../../../shared/references.js';
import { rowOf } from '../../projection/projection.js';
import { machineRow, machinesOf } from '../kit/machines.js';

/** @import { ComponentRow, EtcdStatusRow, MachineRow, MemberRow } from '../../../shared/protocol.js' */
/** @import { Input } from '../kit/types.js' */

/**
 * @typedef {MemberRow & {name: string, zone: string, cable: boolean, state: State}} Member
 * @typedef {'running' | 'frozen' | 'crashed' | 'off' | 'silent'} State
 * @typedef {ReturnType<typeof buildModel>} Model
 */

const VOTES_VISIBLE_DURATION = 5e6; // how long the votes are shown, in microseconds

/** @param {Input} input */
export function buildModel({ projection, tables, now }) {
  /** @type {Member[]} */
  const members = machinesOf(projection, 'control-plane').map((name) => {
    const machine = machineRow(projection, name);
    const process = rowOf(projection, 'components', `${name}/etcd`);
    const row = tables?.members?.[name] ?? {
      role: process?.leads ? 'leader' : '',
      term: process?.term ?? undefined,
    };
    const state = computeMemberState(machine, process, row);
    return { ...row, name, zone: machine.zone, cable: machine.cable, state };
  });
  const working = members.filter((member) => member.state === 'running' && member.cable);
  /** @type {EtcdStatusRow} */
  const status = tables?.status?.etcd ?? {
    connected: working.map((member) => member.name),
    leader: working.find((member) => member.role === 'leader')?.name ?? '',
  };
  return {
    members,
    /** Members of one zone are neighbours. */
    byZone: members.toSorted((one, other) => byName(one.zone, other.zone)),
    quorum: Math.floor(members.length / 2) + 1,
    status,
    isKnown: Boolean(projection.number),
    isJustElected: status.elected !== undefined && now - status.elected < VOTES_VISIBLE_DURATION,
    entries: tables?.entries,
    revisions: tables?.revisions,
    snapshot: tables?.snapshots?.newest,
  };
}

/** @type {(machine: MachineRow, process: ComponentRow | undefined, row: MemberRow) => State} */
function computeMemberState(machine, process, row) {
  if (!machine.power) return 'off';
  if (process?.running === false) return 'crashed';
  if (process?.frozen) return 'frozen';
  return row.answers === false ? 'silent' : 'running';
}

/** @type {(member: Member) => boolean} */
export const isCandidate = (member) => member.state === 'running' && /candidate/.test(member.role ?? '');

/**
 * A size in the units of etcdctl.
 *
 * @param {number} bytes
 */
export const formatBytes = (bytes) =>
  bytes >= 1e9 ? `${formatDecimal(bytes / 1e9, 1)} GB` : `${formatDecimal(bytes / 1e6, 1)} MB`;

/**
 * What a write does to an object.
 *
 * @param {string} verb
 */
export const translateVerb = (verb) =>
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
export function listShortNames(name) {
  const parts = name.split('-');
  return parts.length < 2 ? [name] : [name, `${parts[0]}…${name.slice(-5)}`, `…${name.slice(-5)}`];
}
