/** Pods, alone or in groups: a hexagon where one runs, a slip in the record, and the name beside it. */
import { Check, CircleHelp, Hourglass, TriangleAlert, X } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { podState } from '../../projection/states.js';
import { bottomOf, rightOf } from './boxes.js';
import { widthOf } from './canvas.js';
import { drawBadge, drawHexagon, drawSlip, HEXAGON_RATIO, SLIP_RATIO } from './hexagons.js';
import { hidesMachines, machineRow } from './machines.js';

/** @import { IconNode } from 'lucide' */
/** @import { PodRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box, Point } from './boxes.js' */
/** @import { Canvas, ShapeOptions, TextColor, TextStyle, Wordings } from './canvas.js' */
/** @import { Input } from './types.js' */

/** @typedef {[key: string, row: PodRow]} PodEntry */

/**
 * @typedef {object} Pod
 * @property {string} key Such as "shop/web-5cc768c749-x7k2p".
 * @property {string} app
 * @property {number} hue
 * @property {string} node
 * @property {string} state One of LOOKS.
 * @property {string} label Its state in words.
 * @property {string} [shortLabel]
 * @property {string} [believed] The state in its record, if that is wrong.
 * @property {boolean} [isStored] Whether it is drawn as the record has it, whether or not it runs.
 */

/**
 * @typedef {object} PodOptions
 * @property {Wordings} [detail] Replaces its state, even if it is pale.
 * @property {boolean} [isUpright] Whether the words are below the symbol. By default they are in a narrow box.
 * @property {boolean} [isMirrored] Whether the symbol is on the right of the words.
 * @property {boolean} [isNameless]
 * @property {string} [key] For a scene that draws a pod twice in the same shape.
 */

export const POD_HEIGHT = 48; // px
export const POD_HEIGHT_WITH_STATE = 62;
export const POD_HEIGHT_SMALL = 26;
const GAP = 6;
const NAMED_PODS_MAX = 8; // with more in the cluster, a grid names only the cast and what is unusual
const LINE_HEIGHT = 14;
// In microseconds.
const NEW_POD_DURATION = 3e6;
const REPLACEMENT_LABEL_DURATION = 120e6;

/**
 * By state: the colour of its words, the class of its hexagon (css/scenes/map.css), and its badge.
 *
 * @type {Record<string, {color: TextColor, hexagon?: string, badge?: {tone: string, shape: IconNode}}>}
 */
const LOOKS = {
  ready: { color: 'soft' },
  starting: { color: 'wait' },
  notready: { color: 'wait', badge: { tone: 'wait', shape: TriangleAlert } },
  backoff: { color: 'fail', hexagon: 'is-exited', badge: { tone: 'fail', shape: TriangleAlert } },
  completed: { color: 'soft', badge: { tone: 'plain', shape: Check } },
  ending: { color: 'soft', badge: { tone: 'wait', shape: Hourglass } },
  stopped: { color: 'soft', hexagon: 'is-dead', badge: { tone: 'plain', shape: X } },
  unknown: { color: 'soft', badge: { tone: 'wait', shape: CircleHelp } },
};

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
 * Of a pod without a node, and of all pods in an incident, only the record is known.
 *
 * @param {Input} input
 * @param {PodEntry} entry
 * @param {{isStored?: boolean}} [options]
 * @returns {Pod}
 */
export function readPod({ projection, now }, [key, row], { isStored = false } = {}) {
  const state = podState(projection, now, isStored ? { ...row, stopped: false } : row);
  const isOnlyStored = isStored || !row.node || hidesMachines(projection);
  return { ...state, key, app: row.app, hue: row.hue ?? row.shape, node: row.node, isStored: isOnlyStored };
}

/** @param {Pod[]} pods */
const isMixed = (pods) => pods.some(({ app, state }) => app !== pods[0].app || state !== pods[0].state);

/**
 * The wordings of the name of a group or a pod. A pod's ends in what distinguishes the pod within its workload ("web x7k2p"), and
 * in its version if that is not the first, or if another one runs beside it.
 *
 * @type {(input: Input, pods: Pod[], look: {isPale: boolean}) => string[]}
 */
function listNames(input, pods, { isPale }) {
  const [{ key, app, node }] = pods;
  const count = pods.length;
  if (isMixed(pods)) return [t('{count} pods', { count }), `+${count}`];
  if (count > 1) return [`${count} × ${app}`, t('{count} pods', { count }), `${count} ×`];
  const name = key.slice(key.indexOf('/') + 1);
  if (/^-\d{1,3}$/.test(name.slice(app.length))) return [name, app]; // of a StatefulSet
  const row = rowOf(input.projection, 'pods', key);
  const isOtherVersion = (/** @type {PodEntry} */ [, other]) =>
    other.app === app && other.version !== row?.version;
  const isRollingOut =
    row && (row.hue !== row.shape || rowsOf(input.projection, 'pods').some(isOtherVersion));
  const version = isRollingOut ? row.version : '';
  let suffix = name === `${app}-${node}` ? node : name.slice(name.lastIndexOf('-') + 1);
  if (name === app || isPale) suffix = '';
  const wordings = [[app, suffix, version], [app, version || suffix], [app]];
  return wordings.map((parts) => parts.filter(Boolean).join(' '));
}

