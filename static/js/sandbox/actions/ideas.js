/** Carries out the suggestions of panels/ideas.js, and plays what follows to its end. */
import { approach } from '../requests/approach.js';
import { runCommand } from '../requests/commands.js';
import { send } from '../requests/send.js';
import { findCurrentTurningPoint } from '../state/turning_points.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

const APPROACH_SECONDS = 2; // the longest real time from one caption to the next
const READING_TIME = 2500; // milliseconds for which a caption stays

/** @type {Actions} */
export const ideaActions = {
  'idea-off': (page, machine) => play(page, () => setPower(page, 'inject', machine), 'ending'),
  'idea-leader': (page, machine) => play(page, () => setPower(page, 'inject', machine), 'leader_elected'),
  'idea-on': (page, machine) => play(page, () => setPower(page, 'heal', machine), 'node_ready'),
  'idea-visitors': (page, service) => send(page, { do: 'send_visitors', service }),
  'idea-scale'(page, replicas) {
    const command = `kubectl scale deployment web --replicas=${replicas} -n shop`;
    play(page, () => runCommand(page, command), 'shop_complete');
  },
};

/** @type {(page: Page, verb: 'inject' | 'heal', machine: string) => boolean} */
const setPower = (page, verb, machine) => send(page, { do: verb, fault: 'power_off', machine });

/**
 * Send a command, and go from one turning point to the next. With any click or key, the user takes over.
 *
 * @param {Page} page
 * @param {() => unknown} sendCommand
 * @param {string} lastEvent The event of the turning point at which the clock stays.
 */
function play(page, sendCommand, lastEvent) {
  // A running clock could pass the first turning points before the request to stop there arrives.
  if (!send(page, { do: 'pause' })) return;
  sendCommand();
  approach(page, { seconds: APPROACH_SECONDS });

  const playing = new AbortController();
  const { signal } = playing;
  let shownNumber = findCurrentTurningPoint(page)?.number;
  function continueAfterCaption() {
    const point = findCurrentTurningPoint(page);
    if (!point || point.number === shownNumber) return;
    shownNumber = point.number;
    if (point.event === lastEvent) playing.abort();
    setTimeout(() => {
      if (!signal.aborted) approach(page, { seconds: APPROACH_SECONDS });
    }, READING_TIME);
  }
  page.events.on('frame', continueAfterCaption, { signal });
  page.events.on('projection', continueAfterCaption, { signal });
  for (const type of ['pointerdown', 'click', 'keydown'])
    document.addEventListener(type, () => playing.abort(), { capture: true, signal });
}
