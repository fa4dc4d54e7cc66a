/** Vim key bindings, with the commands that save and quit. Loaded when they are switched on. */
import { Vim, vim } from '@replit/codemirror-vim';

/** @import { EditorView } from '@codemirror/view' */
/** @import { Editor } from './index.js' */

/** @type {WeakMap<EditorView, Editor>} */
const editors = new WeakMap();
const editorOf = (cm) => editors.get(cm.cm6);
const saveAndClose = (cm) => void editorOf(cm)?.saveAndClose();

Vim.defineEx('write', 'w', (cm) => void editorOf(cm)?.save());
Vim.defineEx('wq', 'wq', saveAndClose);
Vim.defineEx('xit', 'x', saveAndClose);
Vim.defineEx('quit', 'q', (cm, { argString }) => editorOf(cm)?.close(argString?.trim() === '!'));
Vim.map('ZZ', ':x<CR>', 'normal');

/**
 * @param {EditorView} view
 * @param {Editor} editor
 */
export function keys(view, editor) {
  editors.set(view, editor);
  return vim({ status: true });
}
