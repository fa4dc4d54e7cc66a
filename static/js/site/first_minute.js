/** The first minute of the home page: guess, cut the power, and see how long the shop takes to heal. */
import { stage } from '../sandbox/main.js';
import { formatDuration, keepUnitsWithNumbers } from '../shared/format.js';
import { t } from '../shared/i18n.js';
import { readStored, store } from '../shared/storage.js';
import { render } from '../shared/svg.js';

/** @import { TurningPoint } from '../sandbox/api.js' */

const GUESS_KEY = 'k8sarch-first-guess';
const POWER_CUT = 'inject:power_off:worker-2';

const section = /** @type {HTMLElement | null} */ (document.querySelector('[data-first-minute]'));
stage?.on('turningPoints', paint);
section?.querySelector('[data-guess]')?.addEventListener('submit', (event) => {
  event.preventDefault();
  store(GUESS_KEY, String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('guess') ?? ''));
  stage?.act(POWER_CUT);
  stage?.root.scrollIntoView({ block: 'nearest' }); // on a phone it is above the question
});
section?.querySelector('[data-once-more]')?.addEventListener('click', () => {
  paint([]);
  stage?.act('start-over-yes');
});

/**
 * Show the beat that the history of the cluster has reached.
 *
 * @param {TurningPoint[]} points
 */
function paint(points) {
  if (!section) return;
  const finalPoint = points.find(({ event }) => event === 'shop_complete');
  const hasJustEnded = finalPoint && section.dataset.beat === '3';
  section.dataset.beat = finalPoint ? '4' : points.length ? '3' : '2';
  section.querySelector('[data-noticed]')?.replaceChildren(...points.map(createListItem));
  const answer = section.querySelector('[data-answer]');
  if (answer) answer.textContent = finalPoint ? keepUnitsWithNumbers(formatAnswer(finalPoint.after)) : '';
  const resultBox = section.querySelector('[data-run]');
  if (resultBox && finalPoint) stage?.showResult(resultBox, describeResult(finalPoint));
  else if (resultBox) render(resultBox, []);
  if (hasJustEnded) answer?.parentElement?.scrollIntoView({ block: 'nearest' }); // on a phone it is below the picture
}

/**
 * The guess and the true time.
 *
 * @param {TurningPoint} end
 */
function describeResult({ at, after }) {
  const guess = readStored(GUESS_KEY); // empty if the visitor made none
  return { begun: at - after, at, until: at, after: guess ? Number(guess) : null, later: null };
}

/** @param {TurningPoint} point */
function createListItem({ after, message }) {
  const item = document.createElement('li'),
    time = document.createElement('time');
  time.textContent = formatDuration(after);
  item.append(time, ` ${keepUnitsWithNumbers(message)}`);
  return item;
}

/**
 * "5 min 56 s. You said 30 s."
 *
 * @param {number} duration In microseconds.
 */
function formatAnswer(duration) {
  const guess = /** @type {HTMLInputElement | null} */ (
    section?.querySelector(`[name="guess"][value="${readStored(GUESS_KEY)}"]`)
  );
  const actualTime = `${formatDuration(duration)}.`;
  return guess
    ? `${actualTime} ${t('You said {guess}.', { guess: guess.nextElementSibling?.textContent })}`
    : actualTime;
}
