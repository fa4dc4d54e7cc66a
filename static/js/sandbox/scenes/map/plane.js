/** The control plane as one card: the record, and below it the components that work on it. */
import { Maximize2 } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { machineState } from '../../projection/states.js';
import { bottomOf, centreOf, clamp, rightOf } from '../kit/boxes.js';
import { widthOf } from '../kit/canvas.js';
import { drawPowerSwitch } from '../kit/controls.js';
import { icon } from '../kit/icons.js';
import { hasSwitches, hidesMachines, machineRow, machinesOf } from '../kit/machines.js';
import { drawCard } from '../kit/shapes.js';
import { drawComponentName, drawDisc, drawNote, readComponent } from './components.js';
import { drawLink } from './links.js';
import { isIntroduced, listRunningPods } from './model.js';
import { drawHexagons } from './pods.js';
import { drawRecord } from './record.js';

/** @import { Box, Point } from '../kit/boxes.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */
/** @import { Component } from './components.js' */
/** @import { Layout } from './layout.js' */
/** @import { Entrance } from './links.js' */

const MANIFESTS = '/etc/kubernetes/manifests';
const SWITCH_WIDTH = 28; // px

/**
 * @param {Canvas} canvas
 * @param {Layout} layout
 * @returns {Entrance | null} Null until a tour has introduced the API server.
 */
export function drawPlane(canvas, layout) {
  const { projection } = canvas.input;
  const names = machinesOf(projection, 'control-plane');
  const isDark = names.length === 1 && !machineRow(projection, names[0]).power;
  const className = classes('host', isDark && 'unpowered');
  drawCard(canvas, 'control-plane', layout.plane, { layer: 'back', className, radius: 14 });
  canvas.isDark = isDark;
  drawRecord(canvas, layout, readMerged(canvas, names, 'etcd'));
  const entrance = isIntroduced(canvas.input, 'api-server') ? drawComponents(canvas, layout, names) : null;
  drawStrip(canvas, layout, names);
  canvas.isDark = false;
  return entrance;
}

/**
 * One component for all replicas of a program: the leader, or else the first.
 *
 * @type {(canvas: Canvas, names: string[], program: string) => Component}
 */
function readMerged(canvas, names, program) {
  const replicas = names.map((name) => `${name}/${program}`);
  const leader = replicas.find((address) => rowOf(canvas.input.projection, 'components', address)?.leads);
  return readComponent(canvas, leader ?? replicas[0], replicas);
}

/** @type {(canvas: Canvas, layout: Layout, names: string[]) => Entrance} */
function drawComponents(canvas, layout, names) {
  const { components: row, record, isNarrow } = layout;
  const radius = Math.round(clamp(row.height * (isNarrow ? 0.24 : 0.33), 14, 24));
  const [x] = centreOf(row);
  const y = row.y + (isNarrow ? radius + 10 : row.height * 0.54);
  const distance = isNarrow ? row.width * 0.33 : clamp(row.width * 0.27, 136, 280);
  const server = readMerged(canvas, names, 'api-server');
  const toRecord = [
    [x, y],
    [x, bottomOf(record)],
  ];
  drawLink(canvas, 'etcd', toRecord, {
    from: readMerged(canvas, names, 'etcd'),
    isLit: server.isLit,
    numberAt: 1,
  });
  canvas.route('*/api-server', '*/etcd', toRecord);
  drawDisc(canvas, server, [x, y], radius);
  const serverStyle = { width: distance - 2 * radius - 14, size: isNarrow ? 12 : 14 };
  drawComponentName(canvas, server, [x + radius + 6, y - (isNarrow ? 18 : 13)], serverStyle);
  drawNote(canvas, server, [x + radius + 6, y + 13], { ...serverStyle, size: 12 });

  for (const [program, side] of /** @type {const} */ ([
    ['controller-manager', -1],
    ['scheduler', 1],
  ])) {
    if (!isIntroduced(canvas.input, program)) continue;
    const component = readMerged(canvas, names, program);
    const centre = [x + side * distance, y];
    const path = [centre, [x, y]];
    const numberAt = (radius + 20) / distance;
    drawLink(canvas, program, path, { from: component, numberAt: side < 0 ? 0.5 : numberAt });
    canvas.route(`*/${program}`, '*/api-server', path);
    drawDisc(canvas, component, centre, radius);
    drawWords(canvas, layout, component, { centre, radius, side });
  }
  return {
    point: [x, y],
    fork: [x, bottomOf(layout.plane) - 6],
    isUp: server.state === 'runs' || server.state === 'unknown',
  };
}

