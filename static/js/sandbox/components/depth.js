/**
 * The level below the scene: the messages between components. page.depths.current holds the current level.
 * The server sends its content as "component_view" messages. The drawing code (index.js) is loaded when first
 * needed.
 *
 * The open view is an entry in the browser's history, so Back returns to the map.
 */
import { t } from '../../shared/i18n.js';
import { loadStylesheet } from '../../shared/stylesheets.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';
import { sendAndExpect } from '../requests/send.js';
import { MAP } from '../state/depths.js';
import { crumbsOf } from './crumbs.js';

/** @import { ComponentViewMessage } from '../../shared/protocol.js' */
/** @import { Depth } from '../state/depths.js' */
/** @import { Page } from '../state/page.js' */

const SCROLLBAR = 16; // px left free, so that one scrollbar does not cause a second one
const END_TOLERANCE = 30; // px from the end within which the view keeps scrolling with new content

let drawingModule = /** @type {typeof import('./index.js') | null} */ (null);
let isLoadStarted = false;

/**
 * Load the drawing code and its stylesheets, once.
 *
 * @param {Page} page
 */
async function loadDrawingModule(page) {
  isLoadStarted = true;
  const [module] = await Promise.all([
    import('./index.js'),
    loadStylesheet(page.root.dataset.componentsSheet),
  ]);
  drawingModule = module;
  page.redraw();
}

/**
 * Show the messages of a component or of a cable.
 *
 * @param {Page} page
 * @param {string} of Such as "components/cp-2/etcd" or "links/cp-1|cp-2".
 */
export function openMessages(page, of) {
  const { depths } = page;
  if (of === depths.current.of) return;
  /** @type {Depth} */
  const depth = { level: 'messages', of };
  if (depths.isOpen) {
    history.replaceState({ depth }, '');
  } else {
    depths.openedFrom = document.activeElement?.closest('[data-see]')?.getAttribute('data-see') ?? '';
    history.pushState({ depth }, '');
  }
  showDepth(page, depth);
}

/**
 * Return to the map, by going back in the browser's history. `followHistory` updates the page;
 * page.depths.returning is a promise until then.
 *
 * @param {Page} page
 */
export function closeMessages({ depths }) {
  if (!depths.isOpen || depths.returning) return;
  depths.returning = new Promise((resolve) => addEventListener('popstate', resolve, { once: true }));
  depths.returning.then(() => {
    depths.returning = null;
  });
  history.back();
}

/**
 * Show the depth of the current history entry, also after Back, Forward and a reload.
 *
 * @param {Page} page
 */
export function followHistory(page) {
  const follow = () => {
    const depth = history.state?.depth?.level === 'messages' ? history.state.depth : MAP;
    if (depth.level !== page.depths.current.level || depth.of !== page.depths.current.of)
      showDepth(page, depth);
  };
  addEventListener('popstate', follow);
  page.events.on('projection', follow, { once: true });
}

/**
 * @param {Page} page
 * @param {Depth} depth
 */
function showDepth(page, depth) {
  const wasOpen = page.depths.isOpen;
  page.depths.current = depth;
  page.depths.componentView = null;
  page.redraw();
  sendAndExpect(page, page.depths.request, ({ isRefused }) => {
    if (isRefused && page.depths.current === depth) closeMessages(page);
  });
  if (depth.level !== 'map' && !isLoadStarted) loadDrawingModule(page);
  drawDepth(page);
  if (depth.level !== 'map') page.part('depth').focus({ preventScroll: true });
  else if (wasOpen) focusOpener(page);
  showCrumbs(page, crumbsOf(depth));
  page.events.emit('depth', depth);
}

/**
 * Show the component after the sandbox's name in the header.
 *
 * @param {Page} page
 * @param {string[]} crumbs
 */
function showCrumbs({ variant }, crumbs) {
  const list = variant === 'full' && document.querySelector('ol.crumbs');
  if (!list) return;
  for (const old of list.querySelectorAll('[data-crumb]')) old.remove();
  for (const crumb of crumbs) {
    const item = document.createElement('li');
    item.dataset.crumb = '';
    item.textContent = crumb;
    list.append(item);
  }
}

/**
 * Focus the thing from which the depth was opened.
 *
 * @param {Page} page
 */
function focusOpener(page) {
  const shape =
    page.depths.openedFrom &&
    page.root.querySelector(`.stage [data-see="${CSS.escape(page.depths.openedFrom)}"]`);
  /** @type {HTMLElement | null} */ (
    shape || page.root.querySelector('.stage [data-see][tabindex="0"]')
  )?.focus({ preventScroll: true });
}

/**
 * Add or remove a lifeline.
 *
 * @param {Page} page
 * @param {string} address
 */
export function toggleLine(page, address) {
  const view = page.depths.componentView?.view;
  const shown = view && 'lifelines' in view ? view.lifelines.map((line) => line.address) : [];
  const between = shown.includes(address) ? shown.filter((other) => other !== address) : [...shown, address];
  if (between.length) updateDepth(page, { between });
}

/**
 * Show or hide one kind of message. If all are hidden, all are shown.
 *
 * @param {Page} page
 * @param {string} kind
 */
export function toggleKind(page, kind) {
  const view = page.depths.componentView?.view;
  const allKinds = view && 'kinds' in view ? Object.keys(view.kinds) : [],
    shown = page.depths.current.kinds?.length ? page.depths.current.kinds : allKinds;
  const kinds = shown.includes(kind) ? shown.filter((other) => other !== kind) : [...shown, kind];
  updateDepth(page, { kinds: kinds.length === allKinds.length ? [] : kinds });
}

/**
 * @param {Page} page
 * @param {Partial<Depth>} changes
 */
function updateDepth(page, changes) {
  page.depths.current = { ...page.depths.current, ...changes };
  history.replaceState({ ...history.state, depth: page.depths.current }, '');
  page.send(page.depths.request);
  page.redraw();
}

/**
 * Store a view from the server, unless another depth was opened meanwhile.
 *
 * @param {Page} page
 * @param {ComponentViewMessage} message
 */
export function receiveView(page, message) {
  const depth = page.depths.current;
  if (message.level !== depth.level || message.of !== depth.of) return;
  page.depths.componentView = message;
}

/** @param {Page} page */
export function drawDepth(page) {
  const container = page.part('depth'),
    isOpen = page.depths.isOpen;
  page.root.classList.toggle('deep', isOpen);
  container.hidden = !isOpen;
  if (!isOpen) return render(container, []);

  const scrolledToEnd = [...container.querySelectorAll('[data-stick]')].filter(
    (part) =>
      !part.contains(document.activeElement) &&
      part.scrollHeight - part.scrollTop - part.clientHeight < END_TOLERANCE,
  );
  const existingParts = new Set(container.querySelectorAll('[data-stick]'));
  const restoreFocus = drawingModule?.rememberFocus(container);
  render(
    container,
    drawingModule && page.depths.componentView
      ? drawingModule.draw(page, page.depths.componentView, container.clientWidth - SCROLLBAR)
      : [tag('p', { key: 'waiting', class: 'waiting', 'aria-busy': 'true' }, t('Loading.'))],
  );
  restoreFocus?.();
  for (const part of container.querySelectorAll('[data-stick]'))
    if (scrolledToEnd.includes(part) || !existingParts.has(part)) part.scrollTop = part.scrollHeight; // the newest entry
}
