/**
 * The cluster time to display between frames. It runs smoothly, never backwards, and not far ahead of the
 * last frame. Pure.
 *
 * Cluster time is in microseconds, wall time in milliseconds. When a frame arrives late, the clock waits
 * until the cluster has caught up.
 */

/** @typedef {{at: number, wall: number, speed: number, paused: boolean, floor: number}} Playhead */

/**
 * How long the clock runs on without a message, in milliseconds of wall time. At high speeds frames are
 * frequent, and a clock that runs on for seconds would be minutes ahead of a slow server.
 */
export const AHEAD_MAX = 4000;
const QUICK = 60,
  AHEAD_QUICK = 400;
/** @param {number} speed */
const aheadMax = (speed) => (speed >= QUICK ? AHEAD_QUICK : AHEAD_MAX);

/**
 * @param {number} at
 * @param {number} wall
 * @param {number} speed
 * @param {boolean} paused
 * @returns {Playhead}
 */
export const startPlayhead = (at, wall, speed, paused) => ({ at, wall, speed, paused, floor: at });

/**
 * The playhead after a frame.
 *
 * @param {Playhead} head
 * @param {{at: number, speed?: number, paused?: boolean}} frame
 * @param {number} wall
 */
export function updatePlayhead(head, frame, wall) {
  const speed = frame.speed ?? head.speed;
  const paused = frame.paused ?? head.paused;
  // When paused, show exactly the server's time. Otherwise never go back behind what was shown.
  const floor = paused ? frame.at : Math.max(frame.at, instantAt(head, wall));
  const ahead = floor - frame.at;
  return {
    at: frame.at,
    wall,
    speed,
    paused,
    floor: ahead > 1000 * aheadMax(speed) * speed ? frame.at : floor,
  };
}

/**
 * The instant to display at wall time `wall`.
 *
 * @param {Playhead} head
 * @param {number} wall
 * @returns {number}
 */
export function instantAt(head, wall) {
  if (head.paused) return head.at;
  const passed = Math.min(Math.max(wall - head.wall, 0), aheadMax(head.speed));
  return Math.max(head.floor, head.at + Math.round(passed * 1000 * head.speed));
}

/**
 * Whether whole seconds are exact enough, so that the page can be drawn less often. The map, which
 * stays open longest, has no faster timers. The others do, such as the election timeout of etcd.
 *
 * @param {Playhead} head
 * @param {string} scene Its name.
 */
export const countsWholeSeconds = ({ paused, speed }, scene) => !paused && speed === 1 && scene === 'cluster';
