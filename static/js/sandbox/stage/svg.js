/**
 * Updates the page from trees (see tag.js) by comparing keys, for SVG and HTML. Drawing the same trees again
 * changes nothing.
 */
import * as motion from './motion.js';
import { withWholeQuantities } from './tag.js';

/** @import { Tree } from './tag.js' */

const VERBATIM = /^(pre|code|textarea|svg)$/; // their text is copied, or never wraps
const SVG = 'http://www.w3.org/2000/svg';
/**
 * The attributes last set on an element.
 *
 * @type {WeakMap<Element, Record<string, any>>}
 */
const drawn = new WeakMap();
/**
 * The trees inside an element.
 *
 * @type {WeakMap<Element, any[]>}
 */
const shown = new WeakMap();

/**
 * Make `trees` the children of `parent`. null and false are skipped.
 *
 * @param {Element} parent
 * @param {(Tree | string | null | false)[]} list
 * @param {boolean} [isVerbatim] Whether the text stays as it is.
 */
export function render(parent, list, isVerbatim = parent.namespaceURI === SVG) {
  if (isEqual(shown.get(parent), list)) return;
  shown.set(parent, list);
  const isButton = parent.getAttribute('role') === 'button';
  const present = /** @type {(Tree | string)[]} */ (
    list.filter((tree) => tree !== null && tree !== false && tree !== undefined)
  );
  const trees = present
    .map((tree) => (typeof tree === 'string' && !isVerbatim ? withWholeQuantities(tree) : tree))
    // Without a space, the texts of a button would run together for a screen reader.
    .flatMap((tree) => (isButton && typeof tree !== 'string' && tree.children.length ? [tree, ' '] : tree));
  if (trees.length === 1 && typeof trees[0] === 'string') {
    if (parent.textContent !== trees[0] || parent.firstElementChild) parent.textContent = trees[0];
    return;
  }
  const keys = keysOf(trees);
  const wanted = new Set(keys);
  const old = new Map();
  for (const child of [...parent.childNodes]) {
    const key = drawn.get(/** @type {Element} */ (child))?.$key;
    if (key === undefined) child.remove();
    else if (isLeaving(child)) continue;
    else if (wanted.has(key)) old.set(key, child);
    else motion.animateLeave(child, drawn.get(/** @type {Element} */ (child)) ?? {});
  }
  let cursor = parent.firstChild;
  trees.forEach((tree, index) => {
    while (cursor && isLeaving(cursor)) cursor = cursor.nextSibling;
    if (typeof tree === 'string') return parent.insertBefore(document.createTextNode(tree), cursor);
    const element = old.get(keys[index]) ?? createElement(parent, tree.tag, keys[index]);
    const fresh = !old.has(keys[index]);
    setAttributes(element, tree.attributes);
    render(element, tree.children, isVerbatim || VERBATIM.test(tree.tag));
    if (element === cursor) cursor = cursor.nextSibling;
    // Elements that stay in place are not moved, so they keep the focus.
    else parent.insertBefore(element, cursor);
    if (fresh) motion.animateEnter(element, tree.attributes);
  });
}

/**
 * Whether two trees, or parts of them, are equal. Comparing plain data is much cheaper than looking at the
 * page.
 */
function isEqual(one, other) {
  if (one === other) return true;
  if (!one || !other || typeof one !== 'object' || typeof other !== 'object') return false;
  let more = 0;
  for (const name in one) {
    if (!isEqual(one[name], other[name])) return false;
    more += 1;
  }
  for (const _ in other) more -= 1;
  return more === 0;
}

/** A key for each tree: its tag with its own key, or with its position among equal tags. */
function keysOf(trees) {
  const count = {};
  return trees.map((tree) =>
    typeof tree === 'string'
      ? ''
      : `${tree.tag}:${tree.key ?? (count[tree.tag] = (count[tree.tag] ?? 0) + 1)}`,
  );
}

const isLeaving = (node) => node.nodeType === 1 && node.hasAttribute('data-leaving');

function createElement(parent, name, key) {
  const inside = name === 'svg' || (parent.namespaceURI === SVG && parent.localName !== 'foreignObject');
  const element = inside ? document.createElementNS(SVG, name) : document.createElement(name);
  drawn.set(element, { $key: key });
  return element;
}

function setAttributes(element, attributes) {
  const before = drawn.get(element) ?? {};
  for (const name of Object.keys(before)) {
    if (name[0] !== '$' && !(name in attributes)) set(element, name, null);
  }
  for (const [name, value] of Object.entries(attributes)) {
    if (name === 'key' || name === 'motion' || name === 'from') continue;
    if (name === 'at') {
      const old = before.at;
      if (old && old[0] === value[0] && old[1] === value[1]) continue;
      element.setAttribute('transform', `translate(${value[0]} ${value[1]})`);
      if (old) motion.animateMove(element, old, value, before.motion);
    } else if (name === 'style' || before[name] !== value) set(element, name, value);
  }
  drawn.set(element, { ...attributes, $key: before.$key });
}

function set(element, name, value) {
  if (name === 'style') {
    // set as properties, because the content security policy forbids style attributes
    for (const [property, words] of Object.entries(value ?? {})) element.style.setProperty(property, words);
  } else if (name === 'value' || name === 'open' || name === 'checked') {
    if (element[name] !== value) element[name] = value;
  } else if (value === null || value === undefined || value === false) element.removeAttribute(name);
  else element.setAttribute(name, value === true ? '' : value);
}
