/**
 * Summarises the differences between two branches. The sentences state recorded facts, never causes. Pure.
 */
import { inMinutes } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { describeInstant } from '../projection/instants.js';
import { getSegments, measureShortage } from './numbers.js';

/** @import { BandRow } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */
/** @import { Half } from './numbers.js' */

/**
 * Where two branches parted: the new branch, its parent, the instant, and the first action after it. The
 * texts are empty if both are branches of a third one.
 *
 * @typedef {{letter: string, from: string, at: number, first: string}} Fork
 */

const ACTION_LENGTH_MAX = 60;
const RESOLUTION = 1e5; // microseconds; smaller differences disappear when rounded to one decimal

/**
 * @param {Half} left
 * @param {Half} right
 * @param {number} now
 * @returns {string[]}
 */
export function summarise(left, right, now) {
  const fork = findFork(left, right);
  if (fork && now < fork.at)
    return [
      t('This is before the fork at {at}. Until then, both branches have the same history.', {
        at: describeInstant(fork.at),
      }),
    ];
  return [
    ...(fork ? [describeFork(fork)] : []),
    describeShortages(left, right, now),
    describeFailedRequests(left, right),
    ...describeUnknownNodes(left, right),
  ];
}

/**
 * @param {Half} left
 * @param {Half} right
 * @returns {Fork | null}
 */
export function findFork(left, right) {
  for (const [{ letter, branch }, other] of [
    [right, left],
    [left, right],
  ])
    if (branch?.parent === other.letter)
      return { letter, from: other.letter, at: branch.forked_at, first: branch.first };
  const forks = [left, right].flatMap(({ branch }) => (branch?.parent ? [branch.forked_at] : []));
  return forks.length ? { letter: '', from: '', at: Math.min(...forks), first: '' } : null;
}

/** @param {Fork} fork */
function describeFork({ letter, from, at, first }) {
  if (!letter) return t('The two branches diverged at {at}.', { at: describeInstant(at) });
  const act =
    first.length > ACTION_LENGTH_MAX
      ? `${first.slice(0, ACTION_LENGTH_MAX).trimEnd()}…`
      : first.replace(/\.$/, '');
  return first
    ? t('{branch} forked from {other} at {at}. {act}.', {
        branch: letter,
        other: from,
        at: describeInstant(at),
        act,
      }).replace('….', '…')
    : t('{branch} forked from {other} at {at}.', { branch: letter, other: from, at: describeInstant(at) });
}

/**
 * How long each branch had too few pods, and when all were running again.
 *
 * @param {Half} left
 * @param {Half} right
 * @param {number} now
 */
function describeShortages(left, right, now) {
  const outcomes = [left, right].map((half) => ({
    letter: half.letter,
    ...measureShortage(half, now),
    up: findRecovery(getSegments(half, 'up', now)),
  }));
  const [one, other] = outcomes;
  if (!one.lasts && !other.lasts)
    return t('In both branches, all desired pods have been running the whole time.');
  /** @param {typeof one} outcome */
  const describe = ({ letter: branch, isOver, up: recoveredAt }) => {
    if (!isOver) return t('in {branch} some are still missing', { branch });
    if (recoveredAt === null) return t('in {branch} all pods were running the whole time', { branch });
    return t('in {branch} all pods are running again at {at}', { branch, at: describeInstant(recoveredAt) });
  };
  const message = `${describe(one)}; ${describe(other)}`;
  // Compare the rounded values, as in the table.
  const gap =
    Math.abs(Math.round(one.lasts / RESOLUTION) - Math.round(other.lasts / RESOLUTION)) * RESOLUTION;
  const difference =
    one.isOver && other.isOver && gap >= RESOLUTION
      ? t(' In {branch}, the shortage of pods is {much} shorter.', {
          branch: one.lasts < other.lasts ? one.letter : other.letter,
          much: inMinutes(gap / 1e6, 1),
        })
      : '';
  return `${message[0].toUpperCase()}${message.slice(1)}.${difference}`;
}

/**
 * When the last shortage ended, or null.
 *
 * @param {BandRow['segments']} segments
 */
function findRecovery(segments) {
  const last = segments.at(-1);
  return last && last[2] === 'ok' && segments.length > 1 ? last[0] : null;
}

/**
 * Which branch lost fewer requests, and when the last request failed.
 *
 * @param {Half} left
 * @param {Half} right
 */
function describeFailedRequests(left, right) {
  const [one, other] = [left, right].map((half) => half.projection.tables.metrics?.shop?.failed ?? 0);
  const [lastOne, lastOther] = [left, right].map(({ projection }) => findLastFailure(projection));
  const lastFailureNote =
    lastOne !== null && lastOther !== null && Math.abs(lastOne - lastOther) < RESOLUTION
      ? t(' In both, the last failure is at {at}.', { at: describeInstant(lastOne) })
      : '';
  if (!one && !other) return t('No request failed in either branch.');
  if (one === other)
    return (
      t('The same number of requests failed in both branches: {count}.', { count: one }) + lastFailureNote
    );
  const branch = one < other ? left.letter : right.letter,
    count = Math.abs(one - other);
  return (
    (count === 1
      ? t('One fewer request failed in {branch}.', { branch })
      : t('{count} fewer requests failed in {branch}.', { count, branch })) + lastFailureNote
  );
}

/**
 * The end of the last period with failing requests, or null if there was none or it still lasts.
 *
 * @param {Projection} projection
 */
function findLastFailure(projection) {
  const failing = (projection.tables.bands?.answered?.segments ?? []).filter(
    ([, , state]) => state === 'failing',
  );
  return failing.at(-1)?.[1] ?? null;
}

/**
 * @param {Half} left
 * @param {Half} right
 */
function describeUnknownNodes(left, right) {
  return findUnknownInBoth(left, right).map(({ node, at }) =>
    t('{node} becomes Ready=Unknown at {at} in both.', { node, at: describeInstant(at) }),
  );
}

/**
 * Nodes that became Unknown at the same time in both branches.
 *
 * @param {Half} left
 * @param {Half} right
 */
export function findUnknownInBoth(left, right) {
  /** @type {(half: Half, track: string) => number | undefined} */
  const findFirstUnknown = ({ projection }, track) =>
    (projection.tables.bands?.[track]?.segments ?? []).find(([, , state]) => state === 'unknown')?.[0];
  return Object.keys(left.projection.tables.bands ?? {})
    .filter((track) => track.endsWith(' believed'))
    .flatMap((track) => {
      const [one, other] = [findFirstUnknown(left, track), findFirstUnknown(right, track)];
      return one !== undefined && other !== undefined && Math.abs(one - other) < RESOLUTION
        ? [{ node: track.slice(0, -' believed'.length), at: one }]
        : [];
    });
}
