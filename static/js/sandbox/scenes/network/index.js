/**
 * The Network scene: one request, hop by hop. The node whose rules apply is on the left, above the
 * EndpointSlice. DNS and the nodes of the endpoints are on the right (below, on a phone). A NetworkPolicy
 * is drawn where it drops the packet: at the sender for egress, at the receiver for ingress.
 */
import { Network } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { formatInstant } from '../../projection/instants.js';
import { rowOf } from '../../projection/projection.js';
import { bottomOf, clamp, curve, grid, port, rightOf } from '../kit/boxes.js';
import { Canvas, TONED } from '../kit/canvas.js';
import { drawComponent, drawMachine, MACHINE_HEADER, showsNavigation } from '../kit/machines.js';
import { POD_HEIGHT, POD_HEIGHT_WITH_STATE } from '../kit/pods.js';
import { discOf, drawArrow, drawMarker, drawTile, LOST_MESSAGE } from '../kit/shapes.js';
import { drawPolicy, drawUnreached, POLICY_HEIGHT } from './blocked.js';
import { buildHops, describeHops, describePath, isRemembered } from './hops.js';
import {
  drawClient,
  drawDns,
  drawEndpoint,
  drawHops,
  drawRules,
  drawServices,
  drawSlice,
  heightOfRules,
  listNewEndpoints,
  sliceReference,
} from './parts.js';
import { drawRoutes } from './routes.js';

/** @import { PathRow } from '../../../shared/protocol.js' */
/** @import { Box, OpenBox } from '../kit/boxes.js' */
/** @import { ArrowOptions } from '../kit/shapes.js' */
/** @import { Drawing, Input } from '../kit/types.js' */

/** @typedef {ReturnType<typeof drawSource>} Source */
/** @typedef {(kind: string) => number} HopNumber The number of a hop, or 0. */
/** @typedef {(endpoint: PathRow['rule'][number]) => boolean} EndpointFilter */

const ONE_COLUMN_BELOW = 640; // px of width
const ABRIDGED_BELOW = 420; // px of height
const POD_WIDTH = 128;
const HEXAGON_MIDDLE = 19; // px from the left of a pod
const TARGET_HEIGHT = MACHINE_HEADER + POD_HEIGHT_WITH_STATE + 10;
const CAPTION_HEIGHT = 90;
const SLICE_CARD_HEIGHT = 93; // with one line of addresses, and the gap above it
const SLICE_HEIGHT = 140; // with the buttons below it
const EGRESS_ARROW_LENGTH = 40; // px

/**
 * Whether a small drawing of a visitor's request has only the rule and how the request ended.
 *
 * @type {(canvas: Canvas, path: PathRow) => boolean}
 */
const isAbridged = ({ isBare, input }, { client, service, balancer, is_local, fault }) =>
  isBare &&
  (input.height < ABRIDGED_BELOW || input.width < ONE_COLUMN_BELOW) &&
  Boolean(service) &&
  !client &&
  typeof balancer !== 'string' &&
  !is_local &&
  fault !== 'no_entry';

/**
 * @param {Input} input
 * @returns {Drawing}
 */
