/**
 * The turning point at which the clock stands: its place on the stage, with everything else dimmed, and the
 * sentence beside it.
 */
import { rowOf } from '../state/projection.js';
import { render } from './svg.js';
import { tag } from './tag.js';
import { t } from '../i18n.js';

/** @import { Projection } from '../state/projection.js' */
/** @import { TurningPoint } from '../state/turning_points.js' */

const GAP = 14, // px between the place and the box with the sentence
  MARGIN = 12,
  BESIDE_LEAST = 260; // px of width for a box beside its place

/**
 * The rectangle on the stage where it happened, or null if the stage does not show it. Pods stand for their
 * machines, and for a failed request with the way to them.
 *
 * @param {TurningPoint} point
 * @param {any} geometry
 * @param {Projection} projection
 */
export function placeOf({ of, event }, geometry, projection) {
  const [kind, ...words] = of.split('/'),
    name = words.join('/');
  if (!of) return geometry.lanes.length ? lanesBox(geometry) : null;
  if (kind === 'components') {
    const component = geometry.components[name];
    return component ? { ...component, machine: geometry.machines[words[0]] } : null;
  }
  const place =
    geometry.machines[kind === 'pods' ? (rowOf(projection, 'pods', name)?.node ?? '') : name] ?? null;
  return place && event === 'request_failed' && geometry.lanes.length
    ? { ...place, height: geometry.lanes[0] - place.y }
    : place;
}

/** The area of the shop's traffic. */
const lanesBox = ({ bus, lanes, lanesTop }) => ({
  x: bus.x,
  y: lanesTop,
  width: bus.width,
  height: lanes[lanes.length - 1] - lanesTop + 12,
});

/**
 * A veil over the stage with a hole for the place.
 *
 * @param {any} place
 * @param {number} width
 * @param {number} height
 */
export const veil = ({ x, y, width: wide, height: high }, width, height) =>
  tag('path', {
    key: 'veil',
    class: 'turning-veil',
    'fill-rule': 'evenodd',
    d: `M0 0H${width}V${height}H0ZM${x - 4} ${y - 4}h${wide + 8}v${high + 8}h${-wide - 8}z`,
  });

/**
 * Show the sentence beside its place, or hide the box.
 *
 * @param {HTMLElement} box
 * @param {TurningPoint | null} point
 * @param {any} place
 * @param {{mayMove: boolean, isHeld: boolean, scroller: HTMLElement}} room
 */
export function show(box, point, place, { mayMove, isHeld, scroller }) {
  const isNew = point !== null && box.dataset.point !== point.number;
  box.hidden = point === null;
  box.dataset.point = point?.number ?? '';
  if (!point) return;
  render(box, [
    tag(
      'button',
      {
        key: 'hide',
        type: 'button',
        class: 'hide',
        'data-act': 'hide-point',
        'aria-label': t('Hide this sentence'),
      },
      '×',
    ),
    tag(
      'p',
      { key: 'message', class: 'message-text', lang: 'en' },
      point.message.replace(/\b-(?=\d)/g, '\u2011'),
    ), // worker-2 stays in one line
    isHeld && tag('p', { key: 'held', class: 'held' }, t('Your instructor goes on with the whole class.')),
    mayMove &&
      tag(
        'p',
        { key: 'ways', class: 'ways' },
        tag(
          'button',
          {
            type: 'button',
            class: 'button primary',
            'data-act': 'next',
            'data-continue': '',
          },
          t('Continue'),
        ),
        tag(
          'button',
          { type: 'button', class: 'link-button', 'data-act': 'again' },
          t('See it again, slowly'),
        ),
      ),
  ]);
  if (isNew && place) bringIntoView(place, box.offsetHeight, scroller);
  stand(box, place, scroller);
  if (isNew && (document.activeElement === document.body || document.activeElement instanceof SVGElement))
    // not from a text that is being typed
    /** @type {HTMLElement | null} */ (box.querySelector('[data-continue]'))?.focus({ preventScroll: true });
}

/** If the place is not wholly visible, scroll it up, with `room` px above it for the box. */
function bringIntoView({ y, height }, room, scroller) {
  const isVisible = y >= scroller.scrollTop && y + height <= scroller.scrollTop + scroller.clientHeight;
  if (!isVisible) scroller.scrollTop = y - room - GAP - 4;
}

/**
 * Put the box above its place, or below it, or beside it, or on it if nothing else has room. Without a place,
 * or for the traffic of the whole shop, it stands over the control plane, where it hides no pod.
 */
function stand(box, place, scroller) {
  const { clientWidth: width, clientHeight: height, scrollTop, scrollLeft } = scroller;
  box.style.maxWidth = '';
  if (!place || place.width > width * 0.8) {
    box.dataset.side = 'over';
    box.style.left = `${Math.max((width - box.offsetWidth) / 2, MARGIN)}px`;
    box.style.top = `${MARGIN}px`;
    return;
  }
  // A component's machine is not covered either: its menu can heal the component.
  const free = place.machine ?? place,
    start = free.x - scrollLeft,
    end = start + free.width,
    middle = place.x - scrollLeft + place.width / 2,
    top = free.y - scrollTop,
    bottom = top + free.height;
  const isAbove = top - GAP - box.offsetHeight >= 4,
    isBelow = !isAbove && bottom + GAP + box.offsetHeight <= height,
    room = Math.max(start, width - end) - GAP - MARGIN,
    isBeside = !isAbove && !isBelow && room >= BESIDE_LEAST;
  if (isBeside) box.style.maxWidth = `${room}px`;
  const lowest = Math.max(height - box.offsetHeight - MARGIN, 4);
  const left = isBeside
    ? start > width - end
      ? start - GAP - box.offsetWidth
      : end + GAP
    : Math.max(Math.min(middle - box.offsetWidth / 2, width - box.offsetWidth - MARGIN), MARGIN);
  box.dataset.side = isAbove ? 'above' : isBelow ? 'below' : isBeside ? 'beside' : 'over';
  box.style.left = `${left}px`;
  box.style.top = `${isAbove ? top - GAP - box.offsetHeight : isBelow ? bottom + GAP : isBeside ? Math.min(Math.max(top, 4), lowest) : lowest}px`;
  box.style.setProperty('--tip', `${Math.max(Math.min(middle - left, box.offsetWidth - 28), 28)}px`);
}
