/**
 * The events of one watch, newest first. Events that the watcher has not received yet are above a line. Pure.
 */
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import { when, why } from './links.js';

/** @import { Page } from '../state/page.js' */

/**
 * @param {any} view
 * @param {Page} page
 */
export function draw(view, page) {
  const late = view.events.filter((event) => !event.seen),
    seen = view.events.filter((event) => event.seen);
  return {
    head: [
      tag('span', { key: 'selection' }, view.selection),
      tag(
        'span',
        { key: 'version', class: late.length ? 'behind' : '' },
        late.length
          ? t('has seen rev {version}, newest is {newest}', view)
          : t('has seen rev {version}', view),
      ),
    ],
    body: [
      late.length > 0 &&
        tag(
          'ol',
          { key: 'late', class: 'stream late', 'aria-label': t('Not received yet') },
          late.map((event) => row(event, page)),
        ),
      late.length > 0 &&
        tag(
          'p',
          { key: 'line', class: 'seen-line' },
          t('It has not received the events above. It acts on those below.'),
        ),
      seen.length + late.length === 0 &&
        tag('p', { key: 'none', class: 'empty' }, t('The watch cache has no event for this watcher.')),
      tag(
        'ol',
        { key: 'seen', class: 'stream' },
        seen.map((event) => row(event, page)),
      ),
    ],
  };
}

/** @param {Page} page */
function row(event, page) {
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
    when(event.at),
    why(event.change) || tag('span', null, ''),
  );
}
