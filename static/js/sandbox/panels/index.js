/** Draws everything around the stage: metrics, causes, timers, drawer, dock and connection status. */
import { hasShop, rowByReference } from '../state/projection.js';
import { isQuiet } from '../stage/motion.js';
import { mayTravel } from '../state/page.js';
import { instantAt, startPlayhead } from '../state/playhead.js';
import { render } from '../stage/svg.js';
import { inSeconds, tag } from '../stage/tag.js';
import { decimal, t } from '../i18n.js';
import * as ideas from './ideas.js';
import * as metrics from './metrics.js';
import * as branch from './branch.js';
import * as counter from './counter.js';
import * as because from './causes.js';
import { evidenceModule } from '../actions/causes.js';
import * as timers from './timers.js';
import * as events from './events.js';
import * as terminal from './terminal.js';
import * as manifest from './manifest.js';
import * as legend from './legend.js';
import * as timeline from './timeline.js';
import * as transport from './transport.js';
import * as faultmenu from './faultmenu.js';
import * as narration from './narration.js';

const WHY_AGAIN = 1000,
  ROUTINE_AGAIN = 1000,
  LAG_LEAST = 1500,
  LAG_EACH = 2000,
  QUIET_LINK = 1000,
  QUIET_START = 1000; // milliseconds
const UNDONE_SHOWN = 80; // characters shown of an undone command
const TIMER_HEIGHT = 47,
  TIMERS_MARGIN = 70,
  LINE_HEIGHT = 40; // px

/** @param {import('../state/page.js').Page} page @param {number} wall @param {number} now @param {Record<string, {width: number, height: number}>} sizes
 *  of the parts @param {{ask: (reference: string, unasked: boolean) => void, say: (words: string) => void}} doing */
export function drawPanels(page, wall, now, sizes, doing) {
  const { part, projection, asked, variant } = page,
    isPhone = page.isPhone();
  const change = asked.of && rowByReference(projection, asked.of)?.change;
  if (asked.of && change && change !== asked.change && wall - asked.at > WHY_AGAIN) doing.ask(asked.of, true); // the thing has changed since the answer
  render(part('counter'), counter.trees(projection, now));
  page.root.classList.toggle('detailed', page.detailed);
  const isNew =
    variant === 'full' && page.mayAct && page.hasProjection && !page.root.classList.contains('acted');
  part('ideas').hidden = !isNew;
  if (isNew) render(part('ideas'), ideas.trees(hasShop(projection)));
  render(part('metrics'), metrics.trees(projection, page.samples, isPhone ? 'phone' : variant));
  const room = Math.max(Math.floor((sizes.timers.height - TIMERS_MARGIN) / TIMER_HEIGHT), 2);
  if (page.unfolded && page.hasProjection && wall - page.routineTimers.asked > ROUTINE_AGAIN) {
    page.routineTimers.asked = wall;
    page.send({ do: 'read', what: 'timers', of: 'all' });
  }
  render(
    part('timers'),
    timers.trees(projection, now, room, page.unfolded || isPhone, page.routineTimers.rows, mayTravel(page)),
  );
  render(
    part('because'),
    because.trees(asked, projection, mayTravel(page) && !page.isStill, page.isStill, evidenceModule(page)),
  );
  drawTabs(page, now, isPhone, sizes.legend.width > 0);
  drawDrawer(page, isPhone, wall, now);
  drawDock(page, wall, now, isPhone, sizes.timeline);
  if (page.menu)
    render(part('menu'), faultmenu.trees(projection, page.faults, page.menu, variant === 'full'));
  drawConnection(page, wall);
  drawBranch(page);
  for (const button of document.querySelectorAll('[data-stage-head] [data-depth]'))
    button.setAttribute('aria-pressed', String(button.getAttribute('data-depth') === page.depth.level));
  narrate(page, wall, doing.say);
}

