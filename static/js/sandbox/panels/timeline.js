/**
 * The timeline: a mark for each visitor, the turning points since the last command, the prediction, and
 * branches. Pure.
 *
 * What was recorded after the shown instant remains visible, but dimmed. scrub.js handles dragging and keys.
 */
import { classes, clock, formatInstant, tag, truncate } from '../stage/tag.js';
import { t } from '../i18n.js';
import { isAt } from '../state/turning_points.js';
import { placeOf, span, ticksOf } from './axis.js';
import { EVENTS } from './event_names.js';
import { SIZE, placeLabels } from './labels.js';
import { knownOf, visitorMarks } from './tracks.js';

/** @import { Projection } from '../state/projection.js' */
/** @import { Axis } from './axis.js' */
/** @import { Run } from './tracks.js' */

const BRANCH_PITCH = 13; // px

/**
 * @typedef {{
 *   branch?: string,
 *   branches?: any[],
 *   past?: boolean,
 *   end?: number,
 *   prediction?: {at: number, message: string}[],
 *   clockStart?: number | null,
 *   whole?: boolean,
 *   held?: [number, number] | null,
 *   mayAct?: boolean,
 *   beside?: string | null,
 * }} Branches `held`: the span that stands while a finger drags.
 */

/**
 * @param {Projection} projection
 * @param {number} now
 * @param {number} width
 * @param {number} height
 * @param {boolean} phone
 * @param {Branches} [about]
 */
export function trees(projection, now, width, height, phone, about = {}) {
  const { branch = 'A', branches = [], past = false, prediction = [] } = about;
  const known = knownOf(projection, ownBranch(about), past),
    axis = axisOf(projection, now, width, phone, about);
  const x = (at) => placeOf(axis, at);
  const { from, to, left, right } = axis;
  const end = past ? Math.max(about.end ?? now, now) : now;
  const branchRows = branches.length > 1 && !phone ? branches : [];
  const foot = height - (phone ? 4 : 10), // of the labels below the line
    line = foot - 18 - branchRows.length * BRANCH_PITCH,
    tall = Math.max(Math.min(line - 32, 16), 10),
    top = line - (phone ? 5 : 8) - tall;
  const acts = known.acts.filter(({ at }) => at >= from && at <= to),
    begun = acts[0]?.at === from ? acts[0] : null; // the command that the timeline begins with
  const start = about.clockStart ?? from;
  const since = (at) => clock(at - start);
  const isRecent = !begun && !about.whole && !past; // no command was given yet
  const predicted = prediction
    .filter(({ at }) => at >= from)
    .map(({ at, message }) => ({ words: at > to ? `${message} →` : message, x: x(at), kind: 'yours' }));
  const above = isRecent
    ? [{ words: steadyLabel(known.visitors, from), x: left, side: -1 }]
    : [
        ...predicted,
        ...acts.toReversed().map(({ at, message }) => ({
          words: message,
          x: x(at),
          kind: 'yours',
          side: at === from ? -1 : 0,
          isCut: at === from,
        })),
      ];
  const below = isRecent
    ? [
        { words: t('now'), x: right, side: 1 },
        { words: t('{seconds} s ago', { seconds: Math.round((now - from) / 1e6) }), x: left, side: -1 },
      ]
    : [
        { words: since(now), x: x(now), kind: 'now' },
        ...known.points
          .filter(({ at, event }) => at >= from && at <= to && event in EVENTS)
          .map(({ at, event }) => ({ words: EVENTS[event].name, x: x(at), kind: 'event' })),
        { words: since(to), x: right, side: 1 },
        ...ticksOf(axis, 150, start).map((at) => ({ words: since(at), x: x(at) })),
      ];
  return [
    tag(
      'svg',
      {
        width,
        height,
        class: past ? 'bands past' : 'bands',
        role: 'slider',
        tabindex: about.mayAct === false ? null : 0,
        'aria-disabled': about.mayAct === false ? 'true' : null,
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
          ...known.points.filter((point) => isAt(point, now)).map(({ message }) => message),
        ].join('. '),
      },
      tag('g', { key: 'visitors', class: 'visitors' }, visitorMarks(known.visitors, axis, top, tall)),
      past &&
        tag('rect', {
          key: 'veil',
          class: 'veil',
          x: x(now),
          y: top - 2,
          width: Math.max(right - x(now), 0),
          height: tall + 4,
        }),
      tag('path', { key: 'rest', class: 'rest', d: `M${left} ${line}H${right}` }),
      tag('path', { key: 'line', class: 'line', d: `M${left} ${line}H${x(now)}` }),
      prediction
        .filter(({ at }) => at >= from && at <= to)
        .map(({ at }) =>
          tag('path', { key: `yours ${at}`, class: 'yours', d: `M${x(at)} ${top - 1}V${line + 5}` }),
        ),
      tag('g', { key: 'above', class: 'labels' }, placeLabels(above, [top - (phone ? 4 : 9)], left, right)),
      tag('g', { key: 'below', class: 'labels' }, placeLabels(below, [foot], left, right)),
      tag('path', {
        key: 'head',
        class: 'playhead',
        d: `M${x(now)} ${line + 6}V${top}`,
      }),
      acts.map(({ at, message }) =>
        tag(
          'circle',
          { key: `act ${at}`, class: 'act', cx: x(at), cy: line, r: 5, 'data-at': at },
          tag('title', { lang: 'en' }, message),
        ),
      ),
      known.points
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
              cy: line,
              r: 6,
              'data-at': point.at,
            },
            tag('title', { lang: 'en' }, `${since(point.at)} ${point.message}`),
          ),
        ),
    ),
    // They are buttons, which a slider must not contain.
    branchRows.length > 0 &&
      tag(
        'svg',
        { key: 'branches', class: 'branches', width, height, role: 'group', 'aria-label': t('Branches') },
        branchRows.map((each, index) =>
          branchOf(each, branch, about, line + BRANCH_PITCH * (index + 1), axis, now),
        ),
      ),
  ];
}

