/**
 * Keeps the keyboard focus on the stage. Tab reaches only one thing in the picture, the tab stop. From there,
 * other keys move to the *items*: the things (data-see) and the other elements that have data-walk.
 */
import { closestToTarget, focusElement } from '../../shared/dom.js';

const ITEMS = '[data-see], [data-walk]';
const TAB_STOP = '[data-see][tabindex="0"]';
const AHEAD_MIN = 2; // px by which an item must lie in the direction of an arrow key

/** The element that had the focus last, and the part of the stage that contained it. */
let lastFocus = /** @type {{element: Element, part: Element | null} | null} */ (null);

/**
 * Remember which element has received the focus. If it is a thing, make it the tab stop.
 *
 * @param {HTMLElement} root
 * @param {FocusEvent} event
 */
export function trackFocus(root, event) {
  if (!(event.target instanceof Element)) return;
  lastFocus = { element: event.target, part: closestToTarget(event, '[data-part]') };
  const shape = closestToTarget(event, '[data-see]');
  if (shape) moveTabStop(root, shape);
}

/**
 * If the focused element was removed, focus the part that contained it, or the tab stop in the picture.
 *
 * @param {HTMLElement} root
 */
export function restoreFocus(root) {
  if (!lastFocus || lastFocus.element.isConnected || document.activeElement !== document.body) return;
  const { part } = lastFocus;
  lastFocus = null;
  const successor = part?.closest('.stage') ? root.querySelector(`.stage ${TAB_STOP}`) : part;
  if (successor && !successor.hasAttribute('tabindex')) successor.setAttribute('tabindex', '-1');
  focusElement(successor);
}

/**
 * @param {HTMLElement} root
 * @param {Element} shape The new tab stop.
 */
export function moveTabStop(root, shape) {
  const container = shape.closest('.stage') ?? root;
  for (const tabStop of container.querySelectorAll(TAB_STOP))
    if (tabStop !== shape) tabStop.setAttribute('tabindex', '-1');
  shape.setAttribute('tabindex', '0');
}

/**
 * Make the first thing the tab stop if the picture has none.
 *
 * @param {HTMLElement} root
 */
export function ensureTabStop(root) {
  const container = root.querySelector('.stage') ?? root;
  if (container.querySelector(`${TAB_STOP}:not([data-leaving])`)) return;
  container.querySelector('[data-see]:not([data-leaving])')?.setAttribute('tabindex', '0');
}

/**
 * Return the next or the previous item in the order of the document. The first one follows the last.
 *
 * @param {Element} item
 * @param {number} step 1 or -1.
 */
export function findSiblingItem(item, step) {
  const items = [...(item.closest('svg, .depth')?.querySelectorAll(ITEMS) ?? [])];
  return items.at((items.indexOf(item) + step) % items.length);
}

/**
 * Return the nearest item in a direction, or null. Distance to the side counts twice.
 *
 * @param {HTMLElement} root
 * @param {Element} origin
 * @param {[number, number]} direction A unit vector.
 */
export function findNearestItem(root, origin, [directionX, directionY]) {
  const depthView = origin.closest('.depth');
  const container = depthView ?? origin.closest('.halves') ?? root.querySelector('.stage') ?? root;
  const start = measureCentre(origin);
  let nearestItem = null;
  let shortestDistance = Infinity;
  for (const item of container.querySelectorAll(depthView ? '[data-walk]' : ITEMS)) {
    const { x, y } = measureCentre(item);
    const ahead = (x - start.x) * directionX + (y - start.y) * directionY;
    const aside = Math.abs((x - start.x) * directionY) + Math.abs((y - start.y) * directionX);
    const distance = ahead + 2 * aside;
    if (ahead <= AHEAD_MIN || distance >= shortestDistance) continue;
    nearestItem = item;
    shortestDistance = distance;
  }
  return nearestItem;
}

/** @param {Element} element */
function measureCentre(element) {
  const { left, top, width, height } = element.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}
