/** The members in a ring, their zones, and what they send each other. */
import { t } from '../../../shared/i18n.js';
import {
  computeBoundingBox,
  bottomOf,
  centreOf,
  clamp,
  grid,
  inset,
  overlaps,
  pointAlong,
  port,
  rightOf,
} from '../kit/boxes.js';
import { widthOf } from '../kit/canvas.js';
import { formatZone } from '../kit/machines.js';
import { CHIP_HEIGHT, drawArrow, drawCard, drawChip } from '../kit/shapes.js';
import { COMPACT_SIZE, drawMember, FULL_SIZE } from './member.js';
import { isCandidate } from './model.js';

/** @import { Box, Point } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Member, Model } from './model.js' */

const ZONE_PADDING = 8;
const ZONE_LABEL = 22;

/** The corners of each ring, clockwise: how far right (0 to 1), and in which row. */
// prettier-ignore
const RINGS = [
  [],
  [[0.5, 0]],
  [[0, 0], [1, 0]],
  [[0, 0], [1, 0], [0.5, 1]],
  [[0, 0], [1, 0], [1, 1], [0, 1]],
  [[0, 1], [0.2, 0], [0.8, 0], [1, 1], [0.5, 2]],
];

/**
 * The boxes of `count` members. They may need more height than `area` has.
 *
 * @param {Box} area
 * @param {number} count
 * @param {boolean} [isCompact]
 * @returns {Box[]}
 */
export function layOutRing(area, count, isCompact = false) {
  if (isCompact && count === 3 && area.width >= 3 * COMPACT_SIZE.width + 24) return layOutFlatRing(area);
  const corners = RINGS[count] ?? Array.from({ length: count }, (_, index) => [index % 2, index >> 1]);
  const rows = Math.max(0, ...corners.map(([, row]) => row)) + 1;
  const hasRoom = count === 1 || (rows <= 2 && area.width >= 2 * FULL_SIZE.width + 40);
  const size = hasRoom && !isCompact ? FULL_SIZE : COMPACT_SIZE;
  const width = count === 1 ? area.width : Math.min(size.width, (area.width - 30) / 2);
  const span = Math.min(area.width - width, 2 * width);
  const isNarrow = span * 0.6 < width + 30;
  const minGap = rows > 2 || isCompact ? 28 : 48;
  const gap = clamp((area.height - rows * size.height) / Math.max(rows - 1, 1), minGap, 130);
  return corners.map(([across, row]) => ({
    x: Math.round(
      area.x +
        (area.width - width - span) / 2 +
        span * (isNarrow && across !== 0.5 ? Math.round(across) : across),
    ),
    y: Math.round(area.y + row * (size.height + gap)),
    width: Math.floor(width),
    height: size.height,
  }));
}

/**
 * Three members as a flat triangle: the lower one reaches up between the others.
 *
 * @param {Box} area
 */
function layOutFlatRing(area) {
  const { height } = COMPACT_SIZE;
  const width = Math.min(Math.floor((area.width - 24) / 3), FULL_SIZE.width);
  const [left, middle, right] = grid(area, 3, { height, gap: (area.width - 3 * width) / 2 });
  return [left, right, { ...middle, y: area.y + clamp(area.height - height, height - 28, height + 48) }];
}

/**
 * Returns where the ring ends.
 *
 * @param {Canvas} canvas
 * @param {Model} model
 * @param {Box} area
 */
export function drawRing(canvas, model, area) {
  const members = model.byZone;
  if (!members.length) return area.y;
  const zones = [...new Set(members.map((member) => member.zone))];
  const hasFrames = zones.length > 1 && members.length <= 3 && !canvas.isPhone && !canvas.isCompact;
  const boxes = layOutRing(
    hasFrames ? inset(area, ZONE_PADDING, ZONE_PADDING + ZONE_LABEL) : area,
    members.length,
    canvas.isCompact,
  );
  const frames = (hasFrames ? zones : []).map((zone) =>
    drawZoneFrame(
      canvas,
      zone,
      computeBoundingBox(boxes.filter((_, index) => members[index].zone === zone)),
      boxes,
    ),
  );
  members.forEach((member, index) => {
    drawMember(canvas, model, member, boxes[index], zones.length > 1 && !frames[zones.indexOf(member.zone)]);
    for (let other = 0; other < index; other += 1)
      drawLink(canvas, model, [members[other], member], computeLinkLine(boxes[other], boxes[index]));
  });
  return bottomOf(computeBoundingBox([...boxes, ...frames.filter((frame) => frame !== null)]));
}

/**
 * A frame around the members of a zone, unless it would enclose another member. Returns its box.
 *
 * @type {(canvas: Canvas, zone: string, inner: Box, boxes: Box[]) => Box | null}
 */
