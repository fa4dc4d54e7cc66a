/** The steps that follow a command in the Cluster scene, and the kubectl that sends it. */
import { SquareTerminal } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { tag } from '../../../shared/tag.js';
import { icon } from '../kit/icons.js';

/** @import { StepRow } from '../../../shared/protocol.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */

/** @typedef {Record<string, StepRow>} Steps By "kubectl" or the name of a program. */

/**
 * Whether this part was the last to act.
 *
 * @param {Steps} steps
 * @param {string} key
 */
export const isLatest = (steps, key) =>
  key in steps && key !== 'etcd' && Object.values(steps).every(({ change }) => change <= steps[key].change);

/**
 * Add the steps, in their order, to the text form of the scene.
 *
 * @param {Canvas} canvas
 * @param {Steps} steps
 */
export function describeSteps(canvas, steps) {
  const inOrder = Object.values(steps).sort((one, other) => one.number - other.number);
  for (const { number, address, request } of inOrder)
    canvas.describe(t('Step {number}, {who}: {request}.', { number, who: address || 'etcd', request }));
}

/**
 * Draw the learner's kubectl.
 *
 * @param {Canvas} canvas
 * @param {Box} box
 */
export function drawKubectl(canvas, box) {
  const { width, height } = box;
  const [name, contentWidth] = width >= 140 ? [t('your kubectl'), 108] : ['kubectl', 74];
  const left = (width - contentWidth) / 2;
  canvas.shape('kubectl', box, { tone: 'you' }, () => [
    tag('rect', { class: 'frame', width, height, rx: height / 2 }),
    icon(SquareTerminal, left, height / 2 - 8),
    canvas.text(left + 23, height / 2, name, { size: 14, bold: true, color: 'tone' }),
  ]);
}
