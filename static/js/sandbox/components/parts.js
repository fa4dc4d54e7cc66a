/** Parts that all component views share: the line of facts, and the differences between belief and fact. Pure. */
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
      tag('button', { type: 'button', class: 'link-button', 'data-act': 'depth:map' }, t('Map')),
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

/**
 * What the component believes. Wrong beliefs are listed; correct ones are folded into one line.
 *
 * @param {any} view
 */
export function beliefs(view) {
  const rows = view.believes ?? [],
    wrong = rows.filter((row) => row.differs),
    right = rows.filter((row) => !row.differs);
  if (!rows.length) return null;
  const rowOf = (row) =>
    tag(
      'li',
      { key: row.what, class: row.differs ? 'differs' : null },
      tag('b', { lang: 'en' }, row.what),
      row.differs
        ? t(': believes {believed}; actually {so}', row)
        : tag('span', { lang: 'en' }, `: ${row.so}`),
    );
  return tag(
    'section',
    { key: 'believes', class: 'believes', 'aria-label': t('Belief and fact') },
    wrong.length > 0 && tag('ul', { key: 'wrong' }, wrong.map(rowOf)),
    right.length > 0 &&
      tag(
        'details',
        { key: 'right' },
        tag(
          'summary',
          null,
          wrong.length
            ? t('{count} others are right', { count: right.length })
            : t('These beliefs are right'),
        ),
        tag('ul', null, right.map(rowOf)),
      ),
  );
}
