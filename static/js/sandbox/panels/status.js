/** The status line of the dock, and the notices about the connection. */
import { formatDecimal, t } from '../../shared/i18n.js';
import { describeInstant } from '../projection/instants.js';
import { instantAt, startPlayhead } from '../state/playhead.js';

/** @import { Connection } from '../state/connection.js' */
/** @import { Page } from '../state/page.js' */

// Milliseconds.
const MIN_SHOWN_LAG = 1500;
const LAG_UPDATE_INTERVAL = 2000;
const LOST_NOTICE_DELAY = 1000;
const WAITING_NOTICE_DELAY = 1000;
const UNDONE_LENGTH_MAX = 80; // characters shown of an undone command

/**
 * @param {Page} page
 * @param {number} wall
 */
export function describeStatus({ branches, connection, playback, hasProjection, isStill, mayTravel }, wall) {
  const isRunning = playback.isSearching || playback.isApproaching;
  /** @type {(kind: string, message: string) => {kind: string, message: string}} */
  const withBranch = (kind, message) => ({
    kind,
    message:
      branches.all.length > 1
        ? t('{message}, branch {letter}', { message, letter: branches.current })
        : message,
  });
  if (isStill) return { kind: 'still', message: t('A saved moment') };
  if (playback.stopped) return { kind: 'away', message: t('Stopped') };
  if (!hasProjection || (connection.isOpen && connection.queuePosition))
    return { kind: 'away', message: t('Waiting') };
  if (!connection.isOpen) return { kind: 'away', message: t('Not connected') };
  if (playback.seekTarget !== null) return { kind: 'seek', message: t('Going there') };
  if (playback.isOver) return { kind: 'over', message: t('Nothing more will happen') };
  if (playback.isPast && !isRunning) return withBranch('past', t('Past'));
  const lag = describeLag(connection, wall);
  if (lag) return { kind: 'away', message: lag };
  const kind = playback.playhead.paused ? 'paused' : 'live';
  if (!mayTravel) return { kind, message: t('Watching') };
  return withBranch(kind, playback.playhead.paused ? t('Paused') : isRunning ? t('Running') : t('Live'));
}

/**
 * @param {Page} page
 * @param {number} wall
 */
export function drawConnection(page, wall) {
  const { connection, playback, hasProjection } = page;
  const banner = page.part('connection');
  const waiting = page.part('waiting');
  const isLost = !connection.isOpen && hasProjection && wall - connection.lostAt > LOST_NOTICE_DELAY;
  const isReconnected = connection.isOpen && wall < connection.caughtUp.until;
  const retryNote =
    connection.retryAt > wall
      ? t('Trying again in {seconds} s.', { seconds: Math.ceil((connection.retryAt - wall) / 1000) })
      : t('Trying again.');
  const text =
    playback.stopped ||
    connection.finalError ||
    (connection.isOpen && connection.queuePosition && explainWaiting(connection)) ||
    (isReconnected
      ? connection.caughtUp.text
      : isLost &&
        t('Connection lost. The picture shows {instant} and is {seconds} s old. {trying}', {
          seconds: Math.round((wall - connection.lostAt) / 1000),
          instant: describeInstant(page.projection.at),
          trying: retryNote,
        })) ||
    (playback.undone &&
      t(
        'The server could not finish this command, so it was undone: {line}. The cluster is paused at the moment before it.',
        {
          line:
            playback.undone.length > UNDONE_LENGTH_MAX
              ? `${playback.undone.slice(0, UNDONE_LENGTH_MAX)}…`
              : playback.undone,
        },
      ));
  if (!connection.isOpen && !playback.playhead.paused && hasProjection)
    playback.playhead = startPlayhead(
      instantAt(playback.playhead, wall),
      wall,
      playback.playhead.speed,
      true,
    ); // stop the clock at the last known instant
  if (wall > connection.caughtUp.until) connection.caughtUp.until = 0;
  banner.hidden = !text;
  banner.classList.toggle('good', isReconnected && !playback.stopped);
  if (banner.textContent !== text) banner.textContent = text;
  drawDifference(page, { isCovered: Boolean(text) });
  waiting.hidden =
    hasProjection || (connection.isOpen && connection.queuePosition > 0) || wall < WAITING_NOTICE_DELAY;
  const reason = explainWaiting(connection);
  if (waiting.textContent !== reason) waiting.textContent = reason;
}

/**
 * Say that an upgrade has changed the history of the cluster.
 *
 * @param {Page} page
 * @param {{isCovered: boolean}} options Whether another notice has its place.
 */
function drawDifference(page, { isCovered }) {
  const { differs, isDifferenceSeen } = page.playback;
  const notice = page.part('differs');
  notice.hidden = !differs || isDifferenceSeen || isCovered;
  if (!differs) return;
  const text = [
    t('This site was upgraded, and your cluster was computed again.'),
    describeDifference(differs),
    t('Pods may have other names. Your commands and your marks are kept.'),
  ].join(' ');
  if (page.part('difference').textContent !== text) page.part('difference').textContent = text;
}

/** @param {NonNullable<Page['playback']['differs']>} differs */
function describeDifference({ branch, after, by }) {
  const values = { branch, after: describeInstant(after), by: describeInstant(by ?? 0) };
  if (by === null)
    return after
      ? t('After {after}, branch {branch} may differ from what you saw.', values)
      : t('Branch {branch} may differ from what you saw.', values);
  if (values.after === values.by)
    return t('From {by} on, branch {branch} differs from what you saw.', values);
  return after
    ? t(
        'Branch {branch} differs from what you saw. The first difference is between {after} and {by}.',
        values,
      )
    : t('Branch {branch} differs from what you saw. The first difference is at {by} or earlier.', values);
}

/**
 * Why there is no projection yet.
 *
 * @param {Connection} connection
 */
function explainWaiting({ finalError, lastError, queuePosition }) {
  if (finalError || lastError) return finalError || lastError;
  if (queuePosition)
    return t(
      'This server is full. You are number {place} in the queue. Keep this page open: your cluster starts by itself when a place is free.',
      { place: queuePosition },
    );
  return t('The cluster is starting. It appears as soon as it is running.');
}

/**
 * How far this page is behind the server. Updated only every two seconds, so that it can be read.
 *
 * @param {Connection} connection
 * @param {number} wall
 */
function describeLag(connection, wall) {
  if (wall - connection.lagNotice.at > LAG_UPDATE_INTERVAL) {
    const isBehind = connection.lag >= MIN_SHOWN_LAG;
    const seconds = formatDecimal(connection.lag / 1000, 1);
    connection.lag = 0;
    if (isBehind) connection.lagNotice.at = wall;
    connection.lagNotice.text = isBehind ? t('{seconds} s behind', { seconds }) : '';
  }
  return connection.lagNotice.text;
}
