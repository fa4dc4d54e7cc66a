/** Draws everything around the stage: metrics, causes, timers, drawer, dock and connection status. */
import { hasShop, rowByReference } from '../state/projection.js';
import { isQuiet } from '../stage/motion.js';
import { render } from '../stage/svg.js';
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import * as ideas from './ideas.js';
import * as metrics from './metrics.js';
import * as branch from './branch.js';
import * as counter from './counter.js';
import * as because from './causes.js';
import { requestCauses } from '../actions/causes.js';
import { loadStylesheet } from '../stylesheets.js';
import * as timers from './timers.js';
import * as events from './events.js';
import * as terminal from './terminal.js';
import * as manifest from './manifest.js';
import * as timeline from './timeline.js';
import * as transport from './transport.js';
import * as faultmenu from './faultmenu.js';
import * as narration from './narration.js';
import { announce } from './notices.js';
import { drawConnection, statusLine } from './status.js';

/** @import { Page } from '../state/page.js' */

const WHY_AGAIN = 1000,
  ROUTINE_AGAIN = 1000; // milliseconds
const TIMER_HEIGHT = 47,
  TIMERS_MARGIN = 70,
  LINE_HEIGHT = 40; // px

/**
 * @param {Page} page
 * @param {number} wall
 * @param {number} now
 * @param {Record<string, {width: number, height: number}>} sizes Of the parts.
 */
export function drawPanels(page, wall, now, sizes) {
  const { part, projection, causes, variant } = page,
    isPhone = page.isPhone();
  const change = causes.of && rowByReference(projection, causes.of)?.change;
  // Request the causes again if the thing has changed since the answer.
  if (change && change !== causes.change && page.isDue(causes.requestedAt + WHY_AGAIN, wall))
    requestCauses(page, causes.of, { unasked: true });
  render(part('counter'), counter.trees(projection, now, variant === 'lesson'));
  page.root.classList.toggle('detailed', page.drawer.showsDetails);
  const isNew =
    variant === 'full' && page.mayChange && page.hasProjection && !page.root.classList.contains('acted');
  part('ideas').hidden = !isNew;
  if (isNew) render(part('ideas'), ideas.trees(hasShop(projection)));
  render(part('metrics'), metrics.trees(projection, page.samples, isPhone ? 'phone' : variant));
  const room = isPhone
    ? Infinity
    : Math.max(Math.floor((sizes.timers.height - TIMERS_MARGIN) / TIMER_HEIGHT), 2);
  const areOld = page.timers.isExpanded && page.hasProjection && page.timers.at !== now;
  if (areOld && page.isDue(page.timers.requestedAt + ROUTINE_AGAIN, wall)) {
    Object.assign(page.timers, { requestedAt: wall, at: now });
    page.send({ do: 'read', what: 'timers', of: 'all' });
  }
  render(
    part('timers'),
    timers.trees(projection, now, room, page.timers.isExpanded, page.timers.routine, page.mayTravel),
  );
  render(
    part('because'),
    because.trees(causes, projection, page.mayTravel && !page.isStill, page.isStill, evidenceModule(page)),
  );
  drawTabs(page, now, isPhone);
  drawDrawer(page, isPhone, wall, now);
  drawDock(page, wall, now, isPhone, sizes.timeline);
  if (page.selection.menu)
    render(part('menu'), faultmenu.trees(projection, page.faults, page.selection.menu, variant === 'full'));
  drawConnection(page, wall);
  drawBranch(page);
  drawMachineCount(page);
  narrate(page, wall);
}

let evidence = /** @type {typeof import('./evidence.js') | null} */ (null);
let isLoadingEvidence = false;

/**
 * The module that draws evidence and consequences, or null until it is loaded. The first answer loads it.
 *
 * @param {Page} page
 */
function evidenceModule(page) {
  if (page.causes.answer && !isLoadingEvidence) {
    isLoadingEvidence = true;
    Promise.all([import('./evidence.js'), loadStylesheet(page.root.dataset.reasonsSheet)]).then(
      ([module]) => {
        evidence = module;
        page.redraw();
      },
    );
  }
  return evidence;
}

/**
 * Draw the dock. While dragging or jumping, it already shows the target; the stage follows when the server
 * answers.
 *
 * @param {Page} page
 */
