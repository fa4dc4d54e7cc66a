/** Moves the focus between the links in the cells of a table. */

/** @type {Record<string, number[]>} */
const MOVES = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };

/**
 * @param {HTMLElement} parent The table, or an element around it.
 * @param {string} selector Matches the links.
 */
export function moveWithArrowKeys(parent, selector) {
  parent.addEventListener('keydown', (event) => {
    const cell = /** @type {Element} */ (event.target).closest(selector)?.closest('td');
    const row = cell?.closest('tr');
    if (!cell || !row || event.altKey || event.metaKey || !(event.key in MOVES)) return;
    event.preventDefault();
    const [down, right] = MOVES[event.key];
    const rows = row.closest('table')?.rows;
    rows?.[row.rowIndex + down]?.cells[cell.cellIndex + right]?.querySelector('a')?.focus();
  });
}
