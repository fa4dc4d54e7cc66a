/** Actions of the panel and its tabs. */
import { focusElement } from '../../shared/dom.js';
import { t } from '../../shared/i18n.js';
import { drawFrame } from '../panels/frame.js';
import { showToast } from '../state/toast.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const drawerActions = {
  tab(page, name, terminal) {
    if (terminal) page.terminal.current = Number(terminal);
    openTab(page, name);
  },
  'close-panel': closePanel,
  /** Show "task", "picture" or "terminal" in a narrow workbench. */
  view(page, name) {
    page.drawer.showsTask = name === 'task';
    if (name === 'terminal') openTab(page, 'kubectl', { takesFocus: false });
    else page.drawer.tab = '';
  },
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
 * Open a tab of the panel. Outside the workbench there is only "because".
 *
 * @param {Page} page
 * @param {string} name
 * @param {{takesFocus?: boolean}} [options] For the terminal and the editor.
 */
export function openTab(page, name, { takesFocus = true } = {}) {
  if (!page.isWorkbench && name !== 'because') return;
  const menu = page.part('tabs').querySelector('details[open]');
  menu?.removeAttribute('open');
  menu?.querySelector('summary')?.focus();
  page.drawer.tab = name;
  page.drawer.showsTask = false;
  page.drawer.wantsFocus = takesFocus && (name === 'kubectl' || name === 'editor');
  page.redraw();
}

/**
 * Close the panel or the card. If it had the focus, the picture gets it.
 *
 * @param {Page} page
 */
export function closePanel(page) {
  const hadFocus = page.part('panel').contains(document.activeElement);
  page.drawer.tab = '';
  drawFrame(page);
  if (hadFocus) focusElement(page.root.querySelector('.stage [data-see][tabindex="0"]'));
  page.redraw();
}
