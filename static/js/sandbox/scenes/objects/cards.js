/** The card of a stored object, and the slots for its pods. */
import {
  Boxes,
  CalendarClock,
  Copy,
  FileCog,
  FileText,
  Gauge,
  HardDrive,
  KeyRound,
  Layers,
  ListChecks,
  ListOrdered,
  Route,
  ServerCog,
  ShieldCheck,
  Webhook,
} from 'lucide';
import { t } from '../../../shared/i18n.js';
import { byName } from '../../../shared/references.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { widthOf, wrapText } from '../kit/canvas.js';
import { drawScaleButton } from '../kit/controls.js';
import { drawHexagon, drawSlip, SLIP_RATIO } from '../kit/hexagons.js';
import { icon } from '../kit/icons.js';
import { drawPod, POD_HEIGHT } from '../kit/pods.js';
import { drawCard } from '../kit/shapes.js';
import { countMissing, countReady, isActive, podsBelow } from './model.js';
import { describeCounts, buildLines } from './words.js';

/** @import { IconNode } from 'lucide' */
/** @import { Box, Point } from '../kit/boxes.js' */
/** @import { Canvas, Parts, ShapeOptions, TextStyle } from '../kit/canvas.js' */
/** @import { Item, Pod } from './model.js' */
/** @import { Counts, Line } from './words.js' */

/** @typedef {ReturnType<typeof measureCard>} MeasuredCard */
/**
 * A place for a pod below its owner.
 *
 * @typedef {object} Slot
 * @property {Pod} [pod]
 * @property {'missing' | 'unwanted'} [empty] Why it has no pod. An unwanted one has left a claim.
 * @property {string} [name] In a StatefulSet.
 * @property {Item} [claim]
 * @property {boolean} [showsLabels] Whether a ready pod has its labels in place of its state.
 */

const PAD = 12; // px
const LINE_HEIGHT = 18;
const COUNTS_HEIGHT = 30;
const WRAPPED_MAX = 4; // lines
const STACKED_BELOW = 210; // px of width; then all names stand below their kinds, so that cards look alike
const PIPS_MAX = 8;

/** @type {Record<string, [icon: IconNode, tone: string, shortKind?: string]>} */
const LOOKS = {
  Deployment: [Layers, 'controller-manager'],
  ReplicaSet: [Copy, 'controller-manager'],
  StatefulSet: [ListOrdered, 'controller-manager'],
  DaemonSet: [ServerCog, 'controller-manager'],
  Job: [ListChecks, 'controller-manager'],
  CronJob: [CalendarClock, 'controller-manager'],
  Pod: [Boxes, 'plain', 'Pods'],
  Service: [Route, 'kube-proxy'],
  PersistentVolumeClaim: [HardDrive, 'etcd', 'PVC'],
  ConfigMap: [FileCog, 'api-server'],
  Secret: [KeyRound, 'api-server'],
  ResourceQuota: [Gauge, 'api-server'],
  HorizontalPodAutoscaler: [Gauge, 'controller-manager', 'HPA'],
  PodDisruptionBudget: [ShieldCheck, 'api-server', 'PDB'],
  ValidatingWebhookConfiguration: [Webhook, 'api-server', 'Webhook'],
  MutatingWebhookConfiguration: [Webhook, 'api-server', 'Webhook'],
};

/**
 * The colour of the pods of an owner, if they are of one version.
 *
 * @param {Item} item
 */
function toneOf({ name, pods }) {
  // An adopted pod has a name and a colour of its own.
  const pod = pods.findLast(({ key }) => key.includes(`/${name}-`)) ?? pods.at(-1);
  return pod && `app${pod.row.hue}`;
}

/** @type {(canvas: Canvas, item: Item) => boolean} */
const hasOtherVersions = ({ input }, { owner, image }) =>
  Boolean(owner) &&
  Object.values(input.tables?.objects ?? {}).some((row) => row.owner === owner && row.image !== image);

/**
 * Lay out a card of the given width. `lines` replace the counts and the usual lines.
 *
 * @param {Canvas} canvas
 * @param {Item} item
 * @param {number} width
 * @param {Line[]} [lines]
 */
