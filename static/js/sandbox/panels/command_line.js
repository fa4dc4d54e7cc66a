/**
 * What the keys of the terminal's command line do: earlier lines, completion, and several commands at once.
 * Loaded when it is first used.
 */
import { readStored, store } from '../state/storage.js';
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Page } from '../state/page.js' */

/**
 * The shell of a container. `moved`: the last command that changed its folder. `isRemoved`: whether its pod
 * is deleted afterwards (--rm).
 *
 * @typedef {{exec: string, shell: string, folder: string, moved: string, isRemoved: boolean}} Container
 */

const HISTORY = 'tab-k8sarch-history'; // lasts as long as the tab
const HISTORY_MAX = 200;
const EDIT = /^((?:kubectl\s+)?(?:-\S+\s+\S+\s+)?)edit(?=\s+\S)/;
// An interactive shell in a container.
const ENTER = /^(k(?:ubectl)?\s.*\bexec\s.*)\s--\s+((?:\/\S*)?(?:ba|a|da|z)?sh)$/;
const ENTERS = /^To enter it: (.+)$/m; // what kubectl run and debug say with -i
const INTERACTIVE = /\s(?:-(?:it|ti|i|t)|--stdin|--tty)(?=\s|$)/g;
const IN_BACKGROUND = /[^&]&\s*$/;
const OPERATOR_AT_END = /(\||&&|\\)\s*$/;
const BLOCK = /(?:^|[;&|(\n]|\b(?:do|then|else)\b)\s*(?:for|while|until|if|case)\s/g;
const BLOCK_END = /(?:^|[;\s])(?:done|fi|esac)(?=\s*(?:$|[;&|)\n]))/g;

/**
 * @param {Page} page
 * @param {(line: string, shown?: string) => string} run Runs a command, and returns its id. The text `shown`
 *   stands in the terminal in place of it.
 */
