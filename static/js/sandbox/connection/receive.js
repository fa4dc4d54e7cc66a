/** Applies messages from the server to the state of the page. Nothing is drawn here. */
import { followLesson } from '../state/lesson_scene.js';
import { t } from '../i18n.js';
import { applyFrame, latestEvents, readProjection } from '../state/projection.js';
import { addSample } from '../state/samples.js';
import { turningPointsOf } from '../state/turning_points.js';

/** @import { Page } from '../state/page.js' */

/** @import * as protocol from './protocol.js' */

/**
 * What a message causes besides a change of state.
 *
 * @typedef {object} Effects
 * @property {(messages: NonNullable<protocol.FrameMessage['messages']>) => void} animateMessages
 * @property {(text: string) => void} showError
 * @property {() => void} toggleConsequences
 * @property {(message: protocol.ComponentViewMessage) => void} showComponentView
 * @property {(message: protocol.MomentMessage) => void} showMoment
 */

/**
 * A saved moment adds the selected thing and its scene to its projection.
 *
 * @typedef {protocol.ProjectionMessage & {selected?: string | null, scene?: [string, string]}} ProjectionMessage
 */

const CAUGHT_UP_SHOWN = 4000; // milliseconds

/**
 * @param {Page} page
 * @param {protocol.ServerMessage} message
 * @param {Effects} effects
 */
export function receive(page, message, effects) {
  const { causes } = page;
  page.redraw();
  switch (message.kind) {
    case 'projection':
      return receiveProjection(page, message);
    case 'frame':
      return receiveFrame(page, message, effects);
    case 'branches':
      return receiveBranches(page, message);
    case 'beside':
      return page.branches.readCompared(message);
    case 'seek':
      page.playback.seekTarget = message.at;
      return;
    case 'because':
      if (message.of !== causes.of) return;
      causes.answer = message;
      if (causes.wantsConsequences) effects.toggleConsequences();
      causes.wantsConsequences = false;
      return;
    case 'caused':
      if (causes.consequences?.of === message.of) causes.consequences.answer = message;
      return;
    case 'scene':
      return page.scene.receive(message);
    case 'component_view':
      return effects.showComponentView(message);
    case 'read':
      if (message.what === 'timers')
        page.timers.routine = 'timers' in message.view ? message.view.timers : [];
      else page.drawer.receiveRecord(message);
      return;
    case 'printed':
      return receiveOutput(page, message, message.failed);
    case 'completions':
    case 'fields':
    case 'problems':
      return page.emit(`sandbox:${message.kind}`, message);
    case 'moment':
      return effects.showMoment(message);
    case 'queue':
      page.connection.queuePosition = message.place;
      if (!message.place)
        page.send({ do: 'hello', since: page.hasProjection ? page.projection.number : null });
      return;
    case 'stopped':
      page.playback.stopped = message.message;
      page.mayAct = page.mayMove = false;
      return;
    case 'error':
      if (message.id) return receiveOutput(page, { id: message.id, line: '', text: message.message });
      if (!page.hasProjection) return;
      page.hasActed = false;
      page.playback.seekTarget = null;
      return effects.showError(message.message);
  }
}

/**
 * @param {Page} page
 * @param {ProjectionMessage} message
 */
