/** The line above the picture: the time since the last command, and the visitors who got an error. Pure. */
import { inMinutes } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { rowOf } from '../projection/projection.js';

/** @import { MetricsRow } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */

const EXACT_BELOW = 3e6; // microseconds

/**
 * @param {Projection} projection
 * @param {number} now
 */
export function draw(projection, now) {
  const shop = rowOf(projection, 'metrics', 'shop');
  if (shop?.act === undefined) return [];
  const [answeredBefore, failedBefore] = shop.before ?? [0, 0];
  const elapsed = Math.max(now - shop.act, 0);
  const errors = (shop.failed ?? 0) - failedBefore;
  const all = (shop.answered ?? 0) - answeredBefore + errors;
  return [
    tag('strong', { 'data-since': Math.round(now - shop.act) }, formatDuration(elapsed)),
    tag(
      'span',
      null,
      tag('span', { lang: 'en' }, describeLastAction(shop)),
      errors > 0 &&
        tag(
          'span',
          { class: 'errors' },
          all === 1
            ? t('1 visitor got an error')
            : t('{errors} of {all} visitors got an error', { errors, all }),
        ),
    ),
  ];
}

/** @param {number} elapsed In microseconds. The first steps after a command are milliseconds apart. */
export function formatDuration(elapsed) {
  const milliseconds = Math.round(elapsed / 1e3);
  if (milliseconds === 0 || elapsed >= EXACT_BELOW) return inMinutes(Math.round(elapsed / 1e5) / 10);
  if (milliseconds < 1000) return t('{milliseconds} ms', { milliseconds });
  return t('{seconds} s', { seconds: (elapsed / 1e6).toFixed(1) });
}

/**
 * "You cut the power of worker-2" as "after you cut the power of worker-2".
 *
 * @param {MetricsRow} shop
 */
function describeLastAction({ did, is_typed }) {
  if (is_typed) return 'after your command'; // it would not fit
  return did ? `after ${did.charAt(0).toLowerCase()}${did.slice(1)}` : '';
}
