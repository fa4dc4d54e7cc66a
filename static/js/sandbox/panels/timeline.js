/**
 * The timeline: a mark for each visitor, the turning points since the last command, the prediction, and
 * branches. Pure.
 *
 * What was recorded after the shown instant remains visible, but dimmed. scrub.js handles dragging and keys.
 */
import { classes, formatClock, formatInstant, tag, truncate } from '../stage/tag.js';
import { t } from '../i18n.js';
import { isAt } from '../state/turning_points.js';
import { computeSpan, computeTicks, positionOf } from './axis.js';
import { EVENTS } from './event_names.js';
import { placeLabels, SIZE } from './labels.js';
import { collectHistory, drawVisitorMarks } from './tracks.js';

/** @import { Branch } from '../connection/protocol.js' */
/** @import { Projection } from '../state/projection.js' */
/** @import { PredictionMark } from '../state/timeline.js' */
/** @import { Axis } from './axis.js' */
/** @import { Run } from './tracks.js' */

const BRANCH_HEIGHT = 13; // px

/**
 * @typedef {{
 *   branch?: string,
 *   branches?: Branch[],
 *   past?: boolean,
 *   end?: number,
 *   prediction?: PredictionMark[],
 *   clockStart?: number | null,
 *   whole?: boolean,
 *   fixedSpan?: [number, number] | null,
 *   mayAct?: boolean,
 *   comparedBranch?: string | null,
 * }} Options `fixedSpan` is kept while the user drags. `whole` shows all of the history.
 */

/**
 * @param {Projection} projection
 * @param {number} now
 * @param {number} width
 * @param {number} height
 * @param {boolean} isPhone
 * @param {Options} [options]
 */
