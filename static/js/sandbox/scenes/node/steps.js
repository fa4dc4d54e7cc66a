/** The steps of a container's startup and termination, and its status as kubectl prints it. */
import { Circle, LoaderCircle, Minus, TriangleAlert } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { SOFT, TONED, wrapText } from '../kit/canvas.js';
import { icon } from '../kit/icons.js';
import { drawBlock, formatDuration, drawLine, drawResultBadge, withTone } from './marks.js';

/** @import { ShutdownRow } from '../../../shared/protocol.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas, Parts, TextStyle, Wordings } from '../kit/canvas.js' */
/** @import { Panel } from './marks.js' */

/** @typedef {'done' | 'now' | 'later' | 'skipped'} StepState */
/** @typedef {[title: Wordings, note: string, state: StepState]} Step */

const STEP_ICONS = { done: null, now: LoaderCircle, later: Circle, skipped: Minus };

/** @type {(canvas: Canvas, box: Box, y: number, steps: Step[]) => Parts} */
function drawStepRow(canvas, box, y, steps) {
  const width = box.width / steps.length;
  /** @type {TextStyle} */
  const middle = { anchor: 'middle', width };
  return steps.map(([title, note, state], index) => {
    const x = box.x + width * (index + 0.5);
    const shape = STEP_ICONS[state];
    return withTone(
      state === 'now' ? 'wait' : 'plain',
      index > 0 && drawLine(x - width + 16, y, x - 16, y),
      shape ? icon(shape, x - 11, y - 11, 22) : drawResultBadge(x, y, true, 11),
      canvas.text(x, y + 24, title, {
        ...middle,
        size: 12,
        bold: true,
        color: state === 'done' ? 'ink' : 'tone',
      }),
      canvas.text(x, y + 40, note, { ...middle, ...SOFT }),
    );
  });
}

/** @type {Panel} */
export function drawStartPanel(canvas, box, { pod, container, hasKubelet, hasRuntime, isManual }) {
  const hasImage = container.has_image || (pod.sandbox && container.reason.startsWith('Create'));
  const done = [true, pod.accepted && pod.mounted, pod.sandbox, hasImage, false];
  const titles = [
    t('bound'),
    pod.volumes.length ? t('volumes') : 'kubelet',
    t('sandbox'),
    t('image'),
    t('start'),
  ];
  const current = isManual ? -1 : done.indexOf(false); // the learner chooses the next step
  /** @type {Step[]} */
  const steps = titles.map((title, index) => [
    title,
    '',
    done[index] ? 'done' : index === current ? 'now' : 'later',
  ]);
  const why = !hasKubelet
    ? t('The pod waits for the kubelet.')
    : !hasRuntime
      ? t('The pod has a node, but no container. Only the runtime can start one.')
      : container.message || (pod.mounted ? '' : t('The pod waits for its volumes.'));
  const style = { bold: true, color: /** @type {const} */ ('wait'), width: box.width };
  const y = box.y + box.height / 2 - 44;
  return [
    drawStepRow(canvas, box, y, steps),
    wrapText(why, style)
      .slice(0, 3)
      .map((text, index) =>
        canvas.text(box.x + box.width / 2, y + 62 + 18 * index, text, { ...style, anchor: 'middle' }),
      ),
  ];
}

/**
 * Whether a Service has sent requests to the pod.
 *
 * @param {ShutdownRow} shutdown
 */
export const wasRouted = ({ routed, unrouted }) => routed > 0 || unrouted !== null;

