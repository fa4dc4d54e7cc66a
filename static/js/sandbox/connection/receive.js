/** Applies messages from the server to the state of the page. Nothing is drawn here. */
import { readProjection, applyFrame } from '../state/projection.js';
import * as playhead from '../state/playhead.js';
import { componentViewRequest, receiveView } from '../components/depth.js';
import { addSample } from '../panels/metrics.js';
import { latest } from '../panels/events.js';
import { updateCompared, receiveCompared } from '../compare/comparison.js';
import { receiveConsequences, toggleConsequences } from '../actions/causes.js';
import { pointsOf } from '../stage/turning_point.js';
import { t } from '../i18n.js';

const CAUGHT_UP_SHOWN = 4000;
export const PRINTED_MAX = 40;

/** @param {import('../state/page.js').Page} page @param {any} message
 *  @param {{fly: (messages: any[]) => void, toast: (message: string) => void}} show for output that is not stored in the page's state */
export function receive(page, message, show) {
  page.redraw();
  if (message.kind === 'projection') receiveProjection(page, message);
  else if (message.kind === 'frame') receiveFrame(page, message, show.fly);
  else if (message.kind === 'because') receiveCauses(page, message);
  else if (message.kind === 'caused') receiveConsequences(page, message);
  else if (message.kind === 'component_view') receiveView(page, message);
  else if (message.kind === 'read') receiveRecord(page, message);
  else if (message.kind === 'printed') receiveOutput(page, message);
  else if (message.kind === 'completions' || message.kind === 'fields')
    emit(page, `sandbox:${message.kind}`, message);
  else if (message.kind === 'branches') receiveBranches(page, message);
  else if (message.kind === 'beside') receiveCompared(page, message);
  else if (message.kind === 'seek') page.seek = message.at;
  else if (message.kind === 'queue') receiveQueuePlace(page, message.place);
  else if (message.kind === 'moment') import('../panels/moment.js').then((moment) => moment.open(message));
  else if (message.kind === 'stopped') {
    page.stopped = message.message;
    page.mayAct = page.mayMove = false;
  } else if (message.kind === 'error' && message.id)
    receiveOutput(page, { id: message.id, line: '', text: message.message, print: undefined });
  else if (message.kind === 'error' && page.hasProjection) {
    page.acted = false;
    page.seek = null;
    show.toast(message.message);
  }
}

/** The server is full and this page waits in a queue. Place 0 means that it may connect. */
function receiveQueuePlace(page, place) {
  page.place = place;
  if (!place) page.send({ do: 'hello', since: page.hasProjection ? page.projection.number : null });
}

function receiveProjection(page, message) {
  const wall = performance.now(),
    shownAt = page.projection.at;
  const isAnew = page.hasProjection && !message.jumped && message.number < page.projection.number; // the cluster was started over, so the selection no longer exists
  page.projection = readProjection(message);
  page.head = playhead.startPlayhead(message.at, wall, message.speed ?? 1, message.paused ?? false);
  if (isAnew) {
    Object.assign(page.asked, { of: null, answer: null, trail: [], opened: 0, tree: null });
    Object.assign(page, { selected: null, acted: false, samples: [] });
    fillMissingAnswers(page, t('The cluster was started over before the answer arrived.'));
  }
  if (!page.hasProjection || isAnew)
    page.announced = { number: Math.max(0, ...latest(page.projection).map((event) => event.number)), wall };
  if (message.selected) {
    page.selected = page.asked.of = message.selected;
    page.send({ do: 'why', of: message.selected });
  }
  if (message.rights) {
    page.mayAct = !page.isWatching && message.rights === 'drive';
    page.mayMove = !page.isWatching && message.rights !== 'watch';
  }
  if (message.sandbox) page.full = `/sandboxes/${message.sandbox}/`;
  Object.assign(page, {
    hasProjection: true,
    place: 0,
    acted: page.acted && page.variant !== 'lesson', // who went back before the first act is invited again
    faults: message.faults ?? page.faults,
    readingVerbs: message.reading ?? page.readingVerbs,
    stopped: message.stopped ?? '',
    undone: message.undone ?? '',
    searching: message.searching ?? false,
    approaching: message.approaching ?? false,
    over: message.over ?? false,
    past: message.past ?? false,
    isHeld: message.held ?? false,
    end: message.end ?? message.at,
    seek: null,
    branch: message.branch ?? page.branch,
  });
  if (message.jumped) {
    page.samples = page.samples.filter((sample) => sample.at <= message.at);
    page.announced = { number: Math.max(0, ...latest(page.projection).map((event) => event.number)), wall };
  }
  page.stream = message.stream ?? null;
  page.printedLast = message.print ?? page.printedLast;
  page.link.least = Infinity;
  page.link.lag = 0;
  if (message.rights) onNewSocket(page);
  if (message.resumed) showCaughtUp(page, message, shownAt);
  page.root.classList.remove('loading');
  if (!page.past) emit(page, 'sandbox:turning-points', pointsOf(page.projection)); // in the past the branches follow, with the later ones
  emit(page, 'sandbox:projection', message);
  if (message.verdict) emit(page, 'sandbox:verdict', message.verdict);
}

