/** The connections from the workers to the API server. */
import { curve, port } from '../kit/boxes.js';
import { machineRow } from '../kit/machines.js';
import { podsOn } from '../kit/pods.js';
import { drawArrow, IDLE_LINE, LOST_MESSAGE } from '../kit/shapes.js';
import { hasApiServer } from './control_plane.js';
import { isSilent } from './workers.js';

/** @import { StepRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { ArrowOptions } from '../kit/shapes.js' */
/** @import { Workers } from './workers.js' */

/**
 * Draw a line from each worker, because the kubelet is the caller. Workers in several rows share one line.
 *
 * @param {Canvas} canvas
 * @param {Box} entrance The API server, or the load balancer in front of the API servers.
 * @param {Workers} workers
 * @param {{step?: StepRow, isNumbered: boolean}} options `step` is what a kubelet has done.
 */
export function drawWatches(canvas, entrance, { boxes, frame }, { step, isNumbered }) {
  const { projection } = canvas.input;
  const hasWaitingPods = podsOn(projection, '').length > 0;
  const activeLine = {
    tone: 'kubelet',
    number: isNumbered ? step?.number : undefined,
    numberAt: hasWaitingPods ? 0.8 : 0.15, // above those pods, or clear of kubectl's request
  };
  const names = Object.keys(boxes);
  for (const [index, name] of names.entries()) {
    // The lines start side by side in the middle half of the entrance.
    const along = frame ? 0.5 : 0.25 + (0.5 * (index + 0.5)) / names.length;
    const path = curve(port(entrance, 'bottom', along), port(boxes[name], 'top'));
    canvas.route('*/api-server', `${name}/kubelet`, path);
    canvas.route('*/api-server', `${name}/kube-proxy`, path);
    if (frame) continue;
    const healthyLine = step?.address === `${name}/kubelet` ? activeLine : IDLE_LINE;
    const line = chooseBrokenLineStyle(projection, name) ?? healthyLine;
    const points = line === activeLine ? path.toReversed() : path;
    drawArrow(canvas, `watch/${name}`, points, { ...line, act: `depth:messages:components/${name}/kubelet` });
  }
  if (frame) {
    const start = port(entrance, 'bottom').point;
    const end = [start[0], frame.y];
    drawArrow(canvas, 'watch', [end, start], step ? activeLine : IDLE_LINE);
  }
}

/**
 * The style of a worker's line if its connection does not work, or else null.
 *
 * @param {Projection} projection
 * @param {string} name
 * @returns {ArrowOptions | null}
 */
function chooseBrokenLineStyle(projection, name) {
  const { power, cable } = machineRow(projection, name);
  if (!power || !cable) return LOST_MESSAGE;
  if (!hasApiServer(projection)) return { ...IDLE_LINE, tone: 'fail' };
  if (isSilent(projection, name)) return { ...IDLE_LINE, tone: 'wait' };
  return null;
}
