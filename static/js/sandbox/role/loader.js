/** Loads the code of a role when a scene first has its rows. */

/** @import { Page } from '../state/page.js' */

const RETRY_AFTER = 3000; // milliseconds

let drawPanel = /** @type {(() => void) | null} */ (null);
let isLoadStarted = false;

/**
 * Draw the panel of a cluster whose learner does the work of a component.
 *
 * @param {Page} page
 */
export function drawRole(page) {
  if (page.scene.tables?.role && !page.isStill && !isLoadStarted) loadRole(page);
  drawPanel?.();
}

/** @param {Page} page */
async function loadRole(page) {
  isLoadStarted = true;
  try {
    const { setUpRole } = await import('./index.js');
    drawPanel = await setUpRole(page);
    page.redraw();
  } catch {
    setTimeout(() => (isLoadStarted = false), RETRY_AFTER);
  }
}
