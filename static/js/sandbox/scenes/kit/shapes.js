/** The general shapes of all scenes: cards, tiles, programs, chips, bars, arrows and numbers. */
import { Crown, X } from 'lucide';
import { classes, tag } from '../../../shared/tag.js';
import { clamp, pathOf, pointAlong } from './boxes.js';
import { fitText, widthOf } from './canvas.js';
import { drawBadge } from './hexagons.js';
import { icon } from './icons.js';

/** @import { IconNode } from 'lucide' */
/** @import { Box, Point } from './boxes.js' */
/** @import { Canvas, Parts, ShapeOptions, TextColor, TextStyle, Wordings } from './canvas.js' */

/**
 * @typedef {object} ArrowOptions
 * @property {string} [tone] Without one, the line is thin and grey.
 * @property {'head' | 'cross' | 'none'} [end]
 * @property {boolean} [dashed]
 * @property {number} [number] Its place in a chain of events.
 * @property {number} [numberAt] The position of the number, from 0 to 1.
 * @property {boolean} [flows] Whether dots travel along it while the clock runs.
 * @property {string} [act] What a click does, such as "depth:messages:components/cp-1/etcd".
 */

/** @type {ArrowOptions} A connection over which nothing is sent now. */
export const IDLE_LINE = { dashed: true, end: 'none' };
/** @type {ArrowOptions} A message that does not arrive. */
export const LOST_MESSAGE = { tone: 'fail', dashed: true, end: 'cross' };

export const CHIP_HEIGHT = 22;

/**
 * A white card. With `layer: 'back'` other shapes can be drawn on top of it. The class "outlined" gives it a
 * border in its tone, "tinted" also a background, and "dashed" says that it does not exist or run yet.
 *
 * @param {Canvas} canvas
 * @param {string} key
 * @param {Box} box
 * @param {ShapeOptions} [options]
 * @param {() => Parts} [content]
 */
export function drawCard(canvas, key, box, options = {}, content = () => []) {
  const { radius = 12 } = options;
  canvas.shape(key, box, { ...options, radius, className: classes('panel', options.className) }, () => [
    tag('rect', { class: 'frame', width: box.width, height: box.height, rx: radius }),
    content(),
  ]);
}

/**
 * @typedef {object} Words
 * @property {IconNode} icon
 * @property {Wordings} title
 * @property {Wordings} [detail] Below 44 px of height it stands beside the title, if there is room.
 * @property {TextColor} [detailColor]
 */

/**
 * Lay out a title and its detail, from `left` on. Returns where they end, and a function that draws them.
 *
 * @type {(canvas: Canvas, box: Box, left: number, options: ShapeOptions & Words) => {right: number, draw: () => Parts}}
 */
function layOutWords(canvas, { width, height }, left, options) {
  const { title, detail = '', detailColor = 'soft' } = options;
  const room = width - left - 4;
  // Smaller letters are better than a shorter title.
  const sizes = height < 48 ? [14, 13, 12] : [15, 14, 13, 12];
  const size = sizes.find((size) => widthOf([title].flat()[0], { size, bold: true }) <= room);
  const titleStyle = { size: size ?? 13, bold: true, width: room };
  const titleRight = left + widthOf(fitText(title, titleStyle), titleStyle);
  const isTall = height >= 44;
  const detailLeft = isTall ? left : titleRight + 10;
  const detailStyle = { size: 12, color: detailColor, width: width - detailLeft - 4, isDetail: true };
  const text = fitText(isTall ? detail : [detail, ''].flat(), detailStyle);
  const hasDetail = text !== '' && !canvas.willBePale(options);
  const offset = isTall && hasDetail ? 9 : 0;
  return {
    right: Math.max(titleRight, hasDetail ? detailLeft + widthOf(text, detailStyle) : 0),
    draw: () => [
      canvas.text(left, height / 2 - offset, title, titleStyle),
      canvas.text(detailLeft, height / 2 + offset, text, detailStyle),
    ],
  };
}

/**
 * A card with an icon, a title and one line about it.
 *
 * @type {(canvas: Canvas, key: string, box: Box, options: ShapeOptions & Words) => void}
 */
export function drawTile(canvas, key, box, options) {
  const words = layOutWords(canvas, box, 38, options);
  drawCard(canvas, key, box, options, () => [icon(options.icon, 10, box.height / 2 - 10, 20), words.draw()]);
}

/**
 * The circle of a program that is drawn in a box.
 *
 * @type {(box: Box) => Box}
 */
export function discOf({ x, y, width, height }) {
  const size = Math.min(height - 4, width < 200 || height < 48 ? 32 : 44);
  return { x: x + 2, y: y + (height - size) / 2, width: size, height: size };
}

/**
 * A program as on the map: a circle with its icon, and beside it its name and what it does now. Returns the
 * part of `box` that it takes.
 *
 * @param {Canvas} canvas
 * @param {string} key
 * @param {Box} box
 * @param {ShapeOptions & Words & {state?: string, hasCrown?: boolean}} options `state`: such as "stopped".
 */
