/** The Node scene: one node, with its programs and one of its pods in detail. */
import { Cpu } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { bottomOf, centreOf, clamp, curve, grid, port } from '../kit/boxes.js';
import { Canvas, SOFT, TONED, widthOf } from '../kit/canvas.js';
import { drawComponent, drawMachine, hidesMachines, showsNavigation } from '../kit/machines.js';
import { podsOn } from '../kit/pods.js';
import { discOf, drawArrow, drawProgram, IDLE_LINE, LOST_MESSAGE } from '../kit/shapes.js';
import { drawMachineMemory, drawOtherPods, drawOtherWorkers } from './neighbours.js';
import { drawOutside, isLate } from './outside.js';
import { barePanelHeight, drawOpenedPod, PANEL_HEIGHT, rowsHeight } from './pod.js';
import { describeActivity, USUAL_WORK } from './programs.js';
import { buildSubject, hasPod } from './subject.js';

/** @import { Box, Point } from '../kit/boxes.js' */
/** @import { Input } from '../kit/types.js' */
/** @import { Activity, Actor } from './programs.js' */
/** @import { Subject } from './subject.js' */
/** @typedef {ReturnType<typeof computeWideLayout | typeof computeNarrowLayout>} Layout */

const TILE_HEIGHT = 56; // px of height
const FOOTER_HEIGHT = 82; // px for the other pods, and for the memory
const GUTTER = 76; // px between the programs and the pod, for an arrow with its label
const WIDE_FROM = 720; // px

/**
 * The programs in a column beside the pod. Space for a caption is reserved below the pod.
 *
 * @param {Canvas} canvas
 * @param {Subject} subject
 */
function computeWideLayout({ area, isCompact, isMinimal }, subject) {
  const width = clamp(Math.round(area.width * 0.26), 200, 280);
  const x = area.x + 18;
  const top = area.y + TILE_HEIGHT + (isCompact ? 24 : 34);
  const y = top + (isCompact ? 40 : 46);
  const gap = isCompact ? 9 : 15;
  const footer = isMinimal ? 0 : isCompact ? 46 : FOOTER_HEIGHT;
  const minPodHeight = (isCompact ? 256 : 272) + rowsHeight(subject);
  const bottom = Math.max(Math.min(bottomOf(area), 860), y + minPodHeight + footer + 2 * gap);
  const footerY = bottom - footer - gap;
  const right = { x: x + width + GUTTER, width: area.width - width - GUTTER - 36 };
  const height = Math.max(footerY - y - (isCompact ? gap : 100), minPodHeight);
  const step = (height - rowsHeight(subject) - 64 - TILE_HEIGHT) / 2;
  /** @param {number} index */
  const program = (index) => ({ x, y: y + (index && 44) + step * index, width, height: TILE_HEIGHT });
  return {
    api: { x, y: area.y, width, height: TILE_HEIGHT },
    outside: {
      x: right.x,
      y: area.y,
      width: Math.min(right.width, isLate(subject) ? 600 : 320),
      height: TILE_HEIGHT,
    },
    host: { ...area, y: top, height: bottom - top },
    kubelet: program(0),
    runtime: { ...program(1), y: y + 22 + step },
    kernel: program(2),
    proxy: { x: x + 7, y: bottomOf(program(2)) + 18, width, height: 34 },
    pod: { ...right, y, height },
    memory: { x, y: footerY, width, height: footer },
    pods: { ...right, y: footerY, height: footer },
  };
}

/**
 * One column. The Lease or the registry is drawn only when it is relevant. A bare drawing ends with the pod,
 * unless it is about resources. Without a kubelet, it has the Lease in place of the API server.
 *
 * @param {Canvas} canvas
 * @param {Subject} subject
 */
