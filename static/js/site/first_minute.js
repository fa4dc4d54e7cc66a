/** The first minute of the home page: guess, cut the power, and see how long the shop takes to heal. */
import { readStored, store } from '../sandbox/state/storage.js';
import { resultLine } from '../sandbox/panels/result.js';
import { render } from '../sandbox/stage/svg.js';
import { clock, inMinutes, withWholeQuantities } from '../sandbox/stage/tag.js';
import { t } from '../sandbox/i18n.js';

/** @import { TurningPoint } from '../sandbox/state/turning_points.js' */

const GUESS = 'k8sarch-first-guess';
const CUT = 'inject:power_off:worker-2';

const place = /** @type {HTMLElement | null} */ (document.querySelector('[data-first-minute]'));
const root = document.querySelector('[data-stage]');

const act = (words) => root?.dispatchEvent(new CustomEvent('sandbox:act', { detail: words }));

document.addEventListener('sandbox:turning-points', (event) =>
  paint(/** @type {CustomEvent} */ (event).detail),
);
place?.querySelector('[data-guess]')?.addEventListener('submit', (event) => {
  event.preventDefault();
  store(GUESS, String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('guess') ?? ''));
  act(CUT);
  root?.scrollIntoView({ block: 'nearest' }); // on a phone it is above the question
});
place?.querySelector('[data-once-more]')?.addEventListener('click', () => {
  paint([]);
  act('start-over-yes');
});

/**
 * Show the beat that the history of the cluster has reached.
 *
 * @param {TurningPoint[]} points
 */
function paint(points) {
  if (!place) return;
  const end = points.find(({ event }) => event === 'shop_complete');
  const isNews = end && place.dataset.beat === '3';
  place.dataset.beat = end ? '4' : points.length ? '3' : '2';
  place.querySelector('[data-noticed]')?.replaceChildren(...points.map(entry));
  const answer = place.querySelector('[data-answer]');
  if (answer) answer.textContent = end ? withWholeQuantities(answerText(end.after / 1e6)) : '';
  const run = place.querySelector('[data-run]');
  if (run) render(run, end ? [runLine(end, run.clientWidth)] : []);
  if (isNews) answer?.parentElement?.scrollIntoView({ block: 'nearest' }); // on a phone it is below the picture
}

/**
 * The guess and the true time on one line.
 *
 * @param {TurningPoint} end
 * @param {number} width
 */
function runLine({ at, after }, width) {
  const shown = { projection: null };
  root?.dispatchEvent(new CustomEvent('sandbox:where', { detail: shown }));
  const guess = readStored(GUESS); // empty if the visitor made none
  return resultLine(
    shown.projection,
    { begun: at - after, at, until: at, after: guess ? Number(guess) : null, later: null },
    width,
  );
}

/** @param {TurningPoint} point */
function entry({ after, message }) {
  const item = document.createElement('li'),
    time = document.createElement('time');
  time.textContent = clock(after);
  item.append(time, ` ${withWholeQuantities(message)}`);
  return item;
}

/**
 * "5 min 56 s. You said 30 s."
 *
 * @param {number} seconds
 */
function answerText(seconds) {
  const guess = /** @type {HTMLInputElement | null} */ (
    place?.querySelector(`[name="guess"][value="${readStored(GUESS)}"]`)
  );
  const truth = `${inMinutes(seconds)}.`;
  return guess
    ? `${truth} ${t('You said {guess}.', { guess: guess.nextElementSibling?.textContent })}`
    : truth;
}
