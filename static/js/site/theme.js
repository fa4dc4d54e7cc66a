/**
 * Applies a chosen light or dark theme to <html> before the first paint, so it is a classic script in the
 * head. Without a choice, the page follows the system.
 */
(() => {
  const NAME = 'k8sarch-theme';
  const root = document.documentElement;

  /** @returns {string | null} "light", "dark", or null when nothing is pinned or storage is closed to us. */
  const pinned = () => {
    try {
      const stored = localStorage.getItem(NAME);
      return stored === 'light' || stored === 'dark' ? stored : null;
    } catch {
      return null;
    }
  };

  /** @param {string} theme */
  const pin = (theme) => {
    root.dataset.theme = theme;
    try {
      localStorage.setItem(NAME, theme);
    } catch {
      // The choice holds for this page only.
    }
  };

  const shown = () =>
    root.dataset.theme ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');

  const paint = () => {
    for (const button of document.querySelectorAll('.theme-switch'))
      button.setAttribute('aria-pressed', String(shown() === 'dark'));
  };

  const first = pinned();
  if (first) root.dataset.theme = first;

  document.addEventListener('DOMContentLoaded', () => {
    for (const part of document.querySelectorAll('.theme-switch')) part.removeAttribute('hidden');
    paint();
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', paint);
    document.addEventListener('click', (event) => {
      if (!(event.target instanceof Element && event.target.closest('.theme-switch'))) return;
      pin(shown() === 'dark' ? 'light' : 'dark');
      paint();
    });
  });
})();
