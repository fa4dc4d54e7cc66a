/** The experiment on the reference page of a component: stop the component, run a command, start it again. */
import { stage } from '../sandbox/main.js';
import { requireElement } from '../shared/dom.js';
import { t } from '../shared/i18n.js';

/** @import { Request } from '../shared/protocol.js' */

const experiment = requireElement('[data-component]');
const componentSwitch = requireElement('[role="switch"]', experiment);
const runButton = requireElement('[data-command]', experiment);
const startOverButton = requireElement('[data-start-over]', experiment);
const output = requireElement('[data-output]', experiment);
const watchNote = requireElement('[data-watch]', experiment);
const process = experiment.dataset.component ?? '';

const isStopped = () => componentSwitch.getAttribute('aria-checked') === 'true';

/**
 * Send a command. The clock then runs in real time, so that the reader sees how long its effects take.
 *
 * @param {Request} request
 */
function sendAndPlay(request) {
  stage?.send(request);
  stage?.send({ do: 'play' });
}

/** The switch shows the state of the cluster, which survives a reload. */
function showState() {
  const isOff = Boolean(stage?.projection.tables.switches?.[process]);
  if (isOff !== isStopped()) componentSwitch.setAttribute('aria-checked', String(isOff));
  if (isOff) startOverButton.hidden = false;
  componentSwitch.removeAttribute('disabled');
  runButton.removeAttribute('disabled');
}

stage?.on('projection', showState);
stage?.on('frame', showState);
stage?.on('printed', ({ text }) => {
  output.textContent = text?.trim() ?? '';
});
componentSwitch.addEventListener('click', () => {
  sendAndPlay({ do: isStopped() ? 'heal' : 'inject', fault: 'switch_off', process });
});
runButton.addEventListener('click', () => {
  sendAndPlay({ do: 'kubectl', id: `try-${Date.now()}`, line: runButton.dataset.command ?? '' });
  output.textContent = t('Waiting for an answer …');
  output.hidden = false;
  startOverButton.hidden = false;
  watchNote.hidden = !isStopped();
});
startOverButton.addEventListener('click', () => {
  stage?.act('start-over-yes');
  for (const element of [output, watchNote, startOverButton]) element.hidden = true;
  componentSwitch.focus();
});
