/**
 * Shows and hides the comparison of two branches. Loads the drawing code and its stylesheet when first
 * needed.
 */
import { loadStylesheet } from '../stylesheets.js';

/** @import { Page } from '../state/page.js' */

let drawing = /** @type {typeof import('./index.js') | null} */ (null);
let isLoading = false;
// Reference of the thing that had the focus before the stages were replaced.
let lostFocus = /** @type {string | null} */ (null);

/** @param {Page} page */
export const areBothShown = (page) =>
  page.branches.compared !== null &&
  page.branches.compared.letter !== page.branches.current &&
  page.branches.isSideBySide &&
  !page.depths.isOpen &&
  drawing !== null;

/**
 * Load the drawing code and its stylesheet, once.
 *
 * @param {Page} page
 */
async function load(page) {
  isLoading = true;
  [drawing] = await Promise.all([import('./index.js'), loadStylesheet(page.root.dataset.compareSheet)]);
  page.redraw();
}

/**
 * Draw the comparison if both branches are visible, and the buttons in the header in any case.
 *
 * @param {Page} page
 * @param {number} now
 * @returns {boolean} Whether the one stage is covered.
 */
export function drawComparison(page, now) {
  if (page.branches.compared && !isLoading) load(page);
  const shows = areBothShown(page);
  if (shows !== page.root.classList.contains('comparing')) {
    const here = document.activeElement;
    lostFocus =
      here?.closest('.stage') && page.root.contains(here)
        ? (here.closest('[data-see]')?.getAttribute('data-see') ?? '')
        : null;
  }
  page.root.classList.toggle('comparing', shows);
  page.part('compare').hidden = page.part('axis').hidden = !shows;
  drawing?.drawHead(page);
  if (shows) drawing?.draw(page, now);
  else if (drawing) drawing.clear(page);
  if (lostFocus !== null) refocus(page, shows);
  // Receives key presses until the thing is drawn.
  if (lostFocus !== null && shows) page.part('compare').focus({ preventScroll: true });
  return shows;
}

/**
 * Focus the same thing on the new stage as soon as it is drawn.
 *
 * @param {Page} page
 */
function refocus(page, areBoth) {
  const container = areBoth
    ? page.part('compare').querySelector(`[data-branch="${page.branches.current}"]`)
    : page.part('things');
  const thing =
    container?.querySelector(`[data-see="${CSS.escape(lostFocus ?? '')}"]`) ??
    container?.querySelector('[data-see]');
  if (!(thing instanceof SVGElement)) {
    page.redraw();
    return;
  }
  lostFocus = null;
  thing.focus({ preventScroll: true });
}
