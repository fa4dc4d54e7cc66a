/** Rectangles, points and curves, in px. */

/** @typedef {{x: number, y: number, width: number, height: number}} Box */
/** @typedef {{x: number, y: number, width: number}} OpenBox A box whose height depends on its content. */
/** @typedef {{width: number, height: number}} Size */
/** @typedef {number[]} Point x and y. */
/** @typedef {'top' | 'right' | 'bottom' | 'left'} Side */
/** @typedef {{point: Point, direction: Point}} Port Where a curve leaves a box, and in which direction. */

/** @type {(box: Box) => number} */
export const rightOf = (box) => box.x + box.width;

/** @type {(box: Box) => number} */
export const bottomOf = (box) => box.y + box.height;

/** @type {(box: Box) => Point} */
export const centreOf = (box) => [box.x + box.width / 2, box.y + box.height / 2];

/** @type {(value: number, min: number, max: number) => number} */
export const clamp = (value, min, max) => Math.max(min, Math.min(value, max));

/** @type {(box: Box, across: number, down?: number) => Box} */
export const inset = (box, dx, dy = dx) => ({
  x: box.x + dx,
  y: box.y + dy,
  width: box.width - 2 * dx,
  height: box.height - 2 * dy,
});

/** @type {(one: Box, other: Box) => boolean} */
export const overlaps = (one, other) =>
  one.x < rightOf(other) && other.x < rightOf(one) && one.y < bottomOf(other) && other.y < bottomOf(one);

/** @type {(box: Box) => Box[]} */
export const edgesOf = (box) => [
  { ...box, height: 0 },
  { ...box, y: bottomOf(box), height: 0 },
  { ...box, width: 0 },
  { ...box, x: rightOf(box), width: 0 },
];

/**
 * The smallest box around some boxes.
 *
 * @param {Box[]} boxes
 * @returns {Box}
 */
export function computeBoundingBox(boxes) {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  return { x, y, width: Math.max(...boxes.map(rightOf)) - x, height: Math.max(...boxes.map(bottomOf)) - y };
}

/**
 * Equal cells in rows, from the top left corner of `area`.
 *
 * @param {OpenBox} area
 * @param {number} count
 * @param {{columns?: number, height: number, gap?: number}} options
 * @returns {Box[]}
 */
export function grid(area, count, { columns = count, height, gap = 12 }) {
  const width = (area.width - gap * (columns - 1)) / columns;
  return Array.from({ length: count }, (_, index) => ({
    x: Math.round(area.x + (index % columns) * (width + gap)),
    y: area.y + Math.floor(index / columns) * (height + gap),
    width: Math.floor(width),
    height,
  }));
}

/**
 * The number of columns of at least `minWidth` px in which `count` cells fill their rows about equally.
 *
 * @param {number} width
 * @param {number} count
 * @param {number} minWidth
 */
export function countColumns(width, count, minWidth, gap = 12) {
  const maxColumns = Math.max(Math.floor((width + gap) / (minWidth + gap)), 1);
  return Math.max(Math.ceil(count / Math.ceil(count / maxColumns)) || 1, 1);
}

/**
 * A point on a side of a box, and the direction in which a curve leaves it.
 *
 * @param {Box} box
 * @param {Side} side
 * @param {number} [along] From 0 to 1.
 * @returns {Port}
 */
export function port(box, side, along = 0.5) {
  const [x, y] = [box.x + along * box.width, box.y + along * box.height];
  return {
    top: { point: [x, box.y], direction: [0, -1] },
    right: { point: [rightOf(box), y], direction: [1, 0] },
    bottom: { point: [x, bottomOf(box)], direction: [0, 1] },
    left: { point: [box.x, y], direction: [-1, 0] },
  }[side];
}

const CURVE_POINTS = 24;

/**
 * The points of a smooth curve between two ports.
 *
 * @param {Port} from
 * @param {Port} to
 * @returns {Point[]}
 */
export function curve(from, to) {
  const distance = [0, 1].map((axis) => Math.abs(to.point[axis] - from.point[axis]));
  /** @param {Port} port */
  const handle = ({ point, direction }) =>
    point.map((value, axis) => value + direction[axis] * Math.max(distance[axis] * 0.55, 8));
  const [a, b, c, d] = [from.point, handle(from), handle(to), to.point];
  return Array.from({ length: CURVE_POINTS + 1 }, (_, index) => {
    const v = index / CURVE_POINTS;
    const u = 1 - v;
    return [0, 1].map(
      (axis) => u ** 3 * a[axis] + 3 * u * u * v * b[axis] + 3 * u * v * v * c[axis] + v ** 3 * d[axis],
    );
  });
}

/** @type {(points: Point[]) => number[]} */
const measureSegments = (points) =>
  points.slice(1).map(([x, y], index) => Math.hypot(x - points[index][0], y - points[index][1]));

/** @type {(points: Point[]) => number} */
export const lengthOf = (points) => measureSegments(points).reduce((sum, length) => sum + length, 0);

/**
 * The point at a fraction of a path's length.
 *
 * @param {Point[]} points
 * @param {number} fraction From 0 to 1.
 * @returns {Point}
 */
export function pointAlong(points, fraction) {
  const lengths = measureSegments(points);
  let rest = fraction * lengths.reduce((sum, length) => sum + length, 0);
  for (const [index, length] of lengths.entries()) {
    if (length && rest <= length)
      return points[index].map((value, axis) => value + ((points[index + 1][axis] - value) * rest) / length);
    rest -= length;
  }
  return points[points.length - 1];
}

/** @type {(points: Point[]) => string} */
export const pathOf = (points) => `M${points.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;
