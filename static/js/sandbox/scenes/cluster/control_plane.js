/** The control plane, drawn as one machine: every other component talks only to the API server. */
import { Maximize2, Power } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { joinLabel, tag } from '../../../shared/tag.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { bottomOf, centreOf, clamp, curve, grid, pointAlong, port, rightOf } from '../kit/boxes.js';
import { TONED } from '../kit/canvas.js';
import { COMPONENTS } from '../kit/icons.js';
import { drawComponent, drawMachine, machinesOf } from '../kit/machines.js';
import { drawPodGrid } from '../kit/pods.js';
import { drawArrow, drawCard, drawChip, drawMarker, IDLE_LINE } from '../kit/shapes.js';
import { otherPodsOn } from './static_pods.js';
import { drawKubectl, isLatest } from './steps.js';

/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box, OpenBox, Point } from '../kit/boxes.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */
/** @import { ArrowOptions } from '../kit/shapes.js' */
/** @import { Steps } from './steps.js' */

/**
 * @typedef {object} Plane
 * @property {number} bottom
 * @property {Box | null} entrance The box that the workers connect to, if their connections are drawn.
 * @property {number} gap The default space below it, in px.
 */

/** @type {Record<string, string[]>} */
const JOBS = {
  'controller-manager': [t('runs the controllers'), ''],
  etcd: [t('stores every object'), t('stores objects'), ''],
  scheduler: [t('chooses a node for each pod'), t('chooses nodes'), ''],
  'api-server': [t('controls access to etcd'), t('controls access'), ''],
};

/** @param {Projection} projection */
export const hasApiServer = (projection) => rowOf(projection, 'metrics', 'shop')?.servers !== 0;

/**
 * @param {Canvas} canvas
 * @param {Steps} steps
 * @returns {Plane}
 */
export function drawControlPlane(canvas, steps) {
  if (canvas.isMinimal) return drawAsRow(canvas, steps);
  const { area, isPhone, input } = canvas;
  const names = machinesOf(input.projection, 'control-plane');
  const isLow = isPhone || input.height < 560;
  const tileHeight = isPhone ? 34 : isLow ? 44 : 54;
  const rowGap = isLow ? 32 : clamp(input.height - 610, 40, 64);
  const pad = isPhone ? 8 : 18;
  const top = measureHeader(input.projection, names);
  const box = { ...area, height: top + 2 * tileHeight + rowGap + (isLow ? 12 : 18) };
  drawFrame(canvas, names, box, pad);

  const width = Math.min((box.width - 2 * pad - (isPhone ? 12 : 40)) / 3, 236);
  /** @type {(x: number, row: number) => Box} */
  const tileAt = (x, row) => ({ x, y: box.y + top + row * (tileHeight + rowGap), width, height: tileHeight });
  const middle = box.x + (box.width - width) / 2;
  const boxes = {
    'controller-manager': tileAt(box.x + pad, 0),
    etcd: tileAt(middle, 0),
    scheduler: tileAt(rightOf(box) - pad - width, 0),
    'api-server': tileAt(middle, 1),
  };
  for (const [program, place] of Object.entries(boxes))
    drawMergedComponent(canvas, program, names, place, steps);
  canvas.birthplace = [boxes['controller-manager'].x, boxes['controller-manager'].y];
  const api = boxes['api-server'];
  const kubectlBox = {
    x: box.x,
    y: centreOf(api)[1] + tileHeight * 0.3 - 15,
    width: isPhone ? 88 : box.width > 800 ? 140 : 108,
    height: 30,
  };
  drawNotch(canvas, box, kubectlBox);
  drawKubectl(canvas, kubectlBox);
  if (!isPhone)
    drawChip(canvas, 'open-api-server', [rightOf(api) + 22, bottomOf(api) - 16], t('Follow a request'), {
      icon: Maximize2,
      tone: 'api-server',
      act: 'scene:cluster:api-server',
      label: t('Follow a request through the API server'),
    });

  drawLinks(canvas, names, { ...boxes, kubectl: kubectlBox }, steps, api.y - rowGap / 2 + 2);
  return { bottom: bottomOf(box), entrance: api, gap: 84 };
}

/**
 * Cut the corner of the control plane away around kubectl, which runs on the learner's own machine.
 *
 * @type {(canvas: Canvas, plane: Box, kubectl: Box) => void}
 */
