/** Turns keys into actions, and moves the focus within the picture and the fault menu. */
import { focusElement } from '../../shared/dom.js';
import { areLettersOn } from '../../shared/letter_keys.js';
import { closeMenu } from '../actions/fault_menu.js';
import { act } from '../actions/index.js';
import { select } from '../actions/selection.js';
import { findInsideAction } from '../scenes/index.js';
import { findNearestItem, findSiblingItem } from './focus.js';
import { ACTIONS_BY_KEY, SHORTCUTS_BY_KEY } from './keymap.js';
import { scrubWithKey } from './scrub.js';
import { runShortcut } from './shortcuts.js';

/** @import { Page } from '../state/page.js' */

/** @type {Record<string, [number, number]>} */
const DIRECTIONS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
/** @type {Record<string, number>} */
const PAGE_STEPS = { PageDown: 1, PageUp: -1 };
/** @type {Record<string, number>} */
const MENU_STEPS = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };
/** @type {Record<string, string>} */
const ALT_SHORTCUTS = { ArrowRight: 'next', ArrowLeft: 'event-back' };

/**
 * @param {Page} page
 * @param {KeyboardEvent} event
 */
export function onKeyDown(page, event) {
  const { key, target } = event;
  if (event.ctrlKey || event.metaKey || !(target instanceof Element)) return;
  if (target.closest('.faultmenu')) return onMenuKeyDown(page, event, target);
  if (key === 'Escape') return runShortcut(page, 'escape');
  if (target.matches('input, textarea, select')) return;
  if (event.altKey) {
    if (!(key in ALT_SHORTCUTS)) return;
    event.preventDefault(); // or the browser would leave the page
    return runShortcut(page, ALT_SHORTCUTS[key]);
  }
  if (!target.closest('.stage, .depth, .dock')) return;
  const isHandled =
    (target.closest('.dock') && scrubWithKey(page, event)) ||
    moveFocusWithKey(page, key, target) ||
    (key === 'Enter' && activate(page, target)) ||
    runKeyShortcut(page, key, target);
  if (isHandled) event.preventDefault();
}

/**
 * The arrow keys move the focus in their direction. Page Down and Page Up visit every item in turn, including
 * nested ones.
 *
 * @param {Page} page
 * @param {string} key
 * @param {Element} target
 * @returns {boolean} Whether the key was handled.
 */
function moveFocusWithKey(page, key, target) {
  const item = target.closest('[data-walk]') ?? target.closest('[data-see]');
  if (item && key in DIRECTIONS) focusElement(findNearestItem(page.root, item, DIRECTIONS[key]));
  else if (item && key in PAGE_STEPS) focusElement(findSiblingItem(item, PAGE_STEPS[key]));
  else if (target.matches('.depth') && key in DIRECTIONS) focusElement(target.querySelector('[data-walk]'));
  else return false;
  return true;
}

/**
 * Handle Enter on a shape: run its action, open the scene of its component, or select it.
 *
 * @param {Page} page
 * @param {Element} target
 * @returns {boolean} Whether the key was handled. The browser handles real buttons.
 */
function activate(page, target) {
  const shape = target.closest('[data-see]');
  if (!shape && !target.matches('[role="button"][data-act]')) return false;
  const reference = shape?.getAttribute('data-see') ?? '';
  const opensInside = reference.startsWith('components/') && !page.selection.picks?.among.includes(reference);
  const action = target.getAttribute('data-act') ?? (opensInside ? findInsideAction(reference) : '');
  if (action) act(page, action, target);
  else if (shape) select(page, reference, { origin: shape });
  return true;
}

/**
 * Handle Space and the single characters of keymap.js.
 *
 * @param {Page} page
 * @param {string} key
 * @param {Element} target
 * @returns {boolean} Whether the key was handled.
 */
function runKeyShortcut(page, key, target) {
  const letter = key.toLowerCase();
  if (key === ' ' && !target.matches('button')) runShortcut(page, 'space');
  else if (key in ACTIONS_BY_KEY && areLettersOn()) act(page, ACTIONS_BY_KEY[key], target);
  else if (letter in SHORTCUTS_BY_KEY && areLettersOn()) runShortcut(page, SHORTCUTS_BY_KEY[letter]);
  else return false;
  return true;
}

/**
 * @param {Page} page
 * @param {KeyboardEvent} event
 * @param {Element} target
 */
function onMenuKeyDown(page, event, target) {
  const { key } = event;
  if (key === 'Tab') return closeMenu(page);
  if (key === 'Escape') {
    event.preventDefault();
    event.stopPropagation();
    return closeMenu(page);
  }
  const items = [...page.part('menu').querySelectorAll('[role="menuitem"]')];
  if (key === 'Home') focusElement(items.at(0));
  else if (key === 'End') focusElement(items.at(-1));
  else if (key in MENU_STEPS)
    focusElement(items.at((items.indexOf(target) + MENU_STEPS[key]) % items.length));
  else return;
  event.preventDefault();
}
