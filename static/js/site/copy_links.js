// The Copy button beside a link or a command.

import { copy } from './clipboard.js';

for (const link of document.querySelectorAll('.copyable')) {
  const [code, status, button] = link.children;
  button.addEventListener('click', async () => {
    if (await copy(code)) status.textContent = status.getAttribute('data-copied');
  });
}
