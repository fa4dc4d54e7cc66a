/** Chooses the scene that the stage shows. */
import { t } from '../../shared/i18n.js';
import { closeMessages } from '../components/depth.js';
import { goTo } from '../requests/go.js';
import { showToast } from '../state/toast.js';
import { SCENES } from '../scenes/index.js';
import { setScene } from '../state/scene.js';
import { closePanel } from './drawer.js';
import { closeMenu } from './fault_menu.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const sceneActions = {
  scene: (page, name, ...focus) => showScene(page, name, focus.join(':')),
  /** Light all parts, or only the cast of the step. */
  everything(page) {
    page.selection.showsEverything = !page.selection.showsEverything;
  },
  /** Show or hide the system pods. */
  system(page) {
    page.scene.system = !page.scene.system;
    if (page.hasProjection) page.send(page.scene.request);
  },
  /** Show the start of an incident, now that nothing is hidden. */
  cause(page, name, focus) {
    goTo(page, page.incidentAt ?? 0);
    page.selection.reference = null;
    showScene(page, name, focus);
  },
};

/**
 * Show a scene. The focus defaults to the selection.
 *
 * @param {Page} page
 * @param {string} name
 * @param {string} [focus]
 */
function showScene(page, name, focus = '') {
  if (!Object.hasOwn(SCENES, name)) return;
  closeMenu(page);
  closeMessages(page);
  const needsOtherRows = focus !== '' && (name !== 'cluster' || focus.startsWith('api-server'));
  if (page.isStill && needsOtherRows)
    showToast(page, t('A saved moment keeps only one view of each scene. Continue from it to see others.'));
  if (page.usesCard && page.drawer.tab === 'because') closePanel(page); // it would cover what was asked for
  setScene(page, name, focus || (page.selection.reference ?? ''));
}
