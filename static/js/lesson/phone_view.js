/**
 * On a phone, shows the part of the cluster that the lesson's text is about. One button shows the whole
 * cluster, another opens kubectl. The part of the task that is due stands there too.
 */
import { matchesReference } from '../sandbox/scenes/kit/references.js';
import { t } from '../sandbox/i18n.js';

/** @import { Stage } from '../sandbox/api.js' */

const SCROLL_DELAY = 300; // milliseconds; a new turning point scrolls the stage first

/**
 * @param {Stage} stage
 * @param {() => void} goToTask Scrolls the story to what is to be done.
 * @param {() => void} goToResult Or to the result.
 * @returns {{followTask: () => void, showCluster: () => void, showStory: () => void} | undefined} Call
 *   `followTask` whenever the task has been painted.
 */
export function setUpPhoneView(stage, goToTask, goToResult) {
  const { root } = stage;
  const section = root.closest('.lesson-stage');
  const button = section?.querySelector('[data-whole]');
  const task = section?.querySelector('[data-task-now]');
  const scroller = root.querySelector('[data-part="scroller"]');
  if (!(button instanceof HTMLButtonElement) || !section || !task || !scroller) return;
  const isPhone = matchMedia('(max-width: 719px)');

  const centreShape = () => {
    const shape = findShapeToShow(root);
    const isNamedInView = !shape?.matches('[data-invitation]') && root.querySelector('.things .named');
    if (!shape || isNamedInView || !isPhone.matches || section.classList.contains('is-whole')) return;
    const box = shape.getBoundingClientRect();
    const viewport = scroller.getBoundingClientRect();
    scroller.scrollTop += box.top + box.height / 2 - (viewport.top + viewport.bottom) / 2;
  };
  /** @param {boolean} isWhole */
  const setWholeView = (isWhole) => {
    section.classList.toggle('is-whole', isWhole);
    button.setAttribute('aria-pressed', String(isWhole));
    button.textContent = isWhole ? t('Back to the task') : t('Whole cluster');
    if (isWhole) {
      scroller.scrollTop = 0;
      // It is placed as a new one, now that it can be seen.
      root.querySelector('[data-part="turning"]')?.removeAttribute('data-point');
    }
    requestAnimationFrame(() => requestAnimationFrame(centreShape));
  };
  let stepBefore = ''; // when the picture covered the story
  button.addEventListener('click', () => {
    const isWhole = !section.classList.contains('is-whole');
    setWholeView(isWhole);
    if (isWhole) stepBefore = getCurrentStep();
    else if (getCurrentStep() === stepBefore) goToTask();
    else goToResult();
  });
  stage.on('depth', ({ level }) => {
    // The view of a component does not fit into the strip.
    const isOpen = level !== 'map';
    if (isOpen && button.checkVisibility() && !section.classList.contains('is-whole')) button.click();
  });
  const showCluster = () => {
    if (section.classList.contains('is-whole')) return;
    stepBefore = getCurrentStep();
    setWholeView(true);
  };
  section.querySelector('[data-to-kubectl]')?.addEventListener('click', () => {
    showCluster();
    stage.act('terminal');
  });
  stage.on('projection', () => setTimeout(centreShape, 200), { once: true });
  new ResizeObserver(centreShape).observe(scroller);

  let shownText = '';
  const followTask = () => {
    const instructions = [...(findOpenPart()?.querySelectorAll('[data-say], .part-how') ?? [])];
    const text = instructions.map((instruction) => instruction.textContent).join(' ');
    if (text === shownText) return;
    shownText = text;
    task.replaceChildren(...instructions.map(copyIntoSpan));
    if (text) setTimeout(() => findTaskShape(root) && centreShape(), SCROLL_DELAY);
  };
  return {
    followTask,
    showCluster,
    showStory: () => section.classList.contains('is-whole') && setWholeView(false),
  };
}

const getCurrentStep = () => document.getElementById('strip')?.dataset.step ?? '';

/** The part of the task that the learner works on now. */
const findOpenPart = () =>
  document.querySelector(
    '#step-2.is-current [data-parts] > :is([data-state="todo"], [data-state="working"], [data-state="missed"])',
  );

/** @param {Element} text */
function copyIntoSpan(text) {
  const copy = document.createElement('span');
  copy.append(...text.cloneNode(true).childNodes);
  return copy;
}

/**
 * Return the action button in the picture. If there is none, return the machine that the current part names.
 *
 * @param {HTMLElement} root
 */
function findTaskShape(root) {
  const invitation = root.querySelector('.things [data-invitation]');
  if (invitation) return invitation;
  const words = findOpenPart()?.textContent?.split(/[^\w-]+/) ?? [];
  return [...root.querySelectorAll('[data-see^="machines/"]')].find((machine) =>
    words.includes(machine.getAttribute('data-see')?.slice(9) ?? ''),
  );
}

/**
 * Return the shape to scroll to. In order of preference, it belongs to the task, can be picked in a
 * prediction, or is mentioned in the article.
 *
 * @param {HTMLElement} root
 */
function findShapeToShow(root) {
  const taskShape = findTaskShape(root);
  if (taskShape) return taskShape;
  const picks = document.querySelector('[data-picks]')?.getAttribute('data-picks')?.trim().split(/\s+/) ?? [];
  const words = [...document.querySelectorAll('.story [data-shape]')].map(
    (word) => word.getAttribute('data-shape') ?? '',
  );
  const shapes = [...root.querySelectorAll(':is([data-see^="machines/"], [data-see^="components/"])')];
  for (const pattern of [...picks, ...words]) {
    const shape = shapes.find((candidate) =>
      matchesReference(pattern, candidate.getAttribute('data-see') ?? ''),
    );
    if (shape) return shape;
  }
  return root.querySelector('[data-see^="machines/worker-"]');
}
