/**
 * Draws the current depth. Each component has a file that exports `draw(view, {now, width, height, page}) →
 * trees` and optionally `aside(view)`, shown to the right of the facts.
 */
import { tag } from '../stage/tag.js';
import { crumbsOf } from './crumbs.js';
import * as apiServer from './api_server.js';
import * as bytes from './bytes.js';
import * as controllerManager from './controller_manager.js';
import * as etcd from './etcd.js';
import * as kubeProxy from './kube_proxy.js';
import * as kubelet from './kubelet.js';
import * as link from './link.js';
import * as messages from './messages.js';
import { switchOf } from './widgets.js';
import * as runtime from './runtime.js';
import * as scheduler from './scheduler.js';
import { beliefs, head } from './parts.js';

/** @import { Page } from '../state/page.js' */

/**
 * Drawing code by component.
 *
 * @type {Record<string, {draw: (view: any, eye: any) => any[], aside?: (view: any) => any, believesFirst?:
 *   boolean}>}
 */
const INSIDE = {
  etcd,
  'api-server': apiServer,
  scheduler,
  'controller-manager': controllerManager,
  kubelet,
  runtime,
  'kube-proxy': kubeProxy,
};

const LEVELS = { messages, bytes };

/**
 * Highlight the bytes of the field under the pointer, and the field of the byte under it.
 *
 * @param {Page} page
 */
export function listen(page) {
  const light = (/** @type {any} */ event) => {
    if (page.depths.current.level !== 'bytes' || !page.depths.componentView?.view.fields) return;
    const field = event.target.closest?.('[data-bytes]')?.getAttribute('data-bytes');
    const offset = field || event.type === 'focusin' ? -1 : bytes.byteAt(event.target, event.clientX);
    const lit = field
      ? field.split('-').map(Number)
      : offset >= 0
        ? bytes.fieldAt(page.depths.componentView.view.fields, offset)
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
  const drawing =
    level !== 'inside' ? LEVELS[level] : of.startsWith('links/') ? link : INSIDE[of.split('/')[2]];
  const isThere = drawing && !view.absent;
  return [
    head(view, crumbsOf({ level, of }), [
      isThere && drawing.aside?.(view),
      level === 'inside' && of.startsWith('components/') && switchOf(page, of.split('/')[2]),
    ]),
    drawing?.believesFirst && beliefs(view),
    tag(
      'div',
      { key: `${level}:${of}`, class: `depth-body ${level}` },
      view.absent
        ? tag('p', { key: 'absent', class: 'absent' }, view.absent)
        : (drawing?.draw(view, { now: at, time: now, width, height, page }) ?? []),
    ),
    !drawing?.believesFirst && beliefs(view),
  ];
}
