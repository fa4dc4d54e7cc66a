/** What lessons and other pages may do with their cluster. main.js exports the `stage` of the page. */
import { act } from './actions/index.js';
import { openEditor, typeCommand } from './actions/terminal.js';
import { followLesson } from './state/lesson_scene.js';
import { findCurrentTurningPoint } from './state/turning_points.js';

/** @import { Request } from './connection/protocol.js' */
/** @import { Events } from './state/events.js' */
/** @import { Page } from './state/page.js' */
/** @import { Picks } from './state/selection.js' */
/** @import { PredictionMark } from './state/timeline.js' */

export class Stage {
  #page;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    /** The element that contains the picture, the panel and the dock. */
    this.root = page.root;
  }

  /** The ID of the sandbox. It is empty until the first projection arrives. */
  get sandboxId() {
    return this.#page.sandboxId;
  }

  /** The cluster at the shown instant. */
  get projection() {
    return this.#page.projection;
  }

  /** The reference of the selected thing, or null. */
  get selectedReference() {
    return this.#page.selection.reference;
  }

  get isPaused() {
    return this.#page.playback.playhead.paused;
  }

  /** Whether the shown instant is before the end of the branch. */
  get isPast() {
    return this.#page.playback.isPast;
  }

  /** Whether an instructor controls the clock. */
  get isHeld() {
    return this.#page.playback.isHeld;
  }

  /** The turning point at which the clock is paused, or null. */
  get turningPoint() {
    return findCurrentTurningPoint(this.#page);
  }

  /** The instant, in microseconds, from which a lesson counts its times. Null on other pages. */
  get clockStart() {
    return this.#page.clockStart;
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
   * Mark the learner's prediction on the timeline.
   *
   * @param {PredictionMark[]} marks
   */
  showPrediction(marks) {
    this.#page.timeline.prediction = marks;
    this.#page.redraw();
  }

  /**
   * Mark the candidates of a question in a scene that draws them. Null removes the marks.
   *
   * @param {Picks | null} picks
   */
  showPicks(picks) {
    this.#page.selection.picks = picks;
    followLesson(this.#page);
    this.#page.redraw();
  }
}
