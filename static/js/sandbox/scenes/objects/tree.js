/** One workload in detail: its owners, its pods, and below them the objects that the pods use or serve. */
import { Shirt, X } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { tag } from '../../../shared/tag.js';
import { findOwnService, findVisitorsHop, rowOf, rowsOf } from '../../projection/projection.js';
import { bottomOf, centreOf, clamp, countColumns, curve, grid, inset, port, rightOf } from '../kit/boxes.js';
import { drawHexagon } from '../kit/hexagons.js';
import { icon } from '../kit/icons.js';
import { drawPodGrid, POD_HEIGHT_WITH_STATE } from '../kit/pods.js';
import { drawArrow, drawCard } from '../kit/shapes.js';
import { readTraffic } from '../map/traffic.js';
import { drawObjectCard, drawSlot, measureCard, buildSlots } from './cards.js';
import { readPodsBelow, podsBelow, findOrphans, findRelatedObjects } from './model.js';
import { endpointsOf, buildLines } from './words.js';

/** @import { Box, Port } from '../kit/boxes.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */
/** @import { MeasuredCard, Slot } from './cards.js' */
/** @import { Item, Model } from './model.js' */
/** @import { Line } from './words.js' */

/** @typedef {Slot & {box: Box}} PlacedSlot */

const GAP = 12; // px
const SLOT_MIN = 72;
const CROWD_HEIGHT = 104; // of the frame around pods that do not fit into a row
const NOTE_HEIGHT = 20;
const CALLER_WIDTH = 130;
/**
 * Service of the sample shop → its hop in the table `traffic`.
 *
 * @type {Record<string, string>}
 */
const HOPS = { 'shop/web': 'users>web', 'shop/api': 'web>api', 'shop/db': 'api>db' };

/** @param {MeasuredCard[]} cards */
const measureTallest = (cards) => Math.max(0, ...cards.map((measured) => measured.height));

/**
 * A row of boxes with the given widths, centred in an area.
 *
 * @type {(area: Box, y: number, widths: number[], height: number, gap: number) => Box[]}
 */
function centreBoxes(area, y, widths, height, gap) {
  let x = area.x + (area.width - widths.reduce((sum, width) => sum + width + gap, -gap)) / 2;
  return widths.map((width) => {
    x += width + gap;
    return { x: Math.round(x - width - gap), y, width: Math.floor(width), height };
  });
}

/**
 * The ReplicaSets or Jobs that are drawn: those with pods, then the newest.
 *
 * @type {(root: Item, most: number) => Item[]}
 */
function chooseOwners(root, limit) {
  /** @param {Item} item */
  const rank = (item) => Number(item.pods.length > 0 || (item.kind === 'ReplicaSet' && Boolean(item.wants)));
  const chosen = root.children.toSorted((a, b) => rank(a) - rank(b)).slice(-limit);
  return root.children.filter((child) => chosen.includes(child));
}

/**
 * The label below a pod: the node of a DaemonSet's pod, the pause before the next attempt of a Job.
 *
 * @type {(owner: Item, slots: Slot[], index: number) => string[] | null}
 */
function describeSlot(owner, slots, index) {
  const { pod } = slots[index];
  if (owner.kind === 'DaemonSet')
    return pod?.target ? [t('for {node}', { node: pod.target }), pod.target] : null;
  const before = slots[index - 1]?.pod;
  if (!pod || owner.kind !== 'Job' || before?.row.phase !== 'Failed' || !before.finished) return null;
  const seconds = Math.floor((pod.row.created - before.finished) / 1e6);
  return seconds > 0 ? [t('retry after {seconds} s', { seconds }), `+${seconds} s`] : null;
}

/**
 * Draw the tree from `top`, as close to `height` as possible. Returns where it ends.
 *
 * @param {Canvas} canvas
 * @param {Model} model
 * @param {Item} root
 * @param {number} top
 * @param {number} height
 * @param {boolean} isShort Whether to leave out the owners between the root and its pods, unless one is named.
 */
