/** A compact view of several workloads: a frame for each namespace, and in it a card for each workload. */
import { Folder } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { joinLabel } from '../../../shared/tag.js';
import { clamp, grid } from '../kit/boxes.js';
import { icon } from '../kit/icons.js';
import { drawPodGrid } from '../kit/pods.js';
import { drawCard } from '../kit/shapes.js';
import { drawObjectCard, drawSlot, measureCard, buildSlots } from './cards.js';
import { countReady, isCustom, readPodsBelow, podsBelow, findRelatedObjects } from './model.js';
import {
  describeCounts,
  buildDeletionLines,
  describeDisk,
  formatEndpointCount,
  endpointsOf,
  buildLines,
  buildRefusalLines,
} from './words.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { MeasuredCard } from './cards.js' */
/** @import { Item, Model } from './model.js' */
/** @import { Line } from './words.js' */

/** @typedef {{name: string, namespace?: Item, items: Item[]}} Group The cards of one namespace. */
/** @typedef {{measured: MeasuredCard, isRoot: boolean, x: number, y: number, height: number}} PlacedCard */

const GAP = 8; // px
const HEADER_HEIGHT = 32;
const CARDS_MAX = 40; // of one namespace
const POD_HEIGHTS = [62, 26];

/**
 * The namespaces with their cards. Objects without a namespace come first.
 *
 * @type {(model: Model, names?: string[]) => Group[]}
 */
function groupByNamespace(model, names) {
  /** @param {Item} item */
  const isShown = (item) =>
    item.kind !== 'Namespace' &&
    (model.roots.includes(item) ||
      isCustom(item) ||
      (item.deleting && !item.owner) ||
      (item.targets?.length === 0 && item.selector) ||
      /^(ResourceQuota|PodDisruptionBudget|.*WebhookConfiguration)$/.test(item.kind));
  const items = model.items.filter(isShown);
  const terminatingNamespaces = model.items.filter((item) => item.kind === 'Namespace' && item.deleting);
  const allNames = new Set([
    ...items.map((item) => item.namespace),
    ...terminatingNamespaces.map((item) => item.name),
  ]);
  return (names ?? [...allNames]).map((name) => ({
    name,
    namespace: model.byReference.get(`object/namespaces/${name}`),
    items: items.filter((item) => item.namespace === name).slice(0, CARDS_MAX),
  }));
}

/**
 * The short form of a workload: its count, its Service, and what is wrong.
 *
 * @type {(canvas: Canvas, model: Model, root: Item) => Line[]}
 */
