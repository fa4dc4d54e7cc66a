/**
 * On a phone, shows the part of the cluster that the lesson's text is about. One button shows the whole
 * cluster, another opens kubectl. The part of the task that is due stands there too.
 */
import { matchesReference } from '../sandbox/scenes/kit/references.js';
import { t } from '../sandbox/i18n.js';

const AFTER_POINT = 300; // milliseconds; a new turning point scrolls the stage first

/**
 * @param {HTMLElement} root The stage.
 * @param {() => void} goToTask Scrolls the story to what is to be done.
 * @param {() => void} goToResult Or to the result.
 * @returns {{followTask: () => void, showCluster: () => void, showStory: () => void} | undefined} Call
 *   `followTask` whenever the task has been painted.
 */
export function setUpPhoneView(root, goToTask, goToResult) {
  const section = root.closest('.lesson-stage'),
    button = section?.querySelector('[data-whole]'),
    task = section?.querySelector('[data-task-now]'),
    scroller = root.querySelector('[data-part="scroller"]');
  if (!(button instanceof HTMLButtonElement) || !section || !task || !scroller) return;
  const isPhone = matchMedia('(max-width: 719px)');

  const place = () => {
    const shape = shapeInText(root);
    const isNamedInView = !shape?.matches('[data-invitation]') && root.querySelector('.things .named');
    if (!shape || isNamedInView || !isPhone.matches || section.classList.contains('is-whole')) return;
    const box = shape.getBoundingClientRect(),
      room = scroller.getBoundingClientRect();
    scroller.scrollTop += box.top + box.height / 2 - (room.top + room.bottom) / 2;
  };
  const show = (isWhole) => {
    section.classList.toggle('is-whole', isWhole);
    button.setAttribute('aria-pressed', String(isWhole));
    button.textContent = isWhole ? t('Back to the task') : t('Whole cluster');
    if (isWhole) {
      scroller.scrollTop = 0;
      // It is placed as a new one, now that it can be seen.
      root.querySelector('[data-part="turning"]')?.removeAttribute('data-point');
    }
    requestAnimationFrame(() => requestAnimationFrame(place));
  };
  let stepBefore = ''; // when the picture covered the story
  button.addEventListener('click', () => {
    const isWhole = !section.classList.contains('is-whole');
    show(isWhole);
    if (isWhole) stepBefore = stepNow();
    else if (stepNow() === stepBefore) goToTask();
    else goToResult();
  });
  root.addEventListener('sandbox:depth', (event) => {
    // The view of a component does not fit into the strip.
    const isOpen = /** @type {CustomEvent} */ (event).detail.level !== 'map';
    if (isOpen && button.checkVisibility() && !section.classList.contains('is-whole')) button.click();
  });
  const showCluster = () => {
    if (section.classList.contains('is-whole')) return;
    stepBefore = stepNow();
    show(true);
  };
  section.querySelector('[data-to-kubectl]')?.addEventListener('click', () => {
    showCluster();
    root.dispatchEvent(new CustomEvent('sandbox:act', { detail: 'terminal' }));
  });
  root.addEventListener('sandbox:projection', () => setTimeout(place, 200), { once: true });
  new ResizeObserver(place).observe(scroller);

  let shown = '';
  const followTask = () => {
    const words = [...(partDue()?.querySelectorAll('[data-say], .part-how') ?? [])],
      fresh = words.map((each) => each.textContent).join(' ');
    if (fresh === shown) return;
    shown = fresh;
    task.replaceChildren(...words.map(copyOf));
    if (fresh) setTimeout(() => shapeOfTask(root) && place(), AFTER_POINT);
  };
  return { followTask, showCluster, showStory: () => section.classList.contains('is-whole') && show(false) };
}

const stepNow = () => document.getElementById('strip')?.dataset.step ?? '';

/** The part of the task that the learner works on now. */
const partDue = () =>
  document.querySelector(
    '#step-2.is-current [data-parts] > :is([data-state="todo"], [data-state="working"], [data-state="missed"])',
  );

/** @param {Element} text */
function copyOf(text) {
  const copy = document.createElement('span');
  copy.append(...text.cloneNode(true).childNodes);
  return copy;
}

/**
 * Return the action button in the picture. If there is none, return the machine that the current part names.
 *
 * @param {HTMLElement} root
 */
function shapeOfTask(root) {
  const invitation = root.querySelector('.things [data-invitation]');
  if (invitation) return invitation;
  const words = partDue()?.textContent?.split(/[^\w-]+/) ?? [];
  return [...root.querySelectorAll('[data-see^="machines/"]')].find((each) =>
    words.includes(each.getAttribute('data-see')?.slice(9) ?? ''),
  );
}

/**
 * Return the shape to scroll to. In order of preference, it belongs to the task, can be picked in a
 * prediction, or is mentioned in the article.
 *
 * @param {HTMLElement} root
 */
function shapeInText(root) {
  const ofTask = shapeOfTask(root);
  if (ofTask) return ofTask;
  const picks = document.querySelector('[data-picks]')?.getAttribute('data-picks')?.trim().split(/\s+/) ?? [];
  const words = [...document.querySelectorAll('.story [data-shape]')].map(
    (word) => word.getAttribute('data-shape') ?? '',
  );
  const things = [...root.querySelectorAll(':is([data-see^="machines/"], [data-see^="components/"])')];
  for (const pattern of [...picks, ...words]) {
    const thing = things.find((each) => matchesReference(pattern, each.getAttribute('data-see') ?? ''));
    if (thing) return thing;
  }
  return root.querySelector('[data-see^="machines/worker-"]');
}
