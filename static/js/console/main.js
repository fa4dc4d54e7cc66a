/**
 * The class console: the selected learner, the view (tiles, compact, table), the order of the tiles, and
 * keyboard shortcuts. The page also works without this file.
 */

import { arrange } from './order.js';

// Milliseconds without pointer movement before tiles may move, so that nobody clicks the wrong one.
const REORDER_DELAY = 1500;
const SHAPES = ['tiles', 'compact', 'table'];
const part = /** @type {HTMLElement} */ (document.querySelector('.wall-part'));
const links = () =>
  /** @type {HTMLAnchorElement[]} */ ([...document.querySelectorAll('#wall [data-learner]')]);
const address = () => new URL(location.href);
/** @type {{ send: (message: string) => void } | null} */
let socket = null;
// Milliseconds after which a press counts as released. No release event arrives when the browser opens a
// native list.
const PRESS = 2000;
let moved = 0;
let pressed = 0; // id of the timeout that ends the press; 0 when nothing is pressed
let late = { line: /** @type {WebSocket | null} */ (null), messages: /** @type {string[]} */ ([]) };
let held = { open: /** @type {string[]} */ ([]), focus: '' };

/* The socket: acknowledge messages and apply the order. */

document.body.addEventListener('htmx:wsOpen', (event) => {
  const { detail } = /** @type {CustomEvent} */ (event);
  socket = detail.socketWrapper;
  late = { line: detail.event.target, messages: [] };
  sendSelectedLearner(); // the socket's URL names the learner selected when the page was rendered
});
document.body.addEventListener('htmx:wsClose', () => (socket = null));
document.body.addEventListener('htmx:wsBeforeMessage', (event) => {
  if (!pressed) return void (held = readUiState());
  event.preventDefault();
  late.messages.push(/** @type {CustomEvent} */ (event).detail.message);
});
document.body.addEventListener('htmx:wsAfterMessage', () => {
  socket?.send('{"seen":1}');
  restoreUiState(held);
  sortTiles();
});

// A click is lost if its element is replaced between press and release. Messages that arrive in between wait
// for the release.
document.addEventListener(
  'pointerdown',
  () => {
    clearTimeout(pressed);
    pressed = setTimeout(release, PRESS);
  },
  true,
);
document.addEventListener('pointerup', () => void setTimeout(release), true); // after the click event

function release() {
  clearTimeout(pressed);
  pressed = 0;
  for (const data of late.messages.splice(0)) late.line?.dispatchEvent(new MessageEvent('message', { data }));
}

/** State that is lost when a part is replaced: open <details> and the focus. */
function readUiState() {
  const focused = document.activeElement?.closest('[data-learner], [id]');
  return {
    open: [...document.querySelectorAll('details[open][id]')].map((details) => `#${details.id}`),
    focus: focused?.matches('[data-learner]')
      ? `[data-learner="${focused.getAttribute('data-learner')}"]`
      : '',
  };
}

/** @param {{ open: string[], focus: string }} held */
function restoreUiState({ open, focus }) {
  for (const details of open) document.querySelector(details)?.setAttribute('open', '');
  const element = focus && document.activeElement === document.body ? document.querySelector(focus) : null;
  if (element) /** @type {HTMLElement} */ (element).focus({ preventScroll: true });
}

function sortTiles() {
  const wait = moved + REORDER_DELAY - performance.now();
  if (wait > 0) return void setTimeout(sortTiles, wait);
  const wall = document.getElementById('wall');
  const order = document.getElementById('wall-order')?.textContent?.trim();
  if (wall && order) arrange(wall, order.split(' '));
}

part.addEventListener('pointermove', () => (moved = performance.now()));

// The socket may replace a part while a response to one of its controls is pending. The socket's version
// wins, because htmx would look for the target starting from a control that no longer exists.
document.body.addEventListener('htmx:beforeRequest', ({ target }) =>
  target?.addEventListener('htmx:beforeSwap', unlessGone),
);

/** @param {Event} event */
function unlessGone(event) {
  if (!(/** @type {Element} */ (event.target).isConnected))
    /** @type {CustomEvent} */ (event).detail.shouldSwap = false;
}

