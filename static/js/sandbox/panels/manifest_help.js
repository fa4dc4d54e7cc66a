/**
 * Asks what can be written at the cursor of the editor, and writes it. Loaded with the first use of the
 * editor.
 */
import { classes, tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Page } from '../state/page.js' */

const PAUSE = 250; // milliseconds without a key until the page asks

const EXAMPLE = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: hello
  namespace: shop
spec:
  replicas: 2
  selector:
    matchLabels: {app: hello}
  template:
    metadata:
      labels: {app: hello}
    spec:
      containers:
        - name: web
          image: nginx
`;

/**
 * What can be written at the cursor, with its help text.
 *
 * @param {{place: string, about: any, fields: any[]}} help
 */
const helpTrees = ({ place, about, fields }) =>
  tag(
    'div',
    { key: 'help', class: 'help', lang: 'en' },
    (place || about) &&
      tag(
        'div',
        null,
        tag('b', null, place),
        about && [' ', tag('code', null, about.type), ` ${about.help}`],
      ),
    tag(
      'ul',
      { 'aria-label': t('Fields that can stand at the cursor') },
      fields.map(({ name, type, help, needed }) =>
        tag(
          'li',
          { key: name },
          tag(
            'button',
            { type: 'button', class: classes(needed && 'needed'), 'data-act': `field:${name}` },
            name,
          ),
          tag('span', { title: help }, ' ', tag('code', null, type), ` ${help}`),
        ),
      ),
    ),
  );

/** @param {Page} page */
export function createManifestHelp(page) {
  let help = /** @type {any} */ (null), // the last answer
    timer = 0,
    asked = '';
  const editor = () =>
    /** @type {HTMLTextAreaElement | null} */ (page.root.querySelector('[data-manifest] textarea'));
  const before = () => editor()?.value.slice(0, editor()?.selectionStart) ?? '';
  /** @param {{name: string}} value */
  const isUnwritten = ({ name }) => !before().endsWith(` ${name}`);

  /** Ask soon, unless the cursor stands where it stood. */
  function ask() {
    clearTimeout(timer);
    timer = window.setTimeout(() => {
      const text =
        before()
          .split(/^---.*$/m)
          .at(-1) ?? '';
      if (!page.terminal.editor || text === asked || document.activeElement !== editor()) return;
      asked = text;
      page.send({ do: 'fields', text });
    }, PAUSE);
  }

  document.addEventListener('selectionchange', ask);
  page.root.addEventListener('sandbox:fields', (event) => {
    help = /** @type {CustomEvent} */ (event).detail;
    // A value that is written already needs no button.
    if (help.is_value) help.fields = help.fields.filter(isUnwritten);
    if (page.terminal.editor)
      page.terminal.editor.help = (help.fields.length > 0 || help.about) && helpTrees(help);
  });

  /**
   * Write one of the fields or values, in place of its beginning.
   *
   * @param {string} name
   */
  function write(name) {
    const area = editor();
    if (!area || !help) return;
    const text = before(),
      begun = text.match(/[^\s:]*$/)?.[0] ?? '',
      column = (text.split('\n').at(-1) ?? '').length - begun.length,
      inner = `:\n${' '.repeat(column + 2)}`;
    const type = help.fields.find((each) => each.name === name)?.type ?? '';
    const end = help.is_value
      ? ''
      : type.startsWith('[]')
        ? `${inner}- `
        : /^(map|[A-Z])/.test(type)
          ? inner
          : ': ';
    area.focus();
    area.setSelectionRange(text.length - begun.length, text.length);
    document.execCommand('insertText', false, name + end); // unlike setRangeText, this can be undone
  }

  ask();
  return { write, example: EXAMPLE };
}
