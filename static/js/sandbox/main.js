/**
 * Starts the stage of the page, and connects its modules: socket → projection → scene → page, and gestures →
 * socket. Other scripts of the page import `stage` from here.
 */
import { t } from '../shared/i18n.js';
import { prefersReducedMotion } from '../shared/motion.js';
import { toggleConsequences } from './actions/causes.js';
import { askWhy } from './actions/selection.js';
import { Stage } from './api.js';
import { drawComparison } from './compare/comparison.js';
import { drawDepth, followHistory, receiveView } from './components/depth.js';
import { sendDetailLevel } from './connection/detail_level.js';
import { receive } from './connection/receive.js';
import { connect as connectSocket } from './connection/socket.js';
import { followDeepLink, parseDeepLink } from './input/deep_link.js';
import { listenForResizing } from './input/divider.js';
import { ensureTabStop, restoreFocus } from './input/focus.js';
import { listenForGestures } from './input/gestures.js';
import { listenForScrubbing } from './input/scrub.js';
import { drawPanels } from './panels/index.js';
import { findClock } from './panels/tracks.js';
import { showToast } from './state/toast.js';
import { setClock } from './projection/instants.js';
import { setLetterWidths } from './scenes/kit/text.js';
import { drawRole } from './role/loader.js';
import { measureLetters } from './stage/letter_widths.js';
import { animateMessages } from './stage/messages.js';
import { clearStage, drawStage } from './stage/stage.js';
import { chooseInterval } from './state/pacing.js';
import { Page } from './state/page.js';
import { instantAt } from './state/playhead.js';

/** @import { Effects } from './connection/receive.js' */
/** @import { Connect } from './connection/socket.js' */
/** @import { Size } from './scenes/kit/boxes.js' */

/** Milliseconds between two drawings. state/pacing.js has the usual ones. */
const REDRAW_INTERVAL = { disconnected: 250, reducedMotion: 1000 };
const MEASURED_PARTS = ['viewport', 'timers', 'timeline']; // their size decides what is drawn

/** @param {HTMLElement} root */
function createStage(root) {
  const page = new Page(root);
  if (page.isStill) {
    import('./connection/moment_source.js').then(({ connect }) => startStage(page, connect));
  } else if (document.querySelector('[data-read-only]')) {
    const notice = page.part('waiting');
    notice.textContent = t('Clusters cannot start while the server disk is full. Reload the page later.');
    notice.hidden = false;
  } else {
    startStage(page, connectSocket);
  }
  const stage = new Stage(page);
  Object.assign(root, { stage }); // for the browser's console and for tests
  return stage;
}

/**
 * @param {Page} page
 * @param {Connect} connect Connects to a socket, or to a saved moment.
 */
function startStage(page, connect) {
  openConnection(page, connect);
  if (!page.isStill) followHistory(page);
  listenForGestures(page);
  listenForScrubbing(page);
  listenForResizing(page);
  selectInitialThing(page);
  startDrawing(page);
}

/**
 * @param {Page} page
 * @param {Connect} connect
 */
function openConnection(page, connect) {
  const { connection, root } = page;
  /** @type {Effects} */
  const effects = {
    animateMessages: (messages) => animateMessages(page, messages),
    showError: (text) => showToast(page, text, { isError: true }),
    toggleConsequences: () => toggleConsequences(page),
    showComponentView: (message) => receiveView(page, message),
    showMoment: (message) => import('./panels/moment.js').then((moment) => moment.open(message)),
  };
  page.send = connect(root.dataset.still ?? root.dataset.socket ?? '', {
    hello: () => ({
      do: 'hello',
      since: page.hasProjection ? page.projection.number : null,
      stream: connection.stream,
      printed: page.terminal.lastPrint,
    }),
    onMessage: (message) => receive(page, message, effects),
    onStatus(status) {
      Object.assign(connection, status);
      if (!status.isOpen) page.answers.abandon();
      page.redraw();
    },
  });
  // A visitor's first sandbox is created by its socket, and only then has an address.
  if (location.pathname === '/sandbox/')
    page.events.on('projection', () => history.replaceState(history.state, '', page.sandboxUrl), {
      once: true,
    });
  document.addEventListener('visibilitychange', () => sendDetailLevel(page));
}

