/** Scales the projector's content so that it fits the screen. */
import { requireElement } from '../shared/dom.js';

const QUESTION_SIZES = { max: 76, min: 32, step: 4 }; // px at 1440 x 900
const SCALES = { max: 1, min: 0.5, step: 0.05 };
const PICTURE = { width: 800, height: 560 }; // px in which a cluster is complete, with the bars around it

const main = requireElement('.projector-main');

const hasRoom = () => main.scrollHeight <= main.clientHeight;

/**
 * Set a property to the largest of its values with which everything has room.
 *
 * @param {string} name
 * @param {{max: number, min: number, step: number}} range
 */
function shrink(name, { max, min, step }) {
  for (let value = max; value >= min; value -= step) {
    document.body.style.setProperty(name, String(value));
    if (hasRoom()) return;
  }
}

/** A question is as large as it can be. If that is not enough, everything shrinks. */
function fit() {
  document.body.style.removeProperty('--fit');
  shrink('--question-size', QUESTION_SIZES);
  shrink('--fit', SCALES);
  const room = main.querySelector('.projector-stage');
  if (!room?.clientWidth) return;
  const zoom = Math.min(room.clientWidth / PICTURE.width, room.clientHeight / PICTURE.height);
  main.style.setProperty('--zoom', zoom.toFixed(3));
}

document.body.addEventListener('htmx:wsAfterMessage', fit);
addEventListener('resize', fit);
fit();
