/** Fills a box with pods. They shrink, lose their names, and then become counted groups. */
import { Check, CircleQuestionMark, Clock, Hourglass, TriangleAlert, X } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { rowOf } from '../../projection/projection.js';
import { widthOf } from '../kit/canvas.js';
import { drawBadge, drawHexagon, drawSlip, HEXAGON_RATIO, SLIP_RATIO } from '../kit/hexagons.js';
import { icon } from '../kit/icons.js';
import { packCells } from './layout.js';
import { isRollingOut, toneOf } from './model.js';

/** @import { IconNode } from 'lucide' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas, ShapeOptions } from '../kit/canvas.js' */
/** @import { Pod } from './model.js' */

const SLIP = { ratio: SLIP_RATIO, min: 13, max: 42 };
const HEXAGON = { ratio: HEXAGON_RATIO, min: 15, max: 72 };
const GROUP_HEIGHT_MIN = 19; // px, for two digits
const NAMED_PODS_MAX = 10; // with more, a workload that is not in the cast is named once

/** @type {Record<string, {tone: string, shape: IconNode}>} */
const BADGES = {
  backoff: { tone: 'fail', shape: TriangleAlert },
  notready: { tone: 'wait', shape: TriangleAlert },
  unready: { tone: 'wait', shape: Clock },
  unknown: { tone: 'wait', shape: CircleQuestionMark },
  unlisted: { tone: 'wait', shape: CircleQuestionMark },
  deleted: { tone: 'wait', shape: Hourglass },
  mixed: { tone: 'wait', shape: TriangleAlert },
  completed: { tone: 'plain', shape: Check },
};

/**
 * Give each pod a cell. If they do not fit, those of one version and state share a cell. Unusual ones come
 * first then, so that they stay visible when the last cell has to take all the rest.
 *
 * @param {Pod[]} pods
 * @param {Box} box
 * @param {typeof SLIP} sizes
 * @returns {{group: Pod[], cell: Box}[]}
 */
function arrangePods(pods, box, sizes) {
  if (!pods.length) return [];
  const ownCells = packCells(box, pods.length, sizes);
  if (ownCells) return ownCells.map((cell, index) => ({ group: [pods[index]], cell }));
  const unusualFirst = pods.toSorted((one, other) => Number(one.isUsual) - Number(other.isUsual));
  /** @type {Map<string, Pod[]>} */
  const groupsByLook = new Map();
  for (const pod of unusualFirst) {
    const look = `${pod.app} ${pod.hue} ${pod.state}`;
    groupsByLook.set(look, [...(groupsByLook.get(look) ?? []), pod]);
  }
  const groups = [...groupsByLook.values()];
  const groupSizes = { ...sizes, min: Math.min(GROUP_HEIGHT_MIN, box.height) };
  let cells = packCells(box, groups.length, groupSizes);
  while (!cells && groups.length > 1) {
    groups.push(groups.splice(-2).flat());
    cells = packCells(box, groups.length, groupSizes);
  }
  return (cells ?? [box]).map((cell, index) => ({ group: groups[index], cell }));
}

/** @param {Pod[]} group */
const findGroupState = ([{ state }, ...others]) =>
  others.every((pod) => pod.state === state) ? state : 'mixed';

/** @type {(canvas: Canvas, group: Pod[], place: string) => ShapeOptions} */
function describeGroup(canvas, group, place) {
  const [{ key, hue, label }] = group;
  const state = findGroupState(group);
  const isMixed = state === 'mixed' || group.some((pod) => pod.hue !== hue);
  const name = group.length > 1 ? t('{count} pods', { count: group.length }) : t('Pod {name}', { name: key });
  return {
    tone: isMixed ? 'plain' : toneOf(canvas.input, hue),
    reference: `pods/${key}`,
    aliases: group.slice(1).map((pod) => `pods/${pod.key}`),
    label: joinLabel(`${name} ${place}`, !isMixed && label),
    motion: 'pod',
    radius: 4,
    attributes: { 'data-state': state, 'data-count': group.length > 1 ? group.length : null },
  };
}

/** @param {Pod[]} group */
const drawTooltip = (group) =>
  group.length === 1 && tag('title', null, `${group[0].key.split('/')[1]}: ${group[0].label}`);

/** @type {(canvas: Canvas, count: number, cell: Box, color: 'tone' | 'inverse') => ReturnType<Canvas['text']>} */
const drawCount = (canvas, count, { width, height }, color) =>
  canvas.text(width / 2, height * 0.53, [String(count), ''], {
    width: width + 1,
    size: height < 30 ? 11 : 14,
    bold: true,
    color,
    anchor: 'middle',
  });

/**
 * Draw pods as slips of paper. A slip keeps its key in every box, so it glides from the tray to its column.
 *
 * @param {Canvas} canvas
 * @param {Pod[]} pods
 * @param {Box} box
 * @param {{copy?: string}} [options] The member of etcd, if this is one of several copies of the record.
 */
