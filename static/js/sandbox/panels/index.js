/** Draws everything around the stage: suggestions, causes, timers, drawer, dock and connection status. */
import { t } from '../../shared/i18n.js';
import { loadStylesheet } from '../../shared/stylesheets.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';
import { findDeployment, findLastChange, listUnvisitedServices } from '../projection/projection.js';
import { requestCauses } from '../requests/causes.js';
import { findEnding } from '../state/turning_points.js';
import * as because from './causes.js';
import * as events from './events.js';
import * as faultmenu from './faultmenu.js';
import { drawFrame } from './frame.js';
import * as ideas from './ideas.js';
import * as narration from './narration.js';
import { describeStatus, drawConnection } from './status.js';
import * as tabs from './tabs.js';
import { manifestTab, terminals } from './terminals.js';
import * as timeline from './timeline.js';
import * as timers from './timers.js';
import { drawToast } from './toast.js';
import * as transport from './transport.js';

/** @import { Content } from '../../shared/tag.js' */
/** @import { Size } from '../scenes/kit/boxes.js' */
/** @import { Page } from '../state/page.js' */

const CAUSES_REFRESH_INTERVAL = 1000;
const RUNNING_REFRESH_INTERVAL = 4000;
const TIMERS_REFRESH_INTERVAL = 1000; // milliseconds
const TIMER_HEIGHT = 47;
const TIMERS_MARGIN = 70; // px

/**
 * @param {Page} page
 * @param {number} wall
 * @param {number} now
 * @param {Record<string, Size>} sizes Of the parts.
 */
export function drawPanels(page, wall, now, sizes) {
  const { part, projection, causes } = page;
  const isPhone = page.isPhone();
  refreshCauses(page, wall);
  drawFrame(page);
  if (part('ideas')) render(part('ideas'), page.mayAct ? ideas.draw(projection) : []);
  const timerLimit = isPhone
    ? Infinity
    : Math.max(Math.floor((sizes.timers.height - TIMERS_MARGIN) / TIMER_HEIGHT), 2);
  const areTimersStale = page.timers.isExpanded && page.hasProjection && page.timers.at !== now;
  if (areTimersStale && page.isDue(page.timers.requestedAt + TIMERS_REFRESH_INTERVAL, wall)) {
    Object.assign(page.timers, { requestedAt: wall, at: now });
    page.send({ do: 'read', what: 'timers', of: 'all' });
  }
  render(
    part('timers'),
    timers.draw(projection, now, { ...page.timers, limit: timerLimit, mayAct: page.mayTravel }),
  );
  render(
    part('because'),
    because.draw(causes, {
      mayGo: page.mayTravel && !page.isStill,
      isStill: page.isStill,
      services: page.mayAct && part('ideas') ? listUnvisitedServices(projection) : [],
      isOnMap: page.scene.isMap,
      switches: page.mayAct && part('ideas') ? (projection.tables.switches ?? {}) : null,
      workload: page.mayAct && part('ideas') ? findDeployment(projection, causes.of ?? '') : null,
      evidence: getOrLoadEvidence(page),
    }),
  );
  drawSidePanel(page, wall, now);
  drawDock(page, wall, now, sizes.timeline);
  if (page.selection.menu)
    render(
      part('menu'),
      faultmenu.draw(projection, page.faults, page.selection.menu, { mayBuild: page.mayBuild }),
    );
  if (part('ending')) drawEnding(page);
  drawConnection(page, wall);
  drawToast(page, wall);
  narrate(page, wall);
}

/**
 * Request the causes again if the answer is of another instant. While the clock runs, that is done less
 * often, unless the thing has changed.
 *
 * @param {Page} page
 * @param {number} wall
 */
function refreshCauses(page, wall) {
  const { causes } = page;
  if (!causes.of || causes.consequences || causes.of.startsWith('change/') || page.drawer.tab !== 'because')
    return;
  const hasChanged = findLastChange(page.projection, causes.of) !== causes.change;
  if (!hasChanged && causes.at === page.projection.at) return;
  const interval =
    hasChanged || page.playback.playhead.paused ? CAUSES_REFRESH_INTERVAL : RUNNING_REFRESH_INTERVAL;
  if (page.isDue(causes.requestedAt + interval, wall)) requestCauses(page, causes.of, { unasked: true });
}

let evidenceModule = /** @type {typeof import('./evidence.js') | null} */ (null);
let isLoadingEvidence = false;

/**
 * The module that draws evidence and consequences, or null until it is loaded. The first answer loads it.
 *
 * @param {Page} page
 */
function getOrLoadEvidence(page) {
  if (page.causes.answer && !isLoadingEvidence) {
    isLoadingEvidence = true;
    Promise.all([import('./evidence.js'), loadStylesheet(page.root.dataset.reasonsSheet)]).then(
      ([module]) => {
        evidenceModule = module;
        page.redraw();
      },
    );
  }
  return evidenceModule;
}

let endingModule = /** @type {typeof import('./ending.js') | 'loading' | null} */ (null);
let endingLessons = {};

