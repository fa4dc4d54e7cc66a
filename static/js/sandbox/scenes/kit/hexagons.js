/** The two shapes of a pod: a solid hexagon where it runs, and a slip of paper in the record. */
import { X } from 'lucide';
import { tag } from '../../../shared/tag.js';
import { icon } from './icons.js';

/** @import { IconNode } from 'lucide' */
/** @import { Point, Size } from './boxes.js' */

/** Width by height. */
export const HEXAGON_RATIO = 0.88;
export const SLIP_RATIO = 0.82;

/**
 * A hexagon that stands on a corner, for the `content` of a shape.
 *
 * @param {Point} centre
 * @param {number} height In px.
 */
export function drawHexagon([x, y], height, className = 'hexagon') {
  const [top, side, halfWidth] = [height / 2, height / 4, (height * HEXAGON_RATIO) / 2];
  const corners = [
    [x, y - top],
    [x + halfWidth, y - side],
    [x + halfWidth, y + side],
    [x, y + top],
    [x - halfWidth, y + side],
    [x - halfWidth, y - side],
  ];
  const points = corners.map((corner) => corner.map((value) => value.toFixed(1))).join(' ');
  return tag('polygon', { class: className, points });
}

/**
 * A slip of paper with a folded corner, for the `content` of a shape.
 *
 * @param {Size} size
 * @param {{hasOutline?: boolean, isCrossedOut?: boolean}} [options] `hasOutline`: that of a hexagon.
 */
export function drawSlip({ width, height }, { hasOutline = true, isCrossedOut = false } = {}) {
  const fold = Math.round(width * 0.3);
  const edge = `M0 0H${width - fold}L${width} ${fold}V${height}H0ZM${width - fold} 0V${fold}H${width}`;
  return [
    tag('path', { key: 'paper', class: 'paper', d: edge }),
    hasOutline && drawHexagon([width / 2, height * 0.6], height * 0.46, 'outline'),
    isCrossedOut && tag('path', { key: 'strike', class: 'strike', d: `M-2 ${height + 2}L${width + 2} -2` }),
  ];
}

/**
 * A small filled circle with an icon, for the `content` of a shape. The default marks a failure.
 *
 * @param {Point} centre
 * @param {number} radius
 * @param {{tone?: string, shape?: IconNode}} [options]
 */
export const drawBadge = ([x, y], radius, { tone = 'fail', shape = X } = {}) =>
  tag(
    'g',
    { class: `marker tone-${tone}` },
    tag('circle', { cx: x, cy: y, r: radius }),
    icon(shape, x - radius * 0.65, y - radius * 0.65, radius * 1.3, 'on-badge'),
  );
