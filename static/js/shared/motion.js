/**
 * Animates shapes as they appear, move and disappear, with transform and opacity only. With reduced motion
 * nothing moves. Durations are in milliseconds.
 *
 * The attribute `motion` of a tree says how: "fade", or "pod". A pod starts at its attribute `from`, if it has
 * one, and glides whenever its attribute `at` changes.
 */

/** @import { Attributes } from './tag.js' */

const CONCURRENT_ANIMATIONS_MAX = 24; // further shapes change at once
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
const EASING = 'cubic-bezier(.3,.7,.2,1)';

export const prefersReducedMotion = () => reducedMotion.matches;

/** The number of running animations, by motion. */
const runningCounts = { fade: 0, pod: 0 };

/** @param {'fade' | 'pod'} motion */
const mayStart = (motion) => !reducedMotion.matches && runningCounts[motion] < CONCURRENT_ANIMATIONS_MAX;

/** @param {number[]} point */
const translate = ([x, y]) => `translate(${x}px,${y}px)`;

/**
 * @param {Element} element
 * @param {'fade' | 'pod'} motion
 * @param {PropertyIndexedKeyframes} frames
 * @param {number} duration
 */
function startAnimation(element, motion, frames, duration) {
  const animation = element.animate(frames, { duration, easing: EASING });
  runningCounts[motion] += 1;
  const onEnd = () => {
    runningCounts[motion] -= 1;
  };
  animation.finished.then(onEnd, onEnd);
  return animation;
}

/**
 * @param {Element} element
 * @param {Attributes} attributes
 */
export function animateEnter(element, { motion, at, from }) {
  if ((motion !== 'fade' && motion !== 'pod') || !mayStart(motion)) return;
  if (motion === 'pod' && from && at)
    startAnimation(
      element,
      motion,
      { opacity: [0.3, 1], transform: [`${translate(from)} scale(.5)`, translate(at)] },
      900,
    );
  else startAnimation(element, motion, { opacity: [0, 1] }, 250);
}

/**
 * @param {Element} element
 * @param {number[]} from
 * @param {number[]} to
 * @param {Attributes['motion']} motion
 */
export function animateMove(element, from, to, motion) {
  if (motion !== 'pod' || !mayStart(motion)) return;
  const [runningAnimation] = element.getAnimations();
  // A pod that is still moving continues from its current position.
  const origin = runningAnimation ? getComputedStyle(element).transform : translate(from);
  runningAnimation?.cancel();
  startAnimation(element, motion, { transform: [origin, translate(to)] }, 700);
}

/**
 * Remove an element. A pod fades out first.
 *
 * @param {Element} element
 * @param {Attributes} attributes
 */
export function animateLeave(element, { motion }) {
  if (motion !== 'pod' || !element.isConnected || !mayStart(motion)) return element.remove();
  element.setAttribute('data-leaving', '');
  const fade = startAnimation(element, motion, { opacity: [1, 0] }, 400);
  fade.onfinish = fade.oncancel = () => element.remove();
}
