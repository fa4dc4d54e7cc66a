/** The rest of the machine and of the cluster: memory, the other pods, and the other workers. */
import { ChevronRight } from 'lucide';
import { t } from '../../i18n.js';
import { widthOf } from '../kit/canvas.js';
import { grid } from '../kit/boxes.js';
import { drawPod, longestName, podsOn } from '../kit/pods.js';
import { drawChip, drawHeading } from '../kit/shapes.js';
import { block, mebibytes, SOFT, TONED, toned } from './marks.js';

/** @typedef {(canvas: import('../kit/canvas.js').Canvas, box: import('../kit/boxes.js').Box, subject: import('./subject.js').Subject) => void} Part */

/** @type {Part} */
export function machineMemory(canvas, box, { memory, tone }) {
  if (!memory) return;
  const free = Math.max(memory.total - memory.system - memory.others - memory.pod, 0);
  const words = t('{free} of {total} free', { free: mebibytes(free), total: mebibytes(memory.total) });
  const widthFor = (size) => Math.min(size / memory.total, 1) * box.width;
  const rest = widthFor(memory.system + memory.others);
  drawHeading(canvas, 'memory/title', [box.x, box.y + 6], t('Memory of this node'));
  canvas.shape('memory', { ...box, y: box.y + 20, height: 46 }, {}, () => [
    block(0, 0, box.width, 24, 'track'),
    toned('plain', block(0, 0, rest, 24)),
    memory.pod > 0 &&
      toned(tone, block(rest + 1, 0, Math.min(widthFor(memory.pod), box.width - rest), 24, 'level')),
    canvas.text(0, 38, words, SOFT),
    memory.pod > 0 &&
      toned(
        tone,
        canvas.text(box.width, 38, t('pod {size}', { size: mebibytes(memory.pod) }), {
          ...TONED,
          anchor: 'end',
        }),
      ),
  ]);
  canvas.describe(`${t('Memory of this node')}: ${words}.`);
}

/**
 * One row of the other pods. If there are more, it shows those after the current one, so that all can be
 * reached.
 *
 * @type {Part}
 */
export function otherPods(canvas, box, { machine, key, host }) {
  const pods = podsOn(canvas.input.projection, machine);
  const all = pods.map(([name]) => name);
  const others = all.filter((name) => name !== key);
  if (!others.length) return;
  const least = Math.max(longestName(pods.filter(([name]) => name !== key)) + 40, 112);
  const columns = Math.max(Math.floor((box.width + 6) / least), 1);
  const named = others.findIndex((name) => canvas.input.viewer.named?.includes(`pods/${name}`));
  const place = named >= 0 ? named : Math.max(all.indexOf(key), 0);
  const shown = others.length > columns ? [...others.slice(place), ...others].slice(0, columns) : others;
  const counts = { shown: shown.length, count: others.length };
  const title = shown === others ? t('Other pods on this node') : t('Other pods: {shown} of {count}', counts);
  const words = (key ? title : t('Pods on this node')).toLocaleUpperCase();
  canvas.shape('pods/title', { ...box, height: 12 }, { className: host.power ? '' : 'unpowered' }, () => [
    canvas.text(0, 6, words, { ...SOFT, bold: true }),
  ]);
  grid({ ...box, y: box.y + 20 }, shown.length, { columns, height: 62, gap: 6 }).forEach((cell, index) => {
    drawPod(canvas, shown[index], cell, { act: `scene:node:pods/${shown[index]}` });
  });
  canvas.describe(`${t('Other pods on this node')}: ${others.length}.`);
}

/**
 * Buttons that open the other workers, or only the next one if there is no room for all.
 *
 * @type {Part}
 */
export function otherWorkers(canvas, box, { workers, machine, host }) {
  if (canvas.input.viewer.isRecording) return;
  const others = workers.filter((name) => name !== machine);
  const lead = widthOf(t('Switch to'), SOFT) + 26;
  const fit = others.reduce((sum, name) => sum + widthOf(name, TONED) + 22, lead) <= box.width;
  const next = workers[(workers.indexOf(machine) + 1) % workers.length];
  let x = box.x + (fit ? lead : 0);
  if (fit && others.length)
    canvas.shape('open', { ...box, width: lead - 8 }, { className: host.power ? '' : 'unpowered' }, () => [
      canvas.text(lead - 8, 11, t('Switch to'), { ...SOFT, anchor: 'end' }),
    ]);
  for (const name of fit || !others.length ? others : [next]) {
    const options = {
      act: `scene:node:machines/${name}`,
      label: t('Open {name}', { name }),
      icon: !fit && ChevronRight,
    };
    x += drawChip(canvas, `open/${name}`, [x, box.y], name, options).width + 6;
  }
}
