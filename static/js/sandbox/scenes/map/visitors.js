/** The visitors: a window with the page that the last one got, and the stream of their requests. */
import { Book, Coffee, Frown, Scale, Shirt } from 'lucide';
import { inSeconds } from '../../../shared/format.js';
import { t } from '../../../shared/i18n.js';
import { classes, tag } from '../../../shared/tag.js';
import { findOwnService, rowOf, rowsOf } from '../../projection/projection.js';
import { bottomOf, centreOf, pathOf, port, rightOf } from '../kit/boxes.js';
import { icon } from '../kit/icons.js';
import { hidesMachines, machineRow } from '../kit/machines.js';
import { drawArrow, drawCard, drawMarker } from '../kit/shapes.js';
import { measureFooter, OPEN_FOOTER_FROM } from './machines.js';
import { isIntroduced } from './model.js';
import { VISITORS_SHOWN } from './traffic.js';

/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box, Point } from '../kit/boxes.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */
/** @import { Layout } from './layout.js' */
/** @import { Worker } from './machines.js' */
/** @import { Traffic } from './traffic.js' */

const DOT_SPACING = 30; // px; css/scenes/map.css has the length of twenty
const SLOW_LATENCY = 100e3; // microseconds; the usual latency is 12 ms
const RULES_SHOWN = 6;
const GOODS = [Shirt, Coffee, Book];

/**
 * @param {Canvas} canvas
 * @param {Layout} layout
 * @param {Worker[]} workers
 * @param {Traffic} traffic
 */
export function drawVisitors(canvas, layout, workers, traffic) {
  drawWindow(canvas, layout.browser, traffic);
  drawFigure(canvas, layout, traffic);
  if (!traffic.count && !traffic.isJustRepaired) return;
  const { projection, viewer } = canvas.input;
  const pipes = Object.fromEntries(workers.map(({ name, box }) => [name, tracePipe(layout, box)]));
  const d = Object.values(pipes).map(pathOf).join('');
  canvas.layers.lines.push(
    tag('path', { key: 'pipes', class: classes('pipes', layout.isNarrow && 'thin'), d }),
  );

  /** @param {Iterable<string>} pods */
  const findHosts = (pods) => {
    const nodes = [...pods].map((key) => rowOf(projection, 'pods', key)?.node);
    const keys = new Set(pods);
    return workers
      .filter(({ name, cells }) => nodes.includes(name) || Object.keys(cells).some((key) => keys.has(key)))
      .map(({ name }) => name);
  };
  const failingHosts = [...new Set([...findHosts(traffic.failing), ...traffic.failedOn])].filter(
    (name) => name in pipes,
  );
  const proxy = viewer.cast && workers.find(({ name }) => canvas.isInCast(`components/${name}/kube-proxy`));
  const hasHop = isIntroduced(canvas.input, 'kube-proxy') && (Boolean(proxy) || traffic.failsAtEntry);
  const reachable = workers.map(({ name }) => name).filter((name) => isReachable(projection, name));
  // With the first hop, requests are shown where they enter: at any worker.
  const servingHosts = (proxy ? reachable : findHosts(traffic.served)).filter((name) =>
    reachable.includes(name),
  );
  drawDots(canvas, pipes, traffic, { servingHosts, failingHosts });
  for (const name of failingHosts) {
    const { cells, box } = workers.filter((worker) => worker.name === name)[0];
    const isMarkedAtPod = Object.keys(cells).some((key) => traffic.failing.has(key));
    if (!isMarkedAtPod || traffic.failedOn.includes(name))
      drawMarker(
        canvas,
        `failed/${name}`,
        [centreOf(box)[0], bottomOf(box) + (box.width < OPEN_FOOTER_FROM ? 9 : 3)],
        null,
        'fail',
      );
  }
  const entry = [centreOf(layout.browser)[0], layout.streamY];
  if (traffic.errors && !failingHosts.length) drawMarker(canvas, 'failed', entry, null, 'fail');
  else if (hasHop && !layout.isNarrow) drawBalancer(canvas, entry);
  if (proxy) drawRules(canvas, proxy, workers);
}

/** @type {(projection: Projection, name: string) => boolean} */
const isReachable = (projection, name) =>
  machineRow(projection, name).power && machineRow(projection, name).cable;

/**
 * The way from the window to a machine, with round corners.
 *
 * @type {(layout: Layout, machine: Box) => Point[]}
 */
