/** Trees: plain data that describe elements with attributes and children. svg.js puts them on the page. */

/**
 * Attributes of SVG or HTML, and some of our own. `key` identifies an element among its siblings, `at`
 * translates it, and motion.js describes `motion` and `from`.
 *
 * @typedef {{
 *   key?: string | number,
 *   at?: number[],
 *   motion?: string | null | false,
 *   from?: number[] | null,
 *   style?: Record<string, string | number> | null,
 *   [name: string]: unknown,
 * }} Attributes
 */

/** @typedef {{tag: string, key?: string | number, attributes: Attributes, children: (Tree | string)[]}} Tree */
/** @typedef {Tree | string | false | null | undefined} Content False, null and undefined are left out. */
/** @typedef {Content | number | (Content | number | (Content | number)[])[]} Children */

/**
 * @param {string} name
 * @param {Attributes | null} attributes
 * @param {...Children} children
 * @returns {Tree}
 */
export function tag(name, attributes, ...children) {
  const tree = {
    tag: name,
    key: attributes?.key ?? undefined,
    attributes: attributes ?? {},
    children: children
      .flat(2)
      .filter((child) => child !== null && child !== undefined && child !== false)
      .map((child) => (typeof child === 'number' ? String(child) : child)),
  };
  const label = attributes?.role === 'button' && attributes['aria-label'];
  if (label) tree.attributes = { ...attributes, 'aria-label': withVisibleText(String(label), tree) };
  return tree;
}

/** @type {(tree: Tree | string) => string[]} */
const collectTexts = (tree) =>
  typeof tree === 'string' ? [tree] : tree.tag === 'title' ? [] : tree.children.flatMap(collectTexts);

/**
 * The name of a shape must contain what is written on it, so that people can choose it by voice (WCAG 2.5.3).
 *
 * @param {string} label Parts that are joined by commas.
 * @param {Tree} tree
 */
function withVisibleText(label, tree) {
  const texts = collectTexts(tree).filter(Boolean);
  const visible = texts.join(' ');
  if (label.includes(visible)) return label;
  // Remove duplicates only for text that is shown in full, so that truncated text stays complete in the name.
  const parts = texts.filter((text) => !text.includes('…')).flatMap((text) => text.split(', '));
  return joinLabel(visible, ...label.split(', ').filter((part) => !parts.includes(part)));
}

/**
 * Join class names and skip empty ones.
 *
 * @param {...(string | false | null | undefined)} names
 */
export const classes = (...names) => names.filter(Boolean).join(' ');

/**
 * A label for screen readers, joined from its non-empty parts.
 *
 * @param {...(string | false | null | undefined)} parts
 */
export const joinLabel = (...parts) => parts.filter(Boolean).join(', ');

/** @param {string} text With `code` in backticks. */
export const withCode = (text) =>
  text.split('`').map((piece, index) => (index % 2 ? tag('code', null, piece) : piece));
