/**
 * Animates shapes as they appear, move and disappear, with transform and opacity only. With reduced motion
 * nothing moves. Durations are in milliseconds.
 *
 * The attribute `motion` of a tree says how: "fade", or "pod". A pod starts at its attribute `from`, if it has
 * one, and glides whenever its attribute `at` changes.
 */

const AT_ONCE_MAX = 24; // further shapes change at once
const quiet = matchMedia('(prefers-reduced-motion: reduce)');
const SETTLE = 'cubic-bezier(.3,.7,.2,1)';

export const isQuiet = () => quiet.matches;

const running = { fade: 0, pod: 0 };

/** @param {string | undefined} motion */
const mayStart = (motion) => !quiet.matches && running[motion] < AT_ONCE_MAX;

/** @param {number[]} point */
const translate = ([x, y]) => `translate(${x}px,${y}px)`;

/**
 * @param {Element} element
 * @param {string} motion
 * @param {any} frames
 * @param {number} duration
 */
function start(element, motion, frames, duration) {
  const animation = element.animate(frames, { duration, easing: SETTLE });
  running[motion] += 1;
  const ended = () => {
    running[motion] -= 1;
  };
  animation.finished.then(ended, ended);
  return animation;
}

/**
 * @param {Element} element
 * @param {{motion?: string, at?: number[], from?: number[] | null}} attributes
 */
export function animateEnter(element, { motion, at, from }) {
  if (!mayStart(motion)) return;
  if (motion === 'pod' && from)
    start(
      element,
      motion,
      { opacity: [0.3, 1], transform: [`${translate(from)} scale(.5)`, translate(at)] },
      900,
    );
  else start(element, motion, { opacity: [0, 1] }, 250);
}

/**
 * @param {Element} element
 * @param {number[]} from
 * @param {number[]} to
 * @param {string} [motion]
 */
export function animateMove(element, from, to, motion) {
  if (motion !== 'pod' || !mayStart(motion)) return;
  const [earlier] = element.getAnimations();
  // A pod that is still moving continues from its current position.
  const origin = earlier ? getComputedStyle(element).transform : translate(from);
  earlier?.cancel();
  start(element, motion, { transform: [origin, translate(to)] }, 700);
}

/**
 * Remove an element. A pod fades out first.
 *
 * @param {any} element
 * @param {{motion?: string}} attributes
 */
export function animateLeave(element, { motion }) {
  if (motion !== 'pod' || !element.isConnected || !mayStart(motion)) return element.remove();
  element.setAttribute('data-leaving', '');
  const fade = start(element, motion, { opacity: [1, 0] }, 400);
  fade.onfinish = fade.oncancel = () => element.remove();
}