function buildSummary({ input }, model, root) {
  const counts = describeCounts(root, input.now);
  if (!counts) return buildLines(root, input);
  const ready = countReady(podsBelow(root));
  const service = findRelatedObjects(model, root).find((item) => item.kind === 'Service');
  const endpoints = service && endpointsOf(input.projection, `${root.namespace}/${service.name}`).ready;
  const count = t('{ready} of {count} ready', { ready, count: root.wants });
  const line =
    root.kind === 'Job'
      ? { text: [`${counts.wants} · ${counts.has}`, counts.has], color: counts.color }
      : {
          text: endpoints ? [`${count} · Service: ${formatEndpointCount(endpoints.length)}`, count] : count,
          color: counts.color,
          bold: ready < (root.wants ?? 0),
        };
  const { refusal } = [root, ...root.children].find((item) => item.refusal) ?? root;
  const refused = { refusal: refusal?.split(/,|": /)[0].replace('"', '') };
  const claims = findRelatedObjects(model, root).filter((item) => item.kind === 'PersistentVolumeClaim');
  const disks = claims.slice(0, 2).map((claim) => ({
    text: [
      `${t('claim {name}', claim)} · ${claim.disk ? describeDisk(claim.disk)[0] : claim.phase}`,
      t('claim {name}', claim),
      claim.name,
    ],
  }));
  return [line, ...disks, ...buildRefusalLines(refused), ...buildDeletionLines(root, input.now)];
}

/**
 * Place frames and cards in `columns` columns, with `podHeight` px for the pods of a workload.
 *
 * @param {Canvas} canvas
 * @param {Model} model
 * @param {Group[]} groups
 * @param {number} columns
 * @param {number} podHeight
 * @param {number} top
 */
function arrange(canvas, model, groups, columns, podHeight, top) {
  const { area } = canvas;
  const pitch = (area.width + GAP) / columns;
  let [column, y, bottom] = [0, top, top];
  const frames = groups.map((group) => {
    const span = Math.min(Math.max(group.items.length, 1), columns);
    if (column + span > columns) [column, y] = [0, bottom + GAP];
    const box = {
      x: area.x + column * pitch,
      y,
      width: span * pitch - GAP,
      height: HEADER_HEIGHT + (group.items.length ? 0 : 32),
    };
    const cells = grid({ x: box.x + GAP, y, width: box.width - 2 * GAP }, span, { height: 0, gap: GAP });
    /** @type {PlacedCard[]} */
    const cards = [];
    for (let first = 0; first < group.items.length; first += span) {
      const row = group.items.slice(first, first + span).map((item, index) => {
        const isRoot = model.roots.includes(item);
        const measured = measureCard(
          canvas,
          item,
          cells[0].width,
          isRoot ? buildSummary(canvas, model, item) : undefined,
        );
        const height = measured.height + (isRoot ? podHeight + GAP : 0);
        return { measured, isRoot, x: cells[index].x, y: y + box.height, height };
      });
      const height = Math.max(...row.map((placed) => placed.height));
      cards.push(...row.map((placed) => ({ ...placed, height })));
      box.height += height + GAP;
    }
    column += span;
    bottom = Math.max(bottom, y + box.height);
    return { ...group, box, cards };
  });
  return { frames, bottom, columns, podHeight };
}

/**
 * Draw some namespaces, or all, as large as `height` allows. Returns where they end.
 *
 * @type {(canvas: Canvas, model: Model, names: string[] | undefined, top: number, height: number) => number}
 */
export function drawOverview(canvas, model, names, top, height) {
  const groups = groupByNamespace(model, names);
  const count = groups.reduce((sum, group) => sum + Math.max(group.items.length, 1), 0);
  /** @param {number} minWidth */
  const countFittingColumns = (minWidth) => Math.max(Math.floor(canvas.area.width / minWidth), 1);
  const [[firstColumns, firstHeight], ...smaller] = [
    [count <= 2 ? Math.min(countFittingColumns(290), 2) : countFittingColumns(290), POD_HEIGHTS[0]],
    [countFittingColumns(290), POD_HEIGHTS[1]],

    ...(count > 6 ? [220, 180] : []).map((minWidth) => [countFittingColumns(minWidth), POD_HEIGHTS[1]]),
  ];
  let layout = arrange(canvas, model, groups, firstColumns, firstHeight, top);
  for (const [columns, podHeight] of smaller) {
    if (layout.bottom <= top + height) break;
    const next = arrange(canvas, model, groups, columns, podHeight, top);
    if (next.bottom < layout.bottom) layout = next;
  }
  // If there are few cards, move them down so that the free space is not all below them.
  const offset = Math.floor(clamp((top + height - layout.bottom) / 3, 0, 60));
  if (offset && !canvas.isPhone)
    layout = arrange(canvas, model, groups, layout.columns, layout.podHeight, top + offset);
  for (const frame of layout.frames) {
    drawFrame(canvas, frame);
    for (const placed of frame.cards) drawPlacedCard(canvas, placed, layout.podHeight);
  }
  if (groups.length) return layout.bottom;
  canvas.label('empty', [canvas.area.x, top + 14], t('No workloads yet.'), { color: 'soft' });
  return top + 30;
}

/** @type {(canvas: Canvas, frame: Group & {box: Box}) => void} */
function drawFrame(canvas, { name, namespace, box, items }) {
  const titles = name ? [t('Namespace {name}', { name }), name] : [t('Whole cluster')];
  const state = namespace?.deleting ? 'Terminating' : '';
  const label = joinLabel(titles[0], state);
  const options = {
    layer: /** @type {const} */ ('back'),
    reference: namespace?.reference,
    label,
    tone: state ? 'wait' : 'plain',
    className: state ? 'tinted dashed' : 'column',
  };
  canvas.describe(`${label}.`);
  drawCard(canvas, `namespaces/${name}`, box, options, () => [
    icon(Folder, 12, 9, 15),
    !items.length && canvas.text(34, 42, t('no workloads'), { color: 'soft' }),
    canvas.text(34, 17, titles, { bold: true, width: box.width - (state ? 130 : 44) }),
    canvas.text(box.width - 12, 17, state, { bold: true, color: 'wait', anchor: 'end' }),
  ]);
}

/** @type {(canvas: Canvas, placed: PlacedCard, podHeight: number) => void} */
function drawPlacedCard(canvas, { measured, isRoot, x, y, height }, podHeight) {
  const { item, width } = measured;
  if (!isRoot) {
    drawObjectCard(canvas, measured, [x, y], { height });
    return;
  }
  drawObjectCard(canvas, measured, [x, y], { height, layer: 'back', act: `scene:objects:${item.reference}` });
  const room = { x: x + GAP, y: y + height - GAP - podHeight, width: width - 2 * GAP, height: podHeight };
  const slots = buildSlots(item);
  const longest = Math.max(0, ...slots.map(({ pod }) => pod?.row.app.length ?? 0));
  /** @param {number} minWidth */
  const countFitting = (minWidth) => Math.floor((room.width + 6) / (minWidth + 6));
  const large = podHeight > 40 ? countFitting(Math.max(longest * 7 + 8, 78)) : 0;
  const small = Math.max(countFitting(Math.max(longest * 7 + 30, 56)), 1);
  const isLarge = slots.length <= large;
  if (!isLarge && slots.length > small * Math.floor((podHeight + 6) / 32)) {
    drawPodGrid(canvas, readPodsBelow(canvas.input, item), room);
    return;
  }
  const columns = isLarge
    ? Math.min(large, Math.max(slots.length, 3))
    : Math.min(small, Math.max(slots.length, room.width < 210 ? 1 : 2));
  grid(room, slots.length, { columns, height: isLarge ? podHeight : POD_HEIGHTS[1], gap: 6 }).forEach(
    (box, index) => drawSlot(canvas, slots[index], box, `vacant/${item.reference}/${index}`),
  );
}
