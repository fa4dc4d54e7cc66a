/** Draws the short message of state/toast.js until its time is over. */
import { t } from '../../shared/i18n.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';

/** @import { Page } from '../state/page.js' */

/**
 * @param {Page} page
 * @param {number} wall
 */
export function drawToast(page, wall) {
  if (page.toast && wall > page.toast.until) page.toast = null;
  const element = page.part('toast');
  element.hidden = !page.toast;
  if (!page.toast) return;
  element.classList.toggle('failed', page.toast.isError);
  render(element, [
    tag('span', null, page.toast.text),
    tag('button', { type: 'button', class: 'link-button', 'data-act': 'close-toast' }, t('Close')),
  ]);
}