/**
 * The name and the note of a component: on its outer side, or on a phone below it.
 *
 * @type {(canvas: Canvas, layout: Layout, component: Component, place: {centre: Point, radius: number,
 *   side: number}) => void}
 */
function drawWords(canvas, { plane, strip, isNarrow }, component, { centre: [x, y], radius, side }) {
  const anchor = side < 0 ? 'end' : 'start';
  if (isNarrow) {
    const width = 2 * Math.min(x - plane.x, rightOf(plane) - x) - 4;
    drawComponentName(canvas, component, [x, y + radius + 13], { anchor: 'middle', size: 12, width });
    const point = [side < 0 ? strip.x : rightOf(strip), centreOf(strip)[1]];
    drawNote(canvas, component, point, {
      anchor: side < 0 ? 'start' : 'end',
      size: 12,
      width: strip.width / 2 - 12,
    });
    return;
  }
  const edge = x + side * (radius + 14);
  const width = side < 0 ? edge - plane.x - 8 : rightOf(plane) - edge - 8;
  drawComponentName(canvas, component, [edge, y - (component.note ? 10 : 0)], { anchor, width, size: 15 });
  drawNote(canvas, component, [edge, y + 10], { anchor, width });
}

/**
 * The machines of the control plane, at the right end of the strip, and a title at its left end.
 *
 * @type {(canvas: Canvas, layout: Layout, names: string[]) => void}
 */
function drawStrip(canvas, layout, names) {
  const { strip, components, isNarrow } = layout;
  const { projection, viewer, focus } = canvas.input;
  const y = centreOf(strip)[1];
  const half = strip.width / 2 - 30;
  if (!isNarrow) drawTitle(canvas, names, [strip.x, y], centreOf(components)[0] - strip.x - 70);
  if (focus === 'overview') return;
  const place = isNarrow ? { ...strip, y: components.y + 3 } : strip;
  let right = rightOf(place) + (isNarrow ? 4 : 0);
  if (names.length > 1) right = drawOpener(canvas, names, { ...place, width: right - place.x });
  const hasRoom = !isNarrow && names.length * 84 < half - 50;
  if (names.length === 1 || (hasRoom && !viewer.cast))
    for (const name of names.toReversed()) right = drawMachineName(canvas, name, right, place, isNarrow) - 10;

  const left = isNarrow ? strip.x + half + 50 : centreOf(components)[0] + 56;
  if (isNarrow) right = rightOf(strip);
  if (names.length === 1 && rowOf(projection, 'components', `${names[0]}/kubelet`))
    for (const program of ['runtime', 'kubelet']) {
      const component = readComponent(canvas, `${names[0]}/${program}`);
      const style = { size: 12, color: /** @type {const} */ ('tone'), tone: program, bold: component.isLit };
      if (!isNarrow && component.isLit)
        right = canvas.label(`plane-name/${program}`, [right, y], program, { ...style, anchor: 'end' }).x - 6;
      drawDisc(canvas, component, [right - 10, y], 10);
      right -= 28;
    }
  const hosts = names.filter((name) => listRunningPods(projection, name).length);
  hosts.forEach((machine, index) => {
    const width = clamp((right - left) / hosts.length, 18, 90);
    const box = { ...strip, x: right - (hosts.length - index) * width, width };
    drawHexagons(canvas, listRunningPods(projection, machine), box, { machine });
  });
}

