/** Finds free space for a caption in a drawing. Pure. */
import { matchesReference } from '../../shared/references.js';
import { bottomOf, centreOf, clamp, inset, overlaps, rightOf } from '../scenes/kit/boxes.js';

/** @import { Box } from '../scenes/kit/boxes.js' */
/** @import { Drawing } from '../scenes/kit/types.js' */

// In px.
const STEP = 6;
const CLEARANCE = 5;
const MARGIN = 12;
const TIP_INSET = 16; // from the corners of the caption
const LEADER_REACH = 70; // a longer line would look like a connection between components
const TIP_REACH = 24; // from farther away, a tip would point at something else

/** @type {(one: Box, other: Box) => number} */
const measureDistance = (one, other) =>
  Math.hypot(
    Math.max(one.x - rightOf(other), other.x - rightOf(one), 0),
    Math.max(one.y - bottomOf(other), other.y - bottomOf(one), 0),
  ) +
  Math.abs(one.x + one.width / 2 - other.x - other.width / 2) / 8;

/**
 * The thing that a caption points at: the last one that matches the first pattern with a match.
 *
 * @param {Pick<Drawing, 'places'>} drawing
 * @param {string[]} patterns
 */
export function findSubject({ places }, patterns) {
  const references = Object.keys(places);
  const [first] = patterns.flatMap(
    (pattern) => references.findLast((reference) => matchesReference(pattern, reference)) ?? [],
  );
  return first ? places[first] : null;
}

/**
 * The place nearest to `subject` where a box of one of the `sizes` covers nothing, or null.
 *
 * @template {{width: number, height: number}} Size
 * @param {Box[]} occupied
 * @param {Box} subject
 * @param {Size[]} sizes
 * @param {{width: number, height: number}} room
 * @param {(box: Box) => boolean} isAcceptable
 * @returns {(Box & Size) | null}
 */
export function findFreeRoom(occupied, subject, sizes, room, isAcceptable = () => true) {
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
        if (!isAcceptable(box)) continue;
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
 * How a caption points at its subject: with a tip, or with a line from its centre to the nearest point of the
 * subject, in px and radians. Null if that line would be long, or cross a text.
 *
 * @param {Box} caption
 * @param {Box} subject
 * @param {Pick<Drawing, 'texts'>} drawing
 * @returns {{tip?: {x: number, y: number}, leader?: {length: number, angle: number}} | null}
 */
export function findPointer(caption, subject, { texts }) {
  const tip = findTip(caption, subject);
  if (tip) return { tip };
  if (!overlaps(inset(caption, -LEADER_REACH), subject)) return null;
  const [centreX, centreY] = centreOf(caption);
  const x = clamp(centreX, subject.x, rightOf(subject)) - centreX;
  const y = clamp(centreY, subject.y, bottomOf(subject)) - centreY;
  const span = {
    x: centreX + Math.min(x, 0),
    y: centreY + Math.min(y, 0),
    width: Math.abs(x),
    height: Math.abs(y),
  };
  if (texts.some((text) => overlaps(text, inset(span, -1)))) return null;
  return { leader: { length: Math.hypot(x, y), angle: Math.atan2(y, x) } };
}
