/** Names the process that has the cluster now. Loaded only on a site with several processes. */
import { stage } from '../sandbox/main.js';

stage?.on('projection', ({ server }) => {
  if (!server) return;
  for (const label of document.querySelectorAll('[data-server]')) label.textContent = server;
});