export function drawSlips(canvas, pods, box, { copy = '' } = {}) {
  for (const { group, cell } of arrangePods(pods, box, SLIP)) {
    const [{ key }] = group;
    const state = findGroupState(group);
    const options = describeGroup(canvas, group, t('in the record'));
    const className = classes('slip', `is-${state}`, cell.height < 24 && 'small');
    // Another copy repeats what can be selected already.
    const shapeOptions = copy ? { tone: options.tone, motion: 'pod', className } : { ...options, className };
    canvas.shape(`slip/${copy}/${key}`, cell, shapeOptions, () => [
      drawTooltip(group),
      drawSlip(cell, { hasOutline: group.length === 1, isCrossedOut: state === 'ending' }),
      group.length > 1 && drawCount(canvas, group.length, cell, 'tone'),
      state in BADGES && drawBadge([2, 4], cell.height < 30 ? 4 : 7, BADGES[state]),
    ]);
  }
}

/**
 * Draw the pods of a machine as hexagons.
 *
 * @param {Canvas} canvas
 * @param {Pod[]} pods
 * @param {Box} box
 * @param {{machine: string, failing?: Set<string>, isMinor?: boolean}} options `failing`: the pods at which
 *   requests fail. `isMinor`: the step is about the control plane, so each workload is named once.
 * @returns {Record<string, Box>} The cell of each pod.
 */
export function drawHexagons(canvas, pods, box, { machine, failing, isMinor = false }) {
  /** @type {Record<string, Box>} */
  const cells = {};
  for (const { group, cell } of arrangePods(pods, box, HEXAGON)) {
    const pod = { ...group[0], state: findGroupState(group) };
    const { width, height } = cell;
    const isStopped = pod.state === 'dead' || pod.state === 'exited';
    const isFailing = group.some(({ key }) => failing?.has(key));
    const options = describeGroup(canvas, group, t('on {machine}', { machine }));
    const className = classes('runs', `is-${pod.state}`, pod.state === 'dead' && 'unpowered');
    const badge = isFailing ? {} : BADGES[pod.state];
    canvas.shape(`pods/${pod.id}`, cell, { ...options, className }, () => {
      const text =
        group.length > 1
          ? drawCount(canvas, group.length, cell, 'inverse')
          : drawName(canvas, pod, cell, isMinor);
      return [
        drawTooltip(group),
        canvas.isNamed(`pods/${pod.key}`) && drawHexagon([width / 2, height / 2], height + 6, 'outline'),
        drawHexagon([width / 2, height / 2], height - 3),
        text,
        isStopped && !text && icon(X, width * 0.25, (height - width / 2) / 2, width / 2),
        badge && drawBadge([width * 0.9, height * 0.2], Math.max(Math.min(height / 6, 10), 4), badge),
      ];
    });
    for (const member of group) cells[member.key] = cell;
  }
  return cells;
}

/**
 * The name of a pod's workload, and a second line if something tells it from the others.
 *
 * @type {(canvas: Canvas, pod: Pod, cell: Box, isMinor: boolean) => ReturnType<Canvas['text']>[] | null}
 */
function drawName(canvas, { key, app }, { width, height }, isMinor) {
  const { projection, focus, viewer } = canvas.input;

  const isCrowded = isMinor || Object.keys(projection.tables.pods ?? {}).length > NAMED_PODS_MAX;
  const isSingledOut = viewer.cast?.includes(`pods/${key}`) || viewer.selected === `pods/${key}`;
  if (isCrowded && !isSingledOut && viewer.cast && canvas.texts.some(({ text }) => text === app)) return null;
  const name = key.split('/')[1];
  const style = /** @type {const} */ ({ bold: true, color: 'inverse', anchor: 'middle' });
  const ordinal = name.match(/-\d{1,2}$/)?.[0] ?? '';
  const names = [
    app + ordinal,
    `${app.split('-').at(-1)}${ordinal}`,
    `${app.slice(0, 4)}.${ordinal}`,
    `${app[0]}.${ordinal}`,
  ];
  const [choice] = names
    .flatMap((text) => [15, 13, 11].map((size) => ({ text, size })))
    .filter(({ text, size }) => widthOf(text, { size, bold: true }) <= width - (size > 11 ? 12 : 4));
  if (!choice || height < 26) return null;

  const stored = rowOf(projection, 'pods', key);
  let detail = '';
  if (stored && isRollingOut(projection, stored)) detail = stored.version;
  else if (focus === 'overview' && viewer.introduced?.includes('kubelet')) detail = stored?.ip ?? '';
  else if (isSingledOut && !ordinal && name !== app) detail = name.split('-').at(-1) ?? '';
  const hasDetail = detail && height >= 52 && widthOf(detail, { size: 11 }) <= width - 6;
  return [
    canvas.text(width / 2, height / 2 - (hasDetail ? 7 : 0), choice.text, { ...style, size: choice.size }),
    hasDetail ? canvas.text(width / 2, height / 2 + 8, detail, { ...style, size: 11, bold: false }) : null,
  ];
}
