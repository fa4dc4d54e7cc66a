/** Loads the code of terminal/ and editor/ on first use. */
import { loadStylesheet } from '../../shared/stylesheets.js';

/** @import { Page } from '../state/page.js' */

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