/**
 * The wordings to show instead of "Running" if the pod is new or was restarted.
 *
 * @type {(input: Input, pod: Pod) => string[]}
 */
function listRemarks({ projection, now }, { key, state }) {
  const row = rowOf(projection, 'pods', key);
  if (!row || state !== 'ready') return [];
  const { restarts, replaces, created } = row;
  if (restarts) return [restarts === 1 ? t('1 restart') : t('{count} restarts', { count: restarts })];
  return replaces && now - created < REPLACEMENT_LABEL_DURATION ? [t('replacement'), t('new')] : [];
}

/**
 * The slip or the hexagon, for the `content` of a shape.
 *
 * @param {Pod} pod
 * @param {Point} centre
 * @param {number} height
 */
function drawSymbol({ state, isStored }, [x, y], height) {
  const { hexagon, badge } = LOOKS[state];
  const width = height * (isStored ? SLIP_RATIO : HEXAGON_RATIO);
  const isCrossedOut = Boolean(isStored) && state === 'ending';
  const className = classes(isStored ? 'slip' : 'runs', `is-${state}`, hexagon, height < 24 && 'small');
  return tag(
    'g',
    { class: className, transform: `translate(${(x - width / 2).toFixed(1)} ${y - height / 2})` },
    isStored
      ? drawSlip({ width, height }, { isCrossedOut })
      : drawHexagon([width / 2, height / 2], height - 3),
    badge && !isCrossedOut && drawBadge([width - 2, height - 6], height < 30 ? 6 : 8, badge),
  );
}

/**
 * Pods as one shape. From POD_HEIGHT on, it has a line for the state. Several pods have their number, and
 * selecting them selects the first.
 *
 * @param {Canvas} canvas
 * @param {Pod[]} pods
 * @param {Box} box
 * @param {ShapeOptions & PodOptions} [options]
 */
export function drawPodGroup(canvas, pods, box, options = {}) {
  const { projection, now, viewer } = canvas.input;
  const [pod] = pods;
  const { key, node, state, label, believed } = pod;
  const { width, height } = box;
  const count = pods.length;

  const references = pods.map((member) => `pods/${member.key}`);
  let name = node ? t('Pod {name} on {node}', { name: key, node }) : t('Pod {name}', { name: key });
  if (count > 1) name = t('{count} pods', { count });
  const row = rowOf(projection, 'pods', key);
  const isNew = now - (row?.created ?? -Infinity) < NEW_POD_DURATION;
  const isUnpowered = !pod.isStored && !machineRow(projection, node).power;
  const shapeOptions = {
    motion: 'pod',
    ...options,
    tone: isMixed(pods) ? 'plain' : `app${pod.hue}`,
    reference: references[0],
    aliases: count > 1 ? references.slice(1) : undefined,
    className: classes('pod', isUnpowered && 'unpowered'),
    label: joinLabel(
      name,
      !isMixed(pods) && label,
      believed && t('the cluster believes {state}', { state: believed }),
    ),
    pale: options.pale || !canvas.isInCast(...references),
    attributes: {
      'data-state': state,
      'data-count': count > 1 ? count : null,
      from: isNew && pod.isStored ? canvas.birthplace : null,
    },
  };
  const isTall = height >= POD_HEIGHT;
  const isUpright = isTall && (options.isUpright ?? width < 124);
  const size = isUpright ? height - 2 * LINE_HEIGHT - 2 : Math.min(height - 4, 38);
  const symbolWidth = size * HEXAGON_RATIO + 4;
  /** @type {TextStyle} */
  const style = { size: 12, width: width - symbolWidth - 3 };
  let [symbolX, left] = [symbolWidth / 2, symbolWidth + 3];
  if (isUpright) {
    [symbolX, left] = [width / 2, width / 2];
    Object.assign(style, { anchor: 'middle', width });
  } else if (options.isMirrored) {
    [symbolX, left] = [width - symbolX, width - left];
    style.anchor = 'end';
  }
  const remarks = listRemarks(canvas.input, pod);
  const states = options.detail ?? [...remarks, label, pod.shortLabel ?? label];
  const isUsual = state === 'ready' && !options.detail;
  // "Running" is no news, unless this very pod is meant.
  const isMeant = !canvas.hasCast || [viewer.selected, ...(viewer.named ?? [])].includes(references[0]);
  // The keys are those of the map, so that a pod glides from one scene to the next.
  let shapeKey = row?.node === node ? `pods/${key}` : `unlisted/${node}/${key}`;
  if (pod.isStored) shapeKey = `slip//${key}`;
  canvas.shape(options.key ?? shapeKey, box, shapeOptions, () => {
    const names = options.isNameless ? '' : listNames(canvas.input, pods, canvas);
    const hasNews = !isUsual || (!canvas.isPale && (isMeant || remarks.length > 0));
    const hasState = isTall && !isMixed(pods) && hasNews;
    const y = isUpright ? size + 9 : height / 2 - (hasState ? 8 : 0);

    return [
      tag('title', null, count > 1 ? name : `${key.slice(key.indexOf('/') + 1)}: ${label}`),
      tag('rect', { class: 'frame', width, height }),
      drawSymbol(pod, [symbolX, (isUpright ? size : height) / 2], size),
      canvas.text(left, y, names, { ...style, bold: true }),
      hasState &&
        canvas.text(left, y + LINE_HEIGHT + (isUpright ? 0 : 2), states, {
          ...style,
          color: LOOKS[state].color,
        }),
    ];
  });
}

