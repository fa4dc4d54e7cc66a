/** A small terminal for the text of a lesson: some commands with their output, and a prompt below them. */
import { t } from '../../shared/i18n.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';
import { drawCommand } from '../../shared/text_commands.js';
import { Session } from './session.js';
import { TouchInput } from './touch_input.js';
import * as transcript from './transcript.js';

/** @import { Document, Editor } from '../editor/index.js' */
/** @import { Page } from '../state/page.js' */
/** @import { Entry } from '../state/terminal.js' */

export class InlineTerminal {
  #session;
  #input;
  #log = Object.assign(document.createElement('div'), { className: 'transcript', tabIndex: 0 });
  #dueLine = Object.assign(document.createElement('div'), { className: 'printed due' });
  #editorContainer;
  #editor = /** @type {Editor | null} */ (null);
  #document = /** @type {Document | null} */ (null);
  /** The output that was scrolled into view last. */
  #scrolledTo = '';

  /**
   * @param {Page} page
   * @param {HTMLElement} container
   * @param {HTMLElement} editorContainer For `kubectl edit` and `vi`.
   */
  constructor(page, container, editorContainer) {
    const prompt = Object.assign(document.createElement('div'), { className: 'terminal-input' });
    container.append(this.#log, this.#dueLine, prompt);
    this.#session = new Session(page, page.terminal.current);
    this.#input = new TouchInput(this.#session, prompt, t('Try a command of your own'));
    this.#editorContainer = editorContainer;
    new ResizeObserver(() => this.#scrollToOutput()).observe(this.#log);
    page.redraw();
  }

  get entries() {
    return this.#session.entries;
  }

  /** @param {string} line */
  run(line) {
    this.#session.run(line);
    this.#session.page.redraw();
  }

  /**
   * @param {Entry[]} entries
   * @param {{dueLine: string, mark: string}} options A command that is yet to be given, and the text to mark.
   */
  draw(entries, { dueLine, mark }) {
    const session = this.#session;
    session.update();
    this.#log.hidden = !entries.length;
    render(this.#log, transcript.draw(entries, { isShown: true, isAnnounced: true, mark }));
    render(this.#dueLine, [dueLine !== '' && tag('pre', { lang: 'en' }, drawCommand(`$ ${dueLine}`))]);
    this.#input.update();
    if (session.document !== this.#document) this.#openEditor(session.document);
    const last = entries.at(-1);
    const output = `${last?.number} ${last?.text?.length} ${mark}`;
    if (output !== this.#scrolledTo) this.#scrollToOutput();
    this.#scrolledTo = output;
  }

  /** Show the marked text of the last command. Without one, show its beginning, or its end while it runs. */
  #scrollToOutput() {
    const isRunning = this.entries.at(-1)?.isDone === false;
    const log = this.#log;
    const entry = log.querySelector('pre:last-of-type');
    const marked = entry?.querySelector('mark b');
    if (!entry) return;
    const box = log.getBoundingClientRect();
    log.scrollTop = isRunning
      ? log.scrollHeight
      : log.scrollTop + entry.getBoundingClientRect().top - box.top;
    if (!marked) return;
    const { bottom, right } = marked.getBoundingClientRect();
    if (bottom > box.bottom) log.scrollTop += bottom - box.top - box.height / 2;
    entry.scrollLeft += Math.max(right - box.right + 2 * marked.getBoundingClientRect().height, 0);
  }

  /** @param {Document | null} opened */
  async #openEditor(opened) {
    this.#document = opened;
    this.#editor?.dispose();
    this.#editor = null;
    this.#editorContainer.hidden = !opened;
    if (!opened) return this.#input.focus();
    const { Editor } = await import('../editor/index.js');
    if (this.#document !== opened) return;
    this.#editor = new Editor(this.#session.page, this.#editorContainer, opened);
    this.#editor.focus();
  }
}
