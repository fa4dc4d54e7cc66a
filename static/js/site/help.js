/** Adds the shown instant and the selected thing to a pointer when its form is sent. */
import { stage } from '../sandbox/main.js';

const form = /** @type {HTMLFormElement | null} */ (document.querySelector('[data-help-send]'));
let selectedReference = '';

stage?.on('select', ({ reference }) => {
  selectedReference = reference;
});

form?.addEventListener('submit', () => {
  const clock = /** @type {HTMLElement | null} */ (
    document.querySelector('[data-stage]:not(.loading) [data-clock]')
  );
  if (clock?.dataset.at) fillField('at', clock.dataset.at);
  fillField('of', selectedReference);
});

/**
 * @param {string} name
 * @param {string} value
 */
function fillField(name, value) {
  const field = form?.elements.namedItem(name);
  if (field instanceof HTMLInputElement) field.value = value;
}
