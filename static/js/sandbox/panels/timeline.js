/**
 * The timeline: the turning points since the last command, the visitors who got an error, and the prediction.
 * scrub.js handles dragging and keys. Pure.
 */
import { t } from '../../shared/i18n.js';
import { classes, tag } from '../../shared/tag.js';
import { formatInstant } from '../projection/instants.js';
import { isAt } from '../state/turning_points.js';
import { computeSpan, positionOf } from './axis.js';
import { formatDuration } from './counter.js';
import { EVENTS } from './event_names.js';
import { placeLabels } from './labels.js';
import { collectHistory, drawVisitorMarks } from './tracks.js';

/** @import { Branch } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */
/** @import { PredictionMark } from '../state/timeline.js' */
/** @import { Axis } from './axis.js' */

// In px.
const MARGIN = 10;
const ERROR_HEIGHT = 6;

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
 * }} Options `fixedSpan` is kept while the user drags. `whole` shows all of the history, from `begin` on.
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
  const lineY = height / 2 - 2;
  /** @param {{at: number}} mark */
  const isOnAxis = ({ at }) => at >= from && at <= to;
  const acts = history.acts.filter(isOnAxis);
  const points = history.points.filter(isOnAxis);
  const failures = history.visitors.filter(([, , , failed]) => failed > 0);
  const upperLabels = prediction
    .filter(({ at }) => at >= from)
    .map(({ at, message }) => ({ text: at > to ? `${message} →` : message, x: x(at), kind: 'yours' }));
  // Only what has happened has a label. If labels compete for room, the latest one wins.
  const lowerLabels = [
    ...points
      .filter(({ at, event }) => at <= now && event in EVENTS)
      .toReversed()
      .map(({ at, event, after }) => ({
        text: `${EVENTS[event].name} after ${formatDuration(after)}`,
        x: x(at),
      })),
    ...acts
      .filter(({ at }) => at <= now)
      .toReversed()
      .map(({ at, message }) => ({ text: message, x: x(at), side: -1, isCut: true })),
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
                instant: formatInstant(now),
                end: formatInstant(end),
              })
            : t('At {instant}, live', { instant: formatInstant(now) }),
          ...history.points.filter((point) => isAt(point, now)).map(({ message }) => message),
        ].join('. '),
      },
      tag('path', { key: 'rest', class: 'rest', d: `M${left} ${lineY}H${right}` }),
      tag('path', { key: 'line', class: 'line', d: `M${left} ${lineY}H${x(now)}` }),
      tag(
        'g',
        { key: 'visitors', class: 'visitors' },
        drawVisitorMarks(failures, axis, lineY - ERROR_HEIGHT / 2, ERROR_HEIGHT),
      ),
      prediction
        .filter(isOnAxis)
        .map(({ at }) => tag('path', { key: `yours ${at}`, class: 'yours', d: `M${x(at)} ${lineY - 8}v16` })),
      tag('g', { key: 'above', class: 'labels' }, placeLabels(upperLabels, [lineY - 11], left, right)),
      tag('g', { key: 'below', class: 'labels' }, placeLabels(lowerLabels, [lineY + 21], left, right)),
      tag('path', { key: 'head', class: 'playhead', d: `M${x(now)} ${lineY - 5}v10` }),
      acts.map(({ at, message }) =>
        tag(
          'circle',
          { key: `act ${at}`, class: 'act', cx: x(at), cy: lineY, r: 5, 'data-at': at },
          tag('title', { lang: 'en' }, message),
        ),
      ),
      points.map((point) =>
        tag(
          'circle',
          {
            key: `point ${point.number}`,
            class: classes(
              'point',
              `tone-${EVENTS[point.event]?.tone ?? 'plain'}`,
              isAt(point, now) && 'here',
            ),
            cx: x(point.at),
            cy: lineY,
            r: 6,
            'data-at': point.at,
          },
          tag('title', { lang: 'en' }, point.message),
        ),
      ),
    ),
  ];
}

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
