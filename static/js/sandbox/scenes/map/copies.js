/** The control plane with each of its machines. Each has its own copy of the record. */
import { Minimize2, Scale } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { classes, tag } from '../../../shared/tag.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { bottomOf, centreOf, clamp, curve, grid, inset, rightOf } from '../kit/boxes.js';
import { COMPONENTS, icon } from '../kit/icons.js';
import { hidesMachines, machineRow, machinesOf } from '../kit/machines.js';
import { drawArrow, drawCard } from '../kit/shapes.js';
import { drawComponentName, drawDisc, drawNote, readComponent } from './components.js';
import { drawMachineCard, drawStatus, measureFooter } from './machines.js';
import { listRunningPods, listStoredPods, statesDiffer } from './model.js';
import { drawHexagons, drawSlips } from './pods.js';
import { drawLitWanted } from './record.js';

/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box, Point } from '../kit/boxes.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */
/** @import { Input } from '../kit/types.js' */
/** @import { Component } from './components.js' */
/** @import { Layout } from './layout.js' */
/** @import { Entrance } from './links.js' */
/** @import { Pod } from './model.js' */

const PROGRAMS = ['controller-manager', 'api-server', 'scheduler']; // from the left
// In px.
const BALANCER_RADIUS = 13;
const ALL_NAMES_FROM = 205; // of a machine's width

/**
 * @param {Canvas} canvas
 * @param {Layout} layout
 * @returns {Entrance}
 */
export function drawCopies(canvas, layout) {
  const { projection } = canvas.input;
  const { plane, components, gap, isNarrow } = layout;
  const names = machinesOf(projection, 'control-plane');
  const row = { ...components, y: plane.y + 13 };
  const boxes = grid(row, names.length, { height: plane.height - 15, gap: isNarrow ? 4 : 14 });
  const balancer = [centreOf(components)[0], gap.y + BALANCER_RADIUS + 3];
  // One copy can be selected. It is that of a member that is up to date, if possible the leader's.
  const current = names.filter((name) => !rowOf(projection, 'copies', `${name}/etcd`)?.pods);
  const main = current.find((name) => rowOf(projection, 'components', `${name}/etcd`)?.leads) ?? current[0];
  const namedOn = chooseNamedMachines(projection, names, boxes[0].width);
  const members = names.map((name, index) => {
    const box = boxes[index];
    drawMachineCard(canvas, name, box);
    canvas.isDark = !machineRow(projection, name).power;
    const copy = { ...inset(box, isNarrow ? 3 : 7), height: Math.round(box.height * 0.43) };
    const member = drawCopy(canvas, name, copy, name === main);
    const parts = drawComponents(canvas, name, box, {
      top: bottomOf(copy),
      namedOn,
      balancer,
    });
    canvas.isDark = false;
    const notable = [member.component, ...parts].map((part) => (part.wait ? { ...part, note: null } : part));
    drawStatus(canvas, name, box, { components: notable, showsBelief: false });
    return member;
  });
  connectMembers(canvas, members, plane.y + 5);
  const gutter = { ...plane, width: components.x - plane.x - 8 };
  if (!isNarrow) drawSummary(canvas, gutter, names);
  if (!isNarrow) drawLitWanted(canvas, { ...gutter, y: gutter.y + 130, height: gutter.height - 130 });
  return drawBalancer(canvas, balancer, names, gap);
}

/**
 * A member of etcd with the pods that it stores.
 *
 * @type {(canvas: Canvas, name: string, box: Box, isMain: boolean) => {component: Component, centre: Point}}
 */
