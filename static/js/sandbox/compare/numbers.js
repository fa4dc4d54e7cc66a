/** Computes the table of differences between two branches at one instant, from recorded facts. Pure. */
import { rowOf } from '../state/projection.js';
import { inSeconds } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Projection } from '../state/projection.js' */

/**
 * @typedef {{letter: string, branch: any, projection: Projection}} Half One of the two: its letter, what the
 *   server tells of the branch, its projection.
 * @typedef {{key: string, title: string, values: string[], notes: string[], difference: string}} Row
 */

/**
 * Time until `now` with fewer running pods than desired.
 *
 * @param {Half} half
 * @param {number} now
 */
function shortSoFar({ projection }, now) {
  const run = rowOf(projection, 'tally', 'run');
  return (run?.below ?? 0) + (run?.below_since == null ? 0 : Math.max(now - run.below_since, 0));
}

/**
 * The track of running pods, over everything recorded in the branch.
 *
 * @param {Half} half
 * @param {number} now
 * @returns {any[]}
 */
export const upOf = ({ branch, projection }, now) =>
  ((branch?.end ?? 0) > now && branch.bands?.up ? branch.bands.up : projection.tables.bands?.up)?.segments ??
  [];

/**
 * Total recorded time with too few pods, and whether the shortage has ended.
 *
 * @param {Half} half
 * @param {number} now
 */
export function shortInAll(half, now) {
  const segments = upOf(half, now),
    end = Math.max(half.branch?.end ?? 0, now);
  const ahead = segments
    .filter(([, to, state]) => state !== 'ok' && (to ?? end) > now)
    .reduce((sum, [from, to]) => sum + (to ?? end) - Math.max(from, now), 0);
  return { lasts: shortSoFar(half, now) + ahead, isOver: segments.at(-1)?.[2] !== 'waiting', end };
}

/**
 * Pods on machines without power. Their objects stay until they are deleted.
 *
 * @param {Half} half
 */
function leftBehind({ projection }) {
  const dead = Object.entries(projection.tables.machines ?? {})
    .filter(([, row]) => !row.power && row.role === 'worker')
    .map(([name]) => name);
  const pods = Object.values(projection.tables.pods ?? {}).filter((pod) => dead.includes(pod.node));
  const going = pods.filter((pod) => pod.deleting !== null).length;
  return { dead, count: pods.length, going };
}

/**
 * @param {Half} left
 * @param {Half} right
 * @param {number} now
 * @returns {Row[]}
 */
export function rows(left, right, now) {
  const halves = [left, right];
  const desired = halves.map(({ projection }) => rowOf(projection, 'tally', 'run')?.desired ?? 0);
  const pods =
    desired[0] === desired[1]
      ? t('Fewer than {desired} pods running', { desired: desired[0] })
      : t('Fewer pods running than desired');
  const tally = (name) => halves.map(({ projection }) => rowOf(projection, 'tally', 'run')?.[name] ?? 0);
  const failed = halves.map(({ projection }) => rowOf(projection, 'metrics', 'shop')?.failed ?? 0);
  const so = halves.map((half) => shortSoFar(half, now));
  const all = halves.map((half) => shortInAll(half, now));
  const left_ = halves.map(leftBehind);
  const dead = [...new Set(left_.flatMap((each) => each.dead))].sort();
  const names = /** @type {[string, string]} */ ([left.letter, right.letter]);
  const count = (key, title, values, notes = ['', '']) => ({
    key,
    title,
    values: values.map(grouped),
    notes,
    difference: moreOrFewer(values, names),
  });
  const time = (key, title, values, notes = ['', '']) => ({
    key,
    title,
    values: values.map((value) => inSeconds(value)),
    notes,
    difference: moreOrLess(values.map(tenths), names, (tenth) => inSeconds(tenth * 1e5)),
  });
  return /** @type {Row[]} */ (
    [
      time('so-far', t('{pods}, so far', { pods }), so),
      inAll(
        time(
          'in-all',
          t('{pods}, in total', { pods }),
          all.map(({ lasts }) => lasts),
          all.map(({ isOver, end }) =>
            isOver ? '' : t('still ongoing at {end}, the end of the record', { end: inSeconds(end) }),
          ),
        ),
        all.every(({ isOver }) => isOver),
      ),
      count('failed', t('Requests failed'), failed),
      count('anew', t('Pods recreated'), tally('anew')),
      count('refused', t('Writes refused'), tally('refused')),
      dead.length > 0 &&
        count(
          'left',
          t('Pod objects left on {machines}', { machines: dead.join(', ') }),
          left_.map((each) => each.count),
          left_.map(({ count: there, going }) =>
            !there
              ? ''
              : going === there
                ? t('Terminating')
                : going
                  ? t('{going} Terminating', { going })
                  : t('believed Running'),
          ),
        ),
    ].filter(Boolean)
  );
}

/**
 * The difference is unknown while the shortage lasts in one of the branches.
 *
 * @param {Row} row
 * @param {boolean} areOver
 */
const inAll = (row, areOver) => (areOver ? row : { ...row, difference: t('not known yet') });

const tenths = (duration) => Math.round(duration / 1e5);
const grouped = (number) => String(number).replace(/\B(?=(\d{3})+$)/g, '\u202f');

function moreOrFewer([one, other], [, name]) {
  if (one === other) return t('none');
  const much = grouped(Math.abs(other - one));
  return other > one
    ? t('{much} more in {branch}', { much, branch: name })
    : t('{much} fewer in {branch}', { much, branch: name });
}

function moreOrLess([one, other], [, name], format) {
  if (one === other) return t('none');
  return other > one
    ? t('{much} more in {branch}', { much: format(other - one), branch: name })
    : t('{much} less in {branch}', { much: format(one - other), branch: name });
}