export function createCommandLine(page, run) {
  const history = /** @type {string[]} */ (JSON.parse(readStored(HISTORY) ?? '[]'));
  let step = history.length, // in the history
    draft = '', // what was typed before moving in the history
    asked = '', // the text that was completed last
    queue = /** @type {string[]} */ ([]), // commands that wait for the end of `awaited`
    awaited = '',
    opened = { id: '', isRemoved: false }, // the command that starts a container with a shell
    edited = '', // the command that reads an object for the editor
    place = /** @type {Container | null} */ (null); // the container whose shell gets the lines

  const field = () => /** @type {HTMLTextAreaElement} */ (page.root.querySelector('[data-kubectl] textarea'));

  /**
   * Run what was entered. A single command runs at once, several one after the other.
   *
   * @param {string} text
   */
  function enter(text) {
    const commands = commandsIn(text);
    for (const each of commands) if (history.at(-1) !== each) history.push(each);
    history.splice(0, history.length - HISTORY_MAX);
    store(HISTORY, JSON.stringify(history));
    [step, draft, asked] = [history.length, '', ''];
    choose([]);
    if (commands.length === 1) return void begin(commands[0]);
    queue.push(...commands);
    goOn();
  }

  /** Run the next command of several, unless one of them still runs. */
  function goOn() {
    while (
      queue.length &&
      !page.terminal.entries.some(
        ({ id, line, isDone }) => id === awaited && !isDone && !IN_BACKGROUND.test(line),
      )
    )
      awaited = begin(/** @type {string} */ (queue.shift()));
  }

  /**
   * @param {string} line
   * @returns {string} Its id.
   */
  function begin(line) {
    const shell = line.match(ENTER);
    if (line === 'clear') clear();
    else if (place?.folder && /^exit\b/.test(line)) leave();
    else if (place?.folder) return runInside(place, line, `${page.terminal.prompt} ${line}`);
    else if (shell && line.match(INTERACTIVE)) {
      place = {
        exec: shell[1].replace(INTERACTIVE, ''),
        shell: shell[2],
        folder: '',
        moved: '',
        isRemoved: false,
      };
      return runInside(place, 'cd .', `$ ${line}`);
    } else if (EDIT.test(line)) return (edited = run(`${line.replace(EDIT, '$1get')} -o yaml`, `$ ${line}`));
    else {
      const id = run(line);
      if (/\b(run|debug)\b/.test(line) && line.match(INTERACTIVE))
        opened = { id, isRemoved: /\s--rm\b/.test(line) };
      return id;
    }
    return '';
  }

  /**
   * Run a line in a container. Each gets a new shell, so the page remembers the folder.
   *
   * @param {Container} place
   * @param {string} line
   * @param {string} shown
   */
  function runInside({ exec, shell, folder }, line, shown) {
    const moves = /^cd\b/.test(line),
      script = `${folder && `cd ${folder} && `}${line}${moves ? ' && pwd' : ''}`;
    const id = run(`${exec} -- ${shell} -c '${script.replaceAll("'", "'\\''")}'`, shown);
    if (moves && place) place.moved = id;
    return id;
  }

  /** Leave the shell of a container. */
  function leave() {
    if (place?.isRemoved)
      run(
        place.exec.replace('kubectl exec', 'kubectl delete pod').replace(/ -c \S+/, ''),
        `${page.terminal.prompt} exit`,
      );
    place = null;
    page.terminal.prompt = '$';
    page.redraw();
  }

  /**
   * Use the answers of commands that are not what was typed.
   *
   * @param {Event} event
   */
  function hear(event) {
    const answer = /** @type {CustomEvent} */ (event).detail,
      text = answer.text ?? '';
    if (answer.id === place?.moved && text.startsWith('/')) {
      place.folder = text.trim();
      page.terminal.prompt = `${place.folder} #`;
      answer.text = '';
    } else if (answer.id === opened.id && ENTERS.test(text)) {
      begin(text.match(ENTERS)?.[1] ?? '');
      if (place) place.isRemoved = opened.isRemoved;
      opened.id = '';
    } else if (answer.id === edited && text.startsWith('apiVersion:')) {
      page.root.dispatchEvent(new CustomEvent('sandbox:edit', { detail: text }));
      answer.text = t('It is in the editor. “Apply” saves it.');
    }
    // A shell would not say it.
    if (answer.shown?.includes(' # '))
      answer.text = answer.text.replace(/\n?command terminated with exit code \d+$/, '');
    goOn();
  }

  /** Remove the output of all commands that have ended. */
  function clear() {
    page.terminal.entries = page.terminal.entries.filter(({ isDone }) => !isDone);
    page.redraw();
  }

  /** @param {string} text */
  function write(text) {
    const line = field();
    line.value = text;
    line.setSelectionRange(text.length, text.length);
  }

  /**
   * Show an earlier or a later line.
   *
   * @param {number} by
   */
  function move(by) {
    if (step === history.length) draft = field().value;
    step = Math.min(Math.max(step + by, 0), history.length);
    write(history[step] ?? draft);
  }

  /**
   * Show the latest earlier line that contains what was typed. The next search continues from there.
   *
   * @param {string} text
   */
  function search(text) {
    if (step === history.length) draft = text;
    const found = history.findLastIndex((line, index) => index < step && line.includes(draft));
    if (found < 0) return;
    step = found;
    write(history[found]);
  }

  /**
   * Show what the last word can become, and on a phone the keys that it does not have.
   *
   * @param {string[]} words
   */
  function choose(words) {
    page.terminal.help = tag(
      'div',
      { key: 'help', class: 'line-help' },
      tag(
        'button',
        {
          type: 'button',
          class: 'key',
          'data-act': 'prompt:press:ArrowUp',
          'aria-label': t('Earlier command'),
          disabled: history.length === 0,
        },
        '↑',
      ),
      tag(
        'button',
        {
          type: 'button',
          class: 'key',
          'data-act': 'prompt:press:Tab',
          'aria-label': t('Complete the word (Tab)'),
        },
        'Tab',
      ),
      tag(
        'p',
        { class: 'choices', role: 'status', 'aria-label': t('Completions') },
        words.map((word) =>
          tag('button', { key: word, type: 'button', 'data-act': `prompt:complete:${word}` }, word),
        ),
      ),
    );
    page.redraw();
  }

  /**
   * Replace the last word before the cursor.
   *
   * @param {string} word
   * @param {string} end What follows it.
   */
  function complete(word, end) {
    const line = field(),
      at = line.selectionStart,
      begun = lastWord(line.value.slice(0, at));
    line.setRangeText(word + end, at - begun.length, at, 'end');
    asked = '';
    line.focus();
  }

  page.root.addEventListener('sandbox:completions', (event) => {
    const { line, words } = /** @type {CustomEvent} */ (event).detail;
    const typed = field();
    if (typed?.value.slice(0, typed.selectionStart) !== line) return; // something else was typed meanwhile
    const common = commonBeginning(words);
    if (common.length > lastWord(line).length || words.length === 1)
      complete(common, words.length > 1 || /[=/]$/.test(common) ? '' : ' ');
    asked = typed.value.slice(0, typed.selectionStart);
    choose(words.length > 1 ? words : []);
  });
  page.root.addEventListener('sandbox:printed', hear);
  page.root.addEventListener('keydown', (event) => {
    const isOnChoice = /** @type {Element} */ (event.target).matches('.choices button');
    if (isOnChoice && event.key.length === 1 && event.key !== ' ' && !event.ctrlKey && !event.metaKey)
      field().focus(); // who goes on typing
  });

  /**
   * Handle a key on the command line. Returns whether it did.
   *
   * @param {KeyboardEvent} event
   */
  function key(event) {
    const line = field(),
      { key: name, ctrlKey, altKey, metaKey, shiftKey } = event;
    const before = line.value.slice(0, line.selectionStart);
    if (altKey || metaKey || event.isComposing) return false;
    if (ctrlKey && name === 'c' && line.selectionStart === line.selectionEnd && !getSelection()?.toString())
      interrupt();
    else if (ctrlKey && name === 'd' && place?.folder && !line.value) leave();
    else if (ctrlKey && name === 'l') clear();
    else if (ctrlKey && name === 'u') line.setRangeText('', 0, line.selectionStart, 'end');
    else if (ctrlKey && name === 'r' && line.value) search(line.value);
    else if (ctrlKey || shiftKey) return false;
    else if (name === 'ArrowUp' && !before.includes('\n')) move(-1);
    else if (name === 'ArrowDown' && !line.value.slice(line.selectionEnd).includes('\n')) move(1);
    // On an empty line, and when there is no more to complete, Tab moves the focus as everywhere.
    else if (name === 'Tab' && !place?.folder && before.trim() && before !== asked) {
      asked = before;
      page.send({ do: 'complete', line: before });
    } else return false;
    event.preventDefault();
    return true;
  }

  /**
   * Forget what was typed and the commands that wait. If nothing was typed, end the commands that run, except
   * those in the background.
   */
  function interrupt() {
    queue = [];
    if (!field().value)
      for (const { line, isDone } of page.terminal.entries)
        if (!isDone && !IN_BACKGROUND.test(line)) page.send({ do: 'interrupt', line });
    write('');
    choose([]);
    [step, draft, asked] = [history.length, '', ''];
  }

  /**
   * Do what a key does that phones do not have.
   *
   * @param {string} name
   */
  function press(name) {
    field().focus();
    if (name === 'Tab' && !field().value.trim()) write('kubectl ');
    else key(new KeyboardEvent('keydown', { key: name }));
  }

  choose([]);
  return { enter, key, press, complete: (word) => (complete(word, ' '), choose([])) };
}

