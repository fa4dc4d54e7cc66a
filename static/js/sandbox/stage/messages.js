/**
 * Animates messages along the routes of the scene, above the picture like the dots of flows.js. They are not
 * part of the projection. With reduced motion, only the numbered lines of the scene show them.
 */
import { prefersReducedMotion } from '../../shared/motion.js';
import { rowOf, rowsOf } from '../projection/projection.js';
import { pointAlong } from '../scenes/kit/boxes.js';
import { COMPONENTS } from '../scenes/kit/icons.js';
import { anyMachine, routeBetween } from '../scenes/kit/routes.js';
import { truncate } from '../scenes/kit/text.js';
import { findNextBeats, holdBack, listBeats } from './beats.js';

/** @import { FrameMessage } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */
/** @import { Point } from '../scenes/kit/boxes.js' */
/** @import { SceneTables } from '../scenes/kit/types.js' */
/** @import { Page } from '../state/page.js' */
/** @import { Beat } from './beats.js' */

/** @typedef {NonNullable<FrameMessage['messages']>[number]} TravellingMessage */

const CONCURRENT_MESSAGES_MAX = 12;
const LABEL_MAX = 150; // px
const KEYFRAMES = 12;
const API_SERVER = '*/api-server';
// In milliseconds.
const TRAVEL_TIME = 900;
const BEAT_TRAVEL_TIME = 650;
const BEAT_PAUSE = 400; // in which the change is seen before the next dot starts

/** The beats that the map holds back, those whose dots travel, and the projection from which they came. */
const story = {
  waiting: /** @type {Beat[]} */ ([]),
  isTelling: false,
  branch: '',
  projection: /** @type {Projection | null} */ (null),
};

/** @param {Page} page */
const mayAnimate = (page) => page.drawing !== null && !document.hidden && !prefersReducedMotion();

/**
 * Return what the map shows now: the projection without the changes whose dots are still on their way.
 *
 * @param {Page} page
 * @param {Projection} projection
 */
export function tellInOrder(page, projection) {
  const previous = story.branch === page.branches.current ? story.projection : null;
  story.branch = page.branches.current;
  story.projection = page.hasProjection && page.scene.isMap ? projection : null;
  const isOnward =
    previous && story.projection && previous.at <= projection.at && page.timeline.dragAt === null;
  if (!isOnward || !mayAnimate(page)) {
    story.waiting = [];
    return projection;
  }
  if (previous.number !== projection.number) {
    story.waiting.push(...listBeats(previous, projection));
    sendHeartbeats(page, previous, projection);
  }
  if (!story.isTelling && story.waiting.length) tellNextBeats(page);
  return holdBack(projection, story.waiting);
}

/** Tell nothing of what happens until the map is drawn again. */
export function forgetStory() {
  story.projection = null;
}

/**
 * Return the tables of the map without the steps of the components whose dots have not arrived.
 *
 * @param {SceneTables | null} tables
 * @returns {SceneTables | null}
 */
export function omitUntoldSteps(tables) {
  if (!tables?.steps || !story.waiting.length) return tables;
  const untold = Object.values(tables.steps).filter(({ address }) =>
    story.waiting.some(({ actor }) => actor.split('/')[1] === address.split('/')[1]),
  );
  const first = Math.min(...untold.map(({ number }) => number));
  const told = Object.entries(tables.steps).filter(([, { number }]) => number < first);
  return { ...tables, steps: Object.fromEntries(told) };
}

/** @param {Page} page */
function tellNextBeats(page) {
  const beats = findNextBeats(story.waiting);
  const routes = page.drawing?.routes ?? {};
  for (const actor of new Set(beats.map((beat) => beat.actor))) {
    const toServer = routeBetween(routes, actor, API_SERVER);
    if (!toServer) continue;
    const toRecord = routeBetween(routes, API_SERVER, '*/etcd') ?? [];
    const path = [...toServer, ...toRecord];
    // A kubelet hears of its pod from the API server. All others write to the record.
    const points = beats[0].kind === 'started' ? path.toReversed() : path;
    launch(page, points, { tone: toneOf(actor), duration: BEAT_TRAVEL_TIME, className: 'beat' });
  }
  story.isTelling = true;
  setTimeout(() => {
    story.waiting = story.waiting.filter((beat) => !beats.includes(beat));
    page.redraw();
  }, BEAT_TRAVEL_TIME);
  setTimeout(() => {
    story.isTelling = false;
    page.redraw();
  }, BEAT_TRAVEL_TIME + BEAT_PAUSE);
}

