/** The steps of a task in the order of the learner's history. Pure. */

/** @import { TurningPoint } from '../sandbox/api.js' */
/** @import { NextCommand, Verdict } from '../shared/protocol.js' */

/**
 * A part of the task by its index, or a turning point. `at` is the instant that the picture shows with it, in
 * microseconds. Infinity stands for the end of the history.
 *
 * @typedef {{at: number, part: number, point?: undefined} | {at: number, point: TurningPoint, part?: undefined}} TaskStep
 */

export const SAME_MOMENT = 1e6; // microseconds; a turning point so soon after the end of a part belongs to that part

/**
 * @param {boolean[]} hasCommands For each part, whether the learner has to do more than wait.
 * @param {Verdict | null} verdict
 * @param {TurningPoint[]} points With the commands.
 * @returns {TaskStep[]}
 */
export function orderTaskSteps(hasCommands, verdict, points) {
  const commandTimes = points.filter(({ event }) => event === 'command').map(({ at }) => at);
  // Of several turning points at one instant, the picture shows the last.
  const stops = points.filter(
    (point, index) =>
      point.event !== 'command' &&
      (points[index + 1]?.at !== point.at || points[index + 1].event === 'command'),
  );
  /** @type {TaskStep[]} */
  const steps = stops.map((point) => ({ at: point.at, point }));
  let since = -Infinity; // when the part before was done
  let earliest = -Infinity;
  for (const [part, { state, at: doneAt }] of (verdict?.parts ?? [{ state: 'todo', at: null }]).entries()) {
    const until = state === 'done' && doneAt !== null ? doneAt : Infinity;
    let at = since;
    if (hasCommands[part]) {
      at = Math.min((commandTimes.find((instant) => instant > since) ?? Infinity) - 1, until);
    } else if (!commandTimes.includes(since)) {
      at = stops.findLast((stop) => stop.at >= since && stop.at < since + SAME_MOMENT)?.at ?? since;
    }
    earliest = Math.max(at, earliest);
    steps.push({ at: earliest, part });
    since = until;
  }
  return steps.sort((one, other) => (one.at === other.at ? 0 : one.at - other.at));
}

/**
 * The request that starts or ends the fault of a line such as "fault power_off machine=worker-2".
 *
 * @param {NextCommand} command
 */
export function parseFault({ line }) {
  const [verb, fault, ...settings] = line.split(' ');
  const request = /** @type {const} */ ({ do: verb === 'heal' ? 'heal' : 'inject', fault });
  return Object.assign(request, Object.fromEntries(settings.map((setting) => setting.split('='))));
}
