/**
 * Turns clicks, pointer movements and keys into actions.
 *
 * Elements that do something have data-act ("inject:power_off:worker-2"). Things that can be selected have
 * data-see ("pods/shop/web-x").
 */

import { matchesReference } from '../scenes/kit/references.js';
import { sceneActionOf } from './scenes.js';
import { chooseInTab } from './drawer.js';
import { closeMenu } from './fault_menu.js';
import { act } from './index.js';
import { ACTS, areLettersOn, LETTERS } from './keymap.js';
import { scrubWithKey } from './scrub.js';
import { highlight, select } from './selection.js';
import { runShortcut } from './shortcuts.js';

/** @import { Page } from '../state/page.js' */

/** @param {Page} page */
export function listen(page) {
  const { root } = page;
  root.addEventListener('click', (event) => {
    const origin = /** @type {Element} */ (event.target);
    const actor = origin.closest('[data-act]'),
      thing = origin.closest('[data-see]');
    if (actor && root.contains(actor)) {
      if (!(/** @type {any} */ (actor).disabled)) act(page, actor.getAttribute('data-act') ?? '', actor);
    } else if (thing) {
      moveTabStop(root, thing);
      select(page, thing.getAttribute('data-see') ?? '', { origin: thing });
    } else if (!origin.closest('.faultmenu')) closeMenu(page);
  });
  for (const head of document.querySelectorAll('[data-stage-head]'))
    head.addEventListener('click', (event) => {
      const actor = /** @type {Element} */ (event.target).closest('[data-act]');
      if (!actor) return;
      actor.closest('details')?.removeAttribute('open');
      act(page, actor.getAttribute('data-act') ?? '', actor);
    });
  root.addEventListener('dblclick', (event) => {
    const thing = /** @type {Element} */ (event.target).closest('[data-see]')?.getAttribute('data-see') ?? '';
    const action = sceneActionOf(thing);
    if (action) act(page, action, /** @type {Element} */ (event.target));
  });
  root.addEventListener('change', (event) => {
    const field = /** @type {Element} */ (event.target);
    if (field instanceof HTMLSelectElement && field.dataset.choose)
      chooseInTab(page, field.dataset.choose, field.value);
  });
  root.addEventListener('input', (event) => {
    const field = /** @type {Element} */ (event.target);
    if (field instanceof HTMLInputElement && field.matches('[data-filter]'))
      chooseInTab(page, 'events', field.value);
  });
  root.addEventListener('keydown', (event) => onKey(page, event));
  root.addEventListener('focusin', (event) => {
    const element = /** @type {Element} */ (event.target);
    last = { element, part: element.closest('[data-part]') };
    const thing = /** @type {Element} */ (event.target).closest?.('[data-see]');
    if (thing) moveTabStop(root, thing);
  });
  linkWordsToShapes(page);
}

/**
 * Make this the only thing on the stage that Tab reaches. The arrow keys move from it.
 *
 * @param {HTMLElement} root
 * @param {Element} thing
 */
function moveTabStop(root, thing) {
  for (const other of (thing.closest('.stage') ?? root).querySelectorAll('[data-see][tabindex="0"]'))
    if (other !== thing) other.setAttribute('tabindex', '-1');
  thing.setAttribute('tabindex', '0');
}

/**
 * Make sure that Tab reaches one thing on the stage.
 *
 * @param {HTMLElement} root
 */
export function ensureTabStop(root) {
  const stage = root.querySelector('.stage') ?? root;
  if (!stage.querySelector('[data-see][tabindex="0"]:not([data-leaving])'))
    stage.querySelector('[data-see]:not([data-leaving])')?.setAttribute('tabindex', '0');
}

let last = /** @type {{element: Element, part: HTMLElement | null} | null} */ (null);

/**
 * If the focused element was removed, focus the panel around it or the stage's tab stop.
 *
 * @param {HTMLElement} root
 */
export function restoreFocus(root) {
  if (!last || last.element.isConnected || document.activeElement !== document.body) return;
  const { part } = last;
  last = null;
  const target = part?.closest('.stage') ? root.querySelector('.stage [data-see][tabindex="0"]') : part;
  if (target && !target.hasAttribute('tabindex')) target.setAttribute('tabindex', '-1');
  focusOn(target);
}

// These keys visit every shape in turn, including nested ones.
const PAGE_KEYS = { PageDown: 1, PageUp: -1 };
const ARROWS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

/**
 * @param {Page} page
 * @param {KeyboardEvent} event
 */
