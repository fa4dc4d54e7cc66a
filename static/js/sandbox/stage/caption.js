/**
 * The caption of the turning point at which the clock is paused. It is placed in free space near its subject.
 * If there is none, it gets a row of its own below the picture.
 */
import { ArrowRight, RotateCcw, X } from 'lucide';
import { t } from '../i18n.js';
import { inlineIcon } from '../scenes/kit/icons.js';
import { findFreeRoom } from './free_room.js';
import { render } from './svg.js';
import { tag } from './tag.js';

/** @import { IconNode } from 'lucide' */
/** @import { Drawing } from '../scenes/index.js' */
/** @import { Box } from '../scenes/kit/boxes.js' */
/** @import { Page } from '../state/page.js' */
/** @import { TurningPoint } from '../state/turning_points.js' */
/** @import { Size } from './stage.js' */
/** @import { Tree } from './tag.js' */

const WIDTHS = [640, 540, 460, 360, 280, 220]; // the widths to try, in px
const STACKED_BELOW = 300; // px of width; then the buttons are below the sentence
const BELOW_MARGIN = 12; // px around a caption in its own row

/**
 * The sizes that each caption can have, and the text for which they were measured.
 *
 * @type {WeakMap<Element, {text: string, sizes: (Size & {layout: string})[]}>}
 */
const measurements = new WeakMap();

/** @type {(action: string, label: string, icon: IconNode) => Tree} */
const iconButton = (action, label, icon) =>
  tag(
    'button',
    {
      key: action,
      type: 'button',
      class: 'icon-button',
      'data-act': action,
      'aria-label': label,
      title: label,
    },
    inlineIcon(icon),
  );

/**
 * Show the caption of a turning point, or hide it. Returns whether it is a new one.
 *
 * @param {Page} page
 * @param {TurningPoint | null} point
 */
export function showCaption(page, point) {
  const box = page.part('turning');
  const isNew = point !== null && box.dataset.point !== point.number;
  box.hidden = point === null;
  box.dataset.point = point?.number ?? '';
  if (!point) return false;
  const { mayTravel } = page;
  render(box, [
    tag(
      'p',
      { key: 'message', class: 'message-text', lang: 'en' },
      point.message.replace(/\b-(?=\d)/g, '\u2011'), // do not break a name such as worker-2
    ),
    page.playback.isHeld &&
      tag('p', { key: 'held', class: 'held' }, t('Your instructor continues with the whole class.')),
    tag(
      'p',
      { key: 'buttons', class: 'ways' },
      mayTravel &&
        tag(
          'button',
          { key: 'next', type: 'button', class: 'continue', 'data-act': 'next', 'data-continue': '' },
          t('Continue'),
          inlineIcon(ArrowRight),
        ),
      mayTravel && iconButton('again', t('See it again, slowly'), RotateCcw),
      iconButton('hide-point', t('Hide this caption'), X),
    ),
  ]);
  // Do not move the focus while the user is typing.
  if (isNew && (document.activeElement === document.body || document.activeElement instanceof SVGElement))
    /** @type {HTMLElement | null} */ (box.querySelector('[data-continue]'))?.focus({ preventScroll: true });
  return isNew;
}

/**
 * Returns the px that the caption takes from the height of the picture.
 *
 * @param {HTMLElement} box
 * @param {Drawing} drawing
 * @param {Box | null} subject
 * @param {Size} room
 */
export function placeCaption(box, drawing, subject, room) {
  // A style sheet has hidden it, or given it a place outside the picture.
  if (!box.offsetParent) return 0;
  const middle = { x: room.width / 2, y: room.height / 2, width: 0, height: 0 };
  const placement =
    drawing.height <= room.height &&
    findFreeRoom(drawing.occupied, subject ?? middle, measureSizes(box), room);
  box.dataset.place = placement ? placement.layout : 'below';
  /** @param {'x' | 'y' | 'width'} name */
  const inPx = (name) => (placement ? `${placement[name]}px` : '');
  Object.assign(box.style, { left: inPx('x'), top: inPx('y'), width: inPx('width') });
  return placement ? 0 : box.offsetHeight + BELOW_MARGIN;
}

/** @param {HTMLElement} box */
function measureSizes(box) {
  const text = box.textContent;
  const measurement = measurements.get(box);
  if (measurement?.text === text) return measurement.sizes;
  const sizes = WIDTHS.map((maxWidth) => {
    const layout = maxWidth < STACKED_BELOW ? 'stacked' : 'beside';
    box.dataset.place = layout;
    Object.assign(box.style, { left: '0', width: 'max-content', maxWidth: `${maxWidth}px` });
    return { width: box.offsetWidth + 1, height: box.offsetHeight, layout };
  });
  box.style.maxWidth = '';
  measurements.set(box, { text, sizes });
  return sizes;
}
