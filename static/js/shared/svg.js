/**
 * Puts trees (see tag.js) on the page, as SVG or HTML. An element is reused for as long as its key stays, so it
 * keeps its focus and its animations. Rendering the same trees again changes nothing.
 */
import { focusElement } from './dom.js';
import { keepUnitsWithNumbers } from './format.js';
import { animateEnter, animateLeave, animateMove } from './motion.js';

/** @import { PageElement } from './dom.js' */
/** @import { Attributes, Content, Tree } from './tag.js' */

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';
/** Tags whose text is copied by users, or never wraps. It gets no no-break spaces. */
const VERBATIM_TAGS = new Set(['pre', 'code', 'textarea', 'svg']);
/** Attributes of a tree that only this module and motion.js read. */
const INTERNAL_ATTRIBUTES = new Set(['key', 'motion', 'from']);
/** State that the user can change. The attribute of the same name would set only its default. */
const LIVE_PROPERTIES = new Set(['value', 'open', 'checked']);

/** @typedef {{element: PageElement, key: string, attributes: Attributes}} RenderedElement */

/** @type {WeakMap<Node, RenderedElement>} */
const renderedElements = new WeakMap();
/** @type {WeakMap<Element, Content[]>} */
const renderedContents = new WeakMap();

/**
 * Make `contents` the children of `parent`.
 *
 * @param {Element} parent
 * @param {Content[]} contents Must not be modified afterwards: the next call compares with them.
 * @param {{isVerbatim?: boolean}} [options] Whether to leave the spaces in texts as they are.
 */
export function render(parent, contents, { isVerbatim = parent.namespaceURI === SVG_NAMESPACE } = {}) {
  if (isDeepEqual(renderedContents.get(parent), contents)) return;
  renderedContents.set(parent, contents);
  const children = prepareChildren(contents, {
    isVerbatim,
    isButton: parent.getAttribute('role') === 'button',
  });
  const [firstChild] = children;
  if (children.length === 1 && typeof firstChild === 'string') setText(parent, firstChild);
  else updateChildren(parent, children, { isVerbatim });
}

/**
 * Drop the empty entries, and adjust the spaces in and between the others.
 *
 * @param {Content[]} contents
 * @param {{isVerbatim: boolean, isButton: boolean}} parent
 */
function prepareChildren(contents, { isVerbatim, isButton }) {
  /** @type {(Tree | string)[]} */
  const children = [];
  for (const content of contents) {
    if (typeof content === 'string') {
      children.push(isVerbatim ? content : keepUnitsWithNumbers(content));
    } else if (content) {
      children.push(content);
      // Without a space, the texts of a button would run together for a screen reader.
      if (isButton && content.children.length) children.push(' ');
    }
  }
  return children;
}

/**
 * Replace the children by a text. An equal text is left alone, so that it stays selected.
 *
 * @param {Element} parent
 * @param {string} text
 */
function setText(parent, text) {
  if (parent.textContent !== text || parent.firstElementChild) parent.textContent = text;
}

/**
 * @param {Element} parent
 * @param {(Tree | string)[]} children
 * @param {{isVerbatim: boolean}} options
 */
function updateChildren(parent, children, { isVerbatim }) {
  const keys = computeKeys(children);
  const survivors = removeObsoleteNodes(parent, new Set(keys));
  let nextNode = parent.firstChild;
  for (const [index, child] of children.entries()) {
    while (nextNode && isLeaving(nextNode)) nextNode = nextNode.nextSibling;
    if (typeof child === 'string') {
      parent.insertBefore(document.createTextNode(child), nextNode);
      continue;
    }
    const survivor = survivors.get(keys[index]);
    const rendered = survivor ?? createElement(parent, child.tag, keys[index]);
    const { element } = rendered;
    updateAttributes(rendered, child.attributes);
    render(element, child.children, { isVerbatim: isVerbatim || VERBATIM_TAGS.has(child.tag) });
    if (element === nextNode) nextNode = element.nextSibling;
    else insertElement(parent, element, nextNode);
    if (!survivor) animateEnter(element, child.attributes);
  }
}

/**
 * Insert or move an element. The browser would take the focus from one that is moved.
 *
 * @type {(parent: Element, element: Element, nextNode: Node | null) => void}
 */
function insertElement(parent, element, nextNode) {
  const { activeElement } = document;
  parent.insertBefore(element, nextNode);
  if (element.contains(activeElement)) focusElement(activeElement, { preventScroll: true });
}

