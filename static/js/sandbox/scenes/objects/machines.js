/** The nodes: the pods that run on each, its disks, and why it accepts no new pods. */
import { Ban, HardDrive } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { machineState } from '../../projection/states.js';
import { countColumns, grid } from '../kit/boxes.js';
import {
  drawMachine,
  hidesMachines,
  hostsOf,
  MACHINE_HEADER,
  MACHINE_PADDING,
  machineRow,
} from '../kit/machines.js';
import { drawPod, drawPodGrid, measureLongestName, podsOn, readPod } from '../kit/pods.js';
import { CHIP_HEIGHT, drawChip } from '../kit/shapes.js';
import { listRunningPods } from '../map/model.js';

/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */
/** @import { Pod as DrawnPod } from '../kit/pods.js' */
/** @import { Input } from '../kit/types.js' */
/** @import { Item, Pod } from './model.js' */

const ROW_HEIGHT = 32; // px for a row of small pods
const LINE_HEIGHT = 17;
const CHIP_STEP = CHIP_HEIGHT + 4;
/** @type {Record<string, string>} The look of a pod, by the state of its containers. */
const STATES = {
  running: 'ready',
  unready: 'notready',
  unlisted: 'unknown',
  deleted: 'ending',
  starting: 'starting',
  exited: 'backoff',
  dead: 'stopped',
};

/**
 * What the runtime of a machine runs, whatever the record says. In an incident, only the record is known.
 *
 * @type {(input: Input, node: string) => DrawnPod[]}
 */
function listPods(input, node) {
  if (hidesMachines(input.projection))
    return podsOn(input.projection, node).map((entry) => readPod(input, entry));
  const hasFailed = (/** @type {string} */ key) => rowOf(input.projection, 'pods', key)?.phase === 'Failed';
  return listRunningPods(input.projection, node)
    .filter(({ key, state }) => state in STATES && !(state === 'exited' && hasFailed(key)))
    .map((pod) => ({ ...pod, node, state: STATES[pod.state] }));
}

/**
 * @param {Projection} projection
 * @param {string} name
 * @param {Item[]} claims
 */
function listChips(projection, name, claims) {
  const node = rowOf(projection, 'nodes', name);
  const taints = (node?.taints ?? [])
    .filter((taint) => taint.endsWith(':NoExecute'))
    .map((taint) => taint.split(':')[0].replace('node.kubernetes.io/', ''));
  const marks = taints.slice(-1).map((key) => [t('taint: {key}', { key }), key]);
  if (node?.unschedulable) marks.unshift([t('cordoned')]);
  const disks = claims.filter(({ disk }) => disk?.node === name).slice(0, 2);
  return [
    ...marks.map((words) => ({ words, icon: Ban, tone: 'wait' })),
    ...disks.map((claim) => ({
      words: [claim.name, claim.name.replace(/^[^-]+-/, '…')],
      icon: HardDrive,
      tone: 'etcd',
    })),
  ];
}

/**
 * Lay out the machines.
 *
 * @param {Canvas} canvas
 * @param {Pod[] | null} focusedPods The pods that the scene is about, or null for all.
 * @param {Item[]} claims
 */
export function measureMachines(canvas, focusedPods, claims) {
  const { projection } = canvas.input;
  const maxPods = Math.max(0, ...hostsOf(projection).map((name) => podsOn(projection, name).length));
  const isLong = measureLongestName(rowsOf(projection, 'pods').map(([, row]) => row)) > 56;
  const allHeight = maxPods > (isLong ? 2 : 4) && !canvas.isCompact ? 3 * ROW_HEIGHT : 68;

  const byKey = new Map(focusedPods?.map((pod) => [pod.key, pod]));
  const apps = new Set(focusedPods?.map((pod) => pod.row.app)); // one may still run after its record is gone
  const hosts = hostsOf(projection).map((name) => {
    const pods = listPods(canvas.input, name);
    const shown = pods.filter(({ key, app }) => !focusedPods || byKey.has(key) || apps.has(app));
    const readers = shown.flatMap(({ key }) => byKey.get(key) ?? []);
    const chips = listChips(projection, name, claims);
    const lines = readers.reduce((sum, pod) => sum + pod.reads.length, 0);
    const showsReads = lines > 0 && shown.length <= 2;
    const shownHeight = showsReads
      ? shown.length * ROW_HEIGHT + lines * LINE_HEIGHT + 4
      : !focusedPods
        ? allHeight
        : shown.length
          ? ROW_HEIGHT
          : 0;
    const others = pods.filter(
      (pod) =>
        !shown.includes(pod) && (!(canvas.isCompact || canvas.hasCast) || canvas.isNamed(`pods/${pod.key}`)),
    );
    const height = shownHeight + (others.length ? ROW_HEIGHT : 0) + chips.length * CHIP_STEP;
    return {
      name,
      shown,
      others,
      chips,
      shownHeight,
      height,
      readers: showsReads ? readers : null,
    };
  });
  const columns = countColumns(canvas.area.width, hosts.length, 140);
  const hostHeight =
    Math.max(ROW_HEIGHT, ...hosts.map((host) => host.height)) + MACHINE_HEADER + MACHINE_PADDING - 6;
  const isNotable = hosts.some(
    ({ name, chips, readers }) =>
      chips.length ||
      readers ||
      canvas.isNamed(`machines/${name}`) ||
      machineState(projection, name, machineRow(projection, name)).lost,
  );
  return {
    hosts,
    columns,
    hostHeight,
    isNotable,
    isFocused: apps.size === 1,
    height: Math.ceil(hosts.length / columns) * (hostHeight + 12) - 12,
  };
}