function tracePipe({ browser, streamY, isNarrow }, machine) {
  const [x] = centreOf(machine);
  const [startX] = centreOf(browser);
  const startY = isNarrow ? browser.y : bottomOf(browser);
  const end = bottomOf(machine) - (machine.width >= OPEN_FOOTER_FROM ? measureFooter(machine) - 6 : -5);
  const across = Math.sign(x - startX) * Math.min(6, Math.abs(x - startX) / 2);
  return [
    [startX, startY],
    [startX, streamY + (isNarrow ? 6 : -6)],
    [startX + across, streamY],
    [x - across, streamY],
    [x, streamY - 6],
    [x, end],
  ];
}

/**
 * The dots repeat the last visitors: as many are red as got an error.
 *
 * @type {(canvas: Canvas, pipes: Record<string, Point[]>, traffic: Traffic,
 *   hosts: {servingHosts: string[], failingHosts: string[]}) => void}
 */
function drawDots(canvas, pipes, { count, errors }, { servingHosts, failingHosts }) {
  const { isMoving, isRecording } = canvas.input.viewer;
  const spacing = VISITORS_SHOWN * DOT_SPACING;
  const redCount = errors && Math.round((errors * VISITORS_SHOWN) / count);
  for (let index = 0; index < VISITORS_SHOWN; index += 1) {
    // Multiplying by 7 spreads the red dots, and each further one leaves the others as they are.
    const isRed = (index * 7) % VISITORS_SHOWN < redCount;
    const hosts = isRed ? failingHosts : servingHosts;
    // A request whose way is not known ends where it enters the stream.
    const points = pipes[hosts[index % hosts.length]] ?? Object.values(pipes)[0]?.slice(0, 3);
    if (!points) return;
    const [tone, offset] = [isRed ? 'fail' : 'ok', index * DOT_SPACING + DOT_SPACING / 3];
    const className = classes('visit', `tone-${tone}`, canvas.isPhone && 'thin');
    if (isMoving && !isRecording) {
      canvas.flows.push({ points, tone, spacing, offset, className });
      continue;
    }
    const style = { '--offset': `${-offset}px` };
    const attributes = { key: `visit/${index}`, class: classes(className, isMoving && 'moving'), style };
    canvas.layers.lines.push(tag('path', { ...attributes, d: pathOf(points) }));
  }
}

/** @type {(canvas: Canvas, box: Box, traffic: Traffic) => void} */
function drawWindow(canvas, box, { count, isLastServed, isJustRepaired }) {
  const { width, height } = box;
  const bar = height < 50 ? 9 : 20;
  const page = { y: bar + (height - bar) * 0.16, height: (height - bar) * 0.68 };
  const tileWidth = width * 0.26;
  const iconSize = Math.min(tileWidth * 0.6, page.height * 0.7);
  const faceSize = Math.min(page.height * 1.1, 52);
  const options = {
    tone: isLastServed ? 'ok' : 'fail',
    className: classes('window', !count && !isJustRepaired && 'dashed'),
    aliases: ['visitors'],
    radius: height < 50 ? 6 : 10,
  };
  drawCard(canvas, 'visitors', box, options, () => [
    tag('path', { key: 'bar', class: 'bar', d: `M1 ${bar}H${width - 1}` }),
    [1, 2, 3].map((index) => tag('circle', { cx: bar * (0.2 + index * 0.45), cy: bar / 2, r: bar / 8 })),
    count > 0 &&
      isLastServed &&
      GOODS.map((shape, index) => {
        const x = width * (0.07 + index * 0.3);
        return [
          tag('rect', { key: `tile ${index}`, class: 'tile', x, width: tileWidth, ...page, rx: bar / 4 }),
          icon(shape, x + (tileWidth - iconSize) / 2, page.y + (page.height - iconSize) / 2, iconSize),
        ];
      }),
    !isLastServed && icon(Frown, (width - faceSize) / 2, (height + bar - faceSize) / 2, faceSize),
  ]);
}

/**
 * The two lines of the figure.
 *
 * @type {(projection: Projection, traffic: Traffic) => {lines: string[], tone: string}}
 */
