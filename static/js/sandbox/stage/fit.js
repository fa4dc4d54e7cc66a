/** Fits a scene into its space. Pure. */
import { matchesReference } from '../../shared/references.js';
import { bottomOf, computeBoundingBox } from '../scenes/kit/boxes.js';
import { scaleDrawing } from '../scenes/kit/scale.js';

/** @import { Drawing, Input, Scene } from '../scenes/kit/types.js' */

const SCALE_MIN = 11 / 12; // the smallest text of a scene has 12 px

/** The ways to draw a scene, from the richest to the smallest. */
const REDUCTIONS = [
  { compactness: 0, scale: 1 },
  { compactness: 1, scale: 1 },
  { compactness: 1, scale: SCALE_MIN },
  { compactness: 2, scale: 1 },
  { compactness: 2, scale: SCALE_MIN },
  { compactness: 3, scale: SCALE_MIN },
];

/**
 * The richest drawing that fits the height, or else the smallest, which has to scroll. It never leaves out
 * what is named or can be picked.
 *
 * @param {Scene['draw']} draw
 * @param {Input} input
 * @param {number} [first] The `reduction` of the previous drawing, so that details do not come and go.
 * @returns {Drawing & {reduction: number}}
 */
export function fitScene(draw, input, first = 0) {
  const { named = [], picks } = input.viewer;
  const patterns = [...named, ...(picks?.among ?? [])];
  /** @param {Drawing} drawing */
  const countShown = (drawing) => patterns.filter((pattern) => boxAround(drawing, [pattern])).length;
  let best = drawReduced(draw, input, first);
  if (first > 0 && countShown(best) < patterns.length) return fitScene(draw, input);
  for (let next = first + 1; next < REDUCTIONS.length && best.height > input.height; next += 1) {
    const smaller = drawReduced(draw, input, next);
    if (countShown(smaller) >= countShown(best)) best = smaller;
  }
  return best;
}

/** @type {(draw: Scene['draw'], input: Input, reduction: number) => Drawing & {reduction: number}} */
function drawReduced(draw, input, reduction) {
  const { compactness, scale } = REDUCTIONS[reduction];
  const [width, height] = [input.width, input.height].map((length) => Math.floor(length / scale));
  return { ...scaleDrawing(draw({ ...input, width, height, compactness }), scale), reduction };
}

/**
 * The lowest edge, at most at `y`, at which a drawing can be cut off without cutting a line of text.
 *
 * @param {Pick<Drawing, 'texts'>} drawing
 * @param {number} y
 * @returns {number}
 */
export function findEdgeBetweenLines(drawing, y) {
  const cutText = drawing.texts.find((text) => text.y < y && y < bottomOf(text));
  return cutText ? findEdgeBetweenLines(drawing, Math.floor(cutText.y)) : y;
}

/**
 * The box around the things that match some patterns, or null if none is drawn.
 *
 * @param {Drawing} drawing
 * @param {string[]} patterns
 */
export function boxAround({ places }, patterns) {
  const boxes = Object.entries(places)
    .filter(([reference]) => patterns.some((pattern) => matchesReference(pattern, reference)))
    .map(([, box]) => box);
  return boxes.length ? computeBoundingBox(boxes) : null;
}