export function drawTree(canvas, model, root, top, height, isShort) {
  const { area, isPhone } = canvas;
  const related = findRelatedObjects(model, root);
  const quotas = model.items.filter(
    (item) => item.kind === 'ResourceQuota' && item.namespace === root.namespace,
  );
  const claims = related.filter((item) => item.kind === 'PersistentVolumeClaim');
  const showsOwners = !isShort || root.children.some(({ reference }) => canvas.isNamed(reference));
  const children = showsOwners ? chooseOwners(root, area.width < 860 ? 2 : 3) : [];
  const owners = children.length ? children : [root];
  const slots = owners.map((owner) => buildSlots(owner, root.claims?.length ? claims : []));
  if (root.kind === 'ReplicaSet')
    slots[0] = [...slots[0], ...findOrphans(model, root).map((pod) => ({ pod }))].map((slot) => ({
      ...slot,
      showsLabels: true,
    }));
  const columnGap = isPhone ? 8 : 28;
  const weights = slots.map((row) => clamp(row.length, 3, isPhone || owners.length > 2 ? 3 : 5));
  const unit = (area.width - columnGap * (owners.length - 1)) / weights.reduce((a, b) => a + b);
  const columns = centreBoxes(
    area,
    0,
    weights.map((weight) => weight * unit),
    0,
    columnGap,
  );
  const pitches = columns.map((column, index) => (column.width + 6) / Math.max(slots[index].length, 1));
  const isCrowded = pitches.map((pitch) => pitch < SLOT_MIN + 6);

  // The claims of a StatefulSet take up the whole row below their pods.
  const pairedClaims = pitches[0] >= 118 ? slots[0].flatMap((slot) => slot.claim ?? []) : [];
  // Otherwise that row has what the pods use, or else their Services, so that the lines do not cross.
  const hasUses = related.some((item) => !item.targets);
  /** @param {Item} item */
  const isLinked = (item) => (hasUses ? !item.targets : item.kind === 'Service');
  const linked = pairedClaims.length ? pairedClaims : related.filter(isLinked).slice(0, isPhone ? 2 : 3);
  /** @param {Item} item */
  const isNeeded = (item) => !canvas.isBare || item.kind !== 'Service' || canvas.isNamed(item.reference);
  const others = [...quotas, ...related.filter((item) => !linked.includes(item) && isNeeded(item))];
  const rootWidth = isPhone ? area.width : 340;
  const sideWidth = Math.min((area.width - rootWidth) / 2 - 24, 290);
  const sideCards = others
    .splice(0, sideWidth >= 220 ? 2 : 0)
    .map((item) => measureCard(canvas, item, sideWidth));
  const pitchMax = pairedClaims.length ? 226 : 144;
  const callerHop = !pairedClaims.length && linked.length === 1 ? findTrafficHop(canvas, linked[0]) : '';
  const linkedWidth = pairedClaims.length
    ? Math.min(pitches[0], pitchMax) - 8
    : Math.min((area.width + GAP - (callerHop ? CALLER_WIDTH : 0)) / linked.length - GAP, 290);

  const rootCard = measureCard(canvas, root, rootWidth);
  const childCards = children.map((child, index) =>
    measureCard(canvas, child, Math.min(columns[index].width, 340)),
  );
  /** @param {Item} item */
  const isUnused = (item) =>
    pairedClaims.length > 0 &&
    !root.pods.some((pod) => pod.name.split('-').at(-1) === item.name.split('-').at(-1));
  /** @type {Line} */
  const retainedClaimLine = { text: [t('kept, without a pod'), t('kept')], color: 'ok', bold: true };
  const linkedCards = linked.map((item) =>
    measureCard(
      canvas,
      item,
      linkedWidth,
      isUnused(item) ? [...buildLines(item, canvas.input), retainedClaimLine] : undefined,
    ),
  );
  const hasNotes = owners.some((owner) => /^(DaemonSet|Job)$/.test(owner.kind));
  const podsHeight = isCrowded.includes(true)
    ? CROWD_HEIGHT - (canvas.isCompact ? 32 : 0)
    : POD_HEIGHT_WITH_STATE + (hasNotes ? NOTE_HEIGHT : 0);
  const levels = [
    measureTallest([rootCard, ...sideCards]),
    measureTallest(childCards),
    podsHeight,
    measureTallest(linkedCards),
  ].filter(Boolean);
  const spare = height - levels.reduce((a, b) => a + b) - (others.length ? 90 : 0);
  const gap = Math.floor(clamp(spare / (levels.length - 1), canvas.isCompact ? 18 : 24, 76));

  // Move a short tree down, so that the free space is not all below it.
  if (!isPhone) top += Math.floor(clamp((spare - gap * (levels.length - 1)) / 3, 0, 60));
  const rootBox = drawObjectCard(canvas, rootCard, [area.x + (area.width - rootWidth) / 2, top]);
  sideCards.forEach((side, index) => {
    const box = drawObjectCard(canvas, side, [index ? rightOf(area) - sideWidth : area.x, top]);
    const ends = index ? [rightOf(rootBox), box.x] : [rightOf(box), rootBox.x];
    drawArrow(
      canvas,
      `beside/${side.item.reference}`,
      ends.map((x) => [x, top + 22]),
      { end: 'none', dashed: true },
    );
  });
  let y = top + levels[0] + gap;
  const ownerBoxes = childCards.map((measured, index) => {
    const box = drawObjectCard(canvas, measured, [centreOf(columns[index])[0] - measured.width / 2, y]);
    const from = port(rootBox, 'bottom', (index + 1) / (childCards.length + 1));
    drawArrow(canvas, `owns/${measured.item.reference}`, curve(from, port(box, 'top')), { end: 'none' });
    return box;
  });
  if (childCards.length) y += measureTallest(childCards) + gap;
  canvas.birthplace = centreOf(ownerBoxes.at(-1) ?? rootBox);

  const placedSlots = owners.flatMap((owner, index) => {
    const column = { ...columns[index], y, height: podsHeight };
    const from = port(ownerBoxes[index] ?? rootBox, 'bottom');
    return isCrowded[index]
      ? drawGroupedPods(canvas, owner, from, column)
      : drawRow(canvas, owner, from, column, slots[index], Math.min(pitches[index], pitchMax));
  });
  y += podsHeight;
  if (linkedCards.length) {
    y += gap;
    const room = isPhone && callerHop ? { ...area, x: area.x + CALLER_WIDTH / 2 } : area;
    const cells = centreBoxes(
      room,
      y,
      linkedCards.map(() => linkedWidth),
      0,
      GAP,
    );
    linkedCards.forEach((measured, index) => {
      const above = pairedClaims.length
        ? placedSlots.find((slot) => slot.claim === measured.item)
        : undefined;
      const x = above ? centreOf(above.box)[0] - linkedWidth / 2 : cells[index].x;
      const box = drawObjectCard(canvas, measured, [x, y]);
      if (measured.item.kind === 'Service') drawEndpoints(canvas, measured.item, box, placedSlots);
      else drawUses(canvas, measured.item, box, placedSlots);
      if (callerHop) drawCaller(canvas, callerHop, box);
    });
    y += measureTallest(linkedCards);
  }
  const perRow = countColumns(area.width, 4, 220);
  for (let first = 0; first < Math.min(others.length, 8); first += perRow) {
    const cells = grid({ ...area, y: y + GAP }, perRow, { height: 0 });
    const cards = others
      .slice(first, first + perRow)
      .map((item) => measureCard(canvas, item, cells[0].width));
    cards.forEach((measured, index) => drawObjectCard(canvas, measured, [cells[index].x, cells[index].y]));
    y += GAP + measureTallest(cards);
  }
  return y;
}

