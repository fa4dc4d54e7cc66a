/** The control plane with each of its machines, the load balancer in front of them, and who holds each Lease. */
import { describeStatus } from '../../projection/states.js';
import { KeyRound, Minimize2, Scale } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { machineState } from '../../projection/states.js';
import { bottomOf, centreOf, countColumns, curve, grid, port, rightOf } from '../kit/boxes.js';
import { COMPONENTS } from '../kit/icons.js';
import { drawComponent, drawMachine, MACHINE_HEADER, machineRow, machinesOf } from '../kit/machines.js';
import { drawPodGrid } from '../kit/pods.js';
import { drawArrow, drawChip, drawTile, IDLE_LINE, LOST_MESSAGE } from '../kit/shapes.js';
import { measurePodsHeight, otherPodsOn } from './static_pods.js';
import { drawKubectl, isLatest } from './steps.js';

/** @import { ComponentRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Input } from '../kit/types.js' */
/** @import { Plane } from './control_plane.js' */
/** @import { Steps } from './steps.js' */

const PROGRAMS = ['controller-manager', 'scheduler', 'etcd', 'api-server']; // from the top
/** @type {ComponentRow['word'][]} */
const WAITING_STATUSES = ['unhealthy', 'no etcd'];
const NARROW_WIDTH = 150; // px of a machine's width

/**
 * Whether the machines of the control plane are drawn separately: they are the focus, the user must pick one,
 * or their states differ.
 *
 * @param {Input} input
 */
export function showsReplicas({ projection, focus, viewer }) {
  const names = machinesOf(projection, 'control-plane');
  if (names.length < 2) return false;
  if (focus === 'control-plane' || focus.startsWith('machines/cp-')) return true;
  const among = viewer.picks?.among ?? [];
  return (
    (among.length > 0 && among.every((pattern) => pattern.startsWith('machines/cp-'))) ||
    statesDiffer(projection, names)
  );
}

/** @type {(projection: Projection, names: string[]) => boolean} */
function statesDiffer(projection, names) {
  const machines = names.map((name) => machineState(projection, name, machineRow(projection, name)));
  if (machines.some(({ lost, faults }) => lost || faults.length)) return true;
  const states = rowsOf(projection, 'components')
    .filter(([, row]) => PROGRAMS.includes(row.program))
    .map(([, row]) => `${row.program} ${row.running} ${row.frozen}`);
  return new Set(states).size > PROGRAMS.length;
}

/**
 * @param {Canvas} canvas
 * @param {Steps} steps
 * @returns {Plane}
 */
