/**
 * The map: what the cluster believes above what is true. The record is at the top, each worker is under its
 * own column, and the components are between them. The visitors are always at the bottom left.
 */
import { Canvas } from '../kit/canvas.js';
import { machinesOf } from '../kit/machines.js';
import { scaleDrawing } from '../kit/scale.js';
import { drawCopies } from './copies.js';
import { chooseZoom, computeLayout } from './layout.js';
import { describeSteps, drawKubectl } from './links.js';
import { drawWorkers } from './machines.js';
import { isIntroduced, showsCopies } from './model.js';
import { drawPlane } from './plane.js';
import { readTraffic } from './traffic.js';
import { drawVisitors } from './visitors.js';

/** @import { Drawing, Input } from '../kit/types.js' */

/**
 * @param {Input} input
 * @returns {Drawing}
 */
export function drawMap(input) {
  const isOneMachine = !isIntroduced(input, 'etcd') && listWorkers(input).length === 1;
  const { zoom, size } = chooseZoom(input, { isOneMachine });
  return scaleDrawing(drawAtUsualSize({ ...input, ...size }), zoom);
}

/** @param {Input} input */
const listWorkers = (input) =>
  machinesOf(input.projection, 'worker').filter((name) => isIntroduced(input, name));

/** @type {(input: Input) => Drawing} */
function drawAtUsualSize(input) {
  const canvas = new Canvas(input);
  const hasPlane = isIntroduced(input, 'etcd') && machinesOf(input.projection, 'control-plane').length > 0;

  const layout = computeLayout(input, listWorkers(input), { hasPlane });
  const hasCopies = showsCopies(input);
  const drawControlPlane = hasCopies ? drawCopies : drawPlane;
  const entrance = hasPlane ? drawControlPlane(canvas, layout) : null;
  // Beside the copies, the load balancer is in the gap. A caption is to its left, in the place of kubectl.
  const isGapShared = hasCopies && entrance !== null && !layout.isNarrow;
  const { gap, plane } = layout;
  const captionSlot = isGapShared ? { ...gap, x: plane.x, width: entrance.point[0] - plane.x - 20 } : gap;
  if (entrance && !(isGapShared && input.viewer.hasCaption)) drawKubectl(canvas, layout, entrance);
  const traffic = readTraffic(input.projection);
  const workers = drawWorkers(canvas, layout, { entrance, failing: traffic.failing, showsBelief: hasCopies });
  drawVisitors(canvas, layout, workers, traffic);
  describeSteps(canvas);
  return { ...canvas.finish(layout.bottom), height: input.height, captionSlot };
}
