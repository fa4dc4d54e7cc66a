/** The Raft log of an etcd member, newest entry first. Pure. */
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import { whyButton, formatWriter } from './links.js';

/** @import { RaftRecord } from '../connection/protocol.js' */

/** @param {RaftRecord} view */
export function draw(view) {
  const oldestIndex = view.entries.at(-1)?.index;
  const stateLabels = { applied: t('applied'), committed: t('committed'), appended: t('not committed') };
  return {
    head: [tag('span', { key: 'facts' }, view.facts)],
    body: [
      tag(
        'table',
        { key: 'log', class: 'raftlog' },
        tag(
          'thead',
          null,
          tag(
            'tr',
            null,
            [t('Index'), t('Term'), t('What'), t('Written by'), t('State'), t('Why')].map((head, index) =>
              tag('th', { key: String(index), scope: 'col' }, head),
            ),
          ),
        ),
        tag(
          'tbody',
          null,
          view.entries.map((entry) =>
            tag(
              'tr',
              { key: String(entry.index), class: entry.state },
              tag('td', { class: 'index' }, String(entry.index)),
              tag(
                'td',
                null,
                tag('span', { class: `term term-${((entry.term - 1) % 6) + 1}` }, t('term {term}', entry)),
              ),
              tag('td', { class: 'what' }, entry.what),
              tag('td', null, entry.by ? formatWriter(entry.by) : ''),
              tag('td', { class: 'state' }, stateLabels[entry.state]),
              tag('td', null, whyButton(entry.change) || ''),
            ),
          ),
        ),
      ),
      view.more &&
        tag(
          'button',
          { key: 'more', type: 'button', class: 'link-button', 'data-act': `read-before:${oldestIndex}` },
          t('Older entries'),
        ),
      !view.more &&
        view.offset > 0 &&
        tag(
          'p',
          { key: 'offset', class: 'empty' },
          t('A snapshot replaces the entries up to {offset}.', view),
        ),
    ],
  };
}
