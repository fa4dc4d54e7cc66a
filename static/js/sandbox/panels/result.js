/**
 * The result of a run as one line, from the command to the end: the predicted time and the true one, and what
 * the cluster waited for. Pure.
 */
import { inMinutes } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { positionOf } from './axis.js';
import { placeLabels, listPredictionMarks } from './labels.js';
import { collectHistory, drawVisitorMarks } from './tracks.js';
import { listPassedWaits } from './waits.js';

/** @import { Tree } from '../../shared/tag.js' */
/** @import { Projection } from '../projection/projection.js' */
/** @import { Run } from './tracks.js' */

const NARROW_WIDTH = 560; // px; below, the names of the waits need several lines
const LINE_HEIGHT = 17; // px between two lines of text

/**
 * @typedef {{begun: number, at: number, until: number, after: number | null, later: number | null}} Result
 *   See StripState.result in courses/learning/reports.py.
 */

/**
 * @param {Projection} projection
 * @param {Result} result
 * @param {number} width
 * @returns {Tree | null} Null if a later command has made the result out of date.
 */
export function drawResultLine(
  projection,
  { begun: startedAt, at, until, after: predictedSeconds, later: revisedSeconds },
  width,
) {
  const { acts, points, visitors } = collectHistory(projection);
  if (acts.some((act) => act.at > until)) return null;
  const start = acts.filter((act) => act.at <= startedAt).pop()?.at ?? startedAt;
  const passedPoints = points.filter(
    (point) =>
      point.event !== 'command' && point.at > start && point.at <= (predictedSeconds === null ? until : at),
  );
  const lastPoint = passedPoints[passedPoints.length - 1];
  const end = predictedSeconds === null ? Math.max(lastPoint?.at ?? until, at) : at;
  const predictions = listPredictionMarks(startedAt, predictedSeconds, revisedSeconds);
  const axis = {
    from: start,
    to: Math.max(end, ...predictions.map((mark) => mark.at), start + 1),
    left: 6,
    right: width - 2,
  };
  /** @param {number} instant */
  const x = (instant) => positionOf(axis, instant);
  const command = { number: '', at: start, event: 'command', of: '', after: 0, message: '' };
  const waits = listPassedWaits([command, ...passedPoints]); // later commands do not divide them
  const waitLabels = waits.map(({ from, to, wordings }) => ({ wordings, x: (x(from) + x(to)) / 2 }));
  const waitTexts = placeLabels(
    waitLabels,
    width < NARROW_WIDTH ? waitLabels.map((_, index) => 54 + index * LINE_HEIGHT) : [54],
    0,
    width,
  );
  const bottom = Math.max(38, ...waitTexts.map((name) => Number(name?.attributes.y ?? 0))); // of the lowest line
  const runs = visitors
    .filter(([runStart, runEnd]) => runEnd >= start && runStart <= end)
    .map((run) => clipRun(run, start, end));
  const errors = describeErrors(runs, start, end);
  const predictionLabels = predictions.map((mark) => ({
    wordings: [mark.message],
    x: x(mark.at),
    kind: 'yours',
  }));
  const reachedAt = predictedSeconds === null && lastPoint ? lastPoint.at : end;
  const outcomeLabel = lastPoint && {
    wordings: [lastPoint.message.replace(/\.$/, '')],
    x: x(reachedAt),
    side: reachedAt < axis.to ? 0 : 1,
    kind: 'now',
  };
  return tag(
    'svg',
    {
      class: 'result-picture',
      width,
      height: bottom + 42,
      role: 'img',
      'aria-label': [...waits.map(({ wordings }) => wordings[0]), errors].join('. '),
    },
    tag('g', { class: 'labels' }, placeLabels([...predictionLabels, outcomeLabel], [12], 0, width)),
    [start, ...waits.map(({ to }) => to), end].map(
      (from, index, instants) =>
        instants[index + 1] > from &&
        tag('rect', {
          key: String(from),
          class: 'wait',
          x: x(from),
          y: 20,
          width: x(instants[index + 1]) - x(from),
          height: 16,
        }),
    ),
    predictions.map((mark) => tag('path', { class: 'yours', d: `M${x(mark.at)} 16V40` })),
    tag('path', { class: 'end', d: `M${x(end)} 16V40` }),
    tag('circle', { class: 'act', cx: x(start), cy: 28, r: 5 }),
    tag('g', { class: 'labels' }, waitTexts),
    tag('g', { class: 'visitors' }, drawVisitorMarks(runs, axis, bottom + 9, 14)),
    tag('text', { x: 0, y: bottom + 38 }, errors),
  );
}

/**
 * The visitors of a run between two instants, if they came evenly.
 *
 * @param {Run} run
 * @param {number} start
 * @param {number} end
 * @returns {Run}
 */
function clipRun([runStart, runEnd, served, failed], start, end) {
  const from = Math.max(runStart, start);
  const to = Math.min(runEnd, end);
  const share = runEnd > runStart ? (to - from) / (runEnd - runStart) : 1;
  return [from, to, Math.round(served * share), Math.round(failed * share)];
}

/**
 * @param {Run[]} runs
 * @param {number} start
 * @param {number} end
 */
function describeErrors(runs, start, end) {
  const failing = runs.filter(([, , , failed]) => failed);
  const count = failing.reduce((sum, [, , , failed]) => sum + failed, 0);
  if (!count) return t('All visitors got their page.');
  if (count === 1) return t('One visitor got an error.');
  const lastErrorAt = failing[failing.length - 1][1];
  return lastErrorAt - start < (end - start) / 2
    ? t('{count} visitors got an error, all of them in the first {time}.', {
        count,
        time: inMinutes(Math.ceil((lastErrorAt - start) / 1e6)),
      })
    : t('{count} visitors got an error.', { count });
}
