/** Draws the NetworkPolicy that denied a request, and the Service that the request did not reach. */
import { ShieldBan, Waypoints } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { bottomOf, grid } from '../kit/boxes.js';
import { icon } from '../kit/icons.js';
import { drawPod, POD_HEIGHT_WITH_STATE } from '../kit/pods.js';
import { drawCard, drawTile } from '../kit/shapes.js';
import { nameOf } from './hops.js';

/** @import { PathRow, UnreachedService } from '../../../shared/protocol.js' */
/** @import { OpenBox } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */

export const POLICY_HEIGHT = 50;

/**
 * The NetworkPolicy that drops the packets.
 *
 * @param {Canvas} canvas
 * @param {PathRow} path
 * @param {OpenBox} place
 */
export function drawPolicy(canvas, path, place) {
  const [key] = path.policies;
  const title = `NetworkPolicy ${nameOf(key)}`;
  const isLookup = path.fault === 'no_dns';
  const egress = isLookup ? t('allows no egress to DNS') : t('allows no egress to this pod');
  const detail = path.is_egress ? egress : t('allows no ingress from here');
  drawTile(
    canvas,
    'network/policy',
    { ...place, height: POLICY_HEIGHT },
    {
      icon: ShieldBan,
      className: 'tinted',
      tone: 'fail',
      reference: `object/networkpolicies/${key}`,
      label: title,
      title: [title, nameOf(key)],
      detail,
    },
  );
  canvas.describe(`${title}: ${detail}.`);
}

/**
 * Draw the Service whose DNS lookup failed, and its ready pods. Returns their bottom edge.
 *
 * @param {Canvas} canvas
 * @param {UnreachedService} unreached
 * @param {number} y
 */
export function drawUnreached(canvas, { service, pods, ready_count: ready, unready_count: unready }, y) {
  const { x, width } = canvas.area;
  const cells = grid({ x: x + 12, y: y + 60, width: Math.min(width - 24, 720) }, pods.length, {
    columns: width < 560 ? 3 : 4,
    height: POD_HEIGHT_WITH_STATE,
    gap: 6,
  });
  const box = { x, y, width, height: cells.length ? bottomOf(cells[cells.length - 1]) + 12 - y : 62 };
  const title = t('Service {name}', { name: nameOf(service) });
  const state = t('not reached');
  const counts = t('{ready} ready, {unready} not ready.', { ready, unready });
  const sentences = [
    `${counts} ${t('The lookup failed, so no request was sent to this Service.')}`,
    `${counts} ${t('The DNS lookup failed.')}`,
    counts,
  ];
  const options = { tone: 'plain', className: 'dashed', reference: `services/${service}` };
  drawCard(
    canvas,
    'network/unreached',
    box,
    { ...options, label: `${title}, ${state}`, layer: 'back' },
    () => [
      icon(Waypoints, 12, 11, 17),
      canvas.text(36, 20, title, { size: 14, bold: true, color: 'soft', width: width - 136 }),
      canvas.text(width - 12, 20, state, { size: 12, bold: true, color: 'soft', anchor: 'end' }),
      canvas.text(12, 43, sentences, { color: 'soft', width: width - 24 }),
    ],
  );
  pods.forEach((key, index) => drawPod(canvas, key, cells[index], { pale: true }));
  canvas.describe(`${title}: ${state}. ${sentences[0]}`);
  return bottomOf(box);
}
