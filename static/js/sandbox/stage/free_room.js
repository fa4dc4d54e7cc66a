/** Finds free space for a caption in a drawing. Pure. */
import { bottomOf, inset, overlaps, rightOf } from '../scenes/kit/boxes.js';

/** @import { Box } from '../scenes/kit/boxes.js' */

// In px.
const STEP = 6;
const CLEARANCE = 5;
const MARGIN = 12;
const TIP_INSET = 16; // from the corners of the caption
const TIP_REACH = 60; // from farther away, a tip would point at something else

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

/**
 * The point on the edge of a caption that faces its subject, relative to the caption. Null if it faces none.
 *
 * @param {Box} caption
 * @param {Box} subject
 * @returns {{x: number, y: number} | null}
 */
export function findTip(caption, subject) {
  if (!overlaps(inset(caption, -TIP_REACH), subject)) return null;
  const centreX = subject.x + subject.width / 2 - caption.x;
  const x = Math.min(Math.max(centreX, TIP_INSET), caption.width - TIP_INSET);
  if (caption.x + x >= subject.x && caption.x + x <= rightOf(subject))
    return { x, y: subject.y < caption.y ? 0 : caption.height };
  const y = caption.height / 2;
  if (caption.y + y >= subject.y && caption.y + y <= bottomOf(subject))
    return { x: subject.x < caption.x ? 0 : caption.width, y };
  return null;
}

/**
 * The line from the centre of a caption to the nearest point of its subject: px and radians. It has no length
 * if it could cross one of the `texts`.
 *
 * @param {Box} caption
 * @param {Box} subject
 * @param {Box[]} texts
 */
export function measureLeader(caption, subject, texts) {
  const centreX = caption.x + caption.width / 2;
  const centreY = caption.y + caption.height / 2;
  const x = Math.min(Math.max(centreX, subject.x), rightOf(subject)) - centreX;
  const y = Math.min(Math.max(centreY, subject.y), bottomOf(subject)) - centreY;
  const span = {
    x: centreX + Math.min(x, 0),
    y: centreY + Math.min(y, 0),
    width: Math.abs(x),
    height: Math.abs(y),
  };
  const crossesText = texts.some((text) => overlaps(text, inset(span, -1)));
  return { length: crossesText ? 0 : Math.hypot(x, y), angle: Math.atan2(y, x) };
}
