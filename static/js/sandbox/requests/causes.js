import { findLastChange } from '../projection/projection.js';
import { sendAndExpect } from './send.js';

/** @import { Page } from '../state/page.js' */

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
  const { requestedAt } = causes;
  const stopLoading = () => {
    if (!causes.answer && causes.requestedAt === requestedAt) causes.clear();
  };
  if (!sendAndExpect(page, { do: 'why', of: reference, unasked }, stopLoading)) stopLoading();
  page.redraw();
}
