/** Joins the projection and the scene's rows into trees of owners, and resolves the focus. */
import { byName, matchesReference } from '../../../shared/references.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { readPod } from '../kit/pods.js';

/** @import { ObjectRow, PodRow, PodSetting, StoredPodRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Input } from '../kit/types.js' */

/** @typedef {Partial<ObjectRow> & Pick<ObjectRow, 'kind' | 'namespace' | 'name'>} KnownFields */
/**
 * A stored object with those that it owns. Until its row arrives, it has only what the projection tells.
 *
 * @typedef {KnownFields & {reference: string, children: Item[], pods: Pod[]}} Item
 */
/** @typedef {Partial<StoredPodRow> & {uses: string[], reads: PodSetting[]}} KnownPodFields */
/** @typedef {KnownPodFields & {key: string, name: string, row: PodRow}} Pod `row` is from the projection. */
/** @typedef {{items: Item[], roots: Item[], byReference: Map<string, Item>}} Model */

const WORKLOADS = /^(Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet|Job|CronJob|Pod)$/;

/** @type {(kind: string, key: string) => string} */
const referenceOf = (kind, key) => `object/${kind.toLowerCase()}s/${key}`;

/** @type {(one: Item, other: Item) => number} */
function byCreation(one, other) {
  if (one.created === undefined || other.created === undefined) return 0; // a row has not arrived
  return (one.created ?? 0) - (other.created ?? 0);
}

/** @type {(item: Item) => Pod[]} */
export const podsBelow = (item) => [...item.pods, ...item.children.flatMap(podsBelow)];

/** @type {(input: Input, item: Item) => ReturnType<typeof readPod>[]} */
export const readPodsBelow = (input, item) =>
  podsBelow(item).map((pod) => readPod(input, [pod.key, pod.row], { isStored: true }));

/**
 * Whether a controller counts the pod.
 *
 * @param {Pod} pod
 */
export const isActive = (pod) => pod.row.deleting === null && !/^(Succeeded|Failed)$/.test(pod.row.phase);

/** @type {(pods: Pod[]) => number} */
export const countReady = (pods) => pods.filter((pod) => isActive(pod) && pod.row.ready).length;

/**
 * How many pods an owner asks for that do not exist.
 *
 * @param {Item} item
 */
export function countMissing(item) {
  if (item.wants === undefined || item.kind === 'Job' || item.deleting) return 0;
  const pods = podsBelow(item);
  return Math.max(item.wants - (item.kind === 'StatefulSet' ? pods : pods.filter(isActive)).length, 0);
}

/**
 * The objects from the projection, used until the scene's rows arrive.
 *
 * @param {Projection} projection
 */
function listProjectedObjects(projection) {
  /** @type {Record<string, KnownFields>} */
  const objects = {};
  for (const [rowKey, { kind, desired }] of rowsOf(projection, 'workloads')) {
    const [namespace, name] = rowKey.split('/').slice(-2);
    const parent = `${namespace}/${name.replace(/-[^-]*$/, '')}`;
    const isOwned = kind === 'ReplicaSet' && rowOf(projection, 'workloads', parent);
    const owner = isOwned ? referenceOf('Deployment', parent) : '';
    objects[referenceOf(kind, `${namespace}/${name}`)] = { kind, namespace, name, owner, wants: desired };
  }
  return objects;
}

/**
 * @param {Input} input
 * @returns {Model}
 */
export function buildModel({ projection, tables }) {
  /** @type {Map<string, Item>} */
  const byReference = new Map();
  /** @type {(reference: string, fields: KnownFields) => Item} */
  const findOrAdd = (reference, fields) => {
    const item = byReference.get(reference) ?? { ...fields, reference, children: [], pods: [] };
    byReference.set(reference, item);
    return item;
  };
  // The projection is newer than the rows, so it may have objects that they lack.
  for (const objects of [tables?.objects ?? {}, listProjectedObjects(projection)])
    for (const [reference, row] of Object.entries(objects)) findOrAdd(reference, row);
  for (const [key, row] of rowsOf(projection, 'pods').sort(([, a], [, b]) => a.born - b.born)) {
    const [namespace, name] = key.split('/');
    const [kind, ownerName] = row.owner.split(' ');
    const stored = tables?.pods?.[key];
    // The projection has only the first owner of a pod, which may since have been released or adopted.
    let owner = byReference.get(stored?.owner ?? '');
    if (!owner || !WORKLOADS.test(owner.kind))
      owner =
        stored?.owner !== '' && WORKLOADS.test(kind)
          ? findOrAdd(referenceOf(kind, `${namespace}/${ownerName}`), { kind, namespace, name: ownerName })
          : findOrAdd(`bare/${namespace}`, { kind: 'Pod', namespace, name: '' });
    owner.pods.push({ uses: [], reads: [], ...stored, key, name, row });
  }
  const items = [...byReference.values()].sort(
    (a, b) => byName(a.namespace, b.namespace) || byName(a.name, b.name),
  );
  const workloads = items.filter((item) => WORKLOADS.test(item.kind));
  const roots = workloads.filter((item) => {
    const owner = byReference.get(item.owner ?? '');
    const isChild = /^(Deployment ReplicaSet|CronJob Job)$/.test(`${owner?.kind} ${item.kind}`);
    if (isChild) owner?.children.push(item);
    return !isChild;
  });
  for (const root of roots) root.children.sort(byCreation);
  return { items, roots, byReference };
}