function drawZoneFrame(canvas, zone, inner, boxes) {
  const inside = boxes.filter((box) => overlaps(box, inner));
  if (inside.length === boxes.length) return null;
  // Links leave towards the middle of the ring, so the name is placed on the outer side.
  const isOnTop = inner.y === boxes[0].y;
  const padded = inset(inner, -ZONE_PADDING);
  const box = { ...padded, y: padded.y - (isOnTop ? ZONE_LABEL : 0), height: padded.height + ZONE_LABEL };
  drawCard(canvas, `etcd/zone/${zone}`, box, { layer: 'back', className: 'zone-frame', radius: 18 }, () => [
    canvas.text(16, isOnTop ? 16 : box.height - 15, formatZone(zone), {
      size: 13,
      bold: true,
      color: 'soft',
    }),
  ]);
  return box;
}

/**
 * The straight line between two boxes.
 *
 * @type {(one: Box, other: Box) => Point[]}
 */
function computeLinkLine(one, other) {
  const isAbove = one.y < other.y && other.y - bottomOf(one) <= 48;
  if (isAbove && (rightOf(one) < other.x || rightOf(other) < one.x))
    return [port(one, 'bottom', 0.5).point, port(other, one.x < other.x ? 'left' : 'right', 0.7).point];
  /** @type {(box: Box, towards: Point) => Point} */
  const findEdgePoint = (box, [toX, toY]) => {
    const [x, y] = centreOf(box);
    const fraction = Math.min(
      (box.width / 2 + 3) / Math.abs(toX - x),
      (box.height / 2 + 3) / Math.abs(toY - y),
    );
    return [x + (toX - x) * fraction, y + (toY - y) * fraction];
  };
  return [findEdgePoint(one, centreOf(other)), findEdgePoint(other, centreOf(one))];
}

/**
 * What `sender` sends to `receiver`, if anything. The lowest rank of both directions is drawn.
 *
 * @type {(model: Model, sender: Member, receiver: Member) => {rank: number, text: string, tone: string} | null}
 */
function chooseMessage(model, sender, receiver) {
  if (sender.state !== 'running' || !sender.reaches) return null;
  const hasVoted = sender.vote === receiver.name && sender.term === receiver.term;
  if (hasVoted && (receiver.role === 'candidate' || (model.isJustElected && receiver.role === 'leader')))
    return { rank: 0, text: t('vote'), tone: 'ok' };
  if (sender.role === 'leader') return { rank: 1, text: t('heartbeat'), tone: 'etcd' };
  const text = sender.role === 'candidate' ? t('asks for vote') : t('would you vote?');
  return isCandidate(sender) ? { rank: 2, text, tone: 'wait' } : null;
}

/** @type {(canvas: Canvas, model: Model, pair: Member[], points: Point[]) => void} */
function drawLink(canvas, model, [one, other], points) {
  const key = `etcd/link/${one.name}/${other.name}`;
  canvas.route(`${one.name}/etcd`, `${other.name}/etcd`, points);
  const [outgoing, incoming] = [chooseMessage(model, one, other), chooseMessage(model, other, one)];
  const isIncoming = incoming && (!outgoing || incoming.rank < outgoing.rank);
  const message = isIncoming ? incoming : outgoing;
  const [sender, receiver] = isIncoming ? [other, one] : [one, other];
  const act = `depth:messages:components/${sender.name}/etcd`;
  if (!message) {
    const isOpen = [one, other].every((member) => model.status.connected.includes(member.name));
    if (model.members.length <= 3) drawArrow(canvas, key, points, { end: 'none', dashed: !isOpen, act });
    return;
  }
  const path = isIncoming ? points.toReversed() : points;
  const { tone, text } = message;
  const length = Math.hypot(path[1][0] - path[0][0], path[1][1] - path[0][1]);
  const arrives = sender.reaches?.includes(receiver.name) ?? false;
  const visiblePath = arrives ? path : [path[0], pointAlong(path, 1 - 11 / length)];
  const flows = arrives && sender.role === 'leader';
  drawArrow(canvas, key, visiblePath, {
    tone,
    act,
    flows,
    dashed: !arrives,
    end: arrives ? 'head' : 'cross',
  });
  const width = widthOf(text, { size: 12, bold: true }) + 16;
  const isHorizontal = Math.abs(path[0][1] - path[1][1]) < 1;
  if (model.members.length > 3 || length < (isHorizontal ? width + 4 : 70)) return;
  const [x, y] = pointAlong(path, isHorizontal || arrives ? 0.5 : 0.38);
  drawChip(
    canvas,
    `${key}/label`,
    [x - width / 2, y - (isHorizontal ? CHIP_HEIGHT + 13 : CHIP_HEIGHT / 2)],
    text,
    {
      tone,
    },
  );
}
