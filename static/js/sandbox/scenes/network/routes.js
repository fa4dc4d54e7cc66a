/** Two workers, their pods and their routing tables. */
import { AppWindow, ArrowLeft, Cable } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { byName } from '../../../shared/references.js';
import { rowOf } from '../../projection/projection.js';
import { bottomOf, grid, port } from '../kit/boxes.js';
import { drawMachine, MACHINE_HEADER, showsNavigation } from '../kit/machines.js';
import { drawPod, POD_HEIGHT_WITH_STATE, podsOn } from '../kit/pods.js';
import { CHIP_HEIGHT, drawArrow, drawCard, drawChip, drawProgram, LOST_MESSAGE } from '../kit/shapes.js';
import { readTraffic } from '../map/traffic.js';

/** @import { RoutesRow } from '../../../shared/protocol.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas, ShapeOptions } from '../kit/canvas.js' */

const ONE_COLUMN_BELOW = 740; // px of width
const POD_PITCH = POD_HEIGHT_WITH_STATE + 6;
const TILE_HEIGHT = 46;

/** @param {Canvas} canvas */
const countShownPods = ({ input }) => 4 - (input.compactness ?? 0);

/**
 * One line of a routing table.
 *
 * @type {(canvas: Canvas, key: string, box: Box, texts: string[], look?: ShapeOptions) => void}
 */
function drawRoute(canvas, key, box, [destination, nextHop], look = {}) {
  drawCard(canvas, key, box, { radius: 8, ...look }, () => [
    canvas.text(10, canvas.isPale ? 23 : 15, destination, { mono: true, bold: true }),
    canvas.text(10, 33, nextHop, { size: 12, color: look.tone === 'fail' ? 'fail' : 'soft', isDetail: true }),
  ]);
  canvas.describe(`${destination}: ${nextHop}.`);
}

/**
 * Returns the box of the route to the other node.
 *
 * @param {Canvas} canvas
 * @param {[string, RoutesRow]} node
 * @param {[string, RoutesRow]} otherNode
 * @param {Box} box
 * @param {boolean} isMirrored
 */
function drawNode(canvas, [name, own], [otherName, other], box, isMirrored) {
  const room = drawMachine(canvas, name, box);
  const addresses = t('{address}, pods in {range}', own);
  canvas.label(`routes/${name}`, [room.x + 2, room.y + 6], addresses, { size: 12, color: 'soft' });
  canvas.describe(`${name}: ${addresses}.`);
  const pods = podsOn(canvas.input.projection, name).filter(([, row]) => row.ip);
  const count = countShownPods(canvas);
  if (pods.length > count) {
    const more = t('{count} more', { count: pods.length - count });
    canvas.label(`routes/${name}/more`, [room.x + room.width, room.y + 6], more, {
      size: 12,
      color: 'soft',
      anchor: 'end',
    });
  }
  pods.slice(0, count).forEach(([key, { ip }], index) => {
    const y = room.y + 26 + index * POD_PITCH;
    const cells = grid({ ...room, y }, 2, { height: POD_HEIGHT_WITH_STATE, gap: 28 });
    const [place, route] = isMirrored ? cells.toReversed() : cells;
    drawPod(canvas, key, place, { isUpright: false, isMirrored: !isMirrored });
    drawRoute(
      canvas,
      `routes/${key}`,
      { ...route, y: y + 8, height: TILE_HEIGHT },
      [ip, t('through its veth pair')],
      { pale: index > 0 && !canvas.isInCast(`pods/${key}`) },
    );
    const ends = [port(cells[0], 'right').point, port(cells[1], 'left').point];
    drawArrow(canvas, `routes/veth/${key}`, ends, { tone: 'runtime', end: 'none' });
  });
  const route = { ...room, y: bottomOf(room) - 2 * TILE_HEIGHT - 8, height: TILE_HEIGHT };
  const nextHop = own.has_route
    ? t('via {address} ({node})', { address: other.address, node: otherName })
    : t('no route to the pods of {node}', { node: otherName });
  drawRoute(canvas, `routes/${name}/remote`, route, [other.range, nextHop], {
    tone: own.has_route ? 'kube-proxy' : 'fail',
    className: own.has_route ? 'tinted' : 'tinted dashed',
  });
  const detail = own.has_agent ? t('writes the routes to other nodes') : t('does not run');
  drawProgram(
    canvas,
    `routes/${name}/agent`,
    { ...route, y: bottomOf(room) - TILE_HEIGHT },
    {
      icon: Cable,
      tone: 'plain',
      title: 'kindnet',
      detail,
      ...(!own.has_agent && { state: 'stopped', detailColor: 'wait' }),
    },
  );
  canvas.describe(`kindnet: ${detail}.`);
  return route;
}

/**
 * @param {Canvas} canvas
 * @param {Record<string, RoutesRow>} routes
 */
export function drawRoutes(canvas, routes) {
  const { area, input } = canvas;
  const isNarrow = input.width < ONE_COLUMN_BELOW;
  const nodes = Object.entries(routes).sort(([one], [other]) => byName(one, other));
  canvas.label('network/title', [area.x, area.y + 12], t('The routes of two nodes'), {
    size: 15,
    bold: true,
  });
  const boxes = grid({ ...area, y: area.y + 34 }, 2, {
    columns: isNarrow ? 1 : 2,
    height: MACHINE_HEADER + 26 + countShownPods(canvas) * POD_PITCH + 2 * TILE_HEIGHT + 24,
    gap: isNarrow ? 50 : area.width * 0.14,
  });
  const remote = nodes.map((node, index) =>
    drawNode(canvas, node, nodes[1 - index], boxes[index], index > 0 && !isNarrow),
  );
  nodes.forEach(([name, { has_route: hasRoute }], index) => {
    const along = index ? 0.8 : 0.2;
    const ends = isNarrow
      ? [port(boxes[0], 'bottom', along), port(boxes[1], 'top', along)]
      : [port(remote[0], 'right', along), port(remote[1], 'left', along)];
    const [from, to] = [ends[index].point, ends[1 - index].point];
    const middle = from.map((value, axis) => (value + to[axis]) / 2);
    const key = `routes/from/${name}`;
    const isCut = nodes.some(([node]) => {
      const row = rowOf(input.projection, 'machines', node);
      return !row?.power || !row.cable;
    });
    if (hasRoute && !isCut) drawArrow(canvas, key, [from, to], { tone: 'kube-proxy', flows: true });
    else drawArrow(canvas, key, [from, middle], LOST_MESSAGE);
  });
  let x = area.x;
  const y = bottomOf(boxes[1]) + 12;
  const label = t('Path of a request');
  if (showsNavigation(canvas))
    x +=
      drawChip(canvas, 'routes/back', [x, y], label, { icon: ArrowLeft, act: 'scene:network:', label })
        .width + 8;
  const { errors, count } = readTraffic(input.projection);
  if (errors) {
    const text = t('{errors} of the last {count} visitors got an error', { errors, count });
    drawChip(canvas, 'routes/failing', [x, y], text, { tone: 'fail', icon: AppWindow });
    canvas.describe(`${text}.`);
  }
  return canvas.finish(y + CHIP_HEIGHT);
}