/**
 * The Services, budgets, autoscalers, claims and settings of a workload.
 *
 * @type {(model: Model, root: Item) => Item[]}
 */
export function findRelatedObjects(model, root) {
  const pods = podsBelow(root);
  const references = new Set([root.reference, ...pods.map((pod) => `pods/${pod.key}`)]);
  const used = new Set(pods.flatMap((pod) => pod.uses));
  /** @param {Item} item */
  const isKeptClaim = (item) =>
    item.kind === 'PersistentVolumeClaim' &&
    item.namespace === root.namespace &&
    root.claims?.some((name) => item.name.replace(/\d+$/, '') === `${name}-${root.name}-`);
  return model.items.filter(
    (item) =>
      used.has(item.reference) || item.targets?.some((target) => references.has(target)) || isKeptClaim(item),
  );
}

/**
 * The pods without an owner that are drawn beside a ReplicaSet, because their labels decide on an adoption.
 *
 * @type {(model: Model, root: Item) => Pod[]}
 */
export const findOrphans = (model, root) =>
  root.kind === 'ReplicaSet' ? (model.byReference.get(`bare/${root.namespace}`)?.pods ?? []) : [];

/**
 * What to draw: one `root` as a tree, some `namespaces`, or else everything.
 *
 * @param {Model} model
 * @param {string} focus
 * @returns {{root?: Item, namespaces?: string[], absent?: string}} `absent`: a namespace that was asked for.
 */
export function chooseSubject(model, focus) {
  if (!focus) return {};
  const pattern = focus
    .replace(/^workloads\/ReplicaSet\//, 'object/replicasets/')
    .replace(/^workloads\//, 'object/deployments/')
    .replace(/^object\/(?=(pods|services)\/)/, '');
  /** @param {Item | Pod} item */
  const isInFocus = (item) =>
    matchesReference(pattern, 'reference' in item ? item.reference : `pods/${item.key}`);
  const roots = model.roots.filter((root) => [root, ...root.children, ...podsBelow(root)].some(isInFocus));
  if (!roots.length)
    roots.push(...model.roots.filter((root) => findRelatedObjects(model, root).some(isInFocus)));
  // Find the workload of a deleted pod by the prefix of the pod's name.
  const formerOwners = model.roots.filter((root) =>
    pattern.startsWith(`pods/${root.namespace}/${root.name}-`),
  );
  if (roots.length === 1 || (!roots.length && formerOwners.length))
    return { root: roots[0] ?? formerOwners.at(-1) };

  const focused = roots.length ? roots : model.items.filter(isInFocus);
  const names = focused
    .map((item) => (item.kind === 'Namespace' ? item.name : item.namespace))
    .filter(Boolean);
  if (!names.length)
    return focused.length || !/^object\/namespaces\/[^*]+$/.test(pattern)
      ? {}
      : { absent: pattern.split('/')[2] };
  const inside = model.roots.filter((root) => names.includes(root.namespace));
  const custom = model.items.filter((item) => names.includes(item.namespace) && isCustom(item));
  if (inside.length === 1 && !custom.length && focused[0].kind === 'Namespace') return { root: inside[0] };
  // A custom object may name something in another namespace.
  const named = custom.flatMap((item) => (item.entries ?? []).map(([, value]) => value.split('/')[0]));
  const others = named.filter((name) => model.byReference.has(`object/namespaces/${name}`));
  return { namespaces: [...new Set([...names, ...others])] };
}

/** @type {(item: Item) => boolean} */
export const isCustom = (item) => /^object\/[^/]*\./.test(item.reference);
