/**
 * Moves in time when the user drags on the timeline or presses keys. The timeline follows the pointer at
 * once; the server is asked at most ten times per second, always for the newest position.
 */
import { closestToTarget } from '../../shared/dom.js';
import { instantAt, instantForKey, positionOf } from '../panels/axis.js';
import { goTo } from '../requests/go.js';
import * as playhead from '../state/playhead.js';

/** @import { Axis } from '../panels/axis.js' */
/** @import { Page } from '../state/page.js' */

const REQUEST_PERIOD = 100; // milliseconds
const SNAP_DISTANCE = 12; // px; a click so near a turning point goes to it

/** @param {Page} page */
export function listenForScrubbing(page) {
  let requestedAt = 0,
    timer = 0;

  const requestNow = () => {
    clearTimeout(timer);
    if (page.timeline.dragAt === null) return;
    requestedAt = performance.now();
    goTo(page, page.timeline.dragAt);
    page.redraw();
  };
  const requestSoon = () => {
    clearTimeout(timer);
    const delay = requestedAt + REQUEST_PERIOD - performance.now();
    if (delay > 0) timer = window.setTimeout(requestSoon, delay);
    else requestNow();
  };

  page.root.addEventListener('pointerdown', (event) => {
    const timeline = closestToTarget(event, '[data-scrub]');
    if (!timeline || event.button !== 0 || !page.mayTravel || !page.hasProjection) return;
    const axis = readAxis(timeline);
    let isDragged = false;
    const drag = new AbortController();
    /** @param {PointerEvent} pointer */
    const instantUnder = ({ clientX }) => {
      const x = clientX - timeline.getBoundingClientRect().left;
      isDragged ||= Math.abs(clientX - event.clientX) > SNAP_DISTANCE / 3;
      const at = (!isDragged && findMarkNear(timeline, axis, x)) || instantAt(axis, x);
      return Math.min(Math.max(at, 0), getLatestInstant(page));
    };
    /** @param {PointerEvent} pointer */
    const onMove = (pointer) => {
      page.timeline.dragAt = instantUnder(pointer);
      page.redraw();
      requestSoon();
    };
    /** @param {PointerEvent} pointer */
    const onEnd = (pointer) => {
      drag.abort();
      if (pointer.type === 'pointerup') page.timeline.dragAt = instantUnder(pointer);
      requestNow();
      page.timeline.dragAt = null;
      page.timeline.dragSpan = null;
      page.redraw();
    };
    page.timeline.dragSpan = [axis.from, axis.to];
    timeline.setPointerCapture(event.pointerId);
    // The timeline has captured the pointer, and its events bubble.
    page.root.addEventListener('pointermove', onMove, { signal: drag.signal });
    page.root.addEventListener('pointerup', onEnd, { signal: drag.signal });
    page.root.addEventListener('pointercancel', onEnd, { signal: drag.signal });
    event.preventDefault();
    timeline.focus({ preventScroll: true });
    onMove(event);
  });
}

/**
 * Handle a key on the dock that moves in time.
 *
 * @param {Page} page
 * @param {KeyboardEvent} event
 * @returns {boolean} Whether it was handled.
 */
export function scrubWithKey(page, event) {
  if (!page.mayTravel || !page.hasProjection) return false;
  const { playback } = page;
  const end = getLatestInstant(page);
  const now = playback.seekTarget ?? Math.min(playhead.instantAt(playback.playhead, performance.now()), end);
  const at = instantForKey(event, now, end);
  if (at === null) return false;
  goTo(page, at);
  return true;
}

/**
 * The latest instant that can be reached.
 *
 * @param {Page} page
 */
const getLatestInstant = (page) =>
  page.playback.isPast ? page.playback.end : Math.max(page.projection.at, page.playback.playhead.at);

/**
 * The instant of the command or turning point that is drawn near `x`, or null.
 *
 * @param {Element} timeline
 * @param {Axis} axis
 * @param {number} x
 */
function findMarkNear(timeline, axis, x) {
  /** @param {number} at */
  const distanceTo = (at) => Math.abs(positionOf(axis, at) - x);
  const markedInstants = [...timeline.querySelectorAll('[data-at]')].map((mark) =>
    Number(mark.getAttribute('data-at')),
  );
  return (
    markedInstants
      .filter((at) => distanceTo(at) <= SNAP_DISTANCE)
      .sort((one, other) => distanceTo(one) - distanceTo(other))[0] ?? null
  );
}

/**
 * The axis as it is drawn.
 *
 * @param {Element} timeline
 */
function readAxis(timeline) {
  const [from, to, left, right] = (timeline.getAttribute('data-axis') ?? '0 1 0 1').split(' ').map(Number);
  return { from, to, left, right };
}
