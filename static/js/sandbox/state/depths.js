/** @import { ComponentViewMessage, Request } from '../../shared/protocol.js' */

/**
 * A level of detail, and what it shows. `of` is a reference, and empty on the map. `between` and
 * `kinds` are those of the request `component_view`.
 *
 * @typedef {{
 *   level: ComponentViewMessage['level'],
 *   of: string,
 *   between?: string[],
 *   kinds?: string[],
 * }} Depth
 */

/** @type {Depth} */
export const MAP = { level: 'map', of: '' };

/** The open depth. components/depth.js changes it. */
export class Depths {
  current = MAP;
  /**
   * The last view from the server.
   *
   * @type {ComponentViewMessage | null}
   */
  componentView = null;
  /**
   * Pending while the browser goes back to the map.
   *
   * @type {Promise<unknown> | null}
   */
  returning = null;
  /** The reference of the thing that had the focus on the map. */
  openedFrom = '';

  get isOpen() {
    return this.current.level !== 'map';
  }

  /**
   * The request that tells the server which view to send.
   *
   * @returns {Request}
   */
  get request() {
    return { do: 'component_view', ...this.current };
  }
}
