/** How much the server sends to this page: `closer` includes the routine traffic of an idle cluster, `map` omits it, `hidden` is for tabs
 * in the background. */

/** @param {import('../state/page.js').Page} page @param {boolean} isHidden */
function detailLevelOf(page, isHidden) {
  if (isHidden) return 'hidden';
  const closer =
    page.depth.level !== 'map' ||
    page.head.speed < 1 ||
    /^(machines|nodes|components)\//.test(page.selected ?? '');
  return closer ? 'closer' : 'map';
}

/** Tell the server if the level has changed. A new socket starts with `map`. @param {import('../state/page.js').Page} page */
export function sendDetailLevel(page) {
  const level = detailLevelOf(page, document.hidden);
  if (
    page.hasProjection &&
    page.link.open &&
    level !== page.detailLevel &&
    page.send({ do: 'attend', level })
  )
    page.detailLevel = level;
}