/**
 * Draw the card of an ending. The first one loads its module.
 *
 * @param {Page} page
 */
function drawEnding(page) {
  const { playback, root } = page;
  const point = findEnding(page.projection);
  playback.endingCard = point ? playback.endingCard || 'open' : '';
  if (point && !endingModule) {
    endingModule = 'loading';
    endingLessons = JSON.parse(document.getElementById('ending-lessons')?.textContent ?? '{}');
    Promise.all([import('./ending.js'), loadStylesheet(root.dataset.endingSheet)]).then(([module]) => {
      endingModule = module;
      page.redraw();
    });
  }
  if (!endingModule || endingModule === 'loading') return;
  const isShown = point && playback.endingCard === 'open';
  render(page.part('ending'), isShown ? [endingModule.draw(point, endingLessons)] : []);
}

/**
 * Draw the dock. While dragging or jumping, it already shows the target; the stage follows when the server
 * answers.
 *
 * @param {Page} page
 * @param {number} wall
 * @param {number} now
 * @param {Size} timelineSize
 */
function drawDock(page, wall, now, timelineSize) {
  const { playback, root } = page;
  const target = page.timeline.dragAt ?? playback.seekTarget ?? now;
  root.classList.toggle('past', playback.isPast);
  if (timelineSize.width > 0) drawTimeline(page, { now, target }, timelineSize);
  render(page.part('transport'), transport.drawPlayback(page));
  render(page.part('tools'), transport.drawTools(page, target, describeStatus(page, wall)));
}

/**
 * @param {Page} page
 * @param {{now: number, target: number}} instants The shown one, and the one at the playhead.
 * @param {Size} size
 */
function drawTimeline(page, { now, target }, { width, height }) {
  const { branches, playback, projection } = page;
  const { dragSpan, span } = page.timeline;
  const isPast = playback.isPast || target < now;
  // In the past, the axis must not move while the playhead is on it.
  const keepsSpan = isPast && span && span[0] <= target && target <= span[1];
  const options = {
    branch: branches.current,
    branches: branches.all,
    past: isPast,
    end: playback.isPast ? playback.end : now,
    prediction: page.timeline.prediction,
    whole: page.timeline.showsAll,
    begin: page.timeline.begin,
    fixedSpan: dragSpan ?? (keepsSpan ? span : null),
    mayAct: page.mayTravel,
    hidesCause: page.incidentAt !== null,
  };
  const { from, to } = timeline.computeAxis(projection, target, width, options);
  page.timeline.span = [from, to];
  options.fixedSpan = page.timeline.span;
  render(page.part('timeline'), timeline.draw(projection, target, width, height, options));
}

// Tabs whose code is loaded when first needed.
const RECORD_TABS = new Set(['table', 'yaml', 'revisions']);
let recordsModule = /** @type {typeof import('../drawer/records.js') | 'loading' | null} */ (null);
let renderedRecord = /** @type {Content[] | null} */ (null);

/**
 * @param {Page} page
 * @param {string} tab
 * @param {number} wall
 * @param {number} now
 */
function drawRecordTab(page, tab, wall, now) {
  if (recordsModule && recordsModule !== 'loading')
    return tab === 'table'
      ? recordsModule.drawTables(page.projection, now)
      : recordsModule.drawRecord(page, tab, wall);
  if (!recordsModule) {
    recordsModule = 'loading';
    import('../drawer/records.js').then(async (module) => {
      await loadStylesheet(page.root.dataset.drawerSheet);
      recordsModule = module;
      page.redraw();
    });
  }
  return [tag('p', { class: 'empty', 'aria-busy': 'true' }, t('Loading.'))];
}

/**
 * Draw the panel with its tabs, and what the open tab shows.
 *
 * @param {Page} page
 * @param {number} wall
 * @param {number} now
 */
function drawSidePanel(page, wall, now) {
  const { part } = page;
  const openTab = page.drawer.tab;
  const body = part('drawer');
  for (const name of ['kubectl', 'editor', 'because', 'timers']) part(name).hidden = name !== openTab;
  if (openTab === 'kubectl') terminals.load(page);
  if (openTab === 'editor') manifestTab.load(page);
  terminals.of(page)?.draw(openTab === 'kubectl');
  manifestTab.of(page)?.draw(openTab === 'editor');
  render(part('tabs'), tabs.draw(page));
  body.hidden = openTab !== 'events' && !RECORD_TABS.has(openTab);
  const trees = RECORD_TABS.has(openTab) ? drawRecordTab(page, openTab, wall, now) : null;
  if (body.hidden || (trees && trees === renderedRecord)) return;
  renderedRecord = trees;
  render(body, trees ?? events.draw(page.projection, page.drawer.eventFilter));
}

/**
 * @param {Page} page
 * @param {number} wall
 */
function narrate(page, wall) {
  const announcement = narration.nextAnnouncement(page.projection, page.announced, wall);
  if (!announcement) return;
  page.announced = announcement.last;
  page.part('narration').textContent = announcement.message;
}
