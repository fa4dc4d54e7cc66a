/** The playback controls: play, pause, steps, speed, clock and status. Pure. */
import { ChevronUp, Pause, Play, SkipBack, SkipForward, SquareTerminal } from 'lucide';
import { inlineIcon } from '../scenes/kit/icons.js';
import { formatInstant, tag } from '../stage/tag.js';
import { formatNumber, t } from '../i18n.js';

/** @import { IconNode } from 'lucide' */
/** @import { Branch } from '../connection/protocol.js' */
/** @import { Attributes, Tree } from '../stage/tag.js' */

export const SPEEDS = [0.1, 0.5, 1, 10, 60, 300, 1000];

/**
 * @typedef {object} Transport
 * @property {number} now
 * @property {number} speed
 * @property {boolean} isPaused
 * @property {boolean} isHeld Whether an instructor controls the clock.
 * @property {boolean} isApproaching Whether the cluster runs to an event.
 * @property {number} approachSeconds How long that takes; 0 if time jumps there.
 * @property {{kind: string, message: string}} status
 * @property {boolean} mayAct
 * @property {boolean} isPhone
 * @property {boolean} isLesson A lesson has buttons that open its panel and its terminal.
 * @property {boolean} isPanelOpen
 * @property {string} sandboxUrl Of the same cluster in the full sandbox, or "" for no link.
 * @property {boolean} showsWholeHistory
 * @property {Branch[]} branches
 * @property {string} currentBranch
 * @property {string | null} comparedBranch
 * @property {boolean} keepsBranches Whether they are protected from deletion, as in an instructor's copy.
 * @property {boolean} isConfirming Whether "Start over" waits for its second click.
 */

/** @param {Transport} transport */
export function draw(transport) {
  const { now, isPaused, isHeld, status, mayAct, isPhone, isLesson } = transport;
  const disabled = !mayAct || isHeld;
  const kind = isPaused && status.kind === 'live' ? 'paused' : status.kind;

  return [
    tag(
      'div',
      { key: 'buttons', class: 'buttons' },
      iconButton('previous', SkipBack, t('Previous event (Alt+left)'), disabled, 'square'),
      iconButton(
        isPaused ? 'play' : 'pause',
        isPaused ? Play : Pause,
        isPaused ? t('Play (Space)') : t('Pause (Space)'),
        disabled,
        'round',
        'play',
      ),
      drawNextButton(transport, disabled),
    ),
    tag(
      'div',
      { key: 'menus', class: 'menus' },
      isLesson &&
        tag(
          'button',
          {
            key: 'details',
            type: 'button',
            'data-act': 'details',
            'aria-expanded': String(transport.isPanelOpen),
          },
          t('Details'),
        ),
      drawMoreMenu(transport, disabled),
      isLesson &&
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
      !isPhone && tag('span', { class: 'unit' }, t('cluster time')),
    ),
    tag(
      'p',
      { key: 'live', class: `live ${kind}`, 'data-live': kind },
      tag('i', { 'aria-hidden': 'true' }),
      drawStatus(transport, kind),
    ),
  ];
}

/**
 * @param {Transport} transport
 * @param {string} kind Of the status.
 */
function drawStatus({ isHeld, mayAct, isPhone, status, isLesson }, kind) {
  if (isHeld && mayAct && ['live', 'paused', 'past'].includes(kind))
    return isPhone ? t('Clock is locked.') : t('Your instructor controls the clock.');
  if (kind === 'past' && mayAct)
    return tag(
      'button',
      { type: 'button', class: 'link-button', 'data-act': 'live' },
      isPhone ? t('Past. Go live') : status.message,
    );
  if (kind === 'live' && !mayAct) return t('Watching. Only the owner can make changes.');
  if (kind === 'live' && isPhone) return t('Live');
  if (kind !== 'paused') return status.message;
  if (isPhone) return t('Paused');
  // In a lesson, the focus is often elsewhere.
  return isLesson ? t('Paused.') : t('Paused. Press Space to resume.');
}

/**
 * @param {string} action
 * @param {IconNode} icon
 * @param {string} label
 * @param {boolean} disabled
 * @param {string} className
 */
const iconButton = (action, icon, label, disabled, className, key = action) =>
  tag(
    'button',
    {
      key,
      type: 'button',
      class: className,
      'data-act': action,
      disabled,
      'aria-label': label,
      title: label,
    },
    inlineIcon(icon, 18),
  );

/** @type {(transport: Transport, disabled: boolean) => Tree} */
const drawNextButton = ({ isApproaching, approachSeconds }, disabled) =>
  tag(
    'button',
    {
      key: 'next',
      type: 'button',
      class: 'next',
      'data-act': 'next',
      disabled,
      title: approachSeconds
        ? t('Run to the next turning point, and show it slowly (Alt+right)')
        : t('Jump to the next turning point (Alt+right)'),
    },
    inlineIcon(SkipForward, 18),
    tag('span', null, isApproaching ? t('Running…') : t('Next event')),
  );

