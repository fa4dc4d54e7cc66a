/**
 * Moves in time when the user drags on the timeline or presses keys. The timeline follows the pointer at
 * once; the server is asked at most ten times per second, always for the newest position.
 */
import { instantAt, instantForKey, placeOf } from '../panels/axis.js';
import * as playhead from '../state/playhead.js';
import { goTo } from './playback.js';

/** @import { Axis } from '../panels/axis.js' */
/** @import { Page } from '../state/page.js' */

const REQUEST_PERIOD = 100; // milliseconds
const NEAR = 12; // px; a click so near a turning point goes to it

/** @param {Page} page */
export function listenForScrubbing(page) {
  let requestedAt = 0,
    timer = 0;

  const request = (isLast) => {
    clearTimeout(timer);
    timer = 0;
    if (page.timeline.dragAt === null) return;
    const wait = requestedAt + REQUEST_PERIOD - performance.now();
    if (!isLast && wait > 0) {
      timer = window.setTimeout(() => request(false), wait);
      return;
    }
    requestedAt = performance.now();
    goTo(page, page.timeline.dragAt);
    page.redraw();
  };

  page.root.addEventListener('pointerdown', (event) => {
    const timeline = /** @type {Element} */ (event.target).closest?.('[data-scrub]');
    if (!timeline || event.button !== 0 || !page.mayTravel || !page.hasProjection) return;
    const axis = axisOf(timeline);
    let isDragged = false;
    const at = (moved) => {
      const x = moved.clientX - timeline.getBoundingClientRect().left;
      isDragged ||= Math.abs(moved.clientX - event.clientX) > NEAR / 3;
      return Math.min(
        Math.max((!isDragged && markedNear(timeline, axis, x)) || instantAt(axis, x), 0),
        endOf(page),
      );
    };
    const move = (moved) => {
      page.timeline.dragAt = at(moved);
      page.redraw();
      request(false);
    };
    const stop = (ended) => {
      timeline.removeEventListener('pointermove', move);
      timeline.removeEventListener('pointerup', stop);
      timeline.removeEventListener('pointercancel', stop);
      page.timeline.dragAt = ended.type === 'pointerup' ? at(ended) : page.timeline.dragAt;
      request(true);
      page.playback.seekTarget = page.timeline.dragAt;
      page.timeline.dragAt = page.timeline.dragSpan = null;
      page.redraw();
    };
    page.timeline.dragSpan = [axis.from, axis.to];
    timeline.setPointerCapture(event.pointerId);
    timeline.addEventListener('pointermove', move);
    timeline.addEventListener('pointerup', stop);
    timeline.addEventListener('pointercancel', stop);
    event.preventDefault();
    /** @type {HTMLElement} */ (/** @type {unknown} */ (timeline)).focus({ preventScroll: true });
    move(event);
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
  const end = endOf(page);
  const now = playback.seekTarget ?? Math.min(playhead.instantAt(playback.playhead, performance.now()), end);
  const at = instantForKey(event, now, end);
  if (at === null) return false;
  playback.seekTarget = at;
  page.redraw();
  goTo(page, at);
  return true;
}

/**
 * The latest instant that can be reached.
 *
 * @param {Page} page
 */
const endOf = (page) =>
  page.playback.isPast ? page.playback.end : Math.max(page.projection.at, page.playback.playhead.at);

/**
 * The instant of the command or turning point that is drawn near `x`, or null.
 *
 * @param {Element} timeline
 * @param {Axis} axis
 * @param {number} x
 */
function markedNear(timeline, axis, x) {
  const far = (at) => Math.abs(placeOf(axis, at) - x);
  const marked = [...timeline.querySelectorAll('[data-at]')].map((mark) =>
    Number(mark.getAttribute('data-at')),
  );
  return marked.filter((at) => far(at) <= NEAR).sort((one, other) => far(one) - far(other))[0] ?? null;
}

/**
 * The axis as it is drawn.
 *
 * @param {Element} timeline
 */
function axisOf(timeline) {
  const [from, to, left, right] = (timeline.getAttribute('data-axis') ?? '0 1 0 1').split(' ').map(Number);
  return { from, to, left, right };
}
