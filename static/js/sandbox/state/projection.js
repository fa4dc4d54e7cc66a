/** The browser's copy of the cluster's state: tables of rows by key. Only `applyFrame` changes it. */

/** @import { Patch, Tables } from '../connection/protocol.js' */

/** @typedef {{tables: Tables, at: number, number: number}} Projection `at` is in microseconds. */
/**
 * @template {keyof Tables} Table
 * @typedef {NonNullable<Tables[Table]>[string]} Row
 */
/** @typedef {Record<string, Record<string, object>>} UntypedTables */

/** @type {Projection} */
export const EMPTY = { tables: {}, at: 0, number: 0 };

/** Names with a special meaning in JavaScript. Rows that contain one are ignored. */
const FORBIDDEN = new Set(['__proto__', 'constructor', 'prototype']);

/** @param {Patch['rows'][number]} row */
const isSafeRow = ([table, key, fields]) =>
  !FORBIDDEN.has(table) &&
  !FORBIDDEN.has(key) &&
  !(fields && Object.keys(fields).some((name) => FORBIDDEN.has(name)));

/**
 * Read the complete projection that a new page receives.
 *
 * @param {Projection} message
 * @returns {Projection}
 */
export function readProjection({ tables, at, number }) {
  /** @type {Patch['rows']} */
  const rows = Object.entries(/** @type {UntypedTables} */ (tables)).flatMap(([table, all]) =>
    Object.entries(all).map(([key, fields]) => /** @type {Patch['rows'][number]} */ ([table, key, fields])),
  );
  if (rows.every(isSafeRow)) return { tables, at, number };
  const names = Object.keys(tables).filter((table) => !FORBIDDEN.has(table));
  const empty = Object.fromEntries(names.map((table) => [table, {}]));
  return applyFrame({ tables: empty, at, number }, { rows, at, number });
}

/**
 * @param {Projection} projection
 * @param {Patch} frame
 * @returns {Projection}
 */
export function applyFrame(projection, frame) {
  const tables = /** @type {UntypedTables} */ ({ ...projection.tables });
  const copied = new Set(); // copy each table only once per frame
  for (const [table, key, fields] of frame.rows.filter(isSafeRow)) {
    if (!copied.has(table)) {
      tables[table] = { ...tables[table] };
      copied.add(table);
    }
    if (fields === null) delete tables[table][key];
    else tables[table][key] = { ...tables[table][key], ...fields };
  }
  return { tables, at: frame.at, number: frame.number };
}

/**
 * A projection with the system pods and their like, which arrive with the rows of a scene.
 *
 * @param {Projection} projection
 * @param {UntypedTables | null} scene
 * @returns {Projection}
 */
export function withSystemRows(projection, scene) {
  if (!scene?.system_pods) return projection;
  const tables = /** @type {UntypedTables} */ ({ ...projection.tables });
  for (const name of ['pods', 'nodes', 'components', 'workloads', 'services'])
    tables[name] = { ...scene[`system_${name}`], ...tables[name] };
  return { ...projection, tables };
}

const collator = new Intl.Collator('en', { numeric: true });

/**
 * Sorted rows by table. Tables are never modified, so they are sorted once.
 *
 * @type {WeakMap<object, [string, any][]>}
 */
const sorted = new WeakMap();

/**
 * The rows of a table with their keys, sorted by key.
 *
 * @template {keyof Tables} Table
 * @param {Projection} projection
 * @param {Table} table
 * @returns {[string, Row<Table>][]}
 */
export function rowsOf(projection, table) {
  const rows = projection.tables[table];
  if (!rows) return [];
  const found =
    sorted.get(rows) ?? Object.entries(rows).sort(([one], [other]) => collator.compare(one, other));
  sorted.set(rows, found);
  return [...found];
}

/**
 * @template {keyof Tables} Table
 * @param {Projection} projection
 * @param {Table} table
 * @param {string} key
 */
export const rowOf = (projection, table, key) =>
  /** @type {Row<Table> | undefined} */ (projection.tables[table]?.[key]);

/**
 * The row for a reference such as "pods/shop/web-x".
 *
 * @param {Projection} projection
 * @param {string} reference
 * @returns {Record<string, any> | undefined}
 */
export function rowByReference(projection, reference) {
  const cut = reference.indexOf('/');
  return rowOf(projection, /** @type {keyof Tables} */ (reference.slice(0, cut)), reference.slice(cut + 1));
}

/**
 * Whether the sample shop runs in the cluster.
 *
 * @param {Projection} projection
 */
export const hasShop = (projection) => Boolean(rowOf(projection, 'metrics', 'shop')?.desired);

/**
 * Whether the cluster has any Node. Empty machines have none.
 *
 * @param {Projection} projection
 */
export const hasNodes = (projection) => Object.keys(projection.tables.nodes ?? {}).length > 0;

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
