/** Small parts for the `content` of a shape, and the formatting of amounts. */
import { Check, X } from 'lucide';
import { decimal, t } from '../../i18n.js';
import { inMinutes, tag } from '../../stage/tag.js';
import { icon } from '../kit/icons.js';

/** @import { Canvas, TextStyle } from '../kit/canvas.js' */

/**
 * The panel of the main container: a function that returns its parts.
 *
 * @typedef {(canvas: Canvas, box: import('../kit/boxes.js').Box, subject: import('./subject.js').Subject) => any[]} Panel
 */

/** @type {TextStyle} */
export const SOFT = { size: 12, color: 'soft' };
/** @type {TextStyle} */
export const TONED = { size: 12, bold: true, color: 'tone' };

export const toned = (tone, ...parts) => tag('g', { class: `tone-${tone}` }, parts.flat(Infinity));

export const block = (x, y, width, height, className = 'plot-block') =>
  tag('rect', { class: className, x, y, width: Math.max(width, 2), height, rx: Math.min(5, height / 2) });

export const line = (x1, y1, x2, y2, className = 'plot-axis') =>
  tag('line', { class: className, x1, y1, x2, y2 });

/** A circle with a tick or a cross. */
export const result = (x, y, hasPassed, radius = 9) =>
  toned(
    hasPassed ? 'ok' : 'fail',
    tag('circle', { class: 'badge', cx: x, cy: y, r: radius }),
    icon(hasPassed ? Check : X, x - radius * 0.7, y - radius * 0.7, radius * 1.4, 'on-badge'),
  );

/** Microseconds, rounded to seconds, or below 1.95 s to tenths. */
export const duration = (length) =>
  length < 1.95e6 && length >= 0.05e6
    ? t('{seconds} s', { seconds: decimal(length / 1e6, 1) })
    : inMinutes(Math.max(Math.round(length / 1e6), 0));

export const mebibytes = (size) => (size >= 1024 ? `${decimal(size / 1024, 1)} Gi` : `${size} Mi`);
