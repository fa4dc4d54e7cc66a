/** Actions that switch, delete and compare branches. */
import { t } from '../../shared/i18n.js';
import { closeMessages } from '../components/depth.js';
import { showToast } from '../state/toast.js';
import { send } from '../requests/send.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const branchActions = {
  branch: (page, branch) => send(page, { do: 'branch', branch }),
  'drop-branch': (page, branch) => send(page, { do: 'drop_branch', branch }),
  compare,
  only: showOnly,
  'side-by-side': showBoth,
};

/** @param {Page} page */
function showBoth(page) {
  page.branches.isSideBySide = true;
  closeMessages(page); // the view of a component would cover the comparison
}

/**
 * Start comparing, show both branches again, or stop.
 *
 * @param {Page} page
 * @param {string} [letter] By default the parent, or else the newest branch. Empty to stop.
 */
function compare(page, letter) {
  const { branches } = page;
  if (branches.compared && !letter) {
    const stops = letter === '' || (branches.isSideBySide && !page.depths.isOpen);
    return stops ? send(page, { do: 'compare', with: null }) : showBoth(page);
  }
  const parent = branches.find(branches.current)?.parent;
  const others = branches.all.filter((branch) => branch.letter !== branches.current);
  const chosen = letter ?? (others.find((branch) => branch.letter === parent) ?? others.at(-1))?.letter;
  if (!chosen)
    return showToast(
      page,
      t('There is only one branch. Go back in time and do something there to create another one.'),
    );
  showBoth(page);
  send(page, { do: 'compare', with: chosen });
}

/**
 * Show one branch on the whole stage. The comparison continues in the background.
 *
 * @param {Page} page
 * @param {string} letter
 */
export function showOnly(page, letter) {
  page.branches.isSideBySide = false;
  if (letter !== page.branches.current) send(page, { do: 'branch', branch: letter });
}