function receiveProjection(page, message) {
  const { connection, playback, selection, terminal } = page;
  const wall = performance.now();
  const previousAt = page.projection.at;
  const isStartedOver = page.hasProjection && !message.jumped && message.number < page.projection.number;
  page.projection = readProjection(message);
  playback.readProjection(message, wall);
  if (isStartedOver) {
    page.causes.clear();
    selection.reference = null;
    page.hasActed = false;
    page.samples = [];
    terminal.abandonRunning(t('The cluster was started over before the answer arrived.'));
  }
  if (!page.hasProjection || isStartedOver || message.jumped)
    page.announced = { number: latestEvents(page.projection)[0]?.number ?? 0, wall };
  page.timers.routine = null; // they belong to another instant
  page.timers.at = -1;
  if (message.jumped) page.samples = page.samples.filter((sample) => sample.at <= message.at);
  if (message.scene) page.scene.set(...message.scene);
  if (message.selected) {
    selection.reference = page.causes.of = message.selected;
    page.send({ do: 'why', of: message.selected });
  }
  if (message.rights) {
    page.mayAct = !page.isWatching && message.rights === 'drive';
    page.mayMove = !page.isWatching && message.rights !== 'watch';
  }
  if (message.sandbox) page.sandboxUrl = `/sandboxes/${message.sandbox}/`;
  page.hasProjection = true;
  // A learner who went back to before their first action is invited again.
  if (page.variant === 'lesson') page.hasActed = false;
  page.incidentAt = message.spec?.hidden ? Number(message.spec.warm_up) * 1e6 : null;
  page.scene.isSystemFixed = message.spec?.system_pods === 'all' || message.spec?.start === 'machines';
  page.faults = message.faults ?? page.faults;
  page.branches.current = message.branch ?? page.branches.current;
  terminal.readOnlyVerbs = message.reading ?? terminal.readOnlyVerbs;
  terminal.lastPrint = message.print ?? terminal.lastPrint;
  connection.queuePosition = 0;
  connection.stream = message.stream ?? null;
  connection.minDelay = Infinity;
  connection.lag = 0;
  if (message.rights) onNewSocket(page);
  if (message.resumed) showCaughtUp(page, message.at - previousAt, message.resumed);
  page.root.classList.remove('loading');
  // In the past, a `branches` message follows, which also has the later turning points.
  if (!playback.isPast) showTurningPoints(page, turningPointsOf(page.projection));
  page.emit('sandbox:projection', message);
  if (message.verdict) page.emit('sandbox:verdict', message.verdict);
  followLesson(page, message.verdict);
}

/**
 * @param {Page} page
 * @param {protocol.FrameMessage} frame
 * @param {Effects} effects
 */
function receiveFrame(page, frame, effects) {
  if (!page.hasProjection || frame.number < page.projection.number) return;
  if (frame.after > page.projection.number) {
    // Frames are missing, so request a complete projection.
    page.send({ do: 'hello', since: null });
    return;
  }
  const wall = performance.now();
  if (frame.resumed) {
    onNewSocket(page);
    showCaughtUp(page, frame.at - page.projection.at, frame.resumed);
  }
  page.projection = applyFrame(page.projection, frame);
  if (frame.beside) page.branches.patchCompared(frame.beside);
  page.playback.applyFrame(frame, wall);
  page.connection.recordDelay(wall - frame.sent);
  page.samples = addSample(page.samples, page.projection);
  effects.animateMessages(frame.messages ?? []);
  if (frame.verdict) page.emit('sandbox:verdict', frame.verdict);
  if (frame.rows.some(([table]) => table === 'turning_points'))
    showTurningPoints(page, turningPointsOf(page.projection));
  followLesson(page, frame.verdict);
  page.emit('sandbox:frame', frame);
}

/**
 * @param {Page} page
 * @param {protocol.BranchesMessage} message
 */
function receiveBranches(page, { current, branches }) {
  page.branches.current = current;
  page.branches.all = branches;
  const recorded = page.branches.find(current)?.turning_points;
  if (page.playback.isPast) showTurningPoints(page, turningPointsOf(page.projection, recorded));
}

/**
 * @param {Page} page
 * @param {ReturnType<typeof turningPointsOf>} points
 */
function showTurningPoints(page, points) {
  page.firstCommandAt = points.find(({ event }) => event === 'command')?.at ?? null;
  page.emit('sandbox:turning-points', points);
}

/**
 * @param {Page} page
 * @param {Parameters<Page['terminal']['receive']>[0]} output
 */
function receiveOutput(page, output, hasFailed = false) {
  const entry = page.terminal.receive(output);
  if (!entry) return;
  if (hasFailed && entry.onFailure) page.send({ do: entry.onFailure });
  page.emit('sandbox:printed', entry);
}

/**
 * Reset what belongs to the old connection.
 *
 * @param {Page} page
 */
function onNewSocket(page) {
  page.terminal.abandonRunning(
    t('The connection was lost before the answer arrived. If it does not appear, enter the command again.'),
  );
  page.connection.detailLevel = 'map';
  page.connection.minDelay = Infinity;
  page.send(page.scene.request);
  if (page.depths.isOpen) page.send(page.depths.request);
}

/**
 * @param {Page} page
 * @param {number} missed Cluster time, in microseconds.
 * @param {protocol.Resumed} resumed
 */
function showCaughtUp(page, missed, { changes }) {
  const seconds = Math.round(Math.max(missed, 0) / 1e6);
  page.connection.caughtUp = {
    text: t('Caught up: {seconds} s, {changes} changes.', { seconds, changes }),
    until: performance.now() + CAUGHT_UP_SHOWN,
  };
}
