/**
 * Shows the result of the run: on the stage in place of counter and timeline, or in the story where the stage
 * is only a strip.
 */
import { resultLine } from '../sandbox/panels/result.js';
import { render } from '../sandbox/stage/svg.js';

const LONG = 34; // characters of a headline that needs smaller letters

/**
 * Draw the result into the story or onto the stage, and hide it there while the stage shows the past.
 *
 * @param {HTMLElement} root The stage.
 * @param {HTMLElement | null} place For the line in the story; it carries the result as JSON.
 * @param {boolean} isInStory
 */
export function paintResult(root, place, isInStory) {
  const [headline, line] = ['result', 'result-line'].map(
    (name) => /** @type {HTMLElement} */ (root.querySelector(`[data-part="${name}"]`)),
  );
  const shown = /** @type {any} */ ({});
  root.dispatchEvent(new CustomEvent('sandbox:where', { detail: shown }));
  const target = isInStory ? place : line;
  const width = isInStory
    ? (place?.clientWidth ?? 0)
    : line.clientWidth || root.querySelector('.timeline').clientWidth;
  const drawn =
    place && !shown.past && width > 0
      ? resultLine(shown.projection, JSON.parse(place.dataset.result ?? ''), width)
      : null;
  if (target && drawn) render(target, [drawn]);
  const isOnStage = !isInStory && drawn !== null;
  root.classList.toggle('has-result', isOnStage);
  headline.hidden = line.hidden = !isOnStage;
  const source = place?.closest('.score')?.querySelector('.headline');
  if (!isOnStage || !source) return;
  headline.replaceChildren(source.cloneNode(true));
  headline.classList.toggle('is-long', (source.textContent ?? '').trim().replace(/\s+/g, ' ').length > LONG);
}
