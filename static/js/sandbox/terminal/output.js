/** Turns prompts and the output of commands into text with the escape sequences of a terminal. Pure. */

/** @import { Entry } from '../state/terminal.js' */
/** @import { LineEditor } from './line_editor.js' */

/** `watch` prints this before each run of its command. */
const CLEAR = '\x1b[H\x1b[2J';
const ESCAPES = /\x1b\[[0-?]*[ -/]*[@-~]|[\x00-\x08\x0b-\x1f\x7f-\x9f]/g;
// Not 24-bit colours: xterm.js draws them with a style attribute, which the content security policy forbids.
const COLOUR = /^\x1b\[(?![\d;]*[34]8;0*2;)[\d;]*m$/;

/** @param {number} code */
const styled = (code) => (/** @type {string} */ text) => text && `\x1b[${code}m${text}\x1b[0m`;
export const grey = styled(90);
const [inverse, red, green, yellow] = [7, 31, 32, 33].map(styled);

/** @param {string} text */
export const withoutEscapes = (text) => text.replace(ESCAPES, '');

/**
 * Output with errors and warnings in colour. Of its own escape sequences only colours remain: others could
 * move the cursor, or make the terminal type an answer.
 *
 * @param {string} text
 */
export const coloured = (text) =>
  `${text
    .replace(ESCAPES, (sequence) => (COLOUR.test(sequence) ? sequence : ''))
    .replace(/^(error:|Error from server|Unable to connect|The \w+ "\S+" is invalid).*/gm, red)
    .replace(/^Warning:.*/gm, yellow)}\x1b[0m`;

/** @param {string} prompt Such as "workstation$". */
export const promptOf = (prompt) => `${green(prompt.slice(0, -1))}${prompt.slice(-1)} `;

/**
 * Whether a command is a `watch` that still runs.
 *
 * @param {Entry} entry
 */
export const isFullScreen = ({ text, isDone }) => !isDone && Boolean(text?.includes(CLEAR));

/**
 * The output of a command. Of `watch` it is the last run that has printed more than its heading.
 *
 * @param {Entry} entry
 */
export function outputOf({ text, prompt }) {
  const runs = (text ?? '').split(CLEAR);
  const last = runs.findLast((run) => /\n\n(?!\^C$)./s.test(run)) ?? runs.at(-1) ?? '';
  // kubectl exec reports this, but a shell in a container would not.
  return prompt?.endsWith('#') ? last.replace(/\n?command terminated with exit code \d+$/, '') : last;
}

/**
 * The whole lines of a command's output that are not printed yet. If an answer has replaced what is printed,
 * that is all of it.
 *
 * @param {Entry} entry
 * @param {string} printed
 * @returns {{fresh: string, printed: string}}
 */
export function unprinted(entry, printed) {
  if (isFullScreen(entry)) return { fresh: '', printed };
  const output = outputOf(entry);
  const lines = entry.isDone ? output && `${output}\n` : output.slice(0, output.lastIndexOf('\n') + 1);
  return { fresh: lines.startsWith(printed) ? lines.slice(printed.length) : lines, printed: lines };
}

/**
 * Words in columns, as a shell lists completions.
 *
 * @param {string[]} words
 * @param {number} width
 */
export function inColumns(words, width) {
  const widest = Math.max(...words.map((word) => word.length)) + 2;
  const rows = Array(Math.ceil(words.length / Math.max(Math.floor(width / widest), 1))).fill('');
  words.forEach((word, index) => (rows[index % rows.length] += word.padEnd(widest)));
  return rows.map((row) => `${row.trimEnd()}\n`).join('');
}

/**
 * The rows of the prompt and of the input after it. Of a text that is higher than the terminal, they are
 * those around the cursor.
 *
 * @param {string} prompt
 * @param {Pick<LineEditor, 'text' | 'cursor' | 'selected'>} line
 * @param {{cols: number, rows: number}} size
 * @returns {{rows: string[], row: number, left: string}} With the row of the cursor, and what is left of it.
 */
export function promptRows(prompt, { text, cursor, selected }, size) {
  /** @type {string[][]} */
  const rows = [[]];
  let [row, column] = [0, 0];
  const current = () => rows[rows.length - 1];
  const put = (/** @type {string} */ cell) => current().push(cell) === size.cols && rows.push([]);
  [...prompt].forEach((letter, index) => put(index < prompt.length - 1 ? green(letter) : letter));
  put(' ');
  let index = 0;
  for (const letter of `${text}\0`) {
    if (index === cursor) [row, column] = [rows.length - 1, current().length];
    if (letter === '\n') rows.push([grey('>'), ' ']);
    else if (index >= cursor && index < cursor + selected) put(inverse(letter));
    else if (index < text.length) put(letter === '\t' ? ' ' : letter);
    index += letter.length;
  }
  const first = Math.max(row - size.rows + 1, 0);
  return {
    rows: rows.slice(first, first + size.rows).map((cells) => cells.join('')),
    row: row - first,
    left: rows[row].slice(0, column).join(''),
  };
}
