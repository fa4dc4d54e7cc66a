/** The revisions and their watchers. Shown for a single member, which has no elections to draw. */
import { t } from '../../../shared/i18n.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { bottomOf, clamp, port } from '../kit/boxes.js';
import { drawComponent } from '../kit/machines.js';
import { discOf, drawArrow, drawCard } from '../kit/shapes.js';
import { listShortNames, translateVerb } from './model.js';

/** @import { RevisionRow } from '../../../shared/protocol.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Model } from './model.js' */

const PAD = 14;
const HEADER_HEIGHT = 58;
const ROW_HEIGHT = 34;
const WATCHER_HEIGHT = 104; // px for the scheduler and the arrow to it

/**
 * Returns where the history ends.
 *
 * @param {Canvas} canvas
 * @param {Model} model
 * @param {Box} area
 */
export function drawHistory(canvas, { members: [{ name }], revisions = {} }, area) {
  const capacity = Math.floor((area.height - HEADER_HEIGHT - WATCHER_HEIGHT - 8) / ROW_HEIGHT);
  const count = clamp(capacity, canvas.isBare ? 4 : 6, 12);
  const rows = Object.values(revisions)
    .sort((one, other) => one.revision - other.revision)
    .slice(-count);
  const box = { ...area, height: HEADER_HEIGHT + Math.max(rows.length, 1) * ROW_HEIGHT + 8 };
  const note = [
    t('Each write gets the next number. Lease renewals and Events are left out.'),
    t('without Lease renewals and Events'),
  ];
  drawCard(canvas, 'etcd/history', box, { layer: 'back' }, () => [
    canvas.text(PAD, 20, t('The latest revisions'), { size: 14, bold: true }),
    canvas.text(PAD, 40, note, { size: 12, color: 'soft', width: box.width - 2 * PAD }),
  ]);
  rows.forEach((row, index) =>
    drawRevision(canvas, row, {
      x: box.x + PAD,
      y: box.y + HEADER_HEIGHT + index * ROW_HEIGHT,
      width: box.width - 2 * PAD,
      height: ROW_HEIGHT - 4,
    }),
  );
  const unread = rows.filter((row) => row.unread).length;
  const watcher = { x: box.x + PAD, y: bottomOf(box) + WATCHER_HEIGHT - 56, width: 200, height: 56 };
  const tip = port(discOf(watcher), 'top').point;
  const path = [[tip[0], bottomOf(box)], tip];
  drawComponent(canvas, `${name}/scheduler`, watcher, { detail: t('reads changes in order') });
  drawArrow(canvas, 'etcd/watch', path, { tone: unread ? 'wait' : 'scheduler', dashed: unread > 0 });
  const text = unread
    ? [
        t('watch, through the API server: {count} unread', { count: unread }),
        t('{count} unread', { count: unread }),
      ]
    : [t('watch, through the API server')];
  canvas.label('etcd/watch/label', [path[0][0] + 12, path[0][1] + 24], text, {
    bold: unread > 0,
    width: box.width - 112,
    color: unread ? 'wait' : 'soft',
  });
  return bottomOf(watcher);
}

/** @type {(canvas: Canvas, row: RevisionRow, box: Box) => void} */
function drawRevision(canvas, row, box) {
  const verb = translateVerb(row.verb);
  const unread = row.unread ? t('not read by the scheduler') : '';
  const label = joinLabel(t('revision {revision}', row), `${verb} ${row.path}`, unread);
  const options = {
    tone: row.unread ? 'wait' : 'etcd',
    className: classes('entry', row.unread && 'dashed'),
    reference: row.change ? `change/${row.change}` : undefined,
    aliases: row.kind === 'Pod' && row.verb === 'bind' ? [`pods/${row.key}`] : [],
    label,
    radius: 7,
  };
  const y = box.height / 2;
  const names = [row.path, ...listShortNames(row.name).map((name) => `${row.kind} ${name}`), row.kind];
  canvas.shape(`etcd/revision/${row.revision}`, box, options, () => [
    tag('rect', { class: 'frame', width: box.width, height: box.height, rx: 7 }),
    canvas.text(10, y, String(row.revision), { bold: true, color: 'tone' }),
    canvas.text(
      54,
      y,
      names.map((name) => `${verb} ${name}`),
      { size: 12, mono: true, width: box.width - (unread ? 112 : 62) },
    ),
    unread &&
      canvas.text(box.width - 8, y, t('unread'), { size: 12, bold: true, color: 'tone', anchor: 'end' }),
  ]);
  canvas.describe(`${label}.`);
}
