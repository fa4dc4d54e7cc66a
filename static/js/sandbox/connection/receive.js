/** Applies messages from the server to the state of the page. Nothing is drawn here. */
import { t } from '../../shared/i18n.js';
import { suggestPodName } from '../projection/hints.js';
import { applyFrame, latestEvents, readProjection } from '../projection/projection.js';
import { listTurningPoints } from '../state/turning_points.js';

/** @import * as protocol from '../../shared/protocol.js' */
/** @import { Page } from '../state/page.js' */
/** @import { Output } from '../state/terminal.js' */
/** @import { TurningPoint } from '../state/turning_points.js' */

/**
 * What a message causes besides a change of state. main.js provides these, so that this module imports no code
 * that draws.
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

const CAUGHT_UP_NOTICE_DURATION = 4000; // milliseconds
const SECOND = 1e6; // microseconds

/**
 * Apply one message, and schedule a drawing. docs/reference/protocol.md describes the messages.
 *
 * @param {Page} page
 * @param {protocol.ServerMessage} message
 * @param {Effects} effects
 */
export function receive(page, message, effects) {
  page.redraw(0, message.kind === 'frame' || message.kind === 'scene' ? 'frame' : 'user');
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
      page.playback.announcedSeek = message.at;
      return;
    case 'because':
      return receiveCauses(page, message, effects);
    case 'caused':
      if (page.causes.consequences?.of === message.of) page.causes.consequences.answer = message;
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
      return receiveOutput(page, message);
    case 'completions':
    case 'fields':
    case 'problems':
      return page.events.emit(message.kind, message);
    case 'moment':
      return effects.showMoment(message);
    case 'queue':
      return receiveQueuePosition(page, message);
    case 'stopped':
      page.playback.stopped = message.message;
      page.mayAct = false;
      page.mayTravel = false;
      return;
    case 'done':
      page.answers.receive(message.id);
      return;
    case 'error':
      return receiveError(page, message, effects);
  }
}

/**
 * Replace the whole projection. One arrives on a new socket, after a jump in time, and after "Start over".
 *
 * @param {Page} page
 * @param {ProjectionMessage} message
 */
function receiveProjection(page, message) {
  const wall = performance.now();
  const previous = page.projection;
  const isFirst = !page.hasProjection;
  const isStartedOver = !isFirst && !message.jumped && message.number < previous.number;
  page.projection = readProjection(message);
  page.hasProjection = true;
  page.playback.readProjection(message, wall);
  page.connection.startStream(message.stream ?? null);

  if (isStartedOver) forgetPreviousAttempt(page);
  // Screen readers are not told the events that led to this instant.
  if (isFirst || isStartedOver || message.jumped)
    page.announced = { number: latestEvents(page.projection)[0]?.number ?? 0, wall };
  // The routine timers belong to another instant.
  page.timers.routine = null;
  page.timers.at = -1;

  applySandboxDetails(page, message);
  restoreMomentView(page, message);
  // Only the first projection on a socket states the rights.
  if (message.rights) {
    page.mayAct = !page.isWatching && message.rights === 'drive';
    page.mayTravel = !page.isWatching && message.rights !== 'watch';
    adoptNewSocket(page);
  }
  if (message.resumed) showCaughtUpNotice(page, message.at - previous.at, message.resumed);
  page.root.classList.remove('loading');

  // In the past, a `branches` message follows, which also has the later turning points.
  if (!page.playback.isPast) publishTurningPoints(page, listTurningPoints(page.projection));
  page.events.emit('projection', message);
  if (message.verdict) page.events.emit('verdict', message.verdict);
}

/**
 * Drop what refers to the cluster as it was before "Start over".
 *
 * @param {Page} page
 */
function forgetPreviousAttempt(page) {
  page.causes.clear();
  page.selection.reference = null;
  page.hasActed = false;
}

/**
 * Store what a projection says about its sandbox besides the tables. A saved moment omits most of it.
 *
 * @param {Page} page
 * @param {Partial<ProjectionMessage>} message
 */
function applySandboxDetails(page, message) {
  const { branches, scene, terminal } = page;
  const { spec } = message;
  page.sandboxId = message.sandbox || page.sandboxId;
  page.timeline.arrival = Number(spec?.warm_up ?? 0) * SECOND;
  page.incidentAt = spec?.hidden ? page.timeline.arrival : null;
  page.timeline.begin = message.digest === '' ? (page.incidentAt ?? 0) : 0;
  page.faults = message.faults ?? page.faults;
  scene.isSystemFixed = spec?.system_pods === 'all' || spec?.start === 'machines';
  branches.current = message.branch ?? branches.current;
  terminal.readOnlyVerbs = message.reading ?? terminal.readOnlyVerbs;
  terminal.lastPrint = message.print ?? terminal.lastPrint;
}

/**
 * Show the scene and the selection with which a moment was saved.
 *
 * @param {Page} page
 * @param {ProjectionMessage} message
 */
