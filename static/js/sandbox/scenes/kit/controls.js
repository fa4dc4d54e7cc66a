/** The controls that are drawn on things. actions/controls.js carries them out. */
import { Minus, Plus } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { classes, tag } from '../../../shared/tag.js';
import { COMPONENTS, icon } from './icons.js';

/** @import { Box, Point } from './boxes.js' */
/** @import { Canvas } from './canvas.js' */

export const SWITCH_WIDTH = 36; // px
const TARGET_SIZE = 24; // px; the least that a finger can hit (WCAG 2.5.8)

/**
 * Whether the step asks for a control.
 *
 * @param {Canvas} canvas
 * @param {string} action
 */
export const isOffered = (canvas, action) => canvas.input.viewer.offer === action;

/**
 * @param {Canvas} canvas
 * @param {string} key
 * @param {Point} centre
 * @param {{isOn: boolean, action: string, label: string, width?: number}} options
 */
export function drawSwitch(canvas, key, [x, y], { isOn, action, label, width = SWITCH_WIDTH }) {
  const height = Math.round(width * 0.56);
  const box = { x: x - width / 2, y: y - height / 2, width, height };
  const className = classes('switch', isOn && 'is-on', isOffered(canvas, action) && 'offered');
  const reach = Math.max((TARGET_SIZE - height) / 2, 4);
  const radius = height / 2;
  canvas.shape(`switch/${key}`, box, { act: action, label, className, radius }, () => [
    tag('rect', { class: 'target', x: -4, y: -reach, width: width + 8, height: height + 2 * reach }),
    tag('rect', { class: 'rail', width, height, rx: radius }),
    tag('circle', { class: 'knob', cx: isOn ? width - radius : radius, cy: radius, r: radius - 3 }),
  ]);
}

/**
 * The switch that cuts and restores the power of a machine.
 *
 * @param {Canvas} canvas
 * @param {string} machine
 * @param {Point} centre
 * @param {{isOn: boolean, width?: number}} options
 */
export function drawPowerSwitch(canvas, machine, centre, { isOn, width }) {
  const label = isOn
    ? t('Cut the power of {machine}', { machine })
    : t('Restore the power of {machine}', { machine });
  const action = `power:${isOn ? 'off' : 'on'}:${machine}`;
  drawSwitch(canvas, machine, centre, { isOn, action, label, width });
}

/**
 * The switch of a component, if the step asks for it.
 *
 * @param {Canvas} canvas
 * @param {string} address Such as "worker-2/kubelet".
 * @param {Point} centre
 */
export function drawOfferedSwitch(canvas, address, centre) {
  const action = canvas.input.viewer.offer ?? '';
  const [verb, direction, program, machine = address.split('/')[0]] = action.split(':');
  if (verb !== 'program' || `${machine}/${program}` !== address) return;
  const { name } = COMPONENTS[program];
  const label = direction === 'off' ? t('Stop {name}', { name }) : t('Start {name}', { name });
  drawSwitch(canvas, address, centre, { isOn: direction === 'off', action, label, width: 32 });
}

/**
 * The button − or + of a workload.
 *
 * @param {Canvas} canvas
 * @param {string} workload Its key, such as "shop/web".
 * @param {Box} box
 * @param {{from: number, to: number}} replicas
 */
export function drawScaleButton(canvas, workload, box, { from, to }) {
  const action = `scale:${workload}:${to}`;
  const label = t('Ask for {count} of {name}', { count: to, name: workload.split('/')[1] });
  const className = classes('stepper', isOffered(canvas, action) && 'offered');
  const { width, height } = box;
  const options = { act: action, label, className, tone: 'you', radius: height / 2 };
  canvas.shape(`scale/${workload}/${to > from}`, box, options, () => [
    tag('rect', { class: 'rail', width, height, rx: height / 2 }),
    icon(to > from ? Plus : Minus, width / 2 - 7, height / 2 - 7, 14),
  ]);
}
