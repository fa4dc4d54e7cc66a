/**
 * Shows the result of the run: on the stage in place of counter and timeline, or in the story where the stage
 * is only a strip.
 */
import { requireElement } from '../sandbox/dom.js';
import { drawResultLine } from '../sandbox/panels/result.js';
import { render } from '../sandbox/stage/svg.js';

/** @import { Stage } from '../sandbox/api.js' */

const LONG_HEADLINE = 34; // characters of a headline that needs smaller letters

/**
 * Draw the result into the story or onto the stage, and hide it there while the stage shows the past.
 *
 * @param {Stage} stage
 * @param {HTMLElement | null} storyBox For the line in the story; it carries the result as JSON.
 * @param {{isInStory: boolean}} options
 */
export function paintResult({ root, isPast, projection }, storyBox, { isInStory }) {
  const headline = requireElement('[data-part="result"]', root);
  const line = requireElement('[data-part="result-line"]', root);
  const target = isInStory ? storyBox : line;
  const width = isInStory
    ? (storyBox?.clientWidth ?? 0)
    : line.clientWidth || requireElement('.timeline', root).clientWidth;
  const tree =
    storyBox && !isPast && width > 0
      ? drawResultLine(projection, JSON.parse(storyBox.dataset.result ?? ''), width)
      : null;
  if (target && tree) render(target, [tree]);
  const isOnStage = !isInStory && tree !== null;
  root.classList.toggle('has-result', isOnStage);
  headline.hidden = line.hidden = !isOnStage;
  const storyHeadline = storyBox?.closest('.score')?.querySelector('.headline');
  if (!isOnStage || !storyHeadline) return;
  headline.replaceChildren(storyHeadline.cloneNode(true));
  headline.classList.toggle(
    'is-long',
    (storyHeadline.textContent ?? '').trim().replace(/\s+/g, ' ').length > LONG_HEADLINE,
  );
}
