/** Chooses the scene that the stage shows. */
import { SCENES } from '../scenes/index.js';
import { setScene } from '../state/scene.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const sceneActions = {
  scene: (page, name, ...focus) => showScene(page, name, focus.join(':')),
};

/**
 * Show a scene. Without a focus, it is about the selected thing.
 *
 * @param {Page} page
 * @param {string} name
 * @param {string} [focus]
 */
export function showScene(page, name, focus = '') {
  if (Object.hasOwn(SCENES, name)) setScene(page, name, focus || (page.selection.reference ?? ''));
}
