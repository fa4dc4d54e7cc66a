/**
 * Announces events to screen readers: at most one sentence every few seconds, the most important first, with
 * the number of the others. Pure.
 */
import { latestEvents } from '../state/projection.js';
import { formatInstant } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Projection } from '../state/projection.js' */

const EACH = 4000; // milliseconds between two announcements
const WEIGHT = { leader: 4, node: 4, pod: 2, act: 1 };

/** Warnings matter more than other events. */
const weight = (event) => (WEIGHT[event.kind] ?? 2) + (event.type === 'Warning' ? 3 : 0);

/**
 * The next announcement, or null.
 *
 * @param {Projection} projection
 * @param {{number: number, wall: number}} last
 * @param {number} wall
 * @returns {{message: string, last: {number: number, wall: number}} | null}
 */
export function nextAnnouncement(projection, last, wall) {
  if (wall - last.wall < EACH) return null;
  const fresh = latestEvents(projection).filter((event) => event.number > last.number);
  if (!fresh.length) return null;
  // The earliest of equally important events.
  const { text } = fresh.reduce((best, event) => (weight(event) >= weight(best) ? event : best));
  const more = fresh.length - 1;
  return {
    message:
      more === 0
        ? text
        : more === 1
          ? t('{text}; and one more event', { text })
          : t('{text}; and {count} more events', { text, count: more }),
    last: { number: fresh[0].number, wall },
  };
}

/**
 * The events of the last ten seconds as text.
 *
 * @param {Projection} projection
 * @param {number} now
 */
export function recentEvents(projection, now) {
  const events = latestEvents(projection)
    .filter((event) => event.at > now - 10e6)
    .slice(0, 8)
    .reverse();
  return events.length
    ? events
        .map((event) => t('At {instant}: {what}.', { instant: formatInstant(event.at), what: event.text }))
        .join(' ')
    : t('At {instant}: no events in the last ten seconds.', { instant: formatInstant(now) });
}
