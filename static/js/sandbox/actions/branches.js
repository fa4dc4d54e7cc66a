/** Actions that switch, delete and compare branches. */
import { t } from '../i18n.js';
import { showToast } from '../panels/notices.js';
import { send } from './send.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const branchActions = {
  branch: (page, branch) => send(page, { do: 'branch', branch }),
  'drop-branch': (page, branch) => send(page, { do: 'drop_branch', branch }),
  compare,
  only: showOnly,
  'side-by-side'({ branches }) {
    branches.isSideBySide = true;
  },
};

/**
 * Start comparing, show both branches again, or stop.
 *
 * @param {Page} page
 * @param {string} [letter] By default the parent, or else the newest branch.
 */
function compare(page, letter) {
  const { branches } = page;
  if (branches.compared && !letter) {
    if (branches.isSideBySide) send(page, { do: 'compare', with: null });
    branches.isSideBySide = true;
    return;
  }
  const parent = branches.find(branches.current)?.parent;
  const others = branches.all.filter((branch) => branch.letter !== branches.current);
  const chosen = letter ?? (others.find((branch) => branch.letter === parent) ?? others.at(-1))?.letter;
  if (!chosen)
    return showToast(
      page,
      t('There is only one branch. Go back in time and do something there to create another one.'),
    );
  branches.isSideBySide = true;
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
