/** A link to an instant of the user's own cluster, with a thing selected: ?at=MICROSECONDS&of=REFERENCE&branch=LETTER. */

/** @typedef {{at: number, of: string, branch: string}} Arrival */

/** The target in an address, or null. @param {string} search @returns {Arrival | null} */
export function parseDeepLink(search) {
  const asked = new URLSearchParams(search);
  if (!/^\d{1,15}$/.test(asked.get('at') ?? '')) return null;
  return {
    at: Number(asked.get('at')),
    of: (asked.get('of') ?? '').slice(0, 300),
    branch: (asked.get('branch') ?? '').slice(0, 1),
  };
}

/** Go to the target when the first projection arrives. Selects the thing at once and again after the jump, and removes the query from the
 * address, so that a reload does not jump again.
 * @param {import('../state/page.js').Page} page @param {Arrival} arrival @param {(reference: string) => void} select */
export function followDeepLink(page, arrival, select) {
  const selectTarget = () => arrival.of && select(arrival.of);
  page.root.addEventListener(
    'sandbox:projection',
    () => {
      if (arrival.branch && arrival.branch !== page.branch)
        page.send({ do: 'branch', branch: arrival.branch });
      page.send({ do: 'go', at: arrival.at });
      selectTarget();
      page.root.addEventListener('sandbox:projection', selectTarget, { once: true });
      history.replaceState(history.state, '', location.pathname + location.hash);
    },
    { once: true },
  );
}
