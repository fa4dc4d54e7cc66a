/** The instances of a container and the results of its probes, on one time axis. */
import { t } from '../../../shared/i18n.js';
import { SOFT, TONED, wrapText } from '../kit/canvas.js';
import { drawBlock, formatDuration, drawLine, drawResultBadge, withTone } from './marks.js';

/** @import { ContainerRun, ProbeHistory } from '../../../shared/protocol.js' */
/** @import { TextStyle } from '../kit/canvas.js' */
/** @import { Panel } from './marks.js' */

const LINE_HEIGHT = 16;
const SPACING = 26; // px between two results of the most frequent probe

/**
 * The results of a probe between two instants. A result is repeated in each period, until another is recorded
 * or the container ends. A startup probe ends when it has passed.
 *
 * @param {ProbeHistory} probe
 * @param {ContainerRun[]} runs
 * @param {number} since
 * @param {number} now
 */
export function listProbeResults({ kind, period, changes }, runs, since, now) {
  return changes.flatMap(([attempt, at, passed], index) => {
    const run = runs.find((candidate) => candidate.attempt === attempt);
    const next = changes[index + 1];
    if (!run) return [];
    let until = next?.[0] === attempt ? next[1] - period / 2 : (run.end ?? now);
    if (kind === 'startup' && passed) until = at;
    const first = at + Math.max(Math.ceil((since - at) / period), 0) * period;
    const results = [];
    for (let instant = first; instant <= until; instant += period) results.push({ at: instant, passed });
    return results;
  });
}

/** @type {Panel} */
export function drawProbesPanel(canvas, box, { container, now, tone }) {
  const { runs } = container;
  const labelWidth = box.width < 420 ? 84 : 156;
  const [left, width] = [box.x + labelWidth, box.width - labelWidth - 12];
  const span = Math.min(...container.probes.map((probe) => probe.period)) * Math.min(width / SPACING, 8);
  const since = Math.max(runs[0].start ?? 0, now - span);
  /** @param {number} at */
  const xOf = (at) => left + (width * Math.max(at - since, 0)) / span;
  /** @type {TextStyle} */
  const failureStyle = { size: 12, mono: true, color: 'fail', width: box.width };
  const lines = container.probe_failure ? wrapText(container.probe_failure, failureStyle) : [];
  const message = box.height - 24 - lines.length * LINE_HEIGHT >= 36 * container.probes.length ? lines : [];
  const step = Math.min((box.height - 24 - message.length * LINE_HEIGHT) / container.probes.length, 72);
  const bottom = box.y + 24 + step * container.probes.length;
  const bars = runs
    .filter((run) => (run.end ?? now) >= since)
    .map(({ start, end, cause }) => {
      const [from, to] = [xOf(start ?? since), xOf(end ?? now)];
      const words = end === null ? t('running') : cause === 'probe' ? t('killed') : t('exited');
      return withTone(
        end === null ? tone : 'fail',
        end !== null && drawLine(to, box.y, to, bottom, 'plot-line threshold'),
        drawBlock(from, box.y, to - from, 22),
        to - from > 58 && canvas.text(to - 7, box.y + 11, words, { ...TONED, anchor: 'end' }),
      );
    });
  const lanes = container.probes.map((probe, index) => {
    const y = box.y + 24 + step * (index + 0.5);
    const values = { count: probe.threshold };
    const rule =
      probe.kind === 'readiness'
        ? [t('unready if {count} fail', values), t('for traffic')]
        : [t('restart if {count} fail', values), t('for restarts')];
    const room = { width: labelWidth - 8 };
    return [
      canvas.text(box.x, y - 8, [t('{kind} probe', probe), probe.kind], { ...room, bold: true }),
      canvas.text(box.x, y + 8, rule, { ...room, ...SOFT }),
      drawLine(left, y, left + width, y),
      listProbeResults(probe, runs, since, now).map(({ at, passed }) =>
        drawResultBadge(xOf(at), y, passed, 11),
      ),
    ];
  });
  const axis = [t('container, last {time}', { time: formatDuration(span) }), t('container')];
  return [
    canvas.text(box.x, box.y + 11, axis, { ...SOFT, width: labelWidth - 4 }),
    bars,
    lanes,
    ...message.map((text, index) => canvas.text(box.x, bottom + 6 + index * LINE_HEIGHT, text, failureStyle)),
  ];
}