function describeVisitors(projection, { count, errors, isJustRepaired }) {
  const { latency = 0 } = rowOf(projection, 'metrics', 'shop') ?? {};
  if (isJustRepaired) return { lines: [t('Visitors reach'), t('living pods again')], tone: 'ok' };
  if (!count) return { lines: ['', projection.number ? t('No visitors') : ''], tone: 'plain' };
  if (errors === 1 && count === 1) return { lines: [t('The last visitor'), t('got an error')], tone: 'fail' };
  if (errors === count) return { lines: [t('All visitors'), t('get an error')], tone: 'fail' };
  if (errors)
    return { lines: [t('{errors} of the last {count}', { errors, count }), t('got an error')], tone: 'fail' };
  if (latency && latency >= SLOW_LATENCY)
    return { lines: [t('Visitors wait'), t('up to {time}', { time: inSeconds(latency) })], tone: 'wait' };
  return { lines: [t('All visitors'), t('get their page')], tone: 'ok' };
}

/** @type {(canvas: Canvas, layout: Layout, traffic: Traffic) => void} */
function drawFigure(canvas, { browser, isNarrow }, traffic) {
  const { projection } = canvas.input;
  const { lines, tone } = describeVisitors(projection, traffic);
  const sentence = lines.join(' ').trim();
  /** @type {TextStyle} */
  const style = { size: browser.width < 130 && !isNarrow ? 13 : 15, bold: true, color: 'tone' };
  const box = isNarrow
    ? { ...browser, x: rightOf(browser) + 10, width: 0 }
    : { x: centreOf(browser)[0], y: browser.y - 42, width: 0, height: 38 };
  const attributes = { 'data-visitors': sentence };
  canvas.shape('figure', box, { tone, className: 'label', attributes }, () =>
    isNarrow
      ? canvas.text(0, box.height / 2, sentence, style)
      : canvas.lines(0, 9, lines, { ...style, anchor: 'middle' }),
  );
  const service = findOwnService(projection)?.split('/')[1];
  canvas.describe(sentence && `${sentence}.`, service && t('They call the Service {service}.', { service }));
}

/** @type {(canvas: Canvas, centre: Point) => void} */
function drawBalancer(canvas, [x, y]) {
  const box = { x: x - 12, y: y - 12, width: 24, height: 24 };
  canvas.shape('entry', box, { tone: 'plain', className: 'disc is-runs', radius: 12 }, () => [
    tag(
      'title',
      null,
      t('A load balancer sends each visitor to any worker. The rules there choose the pod.'),
    ),
    tag('circle', { class: 'face', cx: 12, cy: 12, r: 12 }),
    icon(Scale, 5, 5, 14),
  ]);
  canvas.label('entry-name', [x + 12, y - 19], t('load balancer'), { size: 11, color: 'soft' });
}

/**
 * The second hop, for one worker: from where requests enter it to each pod that its rules name.
 *
 * @type {(canvas: Canvas, worker: Worker, workers: Worker[]) => void}
 */
function drawRules(canvas, { name, box }, workers) {
  const { projection } = canvas.input;
  if (hidesMachines(projection) || !isReachable(projection, name)) return;
  const addresses = rowOf(projection, 'proxies', name)?.rules[findOwnService(projection) ?? 'shop/web'] ?? [];
  const [x] = centreOf(box);
  const isOpen = box.width >= OPEN_FOOTER_FROM; // or else the lines would cross the names
  const top = bottomOf(box) - (isOpen ? measureFooter(box) - 6 : 1);
  const below = bottomOf(box) + 9;
  const targets = workers
    .flatMap((worker) => Object.entries(worker.cells).map(([key, cell]) => ({ key, cell, host: worker.box })))
    .filter(({ key }) => addresses.includes(rowOf(projection, 'pods', key)?.ip ?? ''));
  for (const { key, cell, host } of targets.slice(0, RULES_SHOWN)) {
    const [hostX] = centreOf(host);
    const detour = [
      [x, below],
      [hostX, below],
      [hostX, top],
    ];
    const path = [[x, top], ...(hostX === x ? [] : detour), ...(isOpen ? [port(cell, 'bottom').point] : [])];
    if (path.length > 1) drawArrow(canvas, `rule/${key}`, path, { tone: 'kube-proxy' });
  }
  const living = new Set(rowsOf(projection, 'pods').map(([, { ip }]) => ip));
  if (addresses.some((address) => !living.has(address))) {
    const path = [
      [x, top],
      [x, below],
      [x - box.width / 4, below],
    ]; // to a pod that is gone
    drawArrow(canvas, 'rule/gone', path, { tone: 'fail', end: 'cross' });
    canvas.describe(t('A rule of {name} leads to a pod that is gone.', { name }));
  }
  canvas.describe(t('The rules of {name} lead to {count} pods.', { name, count: addresses.length }));
}
