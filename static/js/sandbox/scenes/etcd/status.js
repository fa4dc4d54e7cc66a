/** The cards beside the ring: the majority and whether writes succeed, the database, and a saved snapshot. */
import { Ban, Check, CircleCheck, Database, FileArchive, Hourglass, Siren, X } from 'lucide';
import { t } from '../../i18n.js';
import { inSeconds, joinLabel, tag } from '../../stage/tag.js';
import { rowOf } from '../../state/projection.js';
import { icon } from '../kit/icons.js';
import { bar, drawCard } from '../kit/shapes.js';
import { inBytes, shortNames } from './model.js';

/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Model } from './model.js' */
/** @typedef {(canvas: Canvas, model: Model, place: {x: number, y: number, width: number}) => number} Card
 * Draws a card, and returns its height, or 0 if it has nothing to show. */

const PAD = 14;
const SOFT = /** @type {const} */ ({ size: 12, color: 'soft' });

/**
 * Whether the API servers can write, and why.
 *
 * @param {Model} model
 * @param {boolean} hasServer Whether a client reaches an API server that reaches etcd.
 */
export function verdictOf({ status, quorum, isJustElected }, hasServer) {
  const refused = { tone: 'fail', icon: Ban, title: t('API servers cannot write') };
  if (status.connected.length < quorum) return { ...refused, why: t('etcd has no majority') };
  if (!status.leader)
    return { tone: 'wait', icon: Hourglass, title: t('Writes have to wait'), why: t('etcd has no leader') };
  if (status.alarm) return { ...refused, icon: Siren, why: t('Alarm NOSPACE: only read and delete') };
  if (!hasServer) return { ...refused, why: t('etcd works, but none of them serves') };
  const why =
    isJustElected && status.gap
      ? t('New leader after {duration}', { duration: inSeconds(status.gap) })
      : t('{member} leads a majority', { member: status.leader });
  return { tone: 'ok', icon: CircleCheck, title: t('API servers can write'), why };
}

/** @type {Card} */
export function majorityCard(canvas, model, place) {
  if (!model.isKnown) return 0;
  const { members, quorum, status } = model;
  const { width } = place;
  const verdict = verdictOf(model, rowOf(canvas.input.projection, 'metrics', 'shop')?.writable !== false);
  const count = status.connected.length;
  const title = t('{count} of {all} etcd members', { count, all: members.length });
  const needed = t('connected; a majority is {quorum}', { quorum });
  const options = {
    tone: verdict.tone,
    reference: 'leader/etcd',
    label: joinLabel(verdict.title, verdict.why, `${title} ${needed}`),
  };
  const step = members.length > 3 ? 18 : 26;
  const seat = (_, index) => {
    const [x, r] = [width - PAD - (members.length - index - 0.5) * step, step / 2 - 2];
    return tag(
      'g',
      { class: index < count ? 'tone-etcd' : 'tone-fail' },
      tag('circle', { class: 'badge', cx: x, cy: 78, r }),
      icon(index < count ? Check : X, x - 6, 72, 12, 'on-badge'),
    );
  };
  drawCard(canvas, 'etcd/majority', { ...place, height: 114 }, options, () => [
    tag('rect', { class: 'wash', x: 5, y: 5, width: width - 10, height: 52, rx: 8 }),
    icon(verdict.icon, PAD, 20, 22),
    canvas.text(46, 22, verdict.title, { size: 15, bold: true, color: 'tone', width: width - 54 }),
    canvas.text(46, 41, verdict.why, { size: 12, width: width - 54 }),
    canvas.text(PAD, 78, title, { size: 15, bold: true }),
    canvas.text(PAD, 98, needed, SOFT),
    members.map(seat),
  ]);
  canvas.describe(`${options.label}.`);
  return 114;
}

/** @type {Card} */
export function databaseCard(canvas, { members, status }, place) {
  if (!status.quota) return 0;
  const { width } = place;
  const size = Math.max(...members.map((member) => member.size ?? 0));
  const used = t('{size} of a quota of {quota}', { size: inBytes(size), quota: inBytes(status.quota) });
  const revision = status.revision ? t('last change: revision {revision}', status) : '';
  const tone = size >= status.quota * 0.9 ? 'fail' : 'etcd';
  drawCard(canvas, 'etcd/database', { ...place, height: 78 }, { tone }, () => [
    icon(Database, PAD, 12, 16),
    canvas.text(PAD + 22, 20, t('Database'), { size: 14, bold: true }),
    revision &&
      canvas.text(width - PAD, 20, [revision, t('revision {revision}', status)], {
        ...SOFT,
        anchor: 'end',
        width: width - 122,
      }),
    bar({ x: PAD, y: 37, width: width - 2 * PAD, height: 8 }, Math.max(size / status.quota, 0.02)),
    canvas.text(PAD, 61, used, SOFT),
  ]);
  canvas.describe(`${joinLabel(t('Database'), used, revision)}.`);
  return 78;
}

/** @type {Card} */
export function snapshotCard(canvas, { snapshot }, place) {
  if (!snapshot) return 0;
  const { width } = place;
  const named = ({ kind, name, count }) =>
    shortNames(name).flatMap((short) =>
      count > 1
        ? [
            t('{kind} {name} and {count} more', { kind, name: short, count: count - 1 }),
            `${kind} ${short} +${count - 1}`,
          ]
        : [`${kind} ${short}`],
    );
  const differences = [
    snapshot.deleted && { title: t('Gone from etcd, still in the snapshot'), what: named(snapshot.deleted) },
    snapshot.created && { title: t('In etcd, but not in the snapshot'), what: named(snapshot.created) },
  ].filter(Boolean);
  const parts = differences.length
    ? differences
    : [{ title: t('Compared with etcd now'), what: [t('The same objects')] }];
  const state = t('{objects} objects', snapshot);
  const title = t('Snapshot {name}', snapshot);
  const height = 42 + parts.length * 40;
  const options = { tone: 'you', className: 'outlined' };
  drawCard(canvas, 'etcd/snapshot', { ...place, height }, options, () =>
    [
      icon(FileArchive, PAD, 12, 16),
      canvas.text(PAD + 22, 20, [title, snapshot.name], { size: 14, bold: true, width: width - 122 }),
      canvas.text(width - PAD, 20, state, { ...SOFT, anchor: 'end' }),
      parts.map((part, index) => [
        canvas.text(PAD, 46 + index * 40, part.title, SOFT),
        canvas.text(PAD, 63 + index * 40, part.what, { bold: true, width: width - 2 * PAD }),
      ]),
    ].flat(),
  );
  canvas.describe(`${title}: ${state}.`, ...parts.map((part) => `${part.title}: ${part.what[0]}.`));
  return height;
}
