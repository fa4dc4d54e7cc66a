/**
 * The levels below the scene: messages between components, and the bytes of a message.
 * page.depths.current holds the current level. The server sends its content as "component_view" messages. The
 * drawing code (index.js) is loaded when first needed.
 *
 * Each opened depth is an entry in the browser's history, so Back returns to the previous depth.
 */
import { render } from '../stage/svg.js';
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import { hasView, MAP } from '../state/depths.js';
import { loadStylesheet } from '../stylesheets.js';
import { crumbsOf } from './crumbs.js';

/** @import { ComponentViewMessage } from '../connection/protocol.js' */
/** @import { Depth } from '../state/depths.js' */
/** @import { Page } from '../state/page.js' */

const SCROLLBAR = 16; // px left free, so that one scrollbar does not cause a second one
const TRAIL_MAX = 20,
  END_TOLERANCE = 30; // px from the end within which the view keeps scrolling with new content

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
  module.listenForHighlights(page);
}

/**
 * @param {Page} page
 * @param {string} level
 * @param {string} of
 */
export function openDepth(page, level, of) {
  if (!['map', 'messages', 'bytes'].includes(level)) return;
  const depth =
    level === 'map'
      ? MAP
      : /** @type {Depth} */ ({
          level,
          of: of || (level === 'bytes' && getFocusedMessage()) || chooseDefaultSubject(page),
        });
  if (depth.level === page.depths.current.level && depth.of === page.depths.current.of) return;
  if (level === 'map') return goBack(page, countHistorySteps());
  if (!page.depths.isOpen)
    page.depths.openedFrom = document.activeElement?.closest('[data-see]')?.getAttribute('data-see') ?? '';
  page.depths.trail = [...page.depths.trail, page.depths.current].slice(-TRAIL_MAX);
  history.pushState({ depth, trail: page.depths.trail, steps: countHistorySteps() + 1 }, '');
  showDepth(page, depth);
}

/**
 * Return to where this depth was opened from.
 *
 * @param {Page} page
 */
export const leaveDepth = (page) => goBack(page, 1);

/** Number of history entries between the map and this depth. */
const countHistorySteps = () => history.state?.steps ?? 0;

/**
 * Go back in the browser's history. `followHistory` updates the page; page.depths.returning is a promise
 * until then.
 *
 * @param {Page} page
 * @param {number} steps
 */
function goBack(page, steps) {
  page.depths.returning = new Promise((resolve) => addEventListener('popstate', resolve, { once: true }));
  page.depths.returning.then(() => {
    page.depths.returning = null;
  });
  history.go(-steps);
}

/**
 * Show the depth of the current history entry, also after Back, Forward and a reload.
 *
 * @param {Page} page
 */
export function followHistory(page) {
  const follow = () => {
    const { depth, trail } = history.state?.depth ? history.state : { depth: MAP, trail: [] };
    if (depth.level !== page.depths.current.level || depth.of !== page.depths.current.of)
      showDepth(page, depth, trail);
  };
  addEventListener('popstate', follow);
  page.events.on('projection', follow, { once: true });
}

/**
 * Store the current depth in the history entry.
 *
 * @param {Page} page
 */
const saveDepthInHistory = (page) =>
  history.replaceState({ ...history.state, depth: page.depths.current }, '');

/**
 * @param {Page} page
 * @param {Depth} depth
 */
function showDepth(page, depth, trail = page.depths.trail) {
  const wasOpen = page.depths.isOpen;
  page.depths.current = depth;
  page.depths.trail = trail;
  page.depths.componentView = page.depths.highlightedBytes = null;
  page.redraw();
  page.send(page.depths.request);
  if (depth.level !== 'map' && !isLoadStarted) loadDrawingModule(page);
  drawDepth(page);
  if (depth.level !== 'map') page.part('depth').focus({ preventScroll: true });
  else if (wasOpen) focusOpener(page);
  showCrumbs(page, crumbsOf(depth));
  page.events.emit('depth', depth);
}

/**
 * Show the component or message after the sandbox's name in the header.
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

/** Reference of the focused message, or an empty string. */
const getFocusedMessage = () =>
  document.activeElement
    ?.closest('[data-act^="depth:bytes:"]')
    ?.getAttribute('data-act')
    ?.slice('depth:bytes:'.length) ?? '';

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
  saveDepthInHistory(page);
  page.send(page.depths.request);
  page.redraw();
}

/**
 * What a shortcut opens: the focused, open or selected thing, or else the leader of etcd.
 *
 * @param {Page} page
 */
function chooseDefaultSubject(page) {
  const focused = document.activeElement?.closest('[data-see]')?.getAttribute('data-see') ?? '';
  const reference = [
    focused,
    page.depths.current.of,
    page.depths.trail.findLast(({ of }) => hasView(of))?.of ?? '',
    page.selection.reference ?? '',
  ].find(hasView);
  if (reference) return reference;
  const components = Object.entries(page.projection.tables.components ?? {});
  const [key] = components.find(([, row]) => row.program === 'etcd' && row.leads) ??
    components.find(([, row]) => row.program === 'etcd') ?? ['cp-1/etcd'];
  return `components/${key}`;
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
  if (depth.level !== 'bytes' || depth.of.startsWith('message/') || !('row' in message.view)) return;
  // Keep the newest message, otherwise it would change before anyone could read it.
  page.depths.current = { level: 'bytes', of: `message/${message.view.row.id}` };
  page.depths.componentView = { ...message, of: page.depths.current.of };
  saveDepthInHistory(page);
  page.send(page.depths.request);
  showCrumbs(page, crumbsOf(page.depths.current));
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
  const existingParts = new Set(container.querySelectorAll('[data-stick], [data-newest-right]'));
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
  for (const part of container.querySelectorAll('[data-newest-right]'))
    if (!existingParts.has(part)) part.scrollLeft = part.scrollWidth;
}
