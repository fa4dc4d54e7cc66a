/** The console of a class: its socket, the selected learner, and the order of the tiles. */
import { closestToTarget, requireElement } from '../shared/dom.js';
import { t } from '../shared/i18n.js';
import './dialogs.js';
import { arrange } from './order.js';

// In milliseconds.
const REORDER_DELAY = 1500; // without pointer movement before tiles may move, so that nobody clicks the wrong one
const PRESS_TIMEOUT = 2000; // after which a press counts as released; a native list sends no release event
const CONTROLS = 'a, button, input';

const socketElement = requireElement('#console-socket');
const readLearner = () => new URLSearchParams(location.search).get('learner') ?? '';
let socket = /** @type {{send: (message: string) => void} | null} */ (null);
let delayed = { socket: /** @type {WebSocket | null} */ (null), messages: /** @type {string[]} */ ([]) };
let pressTimer = 0; // 0 while nothing is pressed
let pointerMovedAt = 0;
let restoreFocus = () => {};

socketElement.addEventListener('htmx:wsOpen', ({ detail }) => {
  socket = detail.socketWrapper;
  delayed = { socket: detail.event.target, messages: [] };
  sendLearner(); // the socket's URL names the one who was selected when the page was rendered
});
socketElement.addEventListener('htmx:wsClose', () => (socket = null));
socketElement.addEventListener('htmx:wsBeforeMessage', (event) => {
  if (!pressTimer) return void (restoreFocus = rememberFocus());
  event.preventDefault();
  delayed.messages.push(event.detail.message);
});
socketElement.addEventListener('htmx:wsAfterMessage', () => {
  socket?.send('{"seen":1}');
  restoreFocus();
  sortTiles();
});

// A click is lost if its element is replaced between press and release, so messages wait for the release.
document.addEventListener('pointerdown', () => {
  clearTimeout(pressTimer);
  pressTimer = setTimeout(deliverDelayedMessages, PRESS_TIMEOUT);
});
document.addEventListener('pointerup', () => void setTimeout(deliverDelayedMessages)); // after the click

function deliverDelayedMessages() {
  clearTimeout(pressTimer);
  pressTimer = 0;
  for (const data of delayed.messages.splice(0))
    delayed.socket?.dispatchEvent(new MessageEvent('message', { data }));
}

/** Return a function that focuses the same control again, after its part or tile was replaced. */
function rememberFocus() {
  const focused = document.activeElement;
  const part = focused?.closest('.tile, .console-card[id]');
  const index = part && focused ? [...part.querySelectorAll(CONTROLS)].indexOf(focused) : -1;
  return () => {
    const control = document.getElementById(part?.id ?? '')?.querySelectorAll(CONTROLS)[index];
    if (!part?.isConnected && control instanceof HTMLElement) control.focus({ preventScroll: true });
  };
}

function sortTiles() {
  const wait = pointerMovedAt + REORDER_DELAY - performance.now();
  if (wait > 0) return void setTimeout(sortTiles, wait);
  const wall = document.getElementById('wall');
  const order = document.getElementById('wall-order')?.textContent.trim();
  if (wall && order) arrange(wall, order.split(' '));
}

document
  .querySelector('.wall-area')
  ?.addEventListener('pointermove', () => (pointerMovedAt = performance.now()));

for (const name of /** @type {const} */ (['htmx:responseError', 'htmx:sendError']))
  document.body.addEventListener(name, ({ detail }) => {
    detail.target.textContent = t('The server did not do this. Try again.');
  });

function sendLearner() {
  socket?.send(JSON.stringify({ learner: readLearner() }));
}

document.addEventListener('click', (event) => {
  if (closestToTarget(event, '.console-status a')) {
    event.preventDefault(); // in a lecture, the address names the step
    requireElement('#console-hands').scrollIntoView({ block: 'nearest' });
  }
  const link = closestToTarget(event, 'a[data-learner]');
  if (!link || event.metaKey || event.ctrlKey || event.shiftKey || !socket) return;
  event.preventDefault();
  history.replaceState(null, '', link.getAttribute('href'));
  sendLearner();
  requireElement('.console-cards').scrollTo(0, 0);
  requireElement('.console-side').scrollIntoView({ block: 'nearest' }); // on a phone, it is below the tiles
});
