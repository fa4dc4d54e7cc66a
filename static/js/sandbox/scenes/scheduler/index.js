/** The Scheduler scene: the queue, the nodes as bins, and why a pod got its node or none. The focus is a pod. */
import { bottomOf, rightOf } from '../kit/boxes.js';
import { Canvas } from '../kit/canvas.js';
import { buildModel } from './model.js';
import { drawNodes } from './nodes.js';
import {
  drawQueue,
  drawScheduler,
  drawSubject,
  findScheduler,
  QUEUE_HEIGHT,
  SUBJECT_HEIGHT,
} from './queue.js';

/** @import { Input } from '../kit/types.js' */

const GAP = 10;
const SUBJECT_WIDTH = 420; // px, at least

/** @param {Canvas} canvas */
const isSchedulerNamed = (canvas) =>
  canvas.isNamed(`components/${findScheduler(canvas.input.projection).address}`);

/** @param {Input} input */
export function draw(input) {
  const canvas = new Canvas(input);
  const model = buildModel(input);
  const { area, isPhone } = canvas;
  const isOneRow = area.width > 800 && (model.isManual || canvas.isCompact);
  const schedulerWidth = isPhone || isOneRow ? 176 : 222;
  const subjectWidth = isOneRow ? Math.max(area.width * 0.45, SUBJECT_WIDTH) : 0;
  const top = { ...area, height: QUEUE_HEIGHT };
  let y = area.y + QUEUE_HEIGHT + (canvas.isBare ? GAP / 2 : GAP);
  // A bare drawing has the subject in place of an empty queue.
  if (canvas.isBare && model.subject && !model.waiting.length && !isSchedulerNamed(canvas)) {
    drawSubject(canvas, model, { ...area, height: SUBJECT_HEIGHT });
    y = area.y + SUBJECT_HEIGHT + GAP;
    return canvas.finish(drawNodes(canvas, model, { ...area, y, height: bottomOf(area) - y }));
  }
  // A learner who does the scheduler's work takes its place.
  const queueOffset = model.isManual ? 0 : schedulerWidth + GAP;
  if (queueOffset) drawScheduler(canvas, model, { ...top, width: schedulerWidth });
  const queueWidth = area.width - queueOffset - (isOneRow ? subjectWidth + GAP : 0);
  drawQueue(canvas, model, { ...top, x: area.x + queueOffset, width: queueWidth });
  const needsSubject = model.subject && !(canvas.isBare && model.isManual); // the queue has its requests
  if (isOneRow) drawSubject(canvas, model, { ...top, x: rightOf(area) - subjectWidth, width: subjectWidth });
  else if (needsSubject || !(isPhone || canvas.isCompact)) {
    drawSubject(canvas, model, { ...area, y, height: SUBJECT_HEIGHT });
    y += SUBJECT_HEIGHT + GAP;
  }
  return canvas.finish(drawNodes(canvas, model, { ...area, y, height: bottomOf(area) - y }));
}