/* The selected learner. */

function sendSelectedLearner() {
  socket?.send(JSON.stringify({ learner: address().searchParams.get('learner') ?? '' }));
}

/**
 * @param {string} learner The learner's id, or an empty string.
 * @param {boolean} [again] Whether the URL is already up to date.
 */
function selectLearner(learner, again = false) {
  const url = address();
  if (learner) url.searchParams.set('learner', learner);
  else url.searchParams.delete('learner');
  if (!again) history.pushState(null, '', url);
  for (const tile of document.querySelectorAll('#wall [aria-current]')) tile.removeAttribute('aria-current');
  document.getElementById(`tile-${learner}`)?.setAttribute('aria-current', 'true');
  if (learner) showSide();
  sendSelectedLearner();
}

/**
 * Scroll to the selected learner: the side panel has its own scrollbar, and on a phone it is below the tiles.
 */
function showSide() {
  const side = document.querySelector('.wall-side');
  for (const column of [side, side?.querySelector('.side-column')]) column?.scrollTo(0, 0);
  side?.scrollIntoView();
}

document.addEventListener('click', (event) => {
  const link = /** @type {Element} */ (event.target).closest(
    'a[data-learner], a[data-nobody], .segments a[data-as]',
  );
  if (!link || event.metaKey || event.ctrlKey || event.shiftKey || !socket) return;
  event.preventDefault();
  if (link.hasAttribute('data-as')) show(/** @type {string} */ (link.getAttribute('data-as')));
  else selectLearner(link.getAttribute('data-learner') ?? '');
});
window.addEventListener('popstate', () => {
  selectLearner(address().searchParams.get('learner') ?? '', true);
  show(address().searchParams.get('as') ?? SHAPES[0], true);
});

/* The view. */

/**
 * @param {string} shape
 * @param {boolean} [again]
 */
function show(shape, again = false) {
  if (!SHAPES.includes(shape)) return;
  part.dataset.as = shape;
  for (const link of part.querySelectorAll('.segments a')) {
    if (link.getAttribute('data-as') === shape) link.setAttribute('aria-current', 'true');
    else link.removeAttribute('aria-current');
  }
  const url = address();
  url.searchParams.set('as', shape);
  if (!again) history.replaceState(null, '', url);
}

/* Keyboard shortcuts. */

document.addEventListener('keydown', (event) => {
  const target = /** @type {HTMLElement} */ (event.target);
  if (event.key === 'Escape') return escape();
  if (event.metaKey || event.ctrlKey || event.altKey || target.closest('input, textarea, select')) return;
  if ('123'.includes(event.key)) show(SHAPES[Number(event.key) - 1]);
  else if (event.key === '?') document.querySelector('.keys-pop')?.toggleAttribute('open');
  else if (event.key === 'n') nextInNeed();
  else if (event.key.startsWith('Arrow') && target.closest('#wall')) moveFocus(event, target);
});

/** Close the side panel. */
function escape() {
  if (address().searchParams.has('learner')) selectLearner('');
}

/** The tile after the selected one, wrapping around at the end. */
function nextInNeed() {
  const all = links();
  const index = all.findIndex((link) => link.dataset.learner === address().searchParams.get('learner'));
  const next = all[(index + 1) % all.length];
  if (!next) return;
  next.focus();
  selectLearner(/** @type {string} */ (next.dataset.learner));
}

/**
 * Focus the next tile in that direction.
 *
 * @param {KeyboardEvent} event
 * @param {HTMLElement} from
 */
function moveFocus(event, from) {
  const all = links();
  const index = all.indexOf(/** @type {HTMLAnchorElement} */ (from.closest('[data-learner]')));
  if (index < 0) return;
  const top = all[0].getBoundingClientRect().top;
  const columns = all.findIndex((link) => link.getBoundingClientRect().top > top + 4);
  const across = columns < 1 ? all.length : columns;
  const steps = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: across, ArrowUp: -across };
  const next = all[index + (steps[/** @type {keyof typeof steps} */ (event.key)] ?? 0)];
  if (!next) return;
  event.preventDefault();
  next.focus();
}
