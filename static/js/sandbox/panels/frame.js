/** Tells the styles of the frame what is open, and draws the tabs of a narrow workbench. */
import { t } from '../../shared/i18n.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';

/** @import { Page } from '../state/page.js' */

/** @param {Page} page */
export function drawFrame(page) {
  const { drawer, root } = page;
  const isCard = page.usesCard && drawer.tab === 'because';
  const panel = isCard ? 'card' : drawer.isOpen ? 'open' : 'closed';
  const view = drawer.showsTask ? 'task' : panel === 'open' ? 'terminal' : 'picture';
  if (root.dataset.panel !== panel) root.dataset.panel = panel;
  if (root.dataset.view !== view) root.dataset.view = view;
  const labels = { task: t('Task'), picture: t('Picture'), terminal: t('Terminal') };
  render(
    page.part('views'),
    Object.entries(labels).map(([name, label]) =>
      tag(
        'button',
        { type: 'button', 'data-act': `view:${name}`, 'aria-pressed': String(name === view) },
        label,
      ),
    ),
  );
}

/**
 * Put the card into the corner that is farthest from a thing.
 *
 * @param {Page} page
 * @param {Element} thing
 */
export function placeCard({ part }, thing) {
  const box = thing.getBoundingClientRect();
  const room = part('viewport').getBoundingClientRect();
  const roomLeft = box.left - room.left;
  const roomRight = room.right - box.right;
  const side = roomLeft > roomRight ? 'left' : 'right';
  const half = box.top - room.top > room.bottom - box.bottom ? 'top' : 'bottom';
  part('panel').dataset.place = `${side} ${half}`;
  part('panel').style.setProperty('--free-width', `${Math.max(roomLeft, roomRight)}px`);
}
