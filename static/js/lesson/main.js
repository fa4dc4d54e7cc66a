/**
 * The lesson frame: one step of text, its main button, and the picture. The server renders the steps, and their
 * forms also work without this file.
 */
import { stage } from '../sandbox/main.js';
import { closestToTarget, requireElement } from '../shared/dom.js';
import { t } from '../shared/i18n.js';
import { restoreCards } from './cards.js';
import { LivePicture } from './live.js';
import { findOwnAction, MainButton } from './main_button.js';
import { listenForScales, paintScale } from './prediction.js';
import { setUpSliders } from './slider.js';
import { Steps } from './steps.js';
import { Strip } from './strip.js';

/** @import { Action } from './main_button.js' */
/** @import { RunPicture } from './run.js' */
/** @import { Step } from './steps.js' */

/**
 * What is beside the text: a live cluster, or the recording of a tour.
 *
 * @typedef {object} Picture
 * @property {boolean} isReady Whether it is known which steps the learner has reached.
 * @property {() => Step} findStepToResume For an address without a step.
 * @property {(step: Step, options: {isChosen: boolean, isForward: boolean}) => void} show
 * @property {(step: Step) => Action | null} chooseAction Null leaves the main button to the step.
 * @property {(step: Step) => void} draw
 * @property {() => void} [updateSteps]
 * @property {() => Step | undefined} [findStepToFollow]
 * @property {(step: Step) => boolean} [isDone]
 * @property {() => void} [onStripChange]
 */

const UNREAD_MIN = 16; // px
const READ_AGAIN = 60; // px that stay in view when the text scrolls
const FEEDBACK = '.holds, .misread, .error, [data-answer]';

export class Lesson {
  strip = new Strip((isAnswer) => this.#onStripChange(isAnswer));
  steps = new Steps(this.strip.element);
  /** Called whenever a step was drawn. */
  onDraw = () => {};
  #picture = /** @type {Picture | null} */ (null);
  /** What takes the place of the picture in the step of a slider or a design test. */
  #runPicture = /** @type {RunPicture | null} */ (null);
  #text = requireElement('#lesson-text');
  #backButton = requireElement('[data-back]');
  #mainButton = new MainButton((action) => this.#press(action));
  /** The step that the page shows. It is empty until the picture is ready. */
  #shownId = '';
  /** The step that is left as soon as it is done. */
  #advancingId = '';
  #announcedStatus = '';
  #isStarted = false;

  constructor() {
    this.#backButton.addEventListener('click', () => this.#move(-1));
    document.addEventListener('keydown', (event) => this.#onKeyDown(event));
    addEventListener('hashchange', () => this.#showAddress());
    requireElement('[data-step-menu]').addEventListener('click', (event) => {
      if (closestToTarget(event, 'nav :is(a, button)'))
        requireElement('[data-step-menu]').removeAttribute('open');
    });
    for (const name of ['change', 'htmx:beforeSend', 'htmx:afterRequest'])
      document.addEventListener(name, () => this.draw());
    this.#text.addEventListener('scroll', () => this.draw());
    new ResizeObserver(() => this.draw()).observe(this.#text);
    // A fault for the whole class, or undoing it, changes the step. A hold changes what the steps offer.
    document.body.addEventListener('htmx:oobAfterSwap', ({ target }) => {
      if (['class-bar-fault', 'class-bar-lesson'].includes(/** @type {Element} */ (target).id))
        this.strip.refresh();
    });
    for (const name of /** @type {const} */ (['htmx:responseError', 'htmx:sendError']))
      document.body.addEventListener(name, ({ detail }) => showSendError(detail.requestConfig.elt));
    setUpForms();
    setUpSliders(() => this.draw());
    if (document.querySelector('[data-run-stage]')) this.#loadRunPicture();
  }

  async #loadRunPicture() {
    const { RunPicture } = await import('./run.js');
    this.#runPicture = new RunPicture(() => this.draw());
    this.draw();
  }

  /** @param {Picture | null} picture */
  start(picture) {
    this.#picture = picture;
    this.#isStarted = true;
    picture?.onStripChange?.();
    this.draw();
  }

  /**
   * @param {Step} step
   * @param {{isChosen?: boolean, isForward?: boolean}} [options] `isChosen`: the picture follows the text.
   */
  show(step, { isChosen = true, isForward = false } = {}) {
    const hadFocus = this.#text.contains(document.activeElement);
    const isFirst = !this.#shownId;
    this.#shownId = step.id;
    this.#advancingId = '';
    this.steps.show(step);
    this.#picture?.show(step, { isChosen, isForward });
    this.#drawStep(step);
    if (hadFocus) this.#rescueFocus();
    if (!isFirst) announce(step.element.innerText);
  }

  /** Bring everything up to date. This is cheap if nothing has changed. */
  draw() {
    const { steps } = this;
    const picture = this.#picture;
    if (!this.#isStarted) return;
    picture?.updateSteps?.();
    if (picture?.isReady === false && !this.#shownId && !steps.find(location.hash.slice(1))) {
      // Until then, a newcomer can begin to read.
      if (location.hash || 'begun' in this.strip.element.dataset) return;
      return this.show(steps.all[0], { isChosen: false });
    }
    const followed = picture?.findStepToFollow?.();
    const { current } = steps;
    if (!this.#shownId) {
      const addressed = steps.find(location.hash.slice(1));
      this.show(addressed ?? picture?.findStepToResume() ?? steps.all[0], { isChosen: false });
    } else if (followed && followed !== current) {
      this.show(followed, { isChosen: false });
    } else if (current.id !== this.#shownId) {
      this.show(current, { isChosen: false });
    } else if (current.id === this.#advancingId && this.#isDone(current) && steps.neighbour(1)) {
      this.#move(1);
    } else {
      steps.draw();
      this.#drawStep(current);
    }
  }

  /** @param {Step} step */
  #isDone(step) {
    if (this.strip.isBusy) return false;
    return step.part === undefined ? !('open' in step.element.dataset) : this.#picture?.isDone?.(step);
  }

  /** @param {Step} step */
  #drawStep(step) {
    this.#picture?.draw(step);
    this.#runPicture?.show(step.element.closest('[data-recorded]'));
    this.#backButton.ariaDisabled = this.steps.neighbour(-1) ? null : 'true';
    this.#mainButton.draw(this.#chooseAction(step));
    const status = requireElement('[data-step-status]');
    const message = status.querySelector('p')?.textContent ?? '';
    if (message && message !== this.#announcedStatus) {
      announce(message);
      if (status.querySelector('.misread')) status.scrollIntoView({ block: 'nearest' });
    }
    this.#announcedStatus = message;
    this.onDraw();
  }

  /**
   * @param {Step} step
   * @returns {Action}
   */
  #chooseAction(step) {
    const text = this.#text;
    const action =
      this.#runPicture?.chooseAction() ?? findOwnAction(step.element) ?? this.#picture?.chooseAction(step);
    const hasUnread = text.scrollHeight - text.scrollTop - text.clientHeight > UNREAD_MIN;
    const isReading = !action || step.element.matches('.tour-step');
    if (hasUnread && isReading && !step.element.matches('[data-workbench]'))
      return { label: t('Read on'), run: () => text.scrollBy(0, text.clientHeight - READ_AGAIN) };
    if (action) return action;
    const next = this.steps.neighbour(1);
    if (!next) return { label: t('Please wait …') };
    const label = next.element.dataset.enter || step.element.dataset.next || t('Next');
    return { label, run: () => this.#move(1) };
  }

  /** The control that a step asks for in the picture does the same as its main button. */
  pressMainButton() {
    this.#mainButton.element.click();
  }

  /** @param {Action} action */
  #press(action) {
    this.#advancingId = action.advances ? this.#shownId : '';
    action.run?.();
    this.draw();
  }

  /** @param {number} offset 1 or -1. */
  #move(offset) {
    const step = this.steps.neighbour(offset);
    if (step) this.show(step, { isForward: offset > 0 });
  }

