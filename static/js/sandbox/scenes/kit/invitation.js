/** The button with the suggested first action. */
import { Power } from 'lucide';
import { tag } from '../../stage/tag.js';
import { widthOf } from './canvas.js';
import { icon } from './icons.js';

/** @import { Box } from './boxes.js' */
/** @import { Canvas } from './canvas.js' */

export const INVITATION_WIDTH = 140; // px

/**
 * Draw the viewer's invitation, if there is one.
 *
 * @param {Canvas} canvas
 * @param {Box} box
 */
export function drawInvitation(canvas, box) {
  const { invitation } = canvas.input.viewer;
  if (!invitation) return;
  const { act, words, short, lang } = invitation;
  const style = /** @type {const} */ ({ size: 13, bold: true, color: 'inverse' });
  const left = act.includes('power_off') && widthOf(short, style) + 38 <= box.width ? 30 : 8;
  const attributes = { 'data-invitation': '', tabindex: 0, lang };
  canvas.shape('invitation', box, { act, label: words, tone: 'you', className: 'filled', attributes }, () => [
    tag('rect', { class: 'frame', width: box.width, height: box.height, rx: 10 }),
    left > 8 && icon(Power, 9, 8, 16, 'on-badge'),
    canvas.text(left, 16, [words, short], { ...style, width: box.width - left - 4 }),
  ]);
}

/**
 * Whether the suggested action is about a program.
 *
 * @param {Canvas} canvas
 * @param {string} address Such as "worker-2/kubelet".
 */
export const isInvitedTo = ({ input }, address) =>
  Boolean(input.viewer.invitation?.act.endsWith(`:${address.replace('/', ':')}`));
