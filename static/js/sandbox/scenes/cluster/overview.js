/**
 * A small cluster for beginners, with the focus "overview". It has the layout of the Cluster scene, says what
 * each component is for, and draws only the workers and components that a tour has introduced.
 */
import { Box as Cube, CircleOff, Clock, LoaderCircle, Route, Server, Users, ZapOff } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { classes } from '../../../shared/tag.js';
import { rowOf } from '../../projection/projection.js';
import { bottomOf, centreOf, clamp, curve, grid, port, rightOf } from '../kit/boxes.js';
import { Canvas } from '../kit/canvas.js';
import { COMPONENTS, icon } from '../kit/icons.js';
import { drawComponent, machineRow, machinesOf } from '../kit/machines.js';
import { podsOn } from '../kit/pods.js';
import { drawArrow, drawCard, drawTile } from '../kit/shapes.js';
import { drawKubectl } from './steps.js';

/** @import { PodRow } from '../../../shared/protocol.js' */
/** @import { Box, Point } from '../kit/boxes.js' */
/** @import { Drawing, Input } from '../kit/types.js' */

/** @typedef {ReturnType<typeof computeSizes>} Sizes */

const WEB_WORKLOAD = 'shop/web';
const WIDTH_MAX = 1000; // px
const ZOOM_MAX = 1.55;
const WORKER_PROGRAMS = ['kubelet', 'runtime', 'kube-proxy'];
/** @type {Record<string, string>} */
const JOBS = {
  'controller-manager': t('creates missing pods'),
  scheduler: t('chooses a worker'),
  'api-server': t('controls access to etcd'),
  kubelet: t('keeps its pods running'),
  runtime: t('runtime: starts containers'),
  'kube-proxy': t('writes the network rules'),
};

/** @type {(canvas: Canvas, name: string) => boolean} */
const isIntroduced = (canvas, name) => canvas.input.viewer.introduced?.includes(name) ?? true;

/**
 * In px. They grow with the height of the stage.
 *
 * @param {Canvas} canvas
 */
function computeSizes({ input, isPhone, isMinimal, isBare }) {
  const fraction = isPhone ? 0 : clamp((input.height - 510) / 250, 0, 1);
  /** @type {(min: number, max: number) => number} */
  const interpolate = (min, max) => Math.round(min + fraction * (max - min));
  return {
    pad: isPhone ? 5 : 12,
    gap: isPhone ? 6 : 18,
    header: interpolate(isBare ? 24 : 28, 42),
    tile: interpolate(isPhone ? 30 : 44, 58),
    link: interpolate(26, 52),
    lane: interpolate(isBare ? 34 : 38, 72),
    row: interpolate(isPhone || isMinimal ? 27 : 50, 56),
    pod: interpolate(40, 62),
    requests: interpolate(isBare ? 16 : 26, 64),
    visitors: interpolate(44, 56),
  };
}

/**
 * @param {Input} input
 * @returns {Drawing & {zoom: number}} A single machine is enlarged.
 */
export function drawOverview(input) {
  const canvas = new Canvas(input);
  const { area } = canvas;
  const sizes = computeSizes(canvas);
  const workers = machinesOf(input.projection, 'worker');
  const names = workers.filter((name) => isIntroduced(canvas, name));
  const programs = WORKER_PROGRAMS.filter((program) => isIntroduced(canvas, program));
  /** @param {number} width */
  const centreHorizontally = (width) => ({ x: area.x + (area.width - width) / 2, width });
  const width = Math.min(area.width, WIDTH_MAX);
  const planeHeight = sizes.header + 2 * sizes.tile + sizes.link + sizes.pad + 4;
  const above = isIntroduced(canvas, 'etcd') ? planeHeight + sizes.lane : 0;
  const height = sizes.header + programs.length * sizes.row + sizes.pod + sizes.pad + 2;
  const y = area.y + Math.max(area.height - above - height - sizes.requests - sizes.visitors, 0) * 0.45;

  const api = above
    ? drawPlane(canvas, { ...centreHorizontally(width), y, height: planeHeight }, sizes)
    : null;
  const row = { ...centreHorizontally(names.length > 1 ? width : 300), y: y + above };
  grid(row, names.length, { height, gap: sizes.gap }).forEach((box, index) => {
    drawWorker(canvas, names[index], box, programs, sizes);
    if (!api) return;
    const along = (index + 0.5) / names.length;
    const path = curve(port(box, 'top', 1 - along), port(api, 'bottom', along));
    if (machineRow(input.projection, names[index]).power) drawLink(canvas, 'kubelet', path, names[index]);
  });
  const visitorsRow = {
    ...centreHorizontally(width),
    y: row.y + height + sizes.requests,
    height: sizes.visitors,
  };
  drawVisitors(canvas, visitorsRow);
  const zoom = Math.min(area.width / row.width, area.height / (bottomOf(visitorsRow) - y), ZOOM_MAX);
  return { ...canvas.finish(bottomOf(visitorsRow)), zoom: Math.max(zoom, 1) };
}

