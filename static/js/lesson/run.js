/** Plays the run of a slider or of a design test in the picture, with a cursor in its charts. */
import { Player } from '../sandbox/player.js';
import { requireElement } from '../shared/dom.js';
import { t } from '../shared/i18n.js';
import { prefersReducedMotion } from '../shared/motion.js';

/** @import { Frame } from '../sandbox/player.js' */
/** @import { Action } from './main_button.js' */

// In milliseconds.
const FRAME_DURATION = 600;
const CAPTION_DURATION = 1600;

export class RunPicture {
  #player = new Player(requireElement('[data-run-stage]'));
  #cursor = /** @type {HTMLInputElement} */ (this.#player.part('cursor'));
  /** The description of the run in the text; see _run.html. */
  #run = /** @type {HTMLElement | null} */ (null);
  #second = 0;
  #isPlaying = false;
  #onChange;

  constructor(onChange = () => {}) {
    const player = this.#player;
    this.#onChange = onChange;
    player.part('retry').addEventListener('click', () => this.#load());
    player.part('play').addEventListener('click', () => {
      if (this.#isPlaying) this.#goTo(this.#second);
      else this.#playFrom(this.#second < this.#end ? this.#second + 1 : 0);
    });
    this.#cursor.addEventListener('input', () => this.#goTo(this.#cursor.valueAsNumber));
    this.#cursor.addEventListener('keydown', (event) => this.#onKeyDown(event));
  }

  get #frames() {
    return this.#player.steps[0]?.frames ?? [];
  }

  get #end() {
    return Number(this.#run?.dataset.seconds);
  }

  /** The second of the frame that shows the first failure, if there is one. */
  get #failure() {
    const failure = Number(this.#run?.dataset.failure);
    return failure ? this.#frames.map(secondOf).findLast((second) => second <= failure) : undefined;
  }

  /** The second at which a test stops. */
  get #stop() {
    return this.#run?.matches('[data-test]') ? this.#failure : undefined;
  }

  /**
   * Take the place of the lesson's picture, and play the run in `text` if it is new.
   *
   * @param {Element | null} text Null gives the place back.
   */
  show(text) {
    const run = /** @type {HTMLElement | null} */ (text?.querySelector('[data-run]') ?? null);
    this.#player.root.hidden = !text;
    if (run === this.#run) return;
    this.#run = run;
    this.#player.reset();
    this.#setPlaying(false);
    if (run) this.#load();
  }

  /** @returns {Action | null} The main button of a test that has not ended. */
  chooseAction() {
    const phase = this.#run?.matches('[data-test]') && this.#run.dataset.phase;
    const target = this.#stop !== undefined && this.#second < this.#stop ? this.#stop : this.#end;
    if (phase === 'loading') return { label: t('Testing your design …') };
    if (phase === 'failure') return { label: t('Play the rest'), run: () => this.#start(this.#second + 1) };
    if (phase !== 'events') return null;
    const label = target < this.#end ? t('Skip to the first failure') : t('Skip to the score');
    return { label, isQuiet: true, run: () => this.#goTo(target) };
  }

  async #load() {
    const run = this.#run;
    if (!run) return;
    run.dataset.phase = 'loading';
    const isLoaded = await this.#player.load(run.dataset.run ?? '');
    if (run !== this.#run) return;
    delete run.dataset.phase;
    if (!isLoaded) return this.#onChange();
    this.#player.part('charts').replaceChildren(requireElement('.run-charts', run).cloneNode(true));
    this.#cursor.max = String(this.#end);
    this.#start(0);
  }

  /**
   * Play from a second on. With reduced motion, show only the next moment that decides.
   *
   * @param {number} second
   */
  #start(second) {
    const failure = this.#failure ?? -1;
    if (prefersReducedMotion()) this.#goTo(failure >= second ? failure : this.#end);
    else this.#playFrom(second);
  }

  /** @param {number} first A second. */
  #playFrom(first) {
    const stop = this.#stop ?? -1;
    const last = stop >= first ? stop : this.#end;
    this.#play(this.#frames.filter((frame) => secondOf(frame) >= first && secondOf(frame) <= last));
  }

  /** @param {number} second The nearest frame is shown. */
  #goTo(second) {
    const distance = (/** @type {Frame} */ frame) => Math.abs(secondOf(frame) - second);
    this.#play(this.#frames.toSorted((one, other) => distance(one) - distance(other)).slice(0, 1));
  }

  /** @param {Frame[]} frames */
  #play(frames) {
    if (!frames.length) return;
    this.#player.play(frames, (frame) => {
      this.#second = secondOf(frame);
      this.#setPlaying(frame !== frames.at(-1));
      const hasNewCaption = this.#drawCaption();
      this.#drawMoment();
      this.#onChange();
      return hasNewCaption ? CAPTION_DURATION : FRAME_DURATION;
    });
  }

  /** @param {KeyboardEvent} event */
  #onKeyDown(event) {
    const offset = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key];
    if (!offset) return;
    event.preventDefault();
    const seconds = this.#frames.map(secondOf);
    this.#goTo(seconds[seconds.indexOf(this.#second) + offset] ?? this.#second);
  }

  /** @param {boolean} isPlaying */
  #setPlaying(isPlaying) {
    this.#isPlaying = isPlaying;
    this.#player.root.toggleAttribute('data-playing', isPlaying);
    this.#player.part('play').ariaLabel = isPlaying ? t('Pause') : t('Play');
  }

  /** Name the latest mark. Returns whether the caption has changed. */
  #drawCaption() {
    const marks = [...(this.#run?.querySelectorAll('li') ?? [])];
    const index = marks.findLastIndex((mark) => Number(mark.dataset.second) < this.#second);
    for (const mark of marks) mark.ariaCurrent = mark === marks[index] ? 'step' : null;
    const caption = this.#player.part('caption');
    const before = caption.textContent;
    caption.textContent = marks[index]?.textContent ?? t('Before anything happens');
    caption.dataset.number = index < 0 ? '' : String(index + 1);
    return caption.textContent !== before;
  }

  #drawMoment() {
    const second = this.#second;
    const time = t('{count} s', { count: second });
    this.#player.part('time').textContent = time;
    this.#cursor.valueAsNumber = second;
    this.#cursor.ariaValueText = `${time}: ${this.#player.part('caption').textContent}`;
    for (const output of this.#player.part('charts').querySelectorAll('b'))
      output.textContent = JSON.parse(output.dataset.readings ?? '[]')[second - 1] ?? '';
    const phase = second === this.#stop ? 'failure' : 'events';
    this.#run?.setAttribute('data-phase', second === this.#end ? 'score' : phase);
  }
}

/** @param {Frame} frame */
const secondOf = (frame) => frame.second ?? 0;
