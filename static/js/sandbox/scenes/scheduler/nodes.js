/** The nodes: vertical bins side by side if they fit, and otherwise cards with horizontal bins. */
import { Ban, Check, Tag } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { joinLabel } from '../../../shared/tag.js';
import { computeBoundingBox, bottomOf, clamp, countColumns, grid } from '../kit/boxes.js';
import { DETAIL, SOFT } from '../kit/canvas.js';
import { drawMachine, formatZone } from '../kit/machines.js';
import { drawPodGrid, readPod } from '../kit/pods.js';
import { CHIP_HEIGHT, drawCard, drawChip } from '../kit/shapes.js';
import { drawBin, OVERFLOW } from './bins.js';
import { formatAmount, formatCpus } from './model.js';
import { buildVerdict, drawVerdict, summarizeVerdict } from './verdicts.js';

/** @import { Box, OpenBox } from '../kit/boxes.js' */
/** @import { Canvas, Wordings } from '../kit/canvas.js' */
/** @import { Model, Node, Resource } from './model.js' */

/** @type {Resource[]} */
const RESOURCES = ['cpu', 'memory'];
const NAMES = { cpu: 'CPU', memory: t('Memory') };
const UPRIGHT_WIDTH = 204; // px, at least
const ZONE_HEIGHT = 28;
const VERDICT_HEIGHT = 64;
const CHIP_STEP = CHIP_HEIGHT + 4;

/**
 * Returns where the nodes end.
 *
 * @type {(canvas: Canvas, model: Model, area: Box) => number}
 */
export function drawNodes(canvas, model, area) {
  const { nodes } = model;
  if (!nodes.length) return area.y;
  const chipRows = Math.max(...nodes.map((node) => listChips(model, node).length));
  const hasZones = new Set(nodes.map((node) => node.zone)).size > 1;
  const isUpright = !canvas.isPhone && countColumns(area.width, nodes.length, UPRIGHT_WIDTH) === nodes.length;
  for (const node of nodes) describeNode(canvas, model, node);
  if (!isUpright) return drawFlatNodes(canvas, model, area, hasZones);
  const top = area.y + (hasZones ? ZONE_HEIGHT : 0);
  const minHeight = (canvas.isMinimal ? 170 : canvas.isCompact ? 190 : 250) + chipRows * CHIP_STEP;
  const height = clamp(bottomOf(area) - top - VERDICT_HEIGHT - 8, minHeight, 560);
  const width = Math.min(area.width, nodes.length * 480);
  const boxes = grid({ ...area, y: top, width }, nodes.length, { height });
  nodes.forEach((node, index) => {
    const verdict = buildVerdict(model, node);
    const room = drawFrame(canvas, model, node, boxes[index]);
    drawUprightBins(canvas, model, node, { ...room, height: room.height - chipRows * CHIP_STEP });
    drawChips(canvas, model, node, { ...room, y: bottomOf(room) - chipRows * CHIP_STEP + 4 });
    if (verdict)
      drawVerdict(canvas, node, verdict, { ...boxes[index], y: top + height + 8, height: VERDICT_HEIGHT });
  });
  for (const zone of hasZones ? new Set(nodes.map((node) => node.zone)) : []) {
    const span = computeBoundingBox(boxes.filter((_, index) => nodes[index].zone === zone));
    drawZone(canvas, model, zone, { ...span, y: area.y, height: ZONE_HEIGHT - 6 });
  }
  return top + height + 8 + VERDICT_HEIGHT;
}

/**
 * Returns the box for its content.
 *
 * @type {(canvas: Canvas, model: Model, node: Node, box: Box, note?: Wordings) => Box}
 */
function drawFrame(canvas, { subject }, node, box, note) {
  const isChosen = subject?.decision.node === node.name;
  return drawMachine(canvas, node.name, box, {
    note,
    ...(isChosen && { tone: 'scheduler', className: 'active' }),
  });
}

/**
 * A zone, with the number of its pods of the workload in question.
 *
 * @type {(canvas: Canvas, model: Model, zone: string, box: Box) => void}
 */
