/** The editor: CodeMirror, with a bar of buttons above it and a line of status below it. */
import { acceptCompletion } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { forceLinting, linter, lintGutter } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { Compartment } from '@codemirror/state';
import { drawSelection, EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import { t } from '../../shared/i18n.js';
import { readStored, store } from '../../shared/storage.js';
import { render } from '../../shared/svg.js';
import { classes, tag } from '../../shared/tag.js';
import { lineOfError } from './error_lines.js';
import { createCompletion, requestProblems } from './schema.js';
import { theme } from './theme.js';

/** @import { Transaction } from '@codemirror/state' */
/** @import { Tree } from '../../shared/tag.js' */
/** @import { Page } from '../state/page.js' */

/**
 * What is edited.
 *
 * @typedef {object} Document
 * @property {string} name
 * @property {string} text
 * @property {number} [start] The position in the text at which the editor opens.
 * @property {boolean} isManifest Whether it is YAML for Kubernetes.
 * @property {'vim' | 'nano'} [keys] Defaults to the user's last choice.
 * @property {(text: string) => Promise<{isSaved: boolean, message: string}>} save
 * @property {() => void} [close] Without it the editor stays, and its button says "Apply".
 * @property {(text: string) => void} [onChange]
 */

const VIM_STORAGE_KEY = 'k8sarch-vim';
const TAB_FOCUS_DURATION = 2000; // milliseconds after Escape

export class Editor {
  #page;
  #document;
  #view;
  #savedText;
  #hasVim = false;
  #isSaving = false;
  #vimKeys = new Compartment();
  #bar = Object.assign(document.createElement('div'), { className: 'editor-bar' });
  #status = Object.assign(document.createElement('p'), {
    className: 'editor-status',
    role: 'status',
    tabIndex: 0,
  });
  #host = Object.assign(document.createElement('div'), { className: 'editor-text' });
  /** The answer to the last attempt to save, until the text changes. */
  #saveResult = /** @type {{isSaved: boolean, message: string} | null} */ (null);
  #problems = /** @type {{line: number, message: string}[]} */ ([]);

  /**
   * @param {Page} page
   * @param {HTMLElement} container
   * @param {Document} editedDocument
   */
  constructor(page, container, editedDocument) {
    this.#page = page;
    this.#document = editedDocument;
    this.#savedText = editedDocument.text;
    container.replaceChildren(this.#bar, this.#host, this.#status);
    // In a shadow root CodeMirror uses constructed style sheets, which the content security policy allows.
    const root = this.#host.attachShadow({ mode: 'open' });
    const { start = 0 } = editedDocument;
    this.#view = new EditorView({
      doc: editedDocument.text,
      selection: { anchor: start },
      scrollTo: EditorView.scrollIntoView(start, { y: 'start' }),
      root,
      parent: root,
      extensions: this.#createExtensions(),
    });
    /** @param {KeyboardEvent} event */
    const onKey = ({ key }) => key === 'Escape' && this.#view.setTabFocusMode(TAB_FOCUS_DURATION);
    this.#host.addEventListener('keydown', onKey, { capture: true });
    // Outside the shadow root these keys seem to come from a <div>, and would count as shortcuts.
    this.#host.addEventListener('keydown', (event) => event.stopPropagation());
    this.#bar.addEventListener('click', ({ target }) => this.#onClick(/** @type {HTMLElement} */ (target)));
    const wantsVim = editedDocument.keys
      ? editedDocument.keys === 'vim'
      : readStored(VIM_STORAGE_KEY) === 'on';
    /** Resolves when the editor accepts input. */
    this.ready = this.#useVim(wantsVim && !page.isPhone());
  }

  get text() {
    return this.#view.state.doc.toString();
  }

  /** Replace the text. The user can undo that. */
  set text(text) {
    this.#view.dispatch({ changes: { from: 0, to: this.#view.state.doc.length, insert: text } });
  }

  async focus() {
    await this.ready;
    this.#view.focus();
  }

  dispose() {
    this.#view.destroy();
    this.#host.parentElement?.replaceChildren();
  }

  /** Resolves to whether the text is saved. If not, the line that was refused is marked. */
  async save() {
    if (this.#isSaving) return false;
    const { text } = this;
    this.#isSaving = true;
    this.#draw();
    const answer = await this.#document.save(text);
    this.#isSaving = false;
    if (answer.isSaved) this.#savedText = text;
    this.#report(answer);
    const line = answer.isSaved || text !== this.text ? 0 : lineOfError(text, answer.message);
    if (line)
      this.#view.dispatch({ effects: EditorView.scrollIntoView(this.#lineAt(line).from, { y: 'center' }) });
    return answer.isSaved;
  }

  async saveAndClose() {
    if (await this.save()) this.#document.close?.();
  }

  /** Close the editor. With unsaved changes it stays open, unless `force` is set. */
  close({ force = false } = {}) {
    if (force || this.text === this.#savedText) this.#document.close?.();
    else this.#report({ isSaved: false, message: t('You have unsaved changes. Save or discard them.') });
  }

  #createExtensions() {
    const { isManifest, keys, close, onChange } = this.#document;

    const nanoBindings = [bindKey('Ctrl-o', () => this.save()), bindKey('Ctrl-x', () => this.close())];
    return [
      this.#vimKeys.of([]),
      keymap.of([
        bindKey('Mod-Enter', () => this.saveAndClose()),
        bindKey('Mod-s', () => this.save()),
        ...(keys === 'nano' ? nanoBindings : []),
        { key: 'Tab', run: acceptCompletion },
        indentWithTab,
        ...defaultKeymap,
        ...historyKeymap,
        ...searchKeymap,
      ]),
      isManifest ? [yaml(), createCompletion(this.#page), lintGutter()] : [],
      linter(() => this.#computeDiagnostics(), {
        needsRefresh: ({ transactions }) => transactions.some(isReport),
      }),
      lineNumbers(),
      history(),
      drawSelection(),
      highlightActiveLine(),
      theme,
      EditorView.lineWrapping,
      EditorView.domEventHandlers({ beforeinput: replaceSelection }),
      EditorView.contentAttributes.of({
        'aria-label': close ? t('Text of {name}', { name: this.#document.name }) : t('Manifest'),
        'aria-description': t('Escape and then Tab leaves the editor.'),
        tabindex: '0',
      }),
      EditorView.updateListener.of(({ docChanged }) => {
        if (!docChanged) return;
        this.#saveResult = null;
        onChange?.(this.text);
        this.#draw();
      }),
    ];
  }

  async #computeDiagnostics() {
    const { text } = this;
    const refusal = this.#saveResult?.isSaved === false ? this.#saveResult.message : '';
    const refusedLine = lineOfError(text, refusal);
    let problems = refusedLine ? [{ line: refusedLine, message: refusal }] : [];
    if (!refusedLine && this.#document.isManifest) problems = await requestProblems(this.#page, text);
    if (text !== this.text) return [];
    this.#problems = problems;
    this.#draw();
    return problems.map(({ line, message }) => {
      const { from, to, text: content } = this.#lineAt(line);
      const indent = content.length - content.trimStart().length;
      return { from: from + indent, to, severity: /** @type {const} */ ('error'), message };
    });
  }

  /** @param {number} number */
  #lineAt(number) {
    const { doc } = this.#view.state;
    return doc.line(Math.min(number, doc.lines));
  }

  /** @param {{isSaved: boolean, message: string}} answer */
  #report(answer) {
    this.#saveResult = answer;
    this.#view.dispatch({ userEvent: REPORT_EVENT });
    forceLinting(this.#view);
    this.#draw();
  }

  /** @param {boolean} isOn */
  async #useVim(isOn) {
    this.#hasVim = isOn;
    this.#draw();
    const keys = isOn ? (await import('./vim.js')).keys(this.#view, this) : [];
    if (isOn === this.#hasVim) this.#view.dispatch({ effects: this.#vimKeys.reconfigure(keys) });
  }

  /** @param {HTMLElement} control */
  #onClick(control) {
    if (control.dataset.editor === 'save') this.saveAndClose();
    else if (control.dataset.editor === 'close') this.close({ force: true });
    else if (control.dataset.editor === 'vim') {
      store(VIM_STORAGE_KEY, this.#hasVim ? 'off' : 'on');
      this.#useVim(!this.#hasVim);
    }
  }

  #draw() {
    const { name, close } = this.#document;
    /** @type {(action: string, label: string) => Tree} */
    const button = (action, label) =>
      tag('button', { key: action, type: 'button', 'data-editor': action }, label);
    render(this.#bar, [
      tag('b', null, name),
      tag(
        'label',
        null,
        tag('input', { type: 'checkbox', 'data-editor': 'vim', checked: this.#hasVim }),
        t('Vim keys'),
      ),
      close ? button('close', this.text === this.#savedText ? t('Close') : t('Discard')) : null,
      button('save', close ? t('Save and close') : t('Apply')),
    ]);
    const [text, tone] = this.#describeStatus();
    render(this.#status, [tag('span', { class: classes(tone) }, text)], { isVerbatim: true });
  }

  /** @returns {[text: string, tone?: string]} */
  #describeStatus() {
    const [problem] = this.#problems;
    if (this.#isSaving) return [t('Waiting for the answer.')];
    if (this.#saveResult?.message)
      return [this.#saveResult.message, this.#saveResult.isSaved ? 'is-saved' : 'is-wrong'];
    if (problem) return [t('Line {line}: {message}', problem), 'is-wrong'];
    if (this.#hasVim)
      return [t('i starts insert mode, Escape leaves it. :wq saves and quits, :q! discards.')];
    if (this.#page.isPhone()) return [''];
    if (this.#document.keys === 'nano')
      return [t('Ctrl+O saves, Ctrl+X quits. Escape and then Tab leaves the editor.')];
    return [t('Ctrl+Space lists the fields. Ctrl+Enter saves. Escape and then Tab leaves the editor.')];
  }
}

/**
 * Type over a selection. Chromium would keep its colour in a style attribute, which the content security
 * policy forbids.
 *
 * @param {InputEvent} event
 * @param {EditorView} view
 */
function replaceSelection({ inputType, data }, view) {
  if (inputType !== 'insertText' || !data || view.state.selection.main.empty) return false;
  view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
  return true;
}

/**
 * @param {string} key
 * @param {() => unknown} action
 */
const bindKey = (key, action) => ({
  key,
  run() {
    action();
    return true;
  },
});

/** Marks the transaction after which the answer to saving is shown among the errors. */
const REPORT_EVENT = 'report';
/** @param {Transaction} transaction */
const isReport = (transaction) => transaction.isUserEvent(REPORT_EVENT);