/**
 * An arrow from a caller. After a command of kubectl, it has the number of its step.
 *
 * @type {(canvas: Canvas, key: string, path: Point[], machine?: string) => void}
 */
function drawLink(canvas, key, path, machine = '') {
  const steps = canvas.input.tables?.steps ?? {};
  // The step names only one kubelet. Also number those whose pods have changed since the command.
  const pods = machine ? podsOn(canvas.input.projection, machine) : [];
  const hasActed =
    steps[key]?.address.startsWith(machine) || pods.some(([, row]) => row.change > steps.kubectl?.change);
  const number = steps.kubectl && hasActed ? (steps[key]?.number ?? 0) : 0;
  const tone = key === 'kubectl' ? 'you' : canvas.input.viewer.blanks?.includes(key) ? undefined : key;
  drawArrow(canvas, `link/${key}/${path[0]}`, path, { tone, number, numberAt: 0.42 });
}

/**
 * Returns the box of the API server, if it is drawn.
 *
 * @param {Canvas} canvas
 * @param {Box} box
 * @param {Sizes} sizes
 */
function drawPlane(canvas, box, sizes) {
  const { projection } = canvas.input;
  const [name] = machinesOf(projection, 'control-plane');
  drawPlainMachine(canvas, name, t('Control plane'), box, sizes);
  const room = { x: box.x + sizes.pad, y: box.y + sizes.header, width: box.width - 2 * sizes.pad };
  const [manager, etcd, scheduler] = grid(room, 3, { height: sizes.tile, gap: sizes.gap + 2 * sizes.pad });
  const api = { ...etcd, y: bottomOf(etcd) + sizes.link };
  const boxes = { 'controller-manager': manager, etcd, scheduler, 'api-server': api };
  for (const [program, place] of Object.entries(boxes))
    if (isIntroduced(canvas, program)) drawComponentOrBlank(canvas, name, program, place);
  if (!isIntroduced(canvas, 'api-server')) return null;

  const kubectlBox = {
    x: box.x + (canvas.isPhone ? 0 : 40),
    y: bottomOf(box) + sizes.lane / 2 - 15,
    width: 88,
    height: 30,
  };
  drawKubectl(canvas, kubectlBox);
  drawLink(canvas, 'kubectl', curve(port(kubectlBox, 'top'), port(api, 'left')));
  drawLink(canvas, 'etcd', [port(api, 'top').point, port(etcd, 'bottom').point]);
  if (isIntroduced(canvas, 'controller-manager'))
    drawLink(canvas, 'controller-manager', curve(port(manager, 'bottom', 0.8), port(api, 'top', 0.15)));
  if (isIntroduced(canvas, 'scheduler'))
    drawLink(canvas, 'scheduler', curve(port(scheduler, 'bottom', 0.2), port(api, 'top', 0.85)));
  canvas.birthplace = [manager.x, manager.y];
  drawPods(canvas, '', { ...scheduler, y: api.y - 3, height: sizes.pod });
  return api;
}

/** @type {(canvas: Canvas, name: string, title: string, box: Box, sizes: Sizes) => void} */
function drawPlainMachine(canvas, name, title, box, { header, pad }) {
  const { power } = machineRow(canvas.input.projection, name);
  const className = classes('host', !power && 'lost unpowered');
  const options = { className, aliases: [`machines/${name}`], motion: 'pod', radius: 14 };
  drawCard(canvas, `machines/${name}`, box, { ...options, layer: 'back' }, () => [
    icon(power ? Server : ZapOff, pad + 3, header / 2 - 8),
    canvas.text(pad + 26, header / 2, title, { size: canvas.isPhone ? 13 : 15, bold: true }),
    !power &&
      box.width > 200 &&
      canvas.text(box.width - pad - 3, header / 2, t('no power'), {
        bold: true,
        color: 'fail',
        anchor: 'end',
      }),
  ]);
  canvas.describe(power ? `${title}:` : t('{name} has no power.', { name: title }));
}

/** @type {(canvas: Canvas, machine: string, program: string, box: Box) => void} */
function drawComponentOrBlank(canvas, machine, program, box) {
  const { projection, viewer } = canvas.input;
  const address = `${machine}/${program}`;
  if (viewer.blanks?.includes(program)) {
    drawCard(canvas, `blank/${address}`, box, { className: 'dashed', tone: 'plain', radius: 10 }, () => [
      canvas.text(box.width / 2, box.height / 2, '?', {
        size: 16,
        bold: true,
        color: 'soft',
        anchor: 'middle',
      }),
    ]);
    return;
  }
  const count = rowOf(projection, 'workloads', WEB_WORKLOAD)?.desired ?? 0;
  const job = JOBS[program] ?? t('stores: {count} × web wanted', { count });
  drawComponent(canvas, address, box, { detail: [job, ''], motion: 'pod', aliases: [] }); // no crown
  if (rowOf(projection, 'components', address)?.running)
    canvas.describe(`${COMPONENTS[program].name}, ${job}.`);
}

