/** The controls of the dock, before and after the timeline. Pure. */
import { ChevronUp, Maximize2, Pause, Play, SkipForward, SquareTerminal } from 'lucide';
import { formatNumber, t } from '../../shared/i18n.js';
import { inlineIcon } from '../../shared/icons.js';
import { tag } from '../../shared/tag.js';
import { formatInstant, getClock } from '../projection/instants.js';
import { countsWholeSeconds } from '../state/playhead.js';

/** @import { IconNode } from 'lucide' */
/** @import { Attributes, Tree } from '../../shared/tag.js' */
/** @import { Page } from '../state/page.js' */

export const SPEEDS = [0.1, 0.5, 1, 10, 60, 300, 1000];

/**
 * Play, and the button that runs to the next turning point. In a lesson, the main button does that.
 *
 * @param {Page} page
 */
export function drawPlayback({ playback, mayTravel, isWorkbench, hasText }) {
  const disabled = !mayTravel;
  return [
    playback.playhead.paused
      ? iconButton('play', Play, t('Play (Space)'), { key: 'play', class: 'control play', disabled })
      : iconButton('pause', Pause, t('Pause (Space)'), { key: 'play', class: 'control play', disabled }),
    (isWorkbench || !hasText) &&
      tag(
        'button',
        {
          key: 'next',
          type: 'button',
          class: 'control next',
          'data-act': 'next',
          disabled,
          title: t('Run to the next turning point (Alt+right)'),
        },
        inlineIcon(SkipForward),
        tag('span', null, t('Let time pass')),
      ),
  ];
}

/**
 * The clock, the menu of time, and the way to the terminal.
 *
 * @param {Page} page
 * @param {number} now
 * @param {{kind: string, message: string}} status
 */
export const drawTools = (page, now, status) => [
  tag(
    'p',
    { key: 'when', class: 'when' },
    tag(
      'output',
      {
        class: 'clock',
        'data-clock': '',
        'data-at': Math.round(now),
        'data-branch-shown': page.branches.current,
        'aria-label': t('Time since the last action'),
        'aria-live': 'off',
        title: t('Time since the last action'),
      },
      formatElapsed(page, now),
    ),
    tag(
      'span',
      { class: status.kind, 'data-live': status.kind },
      status.kind === 'past' && page.mayTravel
        ? tag('button', { type: 'button', class: 'link-button', 'data-act': 'live' }, t('Past. Go live'))
        : status.message,
    ),
  ),
  page.isWorkbench && !page.isStill && drawTimeMenu(page),
  page.isWorkbench ? drawPanelButton(page) : drawExploreLink(page),
];

/**
 * The time since the last action, or nothing before the first one.
 *
 * @param {Page} page
 * @param {number} now
 */
function formatElapsed({ playback, scene }, now) {
  const { start, hasAction } = getClock();
  if (!hasAction) return '';
  const at = Math.max(now, start); // the playhead can be behind the frame with the action
  return countsWholeSeconds(playback.playhead, scene.name) ? formatInstant(at, 0) : formatInstant(at);
}

/** @param {Page} page */
const drawExploreLink = ({ sandboxUrl }) =>
  sandboxUrl !== '' &&
  tag(
    'a',
    { key: 'full', class: 'control', href: sandboxUrl, 'data-full': '' },
    inlineIcon(SquareTerminal),
    tag('span', null, t('Explore freely')),
  );

/**
 * The button that opens the panel. Below a task it closes the panel too, which enlarges the picture.
 *
 * @param {Page} page
 */
function drawPanelButton({ drawer, hasText, isNarrow, isStill }) {
  if (hasText && isNarrow()) return null; // it has tabs instead
  if (drawer.isOpen && !isNarrow())
    return hasText && iconButton('close-panel', Maximize2, t('Enlarge the picture'), { key: 'panel' });
  return tag(
    'button',
    { key: 'panel', type: 'button', class: 'control', 'data-act': isStill ? 'tab:because' : 'terminal' },
    !isStill && inlineIcon(SquareTerminal),
    tag('span', null, isStill ? t('Why?') : t('Terminal')),
  );
}

/** @type {(action: string, icon: IconNode, label: string, attributes: Attributes) => Tree} */
const iconButton = (action, icon, label, attributes) =>
  tag(
    'button',
    {
      type: 'button',
      class: 'control',
      'data-act': action,
      'aria-label': label,
      title: label,
      ...attributes,
    },
    inlineIcon(icon),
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

/** @type {(action: string, label: string, disabled: boolean, attributes?: Attributes) => Tree} */
const menuItem = (action, label, disabled, attributes = {}) =>
  tag('button', { key: action, type: 'button', 'data-act': action, disabled, ...attributes }, label);

/**
 * The menu with speeds, runs until something happens, branches, and "Start over".
 *
 * @param {Page} page
 */
function drawTimeMenu(page) {
  const { playback, timeline, mayTravel } = page;
  const disabled = !mayTravel;
  const mayDelete = !mayTravel || page.mayAct; // a replay keeps its branches
  return tag(
    'details',
    { key: 'more', class: 'menu', 'data-more': '' },
    tag('summary', { class: 'control' }, tag('span', null, t('Time')), inlineIcon(ChevronUp, 14)),
    tag(
      'div',
      { class: 'sheet' },
      tag('h3', { key: 'speed' }, t('Clock speed')),
      drawSpeeds(playback.playhead.speed, disabled),
      tag('h3', { key: 'until' }, t('Run as fast as possible until')),
      menuItem('until:leader', t('the next leader'), disabled),
      menuItem('until:not_ready', t('a node is no longer Ready'), disabled),
      menuItem('until:pod', t('the next pod is created'), disabled),
      menuItem('until:ready', t('all pods of the application are ready'), disabled),
      menuItem('until:quiet', t('all timers that you caused have ended'), disabled),
      tag('h3', { key: 'history' }, t('History')),
      playback.currentPoint !== '' && menuItem('again', t('See the last step again, slowly'), disabled),
      timeline.showsAll
        ? menuItem('axis:near', t('Show the last few minutes'), false)
        : menuItem('axis:whole', t('Show the whole history'), false),
      mayDelete &&
        (playback.confirmUntil
          ? menuItem('start-over-yes', t('Delete all branches and start over?'), !mayTravel, {
              key: 'start-over',
              class: 'sure',
            })
          : menuItem('start-over', t('Start over'), !mayTravel)),
      drawBranches(page, { mayDelete }),
    ),
  );
}

/**
 * What can be done with each branch that is not shown.
 *
 * @param {Page} page
 * @param {{mayDelete: boolean}} rights
 */
const drawBranches = ({ branches, mayTravel }, { mayDelete }) =>
  branches.all
    .filter(({ letter }) => letter !== branches.current)
    .flatMap(({ letter, first }) => [
      tag('h3', { key: letter }, [t('Branch {letter}', { letter }), first].filter(Boolean).join(': ')),
      menuItem(`branch:${letter}`, t('Switch to branch {letter}', { letter }), !mayTravel),
      letter === branches.compared?.letter
        ? menuItem('compare:', t('Stop comparing with branch {letter}', { letter }), !mayTravel)
        : menuItem(`compare:${letter}`, t('Compare with branch {letter}', { letter }), !mayTravel),
      mayDelete && menuItem(`drop-branch:${letter}`, t('Delete branch {letter}', { letter }), !mayTravel),
    ]);
