/** The record tabs of the drawer (YAML and revisions). Pure. */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { describeInstant } from '../projection/instants.js';
import * as revisions from './revisions.js';
import * as yaml from './yaml.js';

/** @import { ReadMessage } from '../../shared/protocol.js' */
/** @import { Children, Content } from '../../shared/tag.js' */
/** @import { Page } from '../state/page.js' */

/**
 * @param {Page} page
 * @returns {Content[]}
 */
export function draw(page) {
  const { record } = page.drawer;
  if (!record.of)
    return [
      tag(
        'p',
        { key: 'empty', class: 'empty' },
        t('Select a pod, a node or a component to see its stored record.'),
      ),
    ];
  if (!record.answer) return [tag('p', { key: 'empty', class: 'empty', 'aria-busy': 'true' }, t('Loading.'))];
  const { view, at } = record.answer;
  const { head, body } = drawView(view);
  return [
    tag(
      'header',
      { key: 'head', class: 'record-head' },
      tag('b', null, view.title),
      tag('span', { class: 'instant' }, t('as of {time}', { time: describeInstant(at) })),
      head,
      record.before > 0 &&
        tag('button', { type: 'button', class: 'link-button', 'data-act': 'read-before:0' }, t('Newest')),
    ),
    'note' in view && view.note && tag('p', { key: 'note', class: 'record-note' }, view.note),
    tag('div', { key: `${record.what} ${record.of} ${record.before}`, class: 'record' }, body),
  ];
}

/**
 * @param {ReadMessage['view']} view
 * @returns {{head?: Content[], body?: Children}}
 */
function drawView(view) {
  if ('absent' in view) return { body: tag('p', { class: 'empty' }, view.absent) };
  if ('text' in view) return yaml.draw(view);
  return 'revisions' in view ? revisions.draw(view) : {};
}
