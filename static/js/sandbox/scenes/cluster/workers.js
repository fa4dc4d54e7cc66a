/** The workers: their components and pods, and the Node status of any that is unhealthy. */
import { Ban, Eye } from 'lucide';
import { inMinutes } from '../../../shared/format.js';
import { t } from '../../../shared/i18n.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { describeBeliefAndTaints, componentState, machineState } from '../../projection/states.js';
import { computeBoundingBox, bottomOf, clamp, countColumns, grid, inset } from '../kit/boxes.js';
import { COMPONENTS, icon } from '../kit/icons.js';
import {
  drawComponent,
  drawMachine,
  MACHINE_HEADER,
  MACHINE_PADDING,
  machineRow,
  machinesOf,
} from '../kit/machines.js';
import { drawPodGrid, measureMinGridHeight, POD_HEIGHT, POD_HEIGHT_SMALL, podsOn } from '../kit/pods.js';
import { drawMeter, CHIP_HEIGHT, drawCard, drawChip } from '../kit/shapes.js';
import { isLatest } from './steps.js';

/** @import { NodeRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Steps } from './steps.js' */

/** @typedef {{boxes: Record<string, Box>, frame: Box | null, bottom: number}} Workers `frame`: if in rows. */

const PROGRAMS = ['kubelet', 'runtime', 'kube-proxy'];
// In px.
const GAP = 6;
const ICON_WIDTH = 32; // of a component without its name
const ICON_GAP = 3;
const ROW_HEIGHT = 28; // height of the components in a row
const STACK_HEIGHT = 46 + 2 * (ROW_HEIGHT + GAP); // height of the components in a column
const BELIEF_HEIGHT = 54;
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
  const columns = countColumns(room.width, names.length, 136, gap);
  const rows = Math.ceil(names.length / columns);
  const inner = rows > 1 ? inset(room, 6) : room;
  const podsWidth = (inner.width + gap) / columns - gap - 2 * MACHINE_PADDING - 1;
  /** @param {string} name */
  const podsHeight = (name) => measureMinGridHeight(podsInGrid(canvas, name), podsWidth);
  let podsHeightMax = canvas.isBare ? POD_HEIGHT_SMALL : PODS_HEIGHT_MAX;
  if (canvas.input.viewer.showsSystem && !canvas.isMinimal) podsHeightMax += PODS_HEIGHT_MAX + GAP;
  /** @param {string} name */
  const measureMinHeight = (name) =>
    MACHINE_HEADER +
    (showsComponents(canvas, name) ? ROW_HEIGHT + GAP : 0) +
    measureNotesHeight(canvas, name) +
    clamp(podsHeight(name), canvas.isCompact ? POD_HEIGHT_SMALL : POD_HEIGHT, podsHeightMax) +
    MACHINE_PADDING +
    2;
  const evenHeight = Math.min((inner.height - gap * (rows - 1)) / rows, HEIGHT_MAX);
  /** @type {Box[]} */
  const cells = [];
  for (let first = 0, y = inner.y; first < names.length; first += columns) {
    const rowNames = names.slice(first, first + columns);
    // A row that needs more than its share takes it from the rows below.
    const rowsLeft = rows - first / columns;
    const share = Math.min((bottomOf(inner) - y + gap) / rowsLeft - gap, evenHeight);
    const height = Math.floor(Math.max(share, ...rowNames.map(measureMinHeight)));
    cells.push(...grid({ ...inner, y }, rowNames.length, { columns, height, gap }));
    y += height + gap;
  }
  const frame = rows > 1 ? inset(computeBoundingBox(cells), -6) : null;
  if (frame) drawCard(canvas, 'workers', frame, { layer: 'back', className: 'group', radius: 16 });
  // Healthy workers have the same layout, even if only one of them has a taint.
  const notesHeight = Math.max(
    ...names.map((name) => (notesOf(canvas, name).belief ? 0 : measureNotesHeight(canvas, name))),
  );
  const isStacked =
    evenHeight - MACHINE_HEADER - STACK_HEIGHT - notesHeight - 18 >=
    Math.max(...names.map(podsHeight), POD_HEIGHT);
  names.forEach((name, index) => drawWorker(canvas, name, cells[index], isStacked, steps));
  const boxes = Object.fromEntries(names.map((name, index) => [name, cells[index]]));
  return { boxes, frame, bottom: bottomOf(frame ?? cells[0]) };
}

/**
 * Whether the cluster has stopped hearing from a node. In an incident, that is all that is known of it.
 *
 * @param {Projection} projection
 * @param {string} name
 */
export const isSilent = (projection, name) => rowOf(projection, 'nodes', name)?.ready === 'Unknown';

