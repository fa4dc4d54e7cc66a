/**
 * Animates the dots on the arrows of the live picture. They are HTML elements above it, which the browser
 * moves without painting. Motion inside the SVG would have it painted again for each frame.
 */
import { isDeepEqual } from '../../shared/svg.js';
import { listDots } from './dots.js';

/** @import { Flow } from '../scenes/kit/types.js' */

const PERIOD = 1000; // milliseconds

/** @type {WeakMap<Element, Flow[]>} */
const shownFlows = new WeakMap();

/**
 * @param {Element} layer
 * @param {Flow[]} flows
 */
export function animateFlows(layer, flows) {
  if (isDeepEqual(shownFlows.get(layer), flows)) return;
  shownFlows.set(layer, flows);
  layer.replaceChildren();
  for (const { tone, transforms } of listDots(flows)) {
    const dot = layer.appendChild(document.createElement('span'));
    dot.className = `flow-dot tone-${tone}`;
    const keyframes = [...transforms, transforms.at(-1)].map((transform) => ({
      transform,
      easing: 'step-end',
    }));
    // With a common start, a new dot continues the motion of the one that it replaces.
    dot.animate(keyframes, { duration: PERIOD, iterations: Infinity }).startTime = 0;
  }
}
