/** Opens, places and closes the fault menu of a machine. */
import { focusElement } from '../../shared/dom.js';
import { render } from '../../shared/svg.js';
import * as faultmenu from '../panels/faultmenu.js';
import { rowOf } from '../projection/projection.js';

/** @import { Page } from '../state/page.js' */

/**
 * Open the menu and focus it. If the user cannot act on this machine, close the menu instead.
 *
 * @param {Page} page
 * @param {string} machine
 * @param {Element | null} [origin]
 */
export function openMenu(page, machine, origin = null) {
  if (!page.mayAct || !page.hasProjection || !rowOf(page.projection, 'machines', machine))
    return closeMenu(page);
  const { selection } = page;
  const menu = page.part('menu');
  if (selection.menu !== machine)
    selection.menuOrigin =
      origin?.closest('[data-see]') ?? page.root.querySelector(`[data-see="machines/${machine}"]`);
  selection.menu = machine;
  if (page.usesCard && page.drawer.tab === 'because') page.drawer.tab = '';
  page.redraw();
  render(menu, faultmenu.draw(page.projection, page.faults, machine, { mayBuild: page.mayBuild }));
  menu.hidden = false;
  placeMenu(
    menu,
    page.drawing?.places[`machines/${machine}`] ?? { x: 0, y: 0, width: 0 },
    page.part('scroller'),
  );
  menu.scrollIntoView({ block: 'nearest' }); // on the home page, the stage may end below the window
  focusElement(menu.querySelector('[role="menuitem"]'), { preventScroll: true });
}

/**
 * Close the menu and restore the focus.
 *
 * @param {Page} page
 */
export function closeMenu(page) {
  const { selection, root } = page;
  page.redraw();
  if (!selection.menu) return;
  selection.menu = null;
  const menu = page.part('menu');
  const hadFocus = menu.contains(document.activeElement);
  menu.hidden = true;
  if (!hadFocus) return;
  const successor = selection.menuOrigin?.isConnected
    ? selection.menuOrigin
    : root.querySelector('[data-see][tabindex="0"]');
  focusElement(successor, { preventScroll: true });
}

/**
 * Place the menu beside its machine, and cover the machine only if there is no room.
 *
 * @param {HTMLElement} menu
 * @param {{x: number, y: number, width: number}} machine
 * @param {HTMLElement} scroller
 */
function placeMenu(menu, machine, scroller) {
  const { offsetWidth: width, offsetHeight: height } = menu;
  const left = machine.x - scroller.scrollLeft;
  const top = machine.y - scroller.scrollTop;
  const right = left + machine.width + 10;
  const x =
    right + width + 8 <= scroller.clientWidth
      ? right
      : left - width - 10 >= 8
        ? left - width - 10
        : Math.max(scroller.clientWidth - width - 8, 8);
  const y = Math.max(Math.min(top, scroller.clientHeight - height - 8), 8);
  menu.style.left = `${x}px`;
  menu.style.top = `${y}px`;
}
