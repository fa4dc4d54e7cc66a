/** A lane of app traffic: a connection to each receiving pod, with request rates and their sum. */
import { truncate, formatRate, tag } from '../tag.js';
import { cross } from '../glyphs.js';

const DOT_SPEED = 260; // px per second

/**
 * The number of requests on the way to the pods of a lane at the same time.
 *
 * @param {any} lane
 * @param {number} pace
 */
export const passingOn = (lane, pace) =>
  lane.taps.reduce((sum, tap) => sum + dotsTo(tap, lane, pace).count, 0);

/**
 * How many requests are on the way to a pod, and how long each takes. They begin at the visitors or at the
 * next pod that sends any.
 */
function dotsTo(tap, { from, y }, pace) {
  const start = from || tap.from || tap.x;
  const lasts = (Math.abs(tap.x - start) + y - tap.top) / DOT_SPEED;
  return { start, lasts, count: tap.failing ? 0 : Math.round(tap.rate * pace * lasts) };
}

const endsOf = ({ sources, taps, from }) => {
  const ends = [...sources, ...taps.map((tap) => tap.x), ...(from ? [from] : [])];
  return [Math.min(...ends), Math.max(...ends), ends.length];
};

/**
 * A dot for each request on the way: along the lane, and then up to its pod. The browser moves each dot on a
 * layer of its own, so they are drawn last: shapes above them would need further layers.
 *
 * @param {any} lane
 * @param {number} pace Cluster seconds a second.
 */
export const drawPassing = (lane, pace) =>
  lane.taps.flatMap((tap) => {
    const { start, lasts, count } = dotsTo(tap, lane, pace);
    return Array.from({ length: count }, (_, place) =>
      tag('circle', {
        key: `passing/${tap.pod}/${count}/${place}`,
        class: `passing app${lane.app}`,
        r: 3.5,
        cx: start,
        cy: lane.y,
        motion: 'pass',
        'data-pass': `${tap.x - start} ${tap.top + 6 - lane.y} ${lasts.toFixed(2)} ${((lasts * place) / count).toFixed(2)}`,
      }),
    );
  });

/**
 * @param {{
 *   key: string,
 *   title: string,
 *   app: number,
 *   y: number,
 *   labelX: number,
 *   from: number,
 *   sumX: number,
 *   rate: number,
 *   sources: number[],
 *   taps: {pod: string, x: number, top: number, rate: number, failing: boolean, isSaid: boolean}[],
 *   titled: boolean,
 * }} lane
 */
export function draw({ key, title, app, y, labelX, from, sumX, rate, sources, taps, titled }) {
  const [left, right, count] = endsOf({ sources, taps, from });
  return tag(
    'g',
    { key: `traffic/${key}`, class: `lane app${app}`, 'data-lane': key },
    titled &&
      tag(
        'text',
        { class: 'title', x: labelX, y: y + 4 },
        truncate(title, from ? from - labelX - 6 : 84, 11),
      ),
    count > 1 &&
      tag('path', {
        class: 'flow',
        d: `M${left} ${y}H${right}`,
        'stroke-width': (1 + Math.log2(Math.max(rate, 1)) / 3).toFixed(2),
      }),
    taps.map((tap) =>
      tag(
        'g',
        { key: tap.pod, class: tap.failing ? 'tap failing' : 'tap' },
        tag('path', { class: 'halo', d: `M${tap.x} ${y - 1.5}V${tap.top + 6}` }),
        tag('path', { class: 'stem', d: `M${tap.x} ${y}V${tap.top + (tap.failing ? 8 : 5)}` }),
        tap.failing
          ? tag('path', {
              class: 'stopcross',
              d: cross(3.6),
              transform: `translate(${tap.x} ${tap.top + 4})`,
            })
          : tag('path', { class: 'head', d: `M${tap.x} ${tap.top}l4 7h-8z` }),
        tap.isSaid &&
          !tap.failing &&
          tag('text', { class: 'rate', x: tap.x + 7, y: tap.top + 14 }, formatRate(tap.rate)),
      ),
    ),
    sources.map((x) => tag('circle', { key: `from${x}`, class: 'source', cx: x, cy: y, r: 3.6 })),
    tag('text', { class: 'sum', x: sumX, y: y + 4, 'text-anchor': 'end' }, formatRate(rate)),
  );
}
