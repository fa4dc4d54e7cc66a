/** Joins the projection and the scene's rows into trees of owners, and resolves the focus. */
import { rowsOf } from '../../state/projection.js';
import { byName, matchesReference } from '../kit/references.js';

/**
 * A row of k8sarch/explain/scenes/objects/, with its `reference`, the objects that it owns (`children`) and
 * its `pods`.
 *
 * @typedef {Record<string, any>} Item
 */
/** @typedef {{items: Item[], roots: Item[], byReference: Map<string, Item>}} Model */

const WORKLOADS = /^(Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet|Job|CronJob|Pod)$/;

/** @type {(kind: string, key: string) => string} */
const referenceOf = (kind, key) => `object/${kind.toLowerCase()}s/${key}`;

/** @type {(item: Item) => Item[]} */
export const podsBelow = (item) => [...item.pods, ...item.children.flatMap(podsBelow)];

/** Whether a controller counts the pod. */
export const isActive = (pod) => pod.row.deleting === null && !/^(Succeeded|Failed)$/.test(pod.row.phase);

/** @type {(pods: Item[]) => number} */
export const countReady = (pods) => pods.filter((pod) => isActive(pod) && pod.row.ready).length;

/** How many pods an owner asks for that do not exist. */
export function countMissing(item) {
  if (item.wants === undefined || item.kind === 'Job' || item.deleting) return 0;
  const pods = podsBelow(item);
  return Math.max(item.wants - (item.kind === 'StatefulSet' ? pods : pods.filter(isActive)).length, 0);
}

/** The objects from the projection, used until the scene's rows arrive. */
function projectedObjects(projection) {
  const objects = {};
  for (const [rowKey, { kind, desired }] of rowsOf(projection, 'workloads')) {
    const [namespace, name] = rowKey.split('/').slice(-2);
    const parent = `${namespace}/${name.replace(/-[^-]*$/, '')}`;
    const isOwned = kind === 'ReplicaSet' && projection.tables.workloads[parent];
    const owner = isOwned ? referenceOf('Deployment', parent) : '';
    objects[referenceOf(kind, `${namespace}/${name}`)] = { kind, namespace, name, owner, wants: desired };
  }
  return objects;
}

/**
 * @param {import('../index.js').Input} input
 * @returns {Model}
 */
export function modelOf({ projection, tables }) {
  const byReference = new Map();
  const add = (reference, row) => {
    if (!byReference.has(reference))
      byReference.set(reference, { ...row, reference, children: [], pods: [] });
    return byReference.get(reference);
  };
  // The projection is newer than the rows, so it may have objects that they lack.
  for (const objects of [tables?.objects ?? {}, projectedObjects(projection)])
    for (const [reference, row] of Object.entries(objects)) add(reference, row);
  for (const [key, row] of rowsOf(projection, 'pods').sort(([, a], [, b]) => a.born - b.born)) {
    const [namespace, name] = key.split('/');
    const [kind, ownerName] = row.owner.split(' ');
    const extra = tables?.pods?.[key];
    const owner =
      extra?.owner !== '' && WORKLOADS.test(kind)
        ? add(referenceOf(kind, `${namespace}/${ownerName}`), { kind, namespace, name: ownerName })
        : add(`bare/${namespace}`, { kind: 'Pod', namespace, name: '' });
    owner.pods.push({ uses: [], finalizers: [], reads: [], ...extra, key, name, row });
  }
  const items = [...byReference.values()].sort(
    (a, b) => byName(a.namespace, b.namespace) || byName(a.name, b.name),
  );
  const workloads = items.filter((item) => WORKLOADS.test(item.kind));
  const roots = workloads.filter((item) => {
    const owner = byReference.get(item.owner);
    const isChild = /^(Deployment ReplicaSet|CronJob Job)$/.test(`${owner?.kind} ${item.kind}`);
    if (isChild) owner.children.push(item);
    return !isChild;
  });
  for (const root of roots) root.children.sort((a, b) => a.created - b.created || 0);
  return { items, roots, byReference };
}

/** The Services, budgets, autoscalers, claims and settings of a workload. */
export function relatedTo(model, root) {
  const pods = podsBelow(root);
  const own = new Set([root.reference, ...pods.map((pod) => `pods/${pod.key}`)]);
  const used = new Set(pods.flatMap((pod) => pod.uses));
  const isKeptClaim = (item) =>
    item.kind === 'PersistentVolumeClaim' &&
    item.namespace === root.namespace &&
    root.claims?.some((name) => item.name.replace(/\d+$/, '') === `${name}-${root.name}-`);
  return model.items.filter(
    (item) => used.has(item.reference) || item.targets?.some((each) => own.has(each)) || isKeptClaim(item),
  );
}

/**
 * What to draw: one `root` as a tree, some `namespaces`, or else everything.
 *
 * @param {Model} model
 * @param {string} focus
 * @returns {{root?: Item, namespaces?: string[], absent?: string}} `absent`: a namespace that was asked for.
 */
export function subjectOf(model, focus) {
  if (!focus) return {};
  const pattern = focus
    .replace(/^workloads\/ReplicaSet\//, 'object/replicasets/')
    .replace(/^workloads\//, 'object/deployments/')
    .replace(/^object\/(?=(pods|services)\/)/, '');
  const isMeant = (item) => matchesReference(pattern, item.reference ?? `pods/${item.key}`);
  const roots = model.roots.filter((root) => [root, ...root.children, ...podsBelow(root)].some(isMeant));
  if (!roots.length) roots.push(...model.roots.filter((root) => relatedTo(model, root).some(isMeant)));
  // Find the workload of a deleted pod by the prefix of the pod's name.
  const former = model.roots.filter((root) => pattern.startsWith(`pods/${root.namespace}/${root.name}-`));
  if (roots.length === 1 || (!roots.length && former.length)) return { root: roots[0] ?? former.at(-1) };

  const meant = roots.length ? roots : model.items.filter(isMeant);
  const names = meant.map((item) => (item.kind === 'Namespace' ? item.name : item.namespace)).filter(Boolean);
  if (!names.length)
    return meant.length || !/^object\/namespaces\/[^*]+$/.test(pattern)
      ? {}
      : { absent: pattern.split('/')[2] };
  const inside = model.roots.filter((root) => names.includes(root.namespace));
  const custom = model.items.filter((item) => names.includes(item.namespace) && isCustom(item));
  if (inside.length === 1 && !custom.length && meant[0].kind === 'Namespace') return { root: inside[0] };
  // A custom object may name something in another namespace.
  const named = custom.flatMap((item) => item.entries.map(([, value]) => value.split('/')[0]));
  const others = named.filter((name) => model.byReference.has(`object/namespaces/${name}`));
  return { namespaces: [...new Set([...names, ...others])] };
}

/** @type {(item: Item) => boolean} */
export const isCustom = (item) => /^object\/[^/]*\./.test(item.reference);
