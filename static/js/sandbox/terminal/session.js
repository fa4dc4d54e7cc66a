/**
 * The shell of one terminal tab. The server runs each line by itself, so state that spans lines is kept here:
 * the history, pasted commands that wait for their turn, a shell in a container or on a machine, and the
 * editor.
 */
import { t } from '../../shared/i18n.js';
import { readStored, store } from '../../shared/storage.js';
import { approach, mayContinue } from '../requests/approach.js';
import { ask } from '../requests/ask.js';
import { runCommand } from '../requests/commands.js';
import { PROMPT } from '../state/terminal.js';
import { editFile, editObject } from './editing.js';
import { commandsIn, lastWord, quoted } from './syntax.js';

/** @import { Document } from '../editor/index.js' */
/** @import { Page } from '../state/page.js' */
/** @import { Entry } from '../state/terminal.js' */

/**
 * A shell in a container or on a machine.
 *
 * @typedef {object} Remote
 * @property {string} [machine] For ssh. The cluster keeps the variables and the directory of that shell.
 * @property {(script: string) => string} wrap The line that runs a script there.
 * @property {string} [folder] The current directory.
 * @property {string} [home] The directory in which each line begins.
 * @property {Remote | null} outer The shell from which it was entered.
 * @property {string} [onExit] A command to run when the user leaves.
 */

const HISTORY_STORAGE_KEY = 'tab-k8sarch-history'; // lasts as long as the browser's tab
const HISTORY_MAX = 200;
const RUNNING_HINT_DELAY = 1000; // milliseconds until a command counts as running
const EDIT_OBJECT =
  /^((?:k(?:ubectl)?\s+)?(?:-\S+\s+\S+\s+)?)edit(?=\s+[^\s|;&][^|;&]*$)(?!.*\s(-h|--help)\b)/;
const EDIT_FILE = /^(?:sudo\s+)?(vim?|nano|code)\s+([\w./~@+${}-]+|'[^']+'|"[^"]+")$/;
const EXEC = /^(k(?:ubectl)?\s.*\bexec\s.*)\s--\s+((?:\/\S*)?(?:ba|a|da|z)?sh)$/;
const SSH = /^ssh\s+(?:\w+@)?([\w.-]+)$/;
const CRICTL_EXEC = /^((?:sudo\s+)?crictl\s+exec(?:\s+-\S+)+\s+\w+)\s+((?:\/\S*)?(?:ba|a|da|z)?sh)$/;
const SUBSHELL = /^(?:sudo\s+-[is]|(?:sudo\s+)?(?:bash|su(?:\s+-)?(?:\s+root)?))$/;
const EXEC_HINT = /^To enter it: (.+)$/m; // what kubectl run and debug say with -i
const INTERACTIVE = /\s(?:-(?:it|ti|i|t)|--stdin|--tty)(?=\s|$)/g;
const KUBECTL = /^k(ubectl)?(?=\s)/;
const NAMESPACE = /\s(-n|--namespace)[=\s]+\S+/;
const PLACEHOLDER = /(?<=[\s/=])(NAME|NODE)\b(?![:=,])|…/; // in the commands of lessons
const IN_BACKGROUND = /[^&]&\s*$/;

