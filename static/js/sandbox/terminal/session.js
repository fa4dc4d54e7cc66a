/**
 * The shell of one terminal tab. The server runs each line by itself, so state that spans lines is kept here:
 * the history, pasted commands that wait for their turn, a shell in a container or on a machine, and the
 * editor.
 */
import { mayContinue } from '../actions/playback.js';
import { runCommand } from '../actions/commands.js';
import { ask } from '../connection/ask.js';
import { t } from '../i18n.js';
import { readStored, store } from '../state/storage.js';
import { PROMPT } from '../state/terminal.js';
import { editFile, editObject } from './editing.js';
import { commandsIn, quoted } from './syntax.js';

/** @import { Document } from '../editor/index.js' */
/** @import { Page } from '../state/page.js' */
/** @import { Entry } from '../state/terminal.js' */

/**
 * A shell in a container or on a machine.
 *
 * @typedef {object} Remote
 * @property {string} host What the prompt shows of it.
 * @property {(script: string) => string} wrap The line that runs a script there.
 * @property {string} [folder] The current directory.
 * @property {string} [home] The directory in which each line begins.
 * @property {string} [onExit] A command to run when the user leaves.
 */

const HISTORY = 'tab-k8sarch-history'; // lasts as long as the browser's tab
const HISTORY_MAX = 200;
const LONG = 1000; // milliseconds until a command counts as running
const EDIT_OBJECT =
  /^((?:k(?:ubectl)?\s+)?(?:-\S+\s+\S+\s+)?)edit(?=\s+[^\s|;&][^|;&]*$)(?!.*\s(-h|--help)\b)/;
const EDIT_FILE = /^(?:sudo\s+)?(vim?|nano|code)\s+([\w./~@+-]+|'[^']+'|"[^"]+")$/;
const EXEC = /^(k(?:ubectl)?\s.*\bexec\s.*)\s--\s+((?:\/\S*)?(?:ba|a|da|z)?sh)$/;
const SSH = /^ssh\s+(?:\w+@)?([\w.-]+)$/;
const ENTERS = /^To enter it: (.+)$/m; // what kubectl run and debug say with -i
const INTERACTIVE = /\s(?:-(?:it|ti|i|t)|--stdin|--tty)(?=\s|$)/g;
const NAMESPACE = /\s(-n|--namespace)[=\s]+\S+/;
const IN_BACKGROUND = /[^&]&\s*$/;

/** All tabs share it. */
export const history = /** @type {string[]} */ (JSON.parse(readStored(HISTORY) ?? '[]'));

export class Session {
  /** What the view is to write at the prompt; `selected` letters at the cursor are a placeholder. */
  draft = /** @type {{text: string, cursor: number, selected: number} | null} */ (null);
  /** What is open in the editor, in the place of this terminal. */
  document = /** @type {Document | null} */ (null);
  /** How often the user has cleared the terminal. */
  clearings = 0;
  #remote = /** @type {Remote | null} */ (null);
  #queue = /** @type {string[]} */ ([]);
  /** The commands whose completion is awaited. @type {Map<Entry, (text: string) => void>} */
  #awaited = new Map();

  /**
   * @param {Page} page
   * @param {number} tab
   */
  constructor(page, tab) {
    this.page = page;
    this.tab = tab;
  }

  get prompt() {
    return this.#remote ? `${this.#remote.host}${this.#remote.folder} #` : PROMPT;
  }

  get isRemote() {
    return this.#remote !== null;
  }

  get entries() {
    return this.page.terminal.entries.filter(({ tab }) => tab === this.tab);
  }

