/**
 * The class bar of a learner: follows the instructor to a lesson, raises a hand, and folds into one line.
 * htmx updates its parts. The bar can be read and answered without this file.
 */
import { stage } from '../sandbox/main.js';
import { openSocket } from '../shared/heartbeat.js';
import { t } from '../shared/i18n.js';
import { areLettersOn } from '../shared/letter_keys.js';
import { readStored, store } from '../shared/storage.js';

htmx.createWebSocket = openSocket;

const LAST_FOLLOWED_STORAGE_KEY = 'k8sarch-followed'; // the last call that this browser followed
const READING_TIME = 1200; // milliseconds to read the message before the page changes

/** The call that the page shows: its name and target. */
function readNavigationRequest() {
  const element = /** @type {HTMLElement | null} */ (document.querySelector('#class-bar-lesson [data-call]'));
  return element ? { name: element.dataset.call ?? '', to: element.dataset.to ?? '' } : null;
}

let knownRequestName = readNavigationRequest()?.name ?? '';

/**
 * Follow a call. A new call moves every open page; one that existed when the page was loaded moves a browser
 * only once. Nobody is taken out of an exam.
 *
 * @param {boolean} isNew
 */
function followNavigationRequest(isNew) {
  const navigationRequest = readNavigationRequest();
  if (!navigationRequest || (!isNew && navigationRequest.name === readStored(LAST_FOLLOWED_STORAGE_KEY)))
    return;
  store(LAST_FOLLOWED_STORAGE_KEY, navigationRequest.name);
  if (location.pathname === navigationRequest.to || document.querySelector('[data-exam]')) return;
  document.getElementById('class-bar')?.classList.add('is-going');
  setTimeout(() => location.assign(navigationRequest.to), READING_TIME);
}

// The connection. htmx reconnects by itself, except after the close code with which our server drops a page.

const TRY_AGAIN_CLOSE_CODE = 4013;
const FIRST_REFUSAL_CLOSE_CODE = 4400; // this browser left the class or has too many open pages
const LOST_NOTICE_DELAY = 2000; // milliseconds without a connection before a message appears
const lostNotice = document.getElementById('class-bar-lost');
let lostTimer = 0; // id of the timeout that shows the message

document.body.addEventListener('htmx:wsClose', (event) => {
  const { event: closeEvent, socketWrapper } = event.detail;
  if (closeEvent.code >= FIRST_REFUSAL_CLOSE_CODE) return;
  if (closeEvent.code === TRY_AGAIN_CLOSE_CODE)
    setTimeout(socketWrapper.reconnect, LOST_NOTICE_DELAY * Math.random());
  lostTimer ||= setTimeout(() => toggleLostNotice(true), LOST_NOTICE_DELAY);
});
document.body.addEventListener('htmx:wsOpen', () => {
  clearTimeout(lostTimer);
  lostTimer = 0;
  toggleLostNotice(false);
});

/** @param {boolean} isLost */
function toggleLostNotice(isLost) {
  if (lostNotice) lostNotice.hidden = !isLost;
  collapseToFit();
}

// The bar has one line: its parts in order of importance, as many as fit, and a button for the rest.

const bar = document.getElementById('class-bar');
const expandButton = document.getElementById('class-bar-opener');
const isPhone = matchMedia('(max-width: 719px)');
// What the line has no room for, even of a part that it shows
const FOLDED_CONTENT = '.answer-bars';
const ROUTINE_PARTS =
  '#class-bar-lesson:not(:has([data-held-before], a)), :has(main.following) #class-bar-lesson';
const UNSHORTENED_PARTS = '.asks, .class-bar-refusal, #class-bar-message, .notice'; // parts that are never shortened