export function draw(input) {
  const canvas = new Canvas(input);
  if (input.tables?.routes) return drawRoutes(canvas, input.tables.routes);
  const { area, isCompact } = canvas;
  const path = input.tables?.path?.shown;
  const titleStyle = { size: 15, bold: true, width: area.width };
  if (!path) {
    const text = input.tables ? t('There is no Service to send a request to.') : t('Loading the rules');
    canvas.label('network/title', [area.x, area.y + 12], text, titleStyle);
    canvas.describe(text);
    return canvas.finish(area.y + 30);
  }
  const title = describePath(path, formatInstant(path.at));
  const hops = buildHops(path);
  canvas.describe(`${title[0]}.`, ...describeHops(hops));
  const isNarrow = input.width < ONE_COLUMN_BELOW;
  if (isNarrow && isAbridged(canvas, path)) return drawAbridgedColumn(canvas, path);
  canvas.label('network/title', [area.x, area.y + 12], title, titleStyle);
  /** @type {HopNumber} */
  const hopNumber = (kind) => hops.findIndex((hop) => hop.kind === kind) + 1;
  const firstHop = isAbridged(canvas, path) ? hops.length - 1 : 0;
  const top = drawHops(canvas, hops, area.y + 28, firstHop) + (isCompact ? 10 : 16);

  const left = { x: area.x, y: top, width: isNarrow ? area.width : clamp(area.width * 0.48, 330, 560) };
  const source = drawSource(canvas, path, left, hopNumber);
  const width = isNarrow ? area.width : clamp(area.width * (isCompact ? 0.4 : 0.34), 230, 400);
  const gap = path.is_egress ? 12 : 44; // an arrow needs room, unless egress is denied
  const right = { x: rightOf(area) - width, y: isNarrow ? bottomOf(source.box) + gap : top, width };
  /** @param {OpenBox} place */
  const drawLookupAt = (place) => bottomOf(drawLookup(canvas, path, place, source, hopNumber));
  const stopsAtDns = ['no_dns', 'no_name'].includes(path.fault);
  if (path.name && (!isNarrow || stopsAtDns)) right.y = drawLookupAt(right) + 12;
  else if (!isNarrow && !isCompact) right.y = source.box.y;
  let bottom = drawTargets(canvas, path, right, source, hopNumber);
  if (path.name && isNarrow && !stopsAtDns) bottom = drawLookupAt({ ...right, y: bottom + 12 });
  if (path.service) {
    let place = { ...left, y: bottomOf(source.box) + 34 };
    if (isNarrow) place = { ...left, y: bottom + 12 };
    else if (isCompact) place = { ...right, y: Math.max(bottom + 12, source.proxy.y - 32) };
    const slice = drawSlice(canvas, path, place);
    if (!isNarrow) drawWatch(canvas, path, slice, source.proxy);
    bottom = Math.max(bottom, bottomOf(slice));
  }
  bottom = Math.max(bottom, bottomOf(source.box));
  if (path.unreached) bottom = drawUnreached(canvas, path.unreached, bottom + 16);
  if (showsNavigation(canvas) && (!canvas.isMinimal || isNarrow))
    bottom = drawServices(canvas, path, bottom + 10);
  return canvas.finish(bottom);
}

/**
 * Only the rule, the pod that it chooses and, if it fits, the EndpointSlice. A named slice replaces that pod.
 *
 * @type {(canvas: Canvas, path: PathRow) => Drawing}
 */
function drawAbridgedColumn(canvas, path) {
  const { x, y, width } = canvas.area;
  const hasSlice = !path.ip || canvas.isNamed(sliceReference(path));
  /** @type {EndpointFilter} */
  const isShown = ([ip, key]) => canvas.isNamed(`pods/${key}`) || (ip === path.ip && !hasSlice);
  const source = drawSource(canvas, path, { x, y, width }, () => 0, isShown);
  const below = { x, y: bottomOf(source.box) + 22, width };
  const bottom = drawTargets(canvas, path, below, source, () => 0, isShown);
  const end = bottom > below.y ? bottom : bottomOf(source.box);
  if (!hasSlice && end + SLICE_CARD_HEIGHT > bottomOf(canvas.area)) return canvas.finish(end);
  return canvas.finish(bottomOf(drawSlice(canvas, path, { x, y: end + 8, width })));
}

/**
 * The client, and the node whose rules apply.
 *
 * @param {Canvas} canvas
 * @param {PathRow} path
 * @param {OpenBox} place
 * @param {HopNumber} hopNumber
 * @param {EndpointFilter} [isShown]
 */
