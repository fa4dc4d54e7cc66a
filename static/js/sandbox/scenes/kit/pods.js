/** Pods, alone or in groups. A pod is labelled with its workload and the last part of its name. */
import {
  Box as Cube,
  Boxes,
  Check,
  CircleHelp,
  CircleOff,
  Clock,
  Hourglass,
  LoaderCircle,
  TriangleAlert,
} from 'lucide';
import { t } from '../../../shared/i18n.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { podState } from '../../projection/states.js';
import { grid } from './boxes.js';
import { widthOf } from './canvas.js';
import { icon } from './icons.js';

/** @import { IconNode } from 'lucide' */
/** @import { PodRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box } from './boxes.js' */
/** @import { Canvas, ShapeOptions, TextColor, TextStyle, Wordings } from './canvas.js' */

/** @typedef {[key: string, row: PodRow]} PodEntry */

export const POD_WIDTH = 104; // px; the usual size
export const POD_HEIGHT = 48;
export const POD_HEIGHT_WITH_STATE = 62;
export const POD_HEIGHT_SMALL = 26;
const GAP = 6;
// In microseconds.
const NEW_POD_DURATION = 3e6;
const REPLACEMENT_LABEL_DURATION = 120e6;

/** @type {(projection: Projection, row: PodRow) => boolean} */
const isUnpowered = (projection, row) =>
  row.stopped && rowOf(projection, 'machines', row.node)?.power === false;

/** @type {Record<string, {icon: IconNode, tone?: string, color: TextColor}>} */
const LOOKS = {
  ready: { icon: Cube, color: 'soft' },
  starting: { icon: LoaderCircle, tone: 'wait', color: 'wait' },
  notready: { icon: TriangleAlert, tone: 'wait', color: 'wait' },
  backoff: { icon: TriangleAlert, tone: 'fail', color: 'fail' },
  completed: { icon: Check, tone: 'plain', color: 'soft' },
  ending: { icon: Hourglass, tone: 'plain', color: 'soft' },
  stopped: { icon: CircleOff, tone: 'plain', color: 'soft' },
  unknown: { icon: CircleHelp, tone: 'plain', color: 'soft' },
};

/**
 * The suffix that distinguishes a pod within its workload: "x7k2p" for "shop/web-5cc768c749-x7k2p".
 *
 * @param {string} key
 * @param {PodRow} row
 */
function suffixOf(key, { app, node }) {
  const name = key.slice(key.indexOf('/') + 1);
  if (name === `${app}-${node}`) return node; // a static pod
  return name === app ? '' : name.slice(name.lastIndexOf('-') + 1);
}

/**
 * The pods of a node, or with "" those without one, oldest first.
 *
 * @param {Projection} projection
 * @param {string} node
 */
export const podsOn = (projection, node) =>
  rowsOf(projection, 'pods')
    .filter(([, row]) => row.node === node)
    .sort(([, one], [, other]) => one.born - other.born);

/**
 * A pod. From POD_HEIGHT_WITH_STATE on, it has a line for its state; below POD_HEIGHT, only one line. Its
 * version is shown if it is not the first of its workload, or if another one runs beside it.
 *
 * @param {Canvas} canvas
 * @param {string} key Of its row: "shop/web-5cc768c749-x7k2p".
 * @param {Box} box
 * @param {ShapeOptions & {key?: string, asStored?: boolean, detail?: Wordings}} [options] A scene that draws
 *   a pod twice gives the second one another `key`. `detail` replaces the state. `asStored`: as the API
 *   server has it, whether or not it runs.
 */
