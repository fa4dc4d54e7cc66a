/** Draws the view of messages: its header, and the sequence of messages.js. */
import { focusElement } from '../../shared/dom.js';
import { tag } from '../../shared/tag.js';
import { crumbsOf } from './crumbs.js';
import * as messages from './messages.js';
import { drawHeader } from './parts.js';

/** @import { ComponentViewMessage } from '../../shared/protocol.js' */
/** @import { Page } from '../state/page.js' */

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
  const body =
    'absent' in view
      ? tag('p', { key: 'absent', class: 'absent' }, view.absent)
      : messages.draw(view, { now: at, width, chosenKinds: depths.current.kinds ?? [] });
  return [
    drawHeader(view, crumbsOf({ level, of })),
    tag('div', { key: `${level}:${of}`, class: `depth-body ${level}` }, body),
  ];
}
