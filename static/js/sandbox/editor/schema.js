/** Completion and errors for manifests. The server has the schemas, also those of custom resources. */
import { autocompletion } from '@codemirror/autocomplete';
import { t } from '../../shared/i18n.js';
import { ask } from '../requests/ask.js';
import { lineOfError } from './error_lines.js';

/** @import { CompletionContext } from '@codemirror/autocomplete' */
/** @import { ManifestField } from '../../shared/protocol.js' */
/** @import { Page } from '../state/page.js' */

const WORD = /[\w./-]*$/;
const MANIFEST_LENGTH_MAX = 32_000; // MANIFEST_LENGTH_MAX of the server

/** @param {Page} page */
export const createCompletion = (page) =>
  autocompletion({ icons: false, override: [(context) => complete(page, context)] });

/**
 * @param {Page} page
 * @param {CompletionContext} context
 */
async function complete(page, context) {
  const word = context.matchBefore(WORD);
  if (!word || word.text.startsWith('-') || (!word.text && !context.explicit)) return null;
  const before =
    context.state
      .sliceDoc(0, context.pos)
      .split(/^---.*$/m)
      .at(-1) ?? '';
  const answer =
    before.length <= MANIFEST_LENGTH_MAX && (await ask(page, { do: 'fields', text: before }, 'fields'));
  if (!answer) return null;
  const column = word.from - context.state.doc.lineAt(word.from).from;
  const hasColon = /^[\w./-]*:/.test(context.state.sliceDoc(context.pos, context.pos + 100));
  return {
    from: word.from,
    // The server sends only the first fields, so all of them are known only after a letter.
    validFor: (/** @type {string} */ text) =>
      word.text !== '' && text.startsWith(word.text) && !/[\s:]/.test(text),
    options: answer.fields.map((field) => ({
      label: field.name,
      detail: field.needed ? t('{type}, required', { type: field.type }) : field.type,
      info: field.help || undefined,
      boost: Number(field.needed),
      apply: answer.is_value || hasColon ? field.name : field.name + formatFieldSuffix(field, column),
    })),
  };
}

/**
 * What follows the name of a field, up to where its value begins.
 *
 * @param {ManifestField} field
 * @param {number} column Of its name.
 */
function formatFieldSuffix({ type }, column) {
  const colonAndIndent = `:\n${' '.repeat(column + 2)}`;
  if (type.startsWith('[]')) return `${colonAndIndent}- `;
  return /^(map|[A-Z])/.test(type) ? colonAndIndent : ': ';
}

/**
 * The mistakes in a manifest. Lines are counted from 1.
 *
 * @param {Page} page
 * @param {string} text
 * @returns {Promise<{line: number, message: string}[]>}
 */
export async function requestProblems(page, text) {
  const answer = text.length <= MANIFEST_LENGTH_MAX && (await ask(page, { do: 'check', text }, 'problems'));
  const lines = text.split('\n');
  return (answer ? answer.problems : []).map(({ start, message }) => {
    const [document] = lines.slice(start).join('\n').split(/^---/m);
    const line = message.startsWith('yaml:')
      ? lineOfError(text, message)
      : start + lineOfError(document, message);
    return { line: Math.max(line, start + 1), message };
  });
}