/**
 * Draw the machines from `top`.
 *
 * @type {(canvas: Canvas, layout: ReturnType<typeof measureMachines>, top: number) => void}
 */
export function drawMachines(canvas, { hosts, columns, hostHeight, isFocused }, top) {
  grid({ ...canvas.area, y: top }, hosts.length, { columns, height: hostHeight }).forEach((box, index) => {
    const { name, shown, others, chips, shownHeight, readers } = hosts[index];
    const inside = drawMachine(canvas, name, box);
    const prefix = hidesMachines(canvas.input.projection) ? 'placed/' : ''; // their slips are drawn twice
    /** @type {(list: typeof chips, y: number) => number} */
    const drawChips = (list, y) => {
      list.forEach(({ words, ...look }, row) =>
        drawChip(canvas, `mark/${name}/${words[0]}`, [inside.x, y + row * CHIP_STEP], words, {
          ...look,
          width: inside.width,
        }),
      );
      return y + list.length * CHIP_STEP;
    };
    // The marks of the node stand above the pods, so that they do not look like the state of one.
    const marks = chips.filter((chip) => chip.icon === Ban);
    const room = { ...inside, y: drawChips(marks, inside.y) };
    if (readers) drawReaders(canvas, readers, room);
    else if (shown.length)
      drawPodGrid(canvas, shown, { ...room, height: shownHeight - 6 }, { prefix, omitsNames: isFocused });
    const y = drawChips(chips.slice(marks.length), room.y + shownHeight);
    if (others.length) {
      const height = Math.max(inside.y + inside.height - y, ROW_HEIGHT - 6);
      drawPodGrid(
        canvas,
        others,
        { ...room, y, height: Math.min(height, 2 * ROW_HEIGHT - 6) },
        { prefix, isPale: () => true },
      );
    }
    const pods = shown.map(({ key }) => key).join(', ') || t('none');
    canvas.describe(
      t('Pods on {name}: {pods}.', { name, pods }),
      ...chips.map(({ words }) => `${words[0]}.`),
    );
  });
}

/**
 * Pods with the settings that their containers have now.
 *
 * @type {(canvas: Canvas, readers: Pod[], room: Box) => void}
 */
function drawReaders(canvas, readers, room) {
  let { y } = room;
  for (const { key, reads, row } of readers) {
    drawPod(canvas, key, { ...room, y, height: ROW_HEIGHT - 6 }, { key: `runs/pods/${key}` });
    y += ROW_HEIGHT;
    for (const read of row.stopped ? [] : reads) {
      const setting = read.how === 'file' ? `${read.name}: ${read.value}` : `${read.name}=${read.value}`;
      const how = read.how === 'file' ? t('file') : t('env');
      const marked = read.old ? t('{setting} (old)', { setting }) : setting;
      /** @type {TextStyle} */
      const style = { size: 12, bold: true, color: read.old ? 'wait' : 'ink', width: room.width };
      canvas.label(
        `reads/${key}/${read.how}/${read.name}`,
        [room.x + 2, y + 6],
        [`${how} ${marked}`, marked, marked.replace(/^[^=:]+/, '…')],
        style,
      );
      canvas.describe(`${key}: ${how} ${marked}.`);
      y += LINE_HEIGHT;
    }
  }
}
