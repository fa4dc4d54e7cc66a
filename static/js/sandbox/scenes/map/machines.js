/** The machines below the record, with what really runs on them. */
import { CircleQuestionMark, Unplug, ZapOff } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { classes, joinLabel } from '../../../shared/tag.js';
import { rowOf } from '../../projection/projection.js';
import { machineState, NODE_STATUSES } from '../../projection/states.js';
import { bottomOf, centreOf, clamp, overlaps, rightOf } from '../kit/boxes.js';
import { widthOf } from '../kit/canvas.js';
import { drawPowerSwitch, SWITCH_WIDTH } from '../kit/controls.js';
import { COMPONENTS, icon } from '../kit/icons.js';
import { hasSwitches, hidesMachines, machineRow } from '../kit/machines.js';
import { CHIP_HEIGHT, drawArrow, drawCard, drawChip } from '../kit/shapes.js';
import { drawComponentName, drawDisc, readComponent } from './components.js';
import { drawKubeletLink } from './links.js';
import { isIntroduced, listRunningPods } from './model.js';
import { drawHexagons } from './pods.js';

/** @import { Box, Point } from '../kit/boxes.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */
/** @import { Component, Note } from './components.js' */
/** @import { Layout } from './layout.js' */
/** @import { Entrance } from './links.js' */

/**
 * @typedef {object} Worker
 * @property {string} name
 * @property {Box} box
 * @property {{component: Component, centre: Point}[]} parts
 * @property {number} radius Of its components.
 * @property {number} namesY
 * @property {Box} room For its pods.
 * @property {Record<string, Box>} cells Of its pods, once they are drawn.
 */

const PROGRAMS = ['kubelet', 'runtime', 'kube-proxy'];
/** From this width in px, the stream of visitors enters a machine between its name and its switch. */
export const OPEN_FOOTER_FROM = 156;

/** @param {Box} box Of a machine. */
export const measureFooter = ({ height }) => (height < 130 ? 24 : 34);

/**
 * @param {Canvas} canvas
 * @param {Layout} layout
 * @param {{entrance: Entrance | null, failing: Set<string>, showsBelief: boolean}} options `failing`: the pods
 *   at which requests fail. `showsBelief`: there are no columns that tell the condition of the Nodes.
 */
export function drawWorkers(canvas, layout, { entrance, failing, showsBelief }) {
  const { projection } = canvas.input;
  const workers = Object.entries(layout.machines).map(([name, box]) => arrangeWorker(canvas, name, box));
  for (const worker of workers) {
    const { name, box, parts, radius, room } = worker;
    const pods = listRunningPods(projection, name);
    drawMachineCard(canvas, name, box);
    for (const { component, centre } of parts) {
      drawDisc(canvas, component, centre, radius);
      if (entrance && component.program === 'kubelet')
        drawKubeletLink(canvas, entrance, component, [centre[0], centre[1] - radius]);
    }
    worker.cells = drawHexagons(canvas, pods, room, { machine: name, failing, isMinor: showsBelief });
    if (hidesMachines(projection)) drawUnknown(canvas, name, room);
    else
      canvas.describe(
        ...pods.map(({ key, label }) => t('{key} on {name} {label}.', { key, name, label })).slice(0, 12),
      );
    const components = parts.map(({ component }) => component);
    drawStatus(canvas, name, box, { components, showsBelief });
  }
  drawNames(canvas, workers);
  if (canvas.isInCast('zones')) drawZones(canvas, layout, workers);
  return workers;
}

/** @type {(canvas: Canvas, name: string, box: Box) => Worker} */
function arrangeWorker(canvas, name, box) {
  const radius = Math.floor(clamp(Math.min(box.width / 7, box.height / 11), 5, 17));
  const spacing = Math.min(box.width * 0.33, 96);
  const y = box.y + radius + (box.height < 130 ? 10 : 14);
  const parts = PROGRAMS.map((program, index) => ({
    component: readComponent(canvas, `${name}/${program}`),
    centre: [centreOf(box)[0] + (index - 1) * spacing, y],
  })).filter(({ component }) => isIntroduced(canvas.input, component.program));
  const namesY = y + radius + (box.height < 130 ? 8 : 11);
  const top = namesY + 8;
  const room = {
    x: box.x + 3,
    y: top,
    width: box.width - 6,
    height: bottomOf(box) - measureFooter(box) - top,
  };
  return { name, box, parts, radius, namesY, room, cells: {} };
}

/**
 * The card of a machine, with its name and its switch at the bottom.
 *
 * @param {Canvas} canvas
 * @param {string} name
 * @param {Box} box
 */
