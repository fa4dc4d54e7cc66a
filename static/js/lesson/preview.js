/**
 * For authors: reloads the page when a file of the course is saved, and shows what is wrong with its file.
 * See courses/preview.py.
 */
import { requireElement } from '../shared/dom.js';

const POLL_PERIOD = 500; // ms

const notice = requireElement('[data-preview]');

async function poll() {
  try {
    const { version, error } = await (await fetch(notice.dataset.preview ?? '')).json();
    if (String(version) !== notice.dataset.version) location.reload();
    notice.hidden = !error;
    requireElement('[data-error]', notice).textContent = error;
  } catch {
    // The server has ended or starts again.
  }
  setTimeout(poll, POLL_PERIOD);
}

poll();
