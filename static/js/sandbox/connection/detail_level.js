/**
 * How much the server sends to this page: `closer` includes the routine traffic of an idle cluster, `map`
 * omits it, `crowd` is for the pages that follow a lecture, and `hidden` is for tabs in the background.
 */

/** @import { Page } from '../state/page.js' */

/** @param {Page} page */
function detailLevelOf({ depths, playback, root, selection }) {
  if (document.hidden) return 'hidden';
  if ('crowd' in root.dataset) return 'crowd';
  const isCloser =
    depths.isOpen ||
    playback.playhead.speed < 1 ||
    /^(machines|nodes|components)\//.test(selection.reference ?? '');
  return isCloser ? 'closer' : 'map';
}

/**
 * Tell the server if the level has changed. A new socket starts with `map`.
 *
 * @param {Page} page
 */
export function sendDetailLevel(page) {
  const { connection } = page;
  const level = detailLevelOf(page);
  if (!page.hasProjection || !connection.isOpen || level === connection.detailLevel) return;
  if (page.send({ do: 'attend', level })) connection.detailLevel = level;
}