export function measureCard(canvas, item, width, lines) {
  const room = width - 2 * PAD;
  const kind = item.kind === 'Pod' ? t('Pods without a controller') : item.kind;
  const nameStyle = { size: widthOf(item.name, { size: 14, bold: true }) > room ? 12 : 14, bold: true };
  const nameLeft = PAD + 30 + widthOf(kind);
  const nameRight = nameLeft + widthOf(item.name, nameStyle);
  const isStacked = item.name !== '' && (nameRight > width - PAD || width < STACKED_BELOW);
  const counts = lines ? null : describeCounts(item, canvas.input.now);
  const rows = (lines ?? buildLines(item, canvas.input)).flatMap((line) => {
    /** @type {Line} */
    const style = { size: 12, color: 'soft', ...line, width: room };
    if (!line.wraps) return [style];
    const parts = wrapText([line.text].flat()[0], style);
    if (parts.length > WRAPPED_MAX)
      parts.splice(WRAPPED_MAX - 1, Infinity, parts.slice(WRAPPED_MAX - 1).join(' '));
    return parts.map((text) => ({ ...style, text }));
  });
  const header = isStacked ? 52 : 34;
  const height = header + (counts ? COUNTS_HEIGHT : 0) + rows.length * LINE_HEIGHT + 8;
  return { item, kind, width, height, header, isStacked, nameLeft, nameRight, nameStyle, counts, rows };
}

/**
 * Draw a card that was measured. Returns its box.
 *
 * @param {Canvas} canvas
 * @param {MeasuredCard} measured
 * @param {Point} corner
 * @param {ShapeOptions & {height?: number}} [options]
 */
export function drawObjectCard(canvas, measured, [x, y], options = {}) {
  const { item, kind, width, header, isStacked, nameLeft, nameRight, nameStyle, counts, rows } = measured;
  const box = { x, y, width, height: options.height ?? measured.height };
  const [shape, tone, shortKind] = Object.hasOwn(LOOKS, item.kind) ? LOOKS[item.kind] : [FileText, 'plain'];
  const isDeleting = Boolean(item.deleting);
  const isFailing = rows.some((row) => row.color === 'fail');
  const phrases = [counts?.wants, counts?.was, counts?.has, ...rows.map((row) => [row.text].flat()[0])];
  const label = joinLabel(`${kind} ${item.name}`, ...phrases);
  const key = `${item.namespace}/${item.name}`;
  const alias = { Deployment: `workloads/${key}`, ReplicaSet: `workloads/ReplicaSet/${key}` }[item.kind];
  const image = options.act ? '' : (item.image ?? '');
  /** @type {TextStyle} */
  const imageStyle = {
    size: 13,
    bold: true,
    color: 'tone',
    anchor: 'end',
    isDetail: !hasOtherVersions(canvas, item),
  };
  const imageRoom = width - PAD - 8 - (isStacked ? nameLeft - 6 : nameRight);
  const version = [image, image.replace(/.*:/, '')].find((text) => widthOf(text, imageStyle) <= imageRoom);
  const newest = item.children.findLast((child) => child.image === item.image && child.pods.length) ?? item;
  const cardOptions = {
    reference: item.kind === 'Pod' ? undefined : item.reference,
    aliases: alias ? [alias] : undefined,
    tone: isFailing ? 'fail' : isDeleting ? 'wait' : tone,
    className: classes((isFailing || isDeleting) && 'outlined', isDeleting && 'dashed'),
    label,
    pale: !isFailing && !isDeleting && !canvas.isInCast(item.reference, alias ?? ''),
    ...options,
  };
  canvas.describe(`${label}.`);
  drawCard(canvas, item.reference, box, cardOptions, () => [
    icon(shape, PAD, 11, 17),
    canvas.text(PAD + 24, 20, [kind, shortKind ?? kind], { color: 'soft', width: width - 2 * PAD - 24 }),
    isStacked
      ? canvas.text(PAD, 40, [item.name, item.name.replace(/^[^-]+-/, '…')], {
          ...nameStyle,
          width: width - PAD - 4,
        })
      : canvas.text(nameLeft, 20, item.name, nameStyle),
    version &&
      tag(
        'g',
        { class: `tone-${toneOf(newest) ?? 'plain'}` },
        canvas.text(width - PAD, 20, version, imageStyle),
      ),
    counts && drawCountLine(canvas, item, counts, width, header + 14),
    ...rows.map((row, index) =>
      canvas.text(PAD, header + (counts ? COUNTS_HEIGHT : 0) + 8 + index * LINE_HEIGHT, row.text, row),
    ),
  ]);
  const [verb, target, replicas] = (canvas.input.viewer.offer ?? '').split(':');
  if (item.kind === 'Deployment' && verb === 'scale' && target === key) {
    const corner = counts ? { x: x + width / 2, y: y + header + 1 } : { x: x + width - 40, y: y + 7 };
    drawScaleButton(
      canvas,
      key,
      { ...corner, width: 32, height: 26 },
      { from: item.wants ?? 0, to: Number(replicas) },
    );
  }
  return box;
}

/**
 * "wants 2, was 3", a hexagon for each wanted pod, and "1 ready".
 *
 * @type {(canvas: Canvas, item: Item, counts: Counts, width: number, y: number) => Parts}
 */