function restoreMomentView(page, { scene, selected }) {
  if (scene) page.scene.set(...scene);
  if (!selected) return;
  page.selection.reference = selected;
  page.causes.of = selected;
  page.send({ do: 'why', of: selected });
}

/**
 * Apply the rows that have changed. If earlier frames are missing, request a complete projection instead.
 *
 * @param {Page} page
 * @param {protocol.FrameMessage} frame
 * @param {Effects} effects
 */
function receiveFrame(page, frame, effects) {
  if (!page.hasProjection || frame.number < page.projection.number) return;
  if (frame.after > page.projection.number) {
    page.send({ do: 'hello', since: null });
    return;
  }
  const wall = performance.now();
  if (frame.resumed) {
    adoptNewSocket(page);
    showCaughtUpNotice(page, frame.at - page.projection.at, frame.resumed);
  }
  page.projection = applyFrame(page.projection, frame);
  if (frame.beside) page.branches.patchCompared(frame.beside);
  page.playback.applyFrame(frame, wall);
  page.connection.recordDelay(wall - frame.sent);
  effects.animateMessages(frame.messages ?? []);

  if (frame.verdict) page.events.emit('verdict', frame.verdict);
  if (frame.rows.some(([table]) => table === 'turning_points'))
    publishTurningPoints(page, listTurningPoints(page.projection));
  page.events.emit('frame', frame);
}

/**
 * @param {Page} page
 * @param {protocol.BranchesMessage} message
 */
function receiveBranches(page, { current, branches }) {
  page.branches.current = current;
  page.branches.all = branches;
  if (!page.playback.isPast) return;
  const recordedPoints = page.branches.find(current)?.turning_points;
  publishTurningPoints(page, listTurningPoints(page.projection, recordedPoints));
}

/**
 * Store a chain of causes, unless the user has asked about another thing meanwhile.
 *
 * @param {Page} page
 * @param {protocol.BecauseMessage} message
 * @param {Effects} effects
 */
function receiveCauses({ causes }, message, effects) {
  if (message.of !== causes.of) return;
  causes.answer = message;
  if (causes.wantsConsequences) effects.toggleConsequences();
  causes.wantsConsequences = false;
}

/**
 * Store the output of a command. If the command has failed, the clock continues as it did before.
 *
 * @param {Page} page
 * @param {Output} output
 */
function receiveOutput(page, output) {
  const entry = page.terminal.receive(output);
  if (!entry) return;
  if (entry.isDone) entry.hint = suggestPodName(output.text, page.projection);
  if (output.failed && entry.onFailure) page.send({ do: entry.onFailure });
  page.events.emit('printed', entry);
}

/**
 * Store the page's position in the queue of a full server. At position 0, ask for the cluster again.
 *
 * @param {Page} page
 * @param {protocol.QueueMessage} message
 */
function receiveQueuePosition(page, { place: position }) {
  page.connection.queuePosition = position;
  if (!position) page.send({ do: 'hello', since: page.hasProjection ? page.projection.number : null });
}

/**
 * Show why a request was refused: in the terminal for a command, and otherwise as a toast. Before the first
 * projection, panels/status.js shows it.
 *
 * @param {Page} page
 * @param {protocol.ErrorMessage} error
 * @param {Effects} effects
 */
function receiveError(page, { id, message }, effects) {
  const entry = id && page.terminal.find(id);
  if (entry) {
    const printed = entry.isDone ? '' : (entry.text ?? '');
    return receiveOutput(page, { id, line: '', text: printed + message });
  }
  // All pages get the error for a line, but only one waits for it.
  const isAwaited = !id || page.answers.receive(id, { isRefused: true });
  if (!isAwaited || !page.hasProjection) return;
  page.hasActed = false;
  effects.showError(message);
}

/**
 * Pass the turning points to the listeners, and note the first command, with which a lesson begins.
 *
 * @param {Page} page
 * @param {TurningPoint[]} points
 */
function publishTurningPoints(page, points) {
  page.firstCommandAt = points.find(({ event }) => event === 'command')?.at ?? null;
  page.events.emit('turningPoints', points);
}

/**
 * Reset what belonged to the previous socket, and tell the server again what the page shows.
 *
 * @param {Page} page
 */
function adoptNewSocket(page) {
  page.answers.abandon();
  page.terminal.abandonRunning(
    t('The connection was lost before the answer arrived. If it does not appear, enter the command again.'),
  );
  page.connection.detailLevel = 'map';
  page.connection.minDelay = Infinity;
  page.send(page.scene.request);
  if (page.depths.isOpen) page.send(page.depths.request);
}

/**
 * Tell the user how much happened while the connection was lost.
 *
 * @param {Page} page
 * @param {number} missedTime Cluster time, in microseconds.
 * @param {protocol.Resumed} resumed
 */
function showCaughtUpNotice(page, missedTime, { changes }) {
  const seconds = Math.round(Math.max(missedTime, 0) / SECOND);
  page.connection.caughtUp = {
    text: t('Caught up: {seconds} s, {changes} changes.', { seconds, changes }),
    until: performance.now() + CAUGHT_UP_NOTICE_DURATION,
  };
}
