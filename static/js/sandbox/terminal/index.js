/** The terminals of the panel, one for each tab. This module, xterm.js and the editor each load on first use. */
import { t } from '../../shared/i18n.js';
import { render } from '../../shared/svg.js';
import { isFullScreen } from './output.js';
import { Session } from './session.js';
import { TouchInput } from './touch_input.js';
import * as transcript from './transcript.js';

/** @import { Document, Editor } from '../editor/index.js' */
/** @import { Page } from '../state/page.js' */
/** @import { Screen } from './screen.js' */

const NEAR_END = 40; // px
const hasTouchScreen = matchMedia('(pointer: coarse)');

export class Terminals {
  /** @type {Map<number, Pane>} */
  #panes = new Map();
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    // Pasted commands continue even while the page is hidden and not drawn.
    page.events.on('printed', () => this.#panes.forEach(({ session }) => session.update()));
  }

  /** @param {boolean} isOpen Whether the panel shows a terminal. */
  draw(isOpen) {
    const { tabs, current } = this.#page.terminal;
    if (isOpen) this.#getOrCreatePane(current);
    for (const [tab, pane] of this.#panes) {
      if (tabs.includes(tab)) pane.draw(isOpen && tab === current);
      else {
        pane.dispose();
        this.#panes.delete(tab);
      }
    }
  }

  /**
   * Run a command from a lesson's text, in a tab that is free.
   *
   * @param {string} text
   */
  run(text) {
    const { terminal } = this.#page;
    /** @param {Session} session */
    const isBusy = ({ document, isRemote, running }) => document || isRemote || running.some(isFullScreen);
    const freeTab = [terminal.current, ...terminal.tabs].find(
      (tab) => !isBusy(this.#getOrCreatePane(tab).session),
    );
    if (freeTab) terminal.current = freeTab;
    else terminal.addTab();
    this.#getOrCreatePane(terminal.current).session.run(text);
  }

  /**
   * Stop the commands that are running in a tab.
   *
   * @param {number} tab
   */
  interrupt(tab) {
    this.#panes.get(tab)?.session.interrupt();
  }

  /** @param {number} tab */
  #getOrCreatePane(tab) {
    const pane = this.#panes.get(tab) ?? new Pane(new Session(this.#page, tab));
    this.#panes.set(tab, pane);
    return pane;
  }
}

/** What one tab shows: its terminal, or the editor in the terminal's place. */
class Pane {
  #element = document.createElement('div');
  #log = this.#addChild('transcript');
  #inputContainer = this.#addChild('terminal-input');
  #editorContainer = this.#addChild('editor');
  #input = /** @type {Screen | TouchInput | null} */ (null);
  #editor = /** @type {Editor | null} */ (null);
  #document = /** @type {Document | null} */ (null);
  #isTouch = /** @type {boolean | null} */ (null);
  #lastEntryNumber = 0;

  /** @param {Session} session */
  constructor(session) {
    this.session = session;
    this.#element.className = 'terminal-pane';
    this.#element.hidden = true;
    session.page.part('kubectl').append(this.#element);
  }

  /** @param {string} className */
  #addChild(className) {
    return this.#element.appendChild(Object.assign(document.createElement('div'), { className }));
  }

  /** @param {boolean} isShown */
  draw(isShown) {
    const { session } = this;
    const { page } = session;
    session.update();
    this.#element.hidden = !isShown;
    this.#log.hidden = this.#inputContainer.hidden = session.document !== null;
    this.#editorContainer.hidden = session.document === null;
    if (session.document !== this.#document) this.#openEditor(session.document);
    if (isShown && !session.document) {
      this.#chooseInput(page.isPhone() || hasTouchScreen.matches);
      this.#drawTranscript();
    }
    this.#input?.update();
    const view = session.document ? this.#editor : this.#input;
    if (isShown && view && page.drawer.wantsFocus) {
      page.drawer.wantsFocus = false;
      view.focus();
    }
  }

  dispose() {
    this.session.document?.close?.();
    this.#input?.dispose();
    this.#editor?.dispose();
    this.#element.remove();
  }

  #drawTranscript() {
    const { entries, running, page } = this.session;
    const log = this.#log;
    const lastEntryNumber = entries.at(-1)?.number ?? 0;
    // Follow the output, unless the user has scrolled up.
    const shouldScrollToEnd =
      this.#isTouch &&
      (lastEntryNumber !== this.#lastEntryNumber ||
        log.scrollHeight - log.scrollTop - log.clientHeight < NEAR_END);
    const isAnnounced = !running.some(isFullScreen) && (this.#isTouch || !page.terminal.hasScreenReader);
    render(log, transcript.draw(entries, { isShown: Boolean(this.#isTouch), isAnnounced }));
    if (shouldScrollToEnd) log.scrollTop = log.scrollHeight;
    this.#lastEntryNumber = lastEntryNumber;
  }

  /** @param {boolean} isTouch */
  async #chooseInput(isTouch) {
    if (isTouch === this.#isTouch) return;
    this.#isTouch = isTouch;
    this.#input?.dispose();
    this.#input = null;
    this.#element.classList.toggle('is-touch', isTouch);
    this.#log.classList.toggle('visually-hidden', !isTouch);
    if (isTouch) this.#log.tabIndex = 0;
    else this.#log.removeAttribute('tabindex');
    const container = this.#inputContainer;
    render(container, isTouch ? [] : [t('Loading.')]);
    if (isTouch) return void (this.#input = new TouchInput(this.session, container));
    const { fontSize, fontFamily } = getComputedStyle(container);
    // xterm.js measures the characters once, so it needs the font first.
    const fontLoaded = document.fonts.load(`${fontSize} ${fontFamily}`).catch(() => {});
    const [{ Screen }] = await Promise.all([import('./screen.js'), fontLoaded]);
    if (this.#isTouch || this.#input) return;
    if (container.checkVisibility()) {
      render(container, []);
      this.#input = new Screen(this.session, container);
    } else this.#isTouch = null; // try again when it is shown
    if (this.#input) this.session.page.redraw();
  }

  /** @param {Document | null} openedDocument */
  async #openEditor(openedDocument) {
    this.#document = openedDocument;
    this.#editor?.dispose();
    this.#editor = null;
    if (!openedDocument) return;
    const { Editor } = await import('../editor/index.js');
    if (this.#document === openedDocument)
      this.#editor = new Editor(this.session.page, this.#editorContainer, openedDocument);
    this.session.page.redraw();
  }
}
