/** The one button that leads through a lesson. Its label says what will happen. */
import { requireElement } from '../shared/dom.js';
import { render } from '../shared/svg.js';

/**
 * @typedef {object} Action
 * @property {string} label
 * @property {() => unknown} [run] Without it, the button only says what the lesson waits for.
 * @property {boolean} [isQuiet] Whether the learner should rather do something else.
 * @property {boolean} [advances] Whether the next step follows as soon as this one is done.
 */

export class MainButton {
  element = requireElement('[data-main-button]');
  /** @type {Action} */
  #action = { label: '' };

  /** @param {(action: Action) => void} onPress */
  constructor(onPress) {
    // The second half of a double click would do what the next step offers.
    this.element.addEventListener('click', ({ detail }) => {
      if (detail < 2 && this.#action.run) onPress(this.#action);
    });
  }

  /** @param {Action} action */
  draw(action) {
    const { element } = this;
    this.#action = action;
    render(element, [action.label]);
    element.ariaDisabled = action.run ? null : 'true'; // a disabled button would lose the focus
    element.classList.toggle('primary', Boolean(action.run) && !action.isQuiet);
  }
}

/**
 * The action of a step that has a form or a link of its own.
 *
 * @param {HTMLElement} step
 * @returns {Action | null}
 */
export function findOwnAction(step) {
  const control = step.querySelector('[data-main]');
  if (!(control instanceof HTMLElement)) return null;
  const label = control.textContent.trim();
  if (control.closest('.htmx-request') || control.matches(':disabled')) return { label };
  return { label, run: () => control.click(), advances: control.dataset.main === 'advance' };
}