function drawCopy(canvas, name, box, isMain) {
  const { projection } = canvas.input;
  const component = readComponent(canvas, `${name}/etcd`);
  const row = rowOf(projection, 'components', component.address);
  const radius = Math.round(clamp(Math.min(box.height / 5.5, box.width / 7), 8, 17));
  const centre = [box.x + radius + 4, box.y + radius + 4];
  drawCard(canvas, `copy/${name}`, box, { layer: 'back', tone: 'etcd', className: 'record', radius: 8 });
  const isRunning = component.state === 'runs' || component.state === 'unknown';
  drawDisc(canvas, { ...component, isLit: true }, centre, radius, { hasCrown: isRunning && row?.leads });
  let words = [''];
  if (isRunning && row?.leads) words = [t('etcd leader'), t('leader'), ''];
  else if (isRunning && row?.word === 'no leader') words = [t('knows no leader'), t('no leader'), ''];
  else if (rowOf(projection, 'copies', component.address)?.pods) words = [t('old copy'), t('old'), ''];
  const left = centre[0] + radius + 9;
  const style = { size: box.width < 150 ? 12 : 14, bold: true, width: rightOf(box) - left - 2 };
  const tone = row?.leads ? 'etcd' : 'wait';
  canvas.label(`role/${name}`, [left, centre[1] - (radius > 12 ? 8 : 0)], words, {
    ...style,
    tone,
    color: 'tone',
  });
  if (words[0]) canvas.describe(`${name}: ${words[0]}.`);
  const top = centre[1] + radius + 3;
  const room = { ...inset(box, 4), y: top, height: bottomOf(box) - top - 4 };
  if (isMain || !hidesMachines(projection))
    drawSlips(canvas, listCopiedPods(canvas.input, name), room, { copy: isMain ? '' : name });
  return { component, centre };
}

/** @type {(input: Input, name: string) => Pod[]} */
function listCopiedPods(input, name) {
  const { projection } = input;
  const oldPods = rowOf(projection, 'copies', `${name}/etcd`)?.pods;
  const nodes = new Set(rowsOf(projection, 'pods').map(([, row]) => row.node));
  const pods = oldPods
    ? Object.entries(oldPods).map(([key, { app, hue, is_deleting }]) => {
        return {
          id: key,
          key,
          app,
          hue,
          state: is_deleting ? 'ending' : 'ready',
          label: t('old copy'),
          isUsual: true,
        };
      })
    : [...nodes].flatMap((node) => listStoredPods(input, node));
  return pods.sort((one, other) => one.hue - other.hue || one.key.localeCompare(other.key));
}

/**
 * The components below a copy. Each kind is named on one machine, and a leader has a crown.
 *
 * @type {(canvas: Canvas, name: string, box: Box, options: {top: number, namedOn: string[],
 *   balancer: Point}) => Component[]}
 */
function drawComponents(canvas, name, box, { top, namedOn, balancer }) {
  const { projection } = canvas.input;
  const height = bottomOf(box) - measureFooter(box) - top;
  const radius = Math.round(clamp(Math.min(height / 4.6, box.width / 8), 7, 18));
  const y = top + radius + (height > 60 ? 9 : 4);
  const [middle] = centreOf(box);
  const components = PROGRAMS.map((program, index) => {
    const component = readReplica(canvas, `${name}/${program}`);
    const centre = [middle + (index - 1) * Math.min(box.width / 3 - 1, 110), y];
    const leads =
      component.state !== 'unpowered' && rowOf(projection, 'components', component.address)?.leads;
    drawDisc(canvas, component, centre, radius, { hasCrown: leads });
    if (leads)
      canvas.describe(t('The {name} on {machine} leads.', { name: COMPONENTS[program].name, machine: name }));
    if (program === 'api-server') connectServer(canvas, component, centre, balancer);
    if (namedOn[index] === name) drawName(canvas, component, [centre[0], y + radius + 11], box);
    return component;
  });
  const waiting = components.find(({ wait }) => wait);
  if (waiting && height > 74)
    drawNote(canvas, waiting, [middle, y + radius + 28], {
      anchor: 'middle',
      size: 12,
      width: box.width - 8,
    });
  return [...components, ...drawNodeParts(canvas, name, box)];
}

/**
 * The machine on which each kind of component is named: the last one with power. Narrow machines share the names.
 *
 * @type {(projection: Projection, names: string[], width: number) => string[]}
 */
