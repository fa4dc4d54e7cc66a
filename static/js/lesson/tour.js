/** The picture of a guided tour, and the questions in its steps. */
import { Player } from '../sandbox/player.js';
import { closestToTarget, requireElement } from '../shared/dom.js';
import { inMinutes } from '../shared/format.js';
import { t } from '../shared/i18n.js';
import { prefersReducedMotion } from '../shared/motion.js';
import { render } from '../shared/svg.js';
import { tag } from '../shared/tag.js';
import { drawCommand } from '../shared/text_commands.js';
import { deriveCast, readClues } from './cast.js';

/** @import { Lesson, Picture } from './main.js' */
/** @import { Step } from './steps.js' */

export const FRAME_DURATION = 1100; // milliseconds
const TABLE_GAP = /\S {2,}\S/; // between two columns; a table is not wrapped

/** @type {(selector: string, parent?: ParentNode) => HTMLElement[]} */
const findAll = (selector, parent = document) =>
  /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);

/** @type {(text?: string) => string[]} */
const splitWords = (text = '') => text.split(' ').filter(Boolean);

/** @implements {Picture} */
export class TourPicture {
  isReady = true;
  #lesson;
  #stage = new Player(requireElement('#stage'));
  #pages = findAll('.tour-step');
  /** The index of the page whose picture is shown. */
  #index = 0;
  /** The step that is shown, if it comes after the tour. */
  #summary = /** @type {HTMLElement | null} */ (null);
  #pendingSave = /** @type {Promise<unknown>} */ (Promise.resolve());

