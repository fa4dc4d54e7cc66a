/** Short messages to the user. */
import { t } from '../../shared/i18n.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';

/** @import { Page } from '../state/page.js' */

const TOAST_SHOWN = 9000; // milliseconds

/**
 * Show a tip or a confirmation; with `isError`, that something has failed.
 *
 * @param {Page} page
 * @param {string} text
 */
export function showToast(page, text, { isError = false } = {}) {
  page.part('toast').classList.toggle('failed', isError);
  page.toastUntil = performance.now() + TOAST_SHOWN;
  page.redraw();
  render(page.part('toast'), [
    tag('span', null, text),
    tag('button', { type: 'button', class: 'link-button', 'data-act': 'close-toast' }, t('Close')),
  ]);
}

/**
 * Have screen readers read a text.
 *
 * @param {Page} page
 * @param {string} text
 */
export function announce(page, text) {
  page.part('narration').textContent = text;
}
