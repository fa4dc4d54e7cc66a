/** @import { PrintedMessage } from '../connection/protocol.js' */

/**
 * A command and its output.
 *
 * @typedef {object} Entry
 * @property {string} id
 * @property {string} line
 * @property {string} [shown] What the terminal shows instead of the line.
 * @property {string | null} text The output; null until there is some.
 * @property {boolean} isDone
 * @property {number} since When it was entered (`performance.now()`).
 * @property {'play' | 'pause'} [onFailure] The request that restores the clock if the command fails.
 */

const ENTRIES_MAX = 40;

/** The state of the terminal and of the manifest editor. */
export class Terminal {
  /** @type {Entry[]} */
  entries = [];
  /**
   * The number of the last output received.
   *
   * @type {number | null}
   */
  lastPrint = null;
  prompt = '$';
  /**
   * The tree that is drawn below the command line.
   *
   * @type {object | null}
   */
  help = null;
  /**
   * How the kubectl commands that change nothing begin.
   *
   * @type {string[]}
   */
  readOnlyVerbs = [];
  /**
   * The open editor: its text, the ID of its last command, and the tree of what fits at the cursor. A new
   * `key` creates a new editor.
   *
   * @type {{text: string, id: string, key: string, help?: object | false | null} | null}
   */
  editor = null;

  /** @param {string | undefined} id */
  find(id) {
    return this.entries.find((entry) => entry.id === id);
  }

  /** @param {Entry} entry */
  add(entry) {
    this.entries.push(entry);
    this.entries.splice(0, this.entries.length - ENTRIES_MAX);
  }

  /**
   * Store the output of a command.
   *
   * @param {Pick<PrintedMessage, 'id' | 'line' | 'text' | 'more'> & {print?: number}} output
   * @returns {Entry | null} Null if it was already received before the connection was lost.
   */
  receive({ id, line, text, more = false, print }) {
    if (print !== undefined && print <= (this.lastPrint ?? -1)) return null;
    this.lastPrint = print ?? this.lastPrint;
    let entry = id ? this.find(id) : this.entries.find((each) => !each.isDone && each.line === line);
    if (!entry) {
      // It was typed on another page.
      entry = { id, line, text: null, isDone: false, since: performance.now() };
      this.add(entry);
    }
    entry.text = more ? (entry.text ?? '') + text : text;
    entry.isDone = !more;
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