function drawDock(page, wall, now, isPhone, { width, height }) {
  const { part, projection, variant } = page,
    target = page.timeline.dragAt ?? page.playback.seekTarget ?? now;
  page.root.classList.toggle('past', page.playback.isPast);
  page.root.style.setProperty(
    '--branches',
    String(page.branches.all.length > 1 ? page.branches.all.length : 0),
  );
  if (width > 0) {
    const past = page.playback.isPast || target < now;
    const options = {
      branch: page.branches.current,
      branches: page.branches.all,
      past,
      end: page.playback.isPast ? page.playback.end : now,
      prediction: page.timeline.prediction,
      clockStart: page.clockStart,
      whole: page.timeline.showsAll,
      held:
        page.timeline.dragSpan ??
        (past && page.timeline.span && page.timeline.span[0] <= target && target <= page.timeline.span[1]
          ? page.timeline.span
          : null), // keep the span while dragging, so that the axis does not move
      mayAct: page.mayTravel,
      beside: page.branches.compared?.letter ?? null,
    };
    const { from, to } = timeline.axisOf(projection, target, width, isPhone, options);
    page.timeline.span = [from, to];
    render(
      part('timeline'),
      timeline.trees(projection, target, width, height, isPhone, { ...options, held: page.timeline.span }),
    );
  }
  render(
    part('transport'),
    transport.trees({
      now: target,
      speed: page.playback.playhead.speed,
      paused: page.playback.playhead.paused,
      line: statusLine(page, wall, isPhone),
      mayAct: page.mayMove,
      keeps: page.mayMove && !page.mayChange,
      held: page.playback.isHeld,
      phone: isPhone,
      asking: wall < page.playback.confirmUntil,
      running: page.playback.isSearching || page.playback.isApproaching,
      seconds: isQuiet() ? 0 : page.playback.approachSeconds,
      detailed: variant === 'lesson' ? page.drawer.showsDetails : null,
      full: variant === 'home' ? page.sandboxUrl : '',
      branches: page.branches.all,
      current: page.branches.current,
      beside: page.branches.compared?.letter ?? null,
      whole: page.timeline.showsAll,
      hasTerminal: variant === 'lesson',
    }),
  );
}

/** @param {Page} page */
function drawTabs(page, now, isPhone) {
  const { part, projection, variant } = page,
    open = isPhone ? page.root.dataset.sheet : page.drawer.tab,
    isRaised = page.root.classList.contains('raised');
  const records =
    variant === 'full' && !page.isStill
      ? [
          ['yaml', 'YAML'],
          ['revisions', t('Revisions')],
          ['watch', t('Watch stream')],
          ['raft', t('Raft log')],
        ]
      : [];
  const prompt = page.isStill ? [] : [['kubectl', 'kubectl']]; // a moment has no running cluster
  const names = isPhone
    ? [
        ['because', t('Because')],
        ['timers', t('Timers {count}', { count: timers.count(projection, now) })],
        ...prompt,
        ['events', t('Events')],
        ['table', t('Table')],
        ...records,
      ]
    : [...prompt, ...records, ['events', t('Events')], ['table', t('Table')]];
  render(part('tabs'), [
    !isPhone && tag('b', { key: 'title' }, t('Open below')),
    ...names.map(([name, label]) =>
      tag(
        'button',
        {
          key: name,
          type: 'button',
          'data-act': `tab:${name}`,
          'data-tab': name,
          [isPhone ? 'aria-pressed' : 'aria-expanded']: String(open === name),
        },
        label,
      ),
    ),
    variant === 'lesson' &&
      !isPhone &&
      open !== '' &&
      tag(
        'button',
        {
          key: 'resize',
          type: 'button',
          class: 'resize',
          'data-act': isRaised ? 'drawer:small' : 'drawer:large',
        },
        isRaised ? t('Shrink') : t('Enlarge'),
      ),
    variant === 'lesson' &&
      page.sandboxUrl !== '' &&
      tag(
        'a',
        { key: 'full', class: 'full-link', href: page.sandboxUrl, 'data-full': '' },
        isPhone ? t('Full view') : t('Full sandbox'),
      ),
    variant === 'full' &&
      !isPhone &&
      tag('span', { key: 'note', class: 'note' }, t('Going back in time undoes everything you do here.')),
  ]);
}

