/** The card beside the API server: the Lease of the node, or the registry while a pull fails. */
import { CloudOff } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { DETAIL, TONED } from '../kit/canvas.js';
import { drawMeter, drawCard, drawTile } from '../kit/shapes.js';
import { formatDuration } from './marks.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Container, Subject } from './subject.js' */

const HEARTBEAT_LATE_AFTER = 12e6; // µs; a kubelet renews its Lease every 10 s

/** @param {Subject} subject */
export const isLate = ({ node, now, isHeard }) =>
  node !== undefined &&
  (!isHeard || node.ready !== 'True' || now - (node.renewed ?? now) > HEARTBEAT_LATE_AFTER);

/** @type {(canvas: Canvas, box: Box, subject: Subject) => void} */
export function drawOutside(canvas, box, subject) {
  if (subject.container && subject.topic === 'pull' && !isLate(subject))
    drawRegistry(canvas, box, subject.container);
  else drawLease(canvas, box, subject);
}

/** @type {(canvas: Canvas, box: Box, subject: Subject) => void} */
function drawLease(canvas, box, subject) {
  const { node, now, silence, machine } = subject;
  if (!node) return;
  const age = Math.max(now - (node.renewed ?? now), 0);
  const tone = node.ready !== 'True' ? 'fail' : age > HEARTBEAT_LATE_AFTER ? 'wait' : 'kubelet';
  const state = t('Node: Ready={state}', { state: node.ready });
  const heartbeatText = node.renewed
    ? t('last heartbeat {time} ago', { time: formatDuration(age) })
    : t('no heartbeat yet');
  const label = `${state}, ${heartbeatText}`;
  const options = {
    tone,
    reference: `nodes/${machine}`,
    label,
    className: tone === 'kubelet' ? '' : 'tinted',
    pale: !isLate(subject) && !canvas.isInCast(`machines/${machine}`, `components/${machine}/kubelet`),
  };
  drawCard(canvas, `lease/${machine}`, box, options, () => [
    canvas.text(12, 15, state, { ...TONED, size: 13 }),
    drawMeter({ x: 12, y: 27, width: box.width - 24, height: 7 }, age / silence),
    canvas.text(12, 46, heartbeatText, DETAIL),
    canvas.text(box.width - 12, 15, t('Unknown after {time}', { time: formatDuration(silence) }), {
      ...DETAIL,
      anchor: 'end',
    }),
  ]);
  canvas.describe(`${label}.`);
}

/** @type {(canvas: Canvas, box: Box, container: Container) => void} */
function drawRegistry(canvas, box, container) {
  const detail = /not found$|does not exist/.test(container.message)
    ? t('has no image {image}', container)
    : t('did not send {image}', container);
  drawTile(canvas, 'registry', box, {
    tone: 'fail',
    className: 'tinted',
    icon: CloudOff,
    title: t('Image registry'),
    detail: [detail, container.image],
  });
}
