/** What the modal dialogs of the stage share. Loaded with the first of them. */
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/**
 * The dialog with the class `name`. It is created at the first call, and then passed to `setUp`.
 *
 * @param {string} name
 * @param {(made: HTMLDialogElement) => void} setUp
 * @returns {HTMLDialogElement}
 */
export function dialogNamed(name, setUp) {
  const found = document.querySelector(`dialog.${name}`);
  if (found) return /** @type {HTMLDialogElement} */ (found);
  const made = document.createElement('dialog');
  made.className = name;
  made.setAttribute('aria-labelledby', `${name}-title`);
  made.addEventListener('click', (event) => {
    const on = /** @type {Element} */ (event.target);
    // `made` is the target of a click on the backdrop.
    if (on === made || on.closest('[data-close]')) made.close();
  });
  setUp(made);
  document.body.append(made);
  return made;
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
