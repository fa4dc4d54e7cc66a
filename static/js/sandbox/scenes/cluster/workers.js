/** The workers: their components and pods, and the Node status of any that is unhealthy. */
import { Ban, Eye } from 'lucide';
import { t } from '../../i18n.js';
import { beliefAndTaints, componentState, machineState } from '../../stage/states.js';
import { inMinutes } from '../../stage/tag.js';
import { rowOf, rowsOf } from '../../state/projection.js';
import { around, bottomOf, clamp, columnsFor, grid, inset } from '../kit/boxes.js';
import { COMPONENTS, icon } from '../kit/icons.js';
import { drawInvitation } from '../kit/invitation.js';
import { drawComponent, drawMachine, MACHINE_HEADER, MACHINE_PADDING, machinesOf } from '../kit/machines.js';
import { drawPodGrid, leastHeightOf, POD_HEIGHT, podsOn } from '../kit/pods.js';
import { bar, CHIP_HEIGHT, drawCard, drawChip } from '../kit/shapes.js';
import { isLatest } from './steps.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Steps } from './steps.js' */

/** @typedef {{boxes: Record<string, Box>, frame: Box | null, bottom: number}} Workers `frame`: if in rows. */

const PROGRAMS = ['kubelet', 'runtime', 'kube-proxy'];
// In px.
const GAP = 6;
const ROW = 28; // height of the components in a row
const STACK = 46 + 2 * (ROW + GAP); // height of the components in a column
const BELIEF = 54;
const PODS_HEIGHT_MAX = 58; // for which a worker grows; further pods are grouped
const HEIGHT_MAX = 380;

/**
 * @param {Canvas} canvas
 * @param {Box} room
 * @param {Steps} steps
 * @returns {Workers}
 */
export function drawWorkers(canvas, room, steps) {
  const { projection } = canvas.input;
  const names = machinesOf(projection, 'worker');
  if (!names.length) return { boxes: {}, frame: null, bottom: room.y };
  const gap = canvas.isPhone || names.length > 4 ? 8 : 14;
  const columns = columnsFor(room.width, names.length, 136, gap);
  const rows = Math.ceil(names.length / columns);
  const inner = rows > 1 ? inset(room, 6) : room;
  const podsWidth = (inner.width + gap) / columns - gap - 2 * MACHINE_PADDING - 1;
  const podsHeight = (name) => leastHeightOf(podsOn(projection, name), podsWidth);
  const leastOf = (name) =>
    MACHINE_HEADER +
    ROW +
    2 * GAP +
    10 +
    heightOfNotes(canvas, name) +
    clamp(
      podsHeight(name),
      POD_HEIGHT,
      canvas.input.viewer.showsSystem ? 2 * PODS_HEIGHT_MAX + GAP : PODS_HEIGHT_MAX,
    );
  const usual = Math.min((inner.height - gap * (rows - 1)) / rows, HEIGHT_MAX);
  /** @type {Box[]} */
  const cells = [];
  for (let first = 0, y = inner.y; first < names.length; first += columns) {
    const inRow = names.slice(first, first + columns);
    const height = Math.floor(Math.max(usual, ...inRow.map(leastOf)));
    cells.push(...grid({ ...inner, y }, inRow.length, { columns, height, gap }));
    y += height + gap;
  }
  const frame = rows > 1 ? inset(around(cells), -6) : null;
  if (frame) drawCard(canvas, 'workers', frame, { layer: 'back', className: 'group', radius: 16 });
  const isStacked = usual - MACHINE_HEADER - STACK - 18 >= Math.max(...names.map(podsHeight), POD_HEIGHT);
  names.forEach((name, index) => drawWorker(canvas, name, cells[index], isStacked, steps));
  const boxes = Object.fromEntries(names.map((name, index) => [name, cells[index]]));
  return { boxes, frame, bottom: bottomOf(frame ?? cells[0]) };
}

/**
 * Whether the cluster has stopped hearing from a node. In an incident, that is all that is known of it.
 *
 * @param {import('../../state/projection.js').Projection} projection
 * @param {string} name
 */
export const isSilent = (projection, name) => rowOf(projection, 'nodes', name)?.ready === 'Unknown';

const notesOf = ({ input: { projection } }, name) =>
  beliefAndTaints(projection, name, rowOf(projection, 'machines', name));

function heightOfNotes(canvas, name) {
  const { belief, chips } = notesOf(canvas, name);
  const isInvited = canvas.input.viewer.invitation?.machine === name && !belief;
  return (belief ? BELIEF + GAP : 0) + (chips.length ? CHIP_HEIGHT + GAP : 0) + (isInvited ? 32 + GAP : 0);
}

