/** The divider of the workbench. It follows the pointer and the arrow keys, and the browser remembers its place. */
import { readStored, store } from '../../shared/storage.js';

/** @import { Page } from '../state/page.js' */

const WIDTH_STORAGE_KEY = 'k8sarch-panel-width';
// The width of the panel, in percent of the frame.
const WIDTH_MIN = 30;
const WIDTH_MAX = 70;
/** @type {Record<string, number>} */
const STEPS_BY_KEY = { ArrowLeft: 3, ArrowRight: -3 };

/** @param {Page} page */
export function listenForResizing({ frame, part }) {
  if (!frame) return;
  const divider = part('divider');
  const panel = part('panel');
  const measureWidth = () => Math.round((100 * panel.offsetWidth) / frame.offsetWidth);
  /** @param {number} percent */
  const setWidth = (percent) => {
    const width = Math.min(Math.max(percent, WIDTH_MIN), WIDTH_MAX);
    frame.style.setProperty('--panel-width', `${width}%`);
    store(WIDTH_STORAGE_KEY, String(width));
  };

  const storedWidth = Number(readStored(WIDTH_STORAGE_KEY));
  if (storedWidth) setWidth(storedWidth);
  new ResizeObserver(() => (divider.ariaValueNow = String(measureWidth()))).observe(panel);
  divider.addEventListener('pointerdown', (event) => {
    event.preventDefault(); // or dragging would select text
    divider.setPointerCapture(event.pointerId);
  });
  divider.addEventListener('pointermove', ({ pointerId, clientX }) => {
    if (!divider.hasPointerCapture(pointerId)) return;
    const { left, right, width } = frame.getBoundingClientRect();
    const distanceToEdge = document.dir === 'rtl' ? clientX - left : right - clientX;
    setWidth((100 * distanceToEdge) / width);
  });
  divider.addEventListener('keydown', ({ key, altKey }) => {
    if (altKey || !(key in STEPS_BY_KEY)) return;
    const direction = document.dir === 'rtl' ? -1 : 1;
    setWidth(measureWidth() + direction * STEPS_BY_KEY[key]);
  });
}
