/**
 * The Cluster scene: the control plane above, the workers below, and the visitors at the bottom. Numbered
 * arrows show what each part has done because of the learner's last command.
 */
import { t } from '../../i18n.js';
import { bottomOf, clamp, curve, port } from '../kit/boxes.js';
import { Canvas } from '../kit/canvas.js';
import { drawPodGrid, POD_HEIGHT, POD_WIDTH, podsOn } from '../kit/pods.js';
import { drawArrow, drawHeading } from '../kit/shapes.js';
import { drawApiServer } from './api_server.js';
import { drawCaches } from './caches.js';
import { drawControlPlane, hasApiServer } from './control_plane.js';
import { drawReplicas, showsReplicas } from './replicas.js';
import { drawStaticPods } from './static_pods.js';
import { drawVisitors, heightOfVisitors } from './visitors.js';
import { drawWorkers, isSilent } from './workers.js';

/** @import { Drawing, Input } from '../index.js' */
/** @import { Box } from '../kit/boxes.js' */

/**
 * @param {Input} input
 * @returns {Drawing}
 */
export function draw(input) {
  if (input.focus.split('/')[0] === 'api-server') return drawApiServer(input);
  if (input.focus === 'caches') return drawCaches(input);
  const canvas = new Canvas(input);
  const { area, isPhone } = canvas;
  const steps = (!input.viewer.isAsked && input.tables?.steps) || {};
  const hasReplicas = showsReplicas(input);
  const hasSystem = input.viewer.showsSystem || input.tables?.system_pods;
  const plane = hasSystem
    ? drawStaticPods(canvas)
    : (hasReplicas ? drawReplicas : drawControlPlane)(canvas, steps);
  const waiting = podsOn(input.projection, '');
  // The caption is usually placed between the control plane and the workers.
  const usual = isPhone ? 26 : clamp(input.height - 560, 30, plane.gap);
  const top = plane.bottom + Math.max(usual, waiting.length ? POD_HEIGHT + 38 : 0);
  const height = bottomOf(area) - top - heightOfVisitors(canvas);
  const workers = drawWorkers(canvas, { ...area, y: top, height }, steps);
  if (plane.entrance)
    connectWorkers(
      canvas,
      plane.entrance,
      workers,
      steps.kubelet && { ...steps.kubelet, ...(hasReplicas && { number: 0 }) },
    );
  if (waiting.length) {
    const width = Math.min(
      waiting.length * (POD_WIDTH + 6) - 6,
      (plane.entrance?.x ?? Infinity) - 20,
      area.width / 2,
    );
    drawHeading(canvas, 'waiting', [area.x, plane.bottom + 18], t('Pods without a node'));
    const box = { x: area.x, y: plane.bottom + 30, width: Math.max(width, POD_WIDTH), height: POD_HEIGHT };
    drawPodGrid(canvas, 'waiting', waiting, box);
    canvas.describe(t('Pods without a node: {count}.', { count: waiting.length }));
  }
  for (const { number, address, request } of Object.values(steps).sort((a, b) => a.number - b.number))
    canvas.describe(t('Step {number}, {who}: {request}.', { number, who: address || 'etcd', request }));
  return canvas.finish(drawVisitors(canvas, workers));
}

/**
 * The connection of each worker to the API server. Workers in several rows share one line.
 *
 * @param {Canvas} canvas
 * @param {Box} entrance The API server, or the load balancer in front of them.
 * @param {import('./workers.js').Workers} workers
 * @param {any} step What a kubelet has done.
 */
function connectWorkers(canvas, entrance, { boxes, frame }, step) {
  const all = Object.entries(boxes);
  const { projection } = canvas.input;
  const { machines = {} } = projection.tables;
  const numberAt = podsOn(projection, '').length ? 0.2 : 0.6; // above the pods without a node
  const look = { tone: 'kubelet', number: step?.number, numberAt };
  all.forEach(([name, box], index) => {
    const along = frame ? 0.5 : 0.25 + (0.5 * (index + 0.5)) / all.length;
    const path = curve(port(entrance, 'bottom', along), port(box, 'top'));
    for (const program of ['kubelet', 'kube-proxy']) canvas.route('*/api-server', `${name}/${program}`, path);
    if (frame) return;
    const act = `depth:messages:components/${name}/kubelet`;
    if (!machines[name].power || !machines[name].cable)
      drawArrow(canvas, `watch/${name}`, path, { tone: 'fail', dashed: true, end: 'cross', act });
    else if (!hasApiServer(projection))
      drawArrow(canvas, `watch/${name}`, path, { tone: 'fail', dashed: true, end: 'none', act });
    else if (isSilent(projection, name))
      drawArrow(canvas, `watch/${name}`, path, { tone: 'wait', dashed: true, end: 'none', act });
    else if (step?.address === `${name}/kubelet`) drawArrow(canvas, `watch/${name}`, path, { ...look, act });
    else drawArrow(canvas, `watch/${name}`, path, { dashed: true, end: 'none', act });
  });
  if (!frame) return;
  const { point } = port(entrance, 'bottom');
  drawArrow(canvas, 'watch', [point, [point[0], frame.y]], step ? look : { dashed: true, end: 'none' });
}
