/** App traffic between pods: who calls whom, how often, and where it fails. Pure. */
import { rowsOf, rowOf } from '../state/projection.js';
import { formatRate, textWidth } from './tag.js';
import { t } from '../i18n.js';

/** The lanes in the order of the calls, and the routes along them. */
export function lanesOf(projection, geometry, pods) {
  const hops = {},
    drawn = [];
  if (!geometry.lanes.length) return { drawn, hops };
  rowsOf(projection, 'traffic')
    .sort(([one], [other]) => order(one) - order(other))
    .slice(0, geometry.lanes.length)
    .forEach(([key, row], index) => {
      const [from, to] = key.split('>');
      const y = geometry.lanes[index];
      const ofApp = (app) =>
        rowsOf(projection, 'pods').filter(
          ([pod, fields]) => fields.app === app && pods.places[pod] && fields.node,
        );
      const shift = (index - 1) * 3.5; // keeps the connections of two lanes to one pod apart
      const all = Object.entries(row.per_pod ?? {})
        .filter(([pod]) => pods.places[pod] && rowOf(projection, 'pods', pod)?.node)
        .map(([pod, counts]) => ({
          pod,
          x: pods.places[pod].x + (pods.places[pod].big ? 0 : shift),
          top: geometry.lanesTop,
          from: 0, // where its requests come from
          rate: counts.rate,
          // a stopped pod answers nothing, even if it did within the last ten seconds
          failing:
            Boolean(rowOf(projection, 'pods', pod)?.stopped) ||
            (counts.failed > 0 && counts.failed >= counts.rate * 0.5),
        }));
      const sources =
        from === 'users'
          ? []
          : ofApp(from)
              .filter(([, fields]) => fields.ready && !fields.stopped)
              .map(([pod]) => pods.places[pod].x + (pods.places[pod].big ? 0 : shift))
              .filter((x, place, every) => every.indexOf(x) === place);
      const hue =
        (((rowsOf(projection, 'pods').find(([, fields]) => fields.app === to)?.[1].shape ?? index + 1) - 1) %
          8) +
        1;
      const start = from === 'users' ? geometry.bus.x - 6 : 0;
      for (const tap of all) tap.from = start || nearest(sources, tap.x);
      for (const tap of all) hops[tap.pod] = { y, x: tap.x, top: tap.top, start: tap.from, hue };
      drawn.push({
        key,
        title: from === 'users' ? t('to {app}', { app: to }) : t('{from} to {to}', { from, to }),
        titled: geometry.left > 100,
        app: hue,
        y,
        labelX: 16,
        from: start,
        sumX: geometry.bus.x + geometry.bus.width,
        rate: row.rate,
        sources,
        taps: mergeTaps(all),
      });
    });
  return {
    drawn: drawn.map((lane) => ({
      ...lane,
      taps: lane.taps.map((tap) => ({ ...tap, isSaid: hasRoom(tap, drawn) })),
    })),
    hops,
  };
}

/**
 * The nearest of some positions, or 0.
 *
 * @param {number[]} all
 * @param {number} x
 */
const nearest = (all, x) =>
  all.reduce((best, each) => (Math.abs(each - x) < Math.abs(best - x) ? each : best), all[0] ?? 0);

/** Merge the connections of pods that share a tile. */
function mergeTaps(taps) {
  const found = new Map();
  for (const tap of taps) {
    const one = found.get(tap.x);
    if (!one) found.set(tap.x, { ...tap });
    else {
      one.rate += tap.rate;
      one.failing &&= tap.failing;
    }
  }
  return [...found.values()];
}

/** Whether there is room for a rate beside its connection. */
const hasRoom = (tap, lanes) => {
  const end = tap.x + 10 + textWidth(formatRate(tap.rate), 11);
  return !lanes.some((lane) => lane.taps.some((other) => other.x > tap.x + 2 && other.x < end));
};

const order = (key) => ['users>web', 'web>api', 'api>db'].indexOf(key) + 1 || 9;
