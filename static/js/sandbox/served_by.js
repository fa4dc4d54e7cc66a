/** Names the process that has the cluster now. Loaded only on a site with several processes. */
document.addEventListener('sandbox:projection', (event) => {
  const { server } = /** @type {CustomEvent} */ (event).detail;
  if (server) for (const name of document.querySelectorAll('[data-server]')) name.textContent = server;
});
