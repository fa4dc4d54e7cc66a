/** The playback controls: play, pause, steps, speed, clock and status. Pure. */
import { ChevronUp, Pause, Play, SkipBack, SkipForward, SquareTerminal } from 'lucide';
import { inlineIcon } from '../scenes/kit/icons.js';
import { formatInstant, tag } from '../stage/tag.js';
import { plain, t } from '../i18n.js';

export const SPEEDS = [0.1, 0.5, 1, 10, 60, 300, 1000];

/**
 * @typedef {{
 *   now: number,
 *   speed: number,
 *   paused: boolean,
 *   held?: boolean,
 *   line: {kind: string, message: string},
 *   mayAct: boolean,
 *   phone: boolean,
 *   asking: boolean,
 *   running: boolean,
 *   seconds?: number,
 *   detailed?: boolean | null,
 *   full: string,
 *   keeps?: boolean,
 *   branches?: any[],
 *   current?: string,
 *   beside?: string | null,
 *   whole?: boolean,
 *   hasTerminal?: boolean,
 * }} Transport `full`: the URL of the same cluster in the full sandbox, or ""; `keeps`: whether its
 *   branches are protected from deletion, as in an instructor's copy.
 */

/** @param {Transport} transport */
export function trees(transport) {
  const { now, paused, held = false, line, mayAct, phone, running, seconds = 4 } = transport;
  const off = mayAct && !held ? null : true;
  const kind = paused && line.kind === 'live' ? 'paused' : line.kind;
  const isHeld = held && mayAct && ['live', 'paused', 'past'].includes(kind);
  return [
    tag(
      'div',
      { key: 'buttons', class: 'buttons' },
      button('previous', SkipBack, t('Previous event (Alt+left)'), off, 'square'),
      button(
        paused ? 'play' : 'pause',
        paused ? Play : Pause,
        paused ? t('Play (Space)') : t('Pause (Space)'),
        off,
        'round',
        'play',
      ),
      nextButton(running, seconds, off),
    ),
    tag(
      'div',
      { key: 'menus', class: 'menus' },
      transport.detailed !== null &&
        transport.detailed !== undefined &&
        tag(
          'button',
          {
            key: 'details',
            type: 'button',
            'data-act': 'details',
            'aria-expanded': String(transport.detailed),
          },
          t('Details'),
        ),
      moreMenu(transport, off, mayAct ? null : true),
      transport.hasTerminal &&
        tag(
          'button',
          { key: 'terminal', type: 'button', 'data-act': 'terminal' },
          inlineIcon(SquareTerminal, 18),
          tag('span', null, t('Terminal')),
        ),
    ),
    tag(
      'p',
      { key: 'when', class: 'when' },
      tag(
        'output',
        { class: 'clock', 'data-clock': '', 'data-at': Math.round(now), 'aria-label': t('Cluster time') },
        formatInstant(now),
      ),
      !phone && tag('span', { class: 'unit' }, t('cluster time')),
    ),
    tag(
      'p',
      { key: 'live', class: `live ${kind}`, 'data-live': kind },
      tag('i', { 'aria-hidden': 'true' }),
      isHeld
        ? phone
          ? t('Clock is locked.')
          : t('Your instructor controls the clock.')
        : kind === 'past' && mayAct
          ? tag(
              'button',
              { type: 'button', class: 'link-button', 'data-act': 'live' },
              phone ? t('Past. Go live') : line.message,
            )
          : !mayAct && kind === 'live'
            ? t('Watching. Only the owner can make changes.')
            : kind === 'paused'
              ? phone
                ? t('Paused')
                : typeof transport.detailed === 'boolean' // in a lesson, the focus is often elsewhere
                  ? t('Paused.')
                  : t('Paused. Press Space to resume.')
              : phone && kind === 'live'
                ? t('Live')
                : line.message,
    ),
  ];
}

const button = (act, shape, words, off, className, key = act) =>
  tag(
    'button',
    {
      key,
      type: 'button',
      class: className,
      'data-act': act,
      disabled: off,
      'aria-label': words,
      title: words,
    },
    inlineIcon(shape, 18),
  );

