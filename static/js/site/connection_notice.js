/**
 * Keeps the console and the projector current: tells when the connection is lost, and loads the page again when
 * the class needs another layout.
 */

import { openSocket } from '../shared/heartbeat.js';
import { t } from '../shared/i18n.js';

htmx.createWebSocket = openSocket;

const findNotice = () => document.querySelector('[data-connection-state]');

// Close codes after which htmx does not reconnect. A new page shows what the user may see now.
const TRY_AGAIN_CLOSE_CODE = 4013; // the page was silent for too long, or the user's rights changed
const GONE_CLOSE_CODE = 4404; // the class ended, or the user no longer teaches it

document.body.addEventListener('htmx:wsClose', (event) => {
  const { code, target } = event.detail.event;
  if (code === TRY_AGAIN_CLOSE_CODE || code === GONE_CLOSE_CODE) return location.reload();
  if (document.body.classList.contains('is-stale')) return; // another attempt failed
  const lastMessageDate = new Date(Date.now() - performance.now() + target.heardAt);
  const time = lastMessageDate.toLocaleTimeString(document.documentElement.lang, { hourCycle: 'h23' });
  showNotice(t('Connection lost. This page shows how things were at {time}. Trying again.', { time }));
});
document.body.addEventListener('htmx:wsOpen', () => showNotice(''));

// A stage is set up only when its page loads.
const loadedLayout = document.querySelector('[data-layout]')?.getAttribute('data-layout');
let layout = loadedLayout;
let isLeaving = false; // loading again would cancel the form that has changed the layout
addEventListener('beforeunload', () => (isLeaving = true));
document.body.addEventListener('htmx:wsBeforeMessage', (event) => {
  layout = /<[^<>]* data-layout="([^"]*)"/.exec(event.detail.message)?.[1] ?? layout;
  if (layout === loadedLayout) return;
  event.preventDefault(); // this page has no place for the parts of another layout
  if (!isLeaving) location.reload();
});

/** @param {string} text */
function showNotice(text) {
  document.body.classList.toggle('is-stale', text !== '');
  const notice = findNotice();
  if (notice) notice.textContent = text;
}
