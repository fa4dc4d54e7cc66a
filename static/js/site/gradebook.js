/**
 * Loads the details of the selected cell of the gradebook, and moves the focus with the arrow keys.
 * One listener serves all cells, because there are thousands.
 */

export {};

const table = /** @type {HTMLTableElement | null} */ (document.querySelector('table.grades'));
/** @type {Record<string, number[]>} */
const MOVES = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };

const getSelectedCell = () =>
  /** @type {HTMLElement | null} */ (document.querySelector('a.grade[aria-current]'));

/** @param {Event} event */
const findTargetCell = (event) => /** @type {Element} */ (event.target).closest('a.grade');

/** Scrolls to the selected cell, and to its details if they are below the table. */
function revealSelectedGrade() {
  getSelectedCell()?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  const details = document.getElementById('made-of');
  if (!details || !matchMedia('(max-width: 1023px)').matches) return;
  details.focus({ preventScroll: true });
  details.scrollIntoView({ block: 'start' });
}

table?.addEventListener('click', (event) => {
  const cell = findTargetCell(event);
  if (!cell || cell.matches('.is-folded') || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  const request = { source: cell, target: '#made-of', swap: 'outerHTML' };
  // It rejects when a later click replaces the request.
  htmx.ajax('GET', cell.getAttribute('href') ?? '', request).catch(() => {});
});

document.body.addEventListener('htmx:afterSwap', (event) => {
  const cell = event.detail.requestConfig?.elt;
  if (!cell?.matches('a.grade')) return;
  getSelectedCell()?.removeAttribute('aria-current');
  cell.setAttribute('aria-current', 'true');
  history.replaceState(null, '', cell.getAttribute('href') ?? '');
  revealSelectedGrade();
});

table?.addEventListener('keydown', (event) => {
  const cell = findTargetCell(event)?.closest('td');
  const row = cell?.closest('tr');
  if (!cell || !row || event.altKey || event.metaKey) return;
  if (event.key === 'Tab' && !event.shiftKey && cell.contains(getSelectedCell())) {
    event.preventDefault();
    document.getElementById('made-of')?.focus();
  } else if (event.key in MOVES) {
    event.preventDefault();
    const [down, right] = MOVES[event.key];
    table.rows[row.rowIndex + down]?.cells[cell.cellIndex + right]?.querySelector('a')?.focus();
  }
});

document.querySelector('.grades-side')?.addEventListener('click', (event) => {
  const link = /** @type {Element} */ (event.target).closest('.made-of-close');
  if (!link) return;
  event.preventDefault();
  history.replaceState(null, '', link.getAttribute('href'));
  document.getElementById('made-of')?.setAttribute('hidden', '');
  getSelectedCell()?.focus();
  getSelectedCell()?.removeAttribute('aria-current');
});

// On a narrow screen, the unfolded week is outside the visible part of the table.
const scroller = document.querySelector('.grades-scroll');
const openSection = /** @type {HTMLElement | null} */ (document.querySelector('.grade-sections .is-open'));
if (scroller && openSection) {
  const stickyWidth = parseFloat(getComputedStyle(scroller).scrollPaddingLeft);
  scroller.scrollLeft = openSection.offsetLeft - stickyWidth;
}

if (getSelectedCell() && !document.querySelector('.notice.error')) revealSelectedGrade();