  #showAddress() {
    const step = this.steps.find(location.hash.slice(1));
    if (!step) return history.replaceState(history.state, '', `#${this.#shownId}`);
    this.show(step);
    this.#rescueFocus();
  }

  /** @param {KeyboardEvent} event */
  #onKeyDown(event) {
    const offset = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    const isTaken = closestToTarget(event, 'input, textarea, select, pre, [data-stage], [data-step-editor]');
    const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
    if (!offset || isTaken || isModified || event.repeat) return;
    event.preventDefault();
    this.#move(document.dir === 'rtl' ? -offset : offset);
  }

  /** @param {boolean} isAnswer */
  #onStripChange(isAnswer) {
    const shownId = this.#shownId;
    if (this.#picture?.updateSteps) this.#picture.updateSteps();
    else this.steps.update(null, []);
    // Enter in a field sends the form, as the main button does.
    if (isAnswer && shownId === 'predict') this.#advancingId = shownId;
    setUpForms();
    setUpSliders(() => this.draw());
    this.#picture?.onStripChange?.();
    this.draw();
    if (!isAnswer) return;
    this.#rescueFocus();
    const feedback = [...this.#text.querySelectorAll(`.is-current :is(${FEEDBACK}), .hints .hint`)];
    const latest = feedback.findLast((element) => element.checkVisibility());
    if (this.#shownId !== shownId || !latest) return;
    latest.scrollIntoView({ block: 'nearest' });
    announce(latest.textContent);
  }

  /** If the focused element has disappeared, go on from the main button. */
  #rescueFocus() {
    const focused = document.activeElement;
    if (focused === document.body || !focused?.checkVisibility()) this.#mainButton.element.focus();
  }
}

/** Set up the forms that are new on the page. */
function setUpForms() {
  restoreCards();
  for (const scale of document.querySelectorAll('[data-scale] input'))
    paintScale(/** @type {HTMLInputElement} */ (scale));
}

/**
 * Tell screen readers.
 *
 * @param {string} text
 */
function announce(text) {
  requireElement('[data-announcement]').textContent = text;
}

/** @param {HTMLElement} form */
function showSendError(form) {
  if (!form.matches('#strip form')) return;
  form.querySelector('[data-unsent]')?.remove();
  const error = Object.assign(document.createElement('p'), { className: 'error', role: 'alert' });
  error.dataset.unsent = '';
  error.textContent = t('The server did not get this. Your answer is still here; send it again.');
  form.append(error);
  error.scrollIntoView({ block: 'nearest' });
}

export const lesson = new Lesson();
if (stage) lesson.start(new LivePicture(stage, lesson));
else if (!document.querySelector('[data-recording]')) lesson.start(null);
else import('./tour.js').then(({ TourPicture }) => lesson.start(new TourPicture(lesson)));
listenForScales();
