/** The card beside the API server: the Lease of the node, or the registry while a pull fails. */
import { CloudOff } from 'lucide';
import { t } from '../../i18n.js';
import { bar, drawCard, drawTile } from '../kit/shapes.js';
import { duration, SOFT, TONED } from './marks.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Subject } from './subject.js' */

const LATE = 12e6; // µs; a kubelet renews its Lease every 10 s

/** @param {Subject} subject */
export const isLate = ({ node, now, isHeard }) =>
  Boolean(node) && (!isHeard || node.ready !== 'True' || now - (node.renewed ?? now) > LATE);

/** @type {(canvas: Canvas, box: Box, subject: Subject) => void} */
export function lease(canvas, box, subject) {
  const { node, now, silence, machine } = subject;
  if (!node) return;
  const age = Math.max(now - (node.renewed ?? now), 0);
  const tone = node.ready !== 'True' ? 'fail' : age > LATE ? 'wait' : 'kubelet';
  const state = t('Node: Ready={state}', { state: node.ready });
  const heard = node.renewed
    ? t('last heartbeat {time} ago', { time: duration(age) })
    : t('no heartbeat yet');
  const label = `${state}, ${heard}`;
  const options = {
    tone,
    reference: `nodes/${machine}`,
    label,
    className: tone === 'kubelet' ? '' : 'tinted',
  };
  drawCard(canvas, `lease/${machine}`, box, options, () => [
    canvas.text(12, 15, state, { ...TONED, size: 13 }),
    bar({ x: 12, y: 27, width: box.width - 24, height: 7 }, age / silence),
    canvas.text(12, 46, heard, SOFT),
    canvas.text(box.width - 12, 15, t('Unknown after {time}', { time: duration(silence) }), {
      ...SOFT,
      anchor: 'end',
    }),
  ]);
  canvas.describe(`${label}.`);
}

/** @type {(canvas: Canvas, box: Box, subject: Subject) => void} */
export function registry(canvas, box, { container }) {
  const detail = /not found$|does not exist/.test(container.message)
    ? t('has no image {image}', container)
    : t('did not send {image}', container);
  drawTile(canvas, 'registry', box, {
    tone: 'fail',
    icon: CloudOff,
    title: t('Image registry'),
    detail: [detail, container.image],
  });
}
