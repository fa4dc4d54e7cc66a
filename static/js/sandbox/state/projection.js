/** The browser's copy of the cluster's state: tables of rows by key. Only `applyFrame` changes it. */

/** @typedef {Record<string, any>} Row
 *  @typedef {{tables: Record<string, Record<string, Row>>, at: number, number: number}} Projection  `at` in microseconds
 *  @typedef {{rows: [string, string, Row | null][], at: number, number: number}} Frame */

/** @type {Projection} */
export const EMPTY = { tables: {}, at: 0, number: 0 };

/** Read the complete projection that a new page receives. @param {any} message @returns {Projection} */
export function readProjection({ tables, at, number }) {
  const rows = Object.entries(tables).flatMap(([table, all]) =>
    Object.entries(all).map(([key, fields]) => [table, key, fields]),
  );
  const empty = Object.fromEntries(
    Object.keys(tables)
      .filter((table) => !FORBIDDEN.has(table))
      .map((table) => [table, {}]),
  );
  return rows.every(isSafeRow)
    ? { tables, at, number }
    : applyFrame({ tables: empty, at, number }, { rows: /** @type {any} */ (rows), at, number });
}

/** Names with a special meaning in JavaScript. Rows that contain one are ignored. */
const FORBIDDEN = new Set(['__proto__', 'constructor', 'prototype']);
const isSafeRow = ([table, key, fields]) =>
  !FORBIDDEN.has(table) &&
  !FORBIDDEN.has(key) &&
  !(fields && Object.keys(fields).some((name) => FORBIDDEN.has(name)));

/** @param {Projection} projection @param {Frame} frame @returns {Projection} */
export function applyFrame(projection, frame) {
  const tables = { ...projection.tables };
  const fresh = new Set(); // copy each table only once per frame
  for (const [table, key, fields] of frame.rows.filter(isSafeRow)) {
    if (!fresh.has(table)) {
      tables[table] = { ...tables[table] };
      fresh.add(table);
    }
    if (fields === null) delete tables[table][key];
    else tables[table][key] = { ...tables[table][key], ...fields };
  }
  return { tables, at: frame.at, number: frame.number };
}

/** Rows of a table with their keys, sorted by key. @param {Projection} projection @param {string} table @returns {[string, Row][]} */
export function rowsOf(projection, table) {
  const rows = projection.tables[table];
  if (!rows) return [];
  const found =
    sorted.get(rows) ?? Object.entries(rows).sort(([one], [other]) => collator.compare(one, other));
  sorted.set(rows, found);
  return [...found];
}

/** Sorted rows by table. Tables are never modified, so they are sorted once. @type {WeakMap<Record<string, Row>, [string, Row][]>} */
const sorted = new WeakMap();

/** @param {Projection} projection @param {string} table @param {string} key @returns {Row | undefined} */
export const rowOf = (projection, table, key) => projection.tables[table]?.[key];

/** The row for a reference such as "pods/shop/web-x". @param {Projection} projection @param {string} reference */
export function rowByReference(projection, reference) {
  const cut = reference.indexOf('/');
  return rowOf(projection, reference.slice(0, cut), reference.slice(cut + 1));
}

const collator = new Intl.Collator('en', { numeric: true });

/** Whether the sample shop runs in the cluster. */
export const hasShop = (projection) => Boolean(rowOf(projection, 'metrics', 'shop')?.desired);
