/** The nodes: the pods that run on each, its disks, and why it accepts no new pods. */
import { Ban, HardDrive } from 'lucide';
import { t } from '../../i18n.js';
import { rowOf, rowsOf } from '../../state/projection.js';
import { columnsFor, grid } from '../kit/boxes.js';
import { drawMachine, hostsOf, MACHINE_HEADER, MACHINE_PADDING } from '../kit/machines.js';
import { drawPod, drawPodGrid, longestName, podsOn } from '../kit/pods.js';
import { CHIP_HEIGHT, drawChip } from '../kit/shapes.js';

const ROW = 32; // px for a row of small pods
const LINE = 17;
const CHIP = CHIP_HEIGHT + 4;

function chipsOf(projection, name, claims) {
  const node = rowOf(projection, 'nodes', name);
  const taints = (node?.taints ?? [])
    .filter((taint) => taint.endsWith(':NoExecute'))
    .map((taint) => taint.split(':')[0].replace('node.kubernetes.io/', ''));
  const marks = taints.slice(-1).map((key) => [t('taint: {key}', { key }), key]);
  if (node?.unschedulable) marks.unshift([t('cordoned')]);
  const disks = claims.filter(({ disk }) => disk?.node === name).slice(0, 2);
  return [
    ...marks.map((words) => ({ words, icon: Ban, tone: 'wait' })),
    ...disks.map((claim) => ({ words: [claim.name], icon: HardDrive, tone: 'etcd' })),
  ];
}

/** Lay out the machines. `own` are the pods that the scene is about, or null for all. */
export function measureMachines(canvas, own, claims) {
  const { projection } = canvas.input;
  const most = Math.max(0, ...hostsOf(projection).map((name) => podsOn(projection, name).length));
  const isLong = longestName(rowsOf(projection, 'pods')) > 56;
  const allHeight = most > (isLong ? 2 : 4) ? 3 * ROW : 68;
  const byKey = new Map(own?.map((each) => [each.key, each]));
  const hosts = hostsOf(projection).map((name) => {
    const all = podsOn(projection, name).filter(([, row]) => !/^(Succeeded|Failed)$/.test(row.phase));
    const mine = all.filter(([key]) => !own || byKey.has(key));
    const readers = mine.map(([key]) => byKey.get(key)).filter((each) => each?.reads.length);
    const showsReads = readers.length > 0 && mine.length <= 2;
    const chips = chipsOf(projection, name, claims);
    const lines = readers.reduce((sum, each) => sum + each.reads.length, 0);
    const first = showsReads ? mine.length * ROW + lines * LINE + 4 : !own ? allHeight : mine.length ? 54 : 0;
    const rest = all.filter((each) => !mine.includes(each));
    const height = first + (rest.length ? ROW : 0) + chips.length * CHIP;
    return {
      name,
      mine,
      rest,
      chips,
      first,
      height,
      readers: showsReads && mine.map(([key]) => byKey.get(key)),
    };
  });
  const columns = columnsFor(canvas.area.width, hosts.length, 140);
  const each = Math.max(54, ...hosts.map((host) => host.height)) + MACHINE_HEADER + MACHINE_PADDING - 6;
  return { hosts, columns, each, height: Math.ceil(hosts.length / columns) * (each + 12) - 12 };
}

/** Draw the machines from `top`. */
export function drawMachines(canvas, { hosts, columns, each }, top) {
  grid({ ...canvas.area, y: top }, hosts.length, { columns, height: each }).forEach((box, index) => {
    const { name, mine, rest, chips, first, readers } = hosts[index];
    const room = drawMachine(canvas, name, box);
    if (readers) drawReaders(canvas, readers, room);
    else if (mine.length)
      drawPodGrid(canvas, name, mine, { ...room, height: first - 6 }, { prefix: 'runs/' });
    let y = room.y + first;
    for (const { words, ...look } of chips) {
      drawChip(canvas, `mark/${name}/${words[0]}`, [room.x, y], words, { ...look, width: room.width });
      y += CHIP;
    }
    if (rest.length) {
      const height = Math.max(room.y + room.height - y, ROW - 6);
      drawPodGrid(
        canvas,
        `${name}/rest`,
        rest,
        { ...room, y, height: Math.min(height, 2 * ROW - 6) },
        { isDimmed: () => true },
      );
    }
    const pods = mine.map(([key]) => key).join(', ') || t('none');
    canvas.describe(
      t('Pods on {name}: {pods}.', { name, pods }),
      ...chips.map(({ words }) => `${words[0]}.`),
    );
  });
}

/** Pods with the settings that their containers have now. */
function drawReaders(canvas, readers, room) {
  let { y } = room;
  for (const { key, reads, row } of readers) {
    drawPod(canvas, key, { ...room, y, height: ROW - 6 }, { key: `runs/pods/${key}` });
    y += ROW;
    for (const read of row.stopped ? [] : reads) {
      const setting = read.how === 'file' ? `${read.name}: ${read.value}` : `${read.name}=${read.value}`;
      const how = read.how === 'file' ? t('file') : t('env');
      const marked = read.old ? t('{setting} (old)', { setting }) : setting;
      const style = { size: 12, bold: true, color: read.old ? 'wait' : 'ink', width: room.width };
      canvas.label(
        `reads/${key}/${read.how}/${read.name}`,
        [room.x + 2, y + 6],
        [`${how} ${marked}`, marked],
        style,
      );
      canvas.describe(`${key}: ${how} ${marked}.`);
      y += LINE;
    }
  }
}
