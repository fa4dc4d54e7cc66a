/**
 * `vi FILE` and `kubectl edit`. The editor runs in the page, and reads and writes with ordinary commands.
 */
import { t } from '../../shared/i18n.js';
import { describeEdit } from './edits.js';
import { hereDocument } from './syntax.js';

/** @import { Document } from '../editor/index.js' */
/** @import { Session } from './session.js' */

/**
 * @param {Session} session
 * @param {string} line As it was typed.
 * @param {string} program
 * @param {string} file As a word of the shell.
 */
export async function editFile(session, line, program, file) {
  const print = session.echo(line);
  // The end marker distinguishes the text from an error, and preserves its final newline.
  const output = await session.query(`if [ -e ${file} ]; then cat ${file}; fi && echo EOF`, `typed: ${line}`);
  if (!output.endsWith('EOF')) return print(output.replace(/^cat:/, `${program}:`));
  let stored = output.slice(0, -'EOF'.length);
  await edit(session, {
    name: file,
    text: stored,
    isManifest: /\.ya?ml['"]?$/.test(file) && !/^apiVersion: \S*(config|kubeadm)\.k8s\.io/m.test(output),
    keys: program.startsWith('vi') ? 'vim' : program === 'nano' ? 'nano' : undefined,
    async save(text) {
      const action = describeEdit(stored, text, file);
      const error = await session.query(`cat > ${file} ${hereDocument(text)}`, action, {
        movesClock: session.isOnMachine,
      });
      if (!error) stored = text;
      return { isSaved: !error, message: error || t('Saved.') };
    },
  });
}

/**
 * Simplified: kubectl sends a patch with the differences. This replaces the object, so it also undoes what
 * others changed while the editor was open.
 *
 * @param {Session} session
 * @param {string} line As it was typed.
 * @param {string} get The same line with the verb `get`.
 */
export async function editObject(session, line, get) {
  const print = session.echo(line);
  const output = await session.query(`${get} -o yaml`, `typed: ${line}`);
  if (!output.startsWith('apiVersion:')) return print(output);
  const identity = line.match(/\s--(as|as-group|token|context|user)[= ]\S+/g)?.join('') ?? '';
  let stored = `${output}\n`;
  let result = 'Edit cancelled, no changes made.';
  await edit(session, {
    name: line,
    text: stored,
    start: Math.max(stored.search(/^spec:/m), 0),
    isManifest: true,
    async save(text) {
      if (text === stored) return { isSaved: true, message: '' };
      // With its old version, the object would be refused after each change of its status.
      const manifest = text.replace(/^ {2,4}resourceVersion: "\d+"\n/gm, '');
      const command = `kubectl replace${identity} -f - ${hereDocument(manifest)}`;
      const answer = await session.query(command, describeEdit(stored, text), { movesClock: true });
      if (!answer.endsWith(' replaced')) return { isSaved: false, message: answer };
      [stored, result] = [text, answer.replace(/ replaced$/gm, ' edited')];
      return { isSaved: true, message: result };
    },
  });
  print(result);
}

/**
 * Show the editor in the place of the terminal. Resolves when it is closed.
 *
 * @param {Session} session
 * @param {Document} document
 */
async function edit(session, document) {
  const { page } = session;
  const show = (/** @type {Document | null} */ shown) => {
    session.document = shown;
    page.drawer.wantsFocus =
      page.root.querySelector('.side')?.contains(window.document.activeElement) ?? false;
    page.redraw();
  };
  await new Promise((resolve) => show({ ...document, close: () => resolve(null) }));
  show(null);
}
