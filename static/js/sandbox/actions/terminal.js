/** Actions of the terminal and of the editor. Their code is in terminal/ and editor/, and loads on first use. */
import { PROMPT } from '../state/terminal.js';
import { loadStylesheet } from '../stylesheets.js';
import { closePanel, openTab } from './drawer.js';
import { approachAfterCommand } from './playback.js';
import { trySend, unsentText } from './send.js';

/** @import { Page } from '../state/page.js' */
/** @import { Entry } from '../state/terminal.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const terminalActions = {
  terminal(page, how) {
    if (!how && page.drawer.tab === 'kubectl' && page.variant === 'lesson' && !page.isPhone())
      closePanel(page);
    else openTab(page, 'kubectl', { takesFocus: how !== 'unfocused' });
  },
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
  manifest: (page) => openTab(page, 'editor'),
};

/** @type {Promise<unknown> | undefined} */
let styles;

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
    const [Class] = await Promise.all([
      importClass(),
      (styles ??= loadStylesheet(page.root.dataset.terminalSheet)),
    ]);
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
 * Run one command.
 *
 * @param {Page} page
 * @param {string} typed
 * @param {Partial<Pick<Entry, 'tab' | 'prompt' | 'shown'>> & {movesClock?: boolean}} [options] How it is
 *   shown, and whether a lesson goes on to its next turning point if the command can change something.
 */
export function runCommand(page, typed, { movesClock = true, ...appearance } = {}) {
  // Phones turn two hyphens into a dash.
  const line = typed
    .replace(/^k(?=\s|$)/, 'kubectl')
    .replace(/^.*/, (first) => first.replace(/(?<=\s)[—–](?=[a-z])/g, '--'));
  const entry = sendCommand(page, { do: 'kubectl', id: newId(), line }, { line, ...appearance });
  const command = line.replace(/(^|\s)(-n|--namespace|--as)(=|\s+)?\S+/g, '').trim();
  const isReadOnly = page.terminal.readOnlyVerbs.some((verb) =>
    new RegExp(`^(kubectl\\s+)?${verb}\\b`).test(command),
  );
  if (!entry.isDone && !isReadOnly && movesClock) approachAfterCommand(page, entry.id);
  return entry;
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

/**
 * @param {Page} page
 * @param {string} manifest
 */
export function applyManifest(page, manifest) {
  const entry = sendCommand(page, { do: 'apply', id: newId(), manifest }, { line: 'kubectl apply -f -' });
  if (!entry.isDone) approachAfterCommand(page, entry.id);
  return entry;
}

const newId = () => Math.random().toString(36).slice(2, 14);

/**
 * Send a command, and show it in the terminal. If it cannot be sent, its entry is done and says why.
 *
 * @param {Page} page
 * @param {{do: 'kubectl', id: string, line: string} | {do: 'apply', id: string, manifest: string}} request
 *   The keys must be in this order; see the protocol.
 * @param {Pick<Entry, 'line'> & Partial<Entry>} appearance
 */
function sendCommand(page, request, appearance) {
  const isSent = trySend(page, request);
  page.redraw();
  return page.terminal.add({
    id: request.id,
    tab: page.terminal.current,
    prompt: PROMPT,
    text: isSent ? null : unsentText(page),
    isDone: !isSent,
    since: performance.now(),
    ...appearance,
  });
}
