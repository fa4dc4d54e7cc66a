/** Memory over time, and CPU time in the periods of its limit. */
import { formatNumber, t } from '../../../shared/i18n.js';
import { tag } from '../../../shared/tag.js';
import { pathOf } from '../kit/boxes.js';
import { SOFT, TONED } from '../kit/canvas.js';
import { drawMeter } from '../kit/shapes.js';
import { drawBlock, formatDuration, formatMemory, drawLine, drawResultBadge, withTone } from './marks.js';

/** @import { Panel } from './marks.js' */

const CFS_PERIOD = 100; // ms; the kernel grants CPU time for each of them

/** @type {Panel} */
export function drawMemoryPanel(canvas, box, { container, samples, usage, now, tone }) {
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
        shape: withTone(
          tone,
          tag('path', { class: 'plot-area', d: pathOf([...points, floor]) }),
          tag('path', { class: 'plot-line', d: pathOf(end === null ? points : [...points, floor]) }),
        ),
        kill: cause === 'memory' && drawResultBadge(floor[0], yOf(last), false, 10),
      };
    });
  /** @param {number} size */
  const drawThreshold = (size) => drawLine(box.x, yOf(size), right, yOf(size), 'plot-line threshold');
  const isLimit = request === limit; // they share a line
  const requestY = yOf(request) + (yOf(request) - top < 20 ? 12 : -10); // below, if the limit is close
  const limitWords = t('limit {size}', { size: formatMemory(limit) });
  const requestWords = t('request {size}', { size: formatMemory(request) });
  return [
    curves.map((curve) => curve?.shape),
    drawLine(box.x, bottom, right, bottom),
    limit > 0 && withTone('fail', drawThreshold(limit), canvas.text(box.x, top - 16, limitWords, TONED)),
    request > 0 && !isLimit && withTone('plain', drawThreshold(request)),
    request > 0 &&
      canvas.text(isLimit ? right : box.x + 4, isLimit ? top - 16 : requestY, requestWords, {
        ...SOFT,
        anchor: isLimit ? 'end' : 'start',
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
export function drawCpuPanel(canvas, box, { container, usage, tone }) {
  if (!usage) return [];
  const budget = Math.max(container.cpu.limit / 10, 1); // ms in each period
  const neededMs = usage.needs / 1000 || Infinity;
  const count = Math.min(Math.max(Math.ceil(neededMs / budget), 2), box.width < 420 ? 3 : 4);
  const width = box.width / count;
  const top = box.y + 46;
  const height = Math.min(box.height - 90, 64);
  const periods = Array.from({ length: count }, (_, index) => {
    const x = box.x + index * width;
    const runningWidth =
      (width * Math.max(Math.min(neededMs - index * budget, budget, CFS_PERIOD), 0)) / CFS_PERIOD;
    const isThrottled = neededMs > (index + 1) * budget && budget < CFS_PERIOD;
    const style = { ...TONED, anchor: /** @type {const} */ ('middle') };
    return [
      withTone(tone, drawBlock(x, top, runningWidth, height, 'level')),
      isThrottled &&
        withTone(
          'wait',
          drawBlock(x + runningWidth + 2, top, width - runningWidth - 4, height),
          width - runningWidth > 62 &&
            canvas.text(x + (width + runningWidth) / 2, top + height / 2, t('throttled'), style),
        ),
      canvas.text(x, top + height + 12, `${index * CFS_PERIOD} ms`, SOFT),
    ];
  });
  const values = { limit: container.cpu.limit, budget, needs: neededMs, percent: usage.throttled };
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
export function drawGauges(canvas, box, { container, usage, tone }) {
  if (!usage) return [];
  const width = box.width / 2 - 10;
  /** @param {number} amount In millicores. */
  const formatCores = (amount) => formatNumber(amount / 1000);
  return [
    { name: t('memory'), used: usage.memory, unit: formatMemory, ...container.memory },
    { name: t('CPUs'), used: usage.cpu, unit: formatCores, ...container.cpu },
  ].map(({ name, used, unit, request, limit }, index) => {
    const x = box.x + index * (width + 20);
    const scaleMax = limit || 1.5 * Math.max(request, used);
    const requestText = request ? t('request {size}', { size: unit(request) }) : t('no request');
    const limitText = limit ? t('limit {size}', { size: unit(limit) }) : t('no limit');
    const mark = x + (width * request) / scaleMax;
    return [
      canvas.text(x, box.y + 10, t('{name} in use: {size}', { name, size: unit(used) }), {
        size: 12,
        bold: true,
      }),
      drawMeter({ x, y: box.y + 21, width, height: 8 }, request || limit ? used / scaleMax : 0, tone),
      request > 0 && drawLine(mark, box.y + 18, mark, box.y + 32),
      canvas.text(x, box.y + 41, [`${requestText}, ${limitText}`, limit ? limitText : requestText], {
        ...SOFT,
        width,
      }),
    ];
  });
}
