/** @import { Request, SceneMessage } from '../../shared/protocol.js' */
/** @import { TablesByName } from '../projection/projection.js' */
/** @import { SceneTables } from '../scenes/kit/types.js' */
/** @import { Page } from './page.js' */

/** The scene that the stage shows, and the rows that only this scene needs. */
export class Scene {
  /** A key of SCENES in scenes/index.js. */
  name = 'cluster';
  /** What the scene is about: a reference that may contain *, or "". */
  focus = '';
  /** Whether the user has asked for the system pods. */
  system = false;
  /** Whether the cluster always shows them. */
  isSystemFixed = false;
  /**
   * The rows by table and key. Null until they have arrived. A table is replaced, never modified.
   *
   * @type {SceneTables | null}
   */
  tables = null;

  /** Whether it is the map, and not the inside of a part. */
  get isMap() {
    return this.name === 'cluster' && !/^(api-server|caches)/.test(this.focus);
  }

  /**
   * The request that tells the server which rows to send.
   *
   * @returns {Request}
   */
  get request() {
    return { do: 'scene', name: this.name, focus: this.focus, ...(this.system && { system: true }) };
  }

  /**
   * Change the scene. While only the focus changes, the old rows stay until the new ones arrive.
   *
   * @param {string} name
   * @param {string} focus
   * @returns {boolean} Whether it is another scene or focus.
   */
  set(name, focus) {
    if (name === this.name && focus === this.focus) return false;
    if (name !== this.name) this.tables = null;
    Object.assign(this, { name, focus });
    return true;
  }

  /**
   * Apply rows from the server, unless the scene has changed meanwhile.
   *
   * @param {SceneMessage} message
   */
  receive({ name, focus, rows, whole, tables: names }) {
    if (name !== this.name || focus !== this.focus) return;
    if (whole) this.tables = names ? Object.fromEntries(names.map((table) => [table, {}])) : null;
    if (!this.tables) return;
    // Users choose the keys. A Map treats "__proto__" like any other key.
    /** @type {Map<string, Map<string, object>>} */
    const changedTables = new Map();
    /** @type {TablesByName} */
    const tables = { ...this.tables };
    for (const [table, key, row] of rows) {
      const tableRows = changedTables.get(table) ?? new Map(Object.entries(tables[table] ?? {}));
      changedTables.set(table, tableRows);
      if (row === null) tableRows.delete(key);
      else tableRows.set(key, row);
    }
    for (const [table, tableRows] of changedTables) tables[table] = Object.fromEntries(tableRows);
    this.tables = /** @type {SceneTables} */ (tables);
  }
}

/**
 * Show a scene with exactly this focus, which may be empty.
 *
 * @param {Page} page
 * @param {string} name
 * @param {string} focus
 */
export function setScene(page, name, focus) {
  if (!page.scene.set(name, focus)) return;
  if (page.hasProjection) page.send(page.scene.request); // otherwise it follows the first projection
  page.redraw();
}
