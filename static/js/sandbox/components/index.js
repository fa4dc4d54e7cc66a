/** Draws the current depth. messages.js and bytes.js draw the two levels. */
import { closestToTarget, focusElement } from '../dom.js';
import { tag } from '../stage/tag.js';
import * as bytes from './bytes.js';
import { crumbsOf } from './crumbs.js';
import * as messages from './messages.js';
import { drawHeader } from './parts.js';

/** @import { ComponentViewMessage } from '../connection/protocol.js' */
/** @import { Page } from '../state/page.js' */

/**
 * Highlight the bytes of the field under the pointer, and the field of the byte under it.
 *
 * @param {Page} page
 */
export function listenForHighlights(page) {
  const container = page.part('depth');
  container.addEventListener('pointermove', (event) =>
    highlightBytes(page, readFieldRange(event) ?? findRangeUnderPointer(page, event)),
  );
  container.addEventListener('focusin', (event) => {
    const range = readFieldRange(event);
    if (range) highlightBytes(page, range);
  });
}

/**
 * The range of bytes of the field that is the target of an event, if it is one.
 *
 * @param {Event} event
 */
const readFieldRange = (event) =>
  closestToTarget(event, '[data-bytes]')?.dataset.bytes?.split('-').map(Number);

/**
 * The range of the field that contains the byte under the pointer, or null.
 *
 * @param {Page} page
 * @param {PointerEvent} event
 */
function findRangeUnderPointer(page, event) {
  const view = page.depths.componentView?.view;
  const line = closestToTarget(event, '[data-first]');
  return line && view && 'fields' in view
    ? bytes.fieldAt(view.fields, bytes.byteAt(line, event.clientX))
    : null;
}

/**
 * @param {Page} page
 * @param {number[] | null} range
 */
function highlightBytes(page, range) {
  if (String(range) === String(page.depths.highlightedBytes)) return;
  page.depths.highlightedBytes = range;
  page.redraw();
}

/**
 * Old entries leave a view as new ones arrive. Call the result after drawing: if the focused entry has left,
 * it focuses the next one, so that the keyboard keeps its place.
 *
 * @param {Element} box
 */
export function rememberFocus(box) {
  const focused = document.activeElement;
  if (!focused?.matches('.depth [data-walk]')) return null;
  const entries = [...box.querySelectorAll('[data-walk]')];
  const candidates = entries.slice(entries.indexOf(focused));
  return () =>
    focusElement(
      candidates.find((entry) => entry.isConnected),
      { preventScroll: true },
    );
}

/**
 * @param {Page} page
 * @param {ComponentViewMessage} message
 * @param {number} width
 */
export function draw({ depths }, { view, of, level, at }, width) {
  let body;
  if ('absent' in view) body = tag('p', { key: 'absent', class: 'absent' }, view.absent);
  else if ('fields' in view) body = bytes.draw(view, depths.highlightedBytes);
  else body = messages.draw(view, { now: at, width, chosenKinds: depths.current.kinds ?? [] });
  return [
    drawHeader(view, crumbsOf({ level, of })),
    tag('div', { key: `${level}:${of}`, class: `depth-body ${level}` }, body),
  ];
}