export function drawMachineCard(canvas, name, box) {
  const { projection } = canvas.input;
  const row = machineRow(projection, name);
  const isHidden = hidesMachines(projection);
  const { label, lost, faults } = machineState(projection, name, row);
  const hasSwitch = hasSwitches(canvas.input);
  const isSmall = box.width < 120 || box.height < 130;
  const switchWidth = isSmall ? clamp(box.width * 0.5, 22, 28) : SWITCH_WIDTH;
  const padding = box.width < 120 ? 4 : 10;
  const y = box.height - measureFooter(box) / 2 - 1;
  const room =
    box.width >= OPEN_FOOTER_FROM && row.role === 'worker'
      ? box.width / 2 - 10
      : box.width - (hasSwitch ? switchWidth + padding + 1 : 0);
  const isLit = canvas.isInCast(`machines/${name}`);
  const widest = name.replace(/\d/g, '0'); // so that all machines get the same wording
  const size = [isLit ? 15 : 13, 14, 13, 12].find(
    (size) => widthOf(widest, { size, bold: true }) <= room - padding,
  );
  /** @type {TextStyle} */
  const style = {
    size: Math.min(size ?? 11, isLit ? 15 : 13),
    bold: true,
    color: isLit ? 'ink' : 'soft',
    width: room - padding,
  };
  const state = isHidden ? t('state unknown') : lost || faults.length ? label : t('has power');
  const role = row.role === 'worker' ? t('worker machine') : t('control-plane machine');
  const options = {
    layer: /** @type {const} */ ('back'),
    radius: isSmall ? 8 : 12,
    reference: `machines/${name}`,
    label: joinLabel(name, role, t('zone {zone}', row), state),
    className: classes('host machine', lost && 'lost', !row.power && 'unpowered', isHidden && 'is-unknown'),
  };
  const fitsName = widthOf(widest, style) <= room - padding;
  const number = name.split('-').at(-1) ?? '';
  drawCard(canvas, `machines/${name}`, box, options, () => [
    canvas.text(padding, y, fitsName ? name : [`${name[0]}${number}`, number], style),
    ,
  ]);
  const centre = [rightOf(box) - padding - switchWidth / 2, box.y + y];
  if (hasSwitch) drawPowerSwitch(canvas, name, centre, { isOn: row.power, width: switchWidth });
  canvas.describe(`${name}: ${state}.`);
}

/**
 * In an incident, nobody can see what runs on a machine.
 *
 * @type {(canvas: Canvas, name: string, room: Box) => void}
 */
function drawUnknown(canvas, name, room) {
  const size = Math.min(room.width, room.height, 44) * 0.8;
  const [x, y] = centreOf(room);
  const box = { x: x - size / 2, y: y - size / 2, width: size, height: size };
  canvas.shape(`unknown/${name}`, box, { className: 'label' }, () =>
    icon(CircleQuestionMark, 0, 0, size, 'faint'),
  );
}

/**
 * A label on the upper edge of a machine says what is wrong with it, or else the news of a component.
 *
 * @param {Canvas} canvas
 * @param {string} name
 * @param {Box} box
 * @param {{components: Component[], showsBelief: boolean}} options
 */
export function drawStatus(canvas, name, box, options) {
  const status = chooseStatus(canvas, name, options);
  if (!status) return;
  const { power, cable } = machineRow(canvas.input.projection, name);
  const shape = !power ? ZapOff : !cable ? Unplug : undefined;
  const margin = box.width < 120 ? 0 : 6;
  // Beside the copies, the load balancer can be above the middle of a wide machine.
  const width = options.showsBelief && box.width > 290 ? box.width / 2 - 22 : box.width - 2 * margin;
  const extra = shape ? 32 : 16;
  const text = status.words.find((words) => widthOf(words, { size: 12, bold: true }) + extra <= width) ?? '';
  if (!text && !shape) return;
  const chipWidth = widthOf(text, { size: 12, bold: true }) + (text ? extra : 26);
  const corner = [rightOf(box) - margin - chipWidth, box.y - CHIP_HEIGHT / 2 - 2];
  drawChip(canvas, `status/${name}`, corner, text, {
    tone: status.tone,
    icon: shape,
    className: 'outlined label',
  });
}

