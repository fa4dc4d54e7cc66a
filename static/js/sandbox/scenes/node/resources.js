/** Memory over time, and CPU time in the periods of its limit. */
import { t } from '../../i18n.js';
import { tag } from '../../stage/tag.js';
import { pathOf } from '../kit/boxes.js';
import { SOFT, TONED } from '../kit/canvas.js';
import { bar } from '../kit/shapes.js';
import { block, formatDuration, formatMemory, line, resultBadge, toned } from './marks.js';

/** @import { Panel } from './marks.js' */

const PERIOD = 100; // ms; the kernel grants CPU time for each of them

/** @type {Panel} */
export function memoryPanel(canvas, box, { container, samples, usage, now, tone }) {
  const { request, limit } = container.memory;
  const runs = container.runs.flatMap(({ start, ...run }) => (start === null ? [] : [{ ...run, start }]));
  const since = Math.min(Math.max(runs[0]?.start ?? now, now - 120e6), runs.at(-1)?.end ?? now);
  const span = Math.max(now - since, 60e6);
  const scaleMax =
    limit || 1.2 * Math.max(request, usage?.memory ?? 1, ...samples.map((sample) => sample.memory));
  const [top, bottom, right] = [box.y + 22, box.y + box.height - 20, box.x + box.width];
  /** @param {number} at */
  const xOf = (at) => box.x + ((box.width - 10) * Math.max(at - since, 0)) / span;
  /** @param {number} size */
  const yOf = (size) => bottom - (bottom - top) * Math.min(size / scaleMax, 1);
  const curves = runs
    .filter((run) => (run.end ?? now) >= since)
    .map(({ start, end, cause }) => {
      const runSamples = samples.filter(({ at }) => at >= start && at <= (end ?? now));
      const last = runSamples.at(-1)?.memory ?? (end === null ? usage?.memory : undefined);
      if (last === undefined) return null;
      const visible = runSamples.filter(({ at }) => at > since);
      const first = runSamples.findLast(({ at }) => at <= since)?.memory ?? visible[0]?.memory ?? last;
      const points = [
        [xOf(start), bottom],
        [xOf(start), yOf(first)],
        ...visible.map((sample) => [xOf(sample.at), yOf(sample.memory)]),
        [xOf(end ?? now), yOf(last)],
      ];
      const floor = [xOf(end ?? now), bottom];
      return {
        shape: toned(
          tone,
          tag('path', { class: 'plot-area', d: pathOf([...points, floor]) }),
          tag('path', { class: 'plot-line', d: pathOf(end === null ? points : [...points, floor]) }),
        ),
        kill: cause === 'memory' && resultBadge(floor[0], yOf(last), false, 10),
      };
    });
  /** @param {number} size */
  const threshold = (size) => line(box.x, yOf(size), right, yOf(size), 'plot-line threshold');
  const isCrowded = yOf(request) - top < 20 || box.width < 420; // the label would touch a line
  const limitWords = t('limit {size}', { size: formatMemory(limit) });
  const requestWords = t('request {size}', { size: formatMemory(request) });
  return [
    curves.map((curve) => curve?.shape),
    line(box.x, bottom, right, bottom),
    limit > 0 && toned('fail', threshold(limit), canvas.text(box.x, top - 16, limitWords, TONED)),
    request > 0 && request !== limit && toned('plain', threshold(request)),
    request > 0 &&
      canvas.text(isCrowded ? right : box.x + 4, isCrowded ? top - 16 : yOf(request) - 10, requestWords, {
        ...SOFT,
        anchor: isCrowded ? 'end' : 'start',
      }),
    curves.map((curve) => curve?.kill),
    canvas.text(box.x, bottom + 13, t('memory over {time}', { time: formatDuration(span) }), SOFT),
    usage &&
      canvas.text(right, bottom + 13, t('now {size}', { size: formatMemory(usage.memory) }), {
        size: 12,
        bold: true,
        anchor: 'end',
      }),
  ];
}

/** @type {Panel} */
export function cpuPanel(canvas, box, { container, usage, tone }) {
  if (!usage) return [];
  const budget = Math.max(container.cpu.limit / 10, 1); // ms in each period
  const needs = usage.needs / 1000 || Infinity;
  const count = Math.min(Math.max(Math.ceil(needs / budget), 2), box.width < 420 ? 3 : 4);
  const width = box.width / count;
  const top = box.y + 46;
  const height = Math.min(box.height - 90, 64);
  const periods = Array.from({ length: count }, (_, index) => {
    const x = box.x + index * width;
    const works = (width * Math.max(Math.min(needs - index * budget, budget, PERIOD), 0)) / PERIOD;
    const waits = needs > (index + 1) * budget && budget < PERIOD;
    const style = { ...TONED, anchor: /** @type {const} */ ('middle') };
    return [
      toned(tone, block(x, top, works, height, 'level')),
      waits &&
        toned(
          'wait',
          block(x + works + 2, top, width - works - 4, height),
          width - works > 62 && canvas.text(x + (width + works) / 2, top + height / 2, t('throttled'), style),
        ),
      canvas.text(x, top + height + 12, `${index * PERIOD} ms`, SOFT),
    ];
  });
  const values = { limit: container.cpu.limit, budget, needs, percent: usage.throttled };
  const room = { width: box.width };
  const rule = [
    t('A limit of {limit}m allows {budget} ms of CPU time in each 100 ms.', values),
    t('{budget} ms of CPU time in each 100 ms', values),
  ];
  return [
    canvas.text(box.x, box.y + 8, rule, { ...room, bold: true }),
    usage.needs > 0 && canvas.text(box.x, box.y + 28, t('One request needs {needs} ms.', values), SOFT),
    periods,
    canvas.text(box.x, top + height + 34, t('throttled in about {percent} % of its periods', values), {
      ...room,
      bold: true,
      color: 'wait',
    }),
  ];
}

export const GAUGES_HEIGHT = 50;

/**
 * Memory and CPU as two bars, with a mark at the request. A bar ends at the limit, if there is one.
 *
 * @type {Panel}
 */
export function gauges(canvas, box, { container, usage, tone }) {
  if (!usage) return [];
  const width = box.width / 2 - 10;
  /** @param {number} amount */
  const millicores = (amount) => `${amount}m`;
  return [
    { name: t('memory'), used: usage.memory, unit: formatMemory, ...container.memory },
    { name: 'CPU', used: usage.cpu, unit: millicores, ...container.cpu },
  ].map(({ name, used, unit, request, limit }, index) => {
    const x = box.x + index * (width + 20);
    const scaleMax = limit || 1.5 * Math.max(request, used);
    const asked = request ? t('request {size}', { size: unit(request) }) : t('no request');
    const allowed = limit ? t('limit {size}', { size: unit(limit) }) : t('no limit');
    const mark = x + (width * request) / scaleMax;
    return [
      canvas.text(x, box.y + 10, `${name} ${unit(used)}`, { size: 12, bold: true }),
      bar({ x, y: box.y + 21, width, height: 8 }, request || limit ? used / scaleMax : 0, tone),
      request > 0 && line(mark, box.y + 18, mark, box.y + 32),
      canvas.text(x, box.y + 41, [`${asked}, ${allowed}`, limit ? allowed : asked], { ...SOFT, width }),
    ];
  });
}
