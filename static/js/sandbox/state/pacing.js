/** How often the page is drawn. Animations do not depend on that: the browser runs them by itself. Pure. */
import { countsWholeSeconds } from './playhead.js';

/** @import { Page } from './page.js' */

/** @typedef {'user' | 'frame' | 'clock'} Cause What asks for a drawing. */

const MANY_PODS = 30;
/** In milliseconds. `wholeSeconds` gives one drawing between two frames of a quiet cluster. */
const INTERVAL = { shortest: 40, busy: 100, crowded: 200, realTime: 200, wholeSeconds: 550 };

/**
 * The milliseconds from one drawing to the next. Many pods take long to draw, so only the user gets a quick one.
 *
 * @param {Page} page
 * @param {Cause} cause
 */
export function chooseInterval({ playback: { playhead }, projection, scene }, cause) {
  if (cause === 'clock' && countsWholeSeconds(playhead, scene.name)) return INTERVAL.wholeSeconds;
  const isCrowded = Object.keys(projection.tables.pods ?? {}).length > MANY_PODS;
  if (isCrowded) return cause === 'user' ? INTERVAL.busy : INTERVAL.crowded;
  if (cause !== 'clock') return INTERVAL.shortest;
  return playhead.speed > 1 ? INTERVAL.busy : INTERVAL.realTime;
}