/**
 * The pod with a key, if it exists.
 *
 * @param {Canvas} canvas
 * @param {string} key Of its row: "shop/web-5cc768c749-x7k2p".
 * @param {Box} box
 * @param {ShapeOptions & PodOptions & {isStored?: boolean}} [options]
 */
export function drawPod(canvas, key, box, options = {}) {
  const row = rowOf(canvas.input.projection, 'pods', key);
  if (row) drawPodGroup(canvas, [readPod(canvas.input, [key, row], options)], box, options);
}

/**
 * The width of the longest name of a workload among these pods, in px.
 *
 * @param {{app: string}[]} pods
 */
export const measureLongestName = (pods) =>
  Math.max(0, ...pods.map(({ app }) => widthOf(app, { size: 12, bold: true })));

/**
 * Cells of these widths, in rows from the top left corner of a box.
 *
 * @type {(box: Box, widths: number[]) => Box[]}
 */
function flowCells(box, widths) {
  let { x, y } = box;
  return widths.map((width) => {
    if (x > box.x && x + width > rightOf(box)) [x, y] = [box.x, y + POD_HEIGHT_SMALL + GAP];
    const cell = { x, y, width: Math.min(width, box.width), height: POD_HEIGHT_SMALL };
    x += width + GAP;
    return cell;
  });
}

/**
 * Fill a box with small pods. If they do not fit, their names get shorter, and then those of one version and
 * state are drawn as one group.
 *
 * @param {Canvas} canvas
 * @param {Pod[]} pods
 * @param {Box} box
 * @param {{isPale?: (key: string) => boolean, prefix?: string, omitsNames?: boolean}} [options] `prefix` makes
 *   keys for a scene that draws these pods twice in the same shape. `omitsNames`: of ready pods outside the cast.
 */
export function drawPodGrid(
  canvas,
  pods,
  box,
  { isPale = () => false, prefix = '', omitsNames = false } = {},
) {
  const isTerse = omitsNames || rowsOf(canvas.input.projection, 'pods').length > NAMED_PODS_MAX;
  /** @type {(groups: Pod[][], options: {isShort: boolean}) => (PodOptions & {group: Pod[], cell: Box})[]} */
  const arrange = (groups, { isShort }) => {
    const items = groups.map((group) => {
      const [{ key, state }] = group;
      const isInCast = canvas.isInCast(`pods/${key}`) || canvas.isNamed(`pods/${key}`);
      const isNameless = isTerse && !isInCast && group.length === 1 && state === 'ready';
      const names = listNames(canvas.input, group, { isPale: isShort || !isInCast || isPale(key) });
      const name = isShort && group.length === 1 ? names[names.length - 1] : names[0];
      return { group, isNameless, width: isNameless ? 24 : 30 + widthOf(name, { size: 12, bold: true }) };
    });
    const cells = flowCells(
      box,
      items.map(({ width }) => Math.ceil(width)),
    );
    return items.map(({ group, isNameless }, index) => ({ group, isNameless, cell: cells[index] }));
  };
  /** @param {{cell: Box}[]} items */
  const fits = (items) => items.length <= 1 || items.every(({ cell }) => bottomOf(cell) <= bottomOf(box));
  const singles = pods.map((pod) => [pod]);
  const groups = groupPods(pods);
  let items = arrange(singles, { isShort: false });
  if (!fits(items)) items = arrange(singles, { isShort: true });
  while (!fits(items)) {
    items = arrange(groups, { isShort: true });
    groups.push(groups.splice(-2).flat());
  }
  for (const { group, cell, isNameless } of items) {
    const pale = group.every(({ key }) => isPale(key));
    drawPodGroup(canvas, group, cell, { pale, isNameless, key: prefix ? prefix + group[0].key : undefined });
  }
}

/**
 * Group pods by workload, version and state. Unhealthy ones come first.
 *
 * @param {Pod[]} pods
 */
function groupPods(pods) {
  /** @type {Map<string, Pod[]>} */
  const groups = new Map();
  for (const pod of pods.toSorted(
    (one, other) => Number(one.state === 'ready') - Number(other.state === 'ready'),
  )) {
    const look = `${pod.app} ${pod.hue} ${pod.state}`;
    groups.set(look, [...(groups.get(look) ?? []), pod]);
  }
  return [...groups.values()];
}