/**
 * The title says where the components come from if the system pods are shown, and why one fails if it does.
 *
 * @type {(canvas: Canvas, names: string[], point: Point, width: number) => void}
 */
function drawTitle(canvas, names, point, width) {
  const { projection, viewer, tables } = canvas.input;
  const failed = rowsOf(projection, 'components').find(
    ([, row]) => row.error && !row.running && names.includes(row.machine),
  )?.[1];
  /** @type {TextStyle} */
  let style = { size: 12, color: 'soft', width };
  let titles = viewer.cast && !viewer.isRecording ? [''] : [t('control plane')];
  if (failed?.error) {
    // An error of Go ends with its cause.
    const parts = failed.error.split(': ');
    titles = parts.map((_, index) => `${failed.program}: ${parts.slice(index).join(': ')}`);
    style = { ...style, color: 'fail' };
    canvas.describe(titles[0]);
  } else if (
    (viewer.showsSystem || tables?.system_pods) &&
    (viewer.introduced?.includes('static-pods') ?? true)
  ) {
    titles = [t('static pods, from the files in {folder}', { folder: MANIFESTS }), t('static pods')];
  }
  canvas.label('plane-title', point, [...titles, ''], style);
}

/**
 * The button that draws each machine. It stands for them while they have no names. Returns where it begins.
 *
 * @type {(canvas: Canvas, names: string[], room: Box) => number}
 */
function drawOpener(canvas, names, room) {
  const box = { x: rightOf(room) - 24, y: centreOf(room)[1] - 12, width: 24, height: 24 };
  const label = t('Show the {count} machines of the control plane', { count: names.length });
  const options = {
    act: 'scene:cluster:control-plane',
    label,
    tone: 'you',
    className: 'stepper',
    radius: 12,
  };
  // A recording and a comparison cannot change their picture.
  if (!canvas.input.viewer.isRecording)
    canvas.shape('show-copies', box, options, () => [
      tag('title', null, label),
      tag('rect', { class: 'rail', width: 24, height: 24, rx: 12 }),
      icon(Maximize2, 6, 6, 12),
    ]);
  for (const name of names) canvas.fallbackPlaces[`machines/${name}`] = box;
  canvas.describe(t('The control plane has {count} machines.', { count: names.length }));
  return box.x - 8;
}

/**
 * The name of a machine with its switch, ending at `right`. Returns where it begins.
 *
 * @type {(canvas: Canvas, name: string, right: number, row: Box, isNarrow: boolean) => number}
 */
function drawMachineName(canvas, name, right, row, isNarrow) {
  const { projection } = canvas.input;
  const machine = machineRow(projection, name);
  const isHidden = hidesMachines(projection);
  const { label, isHealthy, lost } = machineState(projection, name, machine);
  const hasSwitch = hasSwitches(canvas.input);
  const text = isHealthy || isHidden || isNarrow ? name : `${name}: ${label}`;
  /** @type {TextStyle} */
  const style = { size: 12, bold: true, color: lost ? 'fail' : isHealthy || isHidden ? 'soft' : 'wait' };
  const width = widthOf(text, style) + 8;
  const y = centreOf(row)[1];
  const beside = hasSwitch && !isNarrow ? SWITCH_WIDTH + 4 : 0;
  const box = { x: right - beside - width, y: y - 12, width, height: 24 };
  const state = isHidden ? t('state unknown') : label;
  const options = {
    reference: `machines/${name}`,
    label: joinLabel(name, t('control-plane machine'), state),
  };
  const className = classes('tag', lost && 'lost');
  drawCard(canvas, `machines/${name}`, box, { ...options, className, radius: 6 }, () => [
    canvas.text(4, 12, text, style),
  ]);
  const centre = [right - SWITCH_WIDTH / 2, isNarrow ? y + 24 : y];
  if (hasSwitch) drawPowerSwitch(canvas, name, centre, { isOn: machine.power, width: SWITCH_WIDTH });
  if (!isHealthy && !isHidden) canvas.describe(`${name}: ${label}.`);
  return box.x;
}
