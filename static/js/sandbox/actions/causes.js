/** Actions of the Because panel. */
import { requestCauses } from '../requests/causes.js';
import { sendAndExpect } from '../requests/send.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const causeActions = {
  back(page) {
    const reference = page.causes.trail.pop();
    if (reference) requestCauses(page, reference);
  },
  evidence({ causes, root }, number) {
    causes.openEvidence = causes.openEvidence === Number(number) ? 0 : Number(number);
    requestAnimationFrame(() =>
      requestAnimationFrame(() =>
        root.querySelector('[data-behind]')?.closest('li')?.scrollIntoView({ block: 'start' }),
      ),
    );
  },
  'all-causes'({ causes }) {
    causes.isExpanded = !causes.isExpanded;
  },
  caused: (page, number) => showConsequences(page, Number(number)),
  chain: toggleConsequences,
};

/**
 * Show what a change caused instead of why it happened.
 *
 * @param {Page} page
 * @param {number} number
 */
function showConsequences(page, number) {
  const reference = `change/${number}`;
  const shown = page.causes.consequences;
  const consequences = { of: reference, answer: shown?.of === reference ? shown.answer : null };
  page.causes.consequences = consequences;
  const stopLoading = () => {
    if (!consequences.answer && page.causes.consequences === consequences) page.causes.consequences = null;
  };
  if (!sendAndExpect(page, { do: 'caused', of: reference }, stopLoading)) stopLoading();
}

/**
 * Switch between the causes of a thing and its consequences.
 *
 * @param {Page} page
 */
export function toggleConsequences(page) {
  const firstLink = page.causes.answer?.links[0];
  if (page.causes.consequences) page.causes.consequences = null;
  else if (firstLink && !page.isStill) showConsequences(page, firstLink.number);
}
