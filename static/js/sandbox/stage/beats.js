/**
 * Tells the changes of a frame one after the other. A pod is created, bound and started within milliseconds,
 * so the map holds each change back until the dot that causes it has arrived. Pure.
 */
import { rowOf, rowsOf } from '../projection/projection.js';

/** @import { PodRow } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */

/**
 * @typedef {object} Beat
 * @property {(typeof KINDS)[number]} kind
 * @property {string} key Of the node or the pod.
 * @property {string} actor The address of the component that causes it.
 * @property {object} before The fields of its row until then.
 */

/** In the order of their causes. */
const KINDS = /** @type {const} */ (['condition', 'deleted', 'created', 'bound', 'started']);
/** @type {Partial<PodRow>} */
const NOT_STARTED = { phase: 'Pending', ready: false, word: 'starting' };

/**
 * The changes between two projections that the map tells in turn.
 *
 * @param {Projection} previous
 * @param {Projection} next
 * @returns {Beat[]}
 */
export function listBeats(previous, next) {
  /** @type {Beat[]} */
  const beats = [];
  for (const [key, { ready }] of rowsOf(next, 'nodes')) {
    const old = rowOf(previous, 'nodes', key);
    const actor = ready === 'Unknown' ? '*/controller-manager' : `${key}/kubelet`;
    if (old && old.ready !== ready)
      beats.push({ kind: 'condition', key, actor, before: { ready: old.ready, taints: old.taints } });
  }
  for (const [key, pod] of rowsOf(next, 'pods')) {
    const old = rowOf(previous, 'pods', key);
    const { created_by = '', bound_by = '', deleted_by = '', node } = pod;
    if (old?.deleting === null && pod.deleting !== null)
      beats.push({ kind: 'deleted', key, actor: deleted_by, before: { deleting: null, word: old.word } });
    if (!old) beats.push({ kind: 'created', key, actor: created_by, before: {} });
    if (bound_by && !old?.node)
      beats.push({
        kind: 'bound',
        key,
        actor: bound_by,
        before: { ...NOT_STARTED, node: '', word: 'Pending' },
      });
    const isNewOnMachine = !rowOf(previous, 'containers', `${node}/${key}`) && old?.phase !== 'Running';
    if (isNewOnMachine && rowOf(next, 'containers', `${node}/${key}`))
      beats.push({ kind: 'started', key, actor: `${node}/kubelet`, before: NOT_STARTED });
  }
  return beats.sort((one, other) => KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind));
}

/**
 * The beats that come next: the one that has waited longest, and all of its kind that wait for no other.
 *
 * @param {Beat[]} beats Oldest first.
 */
export const findNextBeats = (beats) =>
  beats.filter(
    (beat, index) => beat.kind === beats[0].kind && beats.findIndex(({ key }) => key === beat.key) === index,
  );

/**
 * Return a projection in which these beats have not happened yet.
 *
 * @param {Projection} projection
 * @param {Beat[]} beats
 * @returns {Projection}
 */
export function holdBack(projection, beats) {
  if (!beats.length) return projection;
  const { tables } = projection;
  const [nodes, pods, containers] = [{ ...tables.nodes }, { ...tables.pods }, { ...tables.containers }];
  const latestFirst = beats.toSorted((one, other) => KINDS.indexOf(other.kind) - KINDS.indexOf(one.kind));
  for (const { kind, key, actor, before } of latestFirst) {
    if (kind === 'started') delete containers[`${actor.split('/')[0]}/${key}`];
    if (kind === 'created') delete pods[key];
    else if (kind === 'condition' && key in nodes) nodes[key] = { ...nodes[key], ...before };
    else if (key in pods) pods[key] = { ...pods[key], ...before };
  }
  return { ...projection, tables: { ...tables, nodes, pods, containers } };
}