/**
 * Pods side by side, each with a line from its owner. Returns the slots with their boxes.
 *
 * @param {Canvas} canvas
 * @param {Item} owner
 * @param {Port} from
 * @param {Box} column
 * @param {Slot[]} slots
 * @param {number} pitch The px from one slot to the next.
 */
function drawRow(canvas, owner, from, column, slots, pitch) {
  const { projection } = canvas.input;
  // An empty slot represents the deleted pods to which a Service still sends requests.
  const staleEndpoints = rowsOf(projection, 'services')
    .flatMap(([key]) => endpointsOf(projection, key).stale)
    .map((key) => `pods/${key}`);
  const width = Math.min(pitch - 6, 132);
  const boxes = centreBoxes(
    column,
    column.y,
    slots.map(() => width),
    POD_HEIGHT_WITH_STATE,
    pitch - width,
  );
  return slots.map((slot, index) => {
    const box = boxes[index];
    const key = slot.pod?.key ?? `${owner.reference}/${index}`;
    drawSlot(canvas, slot, box, `vacant/${key}`, staleEndpoints);
    if (slot.pod ? podsBelow(owner).includes(slot.pod) : slot.empty === 'missing')
      drawArrow(canvas, `owns/${key}`, curve(from, port(box, 'top')), { end: 'none', dashed: !slot.pod });
    const note = describeSlot(owner, slots, index);
    /** @type {TextStyle} */
    const style = { size: 12, color: 'soft', anchor: 'middle', width: pitch - 4 };
    if (note) canvas.label(`note/${key}`, [centreOf(box)[0], bottomOf(box) + 12], note, style);
    return { ...slot, box: note ? { ...box, height: box.height + NOTE_HEIGHT } : box };
  });
}