export function drawPod(canvas, key, box, options = {}) {
  const { projection, now } = canvas.input;
  const actual = rowOf(projection, 'pods', key);
  if (!actual) return;
  const row = options.asStored ? { ...actual, stopped: false } : actual;
  const { state, label, shortLabel, believed } = podState(projection, now, row);
  const look = LOOKS[state];
  const { width, height } = box;
  const suffix = suffixOf(key, row);
  const isRollingOut =
    row.hue !== row.shape ||
    rowsOf(projection, 'pods').some(([, other]) => other.app === row.app && other.version !== row.version);
  const remarks = state === 'ready' ? listRemarks(row, now) : [];
  const stateText = options.detail ?? [...remarks, label, shortLabel ?? label].filter(Boolean);
  const isNew = now - row.created < NEW_POD_DURATION;
  const shapeOptions = {
    motion: 'pod',
    ...options,
    tone: look.tone ?? `app${row.hue ?? row.shape}`,
    reference: `pods/${key}`,
    className: classes('pod', `is-${state}`, isUnpowered(projection, row) && 'unpowered', options.className),
    label: joinLabel(
      row.node ? t('Pod {name} on {node}', { name: key, node: row.node }) : t('Pod {name}', { name: key }),
      label,
      believed && t('the cluster believes {state}', { state: believed }),
    ),
    attributes: { 'data-state': state, from: isNew ? canvas.birthplace : null, ...options.attributes },
  };
  const stateIcon = !row.node && state === 'starting' ? Clock : look.icon;
  canvas.shape(options.key ?? `pods/${key}`, box, shapeOptions, () => {
    const frame = [
      tag('title', null, key.slice(key.indexOf('/') + 1)),
      tag('rect', { class: 'frame', width, height, rx: height < 40 ? 7 : 10 }),
    ];
    const mono = /** @type {TextStyle} */ ({ size: 12, mono: true, color: 'soft' });
    // The name of a healthy pod matters more than its icon.
    const hasIcon =
      state !== 'ready' || widthOf(row.app, { size: 12, bold: true }) <= width - (height < 40 ? 27 : 32);
    if (height < 40) {
      const isTwin = (/** @type {PodRow} */ other) =>
        other !== actual && other.app === row.app && other.node === row.node;
      const needsSuffix =
        row.node && state === 'starting' && rowsOf(projection, 'pods').some(([, other]) => isTwin(other));
      const names = [`${row.app} ${suffix}`, needsSuffix && suffix ? suffix : row.app];
      const left = hasIcon ? 23 : 7;
      const text = canvas.text(left, height / 2, names, { size: 12, bold: true, width: width - left - 4 });
      return [frame, hasIcon && icon(stateIcon, 6, height / 2 - 6.5, 13), text];
    }
    const hasState = height >= POD_HEIGHT_WITH_STATE;
    const top = height / 2 - (hasState ? 18 : 9);
    const title = { size: widthOf(row.app, { size: 14, bold: true }) <= width - 32 ? 14 : 12, bold: true };
    const versionRoom = width - 22 - widthOf(suffix, mono);
    return [
      frame,
      hasIcon && icon(stateIcon, 8, top - 7, 14),
      canvas.text(hasIcon ? 27 : 9, top, row.app, { ...title, width: width - (hasIcon ? 32 : 13) }),
      canvas.text(
        9,
        top + 19,
        /^\d{1,3}$/.test(suffix) && !isRollingOut ? [key.split('/')[1], suffix] : suffix,
        { ...mono, width: width - 14 },
      ),
      isRollingOut &&
        tag(
          'g',
          { class: `tone-app${row.hue}` },
          canvas.text(width - 8, top + 19, [row.version, ''], {
            size: 12,
            bold: true,
            color: 'tone',
            anchor: 'end',
            width: versionRoom,
          }),
        ),
      hasState && canvas.text(9, top + 36, stateText, { size: 12, color: look.color, width: width - 14 }),
    ];
  });
}

/**
 * The wordings to show instead of "Running" if the pod is new or was restarted.
 *
 * @type {(row: PodRow, now: number) => string[]}
 */
function listRemarks({ restarts, replaces, created }, now) {
  if (restarts) return [restarts === 1 ? t('1 restart') : t('{count} restarts', { count: restarts })];
  return replaces && now - created < REPLACEMENT_LABEL_DURATION ? [t('replacement'), t('new')] : [];
}

/**
 * The width of the longest name of a workload among these pods, in px.
 *
 * @param {PodEntry[]} pods
 */
export const measureLongestName = (pods) =>
  Math.max(0, ...pods.map(([, row]) => widthOf(row.app, { size: 12, bold: true })));

/** @type {(width: number, podWidth: number) => number} */
const countPodColumns = (width, podWidth) => Math.max(Math.floor((width + GAP) / (podWidth + GAP)), 1);

/**
 * The px that `drawPodGrid` needs to draw these pods without grouping them.
 *
 * @param {PodEntry[]} pods
 * @param {number} width
 */
export const measureMinGridHeight = (pods, width) =>
  Math.ceil(pods.length / countPodColumns(width, Math.max(60, measureLongestName(pods) + 28))) *
    (POD_HEIGHT_SMALL + GAP) -
  GAP;

/**
 * Fill a box with pods, as large as they fit. If they do not fit even at the smallest size, pods of one
 * workload and state are drawn as one group. Returns the height that was used.
 *
 * @param {Canvas} canvas
 * @param {string} name Distinguishes the groups of this box from those of other boxes.
 * @param {PodEntry[]} pods
 * @param {Box} box
 * @param {{isDimmed?: (key: string, row: PodRow) => boolean, prefix?: string}} [options] `prefix` is put
 *   before the keys, in a scene that draws these pods twice.
 */
