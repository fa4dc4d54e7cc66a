/**
 * The browser's copy of the cluster's state: tables of rows by key. A projection is never modified. Applying a
 * frame returns a new one, which shares the unchanged tables.
 */

/** @import { Patch, Tables } from '../../shared/protocol.js' */

/**
 * @typedef {object} Projection
 * @property {Tables} tables
 * @property {number} at The instant, in microseconds.
 * @property {number} number The number of the last change that it contains.
 */
/**
 * @template {keyof Tables} Table
 * @typedef {NonNullable<Tables[Table]>[string]} Row
 */
/** @typedef {Patch['rows'][number]} RowChange A table, a key, and the changed fields. Null deletes the row. */
/** @typedef {Record<string, Record<string, object> | undefined>} TablesByName For code that treats all alike. */

/** @type {Projection} */
export const EMPTY = { tables: {}, at: 0, number: 0 };

/** Names with a special meaning in JavaScript. Users choose keys, so rows that contain one are ignored. */
const RESERVED_NAMES = new Set(['__proto__', 'constructor', 'prototype']);
/** The tables whose system rows arrive with a scene, as "system_pods" and so on. */
const TABLES_WITH_SYSTEM_ROWS = ['pods', 'containers', 'nodes', 'components', 'workloads', 'services'];

/** @param {RowChange} change */
function isSafe([table, key, fields]) {
  const names = [table, key, ...Object.keys(fields ?? {})];
  return !names.some((name) => RESERVED_NAMES.has(name));
}

/**
 * Return all rows of some tables, in the form that a frame has.
 *
 * @param {TablesByName} tables
 * @returns {RowChange[]}
 */
export const listRows = (tables) =>
  Object.entries(tables).flatMap(([table, rows = {}]) =>
    Object.entries(rows).map(([key, row]) => /** @type {RowChange} */ ([table, key, row])),
  );

/**
 * Read the complete projection of a message, without the unsafe rows.
 *
 * @param {Projection} message
 * @returns {Projection}
 */
export function readProjection({ tables, at, number }) {
  const rows = listRows({ ...tables });
  if (rows.every(isSafe)) return { tables, at, number };
  const safeNames = Object.keys(tables).filter((table) => !RESERVED_NAMES.has(table));
  const emptyTables = Object.fromEntries(safeNames.map((table) => [table, {}]));
  return applyFrame({ tables: emptyTables, at, number }, { rows, at, number });
}

/**
 * Return the projection after a frame. Fields that the frame omits keep their values.
 *
 * @param {Projection} projection
 * @param {Patch} frame
 * @returns {Projection}
 */
export function applyFrame(projection, frame) {
  /** @type {TablesByName} */
  const oldTables = { ...projection.tables };
  /** @type {Record<string, Record<string, object>>} */
  const changedTables = {};
  for (const [table, key, fields] of frame.rows.filter(isSafe)) {
    changedTables[table] ??= { ...oldTables[table] };
    const rows = changedTables[table];
    if (fields === null) delete rows[key];
    else rows[key] = { ...rows[key], ...fields };
  }
  return { tables: { ...projection.tables, ...changedTables }, at: frame.at, number: frame.number };
}

/**
 * Return a projection that also has the system pods and their like, if the tables of a scene contain them.
 *
 * @param {Projection} projection
 * @param {TablesByName | null} sceneTables
 * @returns {Projection}
 */
export function withSystemRows(projection, sceneTables) {
  if (!sceneTables?.system_pods) return projection;
  /** @type {TablesByName} */
  const tables = { ...projection.tables };
  for (const name of TABLES_WITH_SYSTEM_ROWS)
    tables[name] = { ...sceneTables[`system_${name}`], ...tables[name] };
  return { ...projection, tables };
}

const collator = new Intl.Collator('en', { numeric: true });

/**
 * The sorted keys of each table. Tables are never modified, so they are sorted once.
 *
 * @type {WeakMap<object, string[]>}
 */
const sortedKeys = new WeakMap();

/**
 * Return the rows of a table with their keys, sorted by key: worker-2 comes before worker-10.
 *
 * @template {keyof Tables} Table
 * @param {Projection} projection
 * @param {Table} table
 * @returns {[string, Row<Table>][]}
 */
export function rowsOf(projection, table) {
  const rows = projection.tables[table];
  if (!rows) return [];
  const keys = sortedKeys.get(rows) ?? Object.keys(rows).sort(collator.compare);
  sortedKeys.set(rows, keys);
  return keys.map((key) => [key, /** @type {Row<Table>} */ (rows[key])]);
}

/**
 * Return the row with a key, if there is one.
 *
 * @template {keyof Tables} Table
 * @param {Projection} projection
 * @param {Table} table
 * @param {string} key
 */
export const rowOf = (projection, table, key) =>
  /** @type {Row<Table> | undefined} */ (projection.tables[table]?.[key]);

/**
 * Return the number of the last change of a thing, or 0 if the projection does not tell.
 *
 * @param {Projection} projection
 * @param {string} reference A table and a key, such as "pods/shop/web-x".
 */
export function findLastChange(projection, reference) {
  const [table, ...keyParts] = reference.split('/');
  const row = rowOf(projection, /** @type {keyof Tables} */ (table), keyParts.join('/'));
  return row && 'change' in row ? (row.change ?? 0) : 0;
}

/**
 * The Deployment that a reference names, or that owns the pod which it names. Null if there is none.
 *
 * @param {Projection} projection
 * @param {string} reference
 */
export function findDeployment(projection, reference) {
  const [table, namespace, name] = reference.split('/');
  const app = table === 'pods' ? rowOf(projection, 'pods', `${namespace}/${name}`)?.app : name;
  const key = `${namespace}/${app}`;
  const row = ['pods', 'workloads'].includes(table) ? rowOf(projection, 'workloads', key) : undefined;
  return row ? { key, desired: row.desired } : null;
}

/**
 * Whether the sample shop runs in the cluster.
 *
 * @param {Projection} projection
 */
export const hasShop = (projection) =>
  Boolean(rowOf(projection, 'metrics', 'shop')?.desired) && findOwnService(projection) === null;

/**
 * The key of the Service that visitors call, or "" without visitors. Null if the figures are of the shop.
 *
 * @param {Projection} projection
 */
export const findOwnService = (projection) => rowOf(projection, 'metrics', 'shop')?.service ?? null;

/**
 * The keys of the Services to which the visitors can be sent instead.
 *
 * @param {Projection} projection
 */
export function listUnvisitedServices(projection) {
  const visited = findOwnService(projection) ?? (rowOf(projection, 'machines', 'users') && 'shop/web');
  return rowsOf(projection, 'services')
    .filter(([key, row]) => key !== visited && row.cluster_ip && row.cluster_ip !== 'None')
    .map(([key]) => key);
}

/**
 * The key of the visitors' row in the table `traffic`.
 *
 * @param {Projection} projection
 */
export const findVisitorsHop = (projection) => `users>${findOwnService(projection)?.split('/')[1] ?? 'web'}`;

/**
 * The component row of the etcd member that leads, if there is one.
 *
 * @param {Projection} projection
 */
export const findEtcdLeader = (projection) =>
  Object.values(projection.tables.components ?? {}).find(({ program, leads }) => program === 'etcd' && leads);

/**
 * The events, newest first.
 *
 * @param {Projection} projection
 */
export const latestEvents = (projection) =>
  Object.values(projection.tables.events ?? {}).sort((one, other) => other.number - one.number);
