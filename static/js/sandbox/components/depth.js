/** The levels below the map: inside a component, messages between components, and the bytes of a message. page.depth holds the current
 * level. The server sends its content as "component_view" messages. The drawing code (components/) is loaded when first needed.
 *
 * Each opened depth is an entry in the browser's history, so Back returns to the previous depth.
 *
 * The root element dispatches "sandbox:depth" when the depth changes (it bubbles; detail: {level, of, crumbs}). */
import { render } from '../stage/svg.js';
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @typedef {{level: 'map' | 'inside' | 'messages' | 'bytes', of: string, last?: number, between?: string[], kinds?: string[]}} Depth  `of`: a reference; empty on the map;
 *  last, between and kinds: what of it is shown, see docs/reference/protocol.md */

const SCROLLBAR = 16; // px left free, so that one scrollbar does not cause a second one
const TRAIL_MOST = 20,
  AT_END = 30; // px from the end within which the view keeps scrolling with new content
/** @type {Depth} */
export const MAP = { level: 'map', of: '' };

let drawing = /** @type {typeof import('./index.js') | null} */ (null);

/** Load the drawing code and its stylesheets, once. @param {import('../state/page.js').Page} page */
async function load(page) {
  const styled = [page.root.dataset.depthsSheet, page.root.dataset.componentsSheet].map((href) => {
    const sheet = document.createElement('link');
    sheet.rel = 'stylesheet';
    sheet.href = href ?? '';
    document.head.append(sheet);
    return new Promise((done) => {
      sheet.onload = sheet.onerror = done;
    });
  });
  const [module] = await Promise.all([import('./index.js'), ...styled]);
  drawing = module;
  page.redraw();
  module.listen(page);
}

/** Whether a reference can be opened: "components/cp-2/etcd" or "links/cp-1|cp-2". @param {string} reference */
export const isPlace = (reference) => /^(components|links)\//.test(reference);

/** @param {import('../state/page.js').Page} page @param {string} level @param {string} of */
export function openDepth(page, level, of) {
  if (!['map', 'inside', 'messages', 'bytes'].includes(level)) return;
  const wanted =
    level === 'map'
      ? MAP
      : /** @type {Depth} */ ({ level, of: of || (level === 'bytes' && focusedMessage()) || placeOf(page) });
  if (wanted.level === page.depth.level && wanted.of === page.depth.of) return;
  if (level === 'map') return goBack(page, stepsDown());
  if (page.depth.level === 'map')
    page.openedFrom = document.activeElement?.closest('[data-see]')?.getAttribute('data-see') ?? '';
  page.trail = [...page.trail, page.depth].slice(-TRAIL_MOST);
  history.pushState({ depth: wanted, trail: page.trail, steps: stepsDown() + 1 }, '');
  showDepth(page, wanted);
}

/** Return to where this depth was opened from. @param {import('../state/page.js').Page} page */
export const leaveDepth = (page) => goBack(page, 1);

/** Number of history entries between the map and this depth. */
const stepsDown = () => history.state?.steps ?? 0;

/** Go back in the browser's history. `followHistory` updates the page; page.returning is a promise until then.
 * @param {import('../state/page.js').Page} page @param {number} steps */
function goBack(page, steps) {
  page.returning = new Promise((resolve) => addEventListener('popstate', resolve, { once: true }));
  page.returning.then(() => {
    page.returning = null;
  });
  history.go(-steps);
}

/** Show the depth of the current history entry, also after Back, Forward and a reload. @param {import('../state/page.js').Page} page */
export function followHistory(page) {
  const follow = () => {
    const { depth, trail } = history.state?.depth ? history.state : { depth: MAP, trail: [] };
    if (depth.level !== page.depth.level || depth.of !== page.depth.of) showDepth(page, depth, trail);
  };
  addEventListener('popstate', follow);
  page.root.addEventListener('sandbox:projection', follow, { once: true });
}

/** Store the current depth in the history entry. */
const remember = ({ depth }) => history.replaceState({ ...history.state, depth }, '');

function showDepth(page, wanted, trail = page.trail) {
  const wasOpen = page.depth.level !== 'map';
  Object.assign(page, { depth: wanted, trail, componentView: null, litBytes: null });
  page.redraw();
  page.send(componentViewRequest(page));
  if (wanted.level !== 'map' && !drawing && !page.root.dataset.loadingDepths) {
    page.root.dataset.loadingDepths = '';
    load(page);
  }
  drawDepth(page, page.projection.at);
  if (wanted.level !== 'map') page.part('depth').focus({ preventScroll: true });
  else if (wasOpen) focusOpener(page);
  showCrumbs(page, crumbsOf(wanted));
  const detail = { ...wanted, crumbs: crumbsOf(wanted) };
  page.root.dispatchEvent(new CustomEvent('sandbox:depth', { detail, bubbles: true }));
}

/** Show the component or message after the sandbox's name in the header. */
function showCrumbs({ variant }, crumbs) {
  const list = variant === 'full' && document.querySelector('ol.crumbs');
  if (!list) return;
  for (const old of list.querySelectorAll('[data-crumb]')) old.remove();
  for (const words of crumbs) {
    const item = document.createElement('li');
    item.dataset.crumb = '';
    item.textContent = words;
    list.append(item);
  }
}