function drawSource(
  canvas,
  path,
  place,
  hopNumber,
  isShown = ([ip]) => ip === path.ip || !isAbridged(canvas, path),
) {
  const { node } = path;
  const isFromOutside = hopNumber('entry') > 0 && !isAbridged(canvas, path);
  const localEndpoints = path.rule.filter(isShown).filter(([, , host]) => host === node);
  // It takes the place of the client.
  const newEndpoint =
    !path.client &&
    listNewEndpoints(canvas, path)
      .filter(isShown)
      .find(([, , host]) => host === node);
  const localEndpoint = localEndpoints.find(([ip]) => ip === path.ip) ?? localEndpoints[0];
  const hasRules = Boolean(path.service) && path.fault !== 'no_entry';
  const podsHeight =
    path.client || localEndpoint || newEndpoint ? POD_HEIGHT + (hasRules && !canvas.isCompact ? 26 : 14) : 0;
  const rulesHeight = hasRules ? heightOfRules(canvas, path) + 8 : 0;
  const proxyHeight = canvas.isBare ? 36 : 46;
  const policyHeight = path.is_egress ? EGRESS_ARROW_LENGTH + POLICY_HEIGHT : 0;
  const box = {
    ...place,
    y: place.y + (isFromOutside ? (canvas.isCompact ? 46 : 58) : 0),
    height: MACHINE_HEADER + podsHeight + rulesHeight + policyHeight + proxyHeight + 10,
  };
  const room = drawMachine(canvas, node, box);
  const client = { ...room, width: POD_WIDTH, height: POD_HEIGHT };
  const rules = { ...room, y: room.y + podsHeight, height: rulesHeight - 8 };
  const rows = hasRules ? drawRules(canvas, path, rules) : {};
  if (path.client) {
    drawClient(canvas, path.client, client);
    const points = [bottomOf(client), rules.y].map((y) => [client.x + HEXAGON_MIDDLE, y]);
    if (hasRules) drawArrow(canvas, 'network/send', points, { tone: 'kube-proxy' });
  }
  if (newEndpoint) drawEndpoint(canvas, path, newEndpoint, client);
  if (isFromOutside) {
    const isPending = path.balancer === '';
    const balancer = { ...place, height: 36 };
    const defaultDetail = path.balancer ? t('sends to any node') : t('sends visitors to each node in turn');
    const nodes = path.is_local && !path.client ? t('only to nodes with a pod') : defaultDetail;
    const detail = isPending
      ? t('does not exist')
      : path.balancer
        ? [`${path.balancer}, ${nodes}`, path.balancer]
        : nodes;
    drawTile(canvas, 'network/balancer', balancer, {
      icon: Network,
      tone: isPending ? 'wait' : 'plain',
      className: isPending ? 'dashed' : '',
      title: t('Load balancer'),
      aliases: ['load-balancer'],
      pale: !isPending && !path.balancer && !canvas.isInCast('load-balancer'),
      detail,
    });
    const x = box.x + Math.min(box.width * 0.46, box.width - 190);
    const points = [
      [x, bottomOf(balancer)],
      ...(path.client
        ? [
            [x, client.y + 24],
            [rightOf(client), client.y + 24],
          ]
        : [[x, hasRules ? rules.y : box.y]]),
    ];
    if (!isPending)
      drawArrow(
        canvas,
        'network/enter',
        points,
        hasRules ? { tone: 'plain', number: 1, numberAt: 0.3 } : { tone: 'fail', end: 'cross' },
      );
  }
  const sender = hasRules ? rules : client;
  const policy = { ...room, y: bottomOf(sender) + EGRESS_ARROW_LENGTH, height: POLICY_HEIGHT };
  if (path.is_egress) {
    drawPolicy(canvas, path, policy);
    const x = client.x + HEXAGON_MIDDLE;
    const points = [
      [x, bottomOf(sender)],
      [x, policy.y - 4],
    ];
    drawArrow(canvas, 'network/dropped', points, LOST_MESSAGE);
  }
  if (localEndpoint && hasRules) {
    const target = { ...client, x: rightOf(room) - POD_WIDTH };
    drawEndpoint(canvas, path, localEndpoint, target, { isMirrored: true });
    const [x, y] = port(rows[localEndpoint[0]], 'right').point;
    const corner = rightOf(box) + (canvas.isPhone ? 4 : 14);
    const points = [[x, y], [corner, y], [corner, target.y + 24], port(target, 'right').point];
    if (!path.is_egress)
      drawArrow(
        canvas,
        `network/to/${localEndpoint[0]}`,
        points,
        chooseArrowStyle(path, localEndpoint[0], 0),
      );
  }
  const chosen = rows[path.ip];
  if (chosen && hopNumber('rule'))
    drawMarker(
      canvas,
      'network/chosen',
      [rightOf(chosen) - 17, chosen.y + chosen.height / 2],
      hopNumber('rule'),
      'kube-proxy',
    );
  const proxyBox = { ...room, y: bottomOf(room) - proxyHeight, height: proxyHeight };
  const detail = path.is_stale
    ? t('has not updated the rule')
    : [t('writes the rules; no packet passes through it'), t('writes the rules')];
  const proxy = drawComponent(canvas, `${node}/kube-proxy`, proxyBox, {
    detail,
    detailColor: path.is_stale ? 'wait' : 'soft',
  });
  return { box, client, rows, proxy, hasLocalEndpoint: Boolean(localEndpoint) };
}

