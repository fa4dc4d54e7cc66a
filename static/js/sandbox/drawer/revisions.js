/** The stored revisions of an object, newest first: author, time, and changed fields as a diff. Pure. */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { instantButton, whyButton, formatWriter } from './links.js';

/** @import { RevisionEntry, RevisionsRecord } from '../../shared/protocol.js' */

/** @param {RevisionsRecord} view */
export function draw(view) {
  const oldestRevision = view.revisions.at(-1)?.revision;
  return {
    head: [
      tag(
        'span',
        { key: 'count' },
        view.count === 1 ? t('1 revision') : t('{count} revisions', { count: view.count }),
      ),
      view.compacted > 0 &&
        tag(
          'span',
          { key: 'compacted' },
          t('etcd has compacted the revisions before {revision}', { revision: view.compacted }),
        ),
    ],
    body: [
      tag('ol', { key: 'list', class: 'revisions' }, view.revisions.map(drawRevision)),
      view.more &&
        tag(
          'button',
          { key: 'more', type: 'button', class: 'link-button', 'data-act': `read-before:${oldestRevision}` },
          t('Older revisions'),
        ),
    ],
  };
}

/** @param {RevisionEntry} entry */
function drawRevision(entry) {
  const verb =
    { created: t('created'), updated: t('changed'), deleted: t('deleted') }[entry.verb] ?? entry.verb;
  const authorship = entry.by ? t('{verb} by {writer}', { verb, writer: formatWriter(entry.by) }) : verb;
  const isLong = entry.verb === 'created' || entry.whole || entry.fields.length > 12;
  const fieldList = tag('ul', { key: 'fields', class: 'fieldlist' }, entry.fields.map(drawField));
  return tag(
    'li',
    { key: String(entry.revision), class: entry.verb },
    tag(
      'div',
      { class: 'revision-head' },
      tag('b', null, t('rev {revision}', { revision: entry.revision })),
      tag('span', { class: 'by' }, authorship),
      instantButton(entry.at),
      whyButton(entry.change),
      !entry.kept && tag('span', { class: 'gone' }, t('compacted in etcd')),
    ),
    isLong && entry.fields.length > 0
      ? tag(
          'details',
          null,
          tag('summary', null, t('{count} fields', { count: entry.fields.length + entry.more })),
          fieldList,
        )
      : entry.fields.length > 0 && fieldList,
    entry.fields.length === 0 &&
      entry.verb === 'updated' &&
      tag('p', { class: 'empty' }, t('Only the revision changed.')),
    entry.more > 0 && tag('p', { class: 'empty' }, t('and {count} more fields', { count: entry.more })),
  );
}

/**
 * The sign tells removed lines from added ones, so colour is not needed.
 *
 * @param {RevisionEntry['fields'][number]} field
 */
const drawField = ([path, before, after]) =>
  tag(
    'li',
    { key: path },
    tag('code', { class: 'path' }, path),
    before !== null && tag('del', null, `- ${before}`),
    after !== null && tag('ins', null, `+ ${after}`),
  );
