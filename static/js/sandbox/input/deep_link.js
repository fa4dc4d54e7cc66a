/** A link to an instant of the user's own cluster: ?at=MICROSECONDS&branch=LETTER. */
import { goTo } from '../requests/go.js';

/** @import { Page } from '../state/page.js' */

/** @typedef {{at: number, branch: string}} DeepLink */

/**
 * The target in a URL, or null.
 *
 * @param {string} search
 * @returns {DeepLink | null}
 */
export function parseDeepLink(search) {
  const query = new URLSearchParams(search);
  if (!/^\d{1,15}$/.test(query.get('at') ?? '')) return null;
  return {
    at: Number(query.get('at')),
    branch: (query.get('branch') ?? '').slice(0, 1),
  };
}

/**
 * Go to the target when the first projection arrives. Removes the query from the URL, so that a reload does not
 * jump again.
 *
 * @param {Page} page
 * @param {DeepLink} link
 */
export function followDeepLink(page, link) {
  const onFirstProjection = () => {
    if (link.branch && link.branch !== page.branches.current)
      page.send({ do: 'branch', branch: link.branch });
    goTo(page, link.at);
    history.replaceState(history.state, '', location.pathname + location.hash);
  };
  page.events.on('projection', onFirstProjection, { once: true });
}
