/** The list of events in the drawer: time, number, sentence. Pure. */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { formatInstant } from '../projection/instants.js';
import { latestEvents } from '../projection/projection.js';

/** @import { EventRow } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */

const SHOWN_MAX = 60;

/**
 * @param {Projection} projection
 * @param {string} filter Words that an event must all contain.
 */
export function draw(projection, filter = '') {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
  const allEvents = latestEvents(projection),
    matches = allEvents.filter((event) => words.every((word) => getSearchableText(event).includes(word))),
    events = matches.slice(0, SHOWN_MAX);
  if (!allEvents.length) return [tag('p', { class: 'empty' }, t('Nothing has happened yet.'))];
  return [
    tag(
      'div',
      { key: 'filter', class: 'filter' },
      tag(
        'label',
        null,
        tag('span', null, t('Filter')),
        tag('input', {
          'data-filter': '',
          value: filter,
          placeholder: t('node, warning, you, #418'),
          spellcheck: 'false',
          autocomplete: 'off',
        }),
      ),
      tag(
        'span',
        { class: 'empty', role: 'status' },
        t('{found} of {all} events', { found: matches.length, all: allEvents.length }),
      ),
    ),
    tag(
      'ol',
      { key: 'events', class: 'events', reversed: true },
      events.map((event) =>
        tag(
          'li',
          { key: String(event.number), class: `${event.kind} ${event.type}` },
          tag(
            'button',
            { type: 'button', 'data-act': `why:change/${event.number}`, 'data-event': event.number },
            tag('time', null, formatInstant(event.at, 3)),
            tag('span', { class: 'number' }, `#${event.number}`),
            tag(
              'span',
              { class: 'kind', lang: event.kind === 'act' ? null : 'en' },
              event.kind === 'act' ? t('you') : event.kind,
            ),
            tag('span', { class: 'text', lang: 'en' }, event.text),
          ),
        ),
      ),
    ),
  ];
}

/**
 * The text that the filter searches.
 *
 * @param {EventRow} event
 */
const getSearchableText = (event) =>
  `${event.kind === 'act' ? 'you' : event.kind} ${event.type} #${event.number} ${event.text}`.toLowerCase();
