/** Parts that the views of messages and bytes share. Pure. */
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/**
 * CSS class for the colour of a Raft term.
 *
 * @param {number} term
 */
export const termOf = (term) => (term > 0 ? `term${((term - 1) % 6) + 1}` : '');

/**
 * The top line: location, facts as [word, value, note], and an optional element on the right.
 *
 * @param {any} view
 * @param {string[]} crumbs
 * @param {any} [aside]
 */
export const head = (view, crumbs, aside) =>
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
      ...(crumbs.length ? crumbs : [view.title]).map((crumb, index, all) =>
        tag(index === all.length - 1 ? 'b' : 'span', { key: `crumb${index}` }, crumb),
      ),
    ),
    tag(
      'dl',
      { key: 'facts', lang: 'en' }, // the server's text is English
      (view.facts ?? []).map(([word, value, note]) =>
        tag(
          'div',
          { key: word },
          tag('dt', null, word),
          tag('dd', null, value),
          note && tag('dd', { class: 'note' }, note),
        ),
      ),
    ),
    aside && tag('div', { key: 'aside', class: 'aside' }, ...[aside].flat()),
  );
