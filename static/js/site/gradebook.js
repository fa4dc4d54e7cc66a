/**
 * Marks the selected cell of the gradebook, and scrolls to its details if they are below the table. htmx
 * loads the details.
 */

document.body.addEventListener('htmx:afterSwap', (event) => {
  const cell = /** @type {HTMLElement} */ (/** @type {any} */ (event).detail.requestConfig?.elt);
  if (!cell?.matches('a.grade')) return;
  for (const other of document.querySelectorAll('a.grade[aria-current]'))
    other.removeAttribute('aria-current');
  cell.setAttribute('aria-current', 'true');
  history.replaceState(null, '', cell.getAttribute('href') ?? '');
  const side = document.getElementById('made-of');
  if (!side || !matchMedia('(max-width: 1023px)').matches) return;
  side.focus({ preventScroll: true });
  side.scrollIntoView({ block: 'start' });
});
