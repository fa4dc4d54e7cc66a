/** Computes the motion of the dots on an arrow. Pure. */
import { lengthOf, overlaps, pointAlong } from '../scenes/kit/boxes.js';

/** @import { Flow } from '../scenes/kit/types.js' */

/** @typedef {{tone: string, transforms: string[]}} Dot Its position at each step. */

const SPACING = 90; // px between two dots
const STEPS = 30; // in one second, so that the screen changes half as often as it could

/**
 * Each dot repeats the way from its own start to that of the next one, so that together they seem to travel
 * the whole path. Where paths coincide, only the dots of the last one are kept.
 *
 * @param {Flow[]} flows
 * @returns {Dot[]}
 */
export function listDots(flows) {
  const dotsByWay = new Map();
  for (const { points, tone, covers } of flows) {
    const length = lengthOf(points);
    for (let start = 0; start < length; start += SPACING) {
      const transforms = Array.from({ length: STEPS }, (_, step) => {
        const distance = start + (SPACING * step) / STEPS;
        const [x, y] = pointAlong(points, distance / length).map(Math.round);
        const isHidden =
          distance > length || covers.some((box) => overlaps(box, { x, y, width: 0, height: 0 }));
        return `translate(${x}px,${y}px) scale(${isHidden ? 0 : 1})`;
      });
      dotsByWay.set(transforms.join(), { tone, transforms });
    }
  }
  return [...dotsByWay.values()];
}
