/**
 * The dialogs of the console. A button with data-dialog opens the one with that ID, and its other data
 * attributes fill in the fields of the same names.
 */
import { closestToTarget } from '../shared/dom.js';

document.addEventListener('click', (event) => {
  closestToTarget(event, '[data-close]')?.closest('dialog')?.close();
  const { dialog: id = '', ...values } = closestToTarget(event, '[data-dialog]')?.dataset ?? {};
  const dialog = document.getElementById(id);
  const form = dialog?.querySelector('form');
  if (!(dialog instanceof HTMLDialogElement) || !form) return;
  form.reset();
  form.querySelector('.error')?.replaceChildren();
  for (const [name, value] of Object.entries({ to: '', ...values }))
    // a reset keeps hidden fields
    Object.assign(form.elements.namedItem(name) ?? {}, { value });
  if (!dialog.open) dialog.showModal();
});

// A control answers with the reason for a refusal, or with nothing.
document.addEventListener('htmx:afterRequest', (event) => {
  const { successful, target } = /** @type {HtmxRequestEvent} */ (event).detail;
  if (successful && !target.textContent) closestToTarget(event, 'form')?.closest('dialog')?.close();
});
