/** Sends commands and manifests, and enters them in the terminal. */
import { createRequestId } from '../state/answers.js';
import { PROMPT } from '../state/terminal.js';
import { approachesAfterCommands, sendAndApproach } from './approach.js';
import { trySend, unsentText } from './send.js';

/** @import { Page } from '../state/page.js' */
/** @import { Entry } from '../state/terminal.js' */

const ACTION_LENGTH_MAX = 300; // as on the server

/**
 * Run one command.
 *
 * @param {Page} page
 * @param {string} typed
 * @param {Partial<Pick<Entry, 'tab' | 'prompt' | 'shown'>> & {movesClock?: boolean, action?: string}} [options]
 *   How it is shown, whether a lesson goes on to its next turning point if the command can change something,
 *   and what the user did if the page wrote the command.
 */
export function runCommand(page, typed, { movesClock = true, action, ...appearance } = {}) {
  // Phones turn two hyphens into a dash.
  const line = typed
    .replace(/^k(?=\s|$)/, 'kubectl')
    .replace(/^.*/, (first) => first.replace(/(?<=\s)[—–](?=[a-z])/g, '--'));
  const command = line.replace(/(^|\s)(-n|--namespace|--as)(=|\s+)?\S+/g, '').trim();
  const isReadOnly = page.terminal.readOnlyVerbs.some((verb) =>
    new RegExp(`^(kubectl\\s+)?${verb}\\b`).test(command),
  );
  const request = /** @type {const} */ ({
    do: 'kubectl',
    id: createRequestId(),
    line,
    action: action?.slice(0, ACTION_LENGTH_MAX),
  });
  return sendCommand(page, request, { line, ...appearance }, movesClock && !isReadOnly);
}

/**
 * @param {Page} page
 * @param {string} manifest
 */
export function applyManifest(page, manifest) {
  return sendCommand(
    page,
    { do: 'apply', id: createRequestId(), manifest },
    { line: 'kubectl apply -f -' },
    true,
  );
}

/**
 * Send a command, and show it in the terminal. If it cannot be sent, its entry is done and says why.
 *
 * @param {Page} page
 * @param {{do: 'kubectl', id: string, line: string, action?: string} | {do: 'apply', id: string, manifest: string}} request
 *   The keys must be in this order; see the protocol.
 * @param {Pick<Entry, 'line'> & Partial<Entry>} appearance
 * @param {boolean} movesClock
 */
function sendCommand(page, request, appearance, movesClock) {
  const isSent = movesClock ? sendAndApproach(page, request, trySend) : trySend(page, request);
  // A command that fails changes nothing, so the clock then continues as before.
  const onFailure = page.playback.playhead.paused ? 'pause' : 'play';
  page.redraw();
  return page.terminal.add({
    id: request.id,
    tab: page.terminal.current,
    prompt: PROMPT,
    text: isSent ? null : unsentText(page),
    isDone: !isSent,
    since: performance.now(),
    ...(movesClock && approachesAfterCommands(page) && { onFailure }),
    ...appearance,
  });
}
