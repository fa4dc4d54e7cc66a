/**
 * Turns clicks and pointer movements into actions. keyboard.js does the same for keys.
 *
 * Three attributes give an element its meaning:
 * - data-act names an action ("inject:power_off:worker-2"); see index.js.
 * - data-see marks a thing that can be selected, by its reference ("pods/shop/web-x").
 * - data-shape marks a word of the text that names such things. Its reference may contain *.
 */
import { closestToTarget } from '../../shared/dom.js';
import { matchesReference } from '../../shared/references.js';
import { closeMenu } from '../actions/fault_menu.js';
import { act } from '../actions/index.js';
import { highlight, select } from '../actions/selection.js';
import { findInsideAction } from '../scenes/index.js';
import { moveTabStop, trackFocus } from './focus.js';
import { onKeyDown } from './keyboard.js';

/** @import { Page } from '../state/page.js' */

const HIGHLIGHTABLE = '[data-shape], [data-see]';

/** @param {Page} page */
export function listenForGestures(page) {
  const { root } = page;
  root.addEventListener('click', (event) => onStageClick(page, event));
  root.addEventListener('dblclick', (event) => onDoubleClick(page, event));
  root.addEventListener('input', (event) => onFieldInput(page, event));
  root.addEventListener('keydown', (event) => onKeyDown(page, event));
  root.addEventListener('focusin', (event) => trackFocus(root, event));
  for (const header of document.querySelectorAll('[data-stage-head]'))
    header.addEventListener('click', (event) => onHeaderClick(page, event));

  // The words that name things are outside the stage.
  document.addEventListener('pointerover', (event) => startHighlight(page, event));
  document.addEventListener('focusin', (event) => startHighlight(page, event));
  document.addEventListener('pointerout', (event) => endHighlight(page, event));
  document.addEventListener('focusout', (event) => endHighlight(page, event));
  document.addEventListener('click', (event) => onWordClick(page, event));
}

/**
 * Run the action of a control, or select a thing. Any other click closes the fault menu.
 *
 * @param {Page} page
 * @param {MouseEvent} event
 */
function onStageClick(page, event) {
  const control = closestToTarget(event, '[data-act]');
  const shape = closestToTarget(event, '[data-see]');
  if (control && page.root.contains(control)) {
    const isRepeated = event.detail > 1 && control.matches('.switch'); // it would undo the first click
    if (!control.matches(':disabled') && !isRepeated) act(page, control.dataset.act ?? '', control);
  } else if (shape) {
    moveTabStop(page.root, shape);
    select(page, shape.dataset.see ?? '', { origin: shape });
  } else if (!closestToTarget(event, '.faultmenu')) {
    closeMenu(page);
  }
}

/**
 * Run the action of a control in the page's header, and close the menu that contains it.
 *
 * @param {Page} page
 * @param {Event} event
 */
function onHeaderClick(page, event) {
  const control = closestToTarget(event, '[data-act]');
  if (!control) return;
  control.closest('details')?.removeAttribute('open');
  act(page, control.dataset.act ?? '', control);
}

/**
 * Look inside a part.
 *
 * @param {Page} page
 * @param {MouseEvent} event
 */
function onDoubleClick(page, event) {
  const shape = closestToTarget(event, '[data-see]');
  if (!shape?.dataset.see?.startsWith('components/')) return;
  const action = findInsideAction(shape.dataset.see);
  if (action) act(page, action, shape);
}

/**
 * Filter the list of events while the user types.
 *
 * @param {Page} page
 * @param {Event} event
 */
function onFieldInput(page, { target: field }) {
  if (!(field instanceof HTMLInputElement && field.matches('[data-filter]'))) return;
  page.drawer.eventFilter = field.value;
  page.redraw();
}

/**
 * Highlight the things that a word names, or the words that name a thing.
 *
 * @param {Page} page
 * @param {Event} event
 */
function startHighlight(page, event) {
  const element = closestToTarget(event, HIGHLIGHTABLE);
  if (element) highlight(page, element.dataset.shape ?? element.dataset.see ?? null);
}

/**
 * @param {Page} page
 * @param {Event} event
 */
function endHighlight(page, event) {
  if (closestToTarget(event, HIGHLIGHTABLE)) highlight(page, null);
}

/**
 * Select the thing that a link in the text names, if the picture has exactly one. The name of a component
 * that is not in the picture stays a link to its reference page.
 *
 * @param {Page} page
 * @param {MouseEvent} event
 */
function onWordClick(page, event) {
  const link = closestToTarget(event, 'a[data-shape]');
  const pattern = link?.dataset.shape;
  if (!pattern || event.ctrlKey || event.metaKey) return;
  const shapes = [...page.root.querySelectorAll('[data-see]')];
  const namedShapes = shapes.filter((shape) => matchesReference(pattern, getReference(shape)));
  if (namedShapes.length || link.matches('.shape')) event.preventDefault();
  if (namedShapes.length !== 1) return;
  const [shape] = namedShapes;
  select(page, getReference(shape), { origin: shape });
}

/** @param {Element} shape */
const getReference = (shape) => shape.getAttribute('data-see') ?? '';