function collapseToFit() {
  if (!bar || !expandButton) return;
  const parts = [...bar.querySelectorAll('.class-bar-part:not([hidden])')];
  if (!parts.length) expandButton.setAttribute('aria-expanded', 'false');
  const isOpen = expandButton.getAttribute('aria-expanded') === 'true';
  parts.sort((one, other) => rankPart(one) - rankPart(other));
  for (const part of parts) part.classList.remove('is-cut');
  bar.classList.toggle('is-folded', !isOpen);
  bar.classList.toggle('is-measured', !isOpen);
  expandButton.hidden = !isOpen;
  expandButton.textContent = t('Show fewer');
  if (isOpen) return;
  let hiddenCount = 0;
  const hasCollapsedContent = () =>
    parts.some((part) => !part.matches('.is-cut') && part.querySelector(FOLDED_CONTENT));
  const updateExpandButton = () => {
    expandButton.hidden = !hiddenCount && !hasCollapsedContent();
    expandButton.textContent = hiddenCount ? t('{rest} more', { rest: hiddenCount }) : t('Show all');
  };
  for (
    updateExpandButton();
    hiddenCount < parts.length - 1 && (isPhone.matches || bar.scrollWidth > bar.clientWidth);
    updateExpandButton()
  )
    parts[parts.length - (hiddenCount += 1)].classList.add('is-cut');
  // A single part that is too long wraps if it has to be read or answered, and is shortened otherwise.
  if (bar.scrollWidth > bar.clientWidth && !parts[0]?.matches(UNSHORTENED_PARTS)) expandButton.hidden = false;
  bar.classList.remove('is-measured');
}

/** @param {Element} part */
function rankPart(part) {
  const selectorsByRank = [
    '.class-bar-refusal, #class-bar-lost',
    '.asks',
    '#class-bar-message',
    '#class-bar-fault',
  ];
  const rank = selectorsByRank.findIndex((selector) => part.matches(selector));
  // Where the class is matters less than the news, unless it is the reason why nothing can be done.
  const isRoutine = part.matches(ROUTINE_PARTS);
  return rank >= 0 ? rank : selectorsByRank.length + Number(isRoutine);
}

// A lesson has no room for the messages from joining, such as the personal code, below the bar.
if (document.body.matches('.lesson'))
  for (const notice of document.querySelectorAll('.notices > .notice.info')) {
    notice.classList.add('class-bar-part');
    document.getElementById('class-bar-message')?.after(notice);
  }

expandButton?.addEventListener('click', () => {
  expandButton.setAttribute('aria-expanded', String(expandButton.getAttribute('aria-expanded') !== 'true'));
  collapseToFit();
});
addEventListener('resize', collapseToFit);

followNavigationRequest(false);
// htmx sets the classes of a new part only when it settles.
for (const name of ['htmx:afterSettle', 'htmx:wsAfterMessage'])
  document.body.addEventListener(name, collapseToFit);
document.body.addEventListener('htmx:oobAfterSwap', () => {
  const name = readNavigationRequest()?.name ?? '';
  if (name === knownRequestName) return;
  knownRequestName = name;
  followNavigationRequest(true);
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
    collapseToFit();
  });
}
collapseToFit();

// Raising a hand

const handDetails = /** @type {HTMLDetailsElement | null} */ (document.getElementById('raise-hand'));

/**
 * Fill in what the hand is about and focus the text field at once, because the next key press may already be
 * text.
 *
 * @param {HTMLDetailsElement} form
 */
function prepareHandForm(form) {
  form.querySelector('[data-hand-of]')?.setAttribute('value', stage?.selectedReference ?? '');
  /** @type {HTMLElement | null} */ (form.querySelector('[name="message"]'))?.focus();
}

handDetails?.querySelector('summary')?.addEventListener('click', (event) => {
  event.preventDefault(); // the toggle event would come too late
  handDetails.open = !handDetails.open;
  if (handDetails.open) prepareHandForm(handDetails);
});
handDetails?.addEventListener('htmx:afterRequest', ({ detail }) => {
  if (!detail.successful) return;
  handDetails.querySelector('form')?.reset();
  closeHandForm();
});
document.addEventListener('keydown', (event) => {
  if (!handDetails || event.defaultPrevented) return;
  const isTyping = /** @type {Element} */ (event.target).closest?.(
    'input, textarea, select, [contenteditable]',
  );
  if (event.key !== 'h' || event.ctrlKey || event.metaKey || event.altKey || isTyping || !areLettersOn())
    return;
  event.preventDefault();
  handDetails.open = true;
  prepareHandForm(handDetails);
});

function closeHandForm() {
  if (!handDetails) return;
  handDetails.open = false;
  handDetails.querySelector('summary')?.focus();
}