/**
 * The style of the arrow to an endpoint.
 *
 * @type {(path: PathRow, ip: string, number: number) => ArrowOptions}
 */
function chooseArrowStyle(path, ip, number) {
  if (ip !== path.ip || path.balancer === '') return {};
  if (path.fault) return { ...LOST_MESSAGE, number };
  return { tone: 'kube-proxy', number, flows: path.origin === 'typed' };
}

/**
 * DNS, and the client's query. Returns the box of DNS.
 *
 * @type {(canvas: Canvas, path: PathRow, place: OpenBox, source: Source, hopNumber: HopNumber) => Box}
 */
function drawLookup(canvas, path, place, source, hopNumber) {
  const box = drawDns(canvas, path, place);
  const isBeside = box.x > source.box.x;
  const [x, y] = port(source.client, 'right', 0.5).point;
  const lane = source.client.y - 5;
  const sidewaysPoints = source.hasLocalEndpoint
    ? [
        [x, y],
        [x + 16, y],
        [x + 16, lane],
        [box.x, lane],
      ]
    : [
        [x, y],
        [box.x, y],
      ];
  const points = isBeside ? sidewaysPoints : [port(source.box, 'bottom').point, port(box, 'top').point];
  const isLost = path.fault === 'no_dns';
  const isSent = !isRemembered(path) && !(isLost && path.is_egress);
  if (isSent && (isBeside || isLost || !path.service))
    drawArrow(canvas, 'network/lookup', points, {
      tone: isLost ? 'fail' : 'api-server',
      dashed: isLost,
      end: isLost ? 'cross' : 'head',
      number: isBeside ? hopNumber('name') : 0,
      numberAt: 0.8,
    });
  return box;
}

/**
 * Draw the ingress policy, if any, and the other nodes with endpoints. Returns their bottom edge.
 *
 * @param {Canvas} canvas
 * @param {PathRow} path
 * @param {OpenBox} place
 * @param {Source} source
 * @param {HopNumber} hopNumber
 * @param {EndpointFilter} [isShown]
 */
