/** Small symbols for the six kinds of messages and the links of a causal chain. All are centred on 0,0. */
import { Box, Clock, Send, Server, User, X } from 'lucide';
import { tag } from '../../../shared/tag.js';
import { COMPONENTS, icon } from './icons.js';

/** @import { IconNode } from 'lucide' */

/** @param {number} size */
const crossPath = (size) => `M${-size}${-size}L${size} ${size}M${size}${-size}L${-size} ${size}`;

/**
 * Outlines of messages by kind, 10 px wide, pointing right.
 *
 * @type {Record<string, string>}
 */
const MESSAGE_OUTLINES = {
  request: 'M-5-5.5L6 0L-5 5.5Z',
  response: 'M3-5.5A5.5 5.5 0 0 0 3 5.5Z',
  watch: 'M0-6L6 0L0 6L-6 0Z',
  raft: 'M-4.5-4.5H4.5V4.5H-4.5Z',
  probe: 'M-1.8-5.5H1.8V-1.8H5.5V1.8H1.8V5.5H-1.8V1.8H-5.5V-1.8H-1.8Z',
  traffic: 'M-4 0A4 4 0 1 0 4 0A4 4 0 1 0-4 0Z',
};

/**
 * @param {string} kind
 * @param {string} outcome "way" (on its way), "done", "refused" or "lost".
 * @param {number} rotation In degrees. Only requests and responses have a direction.
 */
export const messageGlyph = (kind, outcome, rotation = 0) =>
  tag(
    'g',
    { class: `message ${kind} ${outcome}` },
    tag('path', {
      d: MESSAGE_OUTLINES[kind] ?? MESSAGE_OUTLINES.request,
      transform: kind === 'request' || kind === 'response' ? `rotate(${rotation})` : null,
    }),
    outcome === 'refused' && tag('path', { class: 'bar', d: 'M-5.5 0H5.5' }),
    outcome === 'lost' && tag('path', { class: 'lostcross', d: crossPath(5.5) }),
  );

/** @type {Record<string, IconNode>} */
const LINK_ICONS = { asked: Send, object: Box, clock: Clock, machine: Server, gone: X, you: User };
/** @type {Record<string, string>} */
const LINK_TONES = { you: 'you', gone: 'fail' };

/**
 * The symbol of a link in a causal chain: that of the component that acted, or else that of its kind.
 *
 * @param {{glyph: string, component: string}} change
 */
export function linkGlyph({ glyph, component }) {
  return tag(
    'g',
    { class: `link-symbol tone-${component || (LINK_TONES[glyph] ?? 'plain')}` },
    tag('rect', { x: -8, y: -8, width: 16, height: 16, rx: 4 }),
    icon(component ? COMPONENTS[component].icon : (LINK_ICONS[glyph] ?? Send), -5.5, -5.5, 11),
  );
}
