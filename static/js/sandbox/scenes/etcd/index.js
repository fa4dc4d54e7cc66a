/** The etcd scene: the members in a ring, whether they have a majority, and their logs. It has no focus. */
import { Canvas } from '../kit/canvas.js';
import { drawHistory } from './history.js';
import { drawFiles, drawLogs, filesHeight, logsHeight } from './logs.js';
import { buildModel } from './model.js';
import { drawRing } from './ring.js';
import { drawDatabase, drawMajority, drawSnapshot } from './status.js';

/** @import { Input } from '../kit/types.js' */
/** @import { SideCard } from './status.js' */

const GAP = 12;
const SIDE_WIDTH = 280;
const SIDE_FROM = 720; // minimum width in px for placing the cards beside the ring

/** @param {Input} input */
export function draw(input) {
  const canvas = new Canvas(input);
  const model = buildModel(input);
  const { area } = canvas;
  const isWide = area.width >= SIDE_FROM;
  const side = isWide ? { x: area.x + area.width - SIDE_WIDTH, width: SIDE_WIDTH } : area;
  const main = { ...area, width: area.width - (isWide ? SIDE_WIDTH + 2 * GAP : 0) };
  // These functions draw from a y coordinate, and return the next free one.
  /** @type {(cards: SideCard[], top: number) => number} */
  const drawStack = (cards, top) => {
    let y = top;
    for (const drawSideCard of cards) {
      const height = drawSideCard(canvas, model, { x: side.x, y, width: side.width });
      if (height) y += height + GAP;
    }
    return y;
  };
  const count = model.members.length;
  const lowerHeight = model.entries ? logsHeight(canvas, count) : filesHeight(canvas, count);
  // A small picture has no room for the logs and the database, unless they are its subject.
  const isSmall = canvas.isBare && !model.status.alarm;
  const isAbridged = isSmall && !isWide;
  const hasLower = !isSmall || canvas.isNamed('logs/etcd') || Boolean(input.tables?.role);
  /** @param {number} y */
  const drawLower = (y) => {
    if (!hasLower) return y;
    const box = { ...area, y, height: lowerHeight };
    if (model.entries) return drawLogs(canvas, model, box) + GAP;
    if (model.status.quota) return drawFiles(canvas, model, box) + GAP;
    return y;
  };
  const isAboutSize = Boolean(model.status.alarm) || !(model.entries || model.revisions);
  const hasDatabase =
    (isAboutSize || !canvas.hasCast) && !isAbridged && !(canvas.isCompact && model.snapshot);
  const cards = hasDatabase ? [drawDatabase, drawSnapshot] : [drawSnapshot];
  if (isAbridged && model.revisions && model.status.leader && !model.snapshot)
    return canvas.finish(drawHistory(canvas, model, area));
  let y = drawStack([drawMajority], area.y);
  if (model.revisions) {
    const belowHistory = drawHistory(canvas, model, isWide ? main : { ...main, y, height: 0 }) + GAP;
    const belowMember = drawRing(canvas, model, { ...side, y: isWide ? y : belowHistory, height: 0 }) + GAP;
    y = Math.max(belowHistory, drawStack(cards, belowMember));
  } else if (isWide) {
    const height = area.height - (hasLower ? lowerHeight + GAP : 0);
    const belowRing = drawRing(canvas, model, { ...main, height }) + GAP;
    y = drawLower(Math.max(belowRing, drawStack(cards, y)));
  } else {
    y = drawRing(canvas, model, { ...main, y, height: 0 }) + GAP;
    y = drawStack(cards.toReversed(), drawLower(y));
  }
  return canvas.finish(y - GAP);
}
