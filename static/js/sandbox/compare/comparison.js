/** State of a comparison: which branch is compared with the current one, and whether both are visible. Loads the drawing code (compare/)
 * and its stylesheet when first needed. */
import { readProjection, applyFrame } from '../state/projection.js';
import { t } from '../i18n.js';

/** @typedef {{letter: string, projection: import('../state/projection.js').Projection}} Beside  the branch that is compared, as it stands at the instant shown */

let drawing = /** @type {typeof import('./index.js') | null} */ (null);
let isLoading = false;
let lostFocus = /** @type {string | null} */ (null); // reference of the thing that had the focus before the stages were replaced

/** @param {import('../state/page.js').Page} page */
export const areBothShown = (page) =>
  page.beside !== null &&
  page.beside.letter !== page.branch &&
  page.isSideBySide &&
  page.depth.level === 'map' &&
  drawing !== null;

/** Start or end a comparison, as the server says. @param {import('../state/page.js').Page} page @param {any} message */
export function receiveCompared(page, message) {
  page.beside = message.branch ? { letter: message.branch, projection: readProjection(message) } : null;
  if (page.beside && !drawing && !isLoading) load(page);
}

/** Apply the changes of the compared branch, which are part of a frame. @param {import('../state/page.js').Page} page @param {any} change */
export function updateCompared(page, change) {
  const before = page.beside;
  if (before && before.letter === change?.branch && change.number >= before.projection.number)
    page.beside = { letter: change.branch, projection: applyFrame(before.projection, change) };
}

/** Handle C and "Side by side": start comparing, show both branches again, or stop.
 * @param {import('../state/page.js').Page} page @param {(action: any) => void} send @param {(message: string) => void} toast @param {string} [letter] */
export function compare(page, send, toast, letter) {
  if (page.beside && !letter)
    return page.isSideBySide ? send({ do: 'compare', with: null }) : void (page.isSideBySide = true);
  const { branch: current, branches } = page;
  const own = branches.find((branch) => branch.letter === current);
  const others = branches.filter((branch) => branch.letter !== current);
  const chosen = letter ?? (others.find((branch) => branch.letter === own?.parent) ?? others.at(-1))?.letter;
  if (chosen) {
    page.isSideBySide = true;
    return send({ do: 'compare', with: chosen });
  }
  return toast(t('There is only one branch. Go back in time and do something there to create another one.'));
}

/** Show one branch on the whole stage. The comparison continues in the background.
 * @param {import('../state/page.js').Page} page @param {(action: any) => void} send @param {string} letter */
export function showOnly(page, send, letter) {
  page.isSideBySide = false;
  if (letter !== page.branch) send({ do: 'branch', branch: letter });
}

/** Load the drawing code and its stylesheet, once. @param {import('../state/page.js').Page} page */
async function load(page) {
  isLoading = true;
  const sheet = document.createElement('link');
  sheet.rel = 'stylesheet';
  sheet.href = page.root.dataset.compareSheet ?? '';
  const styled = new Promise((done) => {
    sheet.onload = sheet.onerror = done;
  });
  document.head.append(sheet);
  [drawing] = await Promise.all([import('./index.js'), styled]);
  page.redraw();
}

/** Draw the comparison if both branches are visible, and the buttons in the header in any case.
 * @param {import('../state/page.js').Page} page @param {number} now @returns {boolean} whether the one stage is covered */
export function drawComparison(page, now) {
  const shows = areBothShown(page);
  if (shows !== page.root.classList.contains('comparing')) {
    const here = document.activeElement;
    lostFocus =
      here?.closest('.stage') && page.root.contains(here)
        ? (here.closest('[data-see]')?.getAttribute('data-see') ?? '')
        : null;
  }
  page.root.classList.toggle('comparing', shows);
  page.part('compare').hidden = page.part('axis').hidden = !shows;
  drawing?.drawHead(page);
  if (shows) drawing?.draw(page, now);
  else if (drawing) drawing.clear(page);
  if (lostFocus !== null) refocus(page, shows);
  if (lostFocus !== null && shows) page.part('compare').focus({ preventScroll: true }); // receives key presses until the thing is drawn
  return shows;
}

/** Focus the same thing on the new stage as soon as it is drawn. */
function refocus(page, areBoth) {
  const ground = areBoth
    ? page.part('compare').querySelector(`[data-branch="${page.branch}"]`)
    : page.part('things');
  const thing =
    ground?.querySelector(`[data-see="${CSS.escape(lostFocus ?? '')}"]`) ??
    ground?.querySelector('[data-see]');
  if (!(thing instanceof SVGElement)) {
    page.redraw();
    return;
  }
  lostFocus = null;
  thing.focus({ preventScroll: true });
}
