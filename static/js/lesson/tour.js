/** A guided tour: one step at a time, with its picture. The questions of the lesson follow the last step. */
import { closestToTarget, requireElement } from '../sandbox/dom.js';
import { t } from '../sandbox/i18n.js';
import { render } from '../sandbox/stage/svg.js';
import { tag } from '../sandbox/stage/tag.js';
import { finishBlock } from './blocks.js';
import { TourStage } from './tour_stage.js';

/** @type {(selector: string, parent?: ParentNode) => HTMLElement[]} */
const findAll = (selector, parent = document) =>
  /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);

/** @type {(text?: string) => string[]} */
const splitWords = (text = '') => text.split(' ').filter(Boolean);

const pages = findAll('[data-tour-page]');
const lastIndex = pages.length - 1;
const stage = new TourStage(requireElement('#stage'));
const backButton = requireElement('[data-tour-back]');
const nextButton = requireElement('[data-tour-next]');
const progressForm = /** @type {HTMLFormElement} */ (requireElement('[data-tour-progress]'));
const lessonText = requireElement('#story');
const UNREAD_MIN = 60; // px
let current = 0;
let pendingSave = /** @type {Promise<unknown>} */ (Promise.resolve());

/** @param {number} index */
function showStep(index, { plays = false } = {}) {
  current = index;
  const page = pages[index];
  for (const other of pages) other.classList.toggle('is-current', other === page);
  findAll('[data-tour-segment]').forEach((segment, position) =>
    segment.classList.toggle('is-reached', position <= index),
  );
  backButton.ariaDisabled = String(index === 0);
  nextButton.hidden = index === lastIndex;
  lessonText.scrollTop = 0;
  stage.part('again').hidden = !(stage.steps[index]?.frames.length > 1);
  const lines = (stage.steps[index]?.terminal ?? []).flatMap(([command, output]) => [
    tag('b', null, `$ ${command}\n`),
    output && `${output}\n`,
  ]);
  for (const terminal of [stage.part('terminal'), ...(lines.length ? findAll('.tour-terminal', page) : [])])
    render(terminal, lines, { isVerbatim: true });
  Object.assign(stage.viewer, {
    named: splitWords(page.dataset.names),
    highlighted: null,
    introduced: pages.slice(0, index + 1).flatMap((step) => splitWords(step.dataset.adds)),
  });
  showOpenQuestions();
  stage.show(Math.min(index, lastIndex - 1), { plays: plays && index < lastIndex });
}

/** On a small screen, the button first leads to the rest of the step. */
const hasUnread = () => lessonText.scrollHeight - lessonText.scrollTop - lessonText.clientHeight > UNREAD_MIN;

/** While a question is open, going on is possible, but is not the suggested action. */
function showOpenQuestions() {
  const page = pages[current];
  stage.viewer.blanks = findAll('[data-job]', page).map((job) => job.dataset.job ?? '');
  const openQuestion = page.querySelector('[data-job], .tour-ask:not(:has(:checked))');
  nextButton.classList.toggle('primary', !openQuestion || hasUnread());
  // The step's own label, such as "Add the scheduler", would give the answer away.
  const label = openQuestion?.matches('.tour-ask') ? t('Skip the question') : (page.dataset.next ?? '');
  requireElement('span', nextButton).textContent = hasUnread() ? t('Read on') : label;
}

/** @param {number} offset 1 or -1. */
function move(offset) {
  if (!pages[current + offset]) return;
  showStep(current + offset, { plays: offset > 0 });
  requireElement('[data-tour-said]').textContent = current < lastIndex ? pages[current].innerText : '';
  if (current === lastIndex) {
    pages[lastIndex].focus({ preventScroll: true });
    finishBlock(requireElement('[data-block="tour"]'));
  }
  saveStep();
}

/** A lost request costs only the place at which the tour opens the next time. */
function saveStep() {
  const body = new FormData(progressForm);
  body.set('step', String(current));
  pendingSave = pendingSave
    .then(() => fetch(progressForm.action, { method: 'POST', body, keepalive: true }))
    .catch(() => {});
}

/**
 * Judge an answer of the recall. A job that took several tries is asked for once more at the end.
 *
 * @param {HTMLElement} button
 */
function judgeRecall(button) {
  const page = pages[current];
  const [job] = findAll('[data-job]', page);
  if (!job) return;
  const reply = requireElement('[data-reply]', page);
  const isRight = job.dataset.job === button.dataset.component;
  const name = button.textContent.trim();
  const isRepeated = isRight && job.hasAttribute('data-missed') && job.nextElementSibling;
  job.toggleAttribute('data-missed', !isRight);
  if (isRepeated) job.parentElement?.append(job);
  else if (isRight) job.remove();
  const count = findAll('[data-job]', page).length;
  reply.className = isRight ? 'holds' : 'misread';
  if (!isRight) reply.textContent = t('Not “{name}”. Try another.', { name });
  else if (isRepeated) reply.textContent = t('Right: {name}. You will be asked once more.', { name });
  else if (count) reply.textContent = t('Right: {name}. {count} to go.', { name, count });
  else reply.textContent = t('The cluster is complete.');
  reply.scrollIntoView({ block: 'nearest' });
  showOpenQuestions();
  stage.draw();
  if (!count) nextButton.focus();
}

async function load() {
  stage.root.dataset.state = 'loading';
  try {
    await stage.load();
    stage.root.dataset.state = 'ready';
  } catch {
    stage.root.dataset.state = 'failed';
  }
  showStep(current);
}

backButton.addEventListener('click', () => move(-1));
nextButton.addEventListener('click', () =>
  hasUnread() ? lessonText.scrollBy(0, lessonText.clientHeight - 40) : move(1),
);
lessonText.addEventListener('scroll', showOpenQuestions);
new ResizeObserver(showOpenQuestions).observe(lessonText);
// The name of a component in a step marks it in the picture, and does not lead away.
for (const name of findAll('.tour-step a[data-shape]')) name.removeAttribute('href');
stage.part('again').addEventListener('click', () => stage.show(current, { plays: true }));
stage.part('retry').addEventListener('click', load);
// The second half of a double click is not an answer to the next question.
for (const button of findAll('[data-component]'))
  button.addEventListener('click', ({ detail }) => detail < 2 && judgeRecall(button));
for (const question of findAll('.tour-ask'))
  question.addEventListener('change', () => {
    showOpenQuestions();
    requireElement('.choice:has(:checked)', question).scrollIntoView({ block: 'nearest' });
  });
document.addEventListener('keydown', (event) => {
  const offset = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
  const isInField = closestToTarget(event, 'input:not(.tour-ask *), textarea, select, pre');
  if (
    !offset ||
    isInField ||
    event.repeat ||
    event.altKey ||
    event.ctrlKey ||
    event.metaKey ||
    event.shiftKey
  )
    return;
  event.preventDefault();
  move(document.dir === 'rtl' ? -offset : offset);
});
for (const name of ['pointerover', 'focusin'])
  document.addEventListener(name, (event) => {
    const highlighted = closestToTarget(event, '[data-shape]')?.dataset.shape;
    if (highlighted !== stage.viewer.highlighted) stage.draw({ highlighted });
  });

showStep(Math.min(Number(progressForm.dataset.tourProgress), lastIndex));
saveStep();
load();
