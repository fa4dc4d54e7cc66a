/** Moves in time when the user drags on the timeline or presses keys. The timeline follows the pointer at once; the server is asked at most
 * ten times per second, always for the newest position. */
import { mayTravel } from '../state/page.js';
import { instantAt, placeOf } from '../panels/axis.js';

const ASK_PERIOD = 100; // milliseconds
const NEAR = 12; // px; a click so near a turning point goes to it

/** @param {HTMLElement} root @param {import('../state/page.js').Page} page @param {(at: number) => void} go */
export function listenForScrubbing(root, page, go) {
  let asked = 0,
    waiting = 0;

  const ask = (isLast) => {
    clearTimeout(waiting);
    waiting = 0;
    if (page.scrub === null) return;
    const wait = asked + ASK_PERIOD - performance.now();
    if (!isLast && wait > 0) {
      waiting = window.setTimeout(() => ask(false), wait);
      return;
    }
    asked = performance.now();
    go(page.scrub);
  };

  root.addEventListener('pointerdown', (event) => {
    const timeline = /** @type {Element} */ (event.target).closest?.('[data-scrub]');
    if (!timeline || event.button !== 0 || !mayTravel(page) || !page.hasProjection) return;
    if (/** @type {Element} */ (event.target).closest('[data-future]')) return;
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
      page.scrub = at(moved);
      page.redraw();
      ask(false);
    };
    const stop = (ended) => {
      timeline.removeEventListener('pointermove', move);
      timeline.removeEventListener('pointerup', stop);
      timeline.removeEventListener('pointercancel', stop);
      page.scrub = ended.type === 'pointerup' ? at(ended) : page.scrub;
      ask(true);
      page.seek = page.scrub;
      page.scrub = page.held = null;
      page.redraw();
    };
    page.held = [axis.from, axis.to];
    timeline.setPointerCapture(event.pointerId);
    timeline.addEventListener('pointermove', move);
    timeline.addEventListener('pointerup', stop);
    timeline.addEventListener('pointercancel', stop);
    event.preventDefault();
    /** @type {HTMLElement} */ (/** @type {unknown} */ (timeline)).focus({ preventScroll: true });
    move(event);
  });
}

/** The latest instant that can be reached. @param {import('../state/page.js').Page} page */
export const endOf = (page) => (page.past ? page.end : Math.max(page.projection.at, page.head.at));

/** The instant of the command or turning point that is drawn near `x`, or null. @param {Element} timeline @param {import('../panels/axis.js').Axis} axis @param {number} x */
function markedNear(timeline, axis, x) {
  const far = (at) => Math.abs(placeOf(axis, at) - x);
  const marked = [...timeline.querySelectorAll('[data-at]')].map((mark) =>
    Number(mark.getAttribute('data-at')),
  );
  return marked.filter((at) => far(at) <= NEAR).sort((one, other) => far(one) - far(other))[0] ?? null;
}

/** The axis as it is drawn. @param {Element} timeline */
function axisOf(timeline) {
  const [from, to, left, right] = (timeline.getAttribute('data-axis') ?? '0 1 0 1').split(' ').map(Number);
  return { from, to, left, right };
}

/** The instant that a key leads to, or null for other keys.
 * @param {{key: string, shiftKey: boolean}} event @param {number} now @param {number} end */
export function instantForKey({ key, shiftKey }, now, end) {
  const far = shiftKey ? 10e6 : 1e6;
  const at = { ArrowLeft: now - far, ArrowRight: now + far, Home: 0, End: end }[key];
  return at === undefined ? null : Math.round(Math.min(Math.max(at, 0), end));
}
