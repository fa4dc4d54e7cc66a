/** The Scheduler scene: the queue, the nodes as bins, and why a pod got its node or none. The focus is a pod. */
import { Canvas } from '../kit/canvas.js';
import { modelOf } from './model.js';
import { drawNodes } from './nodes.js';
import { drawQueue, drawScheduler, drawSubject, QUEUE_HEIGHT, SUBJECT_HEIGHT } from './queue.js';

const GAP = 10;
const CAPTION_WIDTH = 350; // px reserved beside the subject

/** @param {import('../index.js').Input} input */
export function draw(input) {
  const canvas = new Canvas(input);
  const model = modelOf(input);
  const { area, isPhone } = canvas;
  const own = isPhone ? 160 : 222;
  const top = { ...area, height: QUEUE_HEIGHT };
  drawScheduler(canvas, model, { ...top, width: own });
  drawQueue(canvas, model, { ...top, x: area.x + own + GAP, width: area.width - own - GAP });
  let y = area.y + QUEUE_HEIGHT + GAP;
  if (model.subject || !isPhone) {
    const width = area.width > 800 ? area.width - CAPTION_WIDTH : area.width;
    drawSubject(canvas, model, { ...area, y, width, height: SUBJECT_HEIGHT });
    y += SUBJECT_HEIGHT + GAP;
  }
  return canvas.finish(drawNodes(canvas, model, { ...area, y, height: area.y + area.height - y }));
}