/**
 * Return a key for each child: its tag with its own key, or else with its position among equal tags without
 * one. A text has the empty key.
 *
 * @param {(Tree | string)[]} children
 */
function computeKeys(children) {
  /** @type {Record<string, number>} */
  const countsByTag = {};
  return children.map((child) => {
    if (typeof child === 'string') return '';
    if (child.key !== undefined) return `${child.tag}:${child.key}`;
    countsByTag[child.tag] = (countsByTag[child.tag] ?? 0) + 1;
    return `${child.tag}:${countsByTag[child.tag]}`;
  });
}

/**
 * Remove all texts, and the elements whose keys are gone. Return the remaining elements by key.
 *
 * @param {Element} parent
 * @param {Set<string>} keys
 */
function removeObsoleteNodes(parent, keys) {
  /** @type {Map<string, RenderedElement>} */
  const survivors = new Map();
  for (const node of [...parent.childNodes]) {
    const rendered = renderedElements.get(node);
    if (!rendered) node.remove();
    else if (isLeaving(node)) continue;
    else if (keys.has(rendered.key)) survivors.set(rendered.key, rendered);
    else animateLeave(rendered.element, rendered.attributes);
  }
  return survivors;
}

/**
 * Whether a node is fading out. It removes itself afterwards.
 *
 * @param {Node} node
 */
const isLeaving = (node) => node instanceof Element && node.hasAttribute('data-leaving');

/**
 * Create an empty element in the namespace that its parent calls for.
 *
 * @param {Element} parent
 * @param {string} tag
 * @param {string} key
 * @returns {RenderedElement}
 */
function createElement(parent, tag, key) {
  const isSvg =
    tag === 'svg' || (parent.namespaceURI === SVG_NAMESPACE && parent.localName !== 'foreignObject');
  const element = isSvg ? document.createElementNS(SVG_NAMESPACE, tag) : document.createElement(tag);
  const rendered = { element, key, attributes: {} };
  renderedElements.set(element, rendered);
  return rendered;
}

/**
 * Apply the attributes that differ from those of the last rendering.
 *
 * @param {RenderedElement} rendered
 * @param {Attributes} attributes
 */
function updateAttributes(rendered, attributes) {
  const { element, attributes: previous } = rendered;
  for (const name of Object.keys(previous)) if (!(name in attributes)) setAttribute(element, name, null);
  for (const [name, value] of Object.entries(attributes)) {
    if (INTERNAL_ATTRIBUTES.has(name)) continue;
    if (name === 'at') updatePosition(element, previous, attributes);
    else if (name === 'style') setStyles(element, attributes);
    else if (value !== previous[name]) setAttribute(element, name, value);
  }
  rendered.attributes = attributes;
}

/**
 * Translate a shape to the point in its attribute `at`.
 *
 * @param {Element} element
 * @param {Attributes} previous
 * @param {Attributes} attributes
 */
function updatePosition(element, previous, { at }) {
  if (!at || isDeepEqual(previous.at, at)) return;
  element.setAttribute('transform', `translate(${at[0]} ${at[1]})`);
  if (previous.at) animateMove(element, previous.at, at, previous.motion);
}

/**
 * Set styles as properties, because the content security policy forbids style attributes.
 *
 * @param {PageElement} element
 * @param {Attributes} attributes
 */
function setStyles(element, { style }) {
  for (const [property, value] of Object.entries(style ?? {}))
    element.style.setProperty(property, String(value));
}

/**
 * @param {Element} element
 * @param {string} name
 * @param {unknown} value True gives an empty attribute. False, null and undefined remove it.
 */
function setAttribute(element, name, value) {
  if (LIVE_PROPERTIES.has(name)) {
    if (Reflect.get(element, name) !== value) Reflect.set(element, name, value);
  } else if (value === false || value === null || value === undefined) {
    element.removeAttribute(name);
  } else {
    element.setAttribute(name, value === true ? '' : String(value));
  }
}

/**
 * Whether two values of plain data are equal. Comparing them is much cheaper than looking at the page.
 *
 * @param {unknown} one
 * @param {unknown} other
 * @returns {boolean}
 */
export function isDeepEqual(one, other) {
  if (one === other) return true;
  if (!isObject(one) || !isObject(other)) return false;
  const names = Object.keys(one);
  return (
    names.length === Object.keys(other).length &&
    names.every((name) => name in other && isDeepEqual(one[name], other[name]))
  );
}

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
const isObject = (value) => typeof value === 'object' && value !== null;
