/** Questions that are answered by a click in the picture: a prediction, and the block `point`. */

/** @import { Picks, Stage } from '../sandbox/api.js' */

/**
 * What the form of a step offers in the picture, and what is picked.
 *
 * @param {HTMLElement} step
 * @returns {Picks | null}
 */
export function readPicks(step) {
  const among = step.querySelector('[data-picks]')?.getAttribute('data-picks')?.trim().split(/\s+/) ?? [];
  const field = step.querySelector('[data-picks] :is(select, input:checked)');
  const chosen = field instanceof HTMLSelectElement || field instanceof HTMLInputElement ? field.value : '';
  const { inScene, inFocus = '', picked = '' } = step.dataset;
  if (!inScene) return among.length ? { among, picked: chosen || null } : null;
  return { among, picked: chosen || picked, right: among.length ? [] : [picked], scene: [inScene, inFocus] };
}

/**
 * Put a shape that was clicked in the picture into the form of a step.
 *
 * @param {HTMLElement} step
 * @param {string} shape
 */
export function fillInPick(step, shape) {
  const select = step.querySelector('select');
  if (select) select.value = shape;
  for (const radio of step.querySelectorAll('input')) if (radio.value === shape) radio.checked = true;
}

/**
 * @param {Stage} stage
 * @param {() => HTMLElement} getStep Returns the step that is shown.
 */
export function listenForPicks(stage, getStep) {
  stage.on('select', ({ reference, cancel }) => {
    const step = getStep();
    const shape = reference.replace(/^nodes\//, 'machines/');
    const among = readPicks(step)?.among ?? [];
    // A near miss must not open the fault menu.
    if (among.includes(shape) || (among.length && shape.startsWith('machines/'))) cancel();
    if (!among.includes(shape)) return;
    fillInPick(step, shape);
    if (step.dataset.inScene) step.querySelector('form')?.requestSubmit();
    stage.redraw();
  });
}

/**
 * A scene that draws all candidates of a prediction: the given one if it does, or else the cluster.
 *
 * @param {string[]} candidates References of machines or components.
 * @param {[string, string]} scene Its name and its focus.
 * @returns {[string, string]}
 */
export function chooseSceneForPicks(candidates, scene) {
  const [name] = scene;
  const allStartWith = (/** @type {string} */ prefix) =>
    candidates.every((reference) => reference.startsWith(prefix));
  if (name === 'scheduler' && allStartWith('machines/worker-')) return scene;
  if (name === 'etcd' && allStartWith('machines/cp-')) return scene;
  return [
    'cluster',
    candidates.some((reference) => reference.startsWith('machines/cp-')) ? 'control-plane' : '',
  ];
}
