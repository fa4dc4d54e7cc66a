/**
 * With more than sixty pods, workers show tiles: the number of an app's pods in one state. A tile can be
 * expanded to show its pods. Pure.
 */
import { podState } from './states.js';
import { t } from '../i18n.js';

/** @import { Projection } from '../state/projection.js' */

export const SINGLE_MAX = 60; // up to this many pods are drawn one by one
const OPEN_POD_PITCH = 19; // px between two pods of an expanded tile

/**
 * @typedef {{
 *   key: string,
 *   node: string,
 *   app: string,
 *   shape: number,
 *   state: string,
 *   word: string,
 *   count: number,
 *   pods: [string, any][],
 *   bound: number,
 * }} Tile
 */

/**
 * The pods, or tiles if there are too many pods.
 *
 * @param {Projection} projection
 * @param {number} now
 * @returns {[string, any][]}
 */
export function podsOrTiles(projection, now) {
  const pods = Object.entries(projection.tables.pods ?? {});
  return pods.length > SINGLE_MAX ? tilesOf(projection, now, pods).map((tile) => [tile.key, tile]) : pods;
}

/** Whether a row from `podsOrTiles` is a tile. */
export const isTile = (row) => 'pods' in row;

/**
 * @param {Projection} projection
 * @param {number} now
 * @param {[string, any][]} pods
 * @returns {Tile[]}
 */
function tilesOf(projection, now, pods) {
  /** @type {Record<string, Tile>} */
  const tiles = {};
  for (const [key, row] of pods) {
    const { state, word } = podState(projection, now, row),
      name = `${row.node || '-'}/${row.app}/${state}`;
    tiles[name] ??= {
      key: name,
      node: row.node,
      app: row.app,
      shape: row.shape,
      state,
      // Without the seconds left, which differ between pods.
      word: state === 'ending' ? t('Terminating') : word,
      count: 0,
      pods: [],
      bound: row.bound ?? 0,
    };
    tiles[name].count += 1;
    tiles[name].pods.push([key, row]);
  }
  return Object.values(tiles);
}

/**
 * The layout of an expanded tile above its worker.
 *
 * @param {Tile} tile
 * @param {any} strip
 * @param {{x: number, y: number}} from
 */
export function layOutOpenTile(tile, strip, from) {
  const across = Math.max(Math.floor((strip.width - 12) / OPEN_POD_PITCH), 4),
    rows = Math.min(Math.ceil(tile.count / across), 7);
  const shown = tile.pods.slice(0, across * rows),
    width = Math.max(strip.width, across * OPEN_POD_PITCH + 12),
    height = 30 + rows * OPEN_POD_PITCH;
  const x = strip.x,
    y = from.y - height - 34;
  return {
    tile,
    box: { x, y, width, height },
    rest: tile.count - shown.length,
    pods: shown.map(([key, row], index) => ({
      key,
      row,
      x: x + 15 + (index % across) * OPEN_POD_PITCH,
      y: y + 34 + Math.floor(index / across) * OPEN_POD_PITCH,
    })),
  };
}