function chooseNamedMachines(projection, names, width) {
  const last = names.findLast((name) => machineRow(projection, name).power) ?? names[0];
  if (width >= ALL_NAMES_FROM) return PROGRAMS.map(() => last);
  return PROGRAMS.map((_, index) => names[Math.round((index * (names.length - 1)) / 2)]);
}

/** @type {(canvas: Canvas, component: Component, point: Point, machine: Box) => void} */
function drawName(canvas, component, [x, y], machine) {
  const isShared = machine.width < ALL_NAMES_FROM;
  const width = isShared ? machine.width - 4 : machine.width / 3 - 3;
  const point = [isShared ? centreOf(machine)[0] : x, y];
  drawComponentName(canvas, component, point, { anchor: 'middle', width, size: 12 });
}

/**
 * A replica that believes it leads while the Lease names another one says so.
 *
 * @type {(canvas: Canvas, address: string) => Component}
 */
function readReplica(canvas, address) {
  const { projection, tables } = canvas.input;
  const component = readComponent(canvas, address);
  const holder = tables?.leases?.[component.program]?.holder;
  const isDeposed =
    rowOf(projection, 'components', address)?.leads && holder && !address.startsWith(`${holder}/`);
  if (!isDeposed || component.state !== 'runs') return component;
  return { ...component, note: { words: [t('believes it leads'), t('leads too')], tone: 'wait' } };
}

/**
 * The kubelet, the runtime and the other pods of a machine, if the projection has them. They are in its footer.
 *
 * @type {(canvas: Canvas, name: string, box: Box) => Component[]}
 */
function drawNodeParts(canvas, name, box) {
  const { projection } = canvas.input;
  const height = measureFooter(box);
  const side = box.width < 150 ? 34 : 52;
  const room = {
    x: box.x + side,
    y: bottomOf(box) - height + 2,
    width: box.width - 2 * side,
    height: height - 6,
  };
  const radius = clamp(room.width / 8, 4, 11);
  const components = ['kubelet', 'runtime']
    .filter((program) => rowOf(projection, 'components', `${name}/${program}`))
    .map((program) => readComponent(canvas, `${name}/${program}`));
  components.forEach((component, index) =>
    drawDisc(canvas, component, [room.x + radius + index * (2 * radius + 2), centreOf(room)[1]], radius),
  );
  const used = components.length * (2 * radius + 2);
  const podsRoom = { ...room, x: room.x + used, width: room.width - used };
  drawHexagons(canvas, listRunningPods(projection, name), podsRoom, { machine: name });
  return components;
}

/** @type {(canvas: Canvas, server: Component, centre: Point, balancer: Point) => void} */
function connectServer(canvas, { address, state }, centre, balancer) {
  const { projection } = canvas.input;
  const machine = address.split('/')[0];
  const isAnswering = ['runs', 'unknown'].includes(state) && machineRow(projection, machine).cable;
  const bottom = [centre[0], balancer[1] - BALANCER_RADIUS - 7];
  const side = Math.sign(Math.round(centre[0] - balancer[0]));
  const start = { point: balancer, direction: side ? [side, 0] : [0, -1] };
  const path = curve(start, { point: bottom, direction: [0, 1] });
  canvas.route('workstation/kubectl', address, path);
  if (rowOf(projection, 'components', address)?.left_out) return;
  const act = `depth:messages:components/${address}`;
  const line = isAnswering
    ? { end: /** @type {const} */ ('none') }
    : { tone: 'fail', end: /** @type {const} */ ('cross') };
  drawArrow(canvas, `backend/${machine}`, path, { ...line, act });
}

/**
 * Raft, between the members that reach each other.
 *
 * @type {(canvas: Canvas, members: {component: Component, centre: Point}[], bypassY: number) => void}
 */
