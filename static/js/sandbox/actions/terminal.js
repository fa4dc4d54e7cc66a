/** Actions of the terminal and of the manifest editor. */
import { readStored, store } from '../state/storage.js';
import { approachAfterCommand } from './playback.js';
import { send, trySend, unsentText } from './send.js';

/** @import { createCommandLine } from '../panels/command_line.js' */
/** @import { createManifestHelp } from '../panels/manifest_help.js' */
/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

const MANIFEST_KEY = 'k8sarch-manifest';
const PROMPT = '[data-kubectl] textarea';
const BLANK = /(?<=\s)(NAME|NODE)(?=\s|$)/; // in the commands of lessons
/** Lines in which the nickname of a pod can stand. */
const TAKES_PODS = /\bpods?\b|^(kubectl\s+)?(attach|debug|exec|logs|port-forward)\s/;

/** @type {Actions} */
export const terminalActions = {
  terminal(page, how) {
    page.terminal.editor = null;
    openTerminal(page);
    if (how !== 'unfocused') focusTerminal(page);
  },
  async manifest(page) {
    const { example } = await loadManifestHelp(page);
    openEditor(page, page.terminal.editor?.text ?? readStored(MANIFEST_KEY) ?? example);
  },
  stop: (page, id) => send(page, { do: 'interrupt', line: page.terminal.find(id)?.line }),
  field: async (page, ...words) => (await loadManifestHelp(page)).write(words.join(':')),
  prompt: (page, method, ...words) => commandLines.get(page)?.[method](words.join(':')),
};

// The code of the command line and of the editor's help is loaded when it is first used.

/** @type {WeakMap<Page, ReturnType<typeof createCommandLine>>} */
const commandLines = new WeakMap();
/** @type {WeakMap<Page, ReturnType<typeof createManifestHelp>>} */
const manifestHelps = new WeakMap();

/** @param {Page} page */
export async function loadCommandLine(page) {
  if (commandLines.has(page)) return commandLines.get(page);
  const module = await import('../panels/command_line.js');
  const run = (line, shown) => runCommand(page, line, shown);
  if (!commandLines.has(page)) commandLines.set(page, module.createCommandLine(page, run));
  return commandLines.get(page);
}

/** @param {Page} page */
async function loadManifestHelp(page) {
  if (manifestHelps.has(page)) return manifestHelps.get(page);
  const module = await import('../panels/manifest_help.js');
  if (!manifestHelps.has(page)) manifestHelps.set(page, module.createManifestHelp(page));
  return manifestHelps.get(page);
}

/**
 * Handle a key on the command line.
 *
 * @param {Page} page
 * @param {KeyboardEvent} event
 * @returns {boolean} Whether it was handled.
 */
export function onCommandLineKey(page, event) {
  if (commandLines.has(page)) return commandLines.get(page).key(event);
  const loading = loadCommandLine(page);
  if (event.key !== 'Tab' || event.shiftKey) return false;
  event.preventDefault();
  loading.then((commandLine) => commandLine.press('Tab'));
  return true;
}

/**
 * Run what was entered on the command line.
 *
 * @param {Page} page
 * @param {string} text
 */
export const submitCommandLine = async (page, text) => (await loadCommandLine(page)).enter(text);

/**
 * Run one command.
 *
 * @param {Page} page
 * @param {string} typed
 * @param {string} [shown] What the terminal shows instead.
 * @returns {string} Its ID.
 */
export function runCommand(page, typed, shown) {
  // Phones turn two hyphens into a dash.
  const line = expandNicknames(
    page,
    typed.replace(/^k(?=\s|$)/, 'kubectl').replace(/(?<=\s)[—–](?=[a-z])/g, '--'),
  );
  const id = newId();
  const isSent = sendCommand(page, { do: 'kubectl', id, line }, line, shown);
  const command = line.replace(/(^|\s)(-n|--namespace|--as)(=|\s+)?\S+/g, '').trim();
  const isReadOnly = page.terminal.readOnlyVerbs.some((verb) =>
    new RegExp(`^(kubectl\\s+)?${verb}\\b`).test(command),
  );
  if (isSent && !isReadOnly) approachAfterCommand(page, id);
  return id;
}