/**
 * How long the way to the next event takes.
 *
 * @type {(approachSeconds: number, disabled: boolean) => Tree}
 */
const drawPaces = (approachSeconds, disabled) =>
  tag(
    'div',
    { key: 'paces', class: 'speeds', role: 'group', 'aria-label': t('Pace') },
    [
      [4, t('Normal'), t('At most 4 seconds to the next event')],
      [2, t('Fast'), t('At most 2 seconds to the next event')],
    ].map(([paceSeconds, label, title]) =>
      tag(
        'button',
        {
          key: String(paceSeconds),
          type: 'button',
          'data-act': `seconds:${paceSeconds}`,
          disabled,
          'aria-pressed': String(paceSeconds === approachSeconds),
          title,
        },
        label,
      ),
    ),
  );

/** @type {(speed: number, disabled: boolean) => Tree} */
const drawSpeeds = (speed, disabled) =>
  tag(
    'div',
    { key: 'speeds', class: 'speeds', role: 'group', 'aria-label': t('Speed') },
    SPEEDS.map((choice) =>
      tag(
        'button',
        {
          key: String(choice),
          type: 'button',
          'data-act': `speed:${choice}`,
          disabled,
          'aria-pressed': String(choice === speed),
          title: t('1 s shown = {speed} s in the cluster', { speed: formatNumber(choice) }),
        },
        `${formatNumber(choice)}×`,
      ),
    ),
  );

/**
 * The menu with less frequent actions: speeds, run until something happens, axis, branches, start over.
 *
 * @param {Transport} transport
 * @param {boolean} disabled
 */
function drawMoreMenu(transport, disabled) {
  const { speed, approachSeconds, sandboxUrl, showsWholeHistory, mayAct } = transport;
  const { branches, currentBranch, comparedBranch, keepsBranches, isConfirming } = transport;
  /** @type {(action: string, label: string, attributes?: Attributes) => Tree} */
  const menuItem = (action, label, attributes = {}) =>
    tag('button', { key: action, type: 'button', 'data-act': action, disabled, ...attributes }, label);
  const otherBranches = branches.filter(({ letter }) => letter !== currentBranch);
  return tag(
    'details',
    { key: 'more', class: 'more', 'data-more': '' },
    tag('summary', { title: t('Speed, branches and more') }, t('More'), inlineIcon(ChevronUp, 14)),
    tag(
      'div',
      { class: 'sheet' },
      sandboxUrl !== '' &&
        tag('a', { key: 'full', href: sandboxUrl, 'data-full': '' }, t('Open the full sandbox')),
      approachSeconds > 0 && tag('h3', { key: 'pace' }, t('Time to the next event')),
      approachSeconds > 0 && drawPaces(approachSeconds, disabled),
      tag('h3', { key: 'speed' }, t('Clock speed')),
      drawSpeeds(speed, disabled),
      tag('h3', { key: 'until' }, t('Run as fast as possible until')),
      menuItem('until:leader', t('the next leader')),
      menuItem('until:not_ready', t('a node is no longer Ready')),
      menuItem('until:pod', t('the next pod is created')),
      menuItem('until:ready', t('all pods of the shop are ready')),
      menuItem('until:quiet', t('all timers that you caused have ended')),
      tag('h3', { key: 'axis' }, t('Timeline')),
      menuItem(
        `axis:${showsWholeHistory ? 'near' : 'whole'}`,
        showsWholeHistory ? t('Show the last few minutes') : t('Show the whole history'),
        { disabled: false },
      ),
      otherBranches.length > 0 && tag('h3', { key: 'branches' }, t('Branches')),
      otherBranches.map(({ letter }) =>
        letter === comparedBranch
          ? menuItem('compare:', t('Stop comparing with branch {letter}', { letter }), { disabled: !mayAct })
          : menuItem(`compare:${letter}`, t('Compare with branch {letter}', { letter }), {
              disabled: !mayAct,
            }),
      ),
      !keepsBranches &&
        otherBranches.map(({ letter }) =>
          menuItem(`drop-branch:${letter}`, t('Delete branch {letter}', { letter }), { disabled: !mayAct }),
        ),
      !keepsBranches && tag('h3', { key: 'over' }, t('From the beginning')),
      !keepsBranches &&
        menuItem(
          isConfirming ? 'start-over-yes' : 'start-over',
          isConfirming ? t('Delete all branches and start over?') : t('Start over'),
          {
            class: isConfirming ? 'sure' : null,
            disabled: !mayAct,
            title: t('Restart the same cluster from the beginning'),
          },
        ),
    ),
  );
}