/**
 * When the first projection arrives, select what the URL names.
 *
 * @param {Page} page
 */
function selectInitialThing(page) {
  const linkedReference = decodeURIComponent(location.hash).split('#see=')[1]; // from a link in a drawing
  const deepLink = page.isStill ? null : parseDeepLink(location.search);
  if (linkedReference) page.events.on('projection', () => askWhy(page, linkedReference), { once: true });
  if (deepLink) followDeepLink(page, deepLink);
}

/**
 * Draw the page now, and whenever `page.redraw` asks for it. While no drawing is due, no frames run.
 *
 * @param {Page} page
 */
function startDrawing(page) {
  const { connection, playback, root } = page;
  const sizes = observeSizes(page);
  // These are times of `performance.now()`.
  let drawnAt = 0;
  let dueAt = Infinity;
  let timer = 0;

  /** @param {number} wall The latest time for the next drawing. */
  function scheduleDrawing(wall) {
    if (wall >= dueAt) return;
    dueAt = wall;
    clearTimeout(timer);
    timer = window.setTimeout(() => {
      dueAt = -Infinity; // a hidden page has its next frame only when it is visible again
      requestAnimationFrame(onAnimationFrame);
    }, wall - performance.now());
  }

  /** @param {number} wall */
  function onAnimationFrame(wall) {
    dueAt = Infinity;
    drawnAt = wall;
    drawPage(page, wall, sizes);
    if (!playback.playhead.paused)
      page.redraw(prefersReducedMotion() ? wall + REDRAW_INTERVAL.reducedMotion : 0, 'clock');
    if (!connection.isOpen) scheduleDrawing(wall + REDRAW_INTERVAL.disconnected);
    for (const expiry of [connection.caughtUp.until, page.toast?.until, playback.confirmUntil])
      if (expiry) scheduleDrawing(expiry + 1);
  }

  page.redraw = (wall = 0, cause = 'user') =>
    scheduleDrawing(Math.max(wall, drawnAt + chooseInterval(page, cause)));
  root.addEventListener('toggle', () => page.redraw(), { capture: true });
  new ResizeObserver(() => page.redraw()).observe(root);
  setLetterWidths(measureLetters(root));
  document.fonts.load('1em Inter').then(() => {
    setLetterWidths(measureLetters(root));
    page.redraw();
  });
  page.redraw();
}

/**
 * Return the sizes of the measured parts, and keep them up to date. Reading a size while drawing would
 * compute the layout once more.
 *
 * @param {Page} page
 */
function observeSizes(page) {
  /** @type {Record<string, Size>} */
  const sizes = {};
  for (const name of MEASURED_PARTS) {
    const part = page.part(name);
    const measure = () => {
      sizes[name] = { width: part.clientWidth, height: part.clientHeight };
      page.redraw();
    };
    measure();
    new ResizeObserver(measure).observe(part);
  }
  return sizes;
}

/**
 * @param {Page} page
 * @param {number} wall
 * @param {Record<string, Size>} sizes
 */
function drawPage(page, wall, sizes) {
  const { playback, root } = page;
  if (wall > playback.confirmUntil) playback.confirmUntil = 0;
  const now = instantAt(playback.playhead, wall);
  setClock(findClock(page, now));
  if (drawComparison(page, now)) {
    clearStage(page);
  } else {
    drawRole(page);
    drawStage(page, now, sizes.viewport);
  }
  if (page.hasProjection) ensureTabStop(root);
  drawDepth(page);
  sendDetailLevel(page);
  drawPanels(page, wall, now, sizes);
  restoreFocus(root);
  page.events.emit('drawn', null);
}

const stageElement = document.querySelector('[data-stage]');

/** The cluster on this page, or null if it has none. */
export const stage = stageElement instanceof HTMLElement ? createStage(stageElement) : null;
