/**
 * The class bar of a learner: follows the instructor to a lesson, raises a hand, and folds into one line.
 * htmx updates its parts. The bar can be read and answered without this file.
 */
import { areLettersOn } from '../sandbox/actions/keymap.js';
import { openSocket } from '../sandbox/connection/heartbeat.js';
import { stage } from '../sandbox/main.js';
import { readStored, store } from '../sandbox/state/storage.js';
import { t } from '../sandbox/i18n.js';

htmx.createWebSocket = openSocket;

const FOLLOWED = 'k8sarch-followed'; // the last call that this browser followed
const READING_TIME = 1200; // milliseconds to read the message before the page changes

/** The call that the page shows: its name and target. */
function readShownCall() {
  const element = /** @type {HTMLElement | null} */ (document.querySelector('#class-bar-pace [data-call]'));
  return element ? { name: element.dataset.call ?? '', to: element.dataset.to ?? '' } : null;
}

let knownCall = readShownCall()?.name ?? '';

/**
 * Follow a call. A new call moves every open page; one that existed when the page was loaded moves a browser
 * only once. Nobody is taken out of an exam.
 *
 * @param {boolean} isNew
 */
function followCall(isNew) {
  const call = readShownCall();
  if (!call || (!isNew && call.name === readStored(FOLLOWED))) return;
  store(FOLLOWED, call.name);
  if (location.pathname === call.to || document.querySelector('[data-exam]')) return;
  document.getElementById('class-bar')?.classList.add('is-going');
  setTimeout(() => location.assign(call.to), READING_TIME);
}

// The connection. htmx reconnects by itself, except after the close code with which our server drops a page.

const TRY_AGAIN = 4013;
const REFUSED_FROM = 4400; // this browser left the class or has too many open pages
const LOST_NOTICE_DELAY = 2000; // milliseconds without a connection before a message appears
const lostNotice = document.getElementById('class-bar-lost');
let lostTimer = 0; // id of the timeout that shows the message

document.body.addEventListener('htmx:wsClose', (event) => {
  const { event: closed, socketWrapper } = event.detail;
  if (closed.code >= REFUSED_FROM) return;
  if (closed.code === TRY_AGAIN) setTimeout(socketWrapper.reconnect, LOST_NOTICE_DELAY * Math.random());
  lostTimer ||= setTimeout(() => showLost(true), LOST_NOTICE_DELAY);
});
document.body.addEventListener('htmx:wsOpen', () => {
  clearTimeout(lostTimer);
  lostTimer = 0;
  showLost(false);
});

/** @param {boolean} isLost */
function showLost(isLost) {
  if (lostNotice) lostNotice.hidden = !isLost;
  fold();
}

// The bar has one line: its parts in order of importance, as many as fit, and a button for the rest.

const bar = document.getElementById('class-bar');
const opener = document.getElementById('class-bar-opener');
const isPhone = matchMedia('(max-width: 719px)');
// What the line has no room for, even of a part that it shows
const FOLDED_CONTENT = 'details, .answer-bars';
const UNSHORTENED_PARTS = '.asks, .class-bar-refusal, #class-bar-message, .notice'; // parts that are never shortened

function fold() {
  if (!bar || !opener) return;
  const parts = [...bar.querySelectorAll('.class-bar-part:not([hidden])')];
  if (!parts.length) opener.setAttribute('aria-expanded', 'false');
  const isOpen = opener.getAttribute('aria-expanded') === 'true';
  parts.sort((one, other) => rankPart(one) - rankPart(other));
  for (const part of parts) part.classList.remove('is-cut');
  bar.classList.toggle('is-folded', !isOpen);
  bar.classList.toggle('is-measured', !isOpen);
  opener.hidden = !isOpen;
  opener.textContent = t('Show fewer');
  if (isOpen) return;
  let cutCount = 0;
  const hasFolded = () =>
    parts.some((part) => !part.matches('.is-cut') && part.querySelector(FOLDED_CONTENT));
  const updateOpener = () => {
    opener.hidden = !cutCount && !hasFolded();
    opener.textContent = cutCount ? t('{rest} more', { rest: cutCount }) : t('Show all');
  };
  for (
    updateOpener();
    cutCount < parts.length - 1 && (isPhone.matches || bar.scrollWidth > bar.clientWidth);
    updateOpener()
  )
    parts[parts.length - (cutCount += 1)].classList.add('is-cut');
  // A single part that is too long wraps if it has to be read or answered, and is shortened otherwise.
  if (bar.scrollWidth > bar.clientWidth && !parts[0]?.matches(UNSHORTENED_PARTS)) opener.hidden = false;
  bar.classList.remove('is-measured');
}