function computeNarrowLayout({ area, isBare }, subject) {
  const hasOutside = isLate(subject) || subject.topic === 'pull';
  const hasFooter = !isBare || ['memory', 'cpu'].includes(subject.topic);
  const apiHeight = !isBare ? 36 : hasOutside && subject.topic === 'unattended' ? 0 : 26;
  const top = area.y + apiHeight + 22 + (hasOutside ? TILE_HEIGHT + 6 : 0);
  const column = { x: area.x + 8, width: area.width - 16 };
  const [kubelet, runtime] = grid({ ...column, y: top + 40 }, 2, { height: 46, gap: 18 });
  const panelHeight = isBare && hasPod(subject) ? barePanelHeight(subject) : PANEL_HEIGHT;
  const pod = { ...column, y: top + 94, height: 96 + panelHeight + rowsHeight(subject) };
  /** @type {(offset: number, height: number) => Box} */
  const belowPod = (offset, height) => ({
    ...column,
    y: bottomOf(pod) + offset,
    height: hasFooter ? height : 0,
  });
  const pods = belowPod(100 + FOOTER_HEIGHT, FOOTER_HEIGHT);
  return {
    api: { ...column, y: top - 22 - apiHeight, height: apiHeight },
    outside: hasOutside ? { ...area, height: TILE_HEIGHT } : null,
    host: { ...area, y: top, height: bottomOf(hasFooter ? pods : pod) + 8 - top },
    kubelet,
    runtime,
    kernel: belowPod(8, 36),
    proxy: belowPod(50, 34),
    pod,
    memory: belowPod(100, FOOTER_HEIGHT),
    pods,
  };
}

/** @param {Input} input */
export function draw(input) {
  const canvas = new Canvas(input);
  const subject = buildSubject(input);
  if (!subject.machine) return canvas.finish(0);
  const isWide = input.width >= WIDE_FROM;
  const layout = isWide ? computeWideLayout(canvas, subject) : computeNarrowLayout(canvas, subject);
  const activity = describeActivity(subject);
  drawMachine(canvas, subject.machine, layout.host, { note: isWide ? undefined : '' });
  const left = 40 + widthOf(subject.machine, { size: 15, bold: true });
  const header = {
    x: layout.host.x + left,
    y: layout.host.y + 10,
    width: layout.host.width - left - 130,
    height: 22,
  };
  if (showsNavigation(canvas)) drawOtherWorkers(canvas, header, subject);
  const programs = drawPrograms(canvas, layout, subject, activity);
  drawConnections(canvas, layout, subject, { isWide, kubeletBox: programs.kubelet });
  if (layout.outside) drawOutside(canvas, layout.outside, subject);
  if (hasPod(subject)) {
    const container = drawOpenedPod(canvas, layout.pod, subject);
    if (isWide && activity.actor)
      drawAction(canvas, programs[activity.actor.program], container, activity.actor);
  } else if (subject.hasRows && !podsOn(input.projection, subject.machine).length)
    canvas.label('empty', centreOf(layout.pod), t('No pod is on this node.'), {
      ...SOFT,
      size: 14,
      anchor: 'middle',
    });
  if (layout.memory.height) drawMachineMemory(canvas, layout.memory, subject);
  if (layout.pods.height) drawOtherPods(canvas, layout.pods, subject);
  return canvas.finish(bottomOf(layout.host));
}

/**
 * Returns the boxes of those that can act on a container.
 *
 * @type {(canvas: Canvas, layout: Layout, subject: Subject, activity: Activity) => Record<Actor['program'], Box>}
 */
function drawPrograms(canvas, layout, subject, activity) {
  const { machine: name, server, servers, host, container, hasKubelet, hasRuntime } = subject;
  const actor = activity.actor?.program;
  /** @param {Actor['program']} program */
  const hasNews = (program) => actor === program || activity[program] !== USUAL_WORK[program];
  if (server && layout.api.height) {
    const aliases = servers.map((address) => `components/${address}`);
    drawComponent(canvas, server, layout.api, {
      detail: activity.api,
      aliases,
      active: hasPod(subject) && !subject.isReady,
    });
  }
  const isBackingOff = Boolean(container?.retry) && !subject.isManual;
  const kubelet = drawComponent(canvas, `${name}/kubelet`, layout.kubelet, {
    detail: subject.isManual ? t('you decide for it') : activity.kubelet,
    detailColor: isBackingOff ? 'wait' : 'soft',
    active: hasNews('kubelet'),
  });
  const runtime = drawComponent(canvas, `${name}/runtime`, layout.runtime, {
    detail: activity.runtime,
    active: hasNews('runtime'),
  });
  let { kernel } = layout;
  if (kernel.height)
    kernel = drawProgram(canvas, `kernel/${name}`, layout.kernel, {
      icon: Cpu,
      title: t('Linux kernel'),
      detail: host.power ? activity.kernel : t('stopped'),
      tone: actor === 'kernel' ? activity.actor?.tone : 'plain',
      state: host.power ? 'runs' : 'stopped',
      className: host.power ? '' : 'unpowered',
      pale: !hasNews('kernel') && !canvas.isInCast(`components/${name}/kernel`),
      aliases: [`components/${name}/kernel`],
    });
  if (layout.proxy.height) drawComponent(canvas, `${name}/kube-proxy`, layout.proxy);
  canvas.describe(
    `API server: ${activity.api[0]}.`,
    `kubelet: ${hasKubelet ? activity.kubelet[0] : t('does not work')}.`,
    `containerd: ${hasRuntime ? activity.runtime[0] : t('does not work')}.`,
    host.power && `${t('Linux kernel')}: ${activity.kernel[0]}.`,
  );
  return { kubelet, runtime, kernel };
}