function drawNotch(canvas, plane, kubectl) {
  const top = kubectl.y - 7;
  const [width, height] = [kubectl.width + 8, bottomOf(plane) - top];
  canvas.shape('notch', { x: plane.x, y: top, width, height }, { layer: 'back', className: 'notch' }, () => [
    tag('path', { d: `M-2,0H${width - 12}q12,0 12,12V${height + 2}H-2z` }),
    tag('path', { class: 'edge', d: `M0,0H${width - 12}q12,0 12,12V${height}` }),
  ]);
}

/**
 * The components side by side, without their lines. Each has the number of its step.
 *
 * @type {(canvas: Canvas, steps: Steps) => Plane}
 */
function drawAsRow(canvas, steps) {
  const { area, isPhone, input } = canvas;
  const names = machinesOf(input.projection, 'control-plane');
  const programs = [
    'controller-manager',
    'scheduler',
    ...(isPhone ? ['etcd', 'api-server'] : ['api-server', 'etcd']),
  ];
  const room = {
    x: area.x + 8,
    y: area.y + measureHeader(input.projection, names) - 4,
    width: area.width - 16,
  };
  const cells = grid(room, 4, { columns: isPhone ? 2 : 4, height: isPhone ? 28 : 44, gap: 6 });
  const box = { ...area, height: bottomOf(cells[3]) + 8 - area.y };
  drawFrame(canvas, names, box, 8);
  programs.forEach((program, index) => {
    const cell = cells[index];
    drawMergedComponent(canvas, program, names, cell, steps);
    if (steps[program])
      drawMarker(canvas, `step/${program}`, [cell.x + 4, cell.y + 2], steps[program].number, program);
  });
  return { bottom: bottomOf(box), entrance: cells[programs.indexOf('api-server')], gap: 0 };
}

/** @type {(projection: Projection, names: string[]) => number} */
const measureHeader = (projection, names) =>
  names.some((name) => otherPodsOn(projection, name).length) ? 78 : 44;

/** @type {(canvas: Canvas, names: string[], box: Box, pad: number) => void} */
function drawFrame(canvas, names, box, pad) {
  const hosts = names.filter((name) => otherPodsOn(canvas.input.projection, name).length);
  if (names.length === 1) drawMachine(canvas, names[0], box, { note: t('control plane') });
  else drawHeader(canvas, names, box);
  drawPods(canvas, hosts, { x: box.x + pad, y: box.y + 42, width: box.width - 2 * pad });
}

/**
 * Draw the lines to the API server. One that carried a step has its number and its request.
 *
 * @param {Canvas} canvas
 * @param {string[]} names Of the machines.
 * @param {Record<string, Box>} boxes By "kubectl" or the name of a program.
 * @param {Steps} steps
 * @param {number} labelY Where the requests of the controller manager and the scheduler are written.
 */
function drawLinks(canvas, names, boxes, steps, labelY) {
  const isUp = hasApiServer(canvas.input.projection);
  /** @type {(key: string, path: Point[], numberAt: number) => void} */
  const drawLink = (key, path, numberAt) => {
    const isKubectl = key === 'kubectl';
    const address = isKubectl ? `${names[0]}/api-server` : findLeaderAddress(canvas, key, names);
    const sender = isKubectl ? 'workstation/kubectl' : `*/${key}`;
    canvas.route(sender, '*/api-server', key === 'etcd' ? path.toReversed() : path);
    /** @type {ArrowOptions} */
    let line = IDLE_LINE;
    if (!isUp) line = { ...IDLE_LINE, tone: 'fail' };
    else if (steps[key]) line = { tone: toneOf(key), number: steps[key].number, numberAt };
    drawArrow(canvas, `link/${key}`, path, { ...line, act: `depth:messages:components/${address}` });
  };
  /** @type {(key: string, point: Point, anchor: TextStyle['anchor'], width: number) => void} */
  const drawRequest = (key, point, anchor, width) => {
    if (!steps[key] || !isUp || width < 100) return;
    const { request } = steps[key];
    const style = { ...TONED, tone: toneOf(key), anchor, width };
    canvas.label(`request/${key}`, point, [request, request.split(' ')[0]], style);
  };

  const api = boxes['api-server'];
  const fromManager = curve(port(boxes['controller-manager'], 'bottom'), port(api, 'left', 0.25));
  const fromScheduler = curve(port(boxes.scheduler, 'bottom'), port(api, 'right', 0.25));
  const labelWidth = (centreOf(api)[0] - fromManager[0][0]) * 0.85 - 40;
  drawLink('controller-manager', fromManager, 0.16);
  drawRequest('controller-manager', [pointAlong(fromManager, 0.16)[0] + 22, labelY], 'start', labelWidth);
  drawLink('scheduler', fromScheduler, 0.16);
  drawRequest('scheduler', [pointAlong(fromScheduler, 0.16)[0] - 22, labelY], 'end', labelWidth);
  drawLink('etcd', [port(api, 'top').point, port(boxes.etcd, 'bottom').point], 0.38);
  const start = port(boxes.kubectl, 'right').point;
  drawLink('kubectl', [start, [api.x, start[1]]], 0.16);
  drawRequest('kubectl', [api.x - 10, start[1] + 13], 'end', (api.x - start[0]) * 0.84 - 22);
}

