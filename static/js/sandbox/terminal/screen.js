/**
 * One terminal, drawn by xterm.js. Output is only ever appended. The prompt is erased before that, and drawn
 * again below it, so the user can type while a command runs.
 */
import { FitAddon } from '@xterm/addon-fit';
import { WebLinksAddon } from '@xterm/addon-web-links';
import { Terminal } from '@xterm/xterm';
import { t } from '../../shared/i18n.js';
import { approach } from '../requests/approach.js';
import { withAdoptedStyles } from './adopted_styles.js';
import { LineEditor } from './line_editor.js';
import {
  coloured,
  grey,
  inColumns,
  isFullScreen,
  outputOf,
  promptOf,
  promptRows,
  unprinted,
  withoutEscapes,
} from './output.js';
import { history } from './session.js';
import { completionOf, isUnfinished } from './syntax.js';

/** @import { Entry } from '../state/terminal.js' */
/** @import { Session } from './session.js' */

const SCROLLBACK = 20_000; // rows; more than the longest output of one command
const BRACKETED_PASTE = /^\x1b\[200~(.*?)\r?\x1b\[201~$/s;
const [CTRL_C, CTRL_D, CTRL_L] = ['\x03', '\x04', '\x0c'];
const [WRAP, NO_WRAP, ENABLE_BRACKETED_PASTE] = ['\x1b[?7h', '\x1b[?7l', '\x1b[?2004h'];
const [ALTERNATE_SCREEN, MAIN_SCREEN] = ['\x1b[?1049h\x1b[?25l', '\x1b[?1049l\x1b[?25h'];
const [HOME, ERASE_BELOW, ERASE_SCROLLBACK] = ['\x1b[H', '\x1b[J', '\x1b[3J'];
const cursorUp = (/** @type {number} */ rows) => (rows > 0 ? `\x1b[${rows}A` : '');

/** The dark colours of tokens.css. */
const THEME = {
  background: '#0a0f14',
  foreground: '#e9eef2',
  cursor: '#e9eef2',
  cursorAccent: '#0a0f14',
  selectionBackground: '#2c4a78',
  brightBlack: '#93a0ac',
  ...Object.fromEntries(
    Object.entries({
      Red: '#ff8166',
      Green: '#7fdca4',
      Yellow: '#f2ba52',
      Blue: '#84b4ff',
      Magenta: '#f29ad6',
      Cyan: '#6cc8e8',
    }).flatMap(([name, colour]) => [
      [name.toLowerCase(), colour],
      [`bright${name}`, colour],
    ]),
  ),
};

export class Screen {
  #line = new LineEditor(history);
  /** What is printed of each command's output. @type {WeakMap<Entry, string>} */
  #printedByEntry = new WeakMap();
  /** The command that printed last. */
  #lastPrintedEntry = /** @type {Entry | null} */ (null);
  /** The prompt as it is drawn. */
  #drawnPrompt = { rows: [''], row: 0, left: '' };
  /** What `watch` shows, or null. */
  #fullScreenText = /** @type {string | null} */ (null);
  #isResizing = false;
  #clearCount;
  #session;
  #terminal;
  #fitAddon = new FitAddon();
  #resizeObserver = new ResizeObserver(() => this.#resize());

  /**
   * @param {Session} session
   * @param {HTMLElement} container It must be visible, and its font loaded.
   */
  constructor(session, container) {
    const { fontFamily, fontSize } = getComputedStyle(container);
    Terminal.strings.promptLabel = t('kubectl command');
    this.#session = session;
    this.#clearCount = session.clearings;
    const terminal = (this.#terminal = new Terminal({
      convertEol: true,
      fontFamily,
      fontSize: parseFloat(fontSize),
      lineHeight: 1.2,
      scrollback: SCROLLBACK,
      theme: THEME,
    }));
    terminal.loadAddon(this.#fitAddon);
    terminal.loadAddon(new WebLinksAddon());
    withAdoptedStyles(() => terminal.open(container));
    terminal.textarea?.setAttribute(
      'aria-description',
      t('Tab completes a word. Shift+Tab, or Tab on an empty line, leaves the terminal.'),
    );
    terminal.attachCustomKeyEventHandler((event) => this.#shouldHandleKey(event));
    terminal.onData((data) => this.#onInput(data));
    this.#fitAddon.fit();
    terminal.write(ENABLE_BRACKETED_PASTE);
    this.#resizeObserver.observe(container);
  }

  focus() {
    this.#terminal.focus();
  }

  dispose() {
    this.#resizeObserver.disconnect();
    this.#terminal.dispose();
  }

  /** Show what has changed in the session. */
  update() {
    const session = this.#session;
    const { options } = this.#terminal;
    if (this.#isResizing) return;
    options.screenReaderMode = session.page.terminal.hasScreenReader;
    options.disableStdin = session.refusal !== '';
    if (session.draft) {
      this.#line.reset(session.draft.text, session.draft.cursor, session.draft.selected);
      this.#terminal.scrollToBottom();
      session.draft = null;
    }
    const watch = session.running.find(isFullScreen);
    if (!watch && this.#fullScreenText !== null) {
      this.#terminal.write(MAIN_SCREEN);
      this.#fullScreenText = null;
    }
    if (this.#fullScreenText === null) this.#print(this.#collectNewOutput());
    if (watch) this.#showFullScreen(watch);
  }

  /** The commands and output that are not printed yet. */
  #collectNewOutput() {
    const session = this.#session;
    let output = '';
    if (session.clearings !== this.#clearCount) output = HOME + ERASE_BELOW + ERASE_SCROLLBACK;
    this.#clearCount = session.clearings;
    for (const entry of session.entries) {
      const command = withoutEscapes(entry.shown ?? entry.line);
      const { fresh: newText, printed } = unprinted(entry, this.#printedByEntry.get(entry) ?? '');
      if (!this.#printedByEntry.has(entry)) {
        output += `${promptOf(entry.prompt)}${command}\n`;
        this.#terminal.scrollToBottom();
      } else if (!newText) continue;
      // Other commands have printed since, so say whose output this is.
      else if (entry !== this.#lastPrintedEntry) output += `${grey(`[${command.split('\n')[0]}]`)}\n`;
      output += coloured(newText);
      if (entry.hint) output += `${grey(entry.hint)}\n`;
      this.#printedByEntry.set(entry, printed);
      this.#lastPrintedEntry = entry;
    }
    return output;
  }

  /**
   * Print whole lines above the prompt, and draw the prompt as it is now.
   *
   * @param {string} text
   */
  #print(text) {
    const [previous, next] = [this.#drawnPrompt, this.#layOutPrompt()];
    const { rows, row, left } = next;
    // Write only the typed characters, so that a screen reader announces nothing else.
    const isAppended =
      rows.length === previous.rows.length &&
      row === previous.row &&
      rows.every((rowText, index) => index === row || rowText === previous.rows[index]) &&
      previous.rows[row] === previous.left &&
      rows[row] === left &&
      left.startsWith(previous.left);
    if (!text && isAppended) this.#terminal.write(left.slice(previous.left.length));
    else if (text || JSON.stringify(previous) !== JSON.stringify(next))
      this.#terminal.write(
        // Without wrapping, wide characters cannot make the prompt taller than calculated.
        `${this.#erasePrompt()}${text}${NO_WRAP}${rows.join('\n')}${cursorUp(rows.length - 1 - row)}\r${left}${WRAP}`,
      );
    this.#drawnPrompt = next;
  }

  #erasePrompt() {
    const { row } = this.#drawnPrompt;
    this.#drawnPrompt = { rows: [''], row: 0, left: '' };
    return `\r${cursorUp(row)}${ERASE_BELOW}`;
  }

  #layOutPrompt() {
    const [line, { refusal, prompt, running, hint }] = [this.#line, this.#session];
    const { cols } = this.#terminal;
    if (refusal) return { rows: [grey(refusal.slice(0, cols))], row: 0, left: '' };
    if (line.query !== null) return promptRows(`(reverse-i-search)\`${line.query}':`, line, this.#terminal);
    if (running.length && !line.text) {
      const partialLine =
        withoutEscapes(outputOf(running[0]))
          .split('\n')
          .at(-1)
          ?.slice(1 - cols) ?? '';
      return { rows: [partialLine || grey(` ${hint}`.slice(0, cols))], row: 0, left: partialLine };
    }
    const layout = promptRows(prompt, line, this.#terminal);
    if (!line.text) layout.rows[layout.row] += grey(hint.slice(0, Math.max(cols - prompt.length - 1, 0)));
    return layout;
  }

  /** @param {Entry} watch */
  #showFullScreen(watch) {
    const { cols, rows } = this.#terminal;
    const wrappedLines = withoutEscapes(outputOf(watch))
      .trimEnd()
      .split('\n')
      .flatMap((line) => line.match(new RegExp(`.{1,${cols}}`, 'gu')) ?? ['']);
    const hiddenCount = wrappedLines.length - (rows - 1);
    const note =
      hiddenCount > 0
        ? t('Ctrl+C stops it, and shows {count} more lines.', { count: hiddenCount })
        : t('Ctrl+C stops it.');
    const text = `${wrappedLines.slice(0, rows - 1).join('\n')}\n${grey(note)}`;
    if (this.#fullScreenText === null) this.#terminal.write(ALTERNATE_SCREEN);
    if (text !== this.#fullScreenText) this.#terminal.write(HOME + ERASE_BELOW + NO_WRAP + text + WRAP);
    this.#fullScreenText = text;
  }

  /** Fit the terminal to its place. Erase the prompt first, because xterm.js would rewrap it. */
  #resize() {
    const terminal = this.#terminal;
    const size = terminal.element?.checkVisibility() ? this.#fitAddon.proposeDimensions() : null;
    if (!size || this.#isResizing || (size.cols === terminal.cols && size.rows === terminal.rows)) return;
    this.#isResizing = true;
    terminal.write(this.#fullScreenText === null ? this.#erasePrompt() : '', () => {
      if (terminal.element?.checkVisibility()) this.#fitAddon.fit();
      this.#isResizing = false;
      this.#fullScreenText &&= '';
      this.update();
    });
  }

  /**
   * Whether the terminal handles a key. The others move the focus, copy, paste, or close something.
   *
   * @param {KeyboardEvent} event
   */
  #shouldHandleKey(event) {
    const { key, ctrlKey, shiftKey, type } = event;
    if (key === 'Tab') return !shiftKey && this.#line.text.trim() !== '' && this.#fullScreenText === null;
    if (key === 'Escape' && this.#line.query !== null) {
      event.stopPropagation();
      return true;
    }
    if (key === 'Enter' && shiftKey) {
      event.preventDefault();
      if (type === 'keydown') this.#terminal.paste('\n\n');
      return false;
    }
    if (ctrlKey && key === 'c' && this.#terminal.hasSelection()) {
      setTimeout(() => this.#terminal.clearSelection()); // so that the next Ctrl+C stops the command
      return false;
    }
    return key !== 'Escape' && !(ctrlKey && key === 'v');
  }

  /** @param {string} data */
  #onInput(data) {
    const [line, session] = [this.#line, this.#session];
    const pasted = data.match(BRACKETED_PASTE);
    if (this.#fullScreenText !== null) {
      if (data === CTRL_C || data === 'q') session.interrupt();
      else if (data === '\r') approach(session.page);
    } else if (pasted) line.insert(pasted[1]);
    else if (data === '\r') this.#enter();
    else if (data === '\t') this.#complete();
    else if (data === '\x1b') line.query = null;
    else if (data === CTRL_L) session.clear();
    else if (data === CTRL_D && !line.text && session.isRemote) session.enter('exit');
    else if (data === CTRL_C) {
      if (line.text || !session.running.length) session.echo(`${line.text}^C`);
      else session.interrupt();
      line.reset();
    } else line.press(data);
    this.update();
  }

  #enter() {
    const line = this.#line;
    const { text } = line;
    if (isUnfinished(text.replace(/^\s*#.*$/gm, ''))) return line.reset(`${text}\n`);
    line.reset();
    this.#session.enter(text);
  }

  async #complete() {
    const line = this.#line;
    line.query = null;
    line.insert('');
    const { before } = line;
    const words = await this.#session.complete(before, line.text.slice(before.length));
    if (line.before !== before || this.#fullScreenText !== null || this.#isResizing) return;
    const completion = completionOf(before, words);
    line.insert(completion);
    const echoedLine = `${promptOf(this.#session.prompt)}${line.text}\n`;
    this.#print(
      completion || words.length < 2
        ? ''
        : echoedLine + inColumns(words.map(withoutEscapes), this.#terminal.cols),
    );
  }
}
