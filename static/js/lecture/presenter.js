/**
 * The console of a lecture. It runs the lesson frame, and posts each step that it shows. Of several consoles,
 * the one that was used last leads, and the others show its step.
 */
import { lesson } from '../lesson/main.js';
import { stage } from '../sandbox/main.js';
import { closestToTarget, requireElement } from '../shared/dom.js';
import { inMinutes } from '../shared/format.js';
import { t } from '../shared/i18n.js';

// In milliseconds.
const RETRY_DELAY = 2000;
const DEMO_FIRST_PRESS = 9000; // the simulated learners predict meanwhile
const DEMO_PERIOD = 4000;
const OUTPUT_MAX = 4000; // characters; SLIDE_OUTPUT_MAX in courses/limits.py
/** Sentences that only a console has. */
const MESSAGES = [
  '.is-current :is([data-message], .tour-ask .choice:has(:checked), [data-job]:first-child > p)',
  '[data-step-status]:not([hidden]) > p',
].join();
const OUTPUTS = '[data-step-terminal] :is(.transcript, .due), .is-current .tour-terminal';

const consoleId = (sessionStorage['k8sarch-console'] ??= Math.random().toString(36).slice(2, 12));
const mainButton = requireElement('[data-main-button]');
const readSlide = () => requireElement('#slide').dataset;
let isLeading = readSlide().console === consoleId;
/** The step that the class sees, until this console shows it too. */
let pendingId = readSlide().step ?? '';
let postedView = '';
let isPosting = false;
let demoTimer = 0;

lesson.onDraw = () => {
  const pending = lesson.steps.find(pendingId);
  if (pending) pendingId = '';
  if (pending && pending !== lesson.steps.current) return lesson.show(pending, { isChosen: false });
  drawPhases();
  const isWaiting = stage?.isRunningToStop && mainButton.ariaDisabled;
  mainButton.dataset.progress = isWaiting ? describeProgress() : '';
  postView();
};
lesson.draw();

document.body.addEventListener('htmx:wsAfterMessage', ({ target }) => {
  if (!(target instanceof Element && target.querySelector('#slide'))) return;
  const { console: leader, step = '' } = readSlide();
  if (leader === consoleId || (isLeading && (isPosting || !leader))) return;
  isLeading = false;
  pendingId = step;
  lesson.draw();
});
for (const name of ['click', 'keydown']) document.addEventListener(name, takeTheLead, { capture: true });

/** @param {Event} event */
function takeTheLead(event) {
  const isArrow = event instanceof KeyboardEvent && /Left|Right/.test(event.key);
  if (!isArrow && !closestToTarget(event, '[data-main-button], [data-back], #lesson-text, #stage')) return;
  if (event.isTrusted) endDemo();
  if (!isLeading) postedView = '';
  isLeading = true;
  pendingId = '';
}

function drawPhases() {
  const phase = JSON.parse(lesson.strip.element.dataset.phases ?? '{}')[lesson.steps.current.element.id];
  for (const item of document.querySelectorAll('[data-phase]'))
    item.ariaCurrent = item.getAttribute('data-phase') === phase ? 'step' : null;
}

/** The cluster time since the step on which the class has set off. */
function describeProgress() {
  const since = lesson.steps.current.at ?? 0;
  const elapsed = (stage?.now ?? 0) - (Number.isFinite(since) ? since : (stage?.now ?? 0));
  return elapsed >= 1e6 ? inMinutes(Math.floor(elapsed / 1e6)) : ' ';
}

function describeView() {
  const { id, element } = lesson.steps.current;
  const text = requireElement('#lesson-text');
  const outputs = /** @type {HTMLElement[]} */ ([...text.querySelectorAll(OUTPUTS)]);
  const output = outputs.flatMap((part) => (part.checkVisibility() ? part.innerText : [])).join('\n');
  return new URLSearchParams({
    step: id,
    slide: element.id,
    scene: stage?.scene.name ?? '',
    focus: stage?.scene.focus ?? '',
    message: text.querySelector(MESSAGES)?.textContent.replace(/\s+/g, ' ').slice(0, 500) ?? '',
    output: output.slice(-OUTPUT_MAX),
    console: consoleId,
  });
}

/** Post the view if it has changed. One request at a time keeps the slides in order. */
async function postView() {
  if (!isLeading || pendingId || isPosting) return;
  const body = describeView();
  if (String(body) === postedView) return;
  isPosting = true;
  const token = /** @type {HTMLInputElement} */ (requireElement('[name="csrfmiddlewaretoken"]')).value;
  const headers = { 'X-CSRFToken': token, 'HX-Request': 'true' };
  const address = requireElement('#main').dataset.show ?? '';
  const response = await fetch(address, { method: 'POST', headers, body }).catch(() => null);
  const refusal = response?.ok
    ? await response.text()
    : t('The class does not see this step yet. Trying again.');
  requireElement('#refusal').textContent = refusal;
  if (response?.ok) postedView = String(body);
  else await new Promise((resolve) => setTimeout(resolve, RETRY_DELAY));
  isPosting = false;
  postView();
}

/** Press the main button until the cluster has reached its first turning point, or the instructor takes over. */
function pressForDemo() {
  if (lesson.steps.current.point) return endDemo();
  mainButton.click();
  demoTimer = setTimeout(pressForDemo, DEMO_PERIOD);
}

function endDemo() {
  clearTimeout(demoTimer);
  requireElement('#demo-note').hidden = true;
}

if (new URLSearchParams(location.search).has('demo')) {
  history.replaceState(null, '', location.pathname + location.hash);
  requireElement('#demo-note').hidden = false;
  demoTimer = setTimeout(pressForDemo, DEMO_FIRST_PRESS);
}
