/** The instances of a container and the results of its probes, on one time axis. */
import { t } from '../../i18n.js';
import { block, duration, line, result, SOFT, TONED, toned } from './marks.js';

const SPACING = 23; // px between two results of the most frequent probe

/**
 * The results of a probe between two instants. A result is repeated in each period, until another is recorded
 * or the container ends. A startup probe ends when it has passed.
 *
 * @returns {{at: number, passed: boolean}[]}
 */
export function resultsOf({ kind, period, changes }, runs, since, now) {
  return changes.flatMap(([attempt, at, passed], index) => {
    const run = runs.find((each) => each.attempt === attempt);
    const next = changes[index + 1];
    if (!run) return [];
    let until = next?.[0] === attempt ? next[1] - period / 2 : (run.end ?? now);
    if (kind === 'startup' && passed) until = at;
    const found = [];
    for (
      let each = at + Math.max(Math.ceil((since - at) / period), 0) * period;
      each <= until;
      each += period
    )
      found.push({ at: each, passed });
    return found;
  });
}

/** @type {import('./marks.js').Panel} */
export function probes(canvas, box, { container, now, tone }) {
  const { runs } = container;
  const left = box.x + 86;
  const width = box.width - 96;
  const span = Math.min(...container.probes.map((each) => each.period)) * Math.min(width / SPACING, 10);
  const since = Math.max(runs[0].start ?? 0, now - span);
  const xOf = (at) => left + (width * Math.max(at - since, 0)) / span;
  const step = Math.min((box.height - 24) / container.probes.length, 62);
  const bars = runs
    .filter((run) => (run.end ?? now) >= since)
    .map(({ attempt, start, end, cause }) => {
      const [from, to] = [xOf(start ?? since), xOf(end ?? now)];
      const words = cause === 'probe' ? t('killed') : t('start {number}', { number: attempt + 1 });
      return toned(
        end === null ? tone : 'fail',
        end !== null &&
          line(to, box.y, to, box.y + 24 + step * container.probes.length, 'plot-line threshold'),
        block(from, box.y, to - from, 22),
        to - from > 54 && canvas.text(from + 7, box.y + 11, words, TONED),
      );
    });
  const lanes = container.probes.map((probe, index) => {
    const y = box.y + 24 + step * index + (step >= 46 ? step / 2 - 7 : step / 2);
    const values = { count: probe.threshold, time: duration(probe.period) };
    const rule =
      probe.kind === 'readiness'
        ? [t('every {time}; {count} failures: no requests', values), t('fails: no requests')]
        : [t('every {time}; {count} failures: restart', values), t('fails: restart')];
    return [
      canvas.text(box.x, y, probe.kind, { bold: true }),
      line(left, y, left + width, y),
      resultsOf(probe, runs, since, now).map(({ at, passed }) => result(xOf(at), y, passed)),
      step >= 46 && canvas.text(box.x, y + 20, rule, { ...SOFT, width: box.width }),
    ];
  });
  return [canvas.text(box.x, box.y + 11, t('container'), SOFT), bars, lanes];
}
