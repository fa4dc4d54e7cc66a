/**
 * Runs the actions that elements name in data-act. An action sends a request or changes the state of the
 * page, never the projection.
 */
import { branchActions, showOnly } from './branches.js';
import { causeActions } from './causes.js';
import { controlActions } from './controls.js';
import { dialogActions } from './dialogs.js';
import { drawerActions } from './drawer.js';
import { openMenu } from './fault_menu.js';
import { ideaActions } from './ideas.js';
import { machineActions } from './machines.js';
import { playbackActions } from './playback.js';
import { sceneActions } from './scenes.js';
import { selectionActions } from './selection.js';
import { terminalActions } from './terminal.js';

/** @import { Page } from '../state/page.js' */

/**
 * Handlers by the first word of data-act. The other words are their arguments.
 *
 * @typedef {Record<string, (page: Page, ...words: string[]) => unknown>} Actions
 */

/** @type {Actions} */
const ACTIONS = {
  ...branchActions,
  ...causeActions,
  ...controlActions,
  ...dialogActions,
  ...drawerActions,
  ...ideaActions,
  ...machineActions,
  ...playbackActions,
  ...sceneActions,
  ...selectionActions,
  ...terminalActions,
};

/**
 * @param {Page} page
 * @param {string} action Such as "inject:power_off:worker-2".
 * @param {Element} [origin] The element that was activated.
 */
export function act(page, action, origin) {
  const [name, ...words] = action.split(':');
  const menu = origin?.closest('details[data-more]');
  if (menu && name !== 'start-over') {
    menu.removeAttribute('open');
    menu.querySelector('summary')?.focus({ preventScroll: true });
  }
  const comparedBranch = origin?.closest('[data-branch]')?.getAttribute('data-branch');
  if (comparedBranch) showOnly(page, comparedBranch); // the action is about that branch
  if (origin && action === page.selection.offer) page.events.emit('offer', null);
  else if (name === 'menu') openMenu(page, words[0], origin);
  else ACTIONS[name]?.(page, ...words);
  page.redraw();
}
