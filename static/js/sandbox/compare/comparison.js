/**
 * Shows and hides the comparison of two branches. Loads the drawing code and its stylesheet when first
 * needed.
 */
import { loadStylesheet } from '../../shared/stylesheets.js';

/** @import { Page } from '../state/page.js' */

let drawingModule = /** @type {typeof import('./index.js') | null} */ (null);
let isLoading = false;
// Reference of the thing that had the focus before the stages were replaced.
let referenceToRefocus = /** @type {string | null} */ (null);

/** @param {Page} page */
export const areBothShown = (page) =>
  page.branches.compared !== null &&
  page.branches.compared.letter !== page.branches.current &&
  page.branches.isSideBySide &&
  !page.depths.isOpen &&
  drawingModule !== null;

/**
 * Load the drawing code and its stylesheet, once.
 *
 * @param {Page} page
 */
async function loadDrawingModule(page) {
  isLoading = true;
  [drawingModule] = await Promise.all([import('./index.js'), loadStylesheet(page.root.dataset.compareSheet)]);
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
  if (page.branches.compared && !isLoading) loadDrawingModule(page);
  const isComparing = areBothShown(page);
  if (isComparing !== page.root.classList.contains('comparing')) {
    const focused = document.activeElement;
    referenceToRefocus =
      focused?.closest('.stage') && page.root.contains(focused)
        ? (focused.closest('[data-see]')?.getAttribute('data-see') ?? '')
        : null;
  }
  page.root.classList.toggle('comparing', isComparing);
  page.part('compare').hidden = page.part('axis').hidden = !isComparing;
  drawingModule?.drawHead(page);
  if (isComparing) drawingModule?.draw(page, now);
  else if (drawingModule) drawingModule.clear(page);
  if (referenceToRefocus !== null) refocus(page);
  // Receives key presses until the thing is drawn.
  if (referenceToRefocus !== null && isComparing) page.part('compare').focus({ preventScroll: true });
  return isComparing;
}

/**
 * Focus the same thing on the new stage as soon as it is drawn.
 *
 * @param {Page} page
 */
function refocus(page) {
  const container = areBothShown(page)
    ? page.part('compare').querySelector(`[data-branch="${page.branches.current}"]`)
    : page.part('things');
  const shape =
    container?.querySelector(`[data-see="${CSS.escape(referenceToRefocus ?? '')}"]`) ??
    container?.querySelector('[data-see]');
  if (!(shape instanceof SVGElement)) {
    page.redraw();
    return;
  }
  referenceToRefocus = null;
  shape.focus({ preventScroll: true });
}