function receiveBranches(page, { current, branches }) {
  Object.assign(page, { branch: current, branches });
  const recorded = branches.find(({ letter }) => letter === current)?.turning_points;
  if (page.past) emit(page, 'sandbox:turning-points', pointsOf(page.projection, recorded));
}

/** Reset what belongs to the old connection. */
function onNewSocket(page) {
  fillMissingAnswers(
    page,
    t('The connection was lost before the answer arrived. If it does not appear, enter the command again.'),
  );
  page.detailLevel = 'map';
  page.link.least = Infinity;
  if (page.depth.level !== 'map') page.send(componentViewRequest(page));
}

function showCaughtUp(page, message, shownAt) {
  page.link.caughtUp = t('Caught up: {seconds} s, {changes} changes.', {
    seconds: Math.round(Math.max(message.at - shownAt, 0) / 1e6),
    changes: message.resumed.changes,
  });
  page.link.until = performance.now() + CAUGHT_UP_SHOWN;
}

function receiveFrame(page, message, fly) {
  if (!page.hasProjection) return;
  if (message.number < page.projection.number) return; // older than the current projection
  if (message.after > page.projection.number) {
    page.send({ do: 'hello', since: null }); // frames are missing, so request a complete projection
    return;
  }
  const wall = performance.now();
  if (message.resumed) {
    onNewSocket(page);
    showCaughtUp(page, message, page.projection.at);
  }
  page.projection = applyFrame(page.projection, message);
  updateCompared(page, message.beside);
  page.head = playhead.updatePlayhead(page.head, message, wall);
  page.link.least = Math.min(page.link.least, wall - message.sent);
  page.link.lag = Math.max(page.link.lag, wall - message.sent - page.link.least); // the largest lag since the last display
  page.searching = message.searching ?? page.searching; // a frame contains its state only when it changed
  page.approaching = message.approaching ?? page.approaching;
  page.over = message.over ?? page.over;
  page.past = message.past ?? page.past;
  page.isHeld = message.held ?? page.isHeld;
  page.seek = null;
  page.stopped = message.stopped ?? page.stopped;
  page.undone = message.undone ?? page.undone;
  page.samples = addSample(page.samples, page.projection);
  fly(message.messages ?? []);
  if (message.verdict) emit(page, 'sandbox:verdict', message.verdict);
  if (message.rows.some(([table]) => table === 'turning_points'))
    emit(page, 'sandbox:turning-points', pointsOf(page.projection));
  emit(page, 'sandbox:frame', message);
}

function receiveCauses(page, message) {
  const { asked } = page;
  if (message.of !== asked.of) return;
  asked.answer = message;
  if (asked.turns) toggleConsequences(page);
  asked.turns = false;
}

/** Store a record for the drawer, unless another one was opened meanwhile. */
function receiveRecord(page, message) {
  const { reading } = page;
  if (message.what === 'timers') page.routineTimers.rows = message.view.timers;
  else if (message.what === reading.what && message.of === reading.of && message.before === reading.before)
    reading.answer = message;
}

/** Fill in `message` for commands whose answer was lost. If an answer does arrive, it replaces the text. */
function fillMissingAnswers(page, message) {
  for (const each of page.printed)
    if (!each.isDone) Object.assign(each, { text: each.text ?? message, isDone: true });
}

function receiveOutput(page, { id, line, text, more = false, failed = false, print }) {
  if (print <= (page.printedLast ?? -1)) return; // already received before the connection was lost
  page.printedLast = print ?? page.printedLast;
  let asked = page.printed.find((each) => (id ? each.id === id : !each.isDone && each.line === line));
  if (!asked) {
    asked = { id, line, text: null, isDone: false, since: performance.now() }; // typed on another page
    page.printed.push(asked);
    page.printed.splice(0, page.printed.length - PRINTED_MAX);
  }
  Object.assign(asked, { text: more ? (asked.text ?? '') + text : text, isDone: !more });
  if (failed && asked.before) page.send({ do: asked.before });
  emit(page, 'sandbox:printed', asked);
}

const emit = (page, name, detail) =>
  page.root.dispatchEvent(new CustomEvent(name, { detail, bubbles: true }));
