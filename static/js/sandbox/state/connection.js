/** The state of the connection to the server. Times are milliseconds of `performance.now()`. */
export class Connection {
  isOpen = false;
  lostAt = performance.now();
  /** When the next attempt to connect starts. */
  retryAt = 0;
  /** Why the server closed the connection for good, or empty. */
  finalError = '';
  /** The error that the server sent just before the connection closed, or empty. */
  lastError = '';
  /** The position in the queue of a full server; 0 if not queued. */
  queuePosition = 0;
  /**
   * The stream to which the next frames belong.
   *
   * @type {string | null}
   */
  stream = null;
  /** The level of detail that was requested; see connection/detail_level.js. */
  detailLevel = 'map';
  /** The notice after reconnecting, and when it disappears. */
  caughtUp = { text: '', until: 0 };
  /** The shortest delay of a frame, including the difference between the two clocks. */
  minDelay = Infinity;
  /** By how much frames exceeded `minDelay` since the lag was last shown. */
  lag = 0;
  lagNotice = { text: '', at: -Infinity };

  /**
   * Begin the frames that follow a complete projection.
   *
   * @param {string | null} stream
   */
  startStream(stream) {
    this.stream = stream;
    this.queuePosition = 0;
    this.minDelay = Infinity;
    this.lag = 0;
  }

  /** @param {number} delay Between sending and receiving a frame. */
  recordDelay(delay) {
    this.minDelay = Math.min(this.minDelay, delay);
    this.lag = Math.max(this.lag, delay - this.minDelay);
  }
}
