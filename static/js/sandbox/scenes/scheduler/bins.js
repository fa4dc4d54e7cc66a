/** The CPU or the memory of a node as a bin, in which each pod is as large as its request. */
import { classes, tag } from '../../../shared/tag.js';
import { widthOf } from '../kit/canvas.js';
import { formatAmount } from './model.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Model, Node, Resource } from './model.js' */

export const OVERFLOW = 30; // px beyond a bin, for a pod that does not fit
const SINGLE_BLOCKS_MAX = 12; // with more pods, those of one workload are one block

/**
 * The blocks of a bin, from its bottom: {start, size} in px, with the last one for a waiting pod.
 *
 * @param {Model} model
 * @param {Node} node
 * @param {Resource} resource
 * @param {number} length Of the bin, in px.
 */
export function layOutBlocks(
  { requestsOf, subject, isOutsideFocus, isManual, highlighted },
  node,
  resource,
  length,
) {
  /** @type {Map<string, {key: string, app: string, amount: number, tone: string, isWaiting: boolean}>} */
  const groups = new Map();
  for (const [key, row] of node.pods) {
    const name = node.pods.length > SINGLE_BLOCKS_MAX ? row.app : key;
    const amount = (groups.get(name)?.amount ?? 0) + requestsOf(key)[resource];
    const tone = isOutsideFocus(key) ? 'plain' : `app${row.hue ?? row.shape}`;
    groups.set(name, { key: name, app: row.app, amount, tone, isWaiting: false });
  }
  // A learner who does the scheduler's work tries the pod on one node at a time.
  if (subject && !subject.pod.node && (!isManual || highlighted === `machines/${node.name}`)) {
    const amount = subject.requests[resource];
    const tone = amount > node.free[resource] ? 'fail' : 'scheduler';
    groups.set('', { key: 'waiting', app: subject.pod.app, amount, tone, isWaiting: true });
  }
  const scale = length / (node.row?.[resource] || 1);
  const limit = length + OVERFLOW;
  let end = 0;
  return [...groups.values()]
    .filter((block) => block.amount > 0)
    .map((block) => {
      const start = Math.min(end, limit - 3);
      end += block.amount * scale;
      return { ...block, start, size: Math.max(Math.min(end, limit) - start, 2) };
    });
}

/**
 * @param {Canvas} canvas
 * @param {Model} model
 * @param {Node} node
 * @param {Resource} resource
 * @param {Box} box A vertical bin fills from the bottom, a horizontal one from the left.
 */
export function drawBin(canvas, model, node, resource, box) {
  const isUpright = box.height > 40;
  const length = isUpright ? box.height : box.width;
  const blocks = layOutBlocks(model, node, resource, length);
  /** @param {(typeof blocks)[number]} block */
  const drawBlock = ({ key, app, amount, tone, isWaiting, start, size }) => {
    const place = isUpright
      ? { x: 0, y: length - start - size, width: box.width, height: size }
      : { x: start, y: 0, width: size, height: box.height };
    const style = /** @type {const} */ ({
      size: 12,
      bold: true,
      anchor: 'middle',
      color: isWaiting ? 'tone' : 'ink',
      isDetail: !isWaiting && size < length / 5,
    });
    const wordings = [`${app} ${formatAmount(resource, amount)}`, app];
    const text = place.height >= 13 && wordings.find((wording) => widthOf(wording, style) <= place.width - 4);
    return tag(
      'g',
      { key, class: `request tone-${tone}${isWaiting ? ' waiting' : ''}` },
      tag('rect', { ...place, rx: Math.min(size / 3, 5) }),
      text && canvas.text(place.x + place.width / 2, place.y + place.height / 2, text, style),
    );
  };
  const rim = isUpright ? `M-3 0H${box.width + 3}` : `M${box.width} -3V${box.height + 3}`;
  canvas.shape(
    `scheduler/bin/${node.name}/${resource}`,
    box,
    { className: classes('bin', node.theme), pale: !canvas.isInCast(`machines/${node.name}`) },
    () => [
      tag('rect', { key: 'bin', class: 'room', width: box.width, height: box.height, rx: 5 }),
      blocks.map(drawBlock),
      blocks.some((block) => block.tone === 'fail') && tag('path', { key: 'rim', class: 'rim', d: rim }),
    ],
  );
}
