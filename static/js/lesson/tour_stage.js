/** Draws the recorded frames of a tour (k8sarch/sandbox/engine/jobs/tours.py). */
import { requireElement } from '../sandbox/dom.js';
import { t } from '../sandbox/i18n.js';
import { drawOverview } from '../sandbox/scenes/cluster/overview.js';
import { SCENES } from '../sandbox/scenes/index.js';
import { boxAround, fitScene } from '../sandbox/stage/fit.js';
import { measureLetters } from '../sandbox/stage/letter_widths.js';
import { prefersReducedMotion } from '../sandbox/stage/motion.js';
import { bringIntoView } from '../sandbox/stage/stage.js';
import { render } from '../sandbox/stage/svg.js';
import { inMinutes, setLetterWidths, tag } from '../sandbox/stage/tag.js';
import { withSystemRows } from '../sandbox/state/projection.js';

/** @import { Input, Scene, Viewer } from '../sandbox/scenes/index.js' */
/** @typedef {Pick<Input, 'projection' | 'tables' | 'focus' | 'now'> & {scene: string}} Frame */
/** @typedef {{frames: Frame[], terminal: [string, string][]}} RecordedStep */

// In milliseconds.
const FRAME_DURATION = 1100;
const FLOW_DURATION = 5000;

export class TourStage {
  /** @type {RecordedStep[]} */
  steps = [];
  /** @type {Viewer} */
  viewer = { isRecording: true };
  /** @type {Record<string, Scene>} */
  #scenes = {};
  /** @type {Frame | null} */
  #frame = null;
  #timer = 0;

  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    new ResizeObserver(() => this.draw()).observe(this.part('scroller'));
  }

  /** @param {string} name */
  part(name) {
    return requireElement(`[data-part="${name}"]`, this.root);
  }

  /** Fetch the recording and the code of its scenes. After that, the tour needs no network. */
  async load() {
    const response = await fetch(this.root.dataset.recording ?? '');
    if (!response.ok) throw new Error(response.statusText);
    /** @type {RecordedStep[]} */
    const steps = await response.json();
    for (const { frames } of steps) this.#scenes[frames[0].scene] ??= await SCENES[frames[0].scene].load();
    await document.fonts.load('1em Inter').catch(() => {});
    setLetterWidths(measureLetters(this.root));
    this.steps = steps;
  }

  /**
   * @param {number} index Of a step.
   * @param {{plays: boolean}} options Whether to show all its frames in turn, or only the last.
   */
  show(index, { plays }) {
    clearTimeout(this.#timer);
    if (!this.steps[index]) return;
    const frames = this.steps[index].frames.slice(plays && !prefersReducedMotion() ? 0 : -1);
    const previousInstant = this.steps[index - 1]?.frames.at(-1)?.now ?? Infinity;
    const advance = () => {
      const frame = frames.shift();
      if (!frame) return;
      this.#frame = frame;
      const elapsed = frame.now - previousInstant;
      const isOnlyTyping = this.steps[index].terminal.length && elapsed < 1e6;
      this.part('time').textContent = isOnlyTyping ? '' : formatElapsed(elapsed);
      const drawing = this.draw({ isMoving: !prefersReducedMotion() });
      const subject =
        drawing && (boxAround(drawing, this.viewer.named ?? []) ?? boxAround(drawing, [frame.focus]));
      bringIntoView(this.part('scroller'), subject);
      this.#timer = frames.length
        ? setTimeout(advance, FRAME_DURATION)
        : setTimeout(() => this.draw({ isMoving: false }), FLOW_DURATION);
    };
    advance();
  }

  /** @param {Viewer} [changes] */
  draw(changes) {
    const viewer = Object.assign(this.viewer, changes);
    const { clientWidth: width, clientHeight: height } = this.part('scroller');
    const frame = this.#frame;
    if (!frame || !width) return null;
    const projection = withSystemRows(frame.projection, frame.tables);
    const draw = frame.focus === 'overview' ? drawOverview : this.#scenes[frame.scene].draw;
    const drawing = fitScene(draw, { ...frame, projection, width, height, viewer });
    const picture = this.part('picture');
    picture.setAttribute('width', String(width));
    picture.setAttribute('height', String(Math.max(drawing.height, height)));
    picture.setAttribute('viewBox', `0 0 ${width} ${Math.max(drawing.height, height)}`);
    picture.style.scale = String('zoom' in drawing ? drawing.zoom : 1);
    render(picture, drawing.trees);
    render(
      this.part('description'),
      drawing.description.map((sentence) => tag('li', null, sentence)),
    );
    return drawing;
  }
}

/** @param {number} elapsed Microseconds since the step before. */
function formatElapsed(elapsed) {
  if (elapsed < 1000) return '';
  const duration =
    elapsed < 1e6
      ? t('{count} ms', { count: Math.round(elapsed / 1000) })
      : inMinutes(Math.round(elapsed / 1e6));
  return t('{duration} later', { duration });
}