/**
 * Many pods in one frame.
 *
 * @type {(canvas: Canvas, owner: Item, from: Port, box: Box) => PlacedSlot[]}
 */
function drawGroupedPods(canvas, owner, from, box) {
  drawCard(canvas, `crowd/${owner.reference}`, box, { layer: 'back', className: 'column' });
  drawPodGrid(canvas, readPodsBelow(canvas.input, owner), inset(box, 6));
  drawArrow(canvas, `owns/crowd/${owner.reference}`, curve(from, port(box, 'top')), { end: 'none' });
  return podsBelow(owner).map((pod) => ({ pod, box }));
}

/**
 * The first slot of each box.
 *
 * @param {PlacedSlot[]} slots
 */
const firstInEachBox = (slots) => slots.filter((slot, index) => slots[index - 1]?.box !== slot.box);

/** @type {(canvas: Canvas, service: Item, box: Box, placed: PlacedSlot[]) => void} */
function drawEndpoints(canvas, service, box, placedSlots) {
  const { ready, stale } = endpointsOf(canvas.input.projection, `${service.namespace}/${service.name}`);
  const lost = placedSlots.filter((slot) => !slot.pod).slice(0, stale.length);
  const targets = firstInEachBox(
    placedSlots.filter((slot) => (slot.pod ? ready.includes(slot.pod.key) : lost.includes(slot))),
  );
  targets.forEach(({ pod, box: target }, index) => {
    const points = curve(port(box, 'top', (index + 1) / (targets.length + 1)), port(target, 'bottom'));
    drawArrow(canvas, `endpoint/${service.reference}/${pod?.key ?? index}`, points, {
      tone: pod ? `app${pod.row.hue}` : 'fail',
      end: pod ? 'head' : 'cross',
      flows: Boolean(findTrafficHop(canvas, service)),
    });
  });
}

/** @type {(canvas: Canvas, item: Item, box: Box, placed: PlacedSlot[]) => void} */
function drawUses(canvas, item, box, placedSlots) {
  for (const slot of firstInEachBox(placedSlots.filter(({ pod }) => pod?.uses.includes(item.reference)))) {
    const points = curve(port(slot.box, 'bottom', 0.5), port(box, 'top'));
    drawArrow(canvas, `uses/${slot.pod?.key}/${item.reference}`, points, {
      end: 'none',
      dashed: true,
      tone: 'plain',
    });
  }
}

/**
 * The hop that leads to a Service, if it has had requests of visitors.
 *
 * @type {(canvas: Canvas, item: Item) => string}
 */
function findTrafficHop(canvas, item) {
  const { projection } = canvas.input;
  const service = findOwnService(projection);
  const hops = service === null ? HOPS : { [service]: findVisitorsHop(projection) };
  const hop = item.kind === 'Service' && hops[`${item.namespace}/${item.name}`];
  return hop && rowOf(projection, 'traffic', hop) ? hop : '';
}

/**
 * Who sends requests to a Service, and whether visitors have got errors lately.
 *
 * @type {(canvas: Canvas, hop: string, service: Box) => void}
 */
function drawCaller(canvas, hop, service) {
  const { errors, count, isLastServed } = readTraffic(canvas.input.projection);
  const [sender] = hop.split('>');
  const box = { x: service.x - CALLER_WIDTH, y: service.y, width: 76, height: 60 };
  const tone = errors ? 'fail' : 'ok';
  const name = sender === 'users' ? t('visitors') : t('from {name}', { name: sender });
  const text = errors ? t('{errors} of {count} failed', { errors, count }) : name;
  const page = tag(
    'g',
    { class: `panel window tone-${isLastServed ? 'ok' : 'fail'}` },
    tag('rect', { class: 'frame', x: 12, width: 52, height: 38, rx: 6 }),
    tag('path', { class: 'bar', d: 'M13 10H63' }),
    icon(isLastServed ? Shirt : X, 29, 15, 18),
  );
  canvas.shape('caller', box, { tone }, () => [
    sender === 'users' ? page : tag('g', { class: 'tone-plain' }, drawHexagon([42, 19], 34)),
    canvas.text(38, 50, text, { size: 12, bold: true, color: 'tone', anchor: 'middle' }),
  ]);
  drawArrow(
    canvas,
    'caller/requests',
    [rightOf(box) - 8, service.x].map((x) => [x, box.y + 18]),
    { tone, flows: true },
  );
}