export function drawProgram(canvas, key, box, options) {
  const { state = 'runs', hasCrown = false, tone } = options;
  const radius = discOf(box).width / 2;
  const [x, y] = [radius + 2, box.height / 2];
  const words = layOutWords(canvas, box, 2 * radius + 9, options);
  const used = { ...box, width: Math.min(words.right + 8, box.width) };
  const className = classes('program', `is-${state}`, options.className);
  canvas.shape(key, used, { ...options, className, radius: Math.min(y, 16) }, () => [
    tag('rect', { class: 'frame', width: used.width, height: box.height }),
    tag(
      'g',
      { class: classes('disc', `is-${state}`, canvas.isPale && 'pale') },
      tag('circle', { class: 'face', cx: x, cy: y, r: radius }),
      icon(options.icon, x - radius * 0.55, y - radius * 0.55, radius * 1.1),
    ),
    hasCrown && drawBadge([x + radius * 0.7, y - radius * 0.8], 8, { tone, shape: Crown }),
    words.draw(),
  ]);
  return used;
}

/**
 * A small tinted label, as wide as its text. Returns its box.
 *
 * @param {Canvas} canvas
 * @param {string} key
 * @param {Point} corner
 * @param {Wordings} wordings
 * @param {ShapeOptions & {icon?: IconNode, mono?: boolean, width?: number}} [options] `width` is a maximum.
 */
export function drawChip(canvas, key, [x, y], wordings, options = {}) {
  const left = options.icon ? 24 : 8;
  const room = (options.width ?? Infinity) - left - 8;
  /** @type {TextStyle} */
  const style = { size: 12, bold: true, mono: options.mono, color: 'tone', width: room };
  const widths = [wordings].flat().map((text) => widthOf(text, style));
  const box = {
    x,
    y,
    width: left + 8 + (widths.find((width) => width <= room) ?? room),
    height: CHIP_HEIGHT,
  };
  const className = classes('tinted-chip', options.className);
  canvas.shape(key, box, { tone: 'plain', ...options, radius: 6, className }, () => [
    tag('rect', { class: 'frame', width: box.width, height: box.height, rx: 6 }),
    options.icon && icon(options.icon, 6, 4, 14),
    canvas.text(left, CHIP_HEIGHT / 2, wordings, style),
  ]);
  return box;
}

/**
 * A small title above a part of a scene.
 *
 * @param {Canvas} canvas
 * @param {string} key
 * @param {Point} point
 * @param {string} text
 */
export const drawHeading = (canvas, key, point, text) =>
  canvas.label(key, point, text, { size: 13, bold: true, color: 'soft' });

/**
 * A bar that is partly filled, for the `content` of a shape.
 *
 * @param {Box} box
 * @param {number} fraction From 0 to 1.
 * @param {string} [tone]
 */
export const drawMeter = ({ x, y, width, height }, fraction, tone) =>
  tag(
    'g',
    { class: classes('meter', tone && `tone-${tone}`) },
    tag('rect', { class: 'track', x, y, width, height, rx: height / 2 }),
    tag('rect', {
      class: 'level',
      x,
      y,
      width: Math.round(clamp(fraction, 0, 1) * width),
      height,
      rx: height / 2,
    }),
  );

/**
 * A filled circle with a number, or with a cross if there is none.
 *
 * @param {Canvas} canvas
 * @param {string} key
 * @param {Point} centre
 * @param {number | null} number
 * @param {string} tone
 */
export function drawMarker(canvas, key, [x, y], number, tone) {
  canvas.shape(key, { x: x - 11, y: y - 11, width: 22, height: 22 }, { tone, className: 'marker' }, () => [
    tag('circle', { cx: 11, cy: 11, r: 11 }),
    number === null
      ? icon(X, 4, 4, 14, 'on-badge')
      : canvas.text(11, 11, String(number), { size: 12, bold: true, color: 'inverse', anchor: 'middle' }),
  ]);
}

/**
 * A line along a path. It ends in a head, in a cross (the message is lost), or in nothing.
 *
 * @param {Canvas} canvas
 * @param {string} key
 * @param {Point[]} points From `curve`, or the corners of a straight line.
 * @param {ArrowOptions} [options]
 */
export function drawArrow(canvas, key, points, options = {}) {
  const { tone, end = 'head', number, act } = options;
  const tip = points[points.length - 1];
  const before = points.findLast(([x, y]) => Math.hypot(tip[0] - x, tip[1] - y) >= 8) ?? points[0];
  const angle = (Math.atan2(tip[1] - before[1], tip[0] - before[0]) * 180) / Math.PI;
  const d = pathOf(points);
  const className = classes('arrow', tone && `toned tone-${tone}`, options.dashed && 'dashed');
  canvas.layers.lines.push(
    tag(
      'g',
      { key, class: className, motion: 'fade', 'data-act': act, 'aria-hidden': 'true' },
      act && tag('path', { key: 'hit', class: 'hit', d }),
      tag('path', { key: 'line', class: 'line', d }),
      options.flows && canvas.input.viewer.isMoving && tag('path', { key: 'flow', class: 'flow', d }),
      end === 'head' &&
        tag('path', {
          key: 'head',
          class: 'tip',
          d: 'M0 0L-9 -4.5V4.5Z',
          transform: `translate(${tip[0].toFixed(1)} ${tip[1].toFixed(1)}) rotate(${angle.toFixed()})`,
        }),
    ),
  );
  if (options.flows) canvas.flows.push({ points, tone: tone ?? 'plain' });
  if (tone)
    for (let step = 0; step <= 10; step += 1) {
      const [x, y] = pointAlong(points, step / 10);
      canvas.occupied.push({ x: x - 3, y: y - 3, width: 6, height: 6 });
    }
  if (end === 'cross') drawMarker(canvas, `${key}/cross`, tip, null, 'fail');
  if (number)
    drawMarker(canvas, `${key}/number`, pointAlong(points, options.numberAt ?? 0.5), number, tone ?? 'plain');
}
