/** The second half of a double click sends no form. It would create or send something twice. */

addEventListener('click', (event) => {
  const button = event.target instanceof Element ? event.target.closest('button') : null;
  if (event.detail > 1 && button?.type === 'submit' && button.form?.method === 'post') event.preventDefault();
});
