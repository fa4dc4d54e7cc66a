/** Actions of the terminal and of the editor. */
import { terminals } from '../panels/terminals.js';
import { openTab } from './drawer.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const terminalActions = {
  terminal: (page) => openTab(page, 'kubectl'),
  'add-terminal'(page) {
    page.terminal.addTab();
    openTab(page, 'kubectl');
  },
  'close-terminal'(page, tab) {
    terminals.of(page)?.interrupt(Number(tab));
    page.terminal.closeTab(Number(tab));
    openTab(page, 'kubectl');
  },
  'screen-reader': ({ terminal }) => terminal.toggleScreenReader(),
};

/**
 * Run a command from a lesson's text in the terminal.
 *
 * @param {Page} page
 * @param {string} command
 */
export async function typeCommand(page, command) {
  (await terminals.load(page)).run(command);
  openTab(page, 'kubectl');
}

/**
 * Open a manifest in the Editor tab.
 *
 * @param {Page} page
 * @param {string} text
 */
export function openEditor(page, text) {
  page.terminal.manifest = text;
  openTab(page, 'editor');
}
