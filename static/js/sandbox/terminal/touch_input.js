/**
 * The command line on phones and tablets: a text field, because their keyboards do not work well with a
 * terminal, and buttons for the keys that they lack.
 */
import { t } from '../../shared/i18n.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';
import { LineEditor } from './line_editor.js';
import { history } from './session.js';
import { completionOf, lastWord } from './syntax.js';

/** @import { Tree } from '../../shared/tag.js' */
/** @import { Session } from './session.js' */

export class TouchInput {
  #historyEditor = new LineEditor(history);
  /** The completions for the last word. */
  #completions = /** @type {string[]} */ ([]);
  #abortController = new AbortController();
  #session;
  #container;
  #placeholder;

  /**
   * @param {Session} session
   * @param {HTMLElement} container
   * @param {string} [placeholder] In place of the hints of the session.
   */
  constructor(session, container, placeholder) {
    const { signal } = this.#abortController;
    this.#session = session;
    this.#container = container;
    this.#placeholder = placeholder;
    container.addEventListener('keydown', (event) => this.#onKey(event), { signal });
    container.addEventListener('click', (event) => this.#onClick(event), { signal });
  }

  get #field() {
    return /** @type {HTMLTextAreaElement} */ (this.#container.querySelector('textarea'));
  }

  focus() {
    this.#field?.focus();
  }

  dispose() {
    this.#abortController.abort();
  }

  update() {
    const session = this.#session;
    const { draft, refusal } = session;
    render(this.#container, refusal ? [tag('p', { class: 'empty' }, refusal)] : this.#drawControls());
    session.draft = null;
    if (!draft || refusal) return;
    this.#field.value = draft.text;
    this.#field.setSelectionRange(draft.cursor, draft.cursor + draft.selected);
  }

  #drawControls() {
    const { prompt, hint, running, isRemote, page } = this.#session;
    /** @type {(name: string, label: string, text: string, options?: {disabled?: boolean}) => Tree} */
    const keyButton = (name, label, text, { disabled = false } = {}) =>
      tag('button', { key: name, type: 'button', 'data-key': name, 'aria-label': label, disabled }, text);
    return [
      tag(
        'div',
        { class: 'line' },
        tag('span', null, isRemote ? prompt : '$'),
        tag('textarea', {
          rows: 1,
          enterkeyhint: 'send',
          'aria-label': t('kubectl command'),
          autocomplete: 'off',
          autocapitalize: 'off',
          spellcheck: 'false',
          placeholder: this.#placeholder ?? (running.length && !page.playback.playhead.paused ? '' : hint),
        }),
      ),
      tag(
        'div',
        { class: 'touch-keys' },
        keyButton('up', t('Previous command'), '↑', { disabled: history.length === 0 }),
        keyButton('tab', t('Complete the word (Tab)'), 'Tab'),
        running.length > 0 && keyButton('stop', t('Stop {line}', { line: running[0].line }), t('Stop')),
        this.#completions.map((word) =>
          tag('button', { key: `:${word}`, type: 'button', 'data-word': word }, word),
        ),
      ),
    ];
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const field = this.#field;
    if (event.target !== field || event.key !== 'Enter' || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    this.#session.enter(field.value);
    field.value = '';
    this.#completions = [];
    this.#historyEditor.reset();
  }

  /** @param {MouseEvent} event */
  async #onClick(event) {
    const { key, word } = /** @type {HTMLElement} */ (event.target).dataset;
    if (key === 'stop') return this.#session.interrupt();
    if (!key && !word) return;
    const field = this.#field;
    const before = field.value.slice(0, field.selectionStart);
    /** @param {string} text */
    const write = (text) => field.setRangeText(text, field.selectionStart, field.selectionEnd, 'end');
    field.focus();
    this.#completions = [];
    if (word) write(`${word.slice(lastWord(before).length)} `);
    else if (key === 'up') {
      this.#historyEditor.up();
      field.value = this.#historyEditor.text;
    } else if (!before.trim()) write('kubectl ');
    else {
      const words = await this.#session.complete(before, field.value.slice(before.length));
      if (field.value.slice(0, field.selectionStart) !== before) return;
      write(completionOf(before, words));
      this.#completions = words.length > 1 ? words : [];
    }
    this.update();
  }
}
