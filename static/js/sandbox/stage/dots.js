/** Computes the motion of the dots on an arrow. Pure. */
import { lengthOf, overlaps, pointAlong } from '../scenes/kit/boxes.js';

/** @import { Flow } from '../scenes/kit/types.js' */

/** @typedef {{className: string, seconds: number, transforms: string[]}} Dot Its positions, evenly in time. */

const SPEED = 90; // px in a second, and the usual spacing
const SAMPLE_DISTANCE = 6; // px between two positions

/**
 * Each dot repeats the way from its own start to that of the next one, so that together they seem to travel
 * the whole path. Where paths coincide, only the dots of the last one are kept.
 *
 * @param {Flow[]} flows
 * @returns {Dot[]}
 */
export function listDots(flows) {
  const dotsByWay = new Map();
  for (const { points, tone, covers, spacing = SPEED, offset = 0, scale = 1, className = '' } of flows) {
    const length = lengthOf(points);
    const count = Math.round(spacing / SAMPLE_DISTANCE);
    const first = offset ? offset - spacing : 0;
    for (let start = first * scale; start < length; start += spacing * scale) {
      const transforms = Array.from({ length: count + 1 }, (_, index) => {
        const distance = start + (spacing * scale * index) / count;
        const [x, y] = pointAlong(points, Math.max(distance, 0) / length).map(Math.round);
        const isOnPath = distance >= 0 && distance <= length;
        const isHidden = !isOnPath || covers.some((box) => overlaps(box, { x, y, width: 0, height: 0 }));
        return `translate(${x}px,${y}px) scale(${isHidden ? 0 : scale})`;
      });
      dotsByWay.set(transforms.join(), {
        className: `flow-dot tone-${tone} ${className}`,
        seconds: spacing / SPEED,
        transforms,
      });
    }
  }
  return [...dotsByWay.values()];
}