export function draw(projection, now, width, height, isPhone, options = {}) {
  const { branch = 'A', branches = [], past = false, prediction = [] } = options;
  const history = collectHistory(projection, { branch: findShownBranch(options), isPast: past });
  const axis = computeAxis(projection, now, width, isPhone, options);
  /** @param {number} at */
  const x = (at) => positionOf(axis, at);
  const { from, to, left, right } = axis;
  const end = past ? Math.max(options.end ?? now, now) : now;
  const branchRows = branches.length > 1 && !isPhone ? branches : [];
  const labelY = height - (isPhone ? 4 : 10); // of the labels below the line
  const lineY = labelY - 18 - branchRows.length * BRANCH_HEIGHT;
  const markHeight = Math.max(Math.min(lineY - 32, 16), 10);
  const top = lineY - (isPhone ? 5 : 8) - markHeight;
  const acts = history.acts.filter(({ at }) => at >= from && at <= to);
  const openingAct = acts[0]?.at === from ? acts[0] : null; // the command that the timeline begins with
  const start = options.clockStart ?? from;
  /** @param {number} at */
  const formatSinceStart = (at) => formatClock(at - start);
  const isRecent = !openingAct && !options.whole && !past; // no command was given yet
  const predicted = prediction
    .filter(({ at }) => at >= from)
    .map(({ at, message }) => ({ text: at > to ? `${message} →` : message, x: x(at), kind: 'yours' }));
  const upperLabels = isRecent
    ? [{ text: describeVisitorMarks(history.visitors, from), x: left, side: -1 }]
    : [
        ...predicted,
        ...acts.toReversed().map(({ at, message }) => ({
          text: message,
          x: x(at),
          kind: 'yours',
          side: at === from ? -1 : 0,
          isCut: at === from,
        })),
      ];
  const lowerLabels = isRecent
    ? [
        { text: t('now'), x: right, side: 1 },
        { text: t('{seconds} s ago', { seconds: Math.round((now - from) / 1e6) }), x: left, side: -1 },
      ]
    : [
        { text: formatSinceStart(now), x: x(now), kind: 'now' },
        ...history.points
          .filter(({ at, event }) => at >= from && at <= to && event in EVENTS)
          .map(({ at, event }) => ({ text: EVENTS[event].name, x: x(at), kind: 'event' })),
        { text: formatSinceStart(to), x: right, side: 1 },
        ...computeTicks(axis, 150, start).map((at) => ({ text: formatSinceStart(at), x: x(at) })),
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
      tag(
        'g',
        { key: 'visitors', class: 'visitors' },
        drawVisitorMarks(history.visitors, axis, top, markHeight),
      ),
      past &&
        tag('rect', {
          key: 'veil',
          class: 'veil',
          x: x(now),
          y: top - 2,
          width: Math.max(right - x(now), 0),
          height: markHeight + 4,
        }),
      tag('path', { key: 'rest', class: 'rest', d: `M${left} ${lineY}H${right}` }),
      tag('path', { key: 'line', class: 'line', d: `M${left} ${lineY}H${x(now)}` }),
      prediction
        .filter(({ at }) => at >= from && at <= to)
        .map(({ at }) =>
          tag('path', { key: `yours ${at}`, class: 'yours', d: `M${x(at)} ${top - 1}V${lineY + 5}` }),
        ),
      tag(
        'g',
        { key: 'above', class: 'labels' },
        placeLabels(upperLabels, [top - (isPhone ? 4 : 9)], left, right),
      ),
      tag('g', { key: 'below', class: 'labels' }, placeLabels(lowerLabels, [labelY], left, right)),
      tag('path', {
        key: 'head',
        class: 'playhead',
        d: `M${x(now)} ${lineY + 6}V${top}`,
      }),
      acts.map(({ at, message }) =>
        tag(
          'circle',
          { key: `act ${at}`, class: 'act', cx: x(at), cy: lineY, r: 5, 'data-at': at },
          tag('title', { lang: 'en' }, message),
        ),
      ),
      history.points
        .filter(({ at }) => at >= from && at <= to)
        .map((point) =>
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
            tag('title', { lang: 'en' }, `${formatSinceStart(point.at)} ${point.message}`),
          ),
        ),
    ),
    // They are buttons, which a slider must not contain.
    branchRows.length > 0 &&
      tag(
        'svg',
        { key: 'branches', class: 'branches', width, height, role: 'group', 'aria-label': t('Branches') },
        branchRows.map((row, index) =>
          drawBranch(row, branch, options, lineY + BRANCH_HEIGHT * (index + 1), axis, now),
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
 * @param {boolean} isPhone
 * @param {Options} options
 * @returns {Axis}
 */
export function computeAxis(projection, now, width, isPhone, options) {
  const { past = false, branches = [], whole = false, end = now } = options;
  const shownEnd = past ? end : now;
  const lastInstant = whole ? Math.max(now, ...branches.map((branch) => branch.end)) : shownEnd;
  const { acts } = collectHistory(projection, { branch: findShownBranch(options), isPast: past });
  const [from, to] =
    options.fixedSpan ?? computeSpan({ acts: acts.map(({ at }) => at), now, end: lastInstant, whole });
  const margin = isPhone ? 14 : 12;
  return { from, to, left: branches.length > 1 && !isPhone ? 98 : margin, right: width - margin };
}

/**
 * What the marks mean.
 *
 * @param {Run[]} visitors
 * @param {number} from
 */
const describeVisitorMarks = (visitors, from) =>
  visitors.some(([, end, , failed]) => failed && end >= from)
    ? t('Each mark is a visitor. The tall ones got an error.')
    : visitors.length > 0
      ? t('Each mark is a visitor. All of them were served.')
      : '';

/**
 * A branch below the line: its letter and a line from its start to its end. Clicking it switches to the
 * branch.
 *
 * @param {Branch} branch
 * @param {string} current The letter of the shown branch.
 * @param {Options} options
 * @param {number} y
 * @param {Axis} axis
 * @param {number} now
 */
function drawBranch(branch, current, options, y, axis, now) {
  const isShown = branch.letter === current;
  const maySwitch = !isShown && options.mayAct !== false;
  const end = isShown && !options.past ? now : branch.end;
  const from = positionOf(axis, branch.forked_at);
  const to = Math.max(positionOf(axis, end), from + 2);
  const description = branch.parent
    ? t('branch {letter}, forked from {parent} at {instant}', {
        letter: branch.letter,
        parent: branch.parent,
        instant: formatInstant(branch.forked_at),
      })
    : t('branch {letter}', { letter: branch.letter });
  const room = axis.right - to - 12;
  return tag(
    'g',
    {
      key: `branch ${branch.letter}`,
      class: isShown ? 'branch shown' : 'branch',
      'data-future': branch.letter,
      role: maySwitch ? 'button' : 'img',
      tabindex: maySwitch ? 0 : null,
      'aria-label': isShown
        ? t('{words}, shown', { words: description })
        : maySwitch
          ? t('{words}: switch to it', { words: description })
          : description,
      'data-act': maySwitch ? `branch:${branch.letter}` : null,
    },
    tag('rect', { class: 'hit', x: 0, y: y - BRANCH_HEIGHT / 2, width: axis.right, height: BRANCH_HEIGHT }),
    tag(
      'text',
      { class: 'letter', x: axis.left - 10, y: y + 4, 'text-anchor': 'end' },
      branch.letter === options.comparedBranch
        ? t('{letter}, compared', { letter: branch.letter })
        : branch.letter,
    ),
    branch.parent && tag('path', { class: 'fork', d: `M${from} ${y - BRANCH_HEIGHT / 2}V${y}` }),
    tag('path', { class: 'line', d: `M${from} ${y}H${to}` }),
    tag('path', { class: 'stop', d: `M${to} ${y - 3}V${y + 3}` }),
    branch.first !== '' &&
      room > 60 &&
      tag('text', { class: 'first', x: to + 7, y: y + 4 }, truncate(branch.first, room, SIZE)),
  );
}