/**
 * A bare drawing has the components of a worker only if one of them is named, or has failed by itself.
 *
 * @type {(canvas: Canvas, name: string) => boolean}
 */
function showsComponents(canvas, name) {
  const { projection } = canvas.input;
  return PROGRAMS.some((program) => {
    const row = rowOf(projection, 'components', `${name}/${program}`);
    const hasFailed = row && (!row.running || row.frozen) && machineRow(projection, name).power;
    return !canvas.isBare || hasFailed || canvas.isNamed(`components/${name}/${program}`);
  });
}

/**
 * The key of the pod that runs kube-proxy on a worker, if it is shown and healthy.
 *
 * @type {(projection: Projection, name: string) => string | undefined}
 */
const findProxyPod = (projection, name) =>
  podsOn(projection, name).find(
    ([key, pod]) => key.startsWith('kube-system/kube-proxy-') && pod.ready && pod.deleting === null,
  )?.[0];

/**
 * The pods of a worker, except one that is drawn as a component.
 *
 * @param {Canvas} canvas
 * @param {string} name
 */
function podsInGrid(canvas, name) {
  const { projection } = canvas.input;
  const proxyPod = showsComponents(canvas, name) && findProxyPod(projection, name);
  return podsOn(projection, name).filter(([key]) => key !== proxyPod);
}

/** @type {(canvas: Canvas, name: string) => ReturnType<typeof describeBeliefAndTaints>} */
const notesOf = ({ input: { projection } }, name) =>
  describeBeliefAndTaints(projection, name, machineRow(projection, name));

/** @type {(canvas: Canvas, name: string) => number} */
function measureNotesHeight(canvas, name) {
  const { belief, chips } = notesOf(canvas, name);
  return (belief ? BELIEF_HEIGHT + GAP : 0) + (chips.length ? CHIP_HEIGHT + GAP : 0);
}

/** @type {(canvas: Canvas, name: string, box: Box, mayStack: boolean, steps: Steps) => void} */
function drawWorker(canvas, name, box, mayStack, steps) {
  const { projection } = canvas.input;
  const row = machineRow(projection, name);
  const { belief, chips } = notesOf(canvas, name);
  const state = machineState(projection, name, row).label;
  const note = [`${t('zone {zone}', { zone: row.zone })}, ${state}`, state];
  const hasZones = rowsOf(projection, 'machines').some(
    ([, other]) => other.role === 'worker' && other.zone !== row.zone,
  );
  const room = drawMachine(canvas, name, box, hasZones && state ? { note } : {});
  const pods = podsOn(projection, name);
  const notesHeight = measureNotesHeight(canvas, name);
  const isStacked =
    mayStack && room.height - STACK_HEIGHT - notesHeight >= POD_HEIGHT + GAP && !(belief && !row.power);
  let { y } = room;
  if (showsComponents(canvas, name)) y += drawComponents(canvas, name, room, isStacked, steps) + GAP;
  if (belief) {
    drawBelief(canvas, name, { ...room, y, height: BELIEF_HEIGHT });
    y += BELIEF_HEIGHT + GAP;
  }
  if (chips.length) {
    const more = chips.length > 1 ? ` +${chips.length - 1}` : '';
    const wordings = chips[0].words.map((words) => words + more);
    const options = { icon: Ban, tone: 'wait', width: room.width, attributes: { 'data-taints': name } };
    drawChip(canvas, `taints/${name}`, [room.x, y], wordings, options);
    y += CHIP_HEIGHT + GAP;
  }
  drawPodGrid(canvas, name, podsInGrid(canvas, name), { ...room, y: y + 2, height: bottomOf(room) - y - 2 });
  canvas.describe(
    t('{name}: {state}. Pods: {count}.', { name, state, count: pods.length }),
    ...chips.map(({ words }) => `${name}: ${words[0]}.`),
  );
}

/**
 * Returns the height used. A narrow row has room for one name: that of a named component, or the kubelet's.
 *
 * @type {(canvas: Canvas, name: string, room: Box, isStacked: boolean, steps: Steps) => number}
 */
