/**
 * The map: what the cluster believes above what is true. The record is at the top, each worker is under its
 * own column, and the components are between them. The visitors are always at the bottom left.
 */
import { clamp } from '../kit/boxes.js';
import { Canvas } from '../kit/canvas.js';
import { machinesOf } from '../kit/machines.js';
import { scaleDrawing } from '../kit/scale.js';
import { drawCopies, showsCopies } from './copies.js';
import { computeLayout, LOW_HEIGHT, USUAL_SIZE } from './layout.js';
import { describeSteps, drawKubectl } from './links.js';
import { drawWorkers } from './machines.js';
import { isIntroduced } from './model.js';
import { drawPlane } from './plane.js';
import { readTraffic } from './traffic.js';
import { drawVisitors } from './visitors.js';

/** @import { Drawing, Input } from '../kit/types.js' */

const ZOOM_MAX = 2.2;

/**
 * Draw the map. In a large picture, as on a projector, everything is larger.
 *
 * @param {Input} input
 * @returns {Drawing}
 */
export function drawMap(input) {
  const fittingZoom = Math.min(input.width / USUAL_SIZE.width, input.height / USUAL_SIZE.height);
  const zoom = clamp(fittingZoom, 1, ZOOM_MAX);
  const width = Math.floor(input.width / zoom);
  const height = Math.floor(Math.max(input.height, LOW_HEIGHT) / zoom);
  return scaleDrawing(drawAtUsualSize({ ...input, width, height }), zoom);
}

/** @type {(input: Input) => Drawing} */
function drawAtUsualSize(input) {
  const canvas = new Canvas(input);
  const hasPlane = isIntroduced(input, 'etcd');
  const names = machinesOf(input.projection, 'worker').filter((name) => isIntroduced(input, name));
  const layout = computeLayout(input, names, { hasPlane });
  const hasCopies = showsCopies(input);
  const drawControlPlane = hasCopies ? drawCopies : drawPlane;
  const entrance = hasPlane ? drawControlPlane(canvas, layout) : null;
  if (entrance) drawKubectl(canvas, layout, entrance);
  const traffic = readTraffic(input.projection);
  const workers = drawWorkers(canvas, layout, { entrance, failing: traffic.failing, showsBelief: hasCopies });
  drawVisitors(canvas, layout, workers, traffic);
  describeSteps(canvas);
  return { ...canvas.finish(layout.bottom), height: input.height, captionSlot: layout.gap };
}