export function drawReplicas(canvas, steps) {
  const { area, isPhone, isCompact, input } = canvas;
  const { projection } = input;
  const names = machinesOf(projection, 'control-plane');
  const gap = isPhone ? 6 : 24;
  const columns = countColumns(area.width, names.length, 104, gap);
  const pitch = isPhone || input.height < 620 ? 30 : 36;
  // Unless the machines are the subject, a minimal drawing has their components as a row of icons.
  const rows = canvas.isMinimal && !isPhone && input.focus !== 'control-plane' ? 1 : PROGRAMS.length;
  const podsHeight = measurePodsHeight(projection, names, (area.width + gap) / columns - gap - 21);
  const boxes = grid(area, names.length, {
    columns,
    gap,
    height: MACHINE_HEADER + rows * pitch + 4 + podsHeight,
  });
  const zones = new Set(names.map((name) => machineRow(projection, name).zone));
  const top = bottomOf(boxes[boxes.length - 1]) + (pitch > 30 ? 44 : 30);
  const width = isPhone ? 150 : isCompact && area.width > 700 ? 300 : 200;
  const entrance = {
    x: area.x + (area.width - width) / 2,
    y: top,
    width,
    height: isPhone || isCompact ? 34 : 46,
  };
  /** @type {Record<string, Box>} */
  const tiles = {};
  let usedCount = 0;
  let silentMachine = ''; // a machine that is still used, although it does not answer
  names.forEach((name, index) => {
    const note = zones.size > 1 ? t('zone {zone}', { zone: machineRow(projection, name).zone }) : '';
    const room = drawMachine(canvas, name, boxes[index], { note });
    const isNarrow = boxes[index].width < NARROW_WIDTH;
    const inner = isNarrow ? { ...room, x: room.x - 6, width: room.width + 12 } : room;
    const cells = grid(inner, PROGRAMS.length, {
      columns: PROGRAMS.length / rows,
      height: pitch - 5,
      gap: 5,
    });
    PROGRAMS.forEach((program, cell) => {
      const address = `${name}/${program}`;
      tiles[address] = cells[cell];
      drawReplica(canvas, address, tiles[address], steps);
    });
    drawPodGrid(canvas, name, otherPodsOn(projection, name), {
      ...inner,
      y: room.y + rows * pitch,
      height: podsHeight - 6,
    });
    const server = rowOf(projection, 'components', `${name}/api-server`);
    const row = machineRow(projection, name);
    const isAnswering = row.power && row.cable && server?.running !== false && !server?.frozen;
    const path = curve(port(entrance, 'top', (index + 1) / (names.length + 1)), port(boxes[index], 'bottom'));
    const usedLine = isAnswering ? { tone: 'api-server' } : LOST_MESSAGE;
    const line = server?.left_out ? IDLE_LINE : usedLine;
    const act = `depth:messages:components/${name}/api-server`;
    if (columns === names.length) drawArrow(canvas, `backend/${name}`, path, { ...line, act });
    canvas.route('workstation/kubectl', `${name}/api-server`, path);
    if (!server?.left_out) usedCount += 1;
    if (!server?.left_out && !isAnswering) silentMachine = name;
  });
  if (rows > 1) connectMembers(canvas, names.slice(0, columns), tiles, boxes);

  const detail = silentMachine
    ? t('still sends to {machine}', { machine: silentMachine })
    : t('uses {used} of {count} API servers', { used: usedCount, count: names.length });
  drawTile(canvas, 'load-balancer', entrance, {
    icon: Scale,
    title: t('load balancer'),
    tone: 'plain',
    detail: [detail, silentMachine ? '' : `${usedCount}/${names.length}`],
    detailColor: silentMachine ? 'fail' : usedCount < names.length ? 'wait' : 'soft',
  });
  canvas.describe(`${t('load balancer')}: ${detail}.`);
  const kubectlBox = { x: area.x, y: centreOf(entrance)[1] - 15, width: isPhone ? 88 : 108, height: 30 };
  drawKubectl(canvas, kubectlBox);
  const path = [port(kubectlBox, 'right').point, port(entrance, 'left').point];
  drawArrow(canvas, 'link/kubectl', path, steps.kubectl ? { tone: 'you' } : IDLE_LINE);
  if (steps.kubectl && !isPhone)
    canvas.label('request/kubectl', [entrance.x - 14, path[0][1] - 12], [steps.kubectl.request, ''], {
      size: 12,
      bold: true,
      color: 'tone',
      tone: 'you',
      anchor: 'end',
      width: entrance.x - rightOf(kubectlBox) - 20,
    });
  drawLeases(canvas, rightOf(entrance) + 16, bottomOf(entrance) - 48);
  if (input.focus === 'control-plane' && !statesDiffer(projection, names) && !isPhone)
    drawChip(canvas, 'show-replicas', [area.x, top - 26], t('Draw as one'), {
      icon: Minimize2,
      tone: 'you',
      act: 'scene:cluster:machines/worker-*',
      label: t('Draw as one machine'),
    });
  return { bottom: bottomOf(entrance), entrance, gap: 76 };
}