/** Focus the thing from which the depth was opened. */
function focusOpener(page) {
  const thing =
    page.openedFrom && page.root.querySelector(`.stage [data-see="${CSS.escape(page.openedFrom)}"]`);
  (thing || page.root.querySelector('.stage [data-see][tabindex="0"]'))?.focus({ preventScroll: true });
}

/** The command that tells the server what to send. @param {import('../state/page.js').Page} page */
export const componentViewRequest = ({ depth }) => ({ do: 'component_view', ...depth });

/** Show other entries of the log. 0 follows the newest ones. @param {import('../state/page.js').Page} page @param {number} last */
export function moveWindow(page, last) {
  updateDepth(page, { last });
}

/** Reference of the focused message, or an empty string. */
const focusedMessage = () =>
  document.activeElement
    ?.closest('[data-act^="depth:bytes:"]')
    ?.getAttribute('data-act')
    ?.slice('depth:bytes:'.length) ?? '';

/** Add or remove a lifeline. @param {import('../state/page.js').Page} page @param {string} address */
export function toggleLine(page, address) {
  const shown = (page.componentView?.view.lifelines ?? []).map((line) => line.address);
  const between = shown.includes(address) ? shown.filter((other) => other !== address) : [...shown, address];
  if (between.length) updateDepth(page, { between });
}

/** Show or hide one kind of message. If all are hidden, all are shown. @param {import('../state/page.js').Page} page @param {string} kind */
export function toggleKind(page, kind) {
  const all = Object.keys(page.componentView?.view.kinds ?? {}),
    shown = page.depth.kinds?.length ? page.depth.kinds : all;
  const kinds = shown.includes(kind) ? shown.filter((other) => other !== kind) : [...shown, kind];
  updateDepth(page, { kinds: kinds.length === all.length ? [] : kinds });
}

function updateDepth(page, what) {
  page.depth = { ...page.depth, ...what };
  remember(page);
  page.send(componentViewRequest(page));
  page.redraw();
}

/** What a shortcut opens: the focused, open or selected thing, or else the leader of etcd. */
function placeOf(page) {
  const focused = document.activeElement?.closest('[data-see]')?.getAttribute('data-see') ?? '';
  const known = [
    focused,
    page.depth.of,
    page.trail.findLast(({ of }) => isPlace(of))?.of ?? '',
    page.selected ?? '',
  ].find(isPlace);
  if (known) return known;
  const components = Object.entries(page.projection.tables.components ?? {});
  const [key] = components.find(([, row]) => row.program === 'etcd' && row.leads) ??
    components.find(([, row]) => row.program === 'etcd') ?? ['cp-1/etcd'];
  return `components/${key}`;
}

/** The text after the sandbox's name in the header, such as "cp-2", "etcd". @param {Depth} depth @returns {string[]} */
export function crumbsOf({ of }) {
  const [kind, ...rest] = of.split('/');
  if (kind === 'components') return rest;
  if (kind === 'message') return [rest.join('/').split(':').slice(1, 3).join(' → ')];
  return kind === 'links' ? [rest.join('/').replace('|', t(' and '))] : [];
}

/** Store a view from the server, unless another depth was opened meanwhile. @param {import('../state/page.js').Page} page @param {any} message */
export function receiveView(page, message) {
  const { depth } = page;
  if (message.level !== depth.level || message.of !== depth.of) return;
  page.componentView = message;
  if (depth.level !== 'bytes' || depth.of.startsWith('message/') || !message.view.row) return;
  page.depth = { level: 'bytes', of: `message/${message.view.row.id}` }; // keep the newest message, otherwise it would change before anyone could read it
  page.componentView = { ...message, of: page.depth.of };
  remember(page);
  page.send(componentViewRequest(page));
  showCrumbs(page, crumbsOf(page.depth));
}

/** @param {import('../state/page.js').Page} page @param {number} now */
export function drawDepth(page, now) {
  const box = page.part('depth'),
    isOpen = page.depth.level !== 'map';
  page.root.classList.toggle('deep', isOpen);
  box.hidden = !isOpen;
  if (!isOpen) return render(box, []);
  const words = t('Loading.');
  const sticks = [...box.querySelectorAll('[data-stick]')].filter(
    (part) =>
      !part.contains(document.activeElement) &&
      part.scrollHeight - part.scrollTop - part.clientHeight < AT_END,
  );
  const were = new Set(box.querySelectorAll('[data-stick], [data-newest-right]'));
  const keepFocus = drawing?.focusKeeper(box);
  render(
    box,
    drawing && page.componentView
      ? drawing.trees(page, now, box.clientWidth - SCROLLBAR, box.clientHeight)
      : [tag('p', { key: 'waiting', class: 'waiting' }, words)],
  );
  keepFocus?.();
  for (const part of box.querySelectorAll('[data-stick]'))
    if (sticks.includes(part) || !were.has(part)) part.scrollTop = part.scrollHeight; // the newest entry
  for (const part of box.querySelectorAll('[data-newest-right]'))
    if (!were.has(part)) part.scrollLeft = part.scrollWidth;
}