export function drawPodGrid(canvas, name, pods, box, { isDimmed = () => false, prefix = '' } = {}) {
  const { projection, now } = canvas.input;
  const longest = measureLongestName(pods);
  /** @param {number} height */
  const countRows = (height) => Math.floor((box.height + GAP) / (height + GAP));
  const sizes = [
    { columns: countPodColumns(box.width, Math.max(88, longest + 33)), height: POD_HEIGHT_WITH_STATE },
    { columns: countPodColumns(box.width, Math.max(62, longest + 33)), height: POD_HEIGHT },
    { columns: countPodColumns(box.width, Math.max(60, longest + 28)), height: POD_HEIGHT_SMALL },
  ];
  if (sizes[0].columns === 1 && sizes[1].columns > 1) sizes.shift(); // two side by side look better
  const size = sizes.find(({ columns, height }) => pods.length <= columns * countRows(height));
  const groups = size ? pods.map((entry) => [entry]) : groupPods(projection, now, pods);
  const { columns, height } = size ?? {
    columns: countPodColumns(box.width, longest + 54),
    height: POD_HEIGHT_SMALL,
  };
  const capacity = Math.max(columns * countRows(height), 1);
  if (groups.length > capacity) groups.splice(capacity - 1, Infinity, groups.slice(capacity - 1).flat());
  const cells = grid(box, groups.length, { columns, height, gap: GAP });
  groups.forEach((group, index) => {
    const [key, row] = group[0];
    const dimmed = group.every((entry) => isDimmed(...entry));
    if (group.length === 1) drawPod(canvas, key, cells[index], { dimmed, key: `${prefix}pods/${key}` });
    else {
      const groupKey = `${prefix}groups/${name}/${index}/${row.app}`;
      drawPodGroup(canvas, groupKey, group, cells[index], { dimmed, isOnly: groups.length === 1 });
    }
  });
  return cells.length ? cells[cells.length - 1].y + height - box.y : 0;
}

/**
 * Group pods by workload, version and state. Unhealthy ones come first.
 *
 * @type {(projection: Projection, now: number, pods: PodEntry[]) => PodEntry[][]}
 */
function groupPods(projection, now, pods) {
  /** @param {PodRow} row */
  const stateOf = (row) => podState(projection, now, row).state;
  /** @type {Map<string, PodEntry[]>} */
  const groups = new Map();
  for (const [key, row] of pods) {
    const name = `${row.app} ${row.version} ${stateOf(row)}`;
    groups.set(name, [...(groups.get(name) ?? []), [key, row]]);
  }
  /** @param {PodEntry[]} group */
  const isReady = (group) => Number(stateOf(group[0][1]) === 'ready');
  return [...groups.values()].sort((one, other) => isReady(one) - isReady(other));
}

/**
 * Several pods as one shape with their number. Selecting it selects the first.
 *
 * @param {Canvas} canvas
 * @param {string} key
 * @param {PodEntry[]} pods
 * @param {Box} box
 */
export function drawPodGroup(canvas, key, pods, box, { dimmed = false, isOnly = false } = {}) {
  const { projection, now } = canvas.input;
  const [first, row] = pods[0];
  const { state, label } = podState(projection, now, row);
  const isMixed = pods.some(
    ([, other]) => other.app !== row.app || podState(projection, now, other).state !== state,
  );
  const count = pods.length;
  const mixedLabel = isOnly ? t('{count} pods', { count }) : t('{count} more', { count });
  const names = isMixed ? [mixedLabel, `+${count}`] : [`${count} × ${row.app}`, t('{count} pods', { count })];
  const options = {
    tone: isMixed ? 'plain' : (LOOKS[state].tone ?? `app${row.hue ?? row.shape}`),
    reference: `pods/${first}`,
    aliases: pods.slice(1).map(([other]) => `pods/${other}`),
    className: classes(
      'pod',
      `is-${isMixed ? 'ready' : state}`,
      pods.every(([, other]) => isUnpowered(projection, other)) && 'unpowered',
    ),
    label: joinLabel(t('{count} pods', { count }), !isMixed && label),
    attributes: { 'data-count': count },
    dimmed,
  };
  canvas.shape(key, box, options, () => [
    tag('rect', { class: 'frame', width: box.width, height: box.height, rx: 7 }),
    icon(isMixed || state === 'ready' ? Boxes : LOOKS[state].icon, 6, box.height / 2 - 6.5, 13),
    canvas.text(23, box.height / 2, names, { size: 12, bold: true, width: box.width - 27 }),
  ]);
}
