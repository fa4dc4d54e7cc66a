/** Actions of the Because panel. */
import { findLastChange } from '../projection/projection.js';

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
 * Request the causes of a thing. `unasked` is true when the page refreshes the panel by itself.
 *
 * @param {Page} page
 * @param {string} reference
 */
export function requestCauses(page, reference, { unasked = false } = {}) {
  const { causes } = page;
  if (reference !== causes.of) {
    causes.answer = null;
    causes.openEvidence = 0;
    causes.isExpanded = false;
  }
  causes.consequences = null;
  causes.of = reference;
  causes.requestedAt = performance.now();
  causes.at = page.projection.at;
  causes.change = findLastChange(page.projection, reference);
  page.send({ do: 'why', of: reference, unasked });
  page.redraw();
}

/**
 * Show what a change caused instead of why it happened.
 *
 * @param {Page} page
 * @param {number} number
 */
function showConsequences(page, number) {
  const reference = `change/${number}`;
  const shown = page.causes.consequences;
  page.causes.consequences = { of: reference, answer: shown?.of === reference ? shown.answer : null };
  page.send({ do: 'caused', of: reference });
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
