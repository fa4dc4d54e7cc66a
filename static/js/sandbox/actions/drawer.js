/** Actions of the drawer and of the panel of timers. */
import { t } from '../i18n.js';
import { showToast } from '../panels/notices.js';
import { focusTerminal, scrollToPrompt } from './terminal.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const drawerActions = {
  tab: toggleTab,
  drawer: ({ root }, size) => root.classList.toggle('raised', size === 'large'),
  details({ drawer }) {
    drawer.showsDetails = !drawer.showsDetails;
  },
  'unfold-timers'(page) {
    page.timers = { isExpanded: !page.timers.isExpanded, routine: null, requestedAt: 0, at: -1 };
  },
  'read-before'({ drawer }, number) {
    drawer.record = { ...drawer.record, before: Number(number), answer: null, requestedAt: 0 };
  },
  async 'copy-yaml'(page) {
    try {
      await navigator.clipboard.writeText(page.drawer.record.answer?.view.text ?? ''); // missing on plain HTTP
      showToast(page, t('Copied.'));
    } catch {
      showToast(page, t('This browser does not let the page copy. Select the text and copy it.'));
    }
  },
};

/**
 * Open or close a tab. On a phone, tabs belong to the sheet, and a second tap enlarges it.
 *
 * @param {Page} page
 * @param {string} name
 */
export function toggleTab(page, name) {
  const { drawer, root } = page;
  page.redraw();
  if (page.isPhone()) {
    if (root.dataset.sheet === name) root.classList.toggle('raised');
    else if (name === 'kubectl') root.classList.add('raised');
    root.dataset.sheet = name;
    if (name === 'kubectl') requestAnimationFrame(() => scrollToPrompt(page));
    return;
  }
  drawer.tab = drawer.tab === name ? '' : name;
  if (drawer.tab === 'kubectl') focusTerminal(page);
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