function connectMembers(canvas, members, bypassY) {
  const { projection } = canvas.input;
  const working = members.filter(
    ({ component }) =>
      component.state === 'runs' && machineRow(projection, component.address.split('/')[0]).cable,
  );
  for (const [index, one] of members.entries())
    for (const other of members.slice(index + 1))
      canvas.route(one.component.address, other.component.address, [one.centre, other.centre]);
  working.slice(1).forEach(({ component, centre }, index) => {
    const start = working[index].centre;
    const areNeighbours = members.indexOf(working[index + 1]) - members.indexOf(working[index]) === 1;
    const y = areNeighbours ? centre[1] + 7 : bypassY;
    const path = [start, [start[0], y], [centre[0], y], centre];
    const act = `depth:messages:components/${component.address}`;
    if (!canvas.isPhone)
      drawArrow(canvas, `raft/${component.address}`, path, { tone: 'etcd', end: 'none', act });
  });
}

/**
 * How many copies answer, and whether that is enough.
 *
 * @type {(canvas: Canvas, room: Box, names: string[]) => void}
 */
function drawSummary(canvas, room, names) {
  const { projection, focus } = canvas.input;
  const { voters = 0, members = names.length } = rowOf(projection, 'metrics', 'shop') ?? {};
  const [x] = centreOf(room);
  const isHidden = hidesMachines(projection);
  const hasMajority = 2 * voters > members;
  const count = isHidden ? String(members) : t('{voters} of {members}', { voters, members });
  const verdict = hasMajority ? t('a majority') : t('no majority');
  /** @type {TextStyle & {tone: string}} */
  const style = {
    anchor: 'middle',
    bold: true,
    color: 'tone',
    tone: hasMajority ? 'etcd' : 'fail',
    width: room.width,
  };
  canvas.label('voters', [x, room.y + 36], count, { ...style, size: 28 });
  const lines = isHidden ? [t('copies of etcd')] : [t('copies of etcd work:'), verdict];
  const place = { x, y: room.y + 64, width: 0, height: 0 };
  canvas.shape('majority', place, { tone: style.tone, className: 'label' }, () =>
    canvas.lines(0, 0, lines, { ...style, size: room.width < 140 ? 11 : 13 }),
  );
  canvas.describe(`${count} ${lines.join(' ')}.`);
  if (focus !== 'control-plane' || statesDiffer(projection, names) || canvas.input.viewer.isRecording) return;
  const label = t('Draw the control plane as one machine');
  const options = {
    act: 'scene:cluster:machines/worker-*',
    label,
    tone: 'you',
    className: 'stepper',
    radius: 12,
  };
  canvas.shape('show-copies', { x: x - 12, y: room.y + 100, width: 24, height: 24 }, options, () => [
    tag('title', null, label),
    tag('rect', { class: 'rail', width: 24, height: 24, rx: 12 }),
    icon(Minimize2, 6, 6, 12),
  ]);
}

/** @type {(canvas: Canvas, point: Point, names: string[], gap: Box) => Entrance} */
function drawBalancer(canvas, [x, y], names, gap) {
  const { projection } = canvas.input;
  const radius = BALANCER_RADIUS;
  const used = names.filter((name) => !rowOf(projection, 'components', `${name}/api-server`)?.left_out);
  const label = t('The load balancer uses {used} of {count} API servers.', {
    used: used.length,
    count: names.length,
  });
  const box = { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius };
  const className = classes('disc is-runs', !canvas.isInCast('load-balancer') && 'pale');
  canvas.shape('load-balancer', box, { tone: 'plain', className, radius, aliases: ['load-balancer'] }, () => [
    tag('title', null, label),
    tag('circle', { class: 'face', cx: radius, cy: radius, r: radius }),
    icon(Scale, radius - 8, radius - 8),
  ]);
  if (!canvas.isPhone || !canvas.input.viewer.hasCaption)
    canvas.label('balancer-name', [x + radius + 8, bottomOf(gap) - 21], t('load balancer'), {
      size: 12,
      color: 'soft',
      className: 'halo',
    });
  canvas.describe(label);
  const isUp = rowOf(projection, 'metrics', 'shop')?.servers !== 0;
  return { point: [x, y], fork: [x, y], isUp };
}