/** @param {string} key Of a step. */
const toneOf = (key) => (key === 'kubectl' ? 'you' : key);

/**
 * A row with the pods that run on the control plane, each after the name of its node.
 *
 * @type {(canvas: Canvas, hosts: string[], room: OpenBox) => void}
 */
function drawPods(canvas, hosts, room) {
  const { projection } = canvas.input;
  const cells = grid(room, hosts.length, { height: 26, gap: 12 });
  if (cells[0]?.width < 130) {
    const pods = hosts.flatMap((name) => otherPodsOn(projection, name));
    drawPodGrid(canvas, 'control-plane', pods, { ...room, height: 26 });
    return;
  }
  cells.forEach((cell, index) => {
    const name = hosts[index];
    canvas.label(`pods-on/${name}`, [cell.x, cell.y + 13], name, { size: 12, color: 'soft' });
    drawPodGrid(canvas, name, otherPodsOn(projection, name), {
      ...cell,
      x: cell.x + 34,
      width: cell.width - 34,
    });
  });
}

/**
 * The card, with a button for each of its machines.
 *
 * @type {(canvas: Canvas, names: string[], box: Box) => void}
 */
function drawHeader(canvas, names, box) {
  const { viewer } = canvas.input;
  const chipWidth = viewer.mayAct ? 68 : 52;
  const isWide = box.width >= 330 + 100 * names.length;
  const start = rightOf(box) - 6 - names.length * chipWidth - (isWide ? 104 : 0);
  const room = start - box.x - 16;
  drawCard(canvas, 'control-plane', box, { layer: 'back' }, () => [
    canvas.text(14, 21, [t('Control plane'), ''], {
      size: canvas.isPhone ? 13 : 15,
      bold: true,
      width: room,
    }),
    canvas.text(122, 21, [t('{count} machines, drawn as one', { count: names.length }), ''], {
      size: 12,
      color: 'soft',
      width: room - 112,
    }),
  ]);
  names.forEach((name, index) =>
    drawChip(canvas, `machine-chip/${name}`, [start + index * chipWidth, box.y + 10], name, {
      icon: viewer.mayAct ? Power : undefined,
      reference: `machines/${name}`,
      label: joinLabel(name, t('control-plane machine')),
    }),
  );
  if (isWide)
    drawChip(canvas, 'show-replicas', [rightOf(box) - 108, box.y + 10], t('Show each'), {
      icon: Maximize2,
      tone: 'you',
      act: 'scene:cluster:control-plane',
      label: t('Show each machine'),
    });
  canvas.describe(t('The control plane has {count} machines.', { count: names.length }));
}

/**
 * The replica that represents a program: the leader, or else the first.
 *
 * @type {(canvas: Canvas, program: string, names: string[]) => string}
 */
function findLeaderAddress(canvas, program, names) {
  const leader = rowsOf(canvas.input.projection, 'components').find(
    ([, row]) => row.program === program && row.leads,
  );
  return leader?.[0] ?? `${names[0]}/${program}`;
}

/**
 * One tile for all replicas of a program.
 *
 * @type {(canvas: Canvas, program: string, names: string[], box: Box, steps: Steps) => void}
 */
function drawMergedComponent(canvas, program, names, box, steps) {
  const { projection } = canvas.input;
  const address = findLeaderAddress(canvas, program, names);
  const refusesWrites = program === 'api-server' && rowOf(projection, 'metrics', 'shop')?.writable === false;
  const result = steps[program]?.result;
  const row = rowOf(projection, 'components', address);
  let detail = row?.word === 'stands by' ? [t('waits for the Lease'), t('no Lease'), ''] : JOBS[program];
  if (refusesWrites) detail = [t('cannot write'), ''];
  else if (result) detail = [result, ...detail];
  drawComponent(canvas, address, box, {
    key: `merged/${program}`,
    aliases: names.map((name) => `components/${name}/${program}`),
    detail,
    detailColor: refusesWrites ? 'fail' : 'soft',
    active: isLatest(steps, program),
  });
  if (row && !row.running) canvas.describe(t('The {name} does not run.', { name: COMPONENTS[program].name }));
}
