/** What the modal dialogs of the stage share. Loaded with the first of them. */
import { closestToTarget } from '../../shared/dom.js';
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';

/**
 * The dialog with the class `name`. It is created at the first call, and then passed to `setUp`.
 *
 * @param {string} name
 * @param {(dialog: HTMLDialogElement) => void} setUp
 * @returns {HTMLDialogElement}
 */
export function getOrCreateDialog(name, setUp) {
  const existing = document.querySelector(`dialog.${name}`);
  if (existing) return /** @type {HTMLDialogElement} */ (existing);
  const dialog = document.createElement('dialog');
  dialog.className = name;
  dialog.setAttribute('aria-labelledby', `${name}-title`);
  dialog.addEventListener('click', (event) => {
    // The dialog itself is the target of a click on the backdrop.
    if (event.target === dialog || closestToTarget(event, '[data-close]')) dialog.close();
  });
  setUp(dialog);
  document.body.append(dialog);
  return dialog;
}

/**
 * The title of the dialog `name`, and its Close button.
 *
 * @param {string} name
 * @param {string} title
 */
export const dialogHeader = (name, title) =>
  tag(
    'header',
    null,
    tag('h2', { id: `${name}-title` }, title),
    tag('button', { type: 'button', class: 'button', 'data-close': '' }, t('Close')),
  );
