/** What the page must know of the shell's syntax: where a command ends, its last word, and quoting. Pure. */

const OPERATOR_AT_END = /(\||&&|\\)\s*$/;
const BLOCK = /(?:^|[;&|(\n]|\b(?:do|then|else)\b)\s*(?:for|while|until|if|case)\s/g;
const BLOCK_END = /(?:^|[;\s])(?:done|fi|esac)(?=\s*(?:$|[;&|)\n]))/g;

/**
 * A text as one word of the shell.
 *
 * @param {string} text
 */
export const quoted = (text) => `'${text.replaceAll("'", "'\\''")}'`;

/**
 * The redirection that gives a command this text as its input.
 *
 * @param {string} text
 */
export function hereDocument(text) {
  let end = 'EOF';
  while (text.includes(end)) end += '_';
  return `<<'${end}'\n${text}${text === '' || text.endsWith('\n') ? '' : '\n'}${end}`;
}

/**
 * What Tab adds to a line, given the completions for its last word.
 *
 * @param {string} line
 * @param {string[]} words
 */
export function completionOf(line, words) {
  const common = commonBeginning(words);
  return common.slice(lastWord(line).length) + (words.length === 1 && !/[=/]$/.test(common) ? ' ' : '');
}

/** @param {string[]} words */
function commonBeginning(words) {
  let common = words[0] ?? '';
  while (!words.every((word) => word.startsWith(common))) common = common.slice(0, -1);
  return common;
}

/** @param {string} text */
export const lastWord = (text) => text.match(/\S*$/)?.[0] ?? '';

/**
 * Split a text into its commands. Lines that belong together stay together: here-documents, loops, and lines
 * that end with an operator.
 *
 * @param {string} text
 * @returns {string[]}
 */
export function commandsIn(text) {
  const found = [];
  let begun = '';
  for (const line of text.split('\n')) {
    // Examples in documents often begin with a prompt.
    begun = begun ? `${begun}\n${line}` : line.replace(/^\s*(\$ )?/, '');
    if (!begun || (begun[0] === '#' && !begun.includes('\n'))) begun = '';
    else if (!isUnfinished(begun)) {
      found.push(begun);
      begun = '';
    }
  }
  if (begun) found.push(begun);
  return found.map((each) => (each.includes('<<') ? each : each.replace(/\s*\\\n\s*/g, ' ')).trim());
}

/**
 * Whether a shell would wait for more.
 *
 * @param {string} text
 * @returns {boolean}
 */
export function isUnfinished(text) {
  const word = text.match(/<<-?\s*["']?(\w+)/)?.[1];
  if (word) {
    const end = new RegExp(`\\n\\s*${word}[ \\t\\r]*(\\n|$)`).exec(text);
    return !end || isUnfinished(text.slice(end.index + end[0].length));
  }
  const bare = text.replace(/\\[^\n]|'[^']*'|"(?:\\.|[^"\\])*"/g, '_');
  return (
    /['"]/.test(bare) ||
    OPERATOR_AT_END.test(bare) ||
    (bare.match(BLOCK)?.length ?? 0) > (bare.match(BLOCK_END)?.length ?? 0)
  );
}
