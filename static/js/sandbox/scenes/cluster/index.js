/** The scene "cluster": the map, or the inside of the API server, which its focus opens. */
import { drawMap } from '../map/index.js';
import { drawApiServer } from './api_server.js';
import { drawCaches } from './caches.js';

/** @import { Drawing, Input } from '../kit/types.js' */

/**
 * @param {Input} input
 * @returns {Drawing}
 */
export function draw(input) {
  const [part] = input.focus.split('/');
  if (part === 'api-server') return drawApiServer(input);
  if (input.focus === 'caches') return drawCaches(input);
  return drawMap(input);
}
