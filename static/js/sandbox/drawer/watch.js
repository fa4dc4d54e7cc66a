/**
 * The events of one watch, newest first. Events that the watcher has not received yet are above a line. Pure.
 */
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import { instantButton, whyButton } from './links.js';

/** @import { WatchRecord, WatchStreamEvent } from '../connection/protocol.js' */
/** @import { Page } from '../state/page.js' */

/**
 * @param {WatchRecord} view
 * @param {Page} page
 */
export function draw(view, page) {
  const pendingEvents = view.events.filter((event) => !event.seen),
    receivedEvents = view.events.filter((event) => event.seen);
  return {
    head: [
      tag('span', { key: 'selection' }, view.selection),
      tag(
        'span',
        { key: 'version', class: pendingEvents.length ? 'behind' : '' },
        pendingEvents.length
          ? t('has seen rev {version}, newest is {newest}', view)
          : t('has seen rev {version}', view),
      ),
    ],
    body: [
      pendingEvents.length > 0 &&
        tag(
          'ol',
          { key: 'late', class: 'stream late', 'aria-label': t('Not received yet') },
          pendingEvents.map((event) => drawEvent(event, page)),
        ),
      pendingEvents.length > 0 &&
        tag(
          'p',
          { key: 'line', class: 'seen-line' },
          t('It has not received the events above. It acts on those below.'),
        ),
      receivedEvents.length + pendingEvents.length === 0 &&
        tag('p', { key: 'none', class: 'empty' }, t('The watch cache has no event for this watcher.')),
      tag(
        'ol',
        { key: 'seen', class: 'stream' },
        receivedEvents.map((event) => drawEvent(event, page)),
      ),
    ],
  };
}

/**
 * @param {WatchStreamEvent} event
 * @param {Page} page
 */
function drawEvent(event, page) {
  const pod = page.projection.tables.pods?.[event.key];
  return tag(
    'li',
    { key: `${event.revision} ${event.key}` },
    tag(
      'svg',
      { viewBox: '-7 -7 14 14', class: 'diamond', 'aria-hidden': 'true' },
      tag('path', { d: 'M0 -5L5 0 0 5-5 0Z' }),
    ),
    tag('code', { class: 'type' }, event.type),
    tag('span', { class: 'key' }, pod ? event.key.split('/').pop() : event.key),
    tag('span', { class: 'rev' }, t('rev {revision}', event)),
    instantButton(event.at),
    whyButton(event.change) || tag('span', null, ''),
  );
}
