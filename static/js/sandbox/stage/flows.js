/**
 * Animates the dots on the arrows of the live picture. They are HTML elements above it, which the browser
 * moves without painting. Motion inside the SVG would have it painted again for each frame.
 */
import { isDeepEqual } from '../../shared/svg.js';
import { listDots } from './dots.js';

/** @import { Flow } from '../scenes/kit/types.js' */

const STEPS_PER_SECOND = 30; // so that the screen changes half as often as it could

/** @type {WeakMap<Element, {flows: Flow[], elements: Map<string, Element>}>} */
const shown = new WeakMap();

/**
 * A dot whose way has not changed stays, and so does its animation.
 *
 * @param {Element} layer
 * @param {Flow[]} flows
 */
export function animateFlows(layer, flows) {
  const previous = shown.get(layer);
  if (isDeepEqual(previous?.flows, flows)) return;
  /** @type {Map<string, Element>} */
  const elements = new Map();
  for (const { className, seconds, transforms } of listDots(flows)) {
    const way = transforms.join();
    const dot = previous?.elements.get(way) ?? createDot(layer, transforms, seconds);
    dot.className = className;
    elements.set(way, dot);
  }
  for (const [way, dot] of previous?.elements ?? []) if (!elements.has(way)) dot.remove();
  shown.set(layer, { flows, elements });
}

/** @type {(layer: Element, transforms: string[], seconds: number) => Element} */
function createDot(layer, transforms, seconds) {
  const dot = layer.appendChild(document.createElement('span'));
  const easing = `steps(${Math.round(seconds * STEPS_PER_SECOND)})`;
  const animation = dot.animate(
    { transform: transforms },
    { duration: 1000 * seconds, iterations: Infinity, easing },
  );
  animation.startTime = 0; // so that a new dot continues the motion of the one that it replaces
  return dot;
}
