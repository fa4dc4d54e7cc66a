/** Beneath the ring: the log of each member, or its database file where the logs are not known. */
import { Check, Hourglass, X } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { bottomOf } from '../kit/boxes.js';
import { DETAIL, SOFT, TONED, widthOf } from '../kit/canvas.js';
import { icon } from '../kit/icons.js';
import { drawCard } from '../kit/shapes.js';
import { formatBytes, listShortNames, translateVerb } from './model.js';

/** @import { LogEntryRow, LogWriteRow } from '../../../shared/protocol.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas, Parts } from '../kit/canvas.js' */
/** @import { Member, Model } from './model.js' */

const PAD = 14;
const HEADER_HEIGHT = 54;
const PALE_HEADER_HEIGHT = 36;
const PALE_ROW_HEIGHT = 26;
const NAMES_WIDTH = 44; // px for the names of the members
const CELL_WIDTH = 142; // at least

const LOOKS = {
  committed: { tone: 'etcd', className: '', icon: Check, name: t('committed') },
  held: { tone: 'wait', className: 'dashed', icon: Hourglass, name: t('not committed') },
  replaced: { tone: 'fail', className: 'dashed', icon: X, name: t('will be replaced') },
};

/** @param {Canvas} canvas */
const areLogsPale = (canvas) => !canvas.isInCast('logs/etcd') && !canvas.isNamed('logs/etcd');

/** @type {(canvas: Canvas, count: number) => number} */
const rowHeight = ({ isCompact }, count) => (isCompact || count > 3 ? 37 : 42);

/** @type {(canvas: Canvas, count: number) => number} */
export const filesHeight = (canvas, count) => HEADER_HEIGHT + count * rowHeight(canvas, count) + 6;

/** @type {(canvas: Canvas, count: number) => number} */
export const logsHeight = (canvas, count) =>
  areLogsPale(canvas) ? PALE_HEADER_HEIGHT + count * PALE_ROW_HEIGHT + 6 : filesHeight(canvas, count);

/**
 * The alternative texts for the two lines of an entry.
 *
 * @param {LogEntryRow | LogWriteRow} entry
 * @returns {string[][]}
 */
function describeEntry(entry) {
  const verb = translateVerb(entry.verb);
  if ('kind' in entry) return [[`${verb} ${entry.kind}`, verb], listShortNames(entry.name)];
  const words = {
    empty: [[t('new leader')], [t('term {term} begins', entry)]],
    compact: [[t('compact')], [t('the history')]],
    raise: [[t('raise alarm')], ['NOSPACE']],
    disarm: [[t('disarm alarm')], ['NOSPACE']],
    member: [[t('change')], [t('a member')]],
  }[entry.verb];
  return words ?? [[verb], ['']];
}

/**
 * @param {Canvas} canvas
 * @param {Model} model
 * @param {Box} box
 */
export function drawLogs(canvas, { members, entries = {} }, box) {
  const lagWidth = canvas.isPhone ? 0 : 48;
  const room = box.width - 2 * PAD - NAMES_WIDTH - lagWidth;
  const columns = Math.max(Math.floor(room / CELL_WIDTH), 1);
  const step = room / columns;
  const allIndexes = new Set(Object.values(entries).map((entry) => entry.index));
  const indexes = [...allIndexes].sort((a, b) => a - b).slice(-columns);
  const pale = areLogsPale(canvas);
  const height = pale ? PALE_ROW_HEIGHT : rowHeight(canvas, members.length);
  const top = pale ? PALE_HEADER_HEIGHT : HEADER_HEIGHT;
  const title = canvas.isPhone ? t('The logs') : t("Each member's log of writes");
  const note = [t('newest on the right; without Lease renewals and Events'), t('without Leases, Events')];
  const noteLeft = PAD + widthOf(title, { size: 14, bold: true }) + 10;

  const hasLegend = box.width >= 800 && !pale;
  /**
   * In a step, a write that all logs agree on is named once, above its column.
   *
   * @param {number} index
   */
  const findSharedEntry = (index) => {
    const variants = Object.values(entries).filter((entry) => entry.index === index);
    return canvas.hasCast && variants.length === 1 ? variants[0] : null;
  };
  /** @param {number} index */
  const listHeadings = (index) => {
    const entry = findSharedEntry(index);
    if (!entry) return t('entry {index}', { index });
    const [first, second] = describeEntry(entry);
    return [...second.map((name) => `${first[0]} ${name}`), ...first];
  };
  drawCard(canvas, 'etcd/logs', box, { layer: 'back', aliases: ['logs/etcd'], pale }, () => [
    canvas.text(PAD, 20, title, { size: 14, bold: true }),
    canvas.text(noteLeft, 20, note, { ...DETAIL, width: box.width - noteLeft - PAD }),
    hasLegend && drawLegend(canvas, box.width - PAD),
    indexes.map((index, column) =>
      canvas.text(PAD + NAMES_WIDTH + column * step + 8, 43, listHeadings(index), {
        ...DETAIL,
        width: step - 12,
      }),
    ),
    members.map((member, row) => {
      const y = top + (row + 0.5) * height - 2;
      return tag(
        'g',
        {},
        canvas.text(PAD, y, member.name, { bold: true, width: NAMES_WIDTH - 4 }),
        !indexes.length && canvas.text(PAD + NAMES_WIDTH, y, t('Nothing else was written lately.'), SOFT),
        lagWidth > 0 &&
          member.behind &&
          (member.log?.length ?? 0) < allIndexes.size && // it may lack only entries that are not drawn
          canvas.text(box.width - PAD, y, t('behind'), {
            size: 12,
            bold: true,
            color: 'wait',
            anchor: 'end',
          }),
      );
    }),
  ]);
  canvas.occupied.push(box);
  members.forEach((member, row) => {
    const phrases = indexes.map((index, column) => {
      const key = member.log?.find((entryKey) => entries[entryKey]?.index === index);
      const [x, y] = [box.x + PAD + NAMES_WIDTH + column * step, box.y + top + row * height];
      const place = { x, y, width: Math.floor(step - 5), height: height - 4 };
      if (key)
        return drawEntry(canvas, member, key, entries[key], {
          ...place,
          pale: pale || Boolean(findSharedEntry(index)),
        });
      drawCard(canvas, `etcd/gap/${member.name}/${index}`, place, { className: 'gap', radius: 7 }, () => [
        canvas.text(8, place.height / 2, t('missing'), SOFT),
      ]);
      return t('entry {index} is missing', { index });
    });
    canvas.describe(`${t('The log of {name}', member)}: ${phrases.join('; ')}.`);
  });
  return bottomOf(box);
}

