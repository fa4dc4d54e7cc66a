/** Actions that control the clock and move in time. */
import { formatNumber, t } from '../../shared/i18n.js';
import { showToast } from '../state/toast.js';
import { approach, approachOnce } from '../requests/approach.js';
import { goTo } from '../requests/go.js';
import { send } from '../requests/send.js';
import { findCurrentTurningPoint, listTurningPoints } from '../state/turning_points.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

const REPLAY_FROM = 1.5e6; // microseconds before a turning point
const CONFIRM_WITHIN = 4000; // milliseconds for which "Start over" waits for its second click

/** @type {Actions} */
export const playbackActions = {
  play: (page) => send(page, { do: 'play' }),
  pause: (page) => send(page, { do: 'pause' }),
  live: (page) => send(page, { do: 'live' }),
  speed(page, speed) {
    if (send(page, { do: 'pace', speed: Number(speed) }) && page.playback.playhead.paused)
      showToast(
        page,
        t('The clock runs at {speed}× when you resume.', { speed: formatNumber(Number(speed)) }),
      );
  },
  go(page, at) {
    const isAlreadyShown = page.playback.playhead.paused && page.projection.at === Number(at);
    if (isAlreadyShown) showToast(page, t('The picture already shows this instant.'));
    else goTo(page, Number(at));
  },
  until: (page, what) => send(page, { do: 'run_until', what }),
  'timer-end': (page, due) => send(page, { do: 'run_until', what: 'instant', at: Number(due) }),
  step(page, what, direction) {
    const back = direction === 'back';
    if (what === 'cause') stepToCause(page, back);
    else send(page, { do: 'step', what: 'event', back });
  },
  next: approachOnce,
  again(page) {
    goTo(page, Math.max(page.projection.at - REPLAY_FROM, 0));
    approach(page, { slower: true });
  },
  previous(page) {
    const now = findCurrentTurningPoint(page)?.at ?? page.projection.at;
    const point = listTurningPoints(page.projection).findLast(({ at }) => at < now);
    if (point) goTo(page, point.at);
    else send(page, { do: 'step', what: 'event', back: true });
  },
  'hide-difference'(page) {
    page.playback.isDifferenceSeen = true;
  },
  'close-ending'(page) {
    page.playback.endingCard = 'closed';
    if (page.part('ending').contains(document.activeElement)) page.root.focus({ preventScroll: true });
  },
  axis({ timeline }, range) {
    timeline.showsAll = range === 'whole';
    timeline.span = null;
  },
  'start-over'({ playback }) {
    playback.confirmUntil = performance.now() + CONFIRM_WITHIN;
  },
  'start-over-yes'(page) {
    page.playback.confirmUntil = 0;
    send(page, { do: 'start_over' });
  },
};

/**
 * Go to the previous or next link of the open chain. Without one, the server chooses.
 *
 * @param {Page} page
 * @param {boolean} back
 */
function stepToCause(page, back) {
  const now = page.playback.seekTarget ?? page.projection.at;
  const instants = (page.causes.answer?.links ?? [])
    .map((link) => link.at)
    .filter((at) => (back ? at < now : at > now));
  if (instants.length) goTo(page, back ? Math.max(...instants) : Math.min(...instants));
  else send(page, { do: 'step', what: 'cause', back });
}