function drawZone(canvas, { nodes, subject, isInFocus }, zone, box) {
  const app = subject?.decision.is_spread
    ? subject?.pod.app
    : nodes.flatMap((node) => node.pods).find(([key]) => isInFocus(key))?.[1].app;
  const count = nodes
    .filter((node) => node.zone === zone)
    .flatMap((node) => node.pods)
    .filter(([, row]) => row.app === app && !row.deleting).length;
  const text = app
    ? `${formatZone(zone)} · ${t('pods of {app}: {count}', { app, count })}`
    : formatZone(zone);
  drawCard(canvas, `scheduler/zone/${zone}`, box, { className: 'zone-band', radius: 6 }, () => [
    canvas.text(box.width / 2, box.height / 2, [text, formatZone(zone)], {
      size: 12,
      bold: true,
      anchor: 'middle',
      width: box.width - 12,
    }),
  ]);
  canvas.describe(`${text}.`);
}

/** @type {(canvas: Canvas, model: Model, node: Node, room: Box) => void} */
function drawUprightBins(canvas, model, node, room) {
  const podsHeight = room.height < 200 ? 26 : 58;
  const bins = grid({ ...room, y: room.y + OVERFLOW - 8 }, 2, {
    height: room.height - OVERFLOW - podsHeight - 34,
    gap: 8,
  });
  RESOURCES.forEach((resource, index) => {
    if (!node.row) return;
    const bin = bins[index];
    const free = Math.max(node.free[resource], 0);
    const amount = resource === 'cpu' ? formatCpus(free) : formatAmount(resource, free);
    const all = formatAmount(resource, node.row[resource]);
    const capacity =
      resource === 'cpu' ? t('of {all}', { all }) : [t('of {all} memory', { all }), t('of {all}', { all })];
    const wordings = [t('{free} free', { free: amount }), amount];
    const withCapacity = t('{free} free, of {all}', { free: amount, all });
    const style = /** @type {const} */ ({ size: 12, anchor: 'middle', width: bin.width + 6 });
    const place = { x: bin.x + bin.width / 2, y: bottomOf(bin) + 12, width: 0, height: 0 };
    const options = { className: node.theme, pale: !canvas.isInCast(`machines/${node.name}`) };
    drawBin(canvas, model, node, resource, bin);
    canvas.shape(`scheduler/${resource}/${node.name}`, place, options, () => [
      canvas.text(0, 0, canvas.isPale ? [withCapacity, ...wordings] : wordings, { ...style, bold: true }),
      canvas.text(0, 15, capacity, { ...DETAIL, ...style }),
    ]);
  });
  drawPods(canvas, model, node, { ...room, y: bottomOf(room) - podsHeight, height: podsHeight });
}

/** @type {(canvas: Canvas, model: Model, node: Node, box: Box) => void} */
function drawPods(canvas, model, node, box) {
  const pods = node.pods.map((entry) => readPod(canvas.input, entry));

  // While a decision is explained, the other pods matter only as blocks in the bins.
  drawPodGrid(canvas, pods, box, { isPale: model.isOutsideFocus, omitsNames: Boolean(model.subject) });
}

