/** Actions of the panel and its tabs. */
import { t } from '../i18n.js';
import { showToast } from '../panels/notices.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const drawerActions = {
  tab(page, name, terminal) {
    const isOpen = page.drawer.tab === name && !terminal;
    if (terminal) page.terminal.current = Number(terminal);
    // On a phone, a second tap changes the size of the panel.
    if (isOpen && page.isPhone()) page.drawer.size = page.drawer.isLarge ? 'small' : 'large';
    else openTab(page, name);
  },
  drawer({ drawer }, size) {
    drawer.size = size === 'large' ? 'large' : 'small';
  },
  'close-panel': closePanel,
  details: (page) => (page.drawer.isOpen ? closePanel(page) : openTab(page, 'because')),
  'unfold-timers'(page) {
    page.timers = { isExpanded: !page.timers.isExpanded, routine: null, requestedAt: 0, at: -1 };
  },
  'read-before'({ drawer }, number) {
    drawer.record = { ...drawer.record, before: Number(number), answer: null, requestedAt: 0 };
  },
  async 'copy-yaml'(page) {
    const view = page.drawer.record.answer?.view;
    try {
      await navigator.clipboard.writeText(view && 'text' in view ? view.text : ''); // missing on plain HTTP
      showToast(page, t('Copied.'));
    } catch {
      showToast(page, t('This browser does not let the page copy. Select the text and copy it.'));
    }
  },
};

/**
 * @param {Page} page
 * @param {string} name
 * @param {{takesFocus?: boolean}} [options] For the terminal and the editor.
 */
export function openTab(page, name, { takesFocus = true } = {}) {
  const isForTyping = name === 'kubectl' || name === 'editor';
  const menu = page.part('tabs').querySelector('details[open]');
  menu?.removeAttribute('open');
  menu?.querySelector('summary')?.focus();
  page.drawer.tab = name;
  page.drawer.wantsFocus = isForTyping && takesFocus;
  if (page.variant === 'lesson' && (page.isPhone() ? isForTyping : name === 'editor')) page.drawer.grow();
  else if (page.isPhone() && isForTyping) page.drawer.size = 'large';
  page.redraw();
}

/**
 * Close the panel of a lesson. The focus goes to the button that opens it.
 *
 * @param {Page} page
 */
export function closePanel(page) {
  const opener = page.part('transport').querySelector('[data-act="terminal"], [data-act="details"]');
  if (page.part('panel').contains(document.activeElement)) /** @type {HTMLElement} */ (opener)?.focus();
  page.drawer.tab = '';
  page.redraw();
}

/**
 * Choose the watcher, the etcd member or the filter that a tab shows.
 *
 * @param {Page} page
 * @param {string} tab
 * @param {string} value
 */
export function chooseInTab(page, tab, value) {
  if (tab === 'watch') page.drawer.watcher = value;
  else if (tab === 'raft') page.drawer.member = value;
  else page.drawer.eventFilter = value;
  page.redraw();
}