const nextButton = (running, seconds, off) =>
  tag(
    'button',
    {
      key: 'next',
      type: 'button',
      class: 'next',
      'data-act': 'next',
      disabled: off,
      title: seconds
        ? t('Run to the next turning point, and show it slowly (Alt+right)')
        : t('Jump to the next turning point (Alt+right)'),
    },
    inlineIcon(SkipForward, 18),
    tag('span', null, running ? t('Running…') : t('Next event')),
  );

/** How long the way to the next event takes. */
const paces = (seconds, off) =>
  tag(
    'div',
    { key: 'paces', class: 'speeds', role: 'group', 'aria-label': t('Pace') },
    [
      [4, t('Normal'), t('At most 4 seconds to the next event')],
      [2, t('Fast'), t('At most 2 seconds to the next event')],
    ].map(([each, words, title]) =>
      tag(
        'button',
        {
          key: String(each),
          type: 'button',
          'data-act': `seconds:${each}`,
          disabled: off,
          'aria-pressed': String(each === seconds),
          title,
        },
        words,
      ),
    ),
  );

const speeds = (speed, off) =>
  tag(
    'div',
    { key: 'speeds', class: 'speeds', role: 'group', 'aria-label': t('Speed') },
    SPEEDS.map((each) =>
      tag(
        'button',
        {
          key: String(each),
          type: 'button',
          'data-act': `speed:${each}`,
          disabled: off,
          'aria-pressed': String(each === speed),
          title: t('1 s shown = {speed} s in the cluster', { speed: plain(each) }),
        },
        `${plain(each)}×`,
      ),
    ),
  );

/** The menu with less frequent actions: speeds, run until something happens, axis, branches, start over. */
function moreMenu(
  {
    speed,
    asking,
    keeps = false,
    branches = [],
    current = 'A',
    beside = null,
    whole = false,
    full = '',
    seconds = 4,
  },
  off,
  mayNot,
) {
  const item = (act, words, extra = {}) =>
    tag('button', { key: act, type: 'button', 'data-act': act, disabled: off, ...extra }, words);
  const others = branches.filter(({ letter }) => letter !== current);
  return tag(
    'details',
    { key: 'more', class: 'more', 'data-more': '' },
    tag('summary', { title: t('Speed, branches and more') }, t('More'), inlineIcon(ChevronUp, 14)),
    tag(
      'div',
      { class: 'sheet' },
      full !== '' && tag('a', { key: 'full', href: full, 'data-full': '' }, t('Open the full sandbox')),
      seconds > 0 && tag('h3', { key: 'pace' }, t('Time to the next event')),
      seconds > 0 && paces(seconds, off),
      tag('h3', { key: 'speed' }, t('Clock speed')),
      speeds(speed, off),
      tag('h3', { key: 'until' }, t('Run as fast as possible until')),
      item('until:leader', t('the next leader')),
      item('until:not_ready', t('a node is no longer Ready')),
      item('until:pod', t('the next pod is created')),
      item('until:ready', t('all pods of the shop are ready')),
      item('until:quiet', t('all timers that you caused have ended')),
      tag('h3', { key: 'axis' }, t('Timeline')),
      item(
        `axis:${whole ? 'near' : 'whole'}`,
        whole ? t('Show the last few minutes') : t('Show the whole history'),
        { disabled: null },
      ),
      others.length > 0 && tag('h3', { key: 'branches' }, t('Branches')),
      others.map(({ letter }) =>
        letter === beside
          ? item('compare:', t('Stop comparing with branch {letter}', { letter }), { disabled: mayNot })
          : item(`compare:${letter}`, t('Compare with branch {letter}', { letter }), { disabled: mayNot }),
      ),
      !keeps &&
        others.map(({ letter }) =>
          item(`drop-branch:${letter}`, t('Delete branch {letter}', { letter }), { disabled: mayNot }),
        ),
      !keeps && tag('h3', { key: 'over' }, t('From the beginning')),
      !keeps &&
        item(
          asking ? 'start-over-yes' : 'start-over',
          asking ? t('Delete all branches and start over?') : t('Start over'),
          {
            class: asking ? 'sure' : null,
            disabled: mayNot,
            title: t('Restart the same cluster from the beginning'),
          },
        ),
    ),
  );
}
