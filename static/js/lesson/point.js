/**
 * The block `point`. Its button takes the picture to the moment of the question. From then on, a click on a
 * candidate is an answer.
 */
import { closestToTarget, focusElement } from '../sandbox/dom.js';
import { pick, picksOf } from './prediction.js';

/** @import { Stage } from '../sandbox/api.js' */

let openQuestion = ''; // its name

/** @returns {HTMLFormElement | null} */
const findOpenForm = () => document.querySelector(`form[data-question="${openQuestion}"]`);

/** Whether a question owns the marks in the picture. */
export const isPointing = () => Boolean(openQuestion);

/**
 * @param {Stage} stage
 * @param {{showCluster: () => void, showStory: () => void}} phone Switches between picture and text.
 */
export function setUpPoints(stage, phone) {
  document.addEventListener('click', (event) => {
    const form = closestToTarget(event, '[data-open-question]')?.closest('form');
    if (!form) return;
    openQuestion = form.dataset.question ?? '';
    stage.showPicks(null); // so that the scene of the question is shown again
    stage.send({ do: 'pause' });
    stage.send({ do: 'go', at: Number(form.dataset.moment) });
    // The terminal leaves too little room for the picture.
    if (stage.root.querySelector('[data-act="details"][aria-expanded="true"]')) stage.act('details');
    paintOpenQuestion(stage);
    phone.showCluster();
    const isFromKeyboard = event.detail === 0;
    if (isFromKeyboard) focusElement(stage.root.querySelector('.stage [data-see][tabindex="0"]'));
  });
  stage.on('select', ({ reference, cancel }) => {
    const form = findOpenForm();
    if (!form || !picksOf(form)) return;
    if (reference.startsWith('machines/')) cancel(); // a near miss must not open the fault menu
    if (!pick(form, reference.replace(/^nodes\//, 'machines/'))) return;
    cancel();
    phone.showStory();
    form.querySelector('button')?.focus({ preventScroll: true }); // the response moves it to the verdict
    form.requestSubmit();
  });
}

/**
 * Mark the candidates of the open question in the picture. Once it is answered, mark the answer and close it.
 *
 * @param {Stage} stage
 */
export function paintOpenQuestion(stage) {
  const form = findOpenForm();
  if (!form) return;
  const { inScene = 'cluster', inFocus = '', picked = '' } = form.dataset;
  const candidates = picksOf(form)?.among ?? [];
  const isAnswered = candidates.length === 0;
  form.classList.toggle('is-open', !isAnswered);
  stage.root.classList.toggle('is-pointing', !isAnswered);
  stage.showPicks({
    among: candidates,
    picked,
    right: isAnswered ? [picked] : [],
    scene: [inScene, inFocus],
  });
  if (isAnswered) openQuestion = '';
}
