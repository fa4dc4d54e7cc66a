/** Draws the recorded frames of a tour, a slider or a design test (k8sarch/sandbox/engine/jobs/tours.py). */
import { requireElement } from '../shared/dom.js';
import { prefersReducedMotion } from '../shared/motion.js';
import { render } from '../shared/svg.js';
import { tag } from '../shared/tag.js';
import { withSystemRows } from './projection/projection.js';
import { SCENES } from './scenes/index.js';
import { setLetterWidths } from './scenes/kit/text.js';
import { boxAround, fitScene } from './stage/fit.js';
import { measureLetters } from './stage/letter_widths.js';
import { bringIntoView } from './stage/stage.js';

/** @import { Input, Scene, Viewer } from './scenes/kit/types.js' */
/** @typedef {Pick<Input, 'projection' | 'tables' | 'focus' | 'now'> & {scene: string, second?: number}} Frame */
/** @typedef {{frames: Frame[], terminal: [string, string][]}} RecordedStep */

// In milliseconds.
const ASK_AGAIN = 300;
const FLOW_DURATION = 5000;

export class Player {
  /** @type {RecordedStep[]} */
  steps = [];
  /** @type {Viewer} */
  viewer = { isRecording: true };
  /** @type {Record<string, Scene>} */
  #scenes = {};
  /** @type {Frame | null} */
  #frame = null;
  #timer = 0;
  #loading = new AbortController();

  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    new ResizeObserver(() => this.draw()).observe(this.part('scroller'));
  }

  /** @param {string} name */
  part(name) {
    return requireElement(`[data-part="${name}"]`, this.root);
  }

  /** Forget the recording, and any that is on its way. The picture stays until the next one is drawn. */
  reset() {
    this.pause();
    this.#loading.abort();
    this.#loading = new AbortController();
    this.steps = [];
    this.root.dataset.state = 'loading';
  }

  /**
   * Fetch a recording and the code of its scenes. Returns whether it can be played.
   *
   * @param {string} address
   */
  async load(address) {
    this.reset();
    const { signal } = this.#loading;
    try {
      const steps = await fetchRecording(address, signal);
      for (const { frames } of steps) this.#scenes[frames[0].scene] ??= await SCENES[frames[0].scene].load();
      await document.fonts.load('1em Inter').catch(() => {});
      signal.throwIfAborted();
      setLetterWidths(measureLetters(this.root));
      this.steps = steps;
      this.root.dataset.state = 'ready';
      return true;
    } catch (error) {
      if (signal.aborted) return false;
      this.part('reason').textContent = error instanceof RecordingGone ? error.message : '';
      this.root.dataset.state = 'failed';
      return false;
    }
  }

  /**
   * Show frames in turn.
   *
   * @param {Frame[]} frames
   * @param {(frame: Frame) => number} onFrame Returns the milliseconds for which the frame stays.
   */
  play([frame, ...rest], onFrame) {
    this.pause();
    this.#frame = frame;
    const drawing = this.draw({ isMoving: !prefersReducedMotion() });
    const subject =
      drawing && (boxAround(drawing, this.viewer.named ?? []) ?? boxAround(drawing, [frame.focus]));
    bringIntoView(this.part('scroller'), subject);
    const duration = onFrame(frame);
    this.#timer = rest.length
      ? setTimeout(() => this.play(rest, onFrame), duration)
      : setTimeout(() => this.draw({ isMoving: false }), FLOW_DURATION);
  }

  pause() {
    clearTimeout(this.#timer);
  }

  /**
   * The index of the last step with that scene and focus, if there is one.
   *
   * @param {{scene?: string, focus?: string}} wanted
   */
  findStep({ scene, focus }) {
    const index = this.steps.findLastIndex(
      ({ frames: [frame] }) => frame.scene === scene && frame.focus === focus,
    );
    return index < 0 ? undefined : index;
  }

  /** @param {Viewer} [changes] */
  draw(changes) {
    const viewer = Object.assign(this.viewer, changes);
    const { clientWidth: width, clientHeight: height } = this.part('scroller');
    const frame = this.#frame;
    if (!frame || !width) return null;
    const projection = withSystemRows(frame.projection, frame.tables);
    const drawing = fitScene(this.#scenes[frame.scene].draw, { ...frame, projection, width, height, viewer });
    const picture = this.part('picture');
    picture.setAttribute('width', String(width));
    picture.setAttribute('height', String(Math.max(drawing.height, height)));
    picture.setAttribute('viewBox', `0 0 ${width} ${Math.max(drawing.height, height)}`);
    render(picture, drawing.trees);
    render(
      this.part('description'),
      drawing.description.map((sentence) => tag('li', null, sentence)),
    );
    return drawing;
  }
}

/** The server cannot make the recording any more. The message says why. */
class RecordingGone extends Error {}

/**
 * @param {string} address
 * @param {AbortSignal} signal
 * @returns {Promise<RecordedStep[]>}
 */
async function fetchRecording(address, signal) {
  let response = await fetch(address, { signal });
  while (response.status === 202) {
    await new Promise((resolve) => setTimeout(resolve, ASK_AGAIN));
    response = await fetch(address, { signal });
  }
  if (response.status === 410) throw new RecordingGone(await response.text());
  if (!response.ok) throw new Error(response.statusText);
  return response.json();
}
