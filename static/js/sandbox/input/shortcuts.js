/** What the keyboard shortcuts do. keyboard.js and keymap.js map keys to the names used here. */
import { closePanel, openTab } from '../actions/drawer.js';
import { closeMenu, openMenu } from '../actions/fault_menu.js';
import { act } from '../actions/index.js';
import { askWhy } from '../actions/selection.js';
import { areBothShown } from '../compare/comparison.js';
import { closeMessages } from '../components/depth.js';
import { placeCard } from '../panels/frame.js';
import { SPEEDS } from '../panels/transport.js';
import { rowOf } from '../projection/projection.js';
import { findCurrentTurningPoint } from '../state/turning_points.js';

/** @import { Page } from '../state/page.js' */

/**
 * @param {Page} page
 * @param {string} name
 */
export function runShortcut(page, name) {
  const focused = document.activeElement?.closest('[data-see]') ?? null;
  const reference = focused?.getAttribute('data-see') ?? '';
  page.redraw();
  switch (name) {
    case 'escape':
      return closeTopmost(page);
    case 'because':
      if (focused) placeCard(page, focused);
      return reference && askWhy(page, reference);
    case 'faults': {
      const machine = reference.startsWith('pods/')
        ? rowOf(page.projection, 'pods', reference.slice('pods/'.length))?.node
        : reference.split('/')[1];
      return machine && openMenu(page, machine, focused);
    }
    case 'recent':
    case 'keys':
      return act(page, name);
    case 'kubectl':
    case 'timers':
      return openTab(page, name);
    default:
      return page.mayTravel && controlClock(page, name);
  }
}

/**
 * Handle Escape.
 *
 * @param {Page} page
 */
function closeTopmost(page) {
  const { causes, drawer, selection } = page;
  if (selection.menu) closeMenu(page);
  else if (areBothShown(page)) act(page, 'compare');
  else if (page.depths.isOpen) closeMessages(page);
  else if (causes.trail.length) act(page, 'back');
  else if (drawer.tab === 'because' && page.usesCard) closePanel(page);
  else if (page.playback.endingCard === 'open') act(page, 'close-ending');
  else if (!page.scene.isMap) act(page, 'scene:cluster');
  else if (drawer.tab === 'because' && !page.hasText) closePanel(page);
  else selection.reference = null;
}

/**
 * @param {Page} page
 * @param {string} name
 */
function controlClock(page, name) {
  const { paused, speed } = page.playback.playhead;
  /** @param {number} step */
  const speedAction = (step) => {
    const next = SPEEDS[SPEEDS.indexOf(speed) + step];
    return next && `speed:${next}`;
  };
  const action = {
    space: page.variant !== 'full' && findCurrentTurningPoint(page) ? 'next' : paused ? 'play' : 'pause',
    live: 'live',
    next: 'next',
    'event-back': 'previous',
    'cause-back': 'step:cause:back',
    'cause-on': 'step:cause',
    faster: speedAction(1),
    slower: speedAction(-1),
  }[name];
  if (action) act(page, action);
}
