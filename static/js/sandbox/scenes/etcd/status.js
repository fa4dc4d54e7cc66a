/** The cards beside the ring: the majority and whether writes succeed, the database, and a saved snapshot. */
import { Ban, Check, CircleCheck, Database, FileArchive, Hourglass, Siren, X } from 'lucide';
import { inSeconds } from '../../../shared/format.js';
import { t } from '../../../shared/i18n.js';
import { joinLabel, tag } from '../../../shared/tag.js';
import { rowOf } from '../../projection/projection.js';
import { SOFT } from '../kit/canvas.js';
import { icon } from '../kit/icons.js';
import { drawMeter, drawCard } from '../kit/shapes.js';
import { formatBytes, listShortNames } from './model.js';

/** @import { ObjectSummary } from '../../../shared/protocol.js' */
/** @import { OpenBox } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Model } from './model.js' */

/**
 * Draws a card, and returns its height, or 0 if it has nothing to show.
 *
 * @typedef {(canvas: Canvas, model: Model, place: OpenBox) => number} SideCard
 */

const PAD = 14;

/**
 * Whether the API servers can write, and why.
 *
 * @param {Model} model
 * @param {boolean} hasServer Whether a client reaches an API server that reaches etcd.
 */
export function describeWritability({ status, quorum, isJustElected }, hasServer) {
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

/** @type {SideCard} */
export function drawMajority(canvas, model, place) {
  if (!model.isKnown) return 0;
  const { members, quorum, status } = model;
  const { width } = place;
  const verdict = describeWritability(
    model,
    rowOf(canvas.input.projection, 'metrics', 'shop')?.writable !== false,
  );
  const count = status.connected.length;
  const title = t('{count} of {all} etcd members', { count, all: members.length });
  const quorumText = t('connected; a majority is {quorum}', { quorum });
  const options = {
    tone: verdict.tone,
    reference: 'leader/etcd',
    label: joinLabel(verdict.title, verdict.why, `${title} ${quorumText}`),
  };
  const step = members.length > 3 ? 18 : 26;
  const seats = members.map((_, index) => {
    const [x, r] = [width - PAD - (members.length - index - 0.5) * step, step / 2 - 2];
    return tag(
      'g',
      { class: index < count ? 'tone-etcd' : 'tone-fail' },
      tag('circle', { class: 'badge', cx: x, cy: 78, r }),
      icon(index < count ? Check : X, x - 6, 72, 12, 'on-badge'),
    );
  });
  const isBesideTallRing = members.length > 3 && width < canvas.area.width;
  const hasCount = !canvas.isMinimal || isBesideTallRing;
  const middle = canvas.isBare && !hasCount ? 24 : 31; // of the verdict
  const height = hasCount ? 114 : 2 * middle;
  drawCard(canvas, 'etcd/majority', { ...place, height }, options, () => [
    tag('rect', { class: 'wash', x: 5, y: 5, width: width - 10, height: 2 * middle - 10, rx: 8 }),
    icon(verdict.icon, PAD, middle - 11, 22),
    canvas.text(46, middle - 9, verdict.title, { size: 15, bold: true, color: 'tone', width: width - 54 }),
    canvas.text(46, middle + 10, verdict.why, { size: 12, width: width - 54 }),
    hasCount && [
      canvas.text(PAD, 78, title, { size: 15, bold: true }),
      canvas.text(PAD, 98, quorumText, SOFT),
      seats,
    ],
  ]);
  canvas.describe(`${options.label}.`);
  return height;
}

/** @type {SideCard} */
export function drawDatabase(canvas, { members, status }, place) {
  const { quota } = status;
  if (!quota) return 0;
  const { width } = place;
  const size = Math.max(...members.map((member) => member.size ?? 0));
  const usageText = t('{size} of a quota of {quota}', { size: formatBytes(size), quota: formatBytes(quota) });
  const tone = size >= quota * 0.9 ? 'fail' : 'etcd';
  drawCard(canvas, 'etcd/database', { ...place, height: 78 }, { tone }, () => [
    icon(Database, PAD, 12, 16),
    canvas.text(PAD + 22, 20, t('Database'), { size: 14, bold: true }),
    drawMeter({ x: PAD, y: 37, width: width - 2 * PAD, height: 8 }, Math.max(size / quota, 0.02)),
    canvas.text(PAD, 61, usageText, SOFT),
  ]);
  canvas.describe(`${joinLabel(t('Database'), usageText)}.`);
  return 78;
}

/** @type {SideCard} */
export function drawSnapshot(canvas, { snapshot }, place) {
  if (!snapshot) return 0;
  const { width } = place;
  /** @param {ObjectSummary} summary */
  const listWordings = ({ kind, name, count }) =>
    listShortNames(name).flatMap((short) =>
      count > 1
        ? [
            t('{kind} {name} and {count} more', { kind, name: short, count: count - 1 }),
            `${kind} ${short} +${count - 1}`,
          ]
        : [`${kind} ${short}`],
    );
  const differences = [
    snapshot.deleted && {
      title: t('Gone from etcd, still in the snapshot'),
      what: listWordings(snapshot.deleted),
    },
    snapshot.created && {
      title: t('In etcd, but not in the snapshot'),
      what: listWordings(snapshot.created),
    },
  ].filter((difference) => difference !== null);
  const parts = differences.length
    ? differences
    : [{ title: t('Compared with etcd now'), what: [t('The same objects')] }];
  const state = t('{objects} objects', snapshot);
  const title = t('Snapshot {name}', snapshot);
  const height = 42 + parts.length * 40;
  const options = { tone: 'you', className: 'outlined', aliases: ['snapshot/etcd'] };
  drawCard(canvas, 'etcd/snapshot', { ...place, height }, options, () => [
    icon(FileArchive, PAD, 12, 16),
    canvas.text(PAD + 22, 20, [title, snapshot.name], { size: 14, bold: true, width: width - 122 }),
    canvas.text(width - PAD, 20, state, { ...SOFT, anchor: 'end' }),
    parts.map((part, index) => [
      canvas.text(PAD, 46 + index * 40, part.title, SOFT),
      canvas.text(PAD, 63 + index * 40, part.what, { bold: true, width: width - 2 * PAD }),
    ]),
  ]);
  canvas.describe(`${title}: ${state}.`, ...parts.map((part) => `${part.title}: ${part.what[0]}.`));
  return height;
}