const ownBranch = ({ branch = 'A', branches = [] }) => branches.find(({ letter }) => letter === branch);

/**
 * The current axis.
 *
 * @param {Projection} projection
 * @param {number} now
 * @param {number} width
 * @param {boolean} phone
 * @param {Branches} about
 * @returns {Axis}
 */
export function axisOf(projection, now, width, phone, about) {
  const { past = false, branches = [], whole = false, end = now } = about;
  const last = whole ? Math.max(now, ...branches.map((each) => each.end)) : past ? end : now;
  const [from, to] =
    about.held ??
    span({
      acts: knownOf(projection, ownBranch(about), past).acts.map(({ at }) => at),
      now,
      end: last,
      whole,
    });
  const margin = phone ? 14 : 12;
  return { from, to, left: branches.length > 1 && !phone ? 98 : margin, right: width - margin };
}

/**
 * What the marks mean.
 *
 * @param {Run[]} visitors
 * @param {number} from
 */
const steadyLabel = (visitors, from) =>
  visitors.some(([, end, , failed]) => failed && end >= from)
    ? t('Each mark is a visitor. The tall ones got an error.')
    : visitors.length > 0
      ? t('Each mark is a visitor. All of them were served.')
      : '';

/**
 * A branch below the line: its letter and a line from its start to its end. Clicking it switches to the
 * branch.
 */
function branchOf(branch, current, about, y, axis, now) {
  const isShown = branch.letter === current,
    maySwitch = !isShown && about.mayAct !== false,
    end = isShown && !about.past ? now : branch.end;
  const from = placeOf(axis, branch.forked_at),
    to = Math.max(placeOf(axis, end), from + 2);
  const words = branch.parent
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
        ? t('{words}, shown', { words })
        : maySwitch
          ? t('{words}: switch to it', { words })
          : words,
      'data-act': maySwitch ? `branch:${branch.letter}` : null,
    },
    tag('rect', { class: 'hit', x: 0, y: y - BRANCH_PITCH / 2, width: axis.right, height: BRANCH_PITCH }),
    tag(
      'text',
      { class: 'letter', x: axis.left - 10, y: y + 4, 'text-anchor': 'end' },
      branch.letter === about.beside ? t('{letter}, compared', { letter: branch.letter }) : branch.letter,
    ),
    branch.parent && tag('path', { class: 'fork', d: `M${from} ${y - BRANCH_PITCH / 2}V${y}` }),
    tag('path', { class: 'line', d: `M${from} ${y}H${to}` }),
    tag('path', { class: 'stop', d: `M${to} ${y - 3}V${y + 3}` }),
    branch.first !== '' &&
      room > 60 &&
      tag('text', { class: 'first', x: to + 7, y: y + 4 }, truncate(branch.first, room, SIZE)),
  );
}
