/** A short message to the user. panels/toast.js draws it. */

/** @import { Page } from './page.js' */

/** @typedef {{text: string, isError: boolean, until: number}} Toast `until` is a time of `performance.now()`. */

const TOAST_SHOWN = 9000; // milliseconds

/**
 * Show a tip or a confirmation; with `isError`, that something has failed.
 *
 * @param {Page} page
 * @param {string} text
 */
export function showToast(page, text, { isError = false } = {}) {
  page.toast = { text, isError, until: performance.now() + TOAST_SHOWN };
  page.redraw();
}
