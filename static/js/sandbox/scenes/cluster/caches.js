/** The stored pods, and the copies that components keep. */
import { t } from '../../../shared/i18n.js';
import { rowsOf } from '../../projection/projection.js';
import { bottomOf, curve, grid, inset, port } from '../kit/boxes.js';
import { Canvas } from '../kit/canvas.js';
import { drawComponent, drawMachine, MACHINE_HEADER } from '../kit/machines.js';
import { drawArrow, drawCard } from '../kit/shapes.js';

/** @import { CacheTables } from '../../../shared/protocol.js' */
/** @import { OpenBox } from '../kit/boxes.js' */
/** @import { Input } from '../kit/types.js' */

/**
 * A component with the pods that it knows. `more` is the number of those that have no line.
 *
 * @typedef {object} PodList
 * @property {string} address
 * @property {string} detail
 * @property {{key: string, note: string, tone: string}[]} lines
 * @property {number} more
 */

const TILE_HEIGHT = 46; // px of height
const ROW_HEIGHT = 30;
const ONE_COLUMN_BELOW = 700; // px of width

const STATES = { outdated: t('outdated'), deleted: t('no longer exists'), missing: t('not yet known') };

/**
 * @param {string} address
 * @param {string} detail
 * @param {{pods: [key: string, version: string, state?: keyof typeof STATES | ''][], count: number}} row
 */
function buildList(address, detail, { pods, count }) {
  const lines = pods.map(([key, version, state]) => ({
    key,
    note: state ? STATES[state] : t('version {version}', { version }),
    tone: state === 'deleted' ? 'fail' : state ? 'wait' : '',
  }));
  return { address, detail, lines, more: count - pods.length };
}

/** @param {PodList} list */
const measureListHeight = ({ lines, more }) =>
  TILE_HEIGHT + 6 + ROW_HEIGHT * Math.max(lines.length, 1) + (more ? 20 : 0);

/** @type {(canvas: Canvas, list: PodList, place: OpenBox) => void} */
function drawList(canvas, list, place) {
  const { address, detail, lines, more } = list;
  drawComponent(canvas, address, { ...place, height: TILE_HEIGHT }, { detail, active: true }); // it is the title of the list
  const top = place.y + TILE_HEIGHT + 6;
  lines.forEach(({ key, note, tone }, index) => {
    const box = { ...place, y: top + index * ROW_HEIGHT, height: ROW_HEIGHT - 4 };
    const name = key.split('/')[1];
    const look = { tone: tone || 'plain', className: tone && 'tinted', radius: 7, aliases: [`pods/${key}`] };
    drawCard(canvas, `caches/${address}/${key}`, box, look, () => [
      canvas.text(10, 13, [name, name.replace(/-\w+(?=-\w+$)/, '')], { mono: true, width: box.width - 124 }),
      canvas.text(box.width - 10, 13, note, {
        size: 12,
        anchor: 'end',
        bold: Boolean(tone),
        color: tone ? 'tone' : 'soft',
      }),
    ]);
  });
  const rest = more ? t('{count} more', { count: more }) : lines.length ? '' : t('no pods');
  const point = [place.x + 10, top + lines.length * ROW_HEIGHT + 10];
  if (rest) canvas.label(`caches/${address}/rest`, point, rest, { size: 12, color: 'soft' });
  const phrases = [...lines.map(({ key, note }) => `${key} (${note})`), rest].filter(Boolean);
  canvas.describe(`${address}, ${detail}: ${phrases.join(', ')}.`);
}

/**
 * The lists of each machine: its caches, and on a worker what runs there.
 *
 * @param {CacheTables} tables
 */
function groupListsByMachine({ caches = {}, running = {} }) {
  /** @type {Record<string, PodList[]>} */
  const lists = {};
  for (const address of Object.keys(caches).sort()) {
    const [host, program] = address.split('/');
    const detail = program === 'kubelet' ? t("cache of its node's pods") : t('cache of all pods');
    (lists[host] ??= []).push(buildList(address, detail, caches[address]));
  }
  for (const [host, { containers }] of Object.entries(running)) {
    const lines = containers.map(([key, isRunning]) => ({
      key,
      note: isRunning ? t('running') : t('not running'),
      tone: isRunning ? 'ok' : '',
    }));
    lists[host].push({ address: `${host}/runtime`, detail: t('containers'), lines, more: 0 });
  }
  return Object.entries(lists);
}

/** @param {Input} input */
export function drawCaches(input) {
  const canvas = new Canvas(input);
  const { area } = canvas;
  const tables = input.tables ?? {};
  const isNarrow = input.width < ONE_COLUMN_BELOW;
  const [server] = rowsOf(input.projection, 'components').find(([, row]) => row.program === 'api-server') ?? [
    'cp-1/api-server',
  ];
  const stored = buildList(server, t('the pods in etcd'), tables.stored?.pods ?? { pods: [], count: 0 });
  const width = isNarrow ? area.width : 320;
  const top = {
    x: area.x + (area.width - width) / 2,
    y: area.y,
    width,
    height: measureListHeight(stored) + 16,
  };
  drawCard(canvas, 'caches/stored', top, { layer: 'back', tone: 'etcd', className: 'record' });
  drawList(canvas, stored, inset(top, 10));

  const hosts = groupListsByMachine(tables);
  const pitches = [0, 1].map(
    (row) => Math.max(0, ...hosts.map(([, lists]) => (lists[row] ? measureListHeight(lists[row]) : 0))) + 6,
  );
  const indent = isNarrow ? 40 : 0;
  const cells = grid(
    {
      x: area.x + indent,
      y: bottomOf(top) + (isNarrow ? 16 : canvas.isCompact ? 40 : 130),
      width: area.width - indent,
    },
    hosts.length,
    { columns: isNarrow ? 1 : hosts.length, height: MACHINE_HEADER + pitches[0] + pitches[1] },
  );
  hosts.forEach(([host, lists], index) => {
    const box = cells[index];
    const room = drawMachine(canvas, host, box);
    lists.forEach((list, row) => drawList(canvas, list, { ...room, y: room.y + row * pitches[0] }));
    const isOpen = tables.caches?.[lists[0].address].is_connected;
    const side = port(box, 'left', 0.2).point;
    const points = isNarrow
      ? [[area.x + 12, bottomOf(top)], [area.x + 12, side[1]], side]
      : curve(port(top, 'bottom', (index + 1) / (hosts.length + 1)), port(box, 'top'));
    const tone = isOpen ? 'api-server' : 'fail';
    drawArrow(canvas, `caches/watch/${host}`, points, {
      tone,
      dashed: !isOpen,
      end: isOpen ? 'head' : 'cross',
    });
    for (const { address } of lists) canvas.route('*/api-server', address, points);
    const word = isOpen ? t('watch') : t('no events arrive');
    canvas.describe(`${host}: ${word}.`);
    if (isNarrow) return;
    const point = [box.x + box.width / 2 + 18, box.y - 12];
    canvas.label(`caches/watch/${host}/label`, point, word, { size: 12, bold: true, color: 'tone', tone });
  });
  return canvas.finish(bottomOf(cells.at(-1) ?? top));
}
