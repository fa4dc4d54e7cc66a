/**
 * The timeline: the waits and turning points since the last action, the errors, and the prediction.
 * scrub.js handles dragging and keys. Pure.
 */
import { t } from '../../shared/i18n.js';
import { classes, tag } from '../../shared/tag.js';
import { describeInstant } from '../projection/instants.js';
import { isAt } from '../state/turning_points.js';
import { computeSpan, positionOf } from './axis.js';
import { placeLabels } from './labels.js';
import { collectHistory, listErrorPeriods } from './tracks.js';
import { findOpenWait, listPassedWaits } from './waits.js';

/** @import { Branch } from '../../shared/protocol.js' */
/** @import { Tree } from '../../shared/tag.js' */
/** @import { Projection } from '../projection/projection.js' */
/** @import { PredictionMark } from '../state/timeline.js' */
/** @import { Axis } from './axis.js' */

// In px. From the top: the names of the waits, the track, the errors, and the other labels.
const MARGIN = 14;
const NAMES_Y = 14;
const TRACK = { y: 22, height: 14 };
const MIDDLE = TRACK.y + TRACK.height / 2;
const ERRORS = { y: 39, height: 5 };
const NOTES_Y = 55;
const HANDLE_RADIUS = 11;
const PREDICTION_REACH = 60; // its label makes room for the word "errors"

/**
 * @typedef {{
 *   branch?: string,
 *   branches?: Branch[],
 *   past?: boolean,
 *   end?: number,
 *   prediction?: PredictionMark[],
 *   whole?: boolean,
 *   begin?: number,
 *   fixedSpan?: [number, number] | null,
 *   mayAct?: boolean,
 *   hidesCause?: boolean,
 * }} Options `fixedSpan` is kept while the user drags. `whole` shows all of the history, from `begin` on.
 *   With `hidesCause`, an action may not be what began a wait, so no wait gets a length.
 */

/**
 * @param {Projection} projection
 * @param {number} now
 * @param {number} width
 * @param {number} height
 * @param {Options} [options]
 */