/** Draw the dock. While dragging or jumping, it already shows the target; the stage follows when the server answers. */
function drawDock(page, wall, now, isPhone, { width, height }) {
  const { part, projection, variant } = page,
    stands = page.scrub ?? page.seek ?? now;
  page.root.classList.toggle('past', page.past);
  if (width > 0) {
    const past = page.past || stands < now;
    const about = {
      branch: page.branch,
      branches: page.branches,
      past,
      end: page.past ? page.end : now,
      prediction: page.prediction,
      whole: page.whole,
      held:
        page.held ??
        (past && page.span && page.span[0] <= stands && stands <= page.span[1] ? page.span : null), // keep the span while dragging, so that the axis does not move
      mayAct: mayTravel(page),
      beside: page.beside?.letter ?? null,
    };
    const { from, to } = timeline.axisOf(projection, stands, width, isPhone, about);
    page.span = [from, to];
    render(
      part('timeline'),
      timeline.trees(projection, stands, width, height, isPhone, { ...about, held: page.span }),
    );
  }
  render(
    part('transport'),
    transport.trees({
      now: stands,
      speed: page.head.speed,
      paused: page.head.paused,
      line: statusLine(page, wall, isPhone),
      mayAct: page.mayMove,
      keeps: page.mayMove && !page.mayAct,
      held: page.isHeld,
      phone: isPhone,
      asking: wall < page.sureUntil,
      running: page.searching || page.approaching,
      seconds: isQuiet() ? 0 : page.approachSeconds,
      detailed: variant === 'lesson' ? page.detailed : null,
      full: variant === 'home' ? page.full : '',
      branches: page.branches,
      current: page.branch,
      beside: page.beside?.letter ?? null,
      whole: page.whole,
    }),
  );
}

function drawTabs(page, now, isPhone, hasLegend) {
  const { part, projection, variant } = page,
    open = isPhone ? page.root.dataset.sheet : page.tab;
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
        ['legend', t('Legend')],
      ]
    : [
        ...prompt,
        ...records,
        ['events', t('Events')],
        ['table', t('Table')],
        ...(hasLegend ? [] : [['legend', t('Legend')]]),
      ];
  render(part('tabs'), [
    !isPhone && tag('b', { key: 'title' }, t('Open below')),
    ...names.map(([name, words]) =>
      tag(
        'button',
        {
          key: name,
          type: 'button',
          'data-act': `tab:${name}`,
          'data-tab': name,
          [isPhone ? 'aria-pressed' : 'aria-expanded']: String(open === name),
        },
        words,
      ),
    ),
    variant === 'lesson' &&
      page.full !== '' &&
      tag(
        'a',
        { key: 'full', class: 'full-link', href: page.full, 'data-full': '' },
        isPhone ? t('Full view') : t('Full sandbox'),
      ),
    variant === 'full' &&
      !isPhone &&
      tag('span', { key: 'note', class: 'note' }, t('Going back in time undoes everything you do here.')),
  ]);
}

const RECORDS = new Set(['table', 'yaml', 'revisions', 'watch', 'raft']); // tabs whose code is loaded when first needed
let records = /** @type {typeof import('../drawer/records.js') | 'coming' | null} */ (null);
let recordDrawn = /** @type {any} */ (null); // the record that is drawn

function recordTrees(page, tab, wall, now) {
  if (records && records !== 'coming')
    return tab === 'table' ? records.twinTrees(page.projection, now) : records.recordTrees(page, tab, wall);
  if (!records) {
    records = 'coming';
    import('../drawer/records.js').then(async (module) => {
      await module.loadStyles(page);
      records = module;
      page.redraw();
    });
  }
  return [t('Loading.')];
}

function drawDrawer(page, isPhone, wall, now) {
  const open = (isPhone ? page.root.dataset.sheet : page.tab) ?? '',
    body = page.part('drawer');
  body.hidden = isPhone ? open !== 'events' && open !== 'kubectl' && !RECORDS.has(open) : !open;
  body.dataset.open = open;
  const trees = !body.hidden && RECORDS.has(open) ? recordTrees(page, open, wall, now) : null;
  if (body.hidden || (trees && trees === recordDrawn)) return;
  recordDrawn = trees;
  if (trees) return render(body, trees);
  if (open === 'kubectl') {
    const before = body.textContent,
      grows = page.printed.some(({ text, isDone }) => text !== null && !isDone), // then nobody who reads above is disturbed
      isAtEnd = !grows || body.scrollHeight - body.scrollTop - body.clientHeight < LINE_HEIGHT;
    const answer = page.printed.find(({ id }) => id === page.manifest?.id)?.text;
    render(body, [
      page.mayAct && page.manifest && manifest.trees(page.manifest, answer),
      ...terminal.trees(
        page.printed,
        page.mayAct
          ? ''
          : page.mayMove
            ? t('This copy is read-only. Work in a fork to type commands.')
            : t('Watching. Only the owner can type here.'),
        page.head.paused,
        page,
        wall,
      ),
    ]);
    if (isAtEnd && body.textContent !== before) body.scrollTop = body.scrollHeight; // the newest output and the prompt
  } else if (open === 'legend')
    render(body, [tag('div', { key: 'legend', class: 'legend folded' }, legend.trees())]);
  else render(body, events.trees(page.projection, page.sought));
}

