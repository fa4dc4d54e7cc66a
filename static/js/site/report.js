/** The table of a failure report: arrow keys, and the selected cell in the address. */

import { moveWithArrowKeys } from './arrow_keys.js';

const matrix = /** @type {HTMLElement} */ (document.querySelector('.matrix'));

moveWithArrowKeys(matrix, 'td a');
matrix.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });

document.body.addEventListener('htmx:afterSwap', (event) => {
  const link = event.detail.requestConfig?.elt;
  if (!link?.matches('a[href^="?cell="]')) return;
  history.replaceState(null, '', link.getAttribute('href'));
  // On a narrow screen, the details are below the table.
  if (link.id.startsWith('cell-') && matchMedia('(max-width: 899px)').matches)
    document.getElementById('detail')?.scrollIntoView();
});