/** @type {Panel} */
export function drawShutdownPanel(canvas, box, { shutdown: row, container, now, tone, isManual }) {
  if (!row) return [];
  const { marked, begun, signalled, exited, hook, routed, unrouted } = row;
  const isKilled = container.runs.at(-1)?.cause === 'grace';
  const hasEnded = exited !== null || !container.runs.length;
  /** @param {number | null} at */
  const formatDelay = (at) =>
    at === null || at < marked ? '' : at - marked < 0.05e6 ? t('at once') : `+${formatDuration(at - marked)}`;
  /** @type {(isDone: boolean, isNext: boolean) => StepState} */
  const stateOf = (isDone, isNext) => (isDone ? 'done' : hasEnded ? 'skipped' : isNext ? 'now' : 'later');
  const deadline = t('at {time}', { time: formatDuration(row.grace) });
  /** @type {Step[]} */
  const steps = [
    [row.evicted ? t('evicted') : t('marked'), '', 'done'],
    [['SIGTERM', 'TERM'], formatDelay(signalled), stateOf(signalled !== null, !hook && !isManual)],
    [t('exit'), formatDelay(exited), isKilled ? 'skipped' : stateOf(hasEnded, signalled !== null)],
    [['SIGKILL', 'KILL'], isKilled ? formatDelay(exited) : deadline, stateOf(isKilled, false)],
  ];
  if (hook) steps.splice(1, 0, ['preStop', '', stateOf(signalled !== null, begun !== null)]);
  const left = box.x + 74;
  const width = box.width - 84;
  const end = hasEnded && !routed ? Math.max(exited ?? 0, unrouted ?? 0, ...row.failed) : now;
  const span = Math.max((end - marked) * 1.1, 0.1e6);
  /** @param {number} at */
  const xOf = (at) => left + (width * Math.max(at - marked, 0)) / span;
  const step = Math.min((box.height - 70) / 3, 44);
  /** @param {number} lane */
  const yOf = (lane) => box.y + 62 + step * (lane + 0.5);
  /** @type {(index: number, title: string) => Parts} */
  const lane = (index, title) => [
    canvas.text(box.x, yOf(index), title, { size: 12, bold: true }),
    drawLine(left, yOf(index), left + width, yOf(index)),
  ];
  /** @type {(index: number, from: number, to: number, words: string[], color: string) => Parts} */
  const drawInterval = (index, from, to, words, color) => {
    const room = xOf(to) - xOf(from);
    const fitting = words.filter((text) => text.length * 7 + 10 < room);
    return withTone(
      color,
      drawBlock(xOf(from), yOf(index) - 10, room, 20),
      canvas.text(xOf(from) + 6, yOf(index), fitting[0] ?? '', TONED),
    );
  };
  const lastFailure = xOf(row.failed.at(-1) ?? marked);
  const failures = t('{count} failed', { count: row.failures });
  const staleRulesText =
    routed > 1
      ? t('still send requests here, on {count} workers', { count: routed })
      : routed
        ? t('still send requests here')
        : t('still sent requests here');
  const runEnd = signalled ?? exited;
  const runText = runEnd === null ? t('still runs') : t('kept running');
  const stopText = exited === null ? t('stopping') : t('shut down');
  return [
    drawStepRow(canvas, box, box.y + 11, steps),
    // The lanes compare the container with the rules. Alone, its lane would seem to be the axis of the steps.
    wasRouted(row) && [
      lane(0, t('container')),
      container.runs.length > 0 && drawInterval(0, marked, runEnd ?? now, [runText], tone),
      signalled !== null && drawInterval(0, signalled, exited ?? now, [stopText], 'wait'),
      lane(1, t('rules')),
      drawInterval(1, marked, unrouted ?? now, [staleRulesText, t('old rules')], 'kube-proxy'),
      lane(2, t('requests')),
      canvas.text(
        row.failures ? Math.max(lastFailure, left + 40) + 10 : left,
        yOf(2) + (row.failures ? 18 : -9),
        row.failures ? failures : t('none failed'),
        { size: 12, bold: true, color: row.failures ? 'fail' : 'ok', anchor: row.failures ? 'end' : 'start' },
      ),
      row.failed.map((at) => drawResultBadge(xOf(at), yOf(2), false)),
    ],
  ];
}

/** @type {Panel} */
export function drawUnattendedPanel(canvas, box, { pod, isReady }) {
  const isMarked = !isReady && !pod.gone;
  const hasBadge = box.height >= 100;
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2 - (hasBadge ? 0 : 20)];
  const middle = { anchor: /** @type {const} */ ('middle'), width: box.width };
  const words = [
    t('Without the kubelet, nobody probes it, restarts it or reports on it.'),
    t('Nobody reports on it.'),
  ];
  const title = isMarked
    ? [t('It still runs, but its pod is marked as not ready.'), t('It runs, but is marked as not ready.')]
    : t('The container still runs.');
  const badge = isMarked
    ? withTone('wait', icon(TriangleAlert, x - 16, y - 46, 32))
    : drawResultBadge(x, y - 30, true, 16);
  return [
    hasBadge && badge,
    canvas.text(x, y + 6, title, { ...middle, size: 16, bold: true }),
    canvas.text(x, y + 28, words, { ...middle, color: 'soft' }),
  ];
}

/** @type {Panel} */
export function drawStatusPanel(canvas, box, { pod, host }) {
  /** @type {[name: string, value: string, offset: number][]} */
  const columns = [
    ['READY', `${pod.ready}/${pod.total}`, 0],
    ['STATUS', pod.status, 0.2],
    ['RESTARTS', String(pod.restarts), 0.76],
  ];
  const y = box.y + box.height / 2;
  const title = host.power
    ? t('What its kubelet has reported')
    : t('Nothing runs. The API server still has:');
  return [
    canvas.text(box.x, y - 44, title, { ...SOFT, width: box.width }),
    columns.map(([name, value, offset]) => {
      const x = box.x + box.width * offset;
      const style = { size: box.width < 420 ? 14 : 20, bold: true, width: box.width * 0.54 };
      return [canvas.text(x, y - 10, name, { ...SOFT, mono: true }), canvas.text(x, y + 16, value, style)];
    }),
  ];
}