  /** @param {Lesson} lesson */
  constructor(lesson) {
    const stage = this.#stage;
    this.#lesson = lesson;
    stage.part('again').addEventListener('click', () => this.#showRecording({ plays: true }));
    stage.part('retry').addEventListener('click', () => this.#load());
    document.addEventListener('click', (event) => {
      // The name of a component in a step marks it in the picture, and does not lead away.
      if (closestToTarget(event, '.tour-step a[data-shape]')) event.preventDefault();
      const button = closestToTarget(event, '[data-component]');
      if (!button || event.detail > 1) return; // the second half of a double click answers no other question
      judgeRecall(this.#pages[this.#index], button);
      lesson.draw();
    });
    document.addEventListener('change', (event) =>
      closestToTarget(event, '.tour-ask .choice')?.scrollIntoView({ block: 'nearest' }),
    );
    for (const name of ['pointerover', 'focusin'])
      document.addEventListener(name, (event) => {
        const highlighted = closestToTarget(event, '[data-shape]')?.dataset.shape;
        if (highlighted !== stage.viewer.highlighted) stage.draw({ highlighted });
      });
    this.#load();
  }

  async #load() {
    await this.#stage.load(this.#stage.root.dataset.recording ?? '');
    this.#showRecording({ plays: false });
    this.#lesson.draw();
  }

  findStepToResume() {
    const { steps } = this.#lesson;
    const saved = Number(this.#stage.root.dataset.savedStep);
    return saved ? (steps.find(this.#pages[saved]?.id) ?? steps.due) : steps.all[0];
  }

  /**
   * @param {Step} step
   * @param {{isForward: boolean}} options
   */
  show({ element }, { isForward }) {
    const pages = this.#pages;
    const isAfterTour = Boolean(
      element.compareDocumentPosition(pages[pages.length - 1]) & Node.DOCUMENT_POSITION_PRECEDING,
    );
    const position = isAfterTour ? pages.length : Math.max(pages.indexOf(element), 0);
    this.#index = Math.min(position, pages.length - 1);
    this.#summary = isAfterTour ? element : null;
    this.#showRecording({ plays: isForward && pages.includes(element) });
    this.#save(position);
    const finishForm = document.querySelector('#finish-tour:not(.htmx-request)');
    if (isAfterTour && finishForm instanceof HTMLFormElement) finishForm.requestSubmit();
  }

  /** @param {{plays: boolean}} options */
  #showRecording({ plays }) {
    const stage = this.#stage;
    const page = this.#summary ?? this.#pages[this.#index];
    if (this.#summary) this.#index = stage.findStep(page.dataset) ?? this.#index;
    const { frames = [], terminal = [] } = stage.steps[this.#index] ?? {};
    stage.part('again').hidden = frames.length < 2;
    const lines = terminal.flatMap(([command, output]) => [
      drawCommand(`$ ${command}\n`),
      output && tag('span', { class: TABLE_GAP.test(output) ? null : 'sentences' }, `${output}\n`),
    ]);
    if (lines.length)
      for (const box of findAll('.tour-terminal', page)) render(box, lines, { isVerbatim: true });
    const named = splitWords(page.dataset.names);
    const workloads = Object.keys(frames.at(-1)?.projection.tables.workloads ?? {});
    // A tour that builds the map has few parts, and each has just been introduced.
    const isAllLit = frames[0]?.focus === 'overview' && !page.dataset.cast;
    Object.assign(stage.viewer, {
      named,
      cast: isAllLit ? null : deriveCast({ ...readClues(page), named, workloads }),
      highlighted: null,
      introduced: this.#pages.slice(0, this.#index + 1).flatMap((step) => splitWords(step.dataset.adds)),
    });
    if (!frames.length) return;
    // The overview leaves out what has not been introduced, and the workbench would show it all.
    stage.part('explore').hidden = frames[0].focus === 'overview';
    requireElement('button', stage.part('explore')).setAttribute('value', String(this.#index));
    const previousInstant = stage.steps[this.#index - 1]?.frames.at(-1)?.now ?? Infinity;
    stage.play(frames.slice(plays && !prefersReducedMotion() ? 0 : -1), ({ now }) => {
      const isOnlyTyping = terminal.length && now - previousInstant < 1e6;
      stage.part('time').textContent = isOnlyTyping ? '' : formatElapsed(now - previousInstant);
      return FRAME_DURATION;
    });
  }

  /**
   * A lost request costs only the place at which the tour opens the next time.
   *
   * @param {number} position
   */
  #save(position) {
    const { root } = this.#stage;
    if (!root.dataset.save) return; // a lecture saves its own place
    const body = new FormData();
    body.set('csrfmiddlewaretoken', /** @type {HTMLInputElement} */ (requireElement('input', root)).value);
    body.set('step', String(position));
    this.#pendingSave = this.#pendingSave
      .then(() => fetch(root.dataset.save ?? '', { method: 'POST', body, keepalive: true }))
      .catch(() => {});
  }

  /**
   * While a question is open, going on is possible, but is not the suggested action.
   *
   * @param {Step} step
   */
  chooseAction({ element }) {
    const next = this.#lesson.steps.neighbour(1);
    if (!next || !element.querySelector('[data-job], .tour-ask:not(:has(:checked))')) return null;
    // The step's own label, such as "Add the scheduler", would give the answer away.
    return {
      label: t('Skip the question'),
      isQuiet: true,
      run: () => this.#lesson.show(next, { isForward: true }),
    };
  }

  /** @param {Step} step */
  draw({ element }) {
    const blanks = findAll('[data-job]', element).map((job) => job.dataset.job ?? '');
    if (String(blanks) !== String(this.#stage.viewer.blanks ?? [])) this.#stage.draw({ blanks });
  }
}

/**
 * Judge an answer of the recall. A job that took several tries is asked for once more at the end.
 *
 * @param {HTMLElement} page
 * @param {HTMLElement | SVGElement} button
 */
function judgeRecall(page, button) {
  const [job] = findAll('[data-job]', page);
  if (!job) return;
  const reply = requireElement('[data-reply]', page);
  const isRight = job.dataset.job === button.dataset.component;
  const name = button.textContent.trim();
  const isRepeated = isRight && job.hasAttribute('data-missed') && job.nextElementSibling;
  job.toggleAttribute('data-missed', !isRight);
  if (isRepeated) job.parentElement?.append(job);
  else if (isRight) job.remove();
  const count = findAll('[data-job]', page).length;
  reply.className = isRight ? 'holds' : 'misread';
  if (!isRight) reply.textContent = t('Not “{name}”. Try another.', { name });
  else if (isRepeated) reply.textContent = t('Right: {name}. You will be asked once more.', { name });
  else if (count) reply.textContent = t('Right: {name}. {count} to go.', { name, count });
  else reply.textContent = t('The cluster is complete.');
  reply.scrollIntoView({ block: 'nearest' });
  if (!count) requireElement('[data-main-button]').focus();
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
