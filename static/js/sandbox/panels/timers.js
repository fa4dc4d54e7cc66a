/** Running timers: a bar with the owner, the time left, and a sentence that starts with "Then". Pure. */
import { rowsOf } from '../state/projection.js';
import { inSeconds, tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Projection } from '../state/projection.js' */

const KEPT = 60e6; // how long an expired timer stays visible
const FOLDED = 'routine'; // the row with the number of routine timers

/**
 * @param {Projection} projection
 * @param {number} now
 * @param {number} room How many are shown folded.
 * @param {boolean} unfolded
 * @param {any[] | null} routine The routine timers, once loaded.
 * @param {boolean} mayAct Whether a click may run the cluster to the timer's end.
 */
export function trees(projection, now, room, unfolded, routine = null, mayAct = true) {
  const timers = rowsOf(projection, 'timers')
    .filter(([key, timer]) => key !== FOLDED && timer.due > now - KEPT)
    .sort(
      ([key, one], [otherKey, other]) =>
        rank(one, now) - rank(other, now) || compareTimers(one, other, now) || (key < otherKey ? -1 : 1),
    );
  const tied = timers.some(([, timer]) => timer.tied);
  const count = projection.tables.timers?.[FOLDED]?.count ?? 0;
  const wheels = unfolded && routine ? routine.map((timer, index) => [`wheel/${index}`, timer]) : [];
  const shown = unfolded ? timers : timers.slice(0, room),
    rest = timers.length - shown.length;
  return [
    tag(
      'h2',
      { key: 'heading' },
      tag('span', null, t('Running timers')),
      tag('small', null, tied ? t('those you caused first') : t('ending soonest first')),
    ),
    timers.length === 0 && tag('p', { key: 'none', class: 'empty' }, t('Only routine timers are running.')),
    tag(
      'ul',
      { key: 'list', class: 'timers' },
      shown.map(([key, timer]) => draw(key, timer, now, mayAct)),
    ),
    wheels.length > 0 &&
      tag(
        'ul',
        { key: 'wheels', class: 'timers wheels' },
        wheels.map(([key, timer]) => draw(key, timer, now, mayAct)),
      ),
    (rest > 0 || count > 0 || unfolded) &&
      tag(
        'button',
        {
          key: 'more',
          type: 'button',
          class: 'link-button',
          'data-act': 'unfold-timers',
          'aria-expanded': String(unfolded),
        },
        unfolded ? t('Show fewer') : foldLabel(rest, count),
      ),
  ];
}

/** The label of the button that expands the list. */
function foldLabel(rest, count) {
  const routine = count === 1 ? t('1 routine timer') : t('{count} routine timers', { count });
  if (rest === 0) return routine;
  return count > 0 ? t('{rest} more, and {routine}', { rest, routine }) : t('{rest} more', { rest });
}

/** Order: timers started by an action, then other waits, then node monitoring, which has a fixed order. */
const rank = (timer, now) => (timer.tied ? (timer.due < now ? 1 : 0) : timer.kind === 'watch' ? 3 : 2);
const compareTimers = (one, other, now) =>
  rank(one, now) === 3 ? (one.text < other.text ? -1 : 1) : one.due - other.due;

/**
 * The number of running timers, for the phone's tab.
 *
 * @param {Projection} projection
 * @param {number} now
 */
export const count = (projection, now) =>
  rowsOf(projection, 'timers').filter(([key, timer]) => key !== FOLDED && timer.due > now).length;

function draw(key, timer, now, mayAct) {
  const left = timer.due - now,
    part = Math.min(Math.max(left / Math.max(timer.due - timer.armed, 1), 0), 1);
  const why = timer.change ? `why:change/${timer.change}` : timer.about ? `why:${timer.about}` : null;
  return tag(
    'li',
    { key, class: timer.tied ? 'tied' : '', 'data-timer': key },
    tag(
      'button',
      {
        type: 'button',
        class: 'owner',
        lang: 'en',
        'data-act': why,
        disabled: !why,
        title: why && t('Why is it running?'),
      },
      timer.text,
    ),
    left < 0
      ? tag(
          'button',
          {
            type: 'button',
            class: 'left out',
            'data-act': mayAct ? `go:${timer.due}` : null,
            disabled: !mayAct,
            title: t('Go to its end'),
          },
          t('ended {time} ago', { time: inSeconds(-left) }),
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
          inSeconds(left),
        ),
    left >= 0 &&
      tag('span', { class: 'bar' }, tag('span', { style: { transform: `scaleX(${part.toFixed(4)})` } })),
    tag('span', { class: 'then', lang: 'en' }, timer.then ?? ''),
  );
}
