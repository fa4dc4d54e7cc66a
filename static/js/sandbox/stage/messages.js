/**
 * Animates the messages of a frame along the routes of the scene. They are not part of the projection. With
 * reduced motion, only the numbered arrows of the scene show them.
 */
import { pointAlong } from '../scenes/kit/boxes.js';
import { widthOf } from '../scenes/kit/canvas.js';
import { COMPONENTS } from '../scenes/kit/icons.js';
import { anyMachine, routeBetween } from '../scenes/kit/routes.js';
import { isQuiet } from './motion.js';
import { render } from './svg.js';
import { classes, tag, truncate } from './tag.js';

/** @import { Page } from '../state/page.js' */

const AT_ONCE_MAX = 12;
const LABEL_MAX = 150; // px
const FRAMES = 12;
const TRAVELS = 900; // milliseconds

/**
 * @param {Page} page
 * @param {[string, string, string, number, number, string, string][]} messages As in a frame.
 */
export function animateMessages(page, messages) {
  if (!page.drawing || document.hidden || isQuiet()) return;
  const flights = messages
    .map(([kind, from, to, , , outcome, label]) => {
      return { kind, from, to, outcome, label, points: routeBetween(page.drawing.routes, from, to) };
    })
    .filter(({ points }) => points);
  const layer = page.part('messages');
  for (const flight of flights) if (layer.childElementCount < AT_ONCE_MAX) travel(layer, flight);
}

function travel(layer, { kind, from, to, outcome, label, points }) {
  const program = from.split('/')[1];
  const tone = outcome !== 'done' ? 'fail' : program in COMPONENTS ? program : 'you';
  // One label at a time is readable on a route. Further messages there are dots.
  const route = [from, to]
    .map((address) => (/^cp-/.test(address) && kind !== 'raft' ? anyMachine(address) : address))
    .sort()
    .join(' ');
  const isTaken = [...layer.children].some((each) => each.getAttribute('data-route') === route);
  const text =
    isTaken || (kind === 'response' && outcome === 'done')
      ? ''
      : truncate(label.split('/')[0], LABEL_MAX, 12, true);
  const width = widthOf(text, { size: 12, bold: true }) + 16;
  const group = document.createElementNS('http://www.w3.org/2000/svg', 'g');
  group.setAttribute('class', classes('flight', `tone-${tone}`));
  group.setAttribute('data-message', kind);
  if (text) group.setAttribute('data-route', route);
  layer.append(group);
  render(
    group,
    text
      ? [
          tag('rect', { x: -width / 2, y: -10, width, height: 20, rx: 10 }),
          tag('text', { y: 4, 'font-size': 12, 'text-anchor': 'middle', class: 'bold in-inverse' }, text),
        ]
      : [tag('circle', { r: 5 })],
  );
  const reach = outcome === 'lost' ? 0.85 : 1;
  const frames = Array.from({ length: FRAMES + 1 }, (_, index) => {
    const [x, y] = pointAlong(points, (reach * index) / FRAMES);
    return { transform: `translate(${x}px,${y}px)`, opacity: index % FRAMES ? 1 : 0 };
  });
  const flight = group.animate(frames, { duration: text ? 1.5 * TRAVELS : TRAVELS, easing: 'ease-in-out' });
  flight.onfinish = flight.oncancel = () => group.remove();
}