/** @param {string[]} words */
function commonBeginning(words) {
  let common = words[0] ?? '';
  while (!words.every((word) => word.startsWith(common))) common = common.slice(0, -1);
  return common;
}

/** @param {string} text */
const lastWord = (text) => text.match(/\S*$/)?.[0] ?? '';

/**
 * Split a text into its commands. Lines that belong together stay together: here-documents, loops, and lines
 * that end with an operator.
 *
 * @param {string} text
 * @returns {string[]}
 */
export function commandsIn(text) {
  const found = [];
  let begun = '';
  for (const line of text.split('\n')) {
    // Examples in documents often begin with a prompt.
    begun = begun ? `${begun}\n${line}` : line.replace(/^\s*(\$ )?/, '');
    if (!begun || (begun[0] === '#' && !begun.includes('\n'))) begun = '';
    else if (!isUnfinished(begun)) {
      found.push(begun);
      begun = '';
    }
  }
  if (begun) found.push(begun);
  return found.map((each) => (each.includes('<<') ? each : each.replace(/\s*\\\n\s*/g, ' ')).trim());
}

/**
 * Whether a shell would wait for more.
 *
 * @param {string} text
 */
function isUnfinished(text) {
  const word = text.match(/<<-?\s*["']?(\w+)/)?.[1];
  if (word) return !new RegExp(`\\n\\s*${word}\\s*$`).test(text);
  const bare = text.replace(/\\[^\n]|'[^']*'|"(?:\\.|[^"\\])*"/g, '_');
  return (
    /['"]/.test(bare) ||
    OPERATOR_AT_END.test(bare) ||
    (bare.match(BLOCK)?.length ?? 0) > (bare.match(BLOCK_END)?.length ?? 0)
  );
}
