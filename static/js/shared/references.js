/** References name things: "pods/shop/web-x", "machines/worker-2", "components/cp-1/etcd". */

/**
 * Whether a pattern matches a reference. * matches anything, and a Node matches its machine.
 *
 * @param {string | null | undefined} pattern
 * @param {string} reference
 */
export function matchesReference(pattern, reference) {
  if (!pattern) return false;
  if (pattern.startsWith('nodes/') && reference.startsWith('machines/'))
    return matchesReference(pattern.replace('nodes/', 'machines/'), reference);
  if (!pattern.includes('*')) return pattern === reference;
  const parts = pattern.split('*');
  return (
    reference.startsWith(parts[0]) &&
    reference.endsWith(parts[parts.length - 1]) &&
    parts.every((part) => reference.includes(part))
  );
}

/** Compares names so that worker-2 comes before worker-10. */
export const byName = new Intl.Collator('en', { numeric: true }).compare;
