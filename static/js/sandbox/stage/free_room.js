/** Finds free space for a caption in a drawing. Pure. */
import { bottomOf, inset, overlaps, rightOf } from '../scenes/kit/boxes.js';

/** @import { Box } from '../scenes/kit/boxes.js' */

// In px.
const STEP = 6;
const CLEARANCE = 5;
const MARGIN = 12;

/** @type {(one: Box, other: Box) => number} */
const measureDistance = (one, other) =>
  Math.hypot(
    Math.max(one.x - rightOf(other), other.x - rightOf(one), 0),
    Math.max(one.y - bottomOf(other), other.y - bottomOf(one), 0),
  ) +
  Math.abs(one.x + one.width / 2 - other.x - other.width / 2) / 8;

/**
 * The place nearest to `subject` where a box of one of the `sizes` covers nothing, or null.
 *
 * @template {{width: number, height: number}} Size
 * @param {Box[]} occupied
 * @param {Box} subject
 * @param {Size[]} sizes
 * @param {{width: number, height: number}} room
 * @returns {(Box & Size) | null}
 */
export function findFreeRoom(occupied, subject, sizes, room) {
  let bestBox = null;
  let shortestDistance = Infinity;
  for (const size of sizes)
    for (let y = CLEARANCE; y + size.height + CLEARANCE <= room.height; y += STEP) {
      const row = inset({ x: 0, y, width: room.width, height: size.height }, -CLEARANCE);
      const obstaclesInRow = occupied.filter((obstacle) => overlaps(obstacle, row));
      for (let x = MARGIN; x + size.width + MARGIN <= room.width; x += 2 * STEP) {
        const box = { x, y, ...size };
        const distance = measureDistance(box, subject);
        if (distance >= shortestDistance) continue;
        if (obstaclesInRow.some((obstacle) => overlaps(obstacle, inset(box, -CLEARANCE)))) continue;
        bestBox = box;
        shortestDistance = distance;
      }
    }
  return bestBox;
}
