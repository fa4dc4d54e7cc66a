/** A design challenge: its buttons for machines, and showing the result when a test has ended. */
import { closestToTarget } from '../sandbox/dom.js';
import { stage } from '../sandbox/main.js';

let wasRunning = false;

document.addEventListener('click', (event) => {
  const zone = closestToTarget(event, '[data-add-worker]')?.dataset.addWorker;
  if (zone) stage?.send({ do: 'add_worker', zone });
});

/** Show the outcome if a test has ended since the last call. */
export function paintChallenge() {
  const isRunning = Boolean(document.querySelector('[data-challenge-running]'));
  if (wasRunning && !isRunning) requestAnimationFrame(showOutcome);
  wasRunning = isRunning;
}

function showOutcome() {
  const outcome = document.querySelector('[data-challenge-outcome]');
  if (!(outcome instanceof HTMLElement)) return;
  outcome.scrollIntoView({ block: outcome.matches('section') ? 'start' : 'center' });
  outcome.tabIndex = -1;
  if (!document.activeElement?.closest('[data-stage]')) outcome.focus({ preventScroll: true });
}