/** @type {(canvas: Canvas, name: string, box: Box, programs: string[], sizes: Sizes) => void} */
function drawWorker(canvas, name, box, programs, sizes) {
  drawPlainMachine(canvas, name, name, box, sizes);
  const room = { x: box.x + sizes.pad, width: box.width - 2 * sizes.pad };
  /** @param {number} index */
  const rowAt = (index) => box.y + sizes.header + index * sizes.row;
  programs.forEach((program, index) =>
    drawComponentOrBlank(canvas, name, program, { ...room, y: rowAt(index), height: sizes.row * 0.89 }),
  );
  drawPods(canvas, name, { ...room, y: rowAt(programs.length) + 2, height: sizes.pod });
}

/**
 * What really happens to a pod, in everyday words.
 *
 * @param {PodRow} pod
 */
function choosePodStyle(pod) {
  if (!pod.node)
    return { words: t('in etcd, no worker'), shortWords: t('no worker'), shape: Clock, tone: 'wait' };
  if (pod.stopped) return { words: t('stopped'), shape: CircleOff, tone: 'fail' };
  if (pod.phase === 'Pending') return { words: t('not started'), shape: LoaderCircle, tone: 'wait' };
  return { words: t('running'), shape: Cube, tone: 'app1' };
}

/**
 * Until the kubelet is introduced, a pod is only a container.
 *
 * @type {(canvas: Canvas, node: string, room: Box) => void}
 */
function drawPods(canvas, node, room) {
  const { projection } = canvas.input;
  const pods = podsOn(projection, node).filter(([key]) => key.startsWith(`${WEB_WORKLOAD}-`));
  const isPod = isIntroduced(canvas, 'kubelet');
  const isUnpowered = rowOf(projection, 'machines', node)?.power === false;
  grid(room, pods.length, { height: room.height, gap: 4 }).forEach((box, index) => {
    const [key, pod] = pods[index];
    const { words, shortWords = words, shape, tone } = choosePodStyle(pod);
    const title = isPod ? t('pod {app}', pod) : t('container {app}', pod);
    const options = {
      tone,
      radius: 10,
      motion: 'pod',
      aliases: [`pods/${key}`],
      className: classes(shape === Cube ? 'outlined' : 'tinted dashed', isUnpowered && 'unpowered'),
      attributes: { from: node ? null : canvas.birthplace },
    };
    const [left, size] = box.width >= 150 ? [46, 22] : box.width >= 100 ? [27, 15] : [8, 0];
    const [middle, width] = [box.height / 2, box.width - left - 4];
    const details = isPod && pod.ip ? [`${words}, ${pod.ip}`, pod.ip] : [words, shortWords];
    drawCard(canvas, `pods/${key}`, box, options, () => [
      size > 0 && icon(shape, (left - size) / 2, middle - size / 2, size),
      canvas.text(left, middle - 9, [title, pod.app], { size: 14, bold: true, width }),
      canvas.text(left, middle + 9, [...details, ''], { size: 12, color: 'tone', width }),
    ]);
    canvas.describe(`${title}: ${details[0]}.`);
  });
}

/**
 * The visitors, with an arrow to each pod that their requests of the last seconds were sent to.
 *
 * @type {(canvas: Canvas, row: Box) => void}
 */
function drawVisitors(canvas, row) {
  const { projection } = canvas.input;
  const success = rowOf(projection, 'metrics', 'shop')?.success ?? 100;
  const hasService = isIntroduced(canvas, 'kube-proxy');
  const width = hasService ? Math.min(row.width * 0.3, 220) : 220;
  const middle = { ...row, x: centreOf(row)[0] - width / 2, width };
  const box = hasService ? { ...middle, x: Math.max(middle.x - width - 70, row.x) } : middle;
  const tone = success === 100 ? 'ok' : 'fail';
  const percent = 100 - success;
  const detail = percent
    ? [t('{percent} % get an error', { percent }), t('{percent} % fail', { percent })]
    : [t('all get an answer'), t('no errors')];
  drawTile(canvas, 'visitors', box, {
    icon: Users,
    title: t('Visitors'),
    detail,
    detailColor: tone,
    tone,
    motion: 'pod',
  });
  canvas.describe(`${t('Visitors')}: ${detail[0]}.`);
  if (hasService) {
    const words = [t('one fixed address'), t('1 address')];
    drawTile(canvas, 'service', middle, { icon: Route, title: 'Service', detail: words, tone: 'plain' });
    drawArrow(canvas, 'to-service', [[rightOf(box), centreOf(box)[1]], port(middle, 'left').point], {
      tone: 'plain',
    });
  }
  for (const [key, { failed }] of Object.entries(rowOf(projection, 'traffic', 'users>web')?.per_pod ?? {})) {
    const target = canvas.places[`pods/${key}`];
    if (!target) continue;
    const path = curve(port(middle, 'top'), port({ ...target, y: target.y + (failed ? 8 : 0) }, 'bottom'));
    const end = failed ? 'cross' : 'head';
    drawArrow(canvas, `requests/${path.at(-1)}`, path, { tone: failed ? 'fail' : 'ok', end, flows: true });
  }
}
