/** A question of an exam. It has the controls of a lesson, and saves each change of the answer at once. */
import { closestToTarget, requireElement } from '../shared/dom.js';
import { t } from '../shared/i18n.js';
import './cards.js';
import { Player } from '../sandbox/player.js';
import { fillInPick, readPicks } from './picks.js';
import { listenForScales, paintScale } from './prediction.js';

// In milliseconds.
const RETRY_AFTER = 2000;
const TIMEOUT = 10_000;

const form = /** @type {HTMLFormElement} */ (requireElement('#exam-answer'));
const status = requireElement('[data-save-status]');
let hasUnsentChange = false;
/** Resolves when the server has the latest answer. Null while there is nothing to send. */
let saving = /** @type {Promise<void> | null} */ (null);

function save() {
  if (!form.checkValidity()) return;
  hasUnsentChange = true;
  saving ??= sendChanges().finally(() => (saving = null));
}

/** One request at a time, so that an older answer cannot overtake a newer one. */
async function sendChanges() {
  showStatus(t('Saving …'));
  while (hasUnsentChange) {
    hasUnsentChange = false;
    const response = await fetch(form.action, {
      method: 'POST',
      body: new FormData(form),
      headers: { Accept: 'text/plain' },
      signal: AbortSignal.timeout(TIMEOUT),
    }).catch(() => null);
    if (response?.status === 204) continue;
    if (response?.status === 409) return showStatus(await response.text(), { isError: true });
    if (response && [400, 403, 404].includes(response.status))
      return showStatus(t('Not saved. Reload the page, and answer again.'), { isError: true });
    hasUnsentChange = true;
    showStatus(t('Not saved yet, because the server does not answer. Trying again …'), { isError: true });
    await new Promise((resolve) => setTimeout(resolve, RETRY_AFTER));
  }
  showStatus(t('Saved. You can change it until the exam ends.'));
  requireElement('.exam-numbers [aria-current]').classList.add('is-answered');
}

/**
 * @param {string} text
 * @param {{isError?: boolean}} [options]
 */
function showStatus(text, { isError = false } = {}) {
  status.textContent = text;
  status.className = isError ? 'error' : 'quiet';
}

/** @param {HTMLElement} root */
function setUpPicture(root) {
  const player = new Player(root);
  const drawPicks = () => player.draw({ picks: readPicks(form), isAsked: true });
  const load = async () => {
    if (!(await player.load(root.dataset.recording ?? ''))) return;
    drawPicks();
    player.play(player.steps[0].frames, () => 0);
  };
  player.part('retry').addEventListener('click', load);
  form.addEventListener('change', drawPicks);
  // A recording ignores the pointer, except here. The form has the same choices for keys and screen readers.
  const pictureBox = requireElement('[inert]', root);
  pictureBox.inert = false;
  pictureBox.ariaHidden = 'true';
  pictureBox.addEventListener('click', (event) => {
    const { see = '', aliases = '' } = closestToTarget(event, '[data-see]')?.dataset ?? {};
    const references = [see.replace(/^nodes\//, 'machines/'), ...aliases.split(' ')];
    const shape = references.find((reference) => readPicks(form)?.among.includes(reference));
    if (!shape) return;
    fillInPick(form, shape);
    drawPicks();
    save();
  });
  load();
}

listenForScales();
const scale = form.querySelector('[data-scale] input');
if (scale instanceof HTMLInputElement) {
  paintScale(scale);
  // A click on the thumb chooses its number, but fires no change.
  document.addEventListener('pointerup', ({ target }) => target === scale && save());
}
const playerRoot = document.querySelector('.player');
if (playerRoot instanceof HTMLElement) setUpPicture(playerRoot);

for (const name of ['change', 'cards-arranged']) form.addEventListener(name, save);
form.addEventListener('submit', (event) => {
  event.preventDefault();
  save();
});
document.addEventListener('click', async (event) => {
  const link = closestToTarget(event, 'a[href]');
  if (!saving || !(link instanceof HTMLAnchorElement)) return;
  event.preventDefault();
  await saving;
  location.assign(link.href);
});
addEventListener('beforeunload', (event) => saving && event.preventDefault());
