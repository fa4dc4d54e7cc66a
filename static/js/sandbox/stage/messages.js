/**
 * Animates the messages of a frame along the routes of the scene, above the picture like the dots of flows.js.
 * They are not part of the projection. With reduced motion, only the numbered arrows of the scene show them.
 */
import { prefersReducedMotion } from '../../shared/motion.js';
import { pointAlong } from '../scenes/kit/boxes.js';
import { COMPONENTS } from '../scenes/kit/icons.js';
import { anyMachine, routeBetween } from '../scenes/kit/routes.js';
import { truncate } from '../scenes/kit/text.js';

/** @import { FrameMessage } from '../../shared/protocol.js' */
/** @import { Point } from '../scenes/kit/boxes.js' */
/** @import { Page } from '../state/page.js' */

/** @typedef {NonNullable<FrameMessage['messages']>[number]} TravellingMessage */

const CONCURRENT_MESSAGES_MAX = 12;
const LABEL_MAX = 150; // px
const KEYFRAMES = 12;
const TRAVEL_TIME = 900; // milliseconds

/**
 * @param {Page} page
 * @param {TravellingMessage[]} messages
 */
export function animateMessages(page, messages) {
  if (!page.drawing || document.hidden || prefersReducedMotion()) return;
  const layer = page.part('messages');
  for (const message of messages) {
    if (layer.childElementCount >= CONCURRENT_MESSAGES_MAX) return;
    const [, from, to] = message;
    const points = routeBetween(page.drawing.routes, from, to);
    if (points) animateMessage(layer, message, points);
  }
}

/**
 * @param {Element} layer
 * @param {TravellingMessage} message
 * @param {Point[]} points Its route.
 */
function animateMessage(layer, [kind, from, to, , , outcome, label], points) {
  const program = from.split('/')[1];
  const tone = outcome !== 'done' ? 'fail' : program in COMPONENTS ? program : 'you';
  // One label at a time is readable on a route. Further messages there are dots.
  const route = [from, to]
    .map((address) => (/^cp-/.test(address) && kind !== 'raft' ? anyMachine(address) : address))
    .sort()
    .join(' ');
  const isRouteLabelled = [...layer.children].some((other) => other.getAttribute('data-route') === route);
  const text =
    isRouteLabelled || (kind === 'response' && outcome === 'done')
      ? ''
      : truncate(label.split('/')[0], LABEL_MAX, 12, true);
  const flight = layer.appendChild(document.createElement('span'));
  flight.className = `flight tone-${tone}`;
  flight.textContent = text;
  if (text) flight.dataset.route = route;
  const routeFraction = outcome === 'lost' ? 0.85 : 1;
  const keyframes = Array.from({ length: KEYFRAMES + 1 }, (_, index) => {
    const [x, y] = pointAlong(points, (routeFraction * index) / KEYFRAMES);
    return { transform: `translate(${x}px,${y}px) translate(-50%,-50%)`, opacity: index % KEYFRAMES ? 1 : 0 };
  });
  const animation = flight.animate(keyframes, {
    duration: text ? 1.5 * TRAVEL_TIME : TRAVEL_TIME,
    easing: 'ease-in-out',
  });
  animation.onfinish = animation.oncancel = () => flight.remove();
}
