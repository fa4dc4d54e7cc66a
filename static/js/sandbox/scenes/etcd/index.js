/** The etcd scene: the members in a ring, whether they have a majority, and their logs. It has no focus. */
import { Canvas } from '../kit/canvas.js';
import { drawHistory } from './history.js';
import { drawFiles, drawLogs, logsHeight } from './logs.js';
import { modelOf } from './model.js';
import { drawRing } from './ring.js';
import { databaseCard, majorityCard, snapshotCard } from './status.js';

const GAP = 12;
const SIDE_WIDTH = 280;
const SIDE_FROM = 720; // minimum width in px for placing the cards beside the ring

/** @param {import('../index.js').Input} input */
export function draw(input) {
  const canvas = new Canvas(input);
  const model = modelOf(input);
  const { area } = canvas;
  const isWide = area.width >= SIDE_FROM;
  const side = isWide ? { x: area.x + area.width - SIDE_WIDTH, width: SIDE_WIDTH } : area;
  const main = { ...area, width: area.width - (isWide ? SIDE_WIDTH + 2 * GAP : 0) };
  /** Draws cards in a column, and returns the next free y coordinate. */
  const stack = (cards, top) =>
    cards.reduce((y, each) => {
      const height = each(canvas, model, { x: side.x, y, width: side.width });
      return height ? y + height + GAP : y;
    }, top);
  const lowerHeight = logsHeight(model.members.length);
  const lower = (y) => {
    const drawLower = model.entries ? drawLogs : model.status.quota ? drawFiles : null;
    return drawLower ? drawLower(canvas, model, { ...area, y, height: lowerHeight }) + GAP : y;
  };
  let y = stack([majorityCard], area.y);
  if (model.revisions) {
    const member = (top) => drawRing(canvas, model, { ...side, y: top, height: 0 }) + GAP;
    const history = drawHistory(canvas, model, isWide ? main : { ...main, y, height: 0 }) + GAP;
    y = Math.max(history, stack([databaseCard, snapshotCard], member(isWide ? y : history)));
  } else if (isWide) {
    const ring = drawRing(canvas, model, { ...main, height: area.height - lowerHeight - GAP }) + GAP;
    y = lower(Math.max(ring, stack([databaseCard, snapshotCard], y)));
  } else {
    y = drawRing(canvas, model, { ...main, y, height: 0 }) + GAP;
    y = stack([snapshotCard, databaseCard], lower(y));
  }
  return canvas.finish(y - GAP);
}
