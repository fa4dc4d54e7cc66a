/** Reports when the learner looks at what a hint asks for: a selected thing, or a part of the page under the pointer or with the focus. */
import { matchesReference } from '../sandbox/stage/scene.js';

const REST = 800; // milliseconds the pointer must rest on a part

/** @param {HTMLElement} root the stage @param {() => string} wanted the look that is asked for, or empty @param {(of: string) => void} looked */
export function watchLooks(root, wanted, looked) {
  const tell = (of) => {
    const asked = wanted();
    if (asked && (asked === of || matchesReference(asked, of))) looked(of);
  };
  root.addEventListener('sandbox:see', (event) => tell(/** @type {CustomEvent} */ (event).detail.of));
  root.addEventListener('click', (event) => {
    const act = /** @type {Element} */ (event.target).closest('[data-act]')?.getAttribute('data-act') ?? '';
    if (act.startsWith('tab:')) tell(`part:${act.slice(4)}`);
    if (act.startsWith('depth:inside:')) tell(act.slice('depth:inside:'.length));
  });
  root.addEventListener('focusin', (event) => tell(partOf(event.target)));
  let resting = 0;
  root.addEventListener('pointerover', (event) => {
    const part = partOf(event.target);
    clearTimeout(resting);
    if (part && part === wanted()) resting = window.setTimeout(() => tell(part), REST);
  });
  root.addEventListener('pointerdown', (event) => tell(partOf(event.target)));
}

/** "part:timers" for any element inside that part. @param {EventTarget | null} target */
const partOf = (target) => {
  const name = /** @type {Element} */ (target).closest?.('[data-part]')?.getAttribute('data-part');
  return name ? `part:${name}` : '';
};
