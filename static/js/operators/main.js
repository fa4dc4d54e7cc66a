/**
 * The operators' page. It asks for the state of the site each second, because a socket would end with its
 * server.
 */
import { measureLetters } from '../sandbox/stage/letter_widths.js';
import { render } from '../sandbox/stage/svg.js';
import { setLetterWidths } from '../sandbox/stage/tag.js';
import { t } from '../sandbox/i18n.js';
import { asText, pictures, summary } from './drawing.js';
import { remember } from './memory.js';

const PERIOD = 1000; // ms between two requests
const WAIT_MAX = 2000; // ms; a server that hangs never answers, and the next request may reach another one
const STALE = 3000; // ms without a response until the page says so

const root = /** @type {HTMLElement} */ (document.querySelector('[data-operators]'));
const part = (name) => /** @type {Element} */ (root.querySelector(`[data-${name}]`));
const first = JSON.parse(document.getElementById('first-state')?.textContent ?? '');
let machines = [];
let heard = 0;

function show(state) {
  heard = Date.now();
  machines = remember(machines, state.processes, heard);
  root.classList.remove('is-stale');
  render(part('summary'), [summary(machines, state.not_drawn)]);
  render(part('machines'), pictures(machines, state.lease, first.served_by));
  render(part('text'), asText(machines, first.served_by));
}

function showStale() {
  const time = new Date(heard).toLocaleTimeString(document.documentElement.lang, { hourCycle: 'h23' });
  root.classList.add('is-stale');
  render(part('summary'), [
    t('Connection lost. This page shows how things were at {time}. Trying again.', { time }),
  ]);
}

async function refresh() {
  const begun = Date.now();
  const answer = await fetch(root.dataset.operators ?? '', {
    redirect: 'manual',
    signal: AbortSignal.timeout(WAIT_MAX),
  }).catch(() => null);
  // The user is no longer an operator.
  if (answer?.type === 'opaqueredirect' || answer?.status === 403) return location.reload();
  const state = answer?.ok && (await answer.json().catch(() => null));
  if (state) show(state);
  else if (Date.now() - heard > STALE) showStale();
  setTimeout(refresh, begun + PERIOD - Date.now());
}

show(first);
document.fonts.ready.then(() => setLetterWidths(measureLetters(root)));
setTimeout(refresh, PERIOD);
