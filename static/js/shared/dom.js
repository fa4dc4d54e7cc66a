/** Typed access to the elements of the page. */

/** @typedef {HTMLElement | SVGElement} PageElement Both kinds have `dataset`, `style` and `focus`. */

/**
 * Return an element that the page's template always contains. Throws if it is missing.
 *
 * @param {string} selector
 * @param {ParentNode} [parent]
 */
export function requireElement(selector, parent = document) {
  const element = parent.querySelector(selector);
  if (!element) throw new Error(`The page has no element ${selector}.`);
  return /** @type {HTMLElement} */ (element);
}

/**
 * Return the nearest element at or around the target of an event that matches a selector.
 *
 * @param {Pick<Event, 'target'>} event
 * @param {string} selector
 * @returns {PageElement | null}
 */
export const closestToTarget = ({ target }, selector) =>
  target instanceof Element ? target.closest(selector) : null;

/**
 * Focus an element, if there is one.
 *
 * @param {Element | null | undefined} element
 * @param {FocusOptions} [options]
 */
export function focusElement(element, options) {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus(options);
}