function drawWorker(canvas, name, box, mayStack, steps) {
  const { projection, viewer } = canvas.input;
  const row = rowOf(projection, 'machines', name);
  const { belief, chips } = notesOf(canvas, name);
  const step = steps.kubelet?.address === `${name}/kubelet` ? steps.kubelet : null;
  const state = machineState(projection, name, row).word;
  const note = [`${t('zone {zone}', { zone: row.zone })}, ${state}`, state];
  const hasZones = rowsOf(projection, 'machines').some(
    ([, other]) => other.role === 'worker' && other.zone !== row.zone,
  );
  const room = drawMachine(canvas, name, box, hasZones && state ? { note } : {});
  const pods = podsOn(projection, name);
  const notes = heightOfNotes(canvas, name);
  const isStacked = mayStack && room.height - STACK - notes >= POD_HEIGHT + GAP && !(belief && !row.power);
  let y = room.y + drawComponents(canvas, name, room, isStacked, step, isLatest(steps, 'kubelet')) + GAP;
  if (belief) {
    drawBelief(canvas, name, { ...room, y, height: BELIEF });
    y += BELIEF + GAP;
  } else if (viewer.invitation?.machine === name) {
    drawInvitation(canvas, { ...room, y, height: 32 });
    y += 32 + GAP;
  }
  if (chips.length) {
    const more = chips.length > 1 ? ` +${chips.length - 1}` : '';
    const wordings = chips[0].words.map((words) => words + more);
    const options = { icon: Ban, tone: 'wait', width: room.width, attributes: { 'data-taints': name } };
    drawChip(canvas, `taints/${name}`, [room.x, y], wordings, options);
    y += CHIP_HEIGHT + GAP;
  }
  drawPodGrid(canvas, name, pods, { ...room, y: y + 2, height: bottomOf(room) - y - 2 });
  canvas.describe(
    t('{name}: {state}. Pods: {count}.', { name, state, count: pods.length }),
    ...chips.map(({ words }) => `${name}: ${words[0]}.`),
  );
}

/** Returns the height used. In a narrow row, only the icons are shown. */
function drawComponents(canvas, name, room, isStacked, step, isActive) {
  const { projection, now } = canvas.input;
  const cells = grid(room, 3, { columns: isStacked ? 1 : 3, height: ROW, gap: GAP });
  const hasNames = isStacked || cells[0].width >= 116;
  if (!hasNames) {
    const rest = room.width - 2 * (32 + 3);
    cells.forEach((cell, index) =>
      Object.assign(
        cell,
        index ? { x: room.x + rest + 3 + (index - 1) * (32 + 3), width: 32 } : { width: rest },
      ),
    );
  }
  if (isStacked) cells.forEach((cell, index) => (index ? (cell.y += 46 - ROW) : (cell.height = 46)));
  PROGRAMS.forEach((program, index) => {
    const address = `${name}/${program}`;
    const row = rowOf(projection, 'components', address);
    const { word, behind } = row ? componentState(projection, now, row) : { word: '', behind: false };
    const renewed = rowOf(projection, 'nodes', name)?.renewed;
    const ago = inMinutes(Math.max(now - (renewed ?? now), 0) / 1e6);
    const heartbeat = renewed ? [t('heartbeat {duration} ago', { duration: ago }), ago] : [word];
    const details = {
      kubelet: step ? [step.result, ''] : heartbeat,
      runtime: [word],
      'kube-proxy': behind ? [t('stale rules'), t('stale')] : [],
    };
    const isQuiet = program === 'kubelet' && isSilent(projection, name);
    drawComponent(canvas, address, cells[index], {
      className: isQuiet ? 'dashed' : '',
      title: [COMPONENTS[program].name, ''],
      detail: details[program],
      detailColor: behind || isQuiet ? 'wait' : 'soft',
      active: program === 'kubelet' && Boolean(step) && isActive,
    });
  });
  return isStacked ? STACK : ROW;
}

/** The Node object, and the timer that will change it or evict its pods. */
function drawBelief(canvas, name, box) {
  const { projection, now } = canvas.input;
  const { ready, renewed } = rowOf(projection, 'nodes', name);
  const state = { True: 'Ready', False: 'NotReady' }[ready] ?? 'Unknown';
  const isOn = (about) => rowOf(projection, 'pods', about?.slice('pods/'.length))?.node === name;
  const timer = rowsOf(projection, 'timers').find(([key, { about }]) =>
    ready === 'True' ? key.endsWith(`silence of ${name}`) : key.includes('eviction') && isOn(about),
  )?.[1];
  const duration = inMinutes(
    timer ? Math.ceil(Math.max(timer.due - now, 0) / 1e6) : (now - (renewed ?? now)) / 1e6,
  );
  const seconds = canvas.input.tables?.tolerations?.[name]?.seconds;
  const withoutTimer =
    seconds === undefined
      ? [t('last heartbeat {duration} ago', { duration }), t('silent for {duration}', { duration }), '']
      : [t('pods tolerate this for {seconds} s', { seconds }), t('pods stay {seconds} s', { seconds }), ''];
  const isEvicting = ready !== 'True' && podsOn(projection, name).some(([, row]) => row.deleting !== null);
  const next =
    isEvicting && !timer
      ? [t('its pods are being deleted'), t('deletes its pods'), '']
      : !timer
        ? withoutTimer
        : ready === 'True'
          ? [t('Unknown in {duration}', { duration }), duration]
          : [t('evicts pods in {duration}', { duration }), t('evicts in {duration}', { duration }), duration];
  const believes = [
    t('The cluster believes: {state}', { state }),
    t('Cluster believes: {state}', { state }),
    t('Believed: {state}', { state }),
    state,
  ];
  const options = {
    radius: 10,
    tone: 'wait',
    className: 'tinted',
    reference: `nodes/${name}`,
    label: t('The cluster believes node {name} is {state}', { name, state }),
    attributes: { 'data-belief': name, 'data-ready': ready },
  };
  const width = box.width - 16;
  drawCard(canvas, `belief/${name}`, box, options, () => [
    icon(Eye, 8, 7, 14),
    canvas.text(27, 14, believes, { size: 12, bold: true, width: width - 17 }),
    canvas.text(8, timer ? 32 : 36, next, { size: 12, color: 'tone', width }),
    timer && bar({ x: 8, y: 43, width, height: 5 }, (now - timer.armed) / (timer.due - timer.armed)),
  ]);
  canvas.describe(`${options.label}; ${next[0]}.`);
}
