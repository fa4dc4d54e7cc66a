/** Adds the shown instant to a comment on the replay of an exam when its form is sent. */
const form = /** @type {HTMLFormElement | null} */ (document.querySelector('[data-replay-comment]'));

form?.addEventListener('submit', () => {
  const clock = /** @type {HTMLElement | null} */ (
    document.querySelector('[data-stage]:not(.loading) [data-clock]')
  );
  const field = form.elements.namedItem('at');
  if (clock?.dataset.at && field instanceof HTMLInputElement) field.value = clock.dataset.at;
});
