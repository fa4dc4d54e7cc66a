/**
 * The Cluster scene: the control plane above, the workers below, and the visitors at the bottom. Numbered
 * arrows show what each part has done because of the learner's last command.
 */
import { t } from '../../../shared/i18n.js';
import { bottomOf, clamp } from '../kit/boxes.js';
import { Canvas } from '../kit/canvas.js';
import { drawPodGrid, POD_HEIGHT, POD_HEIGHT_SMALL, POD_WIDTH, podsOn } from '../kit/pods.js';
import { drawHeading } from '../kit/shapes.js';
import { drawApiServer } from './api_server.js';
import { drawCaches } from './caches.js';
import { drawControlPlane } from './control_plane.js';
import { drawReplicas, showsReplicas } from './replicas.js';
import { drawStaticPods } from './static_pods.js';
import { describeSteps } from './steps.js';
import { drawVisitors, heightOfVisitors } from './visitors.js';
import { drawWatches } from './watches.js';
import { drawWorkers } from './workers.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { PodEntry } from '../kit/pods.js' */
/** @import { Drawing, Input } from '../kit/types.js' */
/** @import { Plane } from './control_plane.js' */
/** @import { Steps } from './steps.js' */

// In px. The gap between the control plane and the workers has room for the caption if the stage is tall.
const COMPACT_GAP = 22;
const GAP_MIN = 30;
const HEIGHT_WITHOUT_GAP = 560;
const POD_SPACING = 6;

/** @param {Canvas} canvas */
const heightOfWaitingPods = ({ isMinimal }) => (isMinimal ? POD_HEIGHT_SMALL : POD_HEIGHT);

/**
 * Draw the whole cluster, or the part that the focus opens.
 *
 * @param {Input} input
 * @returns {Drawing}
 */
export function draw(input) {
  const [part] = input.focus.split('/');
  if (part === 'api-server') return drawApiServer(input);
  if (input.focus === 'caches') return drawCaches(input);
  return drawCluster(input);
}

/** @param {Input} input */
function drawCluster(input) {
  const canvas = new Canvas(input);
  // The steps would give away the answer to a question about who does what.
  const steps = input.viewer.isAsked ? {} : (input.tables?.steps ?? {});
  const waitingPods = podsOn(input.projection, '');

  const plane = drawPlane(canvas, steps);
  const workers = drawWorkers(canvas, computeWorkersArea(canvas, plane, waitingPods), steps);
  if (plane.entrance) {
    const isNumbered = !showsReplicas(input); // replicas have no numbers that this one could follow
    drawWatches(canvas, plane.entrance, workers, { step: steps.kubelet, isNumbered });
  }
  if (waitingPods.length) drawWaitingPods(canvas, plane, waitingPods);
  describeSteps(canvas, steps);
  const bottom = drawVisitors(canvas, workers);
  return canvas.finish(bottom);
}

/**
 * Draw the control plane as nodes with static pods, as replicas, or as one machine.
 *
 * @param {Canvas} canvas
 * @param {Steps} steps
 * @returns {Plane}
 */
function drawPlane(canvas, steps) {
  const { input } = canvas;
  if (input.viewer.showsSystem || input.tables?.system_pods) return drawStaticPods(canvas);
  if (showsReplicas(input)) return drawReplicas(canvas, steps);
  return drawControlPlane(canvas, steps);
}

/**
 * The area between the gap below the control plane and the visitors.
 *
 * @param {Canvas} canvas
 * @param {Plane} plane
 * @param {PodEntry[]} waitingPods
 * @returns {Box}
 */
function computeWorkersArea(canvas, plane, waitingPods) {
  const { area, input, isCompact } = canvas;
  const compactGap = canvas.isPhone && canvas.isBare ? COMPACT_GAP / 2 : COMPACT_GAP;
  const usualGap = isCompact ? compactGap : clamp(input.height - HEIGHT_WITHOUT_GAP, GAP_MIN, plane.gap);
  const gap = Math.max(usualGap, waitingPods.length ? heightOfWaitingPods(canvas) + 38 : 0);
  const top = plane.bottom + gap;
  return { ...area, y: top, height: bottomOf(area) - top - heightOfVisitors(canvas) };
}

/**
 * Draw the pods without a node in the gap, to the left of the lines from the API server.
 *
 * @param {Canvas} canvas
 * @param {Plane} plane
 * @param {PodEntry[]} pods
 */
function drawWaitingPods(canvas, plane, pods) {
  const { area } = canvas;
  const rowWidth = pods.length * (POD_WIDTH + POD_SPACING) - POD_SPACING;
  const besideEntrance = plane.entrance ? plane.entrance.x - 20 : Infinity;
  const width = clamp(rowWidth, POD_WIDTH, Math.min(besideEntrance, area.width / 2));
  const height = heightOfWaitingPods(canvas);
  drawHeading(canvas, 'waiting', [area.x, plane.bottom + 18], t('Pods without a node'));
  drawPodGrid(canvas, 'waiting', pods, { x: area.x, y: plane.bottom + 30, width, height });
  canvas.describe(t('Pods without a node: {count}.', { count: pods.length }));
}
