/** Zooms from the map into a part, and out again. */
import { prefersReducedMotion } from '../../shared/motion.js';
import { centreOf } from '../scenes/kit/boxes.js';
import { boxAround } from './fit.js';

/** @import { Drawing } from '../scenes/kit/types.js' */
/** @import { Page } from '../state/page.js' */

const DURATION = 450; // milliseconds
/** @type {Record<string, string>} The component whose inside a scene shows. */
const PROGRAMS = {
  cluster: 'api-server',
  objects: 'controller-manager',
  scheduler: 'scheduler',
  etcd: 'etcd',
  node: 'kubelet',
  network: 'kube-proxy',
};

/** The patterns of the part whose inside was drawn last. Empty for the map, and null before any drawing. */
let openPart = /** @type {string[] | null} */ (null);

/**
 * Call this before a new drawing replaces `page.drawing`.
 *
 * @param {Page} page
 * @param {Drawing} drawing
 */
export function zoomOnChange(page, drawing) {
  const { name, focus, isMap } = page.scene;
  const previous = openPart;
  openPart = isMap ? [] : [name === 'node' ? focus : '', `components/*/${PROGRAMS[name]}`];
  if (!previous || !page.drawing || isMap === (previous.length === 0) || prefersReducedMotion()) return;
  const [map, patterns] = isMap ? [drawing, previous] : [page.drawing, openPart];
  const part = patterns.map((pattern) => boxAround(map, [pattern])).find(Boolean);
  if (!part) return;
  const [x, y] = centreOf(part);
  const transformOrigin = `${x}px ${y}px`;
  const from = { transformOrigin, transform: `scale(${isMap ? 2.5 : 0.15})`, opacity: 0 };
  const to = { transformOrigin, transform: 'scale(1)', opacity: 1 };
  page.part('things').animate([from, to], { duration: DURATION, easing: 'cubic-bezier(.2,.7,.2,1)' });
}
