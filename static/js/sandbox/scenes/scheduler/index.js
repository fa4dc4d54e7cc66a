/** The Scheduler scene: the queue, the nodes as bins, and why a pod got its node or none. The focus is a pod. */
import { Canvas } from '../kit/canvas.js';
import { buildModel } from './model.js';
import { drawNodes } from './nodes.js';
import { drawQueue, drawScheduler, drawSubject, QUEUE_HEIGHT, SUBJECT_HEIGHT } from './queue.js';

/** @import { Input } from '../index.js' */

const GAP = 10;
const MANUAL_QUEUE_WIDTH = 400;
const CAPTION_WIDTH = 350; // px reserved beside the subject

/** @param {Input} input */
export function draw(input) {
  const canvas = new Canvas(input);
  const model = buildModel(input);
  const { area, isPhone } = canvas;
  const schedulerWidth = isPhone ? 160 : 222;
  const top = { ...area, height: QUEUE_HEIGHT };
  let y = area.y + QUEUE_HEIGHT + GAP;
  const finishWithNodes = () =>
    canvas.finish(drawNodes(canvas, model, { ...area, y, height: area.y + area.height - y }));
  if (model.isManual && area.width > 800) {
    // The learner's panel stands for the scheduler, and needs the height of a row.
    drawQueue(canvas, model, { ...top, width: MANUAL_QUEUE_WIDTH });
    const subjectOffset = MANUAL_QUEUE_WIDTH + GAP;
    drawSubject(canvas, model, { ...top, x: area.x + subjectOffset, width: area.width - subjectOffset });
    return finishWithNodes();
  }
  const queueOffset = model.isManual ? 0 : schedulerWidth + GAP;
  if (queueOffset) drawScheduler(canvas, model, { ...top, width: schedulerWidth });
  drawQueue(canvas, model, { ...top, x: area.x + queueOffset, width: area.width - queueOffset });
  if (model.subject || !isPhone) {
    const width = area.width > 800 ? area.width - CAPTION_WIDTH : area.width;
    drawSubject(canvas, model, { ...area, y, width, height: SUBJECT_HEIGHT });
    y += SUBJECT_HEIGHT + GAP;
  }
  return finishWithNodes();
}