function drawCountLine(canvas, item, { wants, was, has, color }, width, y) {
  const large = { size: width < 220 ? 14 : 17, bold: true };
  /** @type {TextStyle} */
  const hasStyle = { size: 13, bold: color !== 'soft', color, anchor: 'end' };
  const right = width - PAD - widthOf(has, hasStyle) - 8;
  const previousCountX = PAD + widthOf(wants, large) + 8;
  const showsPreviousCount = was && previousCountX + widthOf(was) <= right;
  const pods = podsBelow(item).filter(isActive);
  const wanted = item.wants ?? 0;
  const count = item.kind === 'Job' || item.children.length || wanted > PIPS_MAX ? 0 : wanted;
  const fits = previousCountX + (showsPreviousCount ? widthOf(was) : 0) + count * 19 <= right;
  const pips = Array.from({ length: fits ? count : 0 }, (_, index) =>
    drawHexagon(
      [right - (count - index) * 19 + 7, y],
      17,
      index < countReady(pods) ? `pip full tone-${toneOf(item)}` : 'pip tone-wait',
    ),
  );
  return [
    canvas.text(PAD, y, wants, { ...large, width: right - PAD }),
    showsPreviousCount &&
      canvas.text(previousCountX, y + 1, was, { color: 'soft', isDetail: Boolean(item.owner) }),
    ...pips,
    canvas.text(width - PAD, y + 1, has, { ...hasStyle, isDetail: pips.length > 0 || !wanted }),
  ];
}

/**
 * The slots below an owner. Those of a StatefulSet are in the order of their numbers.
 *
 * @type {(item: Item, claims?: Item[]) => Slot[]}
 */
export function buildSlots(item, claims = []) {
  const pods = podsBelow(item);
  if (item.kind === 'DaemonSet') pods.sort((a, b) => byName(a.target ?? a.row.node, b.target ?? b.row.node));
  const missing = Math.min(countMissing(item), 24);
  if (item.kind !== 'StatefulSet' || item.wants === undefined)
    return [...pods.map((pod) => ({ pod })), ...Array(missing).fill({ empty: 'missing' })];
  /** @param {Item | Pod} item */
  const ordinalOf = ({ name }) => Number(name.split('-').at(-1));
  const wanted = Array.from({ length: Math.min(item.wants, 24) }, (_, index) => (item.first ?? 0) + index);
  const numbers = [...new Set([...wanted, ...pods.map(ordinalOf), ...claims.map(ordinalOf)])];
  return numbers
    .sort((a, b) => a - b)
    .map((number) => ({
      pod: pods.find((pod) => ordinalOf(pod) === number),
      empty: wanted.includes(number) ? 'missing' : 'unwanted',
      name: `${item.name}-${number}`,
      claim: claims.find((claim) => ordinalOf(claim) === number),
    }));
}

/**
 * A pod as the API server stores it, or the outline of one that does not exist.
 *
 * @type {(canvas: Canvas, slot: Slot, box: Box, key: string, aliases?: string[]) => void}
 */
export function drawSlot(canvas, slot, box, key, aliases = []) {
  if (slot.pod) {
    const { status, row, labels, owner } = slot.pod;
    // The rows can be older than the projection, whose status is sufficient for a pod that starts or runs.
    const isNotableStatus = status && !/^(Running|Pending|ContainerCreating)$/.test(status) && !row.ready;
    let detail;
    if (row.deleting !== null) detail = 'Terminating';
    else if (isNotableStatus) detail = [status, status.replace(/BackOff$/, '')];
    else if (slot.showsLabels && row.ready && labels)
      detail = owner ? labels : [t('{labels}, no owner', { labels }), labels];
    return drawPod(canvas, slot.pod.key, box, { isStored: true, isUpright: true, detail });
  }
  const isMissing = slot.empty === 'missing';
  const isTall = box.height >= POD_HEIGHT;
  const height = isTall ? 32 : 22;
  const width = height * SLIP_RATIO;
  const [x, y] = isTall ? [box.width / 2, 41] : [26, box.height / 2];
  /** @type {TextStyle} */
  const style = {
    size: 12,
    bold: true,
    color: 'tone',
    anchor: isTall ? 'middle' : 'start',
    width: box.width,
  };
  const lines = [...(isTall && slot.name ? [slot.name] : []), isMissing ? t('missing') : t('no pod')];
  const transform = isTall ? `translate(${x - width / 2} 0)` : 'translate(2 2)';
  canvas.shape(key, box, { tone: isMissing ? 'wait' : 'plain', aliases }, () => [
    tag('g', { class: 'vacant', transform }, drawSlip({ width, height }, { hasOutline: false })),
    canvas.lines(x, y, lines, style),
  ]);
}
