/** Reorders elements with as few moves as possible. */

/**
 * The keys that must move to turn `now` into `wanted`. A longest increasing subsequence stays in place.
 *
 * @param {string[]} now
 * @param {string[]} wanted
 * @returns {Set<string>}
 */
export function keysToMove(now, wanted) {
  const indexOf = new Map(wanted.map((key, index) => [key, index]));
  const remaining = now.filter((key) => indexOf.has(key));
  /** @type {number[]} The place in `remaining` at which the best run of each length ends. */
  const ends = [];
  const before = remaining.map((key, index) => {
    const at = /** @type {number} */ (indexOf.get(key));
    let low = 0,
      high = ends.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (/** @type {number} */ (indexOf.get(remaining[ends[middle]])) < at) low = middle + 1;
      else high = middle;
    }
    ends[low] = index;
    return low > 0 ? ends[low - 1] : -1;
  });
  const stays = new Set();
  for (let index = ends.length ? ends[ends.length - 1] : -1; index >= 0; index = before[index])
    stays.add(remaining[index]);
  return new Set(wanted.filter((key) => !stays.has(key)));
}

/**
 * @param {HTMLElement} list
 * @param {string[]} wanted Ids of children, in order; others stay where they are.
 */
export function arrange(list, wanted) {
  const there = wanted.filter((key) => document.getElementById(key)?.parentElement === list);
  const now = [...list.children].map((child) => child.id).filter((key) => there.includes(key));
  const moving = keysToMove(now, there);
  if (!moving.size) return;
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  let next = null;
  for (const key of [...there].reverse()) {
    const element = /** @type {HTMLElement} */ (document.getElementById(key));
    if (moving.has(key)) list.insertBefore(element, next);
    next = element;
  }
  if (focused && list.contains(focused)) focused.focus({ preventScroll: true });
}
