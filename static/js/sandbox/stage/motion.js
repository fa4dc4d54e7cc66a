/**
 * Animates what changed in the cluster, with transform and opacity only. With reduced motion nothing moves.
 *
 * Durations are in milliseconds. A pod moves only once, from "no node yet" to its node.
 */
import { message as glyph } from './glyphs.js';
import { tag } from './tag.js';

/**
 * svg.js sets this, because importing it here would create a circular import.
 *
 * @type {(parent: Element, trees: any[]) => void}
 */
let render = () => {};
export const setRenderer = (hand) => {
  render = hand;
};

export const AT_ONCE_MAX = 12;
const ZOOMED_MAX = 100;
const quiet = matchMedia('(prefers-reduced-motion: reduce)');
const SETTLE = 'cubic-bezier(.2,.8,.2,1)';

export const isQuiet = () => quiet.matches;

let moving = 0; // number of running animations

/** Whether another animation may start. Without one, things appear at once. */
const mayMove = () => moving < ((globalThis.visualViewport?.scale ?? 1) > 1 ? ZOOMED_MAX : AT_ONCE_MAX);

/**
 * @param {Element} element
 * @param {any} frames
 * @param {KeyframeAnimationOptions} options
 */
function startAnimation(element, frames, options) {
  const animation = element.animate(frames, options);
  moving += 1;
  const ended = () => {
    moving -= 1;
  };
  animation.finished.then(ended, ended);
  return animation;
}

/**
 * Animate a new element.
 *
 * @param {any} element
 * @param {{motion?: string, at?: number[]}} attributes
 */
export function animateEnter(element, { motion, at }) {
  if (motion === 'pass') return void animateRequest(element); // requests on lanes have their own limit
  if (!motion || !element.animate || !mayMove()) return;
  const place = at ? `translate(${at[0]}px,${at[1]}px)` : '';
  if (quiet.matches || motion === 'fade') startAnimation(element, { opacity: [0, 1] }, { duration: 150 });
  else if (motion === 'drop')
    startAnimation(
      element,
      { opacity: [0, 1], transform: [`translate(${at[0]}px,${at[1] - 6}px)`, place] },
      { duration: 200, delay: 200, fill: 'backwards', easing: 'ease-out' },
    );
  else if (motion === 'slide')
    startAnimation(
      element,
      { opacity: [0, 1], transform: [`translate(${at[0] - 6}px,${at[1]}px)`, place] },
      { duration: 240, easing: SETTLE },
    );
  else
    startAnimation(
      element,
      { opacity: [0, 1], transform: [`${place} scale(.6)`, place] },
      { duration: 240, easing: SETTLE },
    );
}

/** Animate an element to its new place, if it is one that travels. */
export function animateMove(element, from, to, motion) {
  if (motion !== 'travel' || quiet.matches || !element.animate || !mayMove()) return;
  startAnimation(
    element,
    { transform: [`translate(${from[0]}px,${from[1]}px)`, `translate(${to[0]}px,${to[1]}px)`] },
    { duration: 600, easing: 'ease-in-out' },
  );
}

/**
 * Move a request along its lane and up to its pod, again and again until it is removed.
 *
 * @param {Element} element
 */
function animateRequest(element) {
  const [across, up, lasts, gone] = (element.getAttribute('data-pass') ?? '').split(' ').map(Number);
  const bend = Math.abs(across) / (Math.abs(across) + Math.abs(up));
  element.animate(
    [
      { transform: 'translate(0,0)', offset: 0 },
      { transform: `translate(${across}px,0)`, offset: bend },
      { transform: `translate(${across}px,${up}px)`, offset: 1 },
    ],
    { duration: lasts * 1000, delay: -gone * 1000, iterations: Infinity },
  );
}

/**
 * Fade out and remove an element.
 *
 * @param {any} element
 * @param {{motion?: string}} attributes
 */
