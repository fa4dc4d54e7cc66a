/** Vim key bindings, with the commands that save and quit. Loaded when they are switched on. */
import { Vim, vim } from '@replit/codemirror-vim';

/** @import { EditorView } from '@codemirror/view' */
/** @import { Editor } from './index.js' */

/** @type {WeakMap<EditorView, Editor>} */
const editors = new WeakMap();
/** @param {{cm6: EditorView}} adapter */
const findEditor = (adapter) => editors.get(adapter.cm6);
/** @param {{cm6: EditorView}} adapter */
const saveAndClose = (adapter) => void findEditor(adapter)?.saveAndClose();

Vim.defineEx('write', 'w', (adapter) => void findEditor(adapter)?.save());
Vim.defineEx('wq', 'wq', saveAndClose);
Vim.defineEx('xit', 'x', saveAndClose);
Vim.defineEx('quit', 'q', (adapter, { argString }) =>
  findEditor(adapter)?.close({ force: argString?.trim() === '!' }),
);
Vim.map('ZZ', ':x<CR>', 'normal');

/**
 * @param {EditorView} view
 * @param {Editor} editor
 */
export function keys(view, editor) {
  editors.set(view, editor);
  return vim({ status: true });
}