function drawComponents(canvas, name, room, isStacked, steps) {
  const { projection, now } = canvas.input;
  const step = steps.kubelet?.address === `${name}/kubelet` ? steps.kubelet : null;
  const cells = grid(room, 3, { columns: isStacked ? 1 : 3, height: ROW_HEIGHT, gap: GAP });
  const hasNames = isStacked || cells[0].width >= 116;
  const [kubelet, ...others] = cells;
  if (!hasNames) {
    const wide = PROGRAMS.find((program) => canvas.isNamed(`components/${name}/${program}`)) ?? 'kubelet';
    let { x } = room;
    for (const [index, cell] of cells.entries()) {
      cell.x = x;
      cell.width = PROGRAMS[index] === wide ? room.width - 2 * (ICON_WIDTH + ICON_GAP) : ICON_WIDTH;
      x += cell.width + ICON_GAP;
    }
  }
  if (isStacked) {
    kubelet.height = 46;
    for (const cell of others) cell.y += 46 - ROW_HEIGHT;
  }
  PROGRAMS.forEach((program, index) => {
    const address = `${name}/${program}`;
    const row = rowOf(projection, 'components', address);
    const { label, behind } = row ? componentState(projection, now, row) : { label: '', behind: false };
    const renewed = rowOf(projection, 'nodes', name)?.renewed;
    const duration = inMinutes(Math.max(now - (renewed ?? now), 0) / 1e6);
    const heartbeat = renewed
      ? [t('heartbeat {duration} ago', { duration }), t('{duration} ago', { duration }), '']
      : [label];
    /** @type {Record<string, string[]>} */
    const details = {
      kubelet: step ? [step.result, ''] : heartbeat,
      runtime: [label],
      'kube-proxy': behind ? [t('stale rules'), t('stale')] : [],
    };
    const isKubeletSilent = program === 'kubelet' && isSilent(projection, name);
    const pod = program === 'kube-proxy' && findProxyPod(projection, name);
    drawComponent(canvas, address, cells[index], {
      ...(pod && { aliases: [`pods/${pod}`] }),
      className: isKubeletSilent ? 'dashed' : '',
      title: [COMPONENTS[program].name, ''],
      detail: details[program],
      detailColor: behind || isKubeletSilent ? 'wait' : 'soft',
      active: program === 'kubelet' && Boolean(step) && isLatest(steps, 'kubelet'),
    });
  });
  return isStacked ? STACK_HEIGHT : ROW_HEIGHT;
}

/**
 * The timer that will mark a Ready node as Unknown, or else evict a pod from it.
 *
 * @type {(projection: Projection, name: string, isReady: boolean) => {armed: number, due: number} | null}
 */
function findNodeTimer(projection, name, isReady) {
  for (const [key, { about = '', armed = 0, due = 0 }] of rowsOf(projection, 'timers')) {
    const isSilence = key.endsWith(`silence of ${name}`);
    const isEviction =
      key.includes('eviction') && rowOf(projection, 'pods', about.slice('pods/'.length))?.node === name;
    if (isReady ? isSilence : isEviction) return { armed, due };
  }
  return null;
}

/**
 * The wordings for what happens next to an unhealthy node.
 *
 * @type {(canvas: Canvas, name: string, node: NodeRow, due?: number) => string[]}
 */
function describeOutlook({ input: { projection, now, tables } }, name, { ready, renewed, taints }, due) {
  if (due !== undefined) {
    const duration = inMinutes(Math.ceil(Math.max(due - now, 0) / 1e6));
    if (ready === 'True') return [t('Unknown in {duration}', { duration }), duration];
    return [t('eviction in {duration}', { duration }), duration];
  }
  const isTainted = ready !== 'True' && taints?.some((taint) => taint.endsWith(':NoExecute'));
  const isEvicting = isTainted && podsOn(projection, name).some(([, row]) => row.deleting !== null);
  if (isEvicting) return [t('its pods are being deleted'), t('pods evicted'), ''];
  const seconds = tables?.tolerations?.[name]?.seconds;
  if (seconds !== undefined)
    return [
      t('pods tolerate this for {seconds} s', { seconds }),
      t('pods stay {seconds} s', { seconds }),
      '',
    ];
  const duration = inMinutes((now - (renewed ?? now)) / 1e6);
  return [t('last heartbeat {duration} ago', { duration }), t('silent for {duration}', { duration }), ''];
}

/**
 * The Node object, and the timer that will change it or evict its pods.
 *
 * @type {(canvas: Canvas, name: string, box: Box) => void}
 */
function drawBelief(canvas, name, box) {
  const { projection, now } = canvas.input;
  const node = rowOf(projection, 'nodes', name);
  if (!node) return;
  const { ready } = node;
  const state = { True: 'Ready', False: 'NotReady', Unknown: 'Unknown' }[ready];
  const timer = findNodeTimer(projection, name, ready === 'True');
  const outlook = describeOutlook(canvas, name, node, timer?.due);
  const beliefWordings = [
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
    canvas.text(27, 14, beliefWordings, { size: 12, bold: true, width: width - 17 }),
    canvas.text(8, timer ? 32 : 36, outlook, { size: 12, color: 'tone', width }),
    timer && drawMeter({ x: 8, y: 43, width, height: 5 }, (now - timer.armed) / (timer.due - timer.armed)),
  ]);
  canvas.describe(`${options.label}; ${outlook[0]}.`);
}