/** @type {(canvas: Canvas, right: number) => Parts} */
function drawLegend(canvas, right) {
  let x = right;
  return [LOOKS.held, LOOKS.committed].map(({ tone, className, name }) => {
    x -= widthOf(name, SOFT) + 34;
    return tag(
      'g',
      { class: classes('entry', `tone-${tone}`, className) },
      tag('rect', { class: 'frame', x: x + 14, y: 13, width: 14, height: 14, rx: 4 }),
      canvas.text(x + 34, 20, name, SOFT),
    );
  });
}

/**
 * Draws an entry, and returns its text description.
 *
 * @type {(canvas: Canvas, member: Member, key: string, entry: LogEntryRow | LogWriteRow,
 *   place: Box & {pale: boolean}) => string}
 */
function drawEntry(canvas, member, key, entry, { pale, ...box }) {
  let look = LOOKS.held;
  if (member.replaced?.includes(key)) look = LOOKS.replaced;
  else if (entry.index <= (member.commit ?? 0)) look = LOOKS.committed;
  const [first, second] = describeEntry(entry);
  const label = joinLabel(`${first[0]} ${second[0]}`, t('term {term}', entry), look.name);
  const options = {
    tone: look === LOOKS.committed && member.state !== 'running' ? 'plain' : look.tone,
    className: classes('entry', look.className),
    reference: entry.change ? `change/${entry.change}` : undefined,
    label: joinLabel(label, member.name),
    pale,
    radius: 7,
  };
  const width = box.width - 12;
  const isTall = box.height > PALE_ROW_HEIGHT;
  canvas.shape(`etcd/entry/${member.name}/${key}`, box, options, () => [
    tag('rect', { class: 'frame', width: box.width, height: box.height, rx: 7 }),
    canvas.text(8, box.height / 2 - (isTall ? 7.5 : 0), first, { ...TONED, width, isDetail: true }),
    isTall && canvas.text(8, box.height / 2 + 7.5, second, { size: 12, width, isDetail: true }),
    canvas.isPale && icon(look.icon, 8, box.height / 2 - 8, 16),
  ]);
  if ('kind' in entry && entry.kind === 'Pod') canvas.places[`pods/${entry.key}`] ??= box;
  return label;
}

/**
 * Each member's database file against the quota. The pale part is free pages, which only defragmentation
 * releases.
 *
 * @param {Canvas} canvas
 * @param {Model} model
 * @param {Box} box
 */
export function drawFiles(canvas, { members, status: { quota = 0 } }, box) {
  const height = rowHeight(canvas, members.length);
  const room = box.width - 2 * PAD - NAMES_WIDTH;
  const largest = Math.max(quota, ...members.map((member) => member.size ?? 0));
  const x = PAD + NAMES_WIDTH;
  /** @param {number} bytes */
  const widthFor = (bytes) => Math.round((room * bytes) / largest);
  /** @param {Member} member */
  const describeSize = ({ size, in_use: used = 0 }) =>
    size
      ? t('{size}, of which {used} in use', { size: formatBytes(size), used: formatBytes(used) })
      : t('no answer');
  drawCard(canvas, 'etcd/files', box, {}, () => [
    canvas.text(PAD, 20, t('The database file of each member'), { size: 14, bold: true }),
    canvas.text(x + widthFor(quota), 42, t('quota {size}', { size: formatBytes(quota) }), {
      ...SOFT,
      anchor: 'end',
    }),
    members.map((member, row) => {
      const y = HEADER_HEIGHT + row * height;
      /** @param {string} className */
      const drawBarPart = (className, bytes = 0) =>
        tag('rect', { class: className, x, y, width: widthFor(bytes), height: 14, rx: 4 });
      return tag(
        'g',
        { class: (member.size ?? 0) >= quota * 0.9 ? 'tone-fail' : 'tone-etcd' },
        canvas.text(PAD, y + 7, member.name, { bold: true, width: NAMES_WIDTH - 4 }),
        drawBarPart('track', quota),
        drawBarPart('level free-pages', member.size),
        drawBarPart('level', member.in_use),
        canvas.text(x, y + 25, describeSize(member), SOFT),
      );
    }),
  ]);
  canvas.describe(
    ...members.map((member) => `${t('The database of {name}', member)}: ${describeSize(member)}.`),
  );
  return bottomOf(box);
}
