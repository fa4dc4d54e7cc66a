/** Enlarges or shrinks a finished drawing. */
import { tag } from '../../../shared/tag.js';

/** @import { Box, Point } from './boxes.js' */
/** @import { Drawing } from './types.js' */

/** @type {(drawing: Drawing, scale: number) => Drawing} */
export function scaleDrawing(drawing, scale) {
  /** @type {<T extends Box>(box: T) => T} */
  const scaleBox = (box) => ({
    ...box,
    x: box.x * scale,
    y: box.y * scale,
    width: box.width * scale,
    height: box.height * scale,
  });
  /** @type {(points: Point[]) => Point[]} */
  const scalePath = (points) => points.map(([x, y]) => [x * scale, y * scale]);
  // One group holds all shapes, however often they are scaled, so that they stay the same elements.
  const unscaledTrees = drawing.scale ? drawing.trees[0].children : drawing.trees;
  const total = (drawing.scale ?? 1) * scale;
  return {
    ...drawing,
    trees: [tag('g', { key: 'scaled', transform: `scale(${total})` }, unscaledTrees)],
    scale: total,
    height: Math.floor(drawing.height * scale),
    places: mapValues(drawing.places, scaleBox),
    texts: drawing.texts.map(scaleBox),
    occupied: drawing.occupied.map(scaleBox),
    captionSlot: drawing.captionSlot && scaleBox(drawing.captionSlot),
    flows: drawing.flows.map((flow) => ({
      ...flow,
      points: scalePath(flow.points),
      covers: flow.covers.map(scaleBox),
      scale: (flow.scale ?? 1) * scale,
    })),
    routes: mapValues(drawing.routes, scalePath),
  };
}

/** @type {<T>(record: Record<string, T>, change: (value: T) => T) => Record<string, T>} */
const mapValues = (record, change) =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));