/**
 * The arrows from the kubelet to the API server and the runtime, and the paths of their messages.
 *
 * @type {(canvas: Canvas, layout: Layout, subject: Subject,
 *   options: {isWide: boolean, kubeletBox: Box}) => void}
 */
function drawConnections(canvas, layout, subject, { isWide, kubeletBox }) {
  const { host } = layout;
  const [api, kubelet, runtime, kernel] = [layout.api, layout.kubelet, layout.runtime, layout.kernel].map(
    discOf,
  );
  const name = subject.machine;
  /** @type {(key: string, points: Point[], tone: string, works: boolean, words: string) => void} */
  const drawLink = (key, points, tone, isWorking, words) => {
    const [[x, y], [toX, toY]] = points;
    const middle = [(x + toX) / 2, (y + toY) / 2];
    if (hidesMachines(canvas.input.projection)) return drawArrow(canvas, key, points, IDLE_LINE);
    if (isWorking) drawArrow(canvas, key, points, { tone });
    else drawArrow(canvas, key, [points[0], middle], LOST_MESSAGE);
    if (words)
      canvas.label(`${key}/label`, [x + 16, middle[1]], words, { ...TONED, tone: isWorking ? tone : 'fail' });
  };
  const [x] = centreOf(kubelet);
  const reportPath = [
    [x, host.y],
    [x, bottomOf(api)],
  ];
  drawLink(
    'reports',
    reportPath,
    'kubelet',
    subject.isHeard,
    subject.isHeard ? t('reports') : t('no reports'),
  );
  const cri = isWide
    ? [port(kubelet, 'bottom').point, port(runtime, 'top').point]
    : [port(kubeletBox, 'right').point, port(runtime, 'left').point];
  const namesInterface =
    isWide && canvas.isInCast(`components/${name}/kubelet`, `components/${name}/runtime`);
  if (subject.host.power)
    drawLink('cri', cri, 'kubelet', subject.hasKubelet && subject.hasRuntime, namesInterface ? 'CRI' : '');
  if (isWide && subject.host.power)
    drawArrow(canvas, 'system calls', [port(runtime, 'bottom').point, port(kernel, 'top').point], {
      tone: subject.hasRuntime ? 'runtime' : undefined,
    });
  for (const server of subject.servers)
    canvas.route(`${name}/kubelet`, server, [[x, kubelet.y], reportPath[1]]);
  canvas.route(`${name}/kubelet`, `${name}/runtime`, cri);
}

/**
 * An arrow from the program that acts to the container.
 *
 * @type {(canvas: Canvas, from: Box, container: Box, actor: Actor) => void}
 */
function drawAction(canvas, from, container, { word, tone }) {
  const start = port(from, 'right');
  const y = clamp(start.point[1], container.y + 24, bottomOf(container) - 24);
  drawArrow(canvas, 'action', curve(start, { point: [container.x, y], direction: [-1, 0] }), { tone });
  const place = [container.x - 14 - GUTTER / 2, Math.min(start.point[1], y) - 12];
  canvas.label('action/label', place, word, { ...TONED, tone, anchor: 'middle' });
}
