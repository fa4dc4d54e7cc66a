/**
 * The class console: the selected learner, the view (tiles, compact, table), the order of the tiles, and
 * keyboard shortcuts. The page also works without this file.
 */

import { arrange } from './order.js';

// Milliseconds without pointer movement before tiles may move, so that nobody clicks the wrong one.
const REORDER_DELAY = 1500;
const VIEWS = ['tiles', 'compact', 'table'];
const wallPart = /** @type {HTMLElement} */ (document.querySelector('.wall-part'));
const getTileLinks = () =>
  /** @type {HTMLAnchorElement[]} */ ([...document.querySelectorAll('#wall [data-learner]')]);
const getPageUrl = () => new URL(location.href);
/** @type {{ send: (message: string) => void } | null} */
let socket = null;
// Milliseconds after which a press counts as released. No release event arrives when the browser opens a
// native list.
const PRESS_TIMEOUT = 2000;
let pointerMovedAt = 0;
let pressTimer = 0; // id of the timeout that ends the press; 0 when nothing is pressed
let delayed = { socket: /** @type {WebSocket | null} */ (null), messages: /** @type {string[]} */ ([]) };
let uiState = { open: /** @type {string[]} */ ([]), focus: '' };

/* The socket: acknowledge messages and apply the order. */

document.body.addEventListener('htmx:wsOpen', ({ detail }) => {
  socket = detail.socketWrapper;
  delayed = { socket: detail.event.target, messages: [] };
  sendSelectedLearner(); // the socket's URL names the learner selected when the page was rendered
});
document.body.addEventListener('htmx:wsClose', () => (socket = null));
document.body.addEventListener('htmx:wsBeforeMessage', (event) => {
  if (!pressTimer) return void (uiState = readUiState());
  event.preventDefault();
  delayed.messages.push(event.detail.message);
});
document.body.addEventListener('htmx:wsAfterMessage', () => {
  socket?.send('{"seen":1}');
  restoreUiState(uiState);
  sortTiles();
});

// A click is lost if its element is replaced between press and release. Messages that arrive in between wait
// for the release.
document.addEventListener(
  'pointerdown',
  () => {
    clearTimeout(pressTimer);
    pressTimer = setTimeout(deliverDelayedMessages, PRESS_TIMEOUT);
  },
  true,
);
document.addEventListener('pointerup', () => void setTimeout(deliverDelayedMessages), true); // after the click event

function deliverDelayedMessages() {
  clearTimeout(pressTimer);
  pressTimer = 0;
  for (const data of delayed.messages.splice(0))
    delayed.socket?.dispatchEvent(new MessageEvent('message', { data }));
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

/** @param {{ open: string[], focus: string }} uiState */
function restoreUiState({ open, focus }) {
  for (const details of open) document.querySelector(details)?.setAttribute('open', '');
  const element = focus && document.activeElement === document.body ? document.querySelector(focus) : null;
  if (element) /** @type {HTMLElement} */ (element).focus({ preventScroll: true });
}

function sortTiles() {
  const wait = pointerMovedAt + REORDER_DELAY - performance.now();
  if (wait > 0) return void setTimeout(sortTiles, wait);
  const wall = document.getElementById('wall');
  const order = document.getElementById('wall-order')?.textContent?.trim();
  if (wall && order) arrange(wall, order.split(' '));
}

wallPart.addEventListener('pointermove', () => (pointerMovedAt = performance.now()));

// The socket may replace a part while a response to one of its controls is pending. The socket's version
// wins, because htmx would look for the target starting from a control that no longer exists.
document.body.addEventListener('htmx:beforeRequest', ({ target }) =>
  target?.addEventListener('htmx:beforeSwap', cancelSwapIfDetached),
);

/** @param {Event} event */
function cancelSwapIfDetached(event) {
  if (!(/** @type {Element} */ (event.target).isConnected))
    /** @type {HtmxRequestEvent} */ (event).detail.shouldSwap = false;
}

/* The selected learner. */

function sendSelectedLearner() {
  socket?.send(JSON.stringify({ learner: getPageUrl().searchParams.get('learner') ?? '' }));
}

/**
 * @param {string} learner The learner's id, or an empty string.
 * @param {{updatesUrl?: boolean}} [options]
 */
function selectLearner(learner, { updatesUrl = true } = {}) {
  const url = getPageUrl();
  if (learner) url.searchParams.set('learner', learner);
  else url.searchParams.delete('learner');
  if (updatesUrl) history.pushState(null, '', url);
  for (const tile of document.querySelectorAll('#wall [aria-current]')) tile.removeAttribute('aria-current');
  document.getElementById(`tile-${learner}`)?.setAttribute('aria-current', 'true');
  if (learner) showSidePanel();
  sendSelectedLearner();
}

/**
 * Scroll to the selected learner: the side panel has its own scrollbar, and on a phone it is below the tiles.
 */
function showSidePanel() {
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
  if (link.hasAttribute('data-as')) showView(/** @type {string} */ (link.getAttribute('data-as')));
  else selectLearner(link.getAttribute('data-learner') ?? '');
});
window.addEventListener('popstate', () => {
  selectLearner(getPageUrl().searchParams.get('learner') ?? '', { updatesUrl: false });
  showView(getPageUrl().searchParams.get('as') ?? VIEWS[0], { updatesUrl: false });
});

/* The view. */

/**
 * @param {string} view
 * @param {{updatesUrl?: boolean}} [options]
 */
function showView(view, { updatesUrl = true } = {}) {
  if (!VIEWS.includes(view)) return;
  wallPart.dataset.as = view;
  for (const link of wallPart.querySelectorAll('.segments a')) {
    if (link.getAttribute('data-as') === view) link.setAttribute('aria-current', 'true');
    else link.removeAttribute('aria-current');
  }
  const url = getPageUrl();
  url.searchParams.set('as', view);
  if (updatesUrl) history.replaceState(null, '', url);
}

/* Keyboard shortcuts. */

document.addEventListener('keydown', (event) => {
  const target = /** @type {HTMLElement} */ (event.target);
  if (event.key === 'Escape') return closeSidePanel();
  if (event.metaKey || event.ctrlKey || event.altKey || target.closest('input, textarea, select')) return;
  if ('123'.includes(event.key)) showView(VIEWS[Number(event.key) - 1]);
  else if (event.key === '?') document.querySelector('.keys-pop')?.toggleAttribute('open');
  else if (event.key === 'n') selectNextLearner();
  else if (event.key.startsWith('Arrow') && target.closest('#wall')) moveFocus(event, target);
});

/** Close the side panel. */
function closeSidePanel() {
  if (getPageUrl().searchParams.has('learner')) selectLearner('');
}

/** The tile after the selected one, wrapping around at the end. */
function selectNextLearner() {
  const tileLinks = getTileLinks();
  const index = tileLinks.findIndex(
    (link) => link.dataset.learner === getPageUrl().searchParams.get('learner'),
  );
  const next = tileLinks[(index + 1) % tileLinks.length];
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
  const tileLinks = getTileLinks();
  const index = tileLinks.indexOf(/** @type {HTMLAnchorElement} */ (from.closest('[data-learner]')));
  if (index < 0) return;
  const top = tileLinks[0].getBoundingClientRect().top;
  const columns = tileLinks.findIndex((link) => link.getBoundingClientRect().top > top + 4);
  const rowLength = columns < 1 ? tileLinks.length : columns;
  const steps = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: rowLength, ArrowUp: -rowLength };
  const next = tileLinks[index + (steps[/** @type {keyof typeof steps} */ (event.key)] ?? 0)];
  if (!next) return;
  event.preventDefault();
  next.focus();
}
