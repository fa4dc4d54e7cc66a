/** Beneath the ring: the log of each member, or its database file where the logs are not known. */
import { t } from '../../i18n.js';
import { classes, joinLabel, tag } from '../../stage/tag.js';
import { bottomOf } from '../kit/boxes.js';
import { widthOf } from '../kit/canvas.js';
import { drawCard } from '../kit/shapes.js';
import { inBytes, shortNames, verbName } from './model.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Model } from './model.js' */

const PAD = 14;
const HEADER = 54;
const NAMES = 44; // px for the names of the members
const CELL_WIDTH = 142; // at least
const SOFT = /** @type {const} */ ({ size: 12, color: 'soft' });

const LOOKS = {
  committed: { tone: 'etcd', className: '', name: t('committed') },
  held: { tone: 'wait', className: 'dashed', name: t('not committed') },
  replaced: { tone: 'fail', className: 'dashed', name: t('will be replaced') },
};

/** @type {(count: number) => number} */
const rowHeight = (count) => (count > 3 ? 37 : 42);

/** @type {(count: number) => number} */
export const logsHeight = (count) => HEADER + count * rowHeight(count) + 6;

/**
 * The alternative texts for the two lines of an entry.
 *
 * @param {Record<string, any>} entry
 * @returns {string[][]}
 */
function wordsOf(entry) {
  const special = {
    empty: [[t('new leader')], [t('term {term} begins', entry)]],
    compact: [[t('compact')], [t('the history')]],
    raise: [[t('raise alarm')], ['NOSPACE']],
    disarm: [[t('disarm alarm')], ['NOSPACE']],
    member: [[t('change')], [t('a member')]],
  }[entry.verb];
  const verb = verbName(entry.verb);
  return special ?? [[`${verb} ${entry.kind}`, verb], shortNames(entry.name)];
}

/**
 * @param {Canvas} canvas
 * @param {Model} model
 * @param {Box} box
 */
export function drawLogs(canvas, { members, entries = {} }, box) {
  const lagWidth = canvas.isPhone ? 0 : 48;
  const room = box.width - 2 * PAD - NAMES - lagWidth;
  const columns = Math.max(Math.floor(room / CELL_WIDTH), 1);
  const step = room / columns;
  const all = Object.values(entries);
  const indexes = [...new Set(all.map((entry) => entry.index))].sort((a, b) => a - b).slice(-columns);
  const height = rowHeight(members.length);
  const title = canvas.isPhone ? t('The logs') : t('The log of each member');
  const note = [t('newest on the right; without Lease renewals and Events'), t('without Leases, Events')];
  const noteLeft = PAD + widthOf(title, { size: 14, bold: true }) + 10;
  const hasLegend = box.width >= 800;
  drawCard(canvas, 'etcd/logs', box, { layer: 'back', aliases: ['logs/etcd'] }, () => [
    canvas.text(PAD, 20, title, { size: 14, bold: true }),
    canvas.text(noteLeft, 20, note, { ...SOFT, width: box.width - noteLeft - PAD }),
    hasLegend && legend(canvas, box.width - PAD),
    indexes.map((index, column) =>
      canvas.text(PAD + NAMES + column * step + 8, 43, t('entry {index}', { index }), SOFT),
    ),
    members.map((member, row) => {
      const y = HEADER + (row + 0.5) * height - 2;
      return tag(
        'g',
        {},
        canvas.text(PAD, y, member.name, { bold: true, width: NAMES - 4 }),
        !indexes.length && canvas.text(PAD + NAMES, y, t('Nothing else was written lately.'), SOFT),
        lagWidth > 0 &&
          member.behind &&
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
    const said = indexes.map((index, column) => {
      const key = member.log?.find((each) => entries[each]?.index === index);
      const [x, y] = [box.x + PAD + NAMES + column * step, box.y + HEADER + row * height];
      const place = { x, y, width: Math.floor(step - 5), height: height - 4 };
      if (key) return cell(canvas, member, key, entries[key], place);
      drawCard(canvas, `etcd/gap/${member.name}/${index}`, place, { className: 'gap', radius: 7 }, () => [
        canvas.text(8, place.height / 2, t('missing'), SOFT),
      ]);
      return t('entry {index} is missing', { index });
    });
    canvas.describe(`${t('The log of {name}', member)}: ${said.join('; ')}.`);
  });
  return bottomOf(box);
}

function legend(canvas, right) {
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

/** Draws an entry, and returns its text description. */
function cell(canvas, member, key, entry, box) {
  const look = member.replaced.includes(key)
    ? LOOKS.replaced
    : entry.index <= member.commit
      ? LOOKS.committed
      : LOOKS.held;
  const [first, second] = wordsOf(entry);
  const label = joinLabel(`${first[0]} ${second[0]}`, t('term {term}', entry), look.name);
  const options = {
    tone: look === LOOKS.committed && member.state !== 'running' ? 'plain' : look.tone,
    className: classes('entry', look.className),
    reference: entry.change ? `change/${entry.change}` : undefined,
    label: joinLabel(label, member.name),
    radius: 7,
  };
  const width = box.width - 12;
  canvas.shape(`etcd/entry/${member.name}/${key}`, box, options, () => [
    tag('rect', { class: 'frame', width: box.width, height: box.height, rx: 7 }),
    canvas.text(8, box.height / 2 - 7.5, first, { size: 12, bold: true, color: 'tone', width }),
    canvas.text(8, box.height / 2 + 7.5, second, { size: 12, width }),
  ]);
  if (entry.kind === 'Pod') canvas.places[`pods/${entry.key}`] ??= box;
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
export function drawFiles(canvas, { members, status: { quota } }, box) {
  const height = rowHeight(members.length);
  const room = box.width - 2 * PAD - NAMES;
  const most = Math.max(quota, ...members.map((member) => member.size ?? 0));
  const x = PAD + NAMES;
  const widthFor = (bytes) => Math.round((room * bytes) / most);
  const sizeOf = (/** @type {Record<string, any>} */ { size, in_use: used }) =>
    size ? t('{size}, of which {used} in use', { size: inBytes(size), used: inBytes(used) }) : t('no answer');
  drawCard(canvas, 'etcd/files', box, {}, () => [
    canvas.text(PAD, 20, t('The database file of each member'), { size: 14, bold: true }),
    canvas.text(x + widthFor(quota), 42, t('quota {size}', { size: inBytes(quota) }), {
      ...SOFT,
      anchor: 'end',
    }),
    members.map((member, row) => {
      const y = HEADER + row * height;
      const part = (className, bytes = 0) =>
        tag('rect', { class: className, x, y, width: widthFor(bytes), height: 14, rx: 4 });
      return tag(
        'g',
        { class: member.size >= quota * 0.9 ? 'tone-fail' : 'tone-etcd' },
        canvas.text(PAD, y + 7, member.name, { bold: true, width: NAMES - 4 }),
        part('track', quota),
        part('level free-pages', member.size),
        part('level', member.in_use),
        canvas.text(x, y + 25, sizeOf(member), SOFT),
      );
    }),
  ]);
  canvas.describe(...members.map((member) => `${t('The database of {name}', member)}: ${sizeOf(member)}.`));
  return bottomOf(box);
}
