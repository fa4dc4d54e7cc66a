import { readStored, store } from '../../shared/storage.js';

/** @import { PrintedMessage } from '../../shared/protocol.js' */

/**
 * A command and its output.
 *
 * @typedef {object} Entry
 * @property {string} id
 * @property {number} [number] Counts the entries of the page.
 * @property {number | null} tab The terminal that shows it; null for a command that the page runs for itself.
 * @property {string} prompt
 * @property {string} line
 * @property {string} [shown] What the terminal shows instead of the line.
 * @property {string | null} text The output; null until there is some.
 * @property {string} [directory] After a line of an ssh session; empty if the connection is lost.
 * @property {string} [hint] Advice of the page, shown apart from the output.
 * @property {boolean} isDone
 * @property {number} since When it was entered (`performance.now()`).
 * @property {'play' | 'pause'} [onFailure] The request that restores the clock if the command fails.
 */

/** @typedef {Pick<PrintedMessage, 'id' | 'line' | 'text'> & Partial<PrintedMessage>} Output */

export const PROMPT = 'workstation$';
export const TABS_MAX = 4;
const ENTRIES_MAX = 60;
const SCREEN_READER_STORAGE_KEY = 'k8sarch-screen-reader';

/** The state of the terminals. */
export class Terminal {
  /** @type {Entry[]} */
  entries = [];
  /**
   * The number of the last output received.
   *
   * @type {number | null}
   */
  lastPrint = null;
  /** The numbers of the tabs, and that of the active one. */
  tabs = [1];
  current = 1;
  /** Whether xterm.js runs in its screen reader mode. */
  hasScreenReader = readStored(SCREEN_READER_STORAGE_KEY) === 'on';
  /**
   * How the kubectl commands that change nothing begin.
   *
   * @type {string[]}
   */
  readOnlyVerbs = [];
  /** A manifest that the Editor tab is to open. */
  manifest = /** @type {string | null} */ (null);
  #entryCount = 0;

  addTab() {
    if (this.tabs.length === TABS_MAX) return;
    this.current = Math.max(...this.tabs) + 1;
    this.tabs.push(this.current);
  }

  /** @param {number} tab */
  closeTab(tab) {
    if (this.tabs.length === 1) return;
    this.tabs = this.tabs.filter((number) => number !== tab);
    this.current = this.tabs.findLast((number) => number < tab) ?? this.tabs[0];
    for (const entry of this.entries) if (entry.tab === tab) entry.tab = null;
  }

  toggleScreenReader() {
    this.hasScreenReader = !this.hasScreenReader;
    store(SCREEN_READER_STORAGE_KEY, this.hasScreenReader ? 'on' : 'off');
  }

  /** @param {string | undefined} id */
  find(id) {
    return this.entries.find((entry) => entry.id === id);
  }

  /** @param {Entry} entry */
  add(entry) {
    entry.number = ++this.#entryCount;
    this.entries.push(entry);
    // Keep commands that are still running, unless all of them are.
    const oldestDone = this.entries.findIndex(({ isDone }) => isDone);
    if (this.entries.length > ENTRIES_MAX) this.entries.splice(Math.max(oldestDone, 0), 1);
    return entry;
  }

  /**
   * Store the output of a command.
   *
   * @param {Output} output
   * @returns {Entry | null} Null if it was already received before the connection was lost.
   */
  receive({ id, line, text, more = false, print, directory }) {
    if (print !== undefined && print <= (this.lastPrint ?? -1)) return null;
    this.lastPrint = print ?? this.lastPrint;
    let entry = id ? this.find(id) : this.entries.find((running) => !running.isDone && running.line === line);
    if (!entry) {
      // It was typed on another page.
      const since = performance.now();
      entry = this.add({ id, line, tab: this.current, prompt: PROMPT, text: null, isDone: false, since });
    }
    entry.text = more ? (entry.text ?? '') + text : text;
    entry.isDone = !more;
    if (directory !== undefined) entry.directory = directory;
    return entry;
  }

  /**
   * End the running commands, whose output is lost. Output that does arrive replaces the text.
   *
   * @param {string} text
   */
  abandonRunning(text) {
    for (const entry of this.entries.filter(({ isDone }) => !isDone)) {
      entry.text ??= text;
      entry.isDone = true;
    }
  }
}
