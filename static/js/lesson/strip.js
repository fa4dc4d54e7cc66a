/**
 * Keeps the steps up to date. The server renders all of them after each answer, and whenever the page asks.
 * Only those that have changed are replaced, so the others keep their focus and what the learner has entered.
 */
import { requireElement } from '../shared/dom.js';

const REFRESH_AFTER = 400; // milliseconds; the server saves the cluster's report first
const RETRY_AFTER = 3000;
const CSRF_TOKEN = /name="csrfmiddlewaretoken" value="\w+"/g; // it differs in each response

export class Strip {
  element = requireElement('#strip');
  /**
   * Each child as the server has rendered it, by ID.
   *
   * @type {Map<string, string>}
   */
  #rendered = new Map([...this.element.children].map((child) => [child.id, describe(child)]));
  #responseCount = 0;
  #timer = 0;
  #onChange;

  /** @param {(isAnswer: boolean) => void} onChange `isAnswer`: the learner had sent a form. */
  constructor(onChange) {
    this.#onChange = onChange;
    document.body.addEventListener('htmx:beforeSwap', ({ detail }) => {
      if (detail.target !== this.element || !detail.shouldSwap) return;
      detail.shouldSwap = false;
      this.#responseCount += 1;
      // htmx is not done with the form yet.
      queueMicrotask(() => this.#update(detail.serverResponse, detail.requestConfig.verb !== 'get'));
    });
  }

  /** Whether a form waits for its response. */
  get isBusy() {
    return Boolean(this.element.querySelector('form.htmx-request'));
  }

  /** Ask the server for the steps, unless that is about to happen. */
  refresh(delay = REFRESH_AFTER) {
    this.#timer ||= window.setTimeout(() => this.#load(), delay);
  }

  async #load() {
    this.#timer = 0;
    if (this.isBusy) return this.refresh();
    const responseCount = this.#responseCount;
    try {
      const response = await fetch(this.element.dataset.refresh ?? '');
      if (!response.ok) throw new Error(response.statusText);
      const html = await response.text();
      // An answer that was sent meanwhile may be missing from this response.
      if (this.isBusy || responseCount !== this.#responseCount) this.refresh();
      else this.#update(html, false);
    } catch {
      this.refresh(RETRY_AFTER);
    }
  }

  /**
   * @param {string} html
   * @param {boolean} isAnswer
   */
  #update(html, isAnswer) {
    const { element } = this;
    const fresh = requireElement('#strip', new DOMParser().parseFromString(html, 'text/html'));
    for (const name of Object.keys(element.dataset)) delete element.dataset[name];
    Object.assign(element.dataset, fresh.dataset);
    const rendered = new Map([...fresh.children].map((child) => [child.id, describe(child)]));
    /** @type {Map<string, Element>} */
    const unchanged = new Map();
    for (const child of [...element.children]) {
      if (rendered.get(child.id) === this.#rendered.get(child.id)) unchanged.set(child.id, child);
      else child.remove();
    }
    let previous = /** @type {Element | null} */ (null);
    for (const child of [...fresh.children]) {
      if (!unchanged.has(child.id)) {
        element.insertBefore(child, previous ? previous.nextSibling : element.firstChild);
        htmx.process(child);
      }
      previous = unchanged.get(child.id) ?? child;
    }
    this.#rendered = rendered;
    this.#onChange(isAnswer);
  }
}

/** @param {Element} child */
const describe = (child) => child.outerHTML.replace(CSRF_TOKEN, '');