/** @param {Element} part */
function rankPart(part) {
  const selectorsByRank = [
    '.class-bar-refusal, #class-bar-lost',
    '.asks',
    '#class-bar-message, #class-bar-spotlight',
    '#class-bar-board:has(details), #class-bar-fault',
  ];
  const rank = selectorsByRank.findIndex((selector) => part.matches(selector));
  // Who controls the clock matters less than the news, unless it is the reason why nothing can be done.
  const isRoutine = part.matches('#class-bar-pace:not(:has([data-held-before], a)), #class-bar-hand');
  return rank >= 0 ? rank : selectorsByRank.length + Number(isRoutine);
}

// A lesson has no room for the messages from joining, such as the personal code, below the bar.
if (document.body.matches('.lesson'))
  for (const notice of document.querySelectorAll('.notices > .notice.info')) {
    notice.classList.add('class-bar-part');
    document.getElementById('class-bar-message')?.after(notice);
  }

opener?.addEventListener('click', () => {
  opener.setAttribute('aria-expanded', String(opener.getAttribute('aria-expanded') !== 'true'));
  fold();
});
addEventListener('resize', fold);

// Buttons of a lesson that go to an instant would be refused while the instructor controls the clock.

const story = document.getElementById('story');
if (story && stage) {
  const { root } = stage;
  const observer = new MutationObserver(() => {
    for (const button of story.querySelectorAll('button[data-go]'))
      button.toggleAttribute('disabled', root.matches('.is-held'));
  });
  observer.observe(story, { childList: true, subtree: true });
  observer.observe(root, { attributeFilter: ['class'] });
}

followCall(false);
// htmx sets the classes of a new part only when it settles.
for (const name of ['htmx:afterSettle', 'htmx:wsAfterMessage']) document.body.addEventListener(name, fold);
document.body.addEventListener('htmx:oobAfterSwap', () => {
  const name = readShownCall()?.name ?? '';
  if (name === knownCall) return;
  knownCall = name;
  followCall(true);
});

// The socket may replace a part while a response to its form is pending. The socket's version wins: it gets
// every answer, and htmx would look for the target starting from a form that no longer exists.
bar?.addEventListener('htmx:beforeRequest', ({ target }) =>
  target?.addEventListener('htmx:beforeSwap', cancelSwapIfDetached),
);

/** @param {Event} event */
function cancelSwapIfDetached(event) {
  if (!(/** @type {Element} */ (event.target).isConnected))
    /** @type {HtmxRequestEvent} */ (event).detail.shouldSwap = false;
}

// Messages from joining, such as the personal code, stay until they are closed.

for (const button of document.querySelectorAll('[data-close-notice]')) {
  button.removeAttribute('hidden');
  button.addEventListener('click', () => {
    button.closest('.notice')?.remove();
    fold();
  });
}
fold();

// Raising a hand

const hand = /** @type {HTMLDetailsElement | null} */ (document.getElementById('raise-hand'));

/**
 * Fill in what the hand is about and focus the text field at once, because the next key press may already be
 * text.
 *
 * @param {HTMLDetailsElement} form
 */
function prepareHandForm(form) {
  const subject = { sandbox: stage?.sandboxId ?? '', of: stage?.selectedReference ?? '' };
  for (const [name, value] of Object.entries(subject))
    form.querySelector(`[data-hand-${name}]`)?.setAttribute('value', value);
  /** @type {HTMLElement | null} */ (form.querySelector('[name="message"]'))?.focus();
}

hand?.querySelector('summary')?.addEventListener('click', (event) => {
  event.preventDefault(); // the toggle event would come too late
  hand.open = !hand.open;
  if (hand.open) prepareHandForm(hand);
});
hand?.addEventListener('htmx:afterRequest', ({ detail }) => {
  if (!detail.successful) return;
  hand.querySelector('form')?.reset();
  closeHandForm();
});
document.addEventListener('keydown', (event) => {
  if (!hand || event.defaultPrevented) return;
  const isTyping = /** @type {Element} */ (event.target).closest?.(
    'input, textarea, select, [contenteditable]',
  );
  if (event.key !== 'h' || event.ctrlKey || event.metaKey || event.altKey || isTyping || !areLettersOn())
    return;
  event.preventDefault();
  hand.open = true;
  prepareHandForm(hand);
});

function closeHandForm() {
  if (!hand) return;
  hand.open = false;
  hand.querySelector('summary')?.focus();
}
