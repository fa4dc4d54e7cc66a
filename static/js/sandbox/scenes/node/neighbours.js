/** The rest of the machine and of the cluster: memory, the other pods, and the other workers. */
import { ChevronRight } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { grid } from '../kit/boxes.js';
import { SOFT, TONED, widthOf } from '../kit/canvas.js';
import { drawPod, measureLongestName, podsOn } from '../kit/pods.js';
import { drawChip, drawHeading } from '../kit/shapes.js';
import { drawBlock, formatMemory, withTone } from './marks.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Subject } from './subject.js' */

/** @typedef {(canvas: Canvas, box: Box, subject: Subject) => void} DrawPart */

/** @type {DrawPart} */
export function drawMachineMemory(canvas, box, { memory, tone, topic, machine }) {
  const isRelevant = topic === 'memory' || canvas.isInCast(`machines/${machine}`);
  if (!memory || !isRelevant) return;
  const free = Math.max(memory.total - memory.system - memory.others - memory.pod, 0);
  const words = t('{free} of {total} free', { free: formatMemory(free), total: formatMemory(memory.total) });
  /** @param {number} size */
  const widthFor = (size) => Math.min(size / memory.total, 1) * box.width;
  const rest = widthFor(memory.system + memory.others);
  const bar = Math.min(box.height - 38, 24);
  drawHeading(canvas, 'memory/title', [box.x, box.y + 6], t('Memory of this node'));

  canvas.shape('memory', { ...box, y: box.y + 18, height: bar + 22 }, {}, () => [
    drawBlock(0, 0, box.width, bar, 'track'),
    withTone('plain', drawBlock(0, 0, rest, bar)),
    memory.pod > 0 &&
      withTone(tone, drawBlock(rest + 1, 0, Math.min(widthFor(memory.pod), box.width - rest), bar, 'level')),
    canvas.text(0, bar + 14, words, SOFT),
    memory.pod > 0 &&
      withTone(
        tone,
        canvas.text(box.width, bar + 14, t('pod {size}', { size: formatMemory(memory.pod) }), {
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
 * @type {DrawPart}
 */
export function drawOtherPods(canvas, box, { machine, key, host }) {
  const pods = podsOn(canvas.input.projection, machine);
  const keys = pods.map(([name]) => name);
  const others = keys.filter((name) => name !== key);
  if (!others.length) return;
  const podWidth = Math.max(
    measureLongestName(pods.filter(([name]) => name !== key).map(([, row]) => row)) + 48,
    132,
  );
  const columns = Math.max(Math.floor((box.width + 6) / podWidth), 1);
  const namedIndex = others.findIndex((name) => canvas.input.viewer.named?.includes(`pods/${name}`));
  const first = namedIndex >= 0 ? namedIndex : Math.max(keys.indexOf(key), 0);
  const shown = others.length > columns ? [...others.slice(first), ...others].slice(0, columns) : others;
  const counts = { shown: shown.length, count: others.length };
  const title = shown === others ? t('Other pods on this node') : t('Other pods: {shown} of {count}', counts);
  const words = key ? title : t('Pods on this node');
  canvas.shape('pods/title', { ...box, height: 12 }, { className: host.power ? '' : 'unpowered' }, () => [
    canvas.text(0, 6, words, { color: 'soft', bold: true }),
  ]);
  const height = box.height - 20;
  grid({ ...box, y: box.y + 20 }, shown.length, { columns, height, gap: 6 }).forEach((cell, index) => {
    drawPod(canvas, shown[index], cell, { act: `scene:node:pods/${shown[index]}` });
  });
  canvas.describe(`${t('Other pods on this node')}: ${others.length}.`);
}

/**
 * Buttons that open the other workers, or only the next one if there is no room for all.
 *
 * @type {DrawPart}
 */
export function drawOtherWorkers(canvas, box, { workers, machine, host }) {
  if (canvas.input.viewer.isRecording) return;
  const others = workers.filter((name) => name !== machine);
  const prefixWidth = widthOf(t('Switch to'), SOFT) + 26;
  const allFit = others.reduce((sum, name) => sum + widthOf(name, TONED) + 22, prefixWidth) <= box.width;
  const next = workers[(workers.indexOf(machine) + 1) % workers.length];
  let x = box.x + (allFit ? prefixWidth : 0);
  if (allFit && others.length)
    canvas.shape(
      'open',
      { ...box, width: prefixWidth - 8 },
      { className: host.power ? '' : 'unpowered' },
      () => [canvas.text(prefixWidth - 8, 11, t('Switch to'), { ...SOFT, anchor: 'end' })],
    );
  for (const name of allFit || !others.length ? others : [next]) {
    const options = {
      act: `scene:node:machines/${name}`,
      label: t('Open {name}', { name }),
      icon: allFit ? undefined : ChevronRight,
    };
    x += drawChip(canvas, `open/${name}`, [x, box.y], name, options).width + 6;
  }
}
