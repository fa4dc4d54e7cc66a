/** Lists the steps of a lesson, shows one at a time, and gives it an address. */
import { requireElement } from '../shared/dom.js';
import { t } from '../shared/i18n.js';
import { render } from '../shared/svg.js';
import { tag } from '../shared/tag.js';
import { orderTaskSteps } from './task_steps.js';

/** @import { TurningPoint } from '../sandbox/api.js' */
/** @import { Verdict } from '../shared/protocol.js' */

/**
 * @typedef {object} Step
 * @property {string} id Its address.
 * @property {HTMLElement} element
 * @property {number | null} at The instant of the cluster that belongs to it, if one does.
 * @property {number} [part] The index of its part of the task.
 * @property {TurningPoint} [point]
 */

export class Steps {
  /**
   * The steps that the learner has reached or may go on to.
   *
   * @type {Step[]}
   */
  all = [];
  #currentId = '';
  #strip;
  #text = requireElement('#lesson-text');

  /** @param {HTMLElement} strip */
  constructor(strip) {
    this.#strip = strip;
    this.update(null, []);
  }

  /** If the step that was shown is gone, as after an undo, this is the one that is to be done. */
  get current() {
    return this.find(this.#currentId) ?? this.due;
  }

  /** The first step that is not done, or else the last one. */
  get due() {
    return this.openPart && !('passed' in this.#strip.dataset)
      ? this.openPart
      : this.all[this.all.length - 1];
  }

  /** The last part of the task that has begun. */
  get openPart() {
    return this.all.findLast((step) => step.part !== undefined);
  }

  /** @param {string} id */
  find(id) {
    return this.all.find((step) => step.id === id);
  }

  /**
   * @param {number} offset From the current step.
   * @returns {Step | undefined}
   */
  neighbour(offset) {
    return this.all[this.all.indexOf(this.current) + offset];
  }

  /** The steps that are counted. A turning point counts as its part. */
  get #sections() {
    return /** @type {HTMLElement[]} */ ([...this.#strip.querySelectorAll('.step:not([data-stop])')]);
  }

  /**
   * List the steps again, after the server has sent them or the history has changed.
   *
   * @param {Verdict | null} verdict
   * @param {TurningPoint[]} points
   */
  update(verdict, points) {
    const sections = this.#sections;
    const parts = sections.filter((section) => 'taskPart' in section.dataset);
    const taskSteps = parts.length ? this.#listTaskSteps(parts, verdict, points) : [];
    let at = taskSteps[0]?.at ?? null;
    this.all = [];
    for (const element of sections) {
      if (element === parts[0]) {
        this.all.push(...taskSteps);
        at = Infinity;
      } else if (!parts.includes(element)) {
        this.all.push({ id: element.id, element, at: Number(element.dataset.moment) || at });
      }
      if ('open' in element.dataset) break;
    }
  }

  /**
   * @param {HTMLElement[]} parts
   * @param {Verdict | null} verdict
   * @param {TurningPoint[]} points
   * @returns {Step[]}
   */
  #listTaskSteps(parts, verdict, points) {
    const hasCommands = parts.map((part) => 'commands' in part.dataset);
    return orderTaskSteps(hasCommands, verdict, points).map(({ at, part, point }) => {
      if (!point) return { id: parts[part].id, element: parts[part], at, part };
      const element = document.getElementById(`stop-${point.stop}`) ?? requireElement('#stop');
      return { id: `event-${point.number}`, element, at, point };
    });
  }

  /** @param {Step} step */
  show(step) {
    this.#currentId = step.id;
    history.replaceState(history.state, '', `#${step.id}`);
    this.draw();
    this.#text.scrollTop = 0;
  }

  draw() {
    const { current } = this;
    for (const element of this.#strip.querySelectorAll('.step'))
      element.classList.toggle('is-current', element === current.element);
    const message = current.element.querySelector('[data-message]');
    if (message && current.point) render(message, [current.point.message]);

    const sections = this.#sections;
    const counted = this.all.slice(0, this.all.indexOf(current) + 1).findLast((step) => !step.point);
    const position = sections.findIndex((section) => section === counted?.element);
    render(
      requireElement('[data-step-track]'),
      sections.map((_, index) => tag('i', { class: index <= position ? 'is-reached' : null })),
    );
    render(requireElement('[data-step-count]'), [
      t('Step {number} of {count}', { number: position + 1, count: sections.length }),
    ]);
    render(
      requireElement('[data-step-list]'),
      sections.map((section, index) => {
        const title = requireElement('h2', section).textContent.trim();
        const link = { href: `#${section.id}`, 'aria-current': index === position ? 'step' : null };
        return tag('li', null, this.find(section.id) ? tag('a', link, title) : title);
      }),
    );
  }
}
