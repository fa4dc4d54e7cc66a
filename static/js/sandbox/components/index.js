/** Draws the current depth. Each level has a file that exports `draw(view, {now, width, height, page})`. */
import { tag } from '../stage/tag.js';
import * as bytes from './bytes.js';
import { crumbsOf } from './crumbs.js';
import * as messages from './messages.js';
import { head } from './parts.js';

/** @import { Page } from '../state/page.js' */

/** @type {Record<string, {draw: (view: any, input: any) => any[], aside?: (view: any) => any}>} */
const LEVELS = { messages, bytes };

/**
 * Highlight the bytes of the field under the pointer, and the field of the byte under it.
 *
 * @param {Page} page
 */
export function listen(page) {
  const light = (/** @type {any} */ event) => {
    const view = page.depths.componentView?.view;
    if (page.depths.current.level !== 'bytes' || !view || !('fields' in view)) return;
    const field = event.target.closest?.('[data-bytes]')?.getAttribute('data-bytes');
    const offset = field || event.type === 'focusin' ? -1 : bytes.byteAt(event.target, event.clientX);
    const lit = field
      ? field.split('-').map(Number)
      : offset >= 0
        ? bytes.fieldAt(view.fields, offset)
        : null;
    if (String(lit) === String(page.depths.highlightedBytes) || (!lit && event.type === 'focusin')) return;
    page.depths.highlightedBytes = lit;
    page.redraw();
  };
  for (const kind of ['pointermove', 'focusin']) page.part('depth').addEventListener(kind, light);
}

/**
 * Old entries leave a view as new ones arrive. Call the result after drawing: if the focused entry has left,
 * it focuses the next one, so that the keyboard keeps its place.
 *
 * @param {Element} box
 */
export function focusKeeper(box) {
  const focused = document.activeElement;
  if (!focused?.matches('.depth [data-walk]')) return null;
  const all = /** @type {HTMLElement[]} */ ([...box.querySelectorAll('[data-walk]')]);
  const later = all.slice(all.findIndex((each) => each === focused));
  return () => later.find((each) => each.isConnected)?.focus({ preventScroll: true });
}

/**
 * @param {Page} page
 * @param {number} now
 * @param {number} width
 * @param {number} height
 */
export function trees(page, now, width, height) {
  const { view, of, level, at } = page.depths.componentView;
  const drawing = LEVELS[level];
  return [
    head(view, crumbsOf({ level, of }), !('absent' in view) && drawing.aside?.(view)),
    tag(
      'div',
      { key: `${level}:${of}`, class: `depth-body ${level}` },
      'absent' in view
        ? tag('p', { key: 'absent', class: 'absent' }, view.absent)
        : drawing.draw(view, { now: at, time: now, width, height, page }),
    ),
  ];
}