function onKey(page, event) {
  const { root } = page;
  const target = /** @type {Element} */ (event.target);
  if (event.ctrlKey || event.metaKey) return;
  if (target.closest('.faultmenu')) return onMenuKey(page, event);
  if (event.key === 'Escape') return runShortcut(page, 'escape');
  if (target.matches('input, textarea, select')) return;
  const thing = target.closest('[data-see]'),
    onStage = target.closest('.stage, .depth, .dock');
  if (event.altKey) {
    if (event.key === 'ArrowRight' || event.key === 'ArrowLeft') {
      event.preventDefault(); // also keeps the browser from leaving the page
      runShortcut(page, event.key === 'ArrowRight' ? 'next' : 'event-back');
    }
    return;
  }
  if (!onStage) return;
  if (target.closest('.dock') && scrubWithKey(page, event)) return event.preventDefault();
  const start = target.closest('[data-walk]') ?? thing;
  if (event.key in ARROWS && (start || target.matches('.depth'))) {
    event.preventDefault();
    focusOn(start ? nearestThing(root, start, ARROWS[event.key]) : target.querySelector('[data-walk]'));
  } else if (event.key in PAGE_KEYS && start) {
    event.preventDefault();
    const all = [...start.closest('svg, .depth').querySelectorAll('[data-see], [data-walk]')];
    focusOn(all.at((all.indexOf(start) + PAGE_KEYS[event.key]) % all.length));
  } else if (event.key === 'Enter' && (thing || target.matches('[role="button"][data-act]'))) {
    event.preventDefault();
    const reference = thing?.getAttribute('data-see') ?? '';
    if (target.matches('[data-act]')) act(page, target.getAttribute('data-act') ?? '', target);
    else if (sceneActionOf(reference) && !page.selection.picks?.among.includes(reference))
      act(page, sceneActionOf(reference), target);
    else if (thing) select(page, reference, { origin: thing });
    else act(page, target.getAttribute('data-act') ?? '', target);
  } else if (event.key === ' ' && !target.matches('button')) {
    event.preventDefault();
    runShortcut(page, 'space');
  } else if (areLettersOn() && ACTS[event.key]) {
    event.preventDefault();
    act(page, ACTS[event.key], target);
  } else if (areLettersOn() && LETTERS[event.key.toLowerCase()]) {
    event.preventDefault();
    runShortcut(page, LETTERS[event.key.toLowerCase()]);
  }
}

/** @param {Page} page */
function onMenuKey(page, event) {
  const items = [...event.currentTarget.querySelectorAll('.faultmenu [role="menuitem"]')];
  const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
  if (event.key === 'Escape') {
    event.preventDefault();
    event.stopPropagation();
    closeMenu(page);
  } else if (event.key === 'Tab') closeMenu(page);
  else if (step || event.key === 'Home' || event.key === 'End') {
    event.preventDefault();
    const at = items.indexOf(/** @type {any} */ (document.activeElement));
    const next =
      event.key === 'Home'
        ? 0
        : event.key === 'End'
          ? items.length - 1
          : (at + (step ?? 0) + items.length) % items.length;
    items[next]?.focus();
  }
}

/** The nearest thing in a direction. Distance to the side counts twice. */
function nearestThing(root, from, [dx, dy]) {
  const centre = (element) => {
    const box = element.getBoundingClientRect();
    return [box.left + box.width / 2, box.top + box.height / 2];
  };
  const [x, y] = centre(from);
  let best = null,
    least = Infinity;
  const within = from.closest('.depth');
  const container = within ?? from.closest('.halves') ?? root.querySelector('.stage') ?? root;
  for (const other of container.querySelectorAll(within ? '[data-walk]' : '[data-see], [data-walk]')) {
    if (other === from) continue;
    const [ox, oy] = centre(other),
      ahead = (ox - x) * dx + (oy - y) * dy,
      aside = Math.abs((ox - x) * dy) + Math.abs((oy - y) * dx);
    if (ahead <= 2 || ahead + 2 * aside >= least) continue;
    [best, least] = [other, ahead + 2 * aside];
  }
  return best;
}

const focusOn = (element) => element?.focus();

/**
 * Link words and shapes: pointing at one highlights the other. Words have
 * [data-shape="components/worker-2/kubelet"]; * matches anything.
 *
 * @param {Page} page
 */
function linkWordsToShapes(page) {
  const { root } = page;
  const reference = (event) => /** @type {Element} */ (event.target).closest?.('[data-shape], [data-see]');
  const on = (event) => {
    const element = reference(event);
    if (element) highlight(page, element.getAttribute('data-shape') ?? element.getAttribute('data-see'));
  };
  const off = (event) => {
    if (reference(event)) highlight(page, null);
  };
  for (const [begins, ends] of [
    ['pointerover', 'pointerout'],
    ['focusin', 'focusout'],
  ]) {
    document.addEventListener(begins, on);
    document.addEventListener(ends, off);
  }
  document.addEventListener('click', (event) => {
    const word = /** @type {Element} */ (event.target).closest('a[data-shape]');
    const pattern = word?.getAttribute('data-shape');
    if (!pattern || event.ctrlKey || event.metaKey) return;
    const things = [...root.querySelectorAll('[data-see]')].filter((each) =>
      matchesReference(pattern, each.getAttribute('data-see') ?? ''),
    );
    // The name of a component that is not in the picture leads to its reference page.
    if (things.length || word?.matches('.shape')) event.preventDefault();
    if (things.length === 1) select(page, things[0].getAttribute('data-see') ?? '', { origin: things[0] });
  });
}