/** @type {(canvas: Canvas, name: string, options: {components: Component[], showsBelief: boolean}) => Note | null} */
function chooseStatus(canvas, name, { components, showsBelief }) {
  const { projection } = canvas.input;
  const row = machineRow(projection, name);
  const { label, lost, faults, isHealthy } = machineState(projection, name, row);
  const node = rowOf(projection, 'nodes', name);
  const belief = showsBelief && node ? NODE_STATUSES[node.ready] : '';
  const shortLabel = row.power ? t('cut off') : t('off');
  const withBelief = belief
    ? [label, shortLabel].map((state) => t('{state}, believed {belief}', { state, belief }))
    : [];
  if (lost) return { words: [...withBelief, label, shortLabel], tone: 'fail' };
  if (faults.length) return { words: [label, faults[0], t('faulty')], tone: 'wait' };
  const noted = components.filter(({ note }) => note);
  const { note, program, wait, state } =
    noted.find((component) => component.state !== 'runs') ?? noted[0] ?? {};
  if (note && program) {
    const named = note.words.map(
      (words) => `${COMPONENTS[program].name}${wait || state === 'runs' ? '' : ':'} ${words}`,
    );
    return { words: [...named, ...note.words], tone: note.tone };
  }
  if (showsBelief && !isHealthy) return { words: [t('believed: {label}', { label }), label], tone: 'wait' };
  if (node?.unschedulable && showsBelief) return { words: [t('cordoned')], tone: 'wait' };

  return null;
}

/**
 * Name each kind of component once: where the step is about it, or else on the first machine with power and
 * room. Spread over the machines, the names were taken for their roles.
 *
 * @type {(canvas: Canvas, workers: Worker[]) => void}
 */
function drawNames(canvas, workers) {
  /** @type {Box[]} */
  const taken = [];
  const parts = workers.flatMap((worker) => worker.parts.map((part) => ({ ...part, worker })));
  const rank = (/** @type {Component} */ { isLit, state }) =>
    2 * Number(isLit) + Number(state !== 'unpowered');
  // The outer names come first, because the middle one can move aside.
  for (const program of ['kubelet', 'kube-proxy', 'runtime']) {
    const candidates = parts.filter(({ component }) => component.program === program);
    for (const { component, centre, worker } of candidates.sort(
      (one, other) => rank(other.component) - rank(one.component),
    )) {
      const { box, namesY } = worker;
      const isLarge = component.isLit && box.width >= (canvas.input.viewer.cast ? 120 : 200);
      const size = isLarge ? 14 : box.width >= 200 ? 12 : 11;
      const width = widthOf(program, { size, bold: component.isLit }) + 7;
      const reach = Math.max((box.width - width) / 2, 0);
      const [middle] = centreOf(box);
      const place = [0, -2, -4, -6, -8, -10, -12]
        .map((shift) => clamp(centre[0] + shift, middle - reach, middle + reach) - width / 2)
        .map((x) => ({ x: clamp(x, 0, canvas.input.width - width), y: 0, width, height: 1 }))
        .find((candidate) => !taken.some((other) => overlaps(candidate, other)));
      if (!place) continue;
      taken.push(place);
      canvas.isDark = component.state === 'unpowered';
      drawComponentName(canvas, component, [centreOf(place)[0], namesY], { anchor: 'middle', size });
      canvas.isDark = false;
      break;
    }
  }
}

/**
 * Underline the neighbours that share a zone. Where the stream leaves no room, label the first of them.
 *
 * @type {(canvas: Canvas, layout: Layout, workers: Worker[]) => void}
 */
function drawZones(canvas, { streamY }, workers) {
  const zones = workers.map(({ name }) => machineRow(canvas.input.projection, name).zone);
  if (new Set(zones).size < 2) return;
  for (const [index, { name, box }] of workers.entries()) {
    const zone = zones[index];
    if (zone === zones[index - 1]) continue;
    const end = zones.findIndex((other, position) => position > index && other !== zone);
    const right = rightOf(workers[(end < 0 ? workers.length : end) - 1].box);
    const wordings = [t('zone {zone}', { zone }), zone, ''];
    const hasRoomBelow = streamY - bottomOf(box) >= 24;
    if (!hasRoomBelow && !canvas.input.viewer.cast) continue;
    const y = hasRoomBelow ? bottomOf(box) + 9 : box.y - 7;
    const style = /** @type {TextStyle} */ ({ size: 11, color: 'soft', width: box.width / 2 - 14 });
    const label = canvas.label(`zone/${name}`, [box.x + 4, y], wordings, style);
    const line = [rightOf(label) + 5, right - 4].map((x) => [x, y]);
    drawArrow(canvas, `zone-line/${name}`, line, { end: 'none', dashed: true });
  }
}
