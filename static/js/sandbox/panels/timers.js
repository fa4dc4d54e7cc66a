/** Running timers: a bar with the owner, the time left, and a sentence that starts with "Then". Pure. */
import { formatDuration } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { isTimer, listTimers } from '../projection/timers.js';

/** @import { TimerRow } from '../../shared/protocol.js' */
/** @import { Timer } from '../projection/timers.js' */
/** @import { Projection } from '../projection/projection.js' */

const EXPIRED_VISIBLE_DURATION = 60e6; // microseconds for which an expired timer stays visible
const ROUTINE_KEY = 'routine'; // of the row that only counts the routine timers

/**
 * @param {Projection} projection
 * @param {number} now
 * @param {object} options
 * @param {number} options.limit How many timers are shown unless the panel is expanded.
 * @param {boolean} options.isExpanded
 * @param {TimerRow[] | null} options.routine The routine timers, once loaded.
 * @param {boolean} options.mayAct Whether a click may run the cluster to the timer's end.
 */
export function draw(projection, now, { limit, isExpanded, routine, mayAct }) {
  const timers = listTimers(projection, now - EXPIRED_VISIBLE_DURATION).sort(
    ([key, one], [otherKey, other]) =>
      rankTimer(one, now) - rankTimer(other, now) ||
      compareTimers(one, other, now) ||
      (key < otherKey ? -1 : 1),
  );
  const hasCausedTimers = timers.some(([, timer]) => timer.tied);
  const routineCount = projection.tables.timers?.[ROUTINE_KEY]?.count ?? 0;
  const routineTimers = isExpanded && routine ? routine.filter(isTimer) : [];
  const shown = isExpanded ? timers : timers.slice(0, limit);
  const hiddenCount = timers.length - shown.length;
  return [
    tag(
      'h2',
      { key: 'heading' },
      tag('span', null, t('Running timers')),
      tag('small', null, hasCausedTimers ? t('those you caused first') : t('ending soonest first')),
    ),
    timers.length === 0 && tag('p', { key: 'none', class: 'empty' }, t('Only routine timers are running.')),
    tag(
      'ul',
      { key: 'list', class: 'timers' },
      shown.map(([key, timer]) => drawTimer(key, timer, now, mayAct)),
    ),
    routineTimers.length > 0 &&
      tag(
        'ul',
        { key: 'wheels', class: 'timers wheels' },
        routineTimers.map((timer, index) => drawTimer(`wheel/${index}`, timer, now, mayAct)),
      ),
    (hiddenCount > 0 || routineCount > 0 || isExpanded) &&
      tag(
        'button',
        {
          key: 'more',
          type: 'button',
          class: 'link-button',
          'data-act': 'unfold-timers',
          'aria-expanded': String(isExpanded),
        },
        isExpanded ? t('Show fewer') : labelExpandButton(hiddenCount, routineCount),
      ),
  ];
}

/**
 * The label of the button that expands the list.
 *
 * @param {number} hiddenCount
 * @param {number} routineCount
 */
function labelExpandButton(hiddenCount, routineCount) {
  const routine =
    routineCount === 1 ? t('1 routine timer') : t('{count} routine timers', { count: routineCount });
  if (hiddenCount === 0) return routine;
  return routineCount > 0
    ? t('{rest} more, and {routine}', { rest: hiddenCount, routine })
    : t('{rest} more', { rest: hiddenCount });
}

/**
 * Order: timers started by an action, then other waits, then node monitoring, which has a fixed order.
 *
 * @type {(timer: Timer, now: number) => number}
 */
const rankTimer = (timer, now) => (timer.tied ? (timer.due < now ? 1 : 0) : timer.kind === 'watch' ? 3 : 2);
/** @type {(one: Timer, other: Timer, now: number) => number} */
const compareTimers = (one, other, now) =>
  rankTimer(one, now) === 3 ? (one.text < other.text ? -1 : 1) : one.due - other.due;

/**
 * @param {string} key
 * @param {Timer} timer
 * @param {number} now
 * @param {boolean} mayAct
 */
function drawTimer(key, timer, now, mayAct) {
  const timeLeft = timer.due - now,
    fractionLeft = Math.min(Math.max(timeLeft / Math.max(timer.due - timer.armed, 1), 0), 1);
  const whyAction = timer.change ? `why:change/${timer.change}` : timer.about ? `why:${timer.about}` : null;
  return tag(
    'li',
    { key, class: timer.tied ? 'tied' : '', 'data-timer': key },
    tag(
      'button',
      {
        type: 'button',
        class: 'owner',
        lang: 'en',
        'data-act': whyAction,
        disabled: !whyAction,
        title: whyAction && t('Why is it running?'),
      },
      timer.text,
    ),
    timeLeft < 0
      ? tag(
          'button',
          {
            type: 'button',
            class: 'left out',
            'data-act': mayAct ? `go:${timer.due}` : null,
            disabled: !mayAct,
            title: t('Go to its end'),
          },
          t('ended {time} ago', { time: formatDuration(-timeLeft) }),
        )
      : tag(
          'button',
          {
            type: 'button',
            class: 'left',
            'data-act': mayAct ? `timer-end:${timer.due}` : null,
            disabled: !mayAct,
            title: t('Run to its end'),
          },
          formatDuration(timeLeft),
        ),
    timeLeft >= 0 &&
      tag(
        'span',
        { class: 'bar' },
        tag('span', { style: { transform: `scaleX(${fractionLeft.toFixed(4)})` } }),
      ),
    tag('span', { class: 'then', lang: 'en' }, timer.then ?? ''),
  );
}
