/** The lines of the map. All of them end at the API server, and so does the one from the learner's kubectl. */
import { SquareTerminal } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { tag } from '../../../shared/tag.js';
import { bottomOf, curve, lengthOf, port, rightOf } from '../kit/boxes.js';
import { widthOf } from '../kit/canvas.js';
import { icon } from '../kit/icons.js';
import { machineRow } from '../kit/machines.js';
import { drawArrow } from '../kit/shapes.js';
import { showsCopies } from './model.js';

/** @import { StepRow } from '../../../shared/protocol.js' */
/** @import { Point } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Component } from './components.js' */
/** @import { Layout } from './layout.js' */

/**
 * What the workers call: the API server, or the load balancer in front of several.
 *
 * @typedef {{point: Point, fork: Point, isUp: boolean}} Entrance `fork`: where the lines to the workers part.
 */

/**
 * What each part has done because of the last command, if the step is about that. A question about who does
 * what must not see it.
 *
 * @param {Canvas} canvas
 * @returns {Record<string, StepRow>}
 */
function getSteps(canvas) {
  const { viewer, tables } = canvas.input;
  const steps = viewer.isAsked ? {} : (tables?.steps ?? {});
  const isAboutPods = viewer.cast?.some((pattern) => /^(pods|workloads)\//.test(pattern));
  const actors = Object.values(steps).map(({ address }) => `components/${address}`);
  return isAboutPods || canvas.isInCast('kubectl', ...actors) ? steps : {};
}

/**
 * The number of a step. One part that has acted alone needs none, and replicas have no lines to number.
 *
 * @type {(canvas: Canvas, key: string) => number | undefined}
 */
function findNumber(canvas, key) {
  const steps = getSteps(canvas);
  const actors = Object.keys(steps).filter((actor) => actor !== 'etcd');
  if (actors.length < 2 || !(key in steps) || showsCopies(canvas.input)) return undefined;
  if (steps.kubectl) return steps[key].number;
  // After a fault, storing is no step of its own.
  const earlier = actors.filter((actor) => steps[actor].number < steps[key].number);
  return key === 'etcd' ? undefined : earlier.length + 1;
}

/**
 * Draw the line of a component. It has a colour if the component is lit or has acted, and is dashed if the
 * component does not run.
 *
 * @param {Canvas} canvas
 * @param {string} key
 * @param {Point[]} path
 * @param {{from: Component, isLit?: boolean, numberAt?: number, isCut?: boolean}} options
 */
export function drawLink(canvas, key, path, { from, isLit = from.isLit, numberAt = 0.8, isCut = false }) {
  const { address, program, state } = from;
  const step = getSteps(canvas)[program];
  const hasActed = step && (program !== 'kubelet' || step.address === address);
  const isIdle = isCut || !['runs', 'unknown', 'blank'].includes(state);
  const color = program === 'etcd' ? 'api-server' : program;
  const hasColor = (isLit || hasActed) && !isIdle && state !== 'blank';
  drawArrow(canvas, `link/${key}`, path, {
    end: 'none',
    tone: hasColor ? color : undefined,
    dashed: isIdle || state === 'unknown',
    number: hasActed && hasColor ? findNumber(canvas, program) : undefined,
    numberAt,
    act: `depth:messages:components/${address}`,
  });
}

/**
 * Connect the kubelet of a worker. A machine without power has no line: nothing comes from it.
 *
 * @param {Canvas} canvas
 * @param {Entrance} entrance
 * @param {Component} kubelet
 * @param {Point} point The top of the kubelet.
 */
export function drawKubeletLink(canvas, entrance, kubelet, point) {
  const machine = kubelet.address.split('/')[0];
  const { power, cable } = machineRow(canvas.input.projection, machine);
  const fork = { point: entrance.fork, direction: [0, 1] };
  const path = [...curve({ point, direction: [0, -1] }, fork), entrance.point];
  canvas.route(kubelet.address, '*/api-server', path);
  canvas.route(`${machine}/kube-proxy`, '*/api-server', path);
  if (!power) return;
  // The number is at the fork, because the labels of the machines reach into the gap.
  const numberAt = lengthOf(path.slice(0, -1)) / lengthOf(path);
  const options = { from: kubelet, numberAt, isCut: !cable || !entrance.isUp };
  drawLink(canvas, kubelet.address, cable ? path : path.slice(0, 7), options);
}

/**
 * Draw the learner's kubectl, outside the control plane. It is drawn only while it matters.
 *
 * @param {Canvas} canvas
 * @param {Layout} layout
 * @param {Entrance} entrance
 */
export function drawKubectl(canvas, { plane, gap, isNarrow }, entrance) {
  const step = getSteps(canvas).kubectl;
  const text = isNarrow || gap.x - plane.x < 140 ? 'kubectl' : t('your kubectl');
  const style = { size: isNarrow ? 12 : 14, bold: true };
  const [width, height] = [widthOf(text, style) + 40, isNarrow ? 20 : 26];
  const box = { x: plane.x, y: bottomOf(plane) + 5, width, height };
  // The line runs along the lower edge of the control plane, clear of its components.
  const [x, y] = entrance.fork;
  const rise = curve(port(box, 'right'), {
    point: [Math.min(rightOf(box) + 50, x - 30), y],
    direction: [-1, 0],
  });
  const arrival = curve(
    { point: [x - 30, y], direction: [1, 0] },
    { point: entrance.point, direction: [-1, 1] },
  );
  const path = [...rise, ...arrival];
  canvas.route('workstation/kubectl', '*/api-server', path);
  if (isNarrow ? !step || canvas.input.viewer.hasCaption : !step && !canvas.isInCast('kubectl')) return;
  canvas.shape('kubectl', box, { tone: 'you', aliases: ['kubectl'], radius: height / 2 }, () => [
    tag('rect', { class: 'frame', width, height, rx: height / 2 }),
    icon(SquareTerminal, 9, height / 2 - 7, 14),
    canvas.text(29, height / 2, text, { ...style, color: 'tone' }),
  ]);
  const number = findNumber(canvas, 'kubectl');
  const line = {
    tone: step && 'you',
    dashed: !step || !entrance.isUp,
    number,
    numberAt: 22 / lengthOf(path),
  };
  drawArrow(canvas, 'link/kubectl', path, { ...line, end: 'none' });
}

/**
 * Add the steps, in their order, to the text form of the map.
 *
 * @param {Canvas} canvas
 */
export function describeSteps(canvas) {
  const inOrder = Object.values(getSteps(canvas)).sort((one, other) => one.number - other.number);
  for (const { number, address, request } of inOrder)
    canvas.describe(t('Step {number}, {who}: {request}.', { number, who: address || 'etcd', request }));
}
