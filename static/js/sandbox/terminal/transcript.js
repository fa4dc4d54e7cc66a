/** Commands and their output as HTML. Screen readers read it, and touch screens show it. Pure. */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { PROMPT } from '../state/terminal.js';
import { drawCommand } from '../../shared/text_commands.js';
import { outputOf, withoutEscapes } from './output.js';

/** @import { Tree } from '../../shared/tag.js' */
/** @import { Entry } from '../state/terminal.js' */

// A table keeps its columns aligned, and scrolls. The fields of `describe` and a table that ends
// with a message wrap like all other output, because the ends of their lines matter most.
const TABLE_HEADER = /^(?!\S+:|.*MESSAGE\s*\n).*\S {3,}\S/;

/** The tree of each command, which is made again only when its text or the options change. */
const cachedTrees = /** @type {WeakMap<Entry, {text: string | null, options: string, tree: Tree}>} */ (
  new WeakMap()
);

/**
 * @param {Entry[]} entries
 * @param {{isShown: boolean, isAnnounced: boolean, mark?: string}} options Whether it is visible, whether
 *   screen readers announce new output, and the text whose lines are marked.
 */
export const draw = (entries, { isShown, isAnnounced, mark = '' }) => [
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
      const options = `${isShown} ${mark}`;
      if (cachedTrees.get(entry)?.text !== text || cachedTrees.get(entry)?.options !== options)
        cachedTrees.set(entry, { text, options, tree: drawEntry(entry, isShown, mark) });
      return cachedTrees.get(entry)?.tree;
    }),
  ),
];

/**
 * @param {Entry} entry
 * @param {boolean} isShown
 * @param {string} mark
 */
function drawEntry(entry, isShown, mark) {
  const output = entry.text === null ? '…' : withoutEscapes(outputOf(entry));
  return tag(
    'pre',
    {
      key: entry.number,
      lang: 'en',
      ...(isShown && TABLE_HEADER.test(output) && { class: 'columns', tabindex: 0 }),
    },
    drawCommand(`${entry.prompt === PROMPT ? '$' : entry.prompt} ${entry.shown ?? entry.line}`),
    output !== '' && markLines(`\n${output}`, mark),
    entry.hint ? tag('i', null, `\n${entry.hint}`) : null,
  );
}

/**
 * @param {string} output
 * @param {string} mark
 */
function markLines(output, mark) {
  if (!mark || !output.includes(mark)) return output;
  return output.split(/(\n)/).map((line) => {
    const start = line.indexOf(mark);
    if (start < 0) return line;
    return tag('mark', null, line.slice(0, start), tag('b', null, mark), line.slice(start + mark.length));
  });
}
