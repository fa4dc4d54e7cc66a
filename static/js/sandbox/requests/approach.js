/** Requests that run the clock to the next turning point, alone or after a command. */
import { prefersReducedMotion } from '../../shared/motion.js';
import { findCurrentTurningPoint } from '../state/turning_points.js';
import { send, sendAndExpect, trySend } from './send.js';

/** @import { Request } from '../../shared/protocol.js' */
/** @import { Page } from '../state/page.js' */

const APPROACH_SECONDS = 4; // the longest real time to the next turning point

/**
 * Run to the next turning point. With reduced motion, time jumps there.
 *
 * @param {Page} page
 */
export function approach(page, { slower = false, seconds = APPROACH_SECONDS } = {}) {
  send(page, {
    do: 'approach',
    seconds: prefersReducedMotion() && !slower ? 0 : seconds,
    slower,
  });
}

/**
 * Run to the next turning point, unless such a request is on its way. The server may reach one turning point
 * before it reads the second click, and would then skip it.
 *
 * @param {Page} page
 */
export function approachOnce(page) {
  const { playback } = page;
  if (playback.isApproachRequested) return;
  const seconds = prefersReducedMotion() ? 0 : APPROACH_SECONDS;
  const onAnswer = () => {
    playback.isApproachRequested = false;
  };
  playback.isApproachRequested = sendAndExpect(page, { do: 'approach', seconds }, onAnswer, send);
}

/**
 * Whether the clock waits to be continued: at a turning point, or paused in a lesson that is under way.
 *
 * @param {Page} page
 */
export const mayContinue = (page) =>
  page.mayTravel &&
  (findCurrentTurningPoint(page) !== null ||
    (page.variant === 'lesson' && page.playback.playhead.paused && page.firstCommandAt !== null));

/**
 * Send a command that changes the cluster. In lessons and on the home page, the clock then runs to the next
 * turning point. In an exercise it runs in real time.
 *
 * @param {Page} page
 * @param {Extract<Request, {approach?: unknown}>} request
 * @param {typeof send} sendRequest
 * @returns {boolean} Whether it was sent.
 */
export function sendAndApproach(page, request, sendRequest = send) {
  if (approachesAfterCommands(page))
    return sendRequest(page, { ...request, approach: prefersReducedMotion() ? 0 : APPROACH_SECONDS });
  const isSent = sendRequest(page, request);
  if (isSent && page.root.dataset.realTime && page.mayTravel) trySend(page, { do: 'play' });
  return isSent;
}

/** @param {Page} page */
export const approachesAfterCommands = (page) =>
  page.variant !== 'full' && page.mayTravel && !page.root.dataset.realTime;
