/** The experiment on the reference page of a component: stop the component, run a command, start it again. */
import { t } from '../sandbox/i18n.js';

const place = /** @type {HTMLElement} */ (document.querySelector('[data-component]'));
const stage = /** @type {HTMLElement} */ (document.querySelector('[data-stage]'));
const [toggle, run, startOver] = /** @type {HTMLButtonElement[]} */ (
  ['[role="switch"]', '[data-command]', '[data-start-over]'].map((part) => place.querySelector(part))
);
const [output, watch] = /** @type {HTMLElement[]} */ (
  ['[data-output]', '[data-watch]'].map((part) => place.querySelector(part))
);
const process = place.dataset.component ?? '';

/**
 * @param {string} name
 * @param {unknown} detail
 */
const tell = (name, detail) => stage.dispatchEvent(new CustomEvent(`sandbox:${name}`, { detail }));

/**
 * Send a command. The clock then runs in real time, so that the reader sees how long its effects take.
 *
 * @param {object} request
 */
function send(request) {
  tell('send', request);
  tell('send', { do: 'play' });
}

const isStopped = () => toggle.getAttribute('aria-checked') === 'true';

/** The switch shows the state of the cluster, which survives a reload. */
function showState() {
  const shown = /** @type {{projection?: any}} */ ({});
  tell('where', shown);
  const isOff = Boolean(shown.projection?.tables.switches?.[process]);
  if (isOff !== isStopped()) toggle.setAttribute('aria-checked', String(isOff));
  if (isOff) startOver.hidden = false;
  toggle.disabled = run.disabled = false;
}

stage.addEventListener('sandbox:projection', showState);
stage.addEventListener('sandbox:frame', showState);
stage.addEventListener('sandbox:printed', (event) => {
  output.textContent = /** @type {CustomEvent} */ (event).detail.text.trim();
});
toggle.addEventListener('click', () => {
  send({ do: isStopped() ? 'heal' : 'inject', fault: 'switch_off', process });
});
run.addEventListener('click', () => {
  send({ do: 'kubectl', id: `try-${Date.now()}`, line: run.dataset.command });
  output.textContent = t('Waiting for an answer …');
  output.hidden = startOver.hidden = false;
  watch.hidden = !isStopped();
});
startOver.addEventListener('click', () => {
  tell('act', 'start-over-yes');
  output.hidden = watch.hidden = startOver.hidden = true;
  toggle.focus();
});
