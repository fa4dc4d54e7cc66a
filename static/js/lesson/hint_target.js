/**
 * Reports when the learner looks at what a hint asks for: a selected thing, or a part of the page under the
 * pointer or with the focus.
 */
import { matchesReference } from '../sandbox/scenes/kit/references.js';

const REST = 800; // milliseconds the pointer must rest on a part

/**
 * @param {HTMLElement} root The stage.
 * @param {() => string} wanted Returns what the hint asks for, or an empty string.
 * @param {(of: string) => void} onViewed
 */
export function watchHintTarget(root, wanted, onViewed) {
  const report = (of) => {
    const asked = wanted();
    const isAsked = asked !== '' && (asked === of || matchesReference(asked, of));
    if (isAsked) onViewed(of);
    return isAsked;
  };
  root.addEventListener('sandbox:see', (event) => report(/** @type {CustomEvent} */ (event).detail.of));
  root.addEventListener('click', (event) => {
    const act = /** @type {Element} */ (event.target).closest('[data-act]')?.getAttribute('data-act') ?? '';
    if (act.startsWith('tab:')) report(`part:${act.slice(4)}`);
  });
  // A hint can name an alias of a shape, which sandbox:see does not report.
  for (const type of ['focusin', 'pointerdown'])
    root.addEventListener(type, ({ target }) => [partOf(target), ...referencesOf(target)].some(report));
  let resting = 0;
  root.addEventListener('pointerover', (event) => {
    const part = partOf(event.target);
    clearTimeout(resting);
    if (part && part === wanted()) resting = window.setTimeout(() => report(part), REST);
  });
}

/**
 * Return the reference and the aliases of the shape that contains an element.
 *
 * @param {EventTarget | null} target
 */
function referencesOf(target) {
  const shape = /** @type {Element} */ (target).closest?.('[data-see]');
  return ['data-see', 'data-aliases'].flatMap((name) => shape?.getAttribute(name)?.split(' ') ?? []);
}

/**
 * "part:timers" for any element inside that part.
 *
 * @param {EventTarget | null} target
 */
const partOf = (target) => {
  const name = /** @type {Element} */ (target).closest?.('[data-part]')?.getAttribute('data-part');
  return name ? `part:${name}` : '';
};
