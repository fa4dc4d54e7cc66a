/** Sliders: shows the result for the chosen values. The server renders it, and computes it if nobody has yet. */
import { requireElement } from '../shared/dom.js';
import { t } from '../shared/i18n.js';

const SETTLE = 150; // milliseconds in which the thumb has to rest, so that passing a value starts no run
const ASK_AGAIN = 300;
const RETRY_AFTER = 3000;

const known = new WeakSet();

/**
 * Set up the sliders that are new on the page. Each asks for its first result when it is seen.
 *
 * @param {() => void} onChange Called when a result has come or gone.
 */
export function setUpSliders(onChange) {
  for (const slider of document.querySelectorAll('[data-slider]')) {
    if (!known.has(slider)) setUp(slider, onChange);
    known.add(slider);
  }
}

/**
 * @param {Element} slider
 * @param {() => void} onChange
 */
function setUp(slider, onChange) {
  const form = /** @type {HTMLFormElement} */ (requireElement('form', slider));
  const status = requireElement('[data-slider-status]', slider);
  const result = requireElement('[data-slider-result]', slider);
  const inputs = [...form.querySelectorAll('input')];
  let timer = 0;

  /** @param {number} delay */
  function loadAfter(delay) {
    clearTimeout(timer);
    result.setAttribute('aria-busy', 'true');
    result.querySelector('[data-run]')?.remove();
    onChange();
    timer = window.setTimeout(load, delay);
  }

  async function load() {
    const asked = timer;
    const query = inputs.map((input) => `at=${input.value}`);
    const answer = await fetchResult(`${form.action}?${query.join('&')}`);
    if (asked !== timer) return; // the learner has moved on
    if (!answer) {
      status.textContent = t('The server could not be reached.');
      return loadAfter(RETRY_AFTER);
    }
    const [line, ...rest] = answer.elements;
    status.replaceChildren(line);
    if (answer.isRunning) return loadAfter(ASK_AGAIN);
    result.replaceChildren(...rest);
    result.removeAttribute('aria-busy');
    onChange();
  }

  for (const input of inputs.filter(({ type }) => type === 'range')) {
    const labels = [...(input.nextElementSibling?.children ?? [])];
    const paint = () => {
      labels.forEach((each, index) => each.classList.toggle('is-chosen', index === input.valueAsNumber));
      input.setAttribute('aria-valuetext', labels[input.valueAsNumber].textContent?.trim() ?? '');
    };
    input.addEventListener('input', () => {
      paint();
      loadAfter(SETTLE);
    });
    labels.forEach((each, index) =>
      each.addEventListener('click', () => {
        input.valueAsNumber = index;
        input.dispatchEvent(new Event('input'));
      }),
    );
    paint();
  }
  form.addEventListener('submit', (event) => event.preventDefault());
  new IntersectionObserver((entries) => {
    if (!timer && entries.some((each) => each.isIntersecting)) loadAfter(0);
  }).observe(slider);
}

/**
 * Return the server's answer, or null after an error.
 *
 * @param {string} address
 */
async function fetchResult(address) {
  try {
    const response = await fetch(address, { headers: { 'HX-Request': 'true' } });
    const { body } = new DOMParser().parseFromString(await response.text(), 'text/html');
    return response.ok ? { elements: [...body.children], isRunning: response.headers.has('Refresh') } : null;
  } catch {
    return null;
  }
}