export function animateLeave(element, { motion }) {
  if (motion === 'pass') for (const animation of element.getAnimations()) animation.cancel();
  if (!motion || motion === 'pass' || !element.animate || !element.isConnected || !mayMove())
    return element.remove();
  element.setAttribute('data-leaving', '');
  const fade = startAnimation(element, { opacity: [1, 0] }, { duration: 150 });
  fade.onfinish = fade.oncancel = () => element.remove();
}

/**
 * Animate messages in `layer`.
 *
 * @param {Element} layer
 * @param {{kind: string, outcome: string, points: number[][], hue: number, lasts: number}[]} flights
 * @param {number} speed
 */
export function fly(layer, flights, speed) {
  stood = 0;
  for (const flight of flights) {
    if (layer.childElementCount >= AT_ONCE_MAX || !mayMove()) return;
    if (quiet.matches) showAtReceiver(layer, flight);
    else travel(layer, flight, speed);
  }
}

let stood = 0;

/** With reduced motion, show the message at its receiver for two seconds, with a number for the order. */
function showAtReceiver(layer, { kind, outcome, points, hue }) {
  stood = (stood % 9) + 1;
  const [x, y] = points[points.length - 1];
  const group = addMessage(layer, kind, outcome, hue, 0, [tag('text', { x: 8, y: 4 }, String(stood))]);
  group.setAttribute('transform', `translate(${x} ${y})`);
  group.animate({ opacity: [0, 1] }, { duration: 150 });
  setTimeout(() => group.remove(), 2000);
}

function travel(layer, { kind, outcome, points, hue, lasts }, speed) {
  const lost = outcome === 'lost';
  // A visitor's request runs into the dead machine.
  const way = lost && kind !== 'traffic' ? firstHalf(points) : points;
  const lengths = way
    .slice(1)
    .map((point, index) => Math.abs(point[0] - way[index][0]) + Math.abs(point[1] - way[index][1]));
  const total = lengths.reduce((sum, length) => sum + length, 0);
  const duration =
    speed >= 60 ? 180 : Math.min(Math.max(lasts / 1000 / speed, 420, Math.min(total * 1.4, 900)), 1200);
  const turns = way
    .slice(1)
    .map((point, index) => (Math.atan2(point[1] - way[index][1], point[0] - way[index][0]) * 180) / Math.PI);
  const group = addMessage(layer, kind, 'way', hue, 0, []);
  const frames = [];
  let gone = 0;
  way.slice(1).forEach((point, index) => {
    // two frames at a bend, so that the message turns there without spinning
    const [start, turn] = [way[index], kind === 'request' || kind === 'response' ? turns[index] : 0];
    frames.push({
      offset: total ? gone / total : index ? 1 : 0,
      transform: `translate(${start[0]}px,${start[1]}px) rotate(${turn}deg)`,
    });
    gone += lengths[index];
    frames.push({
      offset: total ? gone / total : 1,
      transform: `translate(${point[0]}px,${point[1]}px) rotate(${turn}deg)`,
    });
  });
  const last = frames[frames.length - 1];
  const flight = startAnimation(group, frames, { duration, easing: 'linear', fill: 'forwards' });
  flight.onfinish = () => {
    render(group, [glyph(kind, outcome === 'way' ? 'done' : outcome)]);
    const fade = startAnimation(
      group,
      { opacity: [1, 1, 0], transform: [last.transform, last.transform, last.transform] },
      { duration: lost ? 900 : 320 },
    );
    fade.onfinish = () => group.remove();
  };
}

function addMessage(layer, kind, outcome, hue, turn, more) {
  const group = document.createElementNS('http://www.w3.org/2000/svg', 'g');
  group.setAttribute('class', hue ? `flight app${hue}` : 'flight');
  group.setAttribute('data-message', kind);
  layer.append(group);
  render(group, [glyph(kind, outcome, turn), ...more]);
  return group;
}

/** The first half of a route, which is how far a lost message gets. */
function firstHalf(points) {
  if (points.length < 3) return points;
  const [one, other] = [points[1], points[points.length - 2]];
  return [...points.slice(0, 2), [(one[0] + other[0]) / 2, (one[1] + other[1]) / 2]];
}
