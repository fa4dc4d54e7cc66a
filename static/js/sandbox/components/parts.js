/** The header of the view of messages, and the colours of Raft terms. Pure. */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';

/** @import { AbsentView, SequenceView } from '../../shared/protocol.js' */

/**
 * CSS class for the colour of a Raft term.
 *
 * @param {number} term
 */
export const termClass = (term) => (term > 0 ? `term${((term - 1) % 6) + 1}` : '');

/**
 * The top line: the location, and the facts of the view.
 *
 * @param {SequenceView | AbsentView} view
 * @param {string[]} crumbs
 */
export const drawHeader = (view, crumbs) =>
  tag(
    'div',
    { key: 'head', class: 'depth-head' },
    tag(
      'p',
      { key: 'crumbs', class: 'depth-crumbs' },
      tag(
        'button',
        { type: 'button', class: 'link-button', 'data-act': 'depth:map' },
        t('Back to the scene'),
      ),
      ...(crumbs.length ? crumbs : [view.title]).map((crumb, index, shownCrumbs) =>
        tag(index === shownCrumbs.length - 1 ? 'b' : 'span', { key: `crumb${index}` }, crumb),
      ),
    ),
    tag(
      'dl',
      { key: 'facts', lang: 'en' }, // the server's text is English
      ('facts' in view ? view.facts : []).map(([name, value, note]) =>
        tag(
          'div',
          { key: name },
          tag('dt', null, name),
          tag('dd', null, value),
          note && tag('dd', { class: 'note' }, note),
        ),
      ),
    ),
  );