export function draw(projection, now, width, height, options = {}) {
  const { past = false, prediction = [] } = options;
  const history = collectHistory(projection, { branch: findShownBranch(options), isPast: past });
  const axis = computeAxis(projection, now, width, options);
  /** @param {number} at */
  const x = (at) => positionOf(axis, at);
  const { from, to, left, right } = axis;
  const end = past ? Math.max(options.end ?? now, now) : now;
  /** @param {{at: number}} mark */
  const isOnAxis = ({ at }) => at >= from && at <= to;
  /** @param {{from: number, to: number}} period */
  const overlapsAxis = (period) => period.to > from && period.from < to;
  const acts = history.acts.filter(isOnAxis);
  const points = history.points.filter((point) => point.event !== 'command' && isOnAxis(point));
  const passedPoints = options.hidesCause ? [] : history.points.filter(({ at }) => at <= now);
  const openWait = findOpenWait(projection, now);
  const waits = [...listPassedWaits(passedPoints), ...(openWait ? [openWait] : [])].filter(overlapsAxis);
  /** @param {{at: number}} point */
  const isBound = ({ at }) => waits.some((wait) => wait.from === at || wait.to === at);
  const errors = listErrorPeriods(history.visitors).filter(overlapsAxis);
  const lastAct = acts.findLast(({ at }) => at <= now);
  // If labels compete for room, the longest wait wins.
  const names = [
    ...waits
      .toSorted((one, other) => other.to - other.from - (one.to - one.from))
      .map((wait) => ({ wordings: wait.wordings, x: (x(wait.from) + x(wait.to)) / 2, kind: 'wait' })),
    lastAct && waits.length === 0 && { wordings: [lastAct.message], x: x(lastAct.at), side: -1 },
  ];
  const notes = [
    errors.length > 0 && { wordings: [t('errors')], x: x(errors[0].from), side: -1, kind: 'errors' },
    ...prediction
      .filter(({ at }) => at >= from)
      .map(({ at, message }) => ({
        wordings: [at > to ? `${message} →` : message],
        x: x(at),
        kind: 'yours',
        reach: PREDICTION_REACH,
      })),
  ];
  return [
    tag(
      'svg',
      {
        width,
        height,
        class: past ? 'bands past' : 'bands',
        role: 'slider',
        tabindex: options.mayAct === false ? null : 0,
        'aria-disabled': options.mayAct === false ? 'true' : null,
        'data-scrub': '',
        'data-axis': `${from} ${to} ${left} ${right}`,
        'aria-label': t('Timeline'),
        'aria-valuemin': 0,
        'aria-valuemax': Math.round(end / 1e5) / 10,
        'aria-valuenow': Math.round(now / 1e5) / 10,
        'aria-valuetext': [
          past
            ? t('At {instant}, in the past; the record ends at {end}', {
                instant: describeInstant(now),
                end: describeInstant(end),
              })
            : t('At {instant}, live', { instant: describeInstant(now) }),
          ...points.filter((point) => isAt(point, now)).map(({ message }) => message),
          ...waits.map(({ wordings }) => wordings[0]),
        ].join('. '),
      },
      drawBar('rest', left, right, TRACK),
      drawBar('passed', left, x(now), TRACK),
      tag(
        'g',
        { key: 'waits' },
        waits.map((wait) => drawBar('wait', x(wait.from), x(wait.to), TRACK)),
      ),
      tag(
        'g',
        { key: 'errors' },
        errors.map((period) => drawBar('errors', x(period.from), x(period.to), ERRORS)),
      ),
      prediction
        .filter(isOnAxis)
        .map(({ at }) =>
          tag('path', { key: `yours ${at}`, class: 'yours', d: `M${x(at)} ${TRACK.y - 2}v24` }),
        ),
      tag('g', { key: 'names' }, placeLabels(names, [NAMES_Y], 0, width)),
      tag('g', { key: 'notes' }, placeLabels(notes, [NOTES_Y], 0, width)),
      points.map((point) =>
        drawMark(`point ${point.number}`, classes('point', isBound(point) && 'bound'), point, axis),
      ),
      acts.map((act) => drawMark(`act ${act.at}`, 'act', act, axis)),
      tag(
        'g',
        { key: 'head', class: 'playhead', transform: `translate(${x(now)} ${MIDDLE})` },
        tag('circle', { r: HANDLE_RADIUS }),
        tag('path', { d: 'M-2.5 -3l-3 3 3 3M2.5 -3l3 3-3 3' }),
      ),
    ),
  ];
}

/**
 * A bar with round ends, from one x to another.
 *
 * @type {(kind: string, left: number, right: number, row: {y: number, height: number}) => Tree}
 */
function drawBar(kind, left, right, { y, height }) {
  const width = Math.max(right - left, ERRORS.height);
  return tag('rect', { class: kind, x: left, y, width, height, rx: Math.min(width, height) / 2 });
}

/**
 * The dot of an action or a turning point. A click near it goes there.
 *
 * @type {(key: string, kind: string, mark: {at: number, message: string}, axis: Axis) => Tree}
 */
const drawMark = (key, kind, { at, message }, axis) =>
  tag(
    'circle',
    { key, class: kind, cx: positionOf(axis, at), cy: MIDDLE, r: kind === 'act' ? 7 : 2, 'data-at': at },
    tag('title', { lang: 'en' }, message),
  );

/** @param {Options} options */
const findShownBranch = ({ branch = 'A', branches = [] }) => branches.find(({ letter }) => letter === branch);

/**
 * The current axis.
 *
 * @param {Projection} projection
 * @param {number} now
 * @param {number} width
 * @param {Options} options
 * @returns {Axis}
 */
export function computeAxis(projection, now, width, options) {
  const { past = false, branches = [], whole = false, end = now, begin } = options;
  const shownEnd = past ? end : now;
  const lastInstant = whole ? Math.max(now, ...branches.map((branch) => branch.end)) : shownEnd;
  const { acts } = collectHistory(projection, { branch: findShownBranch(options), isPast: past });
  const [from, to] =
    options.fixedSpan ?? computeSpan({ acts: acts.map(({ at }) => at), now, end: lastInstant, whole, begin });
  return { from, to, left: MARGIN, right: width - MARGIN };
}
