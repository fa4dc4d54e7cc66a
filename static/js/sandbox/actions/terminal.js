/** Actions of the terminal and of the editor. Their code is in terminal/ and editor/, and loads on first use. */
import { loadStylesheet } from '../../shared/stylesheets.js';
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

/** @type {Promise<unknown> | undefined} */
let styles;

/** @param {Page} page */
const loadStyles = (page) => (styles ??= loadStylesheet(page.root.dataset.terminalSheet));

/**
 * A part of the page that is created when it is first needed.
 *
 * @template Part
 * @param {() => Promise<new (page: Page) => Part>} importClass
 */
function onFirstUse(importClass) {
  /** @type {WeakMap<Page, Promise<Part>>} */
  const loading = new WeakMap();
  /** @type {WeakMap<Page, Part>} */
  const loaded = new WeakMap();
  const create = async (/** @type {Page} */ page) => {
    const [Class] = await Promise.all([importClass(), loadStyles(page)]);
    const part = new Class(page);
    loaded.set(page, part);
    page.redraw();
    return part;
  };
  return {
    of: (/** @type {Page} */ page) => loaded.get(page),
    load(/** @type {Page} */ page) {
      if (!loading.has(page)) loading.set(page, create(page));
      return /** @type {Promise<Part>} */ (loading.get(page));
    },
  };
}

export const terminals = onFirstUse(async () => (await import('../terminal/index.js')).Terminals);
export const manifestTab = onFirstUse(async () => (await import('../editor/manifest.js')).ManifestTab);

/**
 * @param {Page} page
 * @param {HTMLElement} container
 * @param {HTMLElement} editorContainer
 */
export async function createInlineTerminal(page, container, editorContainer) {
  const [{ InlineTerminal }] = await Promise.all([import('../terminal/inline.js'), loadStyles(page)]);
  return new InlineTerminal(page, container, editorContainer);
}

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
