/** The record: what etcd stores. It has the wanted counts, a tray for pods without a node, and the columns. */
import { t } from '../../../shared/i18n.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { listTaints, NODE_STATUSES } from '../../projection/states.js';
import { bottomOf, inset, rightOf } from '../kit/boxes.js';
import { widthOf } from '../kit/canvas.js';
import { drawScaleButton } from '../kit/controls.js';
import { drawHexagon } from '../kit/hexagons.js';
import { machineRow, machinesOf } from '../kit/machines.js';
import { drawCard } from '../kit/shapes.js';
import { drawDisc } from './components.js';
import { listStoredPods, toneOf } from './model.js';
import { drawSlips } from './pods.js';

/** @import { WorkloadRow } from '../../../shared/protocol.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */
/** @import { Component } from './components.js' */
/** @import { Layout } from './layout.js' */
/** @import { Pod } from './model.js' */

// In px.
const LINE_HEIGHT = 18;
const BUTTON_SIZE = 24;
const PILL_PITCH = 32;
const HOSTED_WIDTH = 170; // for the pods of the control plane
const NEW_POD_DURATION = 30e6; // microseconds

/**
 * @param {Canvas} canvas
 * @param {Layout} layout
 * @param {Component} etcd
 */
export function drawRecord(canvas, layout, etcd) {
  const { record, header, isNarrow } = layout;
  drawCard(canvas, 'record', record, { layer: 'back', tone: 'etcd', className: 'record', radius: 10 });
  const radius = Math.min(header.height / 2 - 3, 16);
  const middle = header.y + header.height / 2;
  drawDisc(canvas, { ...etcd, isLit: true }, [header.x + radius + 6, middle], radius);
  const titleLeft = header.x + 2 * radius + 16;
  const wanted = listWanted(canvas);
  const needsRoom = isNarrow && wanted.some(({ isLit }) => isLit && canvas.input.viewer.cast);
  const titleRight = drawTitle(
    canvas,
    etcd,
    [titleLeft, middle],
    needsRoom ? 40 : rightOf(header) - titleLeft,
  );
  const hostedWidth = drawHostedPods(canvas, header, titleRight);
  const room = { ...header, x: titleRight + 14, width: rightOf(header) - hostedWidth - titleRight - 20 };
  drawWanted(canvas, wanted, room);
  drawTray(canvas, layout);
  for (const [name, box] of Object.entries(layout.columns)) drawColumn(canvas, name, box);
}

/**
 * Returns where the title ends.
 *
 * @type {(canvas: Canvas, etcd: Component, point: number[], width: number) => number}
 */
function drawTitle(canvas, { state, note }, point, width) {
  const isDown = state !== 'runs' && note;
  let titles = [t('etcd: what the cluster believes'), 'etcd'];
  if (state === 'blank') titles = [t('what the cluster believes'), ''];
  else if (isDown) titles = [...note.words.map((words) => `etcd: ${words}`), 'etcd'];
  const style = { size: canvas.isPhone ? 12 : 15, bold: true, width: Math.min(width, 260) };
  const tone = isDown ? note.tone : 'etcd';
  return rightOf(canvas.label('record-title', point, titles, { ...style, tone, color: 'tone' }));
}

/**
 * Draw the pods that have no column: those of the control plane, and of nodes without a machine.
 * Returns the width that they take.
 *
 * @type {(canvas: Canvas, header: Box, left: number) => number}
 */
function drawHostedPods(canvas, header, left) {
  const { input } = canvas;
  const workers = ['', ...machinesOf(input.projection, 'worker')];
  const nodes = new Set(rowsOf(input.projection, 'pods').map(([, { node }]) => node));
  const pods = [...nodes]
    .filter((node) => !workers.includes(node))
    .flatMap((node) => listStoredPods(input, node));
  if (!pods.length) return 0;
  const width = Math.min(HOSTED_WIDTH, rightOf(header) - left - 12);
  const box = { x: rightOf(header) - width - 6, y: header.y + 4, width, height: header.height - 8 };
  drawCard(canvas, 'hosted', box, { layer: 'back', className: 'column', radius: 6 }, () =>
    tag(
      'title',
      null,
      t('Pods of other nodes: {nodes}', {
        nodes: [...nodes].filter((node) => !workers.includes(node)).join(', '),
      }),
    ),
  );
  drawSlips(canvas, pods, inset(box, 3));
  return width + 6;
}

/** @typedef {{key: string, name: string, row: WorkloadRow, isLit: boolean}} Wanted */

/**
 * The Deployments, those of the cast first.
 *
 * @param {Canvas} canvas
 * @returns {Wanted[]}
 */
const listWanted = (canvas) =>
  rowsOf(canvas.input.projection, 'workloads')
    .filter(([, row]) => row.kind === 'Deployment')
    .map(([key, row]) => ({ key, row, name: key.split('/')[1], isLit: canvas.isInCast(`workloads/${key}`) }))
    .sort((one, other) => Number(other.isLit) - Number(one.isLit));

