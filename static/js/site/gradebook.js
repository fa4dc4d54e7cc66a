/**
 * Loads the details of the selected cell of the gradebook, and moves the focus with the arrow keys.
 * One listener serves all cells, because there are thousands.
 */

import { moveWithArrowKeys } from './arrow_keys.js';

const table = /** @type {HTMLTableElement | null} */ (document.querySelector('table.grades'));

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

if (table) moveWithArrowKeys(table, 'a.grade');
table?.addEventListener('keydown', (event) => {
  if (event.key !== 'Tab' || event.shiftKey || event.altKey || event.metaKey) return;
  if (!findTargetCell(event)?.closest('td')?.contains(getSelectedCell())) return;
  event.preventDefault();
  document.getElementById('made-of')?.focus();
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
