/**
 * Keeps every menu inside the window, and closes it on Escape and on a click elsewhere. A menu is a <details>
 * whose content floats above the page, so a new one needs only its style.
 */
import './double_click.js';

const MARGIN = 8; // px between a menu and the edge

/** The floating content of each open menu. */
const openMenus = () =>
  /** @type {HTMLElement[]} */ ([...document.querySelectorAll('details[open] > :not(summary)')]).filter(
    (each) => /absolute|fixed/.test(getComputedStyle(each).position) && each.checkVisibility(),
  );

/**
 * The part of the window in which nothing cuts the menu off.
 *
 * @param {HTMLElement} menu
 */
function roomFor(menu) {
  const { clientWidth, clientHeight } = document.documentElement;
  const boxes = [new DOMRect(0, 0, clientWidth, clientHeight)];
  for (let outer = menu; outer.parentElement && getComputedStyle(outer).position !== 'fixed';) {
    outer = outer.parentElement;
    if (getComputedStyle(outer).overflow !== 'visible') boxes.push(outer.getBoundingClientRect());
  }
  return {
    left: Math.max(...boxes.map(({ left }) => left)) + MARGIN,
    top: Math.max(...boxes.map(({ top }) => top)) + MARGIN,
    right: Math.min(...boxes.map(({ right }) => right)) - MARGIN,
    bottom: Math.min(...boxes.map(({ bottom }) => bottom)) - MARGIN,
  };
}

/**
 * Shrink and move a menu as far as needed.
 *
 * @param {HTMLElement} menu
 */
function keepInside(menu) {
  const { style } = menu;
  style.translate = style.maxWidth = style.maxHeight = style.overflow = '';
  const room = roomFor(menu);
  const [width, height] = [room.right - room.left, room.bottom - room.top];
  if (menu.offsetWidth > width) Object.assign(style, { maxWidth: `${width}px`, overflow: 'auto' });
  if (menu.offsetHeight > height) Object.assign(style, { maxHeight: `${height}px`, overflow: 'auto' });
  const box = menu.getBoundingClientRect();
  const x = Math.max(room.left - box.left, Math.min(room.right - box.right, 0));
  const y = Math.max(room.top - box.top, Math.min(room.bottom - box.bottom, 0));
  if (x || y) style.translate = `${x}px ${y}px`;
}

/** @param {HTMLElement} menu */
function closeMenu(menu) {
  const details = /** @type {HTMLDetailsElement} */ (menu.parentElement);
  if (menu.contains(document.activeElement)) details.querySelector('summary')?.focus({ preventScroll: true });
  details.open = false;
}

/** Where the buttons of the open menus are, and how much the menus hold. */
const layout = () =>
  JSON.stringify(
    openMenus().map((menu) => [menu.parentElement?.getBoundingClientRect(), menu.childElementCount]),
  );

let placed = '';
// A redraw can move a menu's button. Reposition the menu only then, because that resets its scroll position.
const redraws = new MutationObserver(() => layout() !== placed && placeAll());

function placeAll() {
  const menus = openMenus();
  menus.forEach(keepInside);
  placed = layout();
  if (menus.length) redraws.observe(document.body, { childList: true, characterData: true, subtree: true });
  else redraws.disconnect();
}

// In the capture phase, "toggle" arrives although it does not bubble, and Escape closes nothing but the menu.
addEventListener('toggle', placeAll, true);
addEventListener('resize', placeAll);
addEventListener(
  'click',
  ({ target }) => {
    for (const menu of openMenus())
      if (!menu.parentElement?.contains(/** @type {Node} */ (target))) closeMenu(menu);
  },
  true,
);
addEventListener(
  'keydown',
  (event) => {
    for (const menu of event.key === 'Escape' ? openMenus() : []) {
      event.stopPropagation();
      closeMenu(menu);
    }
  },
  true,
);
