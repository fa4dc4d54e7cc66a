/**
 * The dialog with the link to a moment. It copies the link if the browser allows it. Loaded when first
 * needed.
 */
import { closestToTarget } from '../../shared/dom.js';
import { t } from '../../shared/i18n.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';
import { dialogHeader, getOrCreateDialog } from './dialog.js';

/** @import { MomentMessage } from '../../shared/protocol.js' */

/** @typedef {{name: string, done: boolean}} CopyResult Which field was to be copied, and whether it was. */

const FRAME = { width: 960, height: 540 }; // initial size of an embedded frame, in px

/** @param {MomentMessage} message */
export async function open(message) {
  const link = new URL(message.url, location.href).href;
  const dialog = getDialog();
  const title = t('A moment of a Kubernetes cluster');
  const embedCode = `<iframe src="${new URL(message.embed, location.href).href}" title="${title}" width="${FRAME.width}" height="${FRAME.height}" style="max-width: 100%; border: 0" loading="lazy"></iframe>`;
  /** @param {CopyResult | null} copyResult */
  const draw = (copyResult) =>
    render(dialog, [
      tag(
        'div',
        null,
        dialogHeader('moment', t('Link to this moment')),
        tag(
          'p',
          null,
          t(
            'Anyone with the link can look at your cluster at this moment and ask why. The link and its tape reveal everything that you typed, and the names, labels, images and sizes of an imported application.',
          ),
        ),
        drawField('link', t('Link'), link, copyResult),
        drawField('frame', t('Code to embed it in a page'), embedCode, copyResult),
        tag('p', { class: 'copied', role: 'status' }, describeCopy(copyResult)),
        tag('p', null, tag('a', { href: message.tape, download: '' }, t('Download the tape as a text file'))),
      ),
    ]);
  dialog.onclick = async (event) => {
    const name = closestToTarget(event, '[data-copy]')?.dataset.copy;
    if (name) draw(await copyField(dialog, name));
  };
  draw(null);
  if (!dialog.open) dialog.showModal();
  draw(await copyField(dialog, 'link'));
}

/** @param {CopyResult | null} copyResult */
function describeCopy(copyResult) {
  if (!copyResult) return '';
  if (!copyResult.done)
    return t('This browser does not let pages copy text. The text is selected: copy it by hand.');
  return copyResult.name === 'link' ? t('The link is copied.') : t('The code is copied.');
}

/**
 * @param {string} name
 * @param {string} label
 * @param {string} value
 * @param {CopyResult | null} copyResult
 */
const drawField = (name, label, value, copyResult) =>
  tag(
    'div',
    { class: 'line' },
    tag('label', { for: `moment-${name}` }, label),
    tag('input', { id: `moment-${name}`, 'data-field': name, readonly: true, value, spellcheck: 'false' }),
    tag(
      'button',
      { type: 'button', class: 'button', 'data-copy': name },
      copyResult?.done && copyResult.name === name ? t('Copied') : t('Copy'),
    ),
  );

/**
 * Copy a field: with the clipboard API on secure connections, or else with execCommand. If both fail, the
 * text stays selected.
 *
 * @param {HTMLDialogElement} dialog
 * @param {string} name
 * @returns {Promise<CopyResult>}
 */
async function copyField(dialog, name) {
  const input = /** @type {HTMLInputElement} */ (dialog.querySelector(`[data-field="${name}"]`));
  try {
    await navigator.clipboard.writeText(input.value); // not available on plain HTTP
    return { name, done: true };
  } catch {
    input.focus();
    input.select();
    return { name, done: document.execCommand('copy') };
  }
}

const getDialog = () =>
  getOrCreateDialog('moment', () => {
    const sheet = document.createElement('link');
    sheet.rel = 'stylesheet';
    sheet.href = document.querySelector('[data-stage]')?.getAttribute('data-moment-sheet') ?? '';
    document.head.append(sheet);
  });
