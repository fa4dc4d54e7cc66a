/**
 * Add a stylesheet to the page. Resolves when it has loaded or failed.
 *
 * @param {string | undefined} url
 * @returns {Promise<unknown>}
 */
export function loadStylesheet(url) {
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: url ?? '' });
  document.head.append(link);
  return new Promise((resolve) => {
    link.onload = link.onerror = resolve;
  });
}
