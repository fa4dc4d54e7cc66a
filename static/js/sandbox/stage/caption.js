/**
 * The caption of the turning point at which the clock is paused. The map keeps a slot free for it.
 * Elsewhere it is placed in free space near its subject, and points at it. If there is no such space,
 * it is a subtitle in a row below the picture.
 */
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';
import { centreOf, clamp, rightOf } from '../scenes/kit/boxes.js';
import { findFreeRoom, findPointer, findSubject, findTip } from './free_room.js';

/** @import { Box, Size } from '../scenes/kit/boxes.js' */
/** @import { Drawing } from '../scenes/kit/types.js' */
/** @import { Page } from '../state/page.js' */
/** @import { TurningPoint } from '../state/turning_points.js' */

const WIDTHS = [880, 540, 420, 370, 320, 240]; // the widths to try, in px
const SLOT_CLEARANCE = 12; // px
const MARGIN = 4; // px around a caption in its own row

/**
 * The sizes that each caption can have, and the text and room for which they were measured.
 *
 * @type {WeakMap<Element, {key: string, sizes: Size[]}>}
 */
const measurements = new WeakMap();

/**
 * Show the caption of a turning point, or hide it. Returns whether it is a new one.
 *
 * @param {Page} page
 * @param {TurningPoint | null} point
 */
export function showCaption(page, point) {
  const box = page.part('turning');
  const isNew = point !== null && box.dataset.point !== point.number;
  box.hidden = point === null;
  box.dataset.point = point?.number ?? '';
  if (!point) return false;
  render(box, [
    tag(
      'p',
      { key: 'message', class: 'message-text', lang: 'en' },
      point.message.replace(/\b-(?=\d)/g, '\u2011'), // do not break a name such as worker-2
    ),
  ]);
  return isNew;
}

/**
 * Returns the px that the caption takes from the height of the picture.
 *
 * @param {HTMLElement} box
 * @param {Drawing} drawing
 * @param {string[]} patterns What the caption speaks of.
 * @param {Size} room
 */
export function placeCaption(box, drawing, patterns, room) {
  if (!box.offsetParent) return 0; // a style sheet has hidden it
  const sizes = measureSizes(box, room);
  const subject = findSubject(drawing, patterns);
  if (drawing.captionSlot) {
    const place = placeInSlot(drawing.captionSlot, sizes, subject);
    moveCaption(box, place, subject ? { tip: findTip(place, subject) ?? undefined } : {});
    return 0;
  }
  const target = subject ?? { x: room.width / 2, y: room.height, width: 0, height: 0 };
  // Without a tip or a line, a caption would seem to speak of whatever is beside it.
  const isClear = (/** @type {Box} */ place) => !subject || findPointer(place, subject, drawing) !== null;
  const fits = drawing.height <= room.height;
  const freeRoom = fits && findFreeRoom(drawing.occupied, target, sizes, room, isClear);
  const place = freeRoom || placeBelow(sizes[0], room);
  moveCaption(box, place, (freeRoom && subject && findPointer(freeRoom, subject, drawing)) || {});
  return freeRoom ? 0 : place.height + 2 * MARGIN;
}

/**
 * The place in a slot that is nearest to the subject.
 *
 * @type {(slot: Box, sizes: Size[], subject: Box | null) => Box}
 */
function placeInSlot(slot, sizes, subject) {
  const { width, height } = sizes.find((size) => size.width <= slot.width) ?? sizes[sizes.length - 1];
  const x = clamp(centreOf(subject ?? slot)[0] - width / 2, slot.x, rightOf(slot) - width);
  // The labels on the upper edges of the machines reach into the slot.
  return { x, y: slot.y + Math.min((slot.height - SLOT_CLEARANCE - height) / 2, 4), width, height };
}

/** @type {(box: HTMLElement, place: Box, pointer: NonNullable<ReturnType<typeof findPointer>>) => void} */
function moveCaption(box, place, { tip, leader }) {
  Object.assign(box.style, { left: `${place.x}px`, top: `${place.y}px`, width: `${place.width}px` });
  box.classList.toggle('has-tip', Boolean(tip));
  box.style.setProperty('--tip-x', `${tip?.x ?? 0}px`);
  box.style.setProperty('--tip-y', `${tip?.y ?? 0}px`);
  box.style.setProperty('--leader-length', `${leader?.length ?? 0}px`);
  box.style.setProperty('--leader-angle', `${leader?.angle ?? 0}rad`);
}

/** @type {(size: Size, room: Size) => Box} */
function placeBelow({ width, height }, room) {
  return { x: (room.width - width) / 2, y: room.height - height - MARGIN, width, height };
}

/** @type {(box: HTMLElement, room: Size) => Size[]} */
function measureSizes(box, room) {
  const key = `${room.width} ${box.textContent}`;
  const measurement = measurements.get(box);
  if (measurement?.key === key) return measurement.sizes;
  const sizes = WIDTHS.map((width) => {
    const maxWidth = Math.min(width, room.width - 2 * MARGIN - 1);
    Object.assign(box.style, { left: '0', width: 'max-content', maxWidth: `${maxWidth}px` });
    return { width: box.offsetWidth + 1, height: box.offsetHeight };
  });
  box.style.maxWidth = '';
  measurements.set(box, { key, sizes });
  return sizes;
}