function statusLine(
  { stopped, hasProjection, place, link, searching, approaching, over, isStill, past, seek },
  wall,
  isPhone,
) {
  if (isStill) return { kind: 'still', message: t('This is a saved moment.') };
  if (stopped) return { kind: 'away', message: t('Stopped.') };
  if (!hasProjection || (link.open && place)) return { kind: 'away', message: t('Waiting for the cluster.') };
  if (!link.open)
    return {
      kind: 'away',
      message: t('Not connected for {seconds} s.', { seconds: Math.round((wall - link.lostAt) / 1000) }),
    };
  if (seek !== null)
    return { kind: 'seek', message: t('Going to the cluster at {instant}.', { instant: inSeconds(seek) }) };
  if (over) return { kind: 'over', message: t('Nothing more will happen by itself.') };
  if (past && !searching && !approaching) return { kind: 'past', message: t('Past. Press L to go live.') };
  const lag = lagText(link, wall, isPhone);
  if (lag) return { kind: 'away', message: lag };
  return {
    kind: 'live',
    message: searching || approaching ? t('Running to the next event.') : t('Live'),
  };
}

/** Show the note about an instructor's branch in the header. */
function drawBranch(page) {
  const place = /** @type {HTMLElement | null} */ (document.querySelector('[data-branch-note]'));
  if (!place) return;
  const note = branch.trees(page, mayTravel(page));
  place.hidden = !note.length;
  render(place, note);
}

function drawConnection(page, wall) {
  const { link, hasProjection } = page,
    banner = page.part('connection'),
    waiting = page.part('waiting');
  const isLost = !link.open && hasProjection && wall - link.lostAt > QUIET_LINK,
    isBack = link.open && wall < link.until;
  const trying =
    link.nextAt > wall
      ? t('Trying again in {seconds} s.', { seconds: Math.ceil((link.nextAt - wall) / 1000) })
      : t('Trying again.');
  const words =
    page.stopped ||
    link.final ||
    (link.open && page.place && waitingText(page)) ||
    (isBack
      ? link.caughtUp
      : isLost &&
        t('Connection lost. The picture shows {instant} and is {seconds} s old. {trying}', {
          seconds: Math.round((wall - link.lostAt) / 1000),
          instant: inSeconds(page.projection.at),
          trying,
        })) ||
    (page.undone &&
      t(
        'The server could not finish this command, so it was undone: {line}. The cluster is paused at the moment before it.',
        {
          line: page.undone.length > UNDONE_SHOWN ? `${page.undone.slice(0, UNDONE_SHOWN)}…` : page.undone,
        },
      ));
  if (!link.open && !page.head.paused && hasProjection)
    page.head = startPlayhead(instantAt(page.head, wall), wall, page.head.speed, true); // stop the clock at the last known instant
  if (wall > link.until) link.until = 0;
  banner.hidden = !words;
  banner.classList.toggle('good', isBack && !page.stopped);
  if (banner.textContent !== words) banner.textContent = words;
  waiting.hidden = hasProjection || (link.open && page.place > 0) || wall < QUIET_START;
  const reason = waitingText(page);
  if (waiting.textContent !== reason) waiting.textContent = reason;
  if (wall > page.toastUntil) page.toastUntil = 0;
  page.part('toast').hidden = !page.toastUntil;
}

/** Why there is no projection yet. @param {{place: number, link: {final: string, refusal: string}}} page */
function waitingText({ place, link }) {
  if (link.final || link.refusal) return link.final || link.refusal;
  if (place)
    return t(
      'This server is full. You are number {place} in the queue. Keep this page open: your cluster starts by itself when a place is free.',
      { place },
    );
  return t('The cluster is starting. It appears as soon as it is running.');
}

/** How far this page is behind the server. Updated only every two seconds, so that it can be read. */
function lagText(link, wall, isPhone) {
  if (wall - link.lagSaidAt > LAG_EACH) {
    const isBehind = link.lag >= LAG_LEAST,
      seconds = decimal(link.lag / 1000, 1);
    link.lag = 0;
    if (isBehind) link.lagSaidAt = wall;
    link.lagWords = !isBehind
      ? ''
      : isPhone
        ? t('{seconds} s behind', { seconds })
        : t('{seconds} s behind; nothing is lost.', { seconds });
  }
  return link.lagWords;
}

function narrate(page, wall, say) {
  const news = narration.nextAnnouncement(page.projection, page.announced, wall);
  if (!news) return;
  page.announced = news.last;
  say(news.message);
}