/**
 * Draw a pill for each workload of the cast, as far as they fit, and one line of text for the others.
 *
 * @type {(canvas: Canvas, wanted: Wanted[], room: Box) => void}
 */
function drawWanted(canvas, wanted, room) {
  const middle = room.y + room.height / 2;
  const rest = [...wanted];
  let { x } = room;
  while (rest[0]?.isLit) {
    const spare = rest.length > 1 ? 30 : 0;
    const width = drawPill(canvas, rest[0], { ...room, x, width: rightOf(room) - x - spare });
    if (!width) break;
    x += width + 8;
    rest.shift();
  }
  const counts = wanted.map(({ name, row }) => `${row.desired} ${name}`);
  if (counts.length) canvas.describe(t('Wanted: {counts}.', { counts: counts.join(', ') }));
  if (!rest.length) return;
  const list = counts.slice(-rest.length).join(', ');
  const wordings = x === room.x ? [t('wanted: {list}', { list }), ''] : [list, `+${rest.length}`, ''];
  const style = /** @type {TextStyle} */ ({ size: 12, color: 'soft', width: rightOf(room) - x });
  const box = canvas.label('wanted', [x, middle], wordings, style);
  for (const { key } of rest) canvas.places[`workloads/${key}`] = box;
}

/**
 * Draw the pills of the cast one below the other, beside the copies of the record.
 *
 * @param {Canvas} canvas
 * @param {Box} room
 */
export function drawLitWanted(canvas, room) {
  const wanted = listWanted(canvas).filter(({ isLit }) => isLit);
  for (const [index, workload] of wanted.slice(0, Math.max(room.height / PILL_PITCH, 0)).entries())
    drawPill(canvas, workload, { ...room, y: room.y + index * PILL_PITCH, height: PILL_PITCH });
}

/**
 * Returns the width of the pill, or 0 if it does not fit.
 *
 * @type {(canvas: Canvas, wanted: Wanted, room: Box) => number}
 */
function drawPill(canvas, { key, name, row }, room) {
  const { projection, viewer } = canvas.input;
  const from = row.desired;
  const offered = viewer.offer?.startsWith(`scale:${key}:`) ? Number(viewer.offer.split(':')[2]) : from;
  const fewer = offered < from ? offered : viewer.mayScale && from > 0 ? from - 1 : null;
  const more = offered > from ? offered : viewer.mayScale ? from + 1 : null;
  const text = t('want {count} {name}', { count: from, name });
  const style = { size: canvas.isPhone ? 12 : 14, bold: true };
  const buttonsWidth = (viewer.mayScale ? 2 : Number(offered !== from)) * BUTTON_SIZE;
  const height = Math.min(room.height - 4, 28);
  const box = { x: room.x, y: room.y + (room.height - height) / 2, width: widthOf(text, style) + 36, height };
  if (box.width + buttonsWidth > room.width) return 0;
  const hue = rowsOf(projection, 'pods').findLast(([, pod]) => pod.app === name)?.[1].hue;
  const options = { reference: `workloads/${key}`, label: `Deployment ${key}`, radius: height / 2 };
  const pill = { ...box, width: box.width + buttonsWidth };
  const tone = hue ? toneOf(canvas.input, hue) : 'plain';
  drawCard(canvas, `wanted/${key}`, pill, { ...options, tone, layer: 'back', className: 'pill' }, () => [
    drawHexagon([15, height / 2], 13, 'outline'),
    canvas.text(26, height / 2, text, style),
  ]);
  const button = { y: box.y + (height - BUTTON_SIZE) / 2, width: BUTTON_SIZE, height: BUTTON_SIZE };
  if (fewer !== null) drawScaleButton(canvas, key, { ...button, x: rightOf(box) - 3 }, { from, to: fewer });
  if (more !== null)
    drawScaleButton(canvas, key, { ...button, x: rightOf(pill) - BUTTON_SIZE - 2 }, { from, to: more });
  return pill.width;
}