/** @type {(canvas: Canvas, model: Model, area: Box, hasZones: boolean) => number} */
function drawFlatNodes(canvas, model, area, hasZones) {
  const { nodes } = model;
  const columns = countColumns(area.width, nodes.length, 290);
  const [binsTop, pitch, gap] = canvas.isBare ? [33, 17, 5] : [40, 24, 10];
  let y = area.y;
  for (let first = 0; first < nodes.length; first += columns) {
    const row = nodes.slice(first, first + columns);
    const chipCount = Math.max(...row.map((node) => listChips(model, node).length));
    const chipColumns = columns === 1 && canvas.isBare && chipCount === 2 ? 2 : 1;
    const verdicts = row.map((node) => buildVerdict(model, node));
    const isPodNamed = row.some((node) => node.pods.some(([key]) => canvas.isNamed(`pods/${key}`)));
    let podsHeight = !canvas.isCompact && row.some((node) => node.pods.length > 2) ? 58 : 26;
    if (canvas.isBare && !isPodNamed) podsHeight = 0; // the bins show them
    const verdictHeight = verdicts.some(Boolean) && !canvas.isBare ? 52 : 0;
    const podsTop = binsTop + 2 * pitch + (podsHeight ? 4 : 0);
    const chipsTop = podsTop + (podsHeight && podsHeight + 4);
    const height = chipsTop + (chipCount / chipColumns) * CHIP_STEP + verdictHeight + gap - 2;
    grid({ ...area, y }, row.length, { columns, height }).forEach((box, index) => {
      const [node, verdict] = [row[index], verdicts[index]];
      const zone = hasZones ? formatZone(node.zone) : undefined;
      const note = verdict && !verdictHeight ? summarizeVerdict(verdict, zone) : zone;
      const room = drawFrame(canvas, model, node, box, note);
      if (node.row)
        RESOURCES.forEach((resource, line) =>
          drawFlatBin(canvas, model, node, resource, {
            ...room,
            y: y + binsTop + line * pitch,
            height: pitch * 0.8,
          }),
        );
      const list = { ...room, y: y + podsTop, height: podsHeight };
      if (podsHeight) drawPods(canvas, model, node, list);
      drawChips(canvas, model, node, { ...room, y: y + chipsTop }, chipColumns);
      if (verdict && verdictHeight)
        drawVerdict(canvas, node, verdict, { ...room, y: bottomOf(room) - 46, height: 46 });
    });
    y += height + gap;
  }
  return y - gap;
}

/** @type {(canvas: Canvas, model: Model, node: Node, resource: Resource, box: Box) => void} */
function drawFlatBin(canvas, model, node, resource, { x, y, width, height }) {
  const free = t('{free} free', { free: formatAmount(resource, Math.max(node.free[resource], 0)) });
  const place = { x, y: y + height / 2, width: 0, height: 0 };
  canvas.shape(`scheduler/${resource}/${node.name}`, place, { className: node.theme }, () => [
    canvas.text(0, 0, NAMES[resource], { size: 12, bold: true }),
    canvas.text(120, 0, free, { ...SOFT, anchor: 'end' }),
  ]);
  drawBin(canvas, model, node, resource, { x: x + 126, y, width: width - 126 - OVERFLOW + 6, height });
}

/**
 * The taints and labels of a node.
 *
 * @param {Model} model
 * @param {Node} node
 */
function listChips({ subject }, { row }) {
  const taints = (row?.taints ?? []).map((taint) => {
    const isTolerated = subject?.decision.tolerates?.includes(taint);
    const wordings = [
      t('taint {taint}', { taint }),
      taint,
      taint.replace(/:\w+$/, ''),
      taint.replace(/^.*\/|[=:].*/g, ''),
    ];
    return { wordings, icon: isTolerated ? Check : Ban, tone: 'wait' };
  });
  const labels = (row?.labels ?? []).map((label) => ({
    wordings: [t('label {label}', { label }), label],
    icon: Tag,
    tone: 'plain',
  }));
  return [...taints, ...labels].slice(0, 3);
}

/** @type {(canvas: Canvas, model: Model, node: Node, place: OpenBox, columns?: number) => void} */
function drawChips(canvas, model, node, place, columns = 1) {
  const chips = listChips(model, node);
  grid(place, chips.length, { columns, height: CHIP_HEIGHT, gap: 4 }).forEach(({ x, y, width }, index) => {
    const { wordings, ...options } = chips[index];
    const style = { ...options, width, className: node.theme };
    drawChip(canvas, `scheduler/chip/${node.name}/${index}`, [x, y], wordings, style);
  });
}

/** @type {(canvas: Canvas, model: Model, node: Node) => void} */
function describeNode(canvas, model, node) {
  if (!node.row) return;
  const [cpu, memory] = RESOURCES.map((resource) => formatAmount(resource, node.free[resource]));
  const room = t('{cpu} CPUs and {memory} are not requested', { cpu, memory });
  const marks = listChips(model, node).map((mark) => mark.wordings[0]);
  canvas.describe(
    `${node.name}: ${joinLabel(t('pods: {count}', { count: node.pods.length }), room, ...marks)}.`,
  );
  const verdict = buildVerdict(model, node);
  if (verdict)
    canvas.describe(`${node.name}: ${joinLabel(verdict.title[0], ...verdict.lines.map((line) => line[0]))}.`);
}
