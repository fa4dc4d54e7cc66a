/** What lessons and other pages may do with their cluster. main.js exports the `stage` of the page. */
import { render } from '../shared/svg.js';
import { act } from './actions/index.js';
import { openEditor, typeCommand } from './actions/terminal.js';
import { createInlineTerminal } from './panels/terminals.js';
import { sendAndApproach } from './requests/approach.js';
import { goTo } from './requests/go.js';
import { send } from './requests/send.js';
import { listPredictionMarks } from './panels/labels.js';
import { drawResultLine } from './panels/result.js';
import { setScene } from './state/scene.js';
import { findCurrentTurningPoint, listSubjects } from './state/turning_points.js';

/** @import { Request } from '../shared/protocol.js' */
/** @import { Events } from './state/events.js' */
/** @import { Page } from './state/page.js' */

// What the methods of a Stage take and return.
/** @typedef {import('./state/terminal.js').Entry} Entry */
/** @typedef {import('./terminal/inline.js').InlineTerminal} InlineTerminal */
/** @typedef {import('./state/selection.js').Picks} Picks */
/** @typedef {import('./panels/result.js').Result} Result */
/** @typedef {import('./state/turning_points.js').TurningPoint} TurningPoint */
/**
 * @typedef {object} Prediction
 * @property {number} begun The instant from which it counts.
 * @property {number | null} after The predicted seconds.
 * @property {number | null} later The seconds to which they were changed.
 */

/** @type {(one: unknown, other: unknown) => boolean} */
const isEqual = (one, other) => JSON.stringify(one) === JSON.stringify(other);

export class Stage {
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    /** The element that contains the picture, the panel and the dock. */
    this.root = page.root;
  }

  /** The cluster at the shown instant. */
  get projection() {
    return this.#page.projection;
  }

  /** The reference of the selected thing, or null. */
  get selectedReference() {
    return this.#page.selection.reference;
  }

  /** The shown instant, in microseconds. */
  get now() {
    return this.#page.projection.at;
  }

  /** The name and the focus of the scene. */
  get scene() {
    const { name, focus } = this.#page.scene;
    return { name, focus };
  }

  /** The last instant of the history. */
  get end() {
    return this.isPast ? this.#page.playback.end : this.now;
  }

  /** Whether the user can change the cluster now. */
  get mayAct() {
    return this.#page.mayAct;
  }

  /** Whether the user can move in time now. */
  get mayTravel() {
    return this.#page.mayTravel;
  }

  /** Whether the clock runs to an instant at which it will stop by itself, or that instant is not judged yet. */
  get isRunningToStop() {
    const { isApproaching, isSearching, isJudging, seekTarget } = this.#page.playback;
    return isApproaching || isSearching || (isJudging && this.isPaused) || seekTarget !== null;
  }

  /** Whether the clock has stopped because no turning point follows. */
  get isOver() {
    return this.#page.playback.isOver;
  }

  get isPaused() {
    return this.#page.playback.playhead.paused;
  }

  /** Whether the shown instant is before the end of the branch. */
  get isPast() {
    return this.#page.playback.isPast;
  }

  /** The turning point at which the clock is paused, or null. */
  get turningPoint() {
    return findCurrentTurningPoint(this.#page);
  }

  /**
   * Listen for one of the events in state/events.js.
   *
   * @type {Events['on']}
   */
  on = (name, listener, options) => this.#page.events.on(name, listener, options);

  /**
   * Send a request to the server. Returns false if there is no connection.
   *
   * @param {Request} request
   */
  send(request) {
    return this.#page.send(request);
  }

  /**
   * Go to an instant. Until the server answers, `isRunningToStop` is true.
   *
   * @param {number} at
   */
  goTo(at) {
    goTo(this.#page, at);
  }

  /**
   * Start or end a fault at the shown instant.
   *
   * @param {Extract<Request, {do: 'inject' | 'heal'}>} request
   * @param {boolean} approaches Whether the clock then runs to the next turning point. Otherwise it is paused.
   */
  sendFault(request, approaches) {
    if (!this.isPaused && this.mayTravel) this.send({ do: 'pause' });
    (approaches ? sendAndApproach : send)(this.#page, request);
  }

  /** @param {boolean} areShown */
  showCaptions(areShown) {
    if (areShown === this.#page.showsCaptions) return;
    this.#page.showsCaptions = areShown;
    this.#page.redraw();
  }

  redraw() {
    this.#page.redraw();
  }

  /**
   * @param {string} name
   * @param {string} focus
   */
  showScene(name, focus) {
    setScene(this.#page, name, focus);
  }

  /**
   * Put a terminal into the text of a lesson.
   *
   * @param {HTMLElement} container
   * @param {HTMLElement} editorContainer
   */
  createTerminal(container, editorContainer) {
    return createInlineTerminal(this.#page, container, editorContainer);
  }

  /**
   * Do what a button with this data-act does.
   *
   * @param {string} action Such as "inject:power_off:worker-2".
   */
  act(action) {
    act(this.#page, action);
  }

  /**
   * Change the layout. The cluster and the terminals stay as they are.
   *
   * @param {'lesson' | 'workbench'} name
   */
  setFrame(name) {
    const { frame } = this.#page;
    if (!frame || frame.dataset.frame === name) return;
    frame.dataset.frame = name;
    this.#page.resetPanel();
    this.#page.redraw();
  }

  /**
   * Open the terminal and run a command there. An incomplete command is only written at the prompt.
   *
   * @param {string} command
   */
  typeCommand(command) {
    typeCommand(this.#page, command);
  }

  /** @param {string} manifest */
  openEditor(manifest) {
    openEditor(this.#page, manifest);
  }

  /**
   * Mark the learner's prediction on the timeline. Null removes the marks.
   *
   * @param {Prediction | null} prediction
   */
  showPrediction(prediction) {
    const marks = prediction ? listPredictionMarks(prediction.begun, prediction.after, prediction.later) : [];
    if (isEqual(marks, this.#page.timeline.prediction)) return;
    this.#page.timeline.prediction = marks;
    this.#page.redraw();
  }

  /**
   * Draw a part of the history as one line into an element, with the predicted time and the true one.
   *
   * @param {Element} container
   * @param {Result} result
   */
  showResult(container, result) {
    render(container, [drawResultLine(this.projection, result, container.clientWidth)]);
  }

  /**
   * Say what the step is about, and which control in the picture it asks for.
   *
   * @param {string[] | null} cast Patterns of references. Null lights everything.
   * @param {string} offer The action of that control, or "".
   */
  showStep(cast, offer) {
    const { selection } = this.#page;
    if (isEqual(cast, selection.cast) && offer === selection.offer) return;
    Object.assign(selection, { cast, offer });
    this.#page.redraw();
  }

  /** The patterns of what the turning point at which the clock is paused speaks of. */
  get subjects() {
    const point = this.turningPoint;
    return point ? listSubjects(this.projection, point).filter(Boolean) : [];
  }

  /**
   * Mark the candidates of a question. Null removes the marks.
   *
   * @param {Picks | null} picks
   */
  showPicks(picks) {
    if (isEqual(picks, this.#page.selection.picks)) return;
    this.#page.selection.picks = picks;
    this.#page.redraw();
  }
}
