/** Small parts for the `content` of a shape, and the formatting of amounts. */
import { Check, X } from 'lucide';
import { inMinutes } from '../../../shared/format.js';
import { formatDecimal, t } from '../../../shared/i18n.js';
import { tag } from '../../../shared/tag.js';
import { flattenParts } from '../kit/canvas.js';
import { icon } from '../kit/icons.js';

/** @import { Tree } from '../../../shared/tag.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas, Parts } from '../kit/canvas.js' */
/** @import { PodSubject } from './subject.js' */

/**
 * The panel of the main container: a function that returns its parts.
 *
 * @typedef {(canvas: Canvas, box: Box, subject: PodSubject) => Parts} Panel
 */

/**
 * @param {string} tone
 * @param {...Parts} parts
 */
export const withTone = (tone, ...parts) => tag('g', { class: `tone-${tone}` }, flattenParts(parts));

/** @type {(x: number, y: number, width: number, height: number, className?: string) => Tree} */
export const drawBlock = (x, y, width, height, className = 'plot-block') =>
  tag('rect', { class: className, x, y, width: Math.max(width, 2), height, rx: Math.min(5, height / 2) });

/** @type {(x1: number, y1: number, x2: number, y2: number, className?: string) => Tree} */
export const drawLine = (x1, y1, x2, y2, className = 'plot-axis') =>
  tag('line', { class: className, x1, y1, x2, y2 });

/**
 * A circle with a tick or a cross.
 *
 * @type {(x: number, y: number, hasPassed: boolean, radius?: number) => Tree}
 */
export const drawResultBadge = (x, y, hasPassed, radius = 9) =>
  withTone(
    hasPassed ? 'ok' : 'fail',
    tag('circle', { class: 'badge', cx: x, cy: y, r: radius }),
    icon(hasPassed ? Check : X, x - radius * 0.7, y - radius * 0.7, radius * 1.4, 'on-badge'),
  );

/**
 * Microseconds, rounded to seconds, or below 1.95 s to tenths.
 *
 * @param {number} length
 */
export const formatDuration = (length) =>
  length < 1.95e6 && length >= 0.05e6
    ? t('{seconds} s', { seconds: formatDecimal(length / 1e6, 1) })
    : inMinutes(Math.max(Math.round(length / 1e6), 0));

/** @param {number} size In MiB. */
export const formatMemory = (size) => (size >= 1024 ? `${formatDecimal(size / 1024, 1)} Gi` : `${size} Mi`);