/** @type {(canvas: Canvas, address: string, box: Box, steps: Steps) => void} */
function drawReplica(canvas, address, box, steps) {
  const { projection } = canvas.input;
  const [name, program] = address.split('/');
  const row = rowOf(projection, 'components', address);
  const holder = canvas.input.tables?.leases?.[program]?.holder;
  const isDeposed = row?.leads && holder && holder !== name;
  const isCutOff = row?.word === 'stands by' && !reachesServer(projection, row);
  const isWaiting = isDeposed || isCutOff || !row || WAITING_STATUSES.includes(row.word);
  let label = row ? describeStatus(row) : '';
  if (isDeposed) label = t('believes it leads');
  else if (isCutOff) label = t('cut off');
  const step = steps[program]?.address === address ? steps[program] : null;
  const usualDetail = step ? [step.result, label] : label;
  drawComponent(canvas, address, box, {
    ...(box.width < 90 && { title: [COMPONENTS[program].name, ''] }),
    detail: isDeposed ? [label, t('leads too')] : usualDetail,
    detailColor: isWaiting ? 'wait' : 'soft',
    dimmed: row?.word === 'stands by' && !step,
    active: Boolean(step) && isLatest(steps, program),
  });
  if (!row?.leads) return;
  canvas.describe(t('The {name} on {machine} leads.', { name: COMPONENTS[program].name, machine: name }));
  if (program === 'controller-manager') canvas.birthplace = [box.x, box.y];
}

/**
 * A standby uses the API server on its own machine, so it cannot take over without that one.
 *
 * @type {(projection: Projection, row: ComponentRow) => boolean}
 */
function reachesServer(projection, row) {
  const server = rowOf(projection, 'components', `${row.machine}/api-server`);
  return Boolean(isWorking(server)) && server?.word !== 'no etcd';
}

/** @param {ComponentRow} [row] */
const isWorking = (row) => Boolean(row?.running && !row.frozen);

/**
 * Raft between neighbouring members of etcd. Working members are also linked below the machines of lost ones,
 * and the first to the last of three, because each member talks to every other.
 *
 * @type {(canvas: Canvas, names: string[], tiles: Record<string, Box>, boxes: Box[]) => void}
 */
function connectMembers(canvas, names, tiles, boxes) {
  const { projection } = canvas.input;
  const working = names.filter(
    (name) =>
      machineRow(projection, name).cable && isWorking(rowOf(projection, 'components', `${name}/etcd`)),
  );
  /** @param {number} index Of the machine to the left of the gap. */
  const gapAfter = (index) => (rightOf(boxes[index]) + boxes[index + 1].x) / 2;
  working.slice(1).forEach((name, index) => {
    const partner = names.length === 3 ? working[0] : working[index];
    const [from, to] = [partner, name].map((end) => names.indexOf(end));
    if (to === from + 1) return;
    const start = port(tiles[`${names[from]}/etcd`], 'right', 0.8).point;
    const end = port(tiles[`${name}/etcd`], 'left', 0.8).point;
    const [left, right, y] = [gapAfter(from), gapAfter(to - 1), bottomOf(boxes[from]) + 6];
    const path = [start, [left, start[1]], [left, y], [right, y], [right, end[1]], end];
    drawArrow(canvas, `raft-bypass/${name}`, path, { tone: 'etcd', end: 'none' });
  });
  names.forEach((name, index) => {
    for (const other of names.slice(index + 1)) {
      const path = [port(tiles[`${name}/etcd`], 'right').point, port(tiles[`${other}/etcd`], 'left').point];
      canvas.route(`${name}/etcd`, `${other}/etcd`, path);
      if (other !== names[index + 1]) continue;
      const isCut = !working.includes(name) || !working.includes(other);
      const act = `depth:messages:components/${name}/etcd`;
      drawArrow(canvas, `raft/${name}`, path, {
        tone: isCut ? 'fail' : 'etcd',
        dashed: isCut,
        end: 'none',
        act,
      });
    }
  });
}

/** @type {(canvas: Canvas, x: number, y: number) => void} */
function drawLeases(canvas, x, y) {
  const width = rightOf(canvas.area) - x;
  Object.entries(canvas.input.tables?.leases ?? {}).forEach(([program, { holder }], index) => {
    const isRenewed = isWorking(rowOf(canvas.input.projection, 'components', `${holder}/${program}`));
    const words = t('Lease of the {name}: {holder}', { name: COMPONENTS[program].name, holder });
    const wordings = [words, t('Lease: {holder}', { holder }), holder];
    drawChip(canvas, `lease/${program}`, [x, y + index * 26], wordings, {
      icon: KeyRound,
      tone: isRenewed ? program : 'plain',
      aliases: [`object/leases/kube-system/kube-${program}`],
      width,
    });
    canvas.describe(`${words}.`);
  });
}
