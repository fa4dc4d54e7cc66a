/**
 * One terminal, drawn by xterm.js. Output is only ever appended. The prompt is erased before that, and drawn
 * again below it, so the user can type while a command runs.
 */
import { FitAddon } from '@xterm/addon-fit';
import { WebLinksAddon } from '@xterm/addon-web-links';
import { Terminal } from '@xterm/xterm';
import { approach } from '../actions/playback.js';
import { t } from '../i18n.js';
import { withAdoptedStyles } from './adopted_styles.js';
import { LineEditor } from './line_editor.js';
import {
  coloured,
  fitsInto,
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
const PASTED = /^\x1b\[200~(.*?)\r?\x1b\[201~$/s;
const [CTRL_C, CTRL_D, CTRL_L] = ['\x03', '\x04', '\x0c'];
const [WRAP, NO_WRAP, MARK_PASTES] = ['\x1b[?7h', '\x1b[?7l', '\x1b[?2004h'];
const [OTHER_SCREEN, MAIN_SCREEN] = ['\x1b[?1049h\x1b[?25l', '\x1b[?1049l\x1b[?25h'];
const [HOME, ERASE_BELOW, ERASE_SCROLLBACK] = ['\x1b[H', '\x1b[J', '\x1b[3J'];
const up = (/** @type {number} */ rows) => (rows > 0 ? `\x1b[${rows}A` : '');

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
  #printed = new WeakMap();
  /** The command that printed last. */
  #speaker = /** @type {Entry | null} */ (null);
  /** The prompt as it is drawn. */
  #drawn = { rows: [''], row: 0, left: '' };
  /** What `watch` shows, or null. */
  #fullScreen = /** @type {string | null} */ (null);
  #isResizing = false;
  #clearings;
  #session;
  #terminal;
  #fit = new FitAddon();
  #resized = new ResizeObserver(() => this.#resize());

  /**
   * @param {Session} session
   * @param {HTMLElement} place It must be visible, and its font loaded.
   */
  constructor(session, place) {
    const { fontFamily, fontSize } = getComputedStyle(place);
    Terminal.strings.promptLabel = t('kubectl command');
    this.#session = session;
    this.#clearings = session.clearings;
    const terminal = (this.#terminal = new Terminal({
      convertEol: true,
      fontFamily,
      fontSize: parseFloat(fontSize),
      lineHeight: 1.2,
      scrollback: SCROLLBACK,
      theme: THEME,
    }));
    terminal.loadAddon(this.#fit);
    terminal.loadAddon(new WebLinksAddon());
    withAdoptedStyles(() => terminal.open(place));
    terminal.textarea?.setAttribute(
      'aria-description',
      t('Tab completes a word. Shift+Tab, or Tab on an empty line, leaves the terminal.'),
    );
    terminal.attachCustomKeyEventHandler((event) => this.#takes(event));
    terminal.onData((data) => this.#onInput(data));
    this.#fit.fit();
    terminal.write(MARK_PASTES);
    this.#resized.observe(place);
  }

  focus() {
    this.#terminal.focus();
  }

  dispose() {
    this.#resized.disconnect();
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
    if (!watch && this.#fullScreen !== null) {
      this.#terminal.write(MAIN_SCREEN);
      this.#fullScreen = null;
    }
    if (this.#fullScreen === null) this.#print(this.#news());
    if (watch) this.#showFullScreen(watch);
  }

  /** The commands and output that are not printed yet. */
  #news() {
    const session = this.#session;
    let news = '';
    if (session.clearings !== this.#clearings) news = HOME + ERASE_BELOW + ERASE_SCROLLBACK;
    this.#clearings = session.clearings;
    for (const entry of session.entries) {
      const command = withoutEscapes(entry.shown ?? entry.line);
      const { fresh, printed } = unprinted(entry, this.#printed.get(entry) ?? '');
      if (!this.#printed.has(entry)) {
        news += `${promptOf(entry.prompt)}${command}\n`;
        this.#terminal.scrollToBottom();
      } else if (!fresh) continue;
      // Other commands have printed since, so say whose output this is.
      else if (entry !== this.#speaker) news += `${grey(`[${command.split('\n')[0]}]`)}\n`;
      news += coloured(fresh);
      if (entry.isReadOnly && session.page.variant === 'lesson' && !fitsInto(fresh, this.#terminal))
        session.page.drawer.grow();
      this.#printed.set(entry, printed);
      this.#speaker = entry;
    }
    return news;
  }

  /**
   * Print whole lines above the prompt, and draw the prompt as it is now.
   *
   * @param {string} text
   */
  #print(text) {
    const [old, next] = [this.#drawn, this.#promptRows()];
    const { rows, row, left } = next;
    // Write only the typed characters, so that a screen reader announces nothing else.
    const isAppended =
      rows.length === old.rows.length &&
      row === old.row &&
      rows.every((each, index) => index === row || each === old.rows[index]) &&
      old.rows[row] === old.left &&
      rows[row] === left &&
      left.startsWith(old.left);
    if (!text && isAppended) this.#terminal.write(left.slice(old.left.length));
    else if (text || JSON.stringify(old) !== JSON.stringify(next))
      this.#terminal.write(
        // Without wrapping, wide characters cannot make the prompt taller than calculated.
        `${this.#erasePrompt()}${text}${NO_WRAP}${rows.join('\n')}${up(rows.length - 1 - row)}\r${left}${WRAP}`,
      );
    this.#drawn = next;
  }

  #erasePrompt() {
    const { row } = this.#drawn;
    this.#drawn = { rows: [''], row: 0, left: '' };
    return `\r${up(row)}${ERASE_BELOW}`;
  }

  #promptRows() {
    const [line, { refusal, prompt, running, hint }] = [this.#line, this.#session];
    const { cols } = this.#terminal;
    if (refusal) return { rows: [grey(refusal.slice(0, cols))], row: 0, left: '' };
    if (line.query !== null) return promptRows(`(reverse-i-search)\`${line.query}':`, line, this.#terminal);
    if (running.length && !line.text) {
      const unfinished =
        withoutEscapes(outputOf(running[0]))
          .split('\n')
          .at(-1)
          ?.slice(1 - cols) ?? '';
      return { rows: [unfinished || grey(` ${hint}`.slice(0, cols))], row: 0, left: unfinished };
    }
    const drawn = promptRows(prompt, line, this.#terminal);
    if (!line.text) drawn.rows[drawn.row] += grey(hint.slice(0, Math.max(cols - prompt.length - 1, 0)));
    return drawn;
  }

  /** @param {Entry} watch */
  #showFullScreen(watch) {
    const { cols, rows } = this.#terminal;
    const wrapped = withoutEscapes(outputOf(watch))
      .trimEnd()
      .split('\n')
      .flatMap((line) => line.match(new RegExp(`.{1,${cols}}`, 'gu')) ?? ['']);
    const hidden = wrapped.length - (rows - 1);
    const note =
      hidden > 0
        ? t('Ctrl+C stops it, and shows {count} more lines.', { count: hidden })
        : t('Ctrl+C stops it.');
    const text = `${wrapped.slice(0, rows - 1).join('\n')}\n${grey(note)}`;
    if (this.#fullScreen === null) this.#terminal.write(OTHER_SCREEN);
    if (text !== this.#fullScreen) this.#terminal.write(HOME + ERASE_BELOW + NO_WRAP + text + WRAP);
    this.#fullScreen = text;
  }

  /** Fit the terminal to its place. Erase the prompt first, because xterm.js would rewrap it. */
  #resize() {
    const terminal = this.#terminal;
    const size = terminal.element?.checkVisibility() ? this.#fit.proposeDimensions() : null;
    if (!size || this.#isResizing || (size.cols === terminal.cols && size.rows === terminal.rows)) return;
    this.#isResizing = true;
    terminal.write(this.#fullScreen === null ? this.#erasePrompt() : '', () => {
      if (terminal.element?.checkVisibility()) this.#fit.fit();
      this.#isResizing = false;
      this.#fullScreen &&= '';
      this.update();
    });
  }

  /**
   * Whether the terminal handles a key. The others move the focus, copy, paste, or close something.
   *
   * @param {KeyboardEvent} event
   */
  #takes(event) {
    const { key, ctrlKey, shiftKey, type } = event;
    if (key === 'Tab') return !shiftKey && this.#line.text.trim() !== '' && this.#fullScreen === null;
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
    const pasted = data.match(PASTED);
    if (this.#fullScreen !== null) {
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
    if (line.before !== before || this.#fullScreen !== null || this.#isResizing) return;
    const added = completionOf(before, words);
    line.insert(added);
    const listed = `${promptOf(this.#session.prompt)}${line.text}\n`;
    this.#print(
      added || words.length < 2 ? '' : listed + inColumns(words.map(withoutEscapes), this.#terminal.cols),
    );
  }
}
