/**
 * Summarises the differences between two branches. The sentences state recorded facts, never causes. Pure.
 */
import { inSeconds } from '../stage/tag.js';
import { t } from '../i18n.js';
import { shortInAll, upOf } from './numbers.js';

/** @import { Half } from './numbers.js' */

const ACT_LETTERS = 60;
const SAME = 1e5; // microseconds; smaller differences disappear when rounded to one decimal

/**
 * @param {Half} left
 * @param {Half} right
 * @param {number} now
 * @returns {string[]}
 */
export function sentences(left, right, now) {
  const fork = forkOf(left, right);
  if (fork && now < fork.at)
    return [
      t('This is before the fork at {at}. Until then, both branches have the same history.', {
        at: inSeconds(fork.at),
      }),
    ];
  return [
    fork && forked(fork),
    capacity(left, right, now),
    requests(left, right),
    ...beliefs(left, right),
  ].filter(Boolean);
}

/**
 * Where the branches parted, and the first action after that.
 *
 * @param {Half} left
 * @param {Half} right
 */
export function forkOf(left, right) {
  const child = [right, left].find(
    (half) => half.branch?.parent && half.branch.parent === (half === right ? left : right).letter,
  );
  if (child)
    return {
      letter: child.letter,
      from: child.branch.parent,
      at: child.branch.forked_at,
      first: child.branch.first,
    };
  const forks = [left, right].filter((half) => half.branch?.parent).map((half) => half.branch.forked_at);
  // Both are branches of a third one.
  return forks.length ? { letter: '', from: '', at: Math.min(...forks), first: '' } : null;
}

function forked({ letter, from, at, first }) {
  if (!letter) return t('The two branches diverged at {at}.', { at: inSeconds(at) });
  const act =
    first.length > ACT_LETTERS ? `${first.slice(0, ACT_LETTERS).trimEnd()}…` : first.replace(/\.$/, '');
  return first
    ? t('{branch} forked from {other} at {at}. {act}.', {
        branch: letter,
        other: from,
        at: inSeconds(at),
        act,
      }).replace('….', '…')
    : t('{branch} forked from {other} at {at}.', { branch: letter, other: from, at: inSeconds(at) });
}

/** How long each branch had too few pods, and when all were running again. */
function capacity(left, right, now) {
  const ends = [left, right].map((half) => ({
    letter: half.letter,
    ...shortInAll(half, now),
    up: wholeAgain(upOf(half, now)),
  }));
  const [one, other] = ends;
  if (!one.lasts && !other.lasts)
    return t('In both branches, all desired pods have been running the whole time.');
  const describe = ({ letter, isOver, up }) =>
    isOver && up !== null
      ? t('in {branch} all pods are running again at {at}', { branch: letter, at: inSeconds(up) })
      : isOver
        ? t('in {branch} all pods were running the whole time', { branch: letter })
        : t('in {branch} some are still missing', { branch: letter });
  const message = `${describe(one)}; ${describe(other)}`;
  // Compare the rounded values, as in the table.
  const much = Math.abs(Math.round(one.lasts / SAME) - Math.round(other.lasts / SAME)) * SAME;
  const difference =
    one.isOver && other.isOver && much >= SAME
      ? t(' In {branch}, the shortage of pods is {much} shorter.', {
          branch: one.lasts < other.lasts ? one.letter : other.letter,
          much: inSeconds(much),
        })
      : '';
  return `${message[0].toUpperCase()}${message.slice(1)}.${difference}`;
}

/** When the last shortage ended, or null. */
function wholeAgain(segments) {
  const last = segments.at(-1);
  return last && last[2] === 'ok' && segments.length > 1 ? last[0] : null;
}

/** Which branch lost fewer requests, and when the last request failed. */
function requests(left, right) {
  const [one, other] = [left, right].map((half) => half.projection.tables.metrics?.shop?.failed ?? 0);
  const [lastOne, lastOther] = [left, right].map(({ projection }) => lastFailing(projection));
  const until =
    lastOne !== null && lastOther !== null && Math.abs(lastOne - lastOther) < SAME
      ? t(' In both, the last failure is at {at}.', { at: inSeconds(lastOne) })
      : '';
  if (!one && !other) return t('No request failed in either branch.');
  if (one === other)
    return t('The same number of requests failed in both branches: {count}.', { count: one }) + until;
  const branch = one < other ? left.letter : right.letter,
    count = Math.abs(one - other);
  return (
    (count === 1
      ? t('One fewer request failed in {branch}.', { branch })
      : t('{count} fewer requests failed in {branch}.', { count, branch })) + until
  );
}

/** The end of the last period with failing requests, or null if there was none or it still lasts. */
function lastFailing(projection) {
  const failing = (projection.tables.bands?.answered?.segments ?? []).filter(
    ([, , state]) => state === 'failing',
  );
  return failing.at(-1)?.[1] ?? null;
}

function beliefs(left, right) {
  return unknownInBoth(left, right).map(({ node, at }) =>
    t('{node} becomes Ready=Unknown at {at} in both.', { node, at: inSeconds(at) }),
  );
}

/**
 * Nodes that became Unknown at the same time in both branches.
 *
 * @param {Half} left
 * @param {Half} right
 */
export function unknownInBoth(left, right) {
  const first = ({ projection }, track) =>
    (projection.tables.bands?.[track]?.segments ?? []).find(([, , state]) => state === 'unknown')?.[0];
  return Object.keys(left.projection.tables.bands ?? {})
    .filter((track) => track.endsWith(' believed'))
    .flatMap((track) => {
      const [one, other] = [first(left, track), first(right, track)];
      return one !== undefined && other !== undefined && Math.abs(one - other) < SAME
        ? [{ node: track.slice(0, -' believed'.length), at: one }]
        : [];
    });
}