  /** The commands that run in the foreground. */
  get running() {
    return [...new Set([...this.entries, ...this.#awaited.keys()])].filter(
      ({ line, isDone }) => !isDone && !IN_BACKGROUND.test(line),
    );
  }

  /** Why the user cannot type, or an empty string. */
  get refusal() {
    if (this.page.mayAct) return '';
    return this.page.mayMove
      ? t('This copy is read-only. Work in a fork to type commands.')
      : t('Watching. Only the owner can type here.');
  }

  /** The placeholder of an empty line. */
  get hint() {
    const { page } = this;
    const [running] = this.running;
    if (running && !page.isDue(running.since + LONG, performance.now())) return '';
    if (running && mayContinue(page)) return t('The clock is paused. Press Enter to continue.');
    if (running && page.playback.playhead.paused)
      return t('The clock is paused. Resume it to get the answer.');
    if (running) return t('Ctrl+C stops it. You can also type the next command.');
    if (mayContinue(page)) return t('Type a command, or press Enter to continue');
    return this.entries.length || this.clearings ? '' : t('Try: kubectl get pods -A');
  }

  /**
   * Run what was entered. A single command runs at once, several run one after the other. An empty line lets
   * a waiting clock continue.
   *
   * @param {string} text
   */
  async enter(text) {
    const commands = commandsIn(text);
    if (!commands.length)
      return mayContinue(this.page) ? this.page.emit('sandbox:act', 'next') : this.echo(text);
    for (const each of commands) if (history.at(-1) !== each) history.push(each);
    history.splice(0, history.length - HISTORY_MAX);
    store(HISTORY, JSON.stringify(history));
    if (commands.length === 1) return this.#begin(commands[0]);
    const isIdle = !this.#queue.length;
    const queue = this.#queue;
    queue.push(...commands);
    for (; isIdle && queue.length; queue.shift()) await this.#begin(queue[0]);
  }

  /** End the commands in the foreground, and forget those that wait. */
  interrupt() {
    this.#queue.length = 0;
    this.#queue = [];
    for (const { line } of this.running) if (this.page.mayAct) this.page.send({ do: 'interrupt', line });
  }

  /** Remove the output of all commands that have ended. */
  clear() {
    const { terminal } = this.page;
    terminal.entries = terminal.entries.filter(({ tab, isDone }) => tab !== this.tab || !isDone);
    this.clearings += 1;
    this.page.redraw();
  }

  /**
   * The completions for the last word of a line.
   *
   * @param {string} before The line up to the cursor.
   * @param {string} after The rest, which may name the namespace.
   * @returns {Promise<string[]>}
   */
  async complete(before, after) {
    if (this.#remote) return [];
    const line = before.replace(
      /^k(ubectl)?(?=\s)/,
      (program) => program + (after.match(NAMESPACE)?.[0] ?? ''),
    );
    const answer = await ask(this.page, { do: 'complete', line }, 'completions');
    return answer?.line === line ? answer.words : [];
  }

  /** Resume whatever was waiting for a command that has ended. */
  update() {
    for (const [entry, resolve] of this.#awaited) {
      if (!entry.isDone) continue;
      this.#awaited.delete(entry);
      resolve(entry.text ?? '');
    }
  }

  /**
   * Show a line that the page carries out itself.
   *
   * @param {string} line
   * @returns {(text: string) => void} Shows its output.
   */
  echo(line) {
    const entry = { id: '', line, prompt: this.prompt, tab: this.tab, text: '', isDone: true, since: 0 };
    this.page.terminal.add(entry);
    this.page.redraw();
    return (text) => {
      entry.text = text;
      this.page.redraw();
    };
  }

  /**
   * Run a command without showing it. Resolves to its output.
   *
   * @param {string} line
   * @param {{movesClock?: boolean}} [options] Whether a lesson goes on to its next turning point.
   */
  query(line, { movesClock = false } = {}) {
    return this.#outputOf(runCommand(this.page, this.#wrapped(line), { tab: null, movesClock }));
  }

  /** @param {Entry} entry */
  #outputOf(entry) {
    return /** @type {Promise<string>} */ (new Promise((resolve) => this.#awaited.set(entry, resolve)));
  }

  /**
   * Each line gets a new remote shell, which first has to change to the current directory.
   *
   * @param {string} line
   */
  #wrapped(line, remote = this.#remote) {
    if (!remote) return line;
    return remote.wrap(remote.folder === remote.home ? line : `cd ${quoted(remote.folder ?? '')} && ${line}`);
  }

  /**
   * Carry out one command. Resolves when it has ended.
   *
   * @param {string} line
   */
  async #begin(line) {
    const [file, exec, ssh] = [EDIT_FILE, EXEC, SSH].map((pattern) => line.match(pattern));
    if (line === 'clear') return this.clear();
    if (file) return editFile(this, line, file[1], file[2]);
    if (this.#remote) {
      if (/^(exit|logout)\b/.test(line)) return this.#leave(line);
      if (/^cd\b/.test(line)) return this.#changeFolder(this.#remote, line, this.echo(line));
    } else if (EDIT_OBJECT.test(line)) return editObject(this, line, line.replace(EDIT_OBJECT, '$1get'));
    else if (exec && line.match(INTERACTIVE))
      return this.#changeFolder(containerOf(exec), '', this.echo(line));
    else if (ssh) return this.#changeFolder(machineOf(ssh[1]), '', this.echo(line));
    const shown = this.#remote ? line : undefined;
    const entry = runCommand(this.page, this.#wrapped(line), { tab: this.tab, prompt: this.prompt, shown });
    if (IN_BACKGROUND.test(line)) return;
    const output = await this.#outputOf(entry);
    const started = /\b(run|debug)\b/.test(line) && output.match(ENTERS)?.[1].match(EXEC);
    if (started && line.match(INTERACTIVE))
      await this.#changeFolder(containerOf(started, /\s--rm\b/.test(line)), '', this.echo(started[0]));
  }

  /**
   * Run `cd` in a remote shell, or enter that shell if the line is empty.
   *
   * @param {Remote} remote
   * @param {string} line
   * @param {(text: string) => void} print
   */
  async #changeFolder(remote, line, print) {
    const script = this.#wrapped(line ? `${line} && pwd` : 'pwd', remote);
    // As a command that changes something, it lets a lesson's paused clock run until the answer is there.
    const output = await this.#outputOf(runCommand(this.page, script, { tab: null }));
    const folder = output.match(/^\/.*$/m)?.[0];
    if (!folder || /\n./.test(output.slice(output.indexOf(folder)))) return print(output);
    this.#remote = { ...remote, folder, home: remote.home ?? folder };
    this.page.redraw();
  }

  /** @param {string} line */
  #leave(line) {
    const { onExit } = this.#remote ?? {};
    const options = { tab: this.tab, prompt: this.prompt, shown: line };
    if (onExit) runCommand(this.page, onExit, options);
    else this.echo(line);
    this.#remote = null;
  }
}

/**
 * @param {RegExpMatchArray} match Of EXEC.
 * @param {boolean} [isRemoved] Whether its pod is deleted afterwards.
 * @returns {Remote}
 */
function containerOf([, command, shell], isRemoved = false) {
  const exec = command.replace(INTERACTIVE, '');
  return {
    host: '',
    wrap: (script) => `${exec} -- ${shell} -c ${quoted(script)}`,
    onExit: isRemoved ? exec.replace(' exec', ' delete --wait=false pod').replace(/ -c \S+/, '') : '',
  };
}

/**
 * @param {string} name
 * @returns {Remote}
 */
const machineOf = (name) => ({
  host: `root@${name}:`,
  wrap: (script) => `ssh ${name} ${/^[\w ./=-]*$/.test(script) ? script : quoted(script)}`,
});