/**
 * Open a manifest in the editor beside the terminal.
 *
 * @param {Page} page
 * @param {string} text
 */
export function openEditor(page, text) {
  if (text !== page.terminal.editor?.text) page.terminal.editor = { text, id: '', key: `manifest ${text}` };
  openTerminal(page);
  if (page.variant === 'lesson') page.root.classList.add('raised');
  focusTerminal(page, '[data-manifest] textarea');
  loadManifestHelp(page);
  page.redraw();
}

/**
 * Write a command at the prompt without running it. A word that the user has to replace is selected.
 *
 * @param {Page} page
 * @param {string} command
 */
export function typeCommand(page, command) {
  page.terminal.editor = null;
  openTerminal(page);
  page.redraw();
  focusTerminal(page, PROMPT, (field) => {
    const blank = BLANK.exec(command);
    field.value = command;
    if (blank) field.setSelectionRange(blank.index, blank.index + blank[0].length);
    scrollToPrompt(page);
  });
}

/**
 * Keep what is written in the editor.
 *
 * @param {Page} page
 * @param {string} text
 */
export function saveManifest(page, text) {
  if (page.terminal.editor) page.terminal.editor.text = text;
  store(MANIFEST_KEY, text);
  page.redraw();
}

/**
 * Apply what is in the editor.
 *
 * @param {Page} page
 */
export function applyManifest(page) {
  const { editor } = page.terminal;
  if (!editor) return;
  editor.id = newId();
  if (sendCommand(page, { do: 'apply', id: editor.id, manifest: editor.text }, 'kubectl apply -f -'))
    approachAfterCommand(page, editor.id);
}

const newId = () => Math.random().toString(36).slice(2, 14);

/**
 * Send a command, and show it in the terminal.
 *
 * @param {Page} page
 * @param {{do: 'kubectl', id: string, line: string} | {do: 'apply', id: string, manifest: string}} request
 *   The keys must be in this order; see the protocol.
 * @param {string} line
 * @returns {boolean} Whether it was sent.
 */
function sendCommand(page, request, line, shown = `$ ${line}`) {
  const isSent = trySend(page, request);
  const text = isSent ? null : unsentText(page);
  page.terminal.add({ id: request.id, line, shown, text, isDone: !isSent, since: performance.now() });
  scrollToPrompt(page);
  page.redraw();
  return isSent;
}

/**
 * Replace the nicknames of pods by their names.
 *
 * @param {Page} page
 * @param {string} typed
 */
function expandNicknames(page, typed) {
  const [line] = typed.split(/\s--\s/, 1); // what follows is a command for a container
  if (!TAKES_PODS.test(line)) return typed;
  const pods = Object.entries(page.projection.tables.pods ?? {});
  const names = new Map(pods.map(([key, row]) => [row.nickname, key.split('/')[1]]));
  return line.replace(/(?<=\s)[a-z]+(?=\s|$)/g, (word) => names.get(word) ?? word) + typed.slice(line.length);
}

/**
 * Open the terminal; on a phone, in the large sheet.
 *
 * @param {Page} page
 */
function openTerminal(page) {
  if (page.variant === 'lesson') page.drawer.showsDetails = true; // elsewhere the panels are always open
  page.drawer.tab = 'kubectl';
  if (!page.isPhone()) return;
  page.root.dataset.sheet = 'kubectl';
  page.root.classList.add('raised');
}

/**
 * Focus the command line, or the editor, as soon as it is drawn.
 *
 * @param {Page} page
 * @param {(field: HTMLTextAreaElement) => void} [onFocused]
 */
export function focusTerminal(page, selector = PROMPT, onFocused = undefined, framesLeft = 60) {
  requestAnimationFrame(() => {
    const field = /** @type {HTMLTextAreaElement | null} */ (page.root.querySelector(selector));
    if (field?.checkVisibility()) {
      field.focus();
      onFocused?.(field);
    } else if (framesLeft) focusTerminal(page, selector, onFocused, framesLeft - 1);
  });
}

/**
 * Scroll the terminal to its end, from where it follows the output.
 *
 * @param {Page} page
 */
export function scrollToPrompt(page) {
  const body = page.part('drawer');
  body.scrollTop = body.scrollHeight;
}