function drawTargets(canvas, path, place, source, hopNumber, isShown = () => true) {
  const isBeside = place.x > source.box.x;
  let { y } = place;
  if (path.policies.length && !path.is_egress) {
    drawPolicy(canvas, path, place);
    y += POLICY_HEIGHT + 12;
  }
  const { projection } = canvas.input;
  const remoteEndpoints = [...listNewEndpoints(canvas, path), ...path.rule.filter(([ip]) => source.rows[ip])]
    .filter(isShown)
    .filter(([, , host]) => host !== path.node && rowOf(projection, 'machines', host));
  /** @param {PathRow['rule'][number]} endpoint */
  const rank = ([ip, key]) => (ip === path.ip ? 2 : Number(canvas.isNamed(`pods/${key}`)));
  const chosenFirst = remoteEndpoints.toSorted((one, other) => rank(other) - rank(one));
  const capacity = isBeside
    ? Math.floor(
        (bottomOf(canvas.area) - (canvas.isCompact ? SLICE_HEIGHT : CAPTION_HEIGHT) - y) /
          (TARGET_HEIGHT + 12),
      )
    : 1;
  const count = Math.max(capacity, chosenFirst.filter(rank).length, 1);
  const hosts = [...new Set(chosenFirst.map(([, , host]) => host))].slice(0, count).sort();
  for (const host of hosts) {
    const onHost = chosenFirst.filter((endpoint) => endpoint[2] === host);
    const first = onHost.find(([ip]) => source.rows[ip]) ?? onHost[0];
    const second = onHost.find((endpoint) => endpoint !== first);
    const isChosen = first[0] === path.ip && !path.is_egress;
    const box = { ...place, y, height: TARGET_HEIGHT };
    const cells = grid(drawMachine(canvas, host, box, { pale: !isChosen }), 2, {
      height: POD_HEIGHT_WITH_STATE,
      gap: 6,
    });
    drawEndpoint(canvas, path, first, cells[0]);
    if (second) drawEndpoint(canvas, path, second, cells[1]);
    y += TARGET_HEIGHT + 12;
    if (!source.rows[first[0]]) continue; // no rule leads here
    const stopsAtNode = isChosen && ['no_route', 'policy'].includes(path.fault);
    const end = stopsAtNode ? port(box, 'left', 0.63) : port(cells[0], 'left');
    const points = isBeside
      ? curve(port(source.rows[first[0]], 'right'), end)
      : routeAroundProxy(source.rows[first[0]], source.box, [box.x + box.width / 2, place.y]);
    if (isChosen || (isBeside && !path.is_egress))
      drawArrow(
        canvas,
        `network/to/${first[0]}`,
        points,
        chooseArrowStyle(path, first[0], isBeside ? hopNumber('route') : 0),
      );
  }
  return y - 12;
}

/**
 * The way from a rule to a point below its machine. No packet passes through kube-proxy, so it goes around.
 *
 * @type {(rule: Box, machine: Box, end: number[]) => number[][]}
 */
function routeAroundProxy(rule, machine, end) {
  const start = port(rule, 'right').point;
  const [x, y] = [rightOf(machine) - 5, bottomOf(machine) + 5];
  return [start, [x, start[1]], [x, y], [end[0], y], end];
}

/**
 * kube-proxy's watch of the EndpointSlice.
 *
 * @type {(canvas: Canvas, path: PathRow, slice: Box, proxy: Box) => void}
 */
function drawWatch(canvas, path, slice, proxy) {
  const isBeside = slice.x > rightOf(proxy);
  const tip = port(discOf(proxy), 'bottom').point;
  const points = isBeside ? curve(port(slice, 'left'), port(proxy, 'right')) : [[tip[0], slice.y], tip];
  const [x, y] = points[0];
  const tone = path.is_stale ? 'wait' : 'kube-proxy';
  drawArrow(canvas, 'network/watch', points, { tone, dashed: true });
  const text = path.is_stale ? [t('change not applied'), t('not applied'), ''] : [t('watch'), ''];
  const style = { ...TONED, tone, width: isBeside ? x - rightOf(proxy) - 20 : Infinity };
  const point = isBeside ? [x - 10, y + 14] : [x + 10, y - 16];
  if (path.is_stale || canvas.isInCast(`components/${path.node}/kube-proxy`))
    canvas.label('network/watch/label', point, text, { ...style, anchor: isBeside ? 'end' : 'start' });
  canvas.route('*/api-server', `${path.node}/kube-proxy`, points);
}
