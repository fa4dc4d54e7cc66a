/**
 * A dialog with the owners of an object, drawn by the server. Clicking a box selects it on the stage. Loaded
 * when first needed.
 */
import { t } from '../../shared/i18n.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';
import { dialogHeader, getOrCreateDialog } from './dialog.js';

const sheet = document.createElement('link');
sheet.rel = 'stylesheet';
sheet.href = document.querySelector('[data-stage]')?.getAttribute('data-graph-sheet') ?? '';
document.head.append(sheet);

/**
 * @param {string} url The URL of the sandbox's page.
 * @param {string} reference
 * @param {(reference: string) => void} select Called when a box is clicked.
 */
export async function open(url, reference, select) {
  const dialog = getDialog(select);
  const graphUrl = `${url}graph/?of=${encodeURIComponent(reference)}`;
  draw(dialog, t('Owners'), t('Loading…'), '');
  if (!dialog.open) dialog.showModal();
  try {
    const response = await fetch(graphUrl);
    const text = await response.text();
    if (!response.ok) return draw(dialog, t('Owners'), text, '');
    const drawing = new DOMParser().parseFromString(text, 'image/svg+xml').documentElement;
    const [, , width] = (drawing.getAttribute('viewBox') ?? '').split(' ');
    drawing.setAttribute('width', width);
    draw(
      dialog,
      readText(drawing, 'title'),
      readText(drawing, 'desc'),
      `${graphUrl}&file=svg`,
      document.importNode(drawing, true),
    );
  } catch {
    draw(
      dialog,
      t('Owners'),
      t('There is no connection, so nothing was drawn. Try again when it is back.'),
      '',
    );
  }
}

/** @type {(drawing: Element, name: string) => string} */
const readText = (drawing, name) => drawing.querySelector(name)?.textContent ?? '';

/** @param {(reference: string) => void} select */
const getDialog = (select) =>
  getOrCreateDialog('graph', (dialog) =>
    dialog.addEventListener('click', (event) => {
      const reference = /** @type {Element} */ (event.target)
        .closest('a[href*="#see="]')
        ?.getAttribute('href')
        ?.split('#see=')[1];
      if (!reference) return;
      event.preventDefault();
      dialog.close();
      select(reference);
    }),
  );

/**
 * @param {HTMLDialogElement} dialog
 * @param {string} title
 * @param {string} message
 * @param {string} downloadUrl
 * @param {Element[]} drawing
 */
function draw(dialog, title, message, downloadUrl, ...drawing) {
  render(dialog, [
    dialogHeader('graph', title),
    tag('p', { key: 'message', role: 'status' }, message),
    tag('div', { key: 'owners', class: 'owners' }),
    downloadUrl !== '' &&
      tag('p', { key: 'file' }, tag('a', { href: downloadUrl, download: '' }, t('Download as SVG'))),
  ]);
  dialog.querySelector('.owners')?.replaceChildren(...drawing);
}
