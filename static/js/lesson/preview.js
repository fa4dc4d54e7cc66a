/** For authors: reloads the page when a file of the course is saved, and shows what is wrong with its file. See courses/preview.py. */
const ASKS_EVERY = 500; // ms

const place = /** @type {HTMLElement} */ (document.querySelector('[data-preview]'));

async function look() {
  try {
    const { version, error } = await (await fetch(place.dataset.preview)).json();
    if (String(version) !== place.dataset.version) location.reload();
    place.hidden = !error;
    place.querySelector('[data-error]').textContent = error;
  } catch {
    // The server has ended or starts again.
  }
  setTimeout(look, ASKS_EVERY);
}

look();