/** All tabs share it. */
export const history = /** @type {string[]} */ (JSON.parse(readStored(HISTORY_STORAGE_KEY) ?? '[]'));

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
  #resolversByEntry = new Map();

  /**
   * @param {Page} page
   * @param {number} tab
   */
  constructor(page, tab) {
    this.page = page;
    this.tab = tab;
  }

  get prompt() {
    if (!this.#remote) return PROMPT;
    const { machine, folder = '' } = this.#remote;
    return machine ? `root@${machine}:${folder.replace(/^\/root(?=\/|$)/, '~')}#` : `${folder} #`;
  }

  get isOnMachine() {
    return Boolean(this.#remote?.machine);
  }

  get isRemote() {
    return this.#remote !== null;
  }

  get entries() {
    return this.page.terminal.entries.filter(({ tab }) => tab === this.tab);
  }

  /** The commands that run in the foreground. */
  get running() {
    return [...new Set([...this.entries, ...this.#resolversByEntry.keys()])].filter(
      ({ line, isDone }) => !isDone && !IN_BACKGROUND.test(line),
    );
  }

  /** Why the user cannot type, or an empty string. */
  get refusal() {
    if (this.page.mayAct) return '';
    return this.page.mayTravel
      ? t('This cluster is read-only. You can only move in time.')
      : t('Watching. Only the owner can type here.');
  }

  /** The placeholder of an empty line. */
  get hint() {
    const { page } = this;
    const [running] = this.running;
    if (running && !page.isDue(running.since + RUNNING_HINT_DELAY, performance.now())) return '';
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
    if (!commands.length) return mayContinue(this.page) ? approach(this.page) : this.echo(text);
    for (const command of commands) if (history.at(-1) !== command) history.push(command);
    history.splice(0, history.length - HISTORY_MAX);
    store(HISTORY_STORAGE_KEY, JSON.stringify(history));
    if (commands.length === 1) return this.#execute(commands[0]);
    const isIdle = !this.#queue.length;
    const queue = this.#queue;
    queue.push(...commands);
    for (; isIdle && queue.length; queue.shift()) await this.#execute(queue[0]);
  }

  /**
   * Run a command of a lesson on the workstation. If it has a placeholder, only write it at the prompt.
   *
   * @param {string} text
   */
  run(text) {
    const placeholder = PLACEHOLDER.exec(text);
    if (placeholder) this.draft = { text, cursor: placeholder.index, selected: placeholder[0].length };
    else if (this.#remote) runCommand(this.page, text, { tab: this.tab });
    else this.enter(text);
  }

  /** End the commands in the foreground, and forget those that wait. */
  interrupt() {
    this.#clearQueue();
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
    if (this.#remote && !(this.isOnMachine && KUBECTL.test(before)))
      return this.#completePath(lastWord(before));
    const line = before.replace(KUBECTL, (program) => program + (after.match(NAMESPACE)?.[0] ?? ''));
    const answer = await ask(this.page, { do: 'complete', line }, 'completions');
    return answer?.line === line ? answer.words : [];
  }

  /**
   * The files of the machine that begin with a word. This takes a command, which in the past would open a branch.
   *
   * @param {string} word
   */
  async #completePath(word) {
    if (!this.isOnMachine || this.page.playback.isPast || !/^[\w./][\w./-]*$/.test(word)) return [];
    const output = await this.query(`ls -dp ${word}* 2>/dev/null`, 'pressed Tab');
    return output.split('\n').filter((path) => path.startsWith(word));
  }

  /** Resume whatever was waiting for a command that has ended. */
  update() {
    for (const [entry, resolve] of this.#resolversByEntry) {
      if (!entry.isDone) continue;
      this.#resolversByEntry.delete(entry);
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
   * @param {string} action What the user did, to follow "You": "typed: vi notes.txt".
   * @param {{movesClock?: boolean}} [options] Whether a lesson goes on to its next turning point.
   */
  query(line, action, { movesClock = false } = {}) {
    const options = { tab: null, movesClock, action };
    return this.#waitForOutput(runCommand(this.page, this.#wrapForRemote(line), options));
  }

  /** @param {Entry} entry */
  #waitForOutput(entry) {
    return /** @type {Promise<string>} */ (
      new Promise((resolve) => this.#resolversByEntry.set(entry, resolve))
    );
  }

  /**
   * In a container, each line gets a new shell, which first has to change to the current directory.
   *
   * @param {string} line
   * @returns {string}
   */
  #wrapForRemote(line, remote = this.#remote) {
    if (!remote) return line;
    if (remote.machine) return remote.wrap(line);
    const script = remote.folder === remote.home ? line : `cd ${quoted(remote.folder ?? '')} && ${line}`;
    return this.#wrapForRemote(remote.wrap(script), remote.outer);
  }

  /**
   * Carry out one command. Resolves when it has ended.
   *
   * @param {string} line
   */
  async #execute(line) {
    const [file, ssh, remote] = [line.match(EDIT_FILE), line.match(SSH), this.#remote];
    const exec = line.match(EXEC) ?? line.match(CRICTL_EXEC);
    if (line === 'clear') return this.clear();
    if (file) return editFile(this, line, file[1], file[2]);
    if (remote && /^(exit|logout)\b/.test(line)) return this.#leave(line, remote);
    if (remote && !remote.machine) {
      if (/^cd\b/.test(line)) return this.#changeDirectory(remote, line, line);
    } else if (EDIT_OBJECT.test(line)) return editObject(this, line, line.replace(EDIT_OBJECT, '$1get'));
    else if (exec && line.match(INTERACTIVE))
      return this.#changeDirectory(createContainerShell(exec, remote), '', line);
    else if (ssh) return this.#logIn(ssh[1], this.echo(line));
    else if (remote && SUBSHELL.test(line)) {
      this.#remote = { ...remote, outer: remote }; // the same shell, with one more `exit`
      return this.echo(line);
    }
    const shown = this.#remote ? line : undefined;
    const entry = runCommand(this.page, this.#wrapForRemote(line), {
      tab: this.tab,
      prompt: this.prompt,
      shown,
    });
    if (IN_BACKGROUND.test(line)) return;
    const output = await this.#waitForOutput(entry);
    if (remote && remote === this.#remote && entry.directory !== undefined)
      this.#syncDirectory(remote, entry.directory);
    const execMatch = /\b(run|debug)\b/.test(line) && output.match(EXEC_HINT)?.[1].match(EXEC);
    if (execMatch && line.match(INTERACTIVE))
      await this.#changeDirectory(
        createContainerShell(execMatch, remote, /\s--rm\b/.test(line)),
        '',
        execMatch[0],
      );
  }

  /**
   * @param {string} machine
   * @param {(text: string) => void} print
   */
  async #logIn(machine, print) {
    const action = `typed: ssh ${machine}`;
    const entry = runCommand(this.page, `ssh ${machine} -MS ${this.tab} pwd`, { tab: null, action });
    const output = await this.#waitForOutput(entry);
    if (!entry.directory) return print(output);
    const wrap = (/** @type {string} */ script) =>
      `ssh ${machine} -S ${this.tab} ${/^\w[\w ./=-]*$/.test(script) ? script : quoted(script)}`;
    this.#remote = { machine, wrap, folder: entry.directory, outer: this.#remote };
    this.page.redraw();
  }

  /**
   * Show the new directory of a shell on a machine. Without one, leave the machine.
   *
   * @param {Remote} remote
   * @param {string} directory
   */
  #syncDirectory(remote, directory) {
    let shell = /** @type {Remote | null} */ (remote);
    for (; shell && shell.machine === remote.machine; shell = shell.outer) shell.folder = directory;
    if (!directory) {
      this.#remote = shell;
      this.#clearQueue(); // those commands were meant for the machine
    }
    this.page.redraw();
  }

  #clearQueue() {
    this.#queue.length = 0;
    this.#queue = [];
  }

  /**
   * Run `cd` in the shell of a container, or enter that shell if the line is empty.
   *
   * @param {Remote} remote
   * @param {string} line
   * @param {string} typed
   */
  async #changeDirectory(remote, line, typed) {
    const print = this.echo(typed);
    const script = this.#wrapForRemote(line ? `${line} && pwd` : 'pwd', remote);
    // As a command that changes something, it lets a lesson's paused clock run until the answer is there.
    const output = await this.#waitForOutput(
      runCommand(this.page, script, { tab: null, action: `typed: ${typed}` }),
    );
    const folder = output.match(/^\/.*$/m)?.[0];
    if (!folder || /\n./.test(output.slice(output.indexOf(folder)))) return print(output);
    this.#remote = { ...remote, folder, home: remote.home ?? folder };
    this.page.redraw();
  }

  /**
   * @param {string} line
   * @param {Remote} remote
   */
  #leave(line, { onExit, outer }) {
    const options = { tab: this.tab, prompt: this.prompt, shown: line };
    if (onExit) runCommand(this.page, onExit, options);
    else this.echo(line);
    this.#remote = outer;
  }
}

/**
 * @param {RegExpMatchArray} match Of EXEC or CRICTL_EXEC.
 * @param {Remote | null} outer
 * @param {boolean} [deletesPodOnExit] Whether its pod is deleted afterwards.
 * @returns {Remote}
 */
function createContainerShell([, command, shell], outer, deletesPodOnExit = false) {
  const exec = command.replace(INTERACTIVE, '');
  return {
    outer,
    wrap: (script) => `${exec}${exec.startsWith('k') ? ' --' : ''} ${shell} -c ${quoted(script)}`,
    onExit: deletesPodOnExit ? exec.replace(' exec', ' delete --wait=false pod').replace(/ -c \S+/, '') : '',
  };
}
