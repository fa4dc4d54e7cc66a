/** A guided tour: one step at a time, with its picture. The questions of the lesson follow the last step. */
import { t } from '../sandbox/i18n.js';
import { render } from '../sandbox/stage/svg.js';
import { tag } from '../sandbox/stage/tag.js';
import { finishBlock } from './blocks.js';
import { TourStage } from './tour_stage.js';

/** @type {(selector: string, parent?: ParentNode) => HTMLElement[]} */
const all = (selector, parent = document) =>
  /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);
/** @type {(selector: string, parent?: ParentNode) => HTMLElement} */
const one = (selector, parent) => all(selector, parent)[0];
/** @type {(text?: string) => string[]} */
const words = (text = '') => text.split(' ').filter(Boolean);

const pages = all('[data-tour-page]');
const end = pages.length - 1;
const stage = new TourStage(one('#stage'));
const [back, next] = [one('[data-tour-back]'), one('[data-tour-next]')];
const progress = /** @type {HTMLFormElement} */ (one('[data-tour-progress]'));
const story = one('#story');
const UNREAD_MIN = 60; // px
let current = 0;
let saving = /** @type {Promise<unknown>} */ (Promise.resolve());

/** @param {number} index */
function show(index, plays = false) {
  current = index;
  const page = pages[index];
  pages.forEach((each) => each.classList.toggle('is-current', each === page));
  all('[data-tour-segment]').forEach((each, place) => each.classList.toggle('is-reached', place <= index));
  back.ariaDisabled = String(index === 0);
  next.hidden = index === end;
  story.scrollTop = 0;
  stage.part('again').hidden = !(stage.steps[index]?.frames.length > 1);
  const lines = (stage.steps[index]?.terminal ?? []).flatMap(([command, output]) => [
    tag('b', null, `$ ${command}\n`),
    output && `${output}\n`,
  ]);
  for (const terminal of [stage.part('terminal'), ...(lines.length ? all('.tour-terminal', page) : [])])
    render(terminal, lines, { isVerbatim: true });
  Object.assign(stage.viewer, {
    named: words(page.dataset.names),
    highlighted: null,
    introduced: pages.slice(0, index + 1).flatMap((each) => words(each.dataset.adds)),
  });
  showOpenQuestions();
  stage.show(Math.min(index, end - 1), plays && index < end);
}

/** On a small screen, the button first leads to the rest of the step. */
const hasUnread = () => story.scrollHeight - story.scrollTop - story.clientHeight > UNREAD_MIN;

/** While a question is open, going on is possible, but is not the suggested action. */
function showOpenQuestions() {
  const page = pages[current];
  stage.viewer.blanks = all('[data-job]', page).map((each) => each.dataset.job);
  const isOpen = one('[data-job], .tour-ask:not(:has(:checked))', page);
  next.classList.toggle('primary', !isOpen || hasUnread());
  // The step's own label, such as "Add the scheduler", would give the answer away.
  const label = isOpen?.matches('.tour-ask') ? t('Skip the question') : (page.dataset.next ?? '');
  one('span', next).textContent = hasUnread() ? t('Read on') : label;
}

/** @param {number} by 1 or -1. */
function move(by) {
  if (!pages[current + by]) return;
  show(current + by, by > 0);
  one('[data-tour-said]').textContent = current < end ? pages[current].innerText : '';
  if (current === end) {
    pages[end].focus({ preventScroll: true });
    finishBlock(one('[data-block="tour"]'));
  }
  saveStep();
}

/** A lost request costs only the place at which the tour opens the next time. */
function saveStep() {
  const body = new FormData(progress);
  body.set('step', String(current));
  saving = saving
    .then(() => fetch(progress.action, { method: 'POST', body, keepalive: true }))
    .catch(() => {});
}

/**
 * Judge an answer of the recall. A job that took several tries is asked for once more at the end.
 *
 * @param {HTMLElement} button
 */
function recall(button) {
  const page = pages[current];
  const [job, reply] = [one('[data-job]', page), one('[data-reply]', page)];
  if (!job) return;
  const isRight = job.dataset.job === button.dataset.component;
  const name = button.textContent.trim();
  const isRepeated = isRight && job.hasAttribute('data-missed') && job.nextElementSibling;
  job.toggleAttribute('data-missed', !isRight);
  if (isRepeated) job.parentElement.append(job);
  else if (isRight) job.remove();
  const count = all('[data-job]', page).length;
  reply.className = isRight ? 'holds' : 'misread';
  if (!isRight) reply.textContent = t('Not “{name}”. Try another.', { name });
  else if (isRepeated) reply.textContent = t('Right: {name}. You will be asked once more.', { name });
  else if (count) reply.textContent = t('Right: {name}. {count} to go.', { name, count });
  else reply.textContent = t('The cluster is complete.');
  reply.scrollIntoView({ block: 'nearest' });
  showOpenQuestions();
  stage.draw();
  if (!count) next.focus();
}

async function load() {
  stage.root.dataset.state = 'loading';
  try {
    await stage.load();
    stage.root.dataset.state = 'ready';
  } catch {
    stage.root.dataset.state = 'failed';
  }
  show(current);
}

back.addEventListener('click', () => move(-1));
next.addEventListener('click', () => (hasUnread() ? story.scrollBy(0, story.clientHeight - 40) : move(1)));
story.addEventListener('scroll', showOpenQuestions);
new ResizeObserver(showOpenQuestions).observe(story);
// The name of a component in a step marks it in the picture, and does not lead away.
for (const name of all('.tour-step a[data-shape]')) name.removeAttribute('href');
stage.part('again').addEventListener('click', () => stage.show(current, true));
stage.part('retry').addEventListener('click', load);
// The second half of a double click is not an answer to the next question.
for (const button of all('[data-component]'))
  button.addEventListener('click', ({ detail }) => detail < 2 && recall(button));
for (const question of all('.tour-ask'))
  question.addEventListener('change', () => {
    showOpenQuestions();
    one('.choice:has(:checked)', question).scrollIntoView({ block: 'nearest' });
  });
document.addEventListener('keydown', (event) => {
  const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
  const isTaken = /** @type {Element} */ (event.target).closest(
    'input:not(.tour-ask *), textarea, select, pre',
  );
  if (!by || isTaken || event.repeat || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey)
    return;
  event.preventDefault();
  move(document.dir === 'rtl' ? -by : by);
});
for (const name of ['pointerover', 'focusin'])
  document.addEventListener(name, ({ target }) => {
    const highlighted = /** @type {Element} */ (target).closest('[data-shape]')?.getAttribute('data-shape');
    if (highlighted !== stage.viewer.highlighted) stage.draw({ highlighted });
  });

show(Math.min(Number(progress.dataset.tourProgress), end));
saveStep();
load();
