/** Lucide icons as trees. */
import { tag } from './tag.js';

/** @import { IconNode } from 'lucide' */

/** @param {IconNode} shape */
export const pathsOf = (shape) => shape.map(([name, attributes]) => tag(name, attributes));

/**
 * An icon in HTML, beside a text or in a button with a label.
 *
 * @param {IconNode} shape
 */
export const inlineIcon = (shape, size = 16) =>
  tag(
    'svg',
    { class: 'glyph', viewBox: '0 0 24 24', width: size, height: size, 'aria-hidden': 'true' },
    pathsOf(shape),
  );
