import { startPlayhead, updatePlayhead } from './playhead.js';

/** @import { ClockState, FrameMessage, ProjectionMessage } from '../../shared/protocol.js' */

/** The state of the cluster's clock. Instants are microseconds. */
export class Playback {
  playhead = startPlayhead(0, performance.now(), 1, true);
  /** Whether the shown instant is before `end`, the end of the branch. */
  isPast = false;
  end = 0;
  /**
   * The last `go` of this page, until it is answered.
   *
   * @type {{at: number} | null}
   */
  requestedSeek = null;
  /**
   * The instant that the server is replaying for any page, until the next projection or frame.
   *
   * @type {number | null}
   */
  announcedSeek = null;
  /** Whether the cluster runs as fast as possible until a condition holds. */
  isSearching = false;
  /** Whether the user has asked for the next turning point, and the server has not answered. */
  isApproachRequested = false;
  /** Whether it runs to the next turning point. */
  isApproaching = false;
  /** Whether the clock stopped because no turning point follows. */
  isOver = false;
  /** Whether a new verdict on the steps of a lesson follows. */
  isJudging = false;
  /** Why the cluster has stopped, or empty. */
  stopped = '';
  /** The last command, if the server could not finish it. */
  undone = '';
  /**
   * How the history differs from the one that an earlier release had computed.
   *
   * @type {ProjectionMessage['differs']}
   */
  differs = null;
  /** Whether the user has closed the notice about that. */
  isDifferenceSeen = false;
  /** The number of the turning point at which the clock is paused, or empty. */
  currentPoint = '';
  /** Whether the card of an ending is shown, or the user has closed it. Empty without an ending. */
  endingCard = /** @type {'' | 'open' | 'closed'} */ ('');
  /** Until when "Start over" waits for its confirmation (`performance.now()`), or 0. */
  confirmUntil = 0;

  /** The instant of a pending jump, or null. */
  get seekTarget() {
    return this.requestedSeek?.at ?? this.announcedSeek;
  }

  /**
   * @param {ProjectionMessage} message
   * @param {number} wall
   */
  readProjection(message, wall) {
    this.playhead = startPlayhead(message.at, wall, message.speed ?? 1, message.paused ?? false);
    this.end = message.end ?? message.at;
    this.isSearching = this.isApproaching = this.isOver = this.isPast = this.isJudging = false;
    this.stopped = this.undone = '';
    this.differs = message.differs ?? null;
    this.#update(message);
  }

  /**
   * @param {FrameMessage} frame
   * @param {number} wall
   */
  applyFrame(frame, wall) {
    this.playhead = updatePlayhead(this.playhead, frame, wall);
    this.#update(frame);
  }

  /** @param {ClockState} state A frame contains only what has changed. */
  #update(state) {
    this.isSearching = state.searching ?? this.isSearching;
    this.isApproaching = state.approaching ?? this.isApproaching;
    this.isJudging = state.judging ?? this.isJudging;
    this.isOver = state.over ?? this.isOver;
    this.isPast = state.past ?? this.isPast;
    this.stopped = state.stopped ?? this.stopped;
    this.undone = state.undone ?? this.undone;
    this.announcedSeek = null;
  }
}
