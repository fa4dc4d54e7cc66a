/** Moves in the scene: drag the subject to a target, click or press Enter on a target, or press a number. */
import { closestToTarget } from '../../shared/dom.js';
import { areLettersOn } from '../../shared/letter_keys.js';
import { highlight } from '../actions/selection.js';

/** @import { PageElement } from '../../shared/dom.js' */
/** @import { RoleTurn } from '../../shared/protocol.js' */
/** @import { Page } from '../state/page.js' */

// The main button of a lesson starts a round, and keeps the focus.
const PANEL_CONTROLS = '[data-part="role"], [data-main-button]';
const DRAG_THRESHOLD = 6; // px

/**
 * @param {Page} page
 * @param {() => RoleTurn | null | undefined} getTurn
 * @param {(line: string) => void} sendMove
 */
export function listenInScene(page, getTurn, sendMove) {
  const picture = page.part('picture');
  /** @param {Event} event */
  const findShape = (event) => closestToTarget(event, '[data-see]');
  /** @param {Event} event */
  const isSubject = (event) => {
    const subject = getTurn()?.subject;
    return Boolean(subject) && findShape(event)?.dataset.see === subject;
  };
  /** @param {MouseEvent} event */
  const findOptionAt = ({ clientX, clientY }) => {
    const { left, top } = picture.getBoundingClientRect();
    const [x, y] = [clientX - left, clientY - top];
    return getTurn()?.options.find(({ target }) => {
      const box = page.drawing?.places[target];
      return box && x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;
    });
  };
  /** The subject under the pointer, where it was pressed, and the copy that follows the pointer. */
  let drag = /** @type {{thing: PageElement, x: number, y: number, copy?: PageElement} | null} */ (null);
  const endDrag = () => {
    drag?.copy?.remove();
    drag = null;
  };

  // Browsers ignore touch-action on the shapes of an SVG.
  picture.addEventListener('touchmove', (event) => drag && event.preventDefault(), { passive: false });
  picture.addEventListener('pointerdown', (event) => {
    const shape = findShape(event);
    if (shape && !event.button && isSubject(event))
      drag = { thing: shape, x: event.clientX, y: event.clientY };
  });
  picture.addEventListener('pointermove', (event) => {
    const target = findOptionAt(event)?.target ?? null;
    picture.style.cursor = drag?.copy ? 'grabbing' : target ? 'pointer' : '';
    if ((target || drag) && target !== page.selection.highlighted) highlight(page, target);
    if (!drag) return;
    const [x, y] = [event.clientX - drag.x, event.clientY - drag.y];
    if (!drag.copy && Math.hypot(x, y) > DRAG_THRESHOLD) {
      drag.copy = picture.appendChild(document.importNode(drag.thing, true));
      drag.copy.classList.add('role-dragged');
      picture.setPointerCapture(event.pointerId);
    }
    const scale = drag.thing.parentElement?.getAttribute('transform') ?? '';
    drag.copy?.setAttribute(
      'transform',
      `translate(${x} ${y}) ${scale} ${drag.thing.getAttribute('transform')} rotate(-3)`,
    );
  });
  document.addEventListener('pointerup', (event) => {
    const option = drag?.copy && findOptionAt(event);
    endDrag();
    if (option) sendMove(option.move);
  });
  document.addEventListener('pointercancel', endDrag);
  picture.addEventListener('click', (event) => {
    const option = !closestToTarget(event, '[data-act]') && findOptionAt(event);
    if (!option) return;
    event.stopPropagation();
    if (event.detail < 2) sendMove(option.move);
  });
  picture.addEventListener('dblclick', (event) => findOptionAt(event) && event.stopPropagation());
  /** @param {KeyboardEvent} event */
  const onKeyDown = (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const options = getTurn()?.options ?? [];
    const isInPanel = Boolean(closestToTarget(event, PANEL_CONTROLS));
    const isNumber = /^\d$/.test(event.key) && (isInPanel || isSubject(event)) && areLettersOn();
    const option = isNumber
      ? options[Number(event.key) - 1]
      : event.key === 'Enter' && options.find(({ target }) => target === findShape(event)?.dataset.see);
    if (option || isNumber) event.stopPropagation(); // elsewhere, a number opens a scene
    if (option && !event.repeat) sendMove(option.move);
  };
  picture.addEventListener('keydown', onKeyDown);
  for (const control of document.querySelectorAll(PANEL_CONTROLS))
    /** @type {HTMLElement} */ (control).addEventListener('keydown', onKeyDown);
}