/** @type {(canvas: Canvas, layout: Layout) => void} */
function drawTray(canvas, { tray, isNarrow }) {
  const pods = listStoredPods(canvas.input, '');
  if (!pods.length && canvas.input.viewer.cast) return;
  const className = classes('column tray', pods.length > 0 && 'tinted');
  const options = { layer: /** @type {const} */ ('back'), className, tone: 'wait', radius: 8 };
  const apps = [...new Set(pods.map(({ app }) => app))].join(', ');
  const hasNames = !isNarrow && tray.height >= 70;
  const titleWidth = isNarrow ? tray.width - 28 : tray.width - 8;
  drawCard(canvas, 'tray', tray, options, () => [
    canvas.text(
      titleWidth / 2 + 4,
      isNarrow ? tray.height / 2 : 13,
      [t('pods without a worker'), t('no worker yet'), t('no worker'), ''],
      {
        size: isNarrow ? 11 : 12,
        bold: pods.length > 0,
        color: pods.length ? 'tone' : 'soft',
        anchor: 'middle',
        width: titleWidth,
      },
    ),
    hasNames &&
      canvas.text(tray.width / 2, tray.height - 10, [apps, ''], {
        size: 12,
        bold: true,
        color: 'tone',
        anchor: 'middle',
        width: titleWidth,
      }),
  ]);
  const box = isNarrow
    ? { ...inset(tray, 2), x: tray.x + titleWidth + 4, width: 22 }
    : { ...inset(tray, 4), y: tray.y + 24, height: tray.height - (hasNames ? 24 + LINE_HEIGHT : 27) };
  drawSlips(canvas, pods, box);
  if (pods.length) canvas.describe(t('Pods without a node: {count}.', { count: pods.length }));
}

/** @type {(canvas: Canvas, name: string, box: Box) => void} */
function drawColumn(canvas, name, box) {
  const { projection } = canvas.input;
  const node = rowOf(projection, 'nodes', name);
  const pods = listStoredPods(canvas.input, name);
  const status = node ? NODE_STATUSES[node.ready] : t('no Node');
  const { power, cable } = machineRow(projection, name);
  const isWrong = node?.ready === 'True' && !(power && cable);
  const isReady = node?.ready === 'True';
  const isLit = isWrong || (projection.number > 0 && !isReady) || canvas.isInCast(`machines/${name}`);
  const taints = node && canvas.input.focus !== 'overview' ? listTaints(node) : [];
  const remark = taints.length ? joinWordings(taints) : describeNews(canvas, pods);
  const hasRemarkLine = box.height >= 70;
  const titles = [`${name}: ${status}`, status, isReady ? '' : '?'];
  const label = t('The cluster believes node {name} is {state}', { name, state: status });
  const options = {
    layer: /** @type {const} */ ('back'),
    radius: 8,
    tone: node && !isReady ? 'wait' : 'plain',
    className: classes('column', node ? !isReady && 'tinted' : 'dashed', isWrong && 'is-wrong'),
    ...(node && { reference: `nodes/${name}`, label: joinLabel(label, remark[0]) }),
    attributes: { 'data-belief': name, 'data-ready': node?.ready },
  };
  const style = /** @type {TextStyle} */ ({ anchor: 'middle', width: box.width - 6 });
  const size = box.width < 130 || box.height < 60 ? 12 : 14;
  // A low column has one line. A taint on a Ready node is all that it has to say then.
  const title =
    !hasRemarkLine && isReady && taints.length ? remark : isLit && projection.number > 0 && titles;
  drawCard(canvas, `column/${name}`, box, options, () => [
    tag('title', null, `${name}: ${status}`),
    title &&
      canvas.text(box.width / 2, hasRemarkLine ? size : 10, title, {
        ...style,
        size,
        bold: true,
        color: isReady ? 'ink' : 'tone',
      }),
    hasRemarkLine &&
      canvas.text(box.width / 2, box.height - 10, remark, { ...style, size: 12, bold: true, color: 'wait' }),
  ]);
  const top = box.y + size + (hasRemarkLine ? 11 : 7);
  const bottom = bottomOf(box) - (hasRemarkLine ? LINE_HEIGHT : 3);
  drawSlips(canvas, pods, { ...inset(box, 3), y: top, height: bottom - top });
  canvas.describe(
    node ? `${label}.` : t('{name} has no Node in the record.', { name }),
    node && t('The record has {count} pods for it.', { count: pods.length }),
    ...taints.map(([words]) => `${name}: ${words}.`),
    ...pods.filter((pod) => !pod.isUsual).map((pod) => `${pod.key}: ${pod.label}.`),
  );
}

/**
 * The wordings for several taints: those of the first, with the number of the others.
 *
 * @param {string[][]} taints
 */
const joinWordings = ([first, ...others]) => [
  ...first.map((words) => (others.length ? `${words} +${others.length}` : words)),
  '',
];

/**
 * The wordings for the pod of a column that most needs them.
 *
 * @type {(canvas: Canvas, pods: Pod[]) => string[]}
 */
function describeNews({ input: { projection, now } }, pods) {
  const unusual = pods.findLast((pod) => !pod.isUsual && pod.state !== 'completed');
  if (unusual?.label === 'starting') return [t('{app}: new, not started', unusual), t('new'), ''];
  if (unusual) return [`${unusual.app}: ${unusual.label}`, unusual.label, ''];
  const replacement = pods.findLast(({ key }) => {
    const row = rowOf(projection, 'pods', key);
    return row?.replaces && now - row.created < NEW_POD_DURATION;
  });
  return replacement ? [t('new {app} pod', replacement), t('new'), ''] : [''];
}