// Tabs whose code is loaded when first needed.
const RECORDS = new Set(['table', 'yaml', 'revisions', 'watch', 'raft']);
let records = /** @type {typeof import('../drawer/records.js') | 'loading' | null} */ (null);
let recordDrawn = /** @type {any} */ (null); // the record that is drawn

/** @param {Page} page */
function recordTrees(page, tab, wall, now) {
  if (records && records !== 'loading')
    return tab === 'table' ? records.twinTrees(page.projection, now) : records.recordTrees(page, tab, wall);
  if (!records) {
    records = 'loading';
    import('../drawer/records.js').then(async (module) => {
      await loadStylesheet(page.root.dataset.drawerSheet);
      records = module;
      page.redraw();
    });
  }
  return [tag('p', { class: 'empty', 'aria-busy': 'true' }, t('Loading.'))];
}

/** @param {Page} page */
function drawDrawer(page, isPhone, wall, now) {
  const open = (isPhone ? page.root.dataset.sheet : page.drawer.tab) ?? '',
    body = page.part('drawer');
  body.hidden = isPhone ? open !== 'events' && open !== 'kubectl' && !RECORDS.has(open) : !open;
  body.dataset.open = open;
  const trees = !body.hidden && RECORDS.has(open) ? recordTrees(page, open, wall, now) : null;
  if (body.hidden || (trees && trees === recordDrawn)) return;
  recordDrawn = trees;
  if (trees) return render(body, trees);
  if (open === 'kubectl') {
    const before = body.textContent,
      // Keep the scroll position if the user has scrolled up.
      grows = page.terminal.entries.some(({ text, isDone }) => text !== null && !isDone),
      isAtEnd = !grows || body.scrollHeight - body.scrollTop - body.clientHeight < LINE_HEIGHT;
    const answer = page.terminal.find(page.terminal.editor?.id)?.text,
      marked = body.querySelector('.editor .wrong');
    render(body, [
      page.mayAct && page.terminal.editor && manifest.trees(page.terminal.editor, answer),
      ...terminal.trees(
        page.terminal.entries,
        page.mayAct
          ? ''
          : page.mayMove
            ? t('This copy is read-only. Work in a fork to type commands.')
            : t('Watching. Only the owner can type here.'),
        page.playback.playhead.paused,
        page.terminal,
        wall,
        page.mayTravel && page.playback.currentPoint !== '',
      ),
    ]);
    // Keep the newest output and the prompt in view.
    if (isAtEnd && body.textContent !== before) body.scrollTop = body.scrollHeight;
    const wrong = /** @type {HTMLElement | null} */ (body.querySelector('.editor .wrong'));
    if (wrong && !marked) wrong.offsetParent?.scrollTo(0, wrong.offsetTop - 2 * LINE_HEIGHT);
  } else render(body, events.trees(page.projection, page.drawer.eventFilter));
}

/**
 * Show the note about an instructor's branch in the header.
 *
 * @param {Page} page
 */
function drawBranch(page) {
  const place = /** @type {HTMLElement | null} */ (document.querySelector('[data-branch-note]'));
  if (!place) return;
  const note = branch.trees(page.branches, page.mayTravel);
  place.hidden = !note.length;
  render(place, note);
}

/**
 * Say in the header how many machines the cluster has at the shown instant.
 *
 * @param {Page} page
 */
function drawMachineCount({ projection }) {
  const place = document.querySelector('[data-machine-count]');
  if (!place) return;
  const [planes, workers] = ['control-plane', 'worker'].map(
    (role) => Object.values(projection.tables.machines ?? {}).filter((row) => row.role === role).length,
  );
  render(place, [
    [
      planes === 1 ? t('1 control-plane machine') : t('{count} control-plane machines', { count: planes }),
      workers === 1 ? t('1 worker') : t('{count} workers', { count: workers }),
    ].join(', '),
  ]);
}

/** @param {Page} page */
function narrate(page, wall) {
  const news = narration.nextAnnouncement(page.projection, page.announced, wall);
  if (!news) return;
  page.announced = news.last;
  announce(page, news.message);
}
