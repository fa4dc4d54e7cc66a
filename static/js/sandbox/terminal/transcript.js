/** Commands and their output as HTML. Screen readers read it, and touch screens show it. Pure. */
import { t } from '../i18n.js';
import { PROMPT } from '../state/terminal.js';
import { tag } from '../stage/tag.js';
import { outputOf, withoutEscapes } from './output.js';

/** @import { Tree } from '../stage/tag.js' */
/** @import { Entry } from '../state/terminal.js' */

// A table keeps its columns aligned, and scrolls. The fields of `describe` and a table that ends
// with a message wrap like all other output, because the ends of their lines matter most.
const TABLE_HEADER = /^(?!\S+:|.*MESSAGE\s*\n).*\S {3,}\S/;

/** The tree of each command, which is made again only when its text changes. */
const cachedTrees = /** @type {WeakMap<Entry, {text: string | null, isShown: boolean, tree: Tree}>} */ (
  new WeakMap()
);

/**
 * @param {Entry[]} entries
 * @param {boolean} isShown Whether it is visible.
 * @param {boolean} isAnnounced Whether screen readers announce new output.
 */
export const draw = (entries, isShown, isAnnounced) => [
  tag(
    'div',
    {
      class: 'printed',
      role: 'log',
      'aria-label': t('kubectl output'),
      'aria-live': isAnnounced ? null : 'off',
    },
    entries.map((entry) => {
      const { text } = entry;
      if (cachedTrees.get(entry)?.text !== text || cachedTrees.get(entry)?.isShown !== isShown)
        cachedTrees.set(entry, { text, isShown, tree: drawEntry(entry, isShown) });
      return cachedTrees.get(entry)?.tree;
    }),
  ),
];

/**
 * @param {Entry} entry
 * @param {boolean} isShown
 */
function drawEntry(entry, isShown) {
  const output = entry.text === null ? '…' : withoutEscapes(outputOf(entry));
  return tag(
    'pre',
    {
      key: entry.number,
      lang: 'en',
      ...(isShown && TABLE_HEADER.test(output) && { class: 'columns', tabindex: 0 }),
    },
    tag('b', null, `${entry.prompt === PROMPT ? '$' : entry.prompt} ${entry.shown ?? entry.line}`),
    output !== '' && `\n${output}`,
  );
}