/**
 * The server does not send routine messages, but the record tells when a kubelet has reported.
 *
 * @type {(page: Page, previous: Projection, next: Projection) => void}
 */
function sendHeartbeats(page, previous, next) {
  for (const [name, { renewed }] of rowsOf(next, 'nodes')) {
    const points = routeBetween(page.drawing?.routes ?? {}, `${name}/kubelet`, API_SERVER);
    const isNew = renewed !== rowOf(previous, 'nodes', name)?.renewed;
    if (points && isNew && rowOf(next, 'machines', name)?.power) launch(page, points, { tone: 'kubelet' });
  }
}

/** @param {string} address */
function toneOf(address) {
  const program = address.split('/')[1];
  return program in COMPONENTS ? program : 'you';
}

/**
 * @param {Page} page
 * @param {TravellingMessage[]} messages Of a frame that has been applied.
 */
export function animateMessages(page, messages) {
  if (!mayAnimate(page)) return;
  const hasBeats =
    story.projection && (story.waiting.length > 0 || listBeats(story.projection, page.projection).length > 0);
  for (const message of messages) {
    const [, from, to] = message;
    const points = routeBetween(page.drawing?.routes ?? {}, from, to);
    // The beats show the same requests in their order.
    if (points && (!hasBeats || toneOf(from) === 'you')) animateMessage(page, message, points);
  }
}

/** @type {(page: Page, message: TravellingMessage, points: Point[]) => void} */
function animateMessage(page, [kind, from, to, , , outcome, label], points) {
  const tone = outcome === 'done' ? toneOf(from) : 'fail';
  // One label at a time is readable on a route. Further messages there are dots.
  const route = [from, to]
    .map((address) => (/^cp-/.test(address) && kind !== 'raft' ? anyMachine(address) : address))
    .sort()
    .join(' ');
  const isRouteLabelled = [...page.part('messages').children].some(
    (other) => other.getAttribute('data-route') === route,
  );
  // On the map, only the learner's own request has words.
  const hasWords = page.scene.isMap ? toneOf(from) === 'you' : kind !== 'response' || outcome !== 'done';
  const text = hasWords && !isRouteLabelled ? truncate(label.split('/')[0], LABEL_MAX, 12, true) : '';
  const duration = text ? 1.5 * TRAVEL_TIME : TRAVEL_TIME;
  const flight = launch(page, points, { tone, duration, reach: outcome === 'lost' ? 0.85 : 1 });
  if (!flight || !text) return;
  flight.textContent = text;
  flight.dataset.route = route;
}

/**
 * Send a dot along a route, unless there are too many. Returns its element.
 *
 * @param {Page} page
 * @param {Point[]} points
 * @param {{tone: string, duration?: number, reach?: number, className?: string}} options `reach` is the part
 *   of the route that it travels.
 */
function launch(page, points, { tone, duration = TRAVEL_TIME, reach = 1, className = '' }) {
  const layer = page.part('messages');
  if (layer.childElementCount >= CONCURRENT_MESSAGES_MAX && !className) return null;
  const flight = layer.appendChild(document.createElement('span'));
  flight.className = `flight tone-${tone} ${className}`;
  const keyframes = Array.from({ length: KEYFRAMES + 1 }, (_, index) => {
    const [x, y] = pointAlong(points, (reach * index) / KEYFRAMES);
    return { transform: `translate(${x}px,${y}px) translate(-50%,-50%)`, opacity: index % KEYFRAMES ? 1 : 0 };
  });
  const animation = flight.animate(keyframes, { duration, easing: 'ease-in-out' });
  animation.onfinish = animation.oncancel = () => flight.remove();
  return flight;
}
