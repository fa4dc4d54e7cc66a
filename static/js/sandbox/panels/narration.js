/**
 * Announces events to screen readers: at most one sentence every few seconds, the most important first, with
 * the number of the others. Pure.
 */
import { t } from '../../shared/i18n.js';
import { describeInstant } from '../projection/instants.js';
import { latestEvents } from '../projection/projection.js';

/** @import { EventRow } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */

const ANNOUNCEMENT_INTERVAL = 4000; // milliseconds between two announcements
/** @type {Record<string, number>} */
const WEIGHT_BY_KIND = { leader: 4, node: 4, pod: 2, act: 1 };

/**
 * Warnings matter more than other events.
 *
 * @param {EventRow} event
 */
const weighEvent = (event) => (WEIGHT_BY_KIND[event.kind] ?? 2) + (event.type === 'Warning' ? 3 : 0);

/**
 * The next announcement, or null.
 *
 * @param {Projection} projection
 * @param {{number: number, wall: number}} last
 * @param {number} wall
 * @returns {{message: string, last: {number: number, wall: number}} | null}
 */
export function nextAnnouncement(projection, last, wall) {
  if (wall - last.wall < ANNOUNCEMENT_INTERVAL) return null;
  const newEvents = latestEvents(projection).filter((event) => event.number > last.number);
  if (!newEvents.length) return null;
  // The earliest of equally important events.
  const { text } = newEvents.reduce((best, event) => (weighEvent(event) >= weighEvent(best) ? event : best));
  const otherCount = newEvents.length - 1;
  return {
    message:
      otherCount === 0
        ? text
        : otherCount === 1
          ? t('{text}; and one more event', { text })
          : t('{text}; and {count} more events', { text, count: otherCount }),
    last: { number: newEvents[0].number, wall },
  };
}

/**
 * The events of the last ten seconds as text.
 *
 * @param {Projection} projection
 * @param {number} now
 */
export function describeRecentEvents(projection, now) {
  const events = latestEvents(projection)
    .filter((event) => event.at > now - 10e6)
    .slice(0, 8)
    .reverse();
  return events.length
    ? events
        .map((event) => t('At {instant}: {what}.', { instant: describeInstant(event.at), what: event.text }))
        .join(' ')
    : t('At {instant}: no events in the last ten seconds.', { instant: describeInstant(now) });
}
