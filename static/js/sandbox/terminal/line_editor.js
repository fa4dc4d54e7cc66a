/**
 * The line that is being typed, with the keys of GNU Readline. Pure.
 *
 * The add-on xterm-readline has neither completion nor search, and cannot print above its prompt.
 */

/** The keys that call each method, as the characters that a terminal sends for them. */
const KEYS_BY_METHOD = {
  left: ['\x1b[D', '\x02'],
  right: ['\x1b[C', '\x06'],
  wordLeft: ['\x1bb', '\x1b[1;5D', '\x1b[1;3D'],
  wordRight: ['\x1bf', '\x1b[1;5C', '\x1b[1;3C'],
  home: ['\x1b[H', '\x01'],
  end: ['\x1b[F', '\x05'],
  up: ['\x1b[A', '\x10'],
  down: ['\x1b[B', '\x0e'],
  backspace: ['\x7f'],
  delete: ['\x1b[3~', '\x04'],
  cutWord: ['\x17', '\x08', '\x1b\x7f'],
  cutToStart: ['\x15'],
  cutToEnd: ['\x0b'],
  yank: ['\x19'],
  searchBack: ['\x12'],
};
const METHODS = /** @type {(keyof typeof KEYS_BY_METHOD)[]} */ (Object.keys(KEYS_BY_METHOD));
const CONTROL_CHARACTERS = /[\x00-\x08\x0b-\x1f\x7f-\x9f]/g;

export class LineEditor {
  text = '';
  /** The index of the cursor in `text`. */
  cursor = 0;
  /** The length of the placeholder at the cursor, which the next input replaces. */
  selected = 0;
  /** What Ctrl+R searches for, or null. */
  query = /** @type {string | null} */ (null);
  /** Which line of the history is shown, or null for the user's own. */
  #historyIndex = /** @type {number | null} */ (null);
  #draft = '';
  #killBuffer = '';

  /** @param {string[]} history Earlier lines, oldest first. Its owner adds to it. */
  constructor(history) {
    this.history = history;
  }

  get before() {
    return this.text.slice(0, this.cursor);
  }

  get after() {
    return this.text.slice(this.cursor);
  }

  /** Begin a new line. */
  reset(text = '', cursor = text.length, selected = 0) {
    Object.assign(this, { text, cursor, selected, query: null });
    this.#historyIndex = null;
  }

  /** @param {string} data Typed text, or the characters of one key. */
  press(data) {
    const method = METHODS.find((name) => KEYS_BY_METHOD[name].includes(data));
    if (!method) return void (data.match(CONTROL_CHARACTERS) || this.insert(data));
    if (method !== 'searchBack' && method !== 'backspace') this.query = null;
    this[method]();
    this.selected = 0;
  }

  /** @param {string} typed */
  insert(typed) {
    const text = typed.replace(/\r\n?/g, '\n').replace(CONTROL_CHARACTERS, '');
    if (this.query !== null) return this.#search(this.query + text, (this.#historyIndex ?? Infinity) + 1);
    this.text = this.before + text + this.after.slice(this.selected);
    this.cursor += text.length;
    this.selected = 0;
  }

  left() {
    this.cursor -= measureMatch(/.$/su, this.before);
  }

  right() {
    this.cursor += measureMatch(/^./su, this.after);
  }

  wordLeft() {
    this.cursor -= measureMatch(/^\W*\w*/, this.before.split('').reverse().join(''));
  }

  wordRight() {
    this.cursor += measureMatch(/^\W*\w*/, this.after);
  }

  home() {
    this.cursor = this.before.lastIndexOf('\n') + 1;
  }

  end() {
    this.cursor += measureMatch(/^.*/, this.after);
  }

  /** Move to the line above, or from the first line to the previous command. */
  up() {
    if (this.#historyIndex !== null || !this.before.includes('\n')) return this.#recall(-1);
    this.home();
    this.left();
  }

  down() {
    if (this.#historyIndex !== null || !this.after.includes('\n')) return this.#recall(1);
    this.end();
    this.right();
  }

  backspace() {
    if (this.query !== null) this.#search(this.query.slice(0, -1), Infinity);
    else if (this.selected) this.insert('');
    else this.#remove(this.left);
  }

  delete() {
    if (this.selected) this.insert('');
    else this.#remove(this.right);
  }

  cutWord() {
    this.#killBuffer = this.#remove(() => (this.cursor = this.before.trimEnd().search(/\S*$/)));
  }

  cutToStart() {
    this.#killBuffer = this.#remove(this.home);
  }

  cutToEnd() {
    this.#killBuffer = this.#remove(this.end);
  }

  yank() {
    this.insert(this.#killBuffer);
  }

  /** Begin a search for what is typed, or go on to the next older match. */
  searchBack() {
    this.#search(this.query ?? this.text, this.query === null ? Infinity : (this.#historyIndex ?? Infinity));
  }

  /**
   * Remove the text that the cursor passes in a movement, and return it.
   *
   * @param {() => unknown} move
   */
  #remove(move) {
    const start = this.cursor;
    move.call(this);
    const [from, to] = [Math.min(start, this.cursor), Math.max(start, this.cursor)];
    const removed = this.text.slice(from, to);
    this.text = this.text.slice(0, from) + this.text.slice(to);
    this.cursor = from;
    return removed;
  }

  /** @param {number} step */
  #recall(step) {
    this.#show(Math.max((this.#historyIndex ?? this.history.length) + step, 0));
  }

  /**
   * @param {string} query
   * @param {number} beforeIndex Only older lines than this one count.
   */
  #search(query, beforeIndex) {
    this.query = query;
    const match = this.history.findLastIndex((line, index) => index < beforeIndex && line.includes(query));
    if (query && match >= 0) this.#show(match);
  }

  /** @param {number} index */
  #show(index) {
    if (this.#historyIndex === null) this.#draft = this.text;
    this.#historyIndex = index < this.history.length ? index : null;
    this.text = this.history[index] ?? this.#draft;
    this.cursor = this.text.length;
  }
}

/**
 * @param {RegExp} pattern
 * @param {string} text
 */
const measureMatch = (pattern, text) => text.match(pattern)?.[0].length ?? 0;
