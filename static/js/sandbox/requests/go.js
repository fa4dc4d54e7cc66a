import { send, sendAndExpect } from './send.js';

/** @import { Page } from '../state/page.js' */

/**
 * Go to an instant. Until the server answers, the page shows that it is on its way there.
 *
 * @param {Page} page
 * @param {number} at
 */
export function goTo(page, at) {
  const { playback } = page;
  const seek = { at };
  const onAnswer = () => {
    if (playback.requestedSeek === seek) playback.requestedSeek = null;
  };
  if (sendAndExpect(page, { do: 'go', at }, onAnswer, send)) playback.requestedSeek = seek;
  page.redraw();
}
