/**
 * The Network scene: one request, hop by hop. The node whose rules apply is on the left, above the
 * EndpointSlice. DNS and the nodes of the endpoints are on the right (below, on a phone). A NetworkPolicy
 * is drawn where it drops the packet: at the sender for egress, at the receiver for ingress.
 */
import { Network } from 'lucide';
import { t } from '../../i18n.js';
import { formatInstant } from '../../stage/tag.js';
import { rowOf } from '../../state/projection.js';
import { bottomOf, clamp, curve, grid, port, rightOf } from '../kit/boxes.js';
import { Canvas } from '../kit/canvas.js';
import { drawInvitation, INVITATION_WIDTH, isInvitedTo } from '../kit/invitation.js';
import { drawComponent, drawMachine, MACHINE_HEADER } from '../kit/machines.js';
import { POD_HEIGHT, POD_HEIGHT_WITH_STATE } from '../kit/pods.js';
import { drawArrow, drawMarker, drawTile } from '../kit/shapes.js';
import { drawPolicy, drawUnreached, POLICY_HEIGHT } from './blocked.js';
import { hopsOf, isRemembered, titleOf } from './hops.js';
import {
  drawDns,
  drawEndpoint,
  drawHops,
  drawRules,
  drawServices,
  drawSlice,
  heightOfRules,
} from './parts.js';
import { drawRoutes } from './routes.js';

/** @import { Drawing, Input } from '../index.js' */
/** @import { Path } from './parts.js' */
/** @typedef {{x: number, y: number, width: number}} Place */
/** @typedef {(kind: string) => number} NumberOf The number of a hop, or 0. */

const ONE_COLUMN_BELOW = 680; // px of width
const POD_WIDTH = 128;
const TARGET_HEIGHT = MACHINE_HEADER + POD_HEIGHT_WITH_STATE + 10;
const CAPTION_HEIGHT = 90;
const EGRESS_ARROW_LENGTH = 40; // px

/**
 * @param {Input} input
 * @returns {Drawing}
 */
export function draw(input) {
  const canvas = new Canvas(input);
  if (input.tables?.routes) return drawRoutes(canvas, input.tables.routes);
  const { area } = canvas;
  const path = input.tables?.path?.shown;
  const heading = { size: 15, bold: true, width: area.width };
  if (!path) {
    const text = input.tables ? t('There is no Service to send a request to.') : t('Loading the rules');
    canvas.label('network/title', [area.x, area.y + 12], text, heading);
    canvas.describe(text);
    return canvas.finish(area.y + 30);
  }
  const title = titleOf(path, formatInstant(path.at));
  canvas.label('network/title', [area.x, area.y + 12], title, heading);
  canvas.describe(`${title[0]}.`);
  const hops = hopsOf(path);
  const numberOf = (kind) => hops.findIndex((hop) => hop.kind === kind) + 1;
  const top = drawHops(canvas, hops, area.y + 30) + 16;

  const isNarrow = input.width < ONE_COLUMN_BELOW;
  const left = { x: area.x, y: top, width: isNarrow ? area.width : clamp(area.width * 0.48, 330, 560) };
  const source = drawSource(canvas, path, left, numberOf);
  const width = isNarrow ? area.width : clamp(area.width * 0.34, 230, 400);
  const gap = path.is_egress ? 12 : 44; // an arrow needs room, unless egress is denied
  const right = { x: rightOf(area) - width, y: isNarrow ? bottomOf(source.box) + gap : top, width };
  const lookUp = (place) => bottomOf(drawLookup(canvas, path, place, source, numberOf));
  const stopsAtDns = ['no_dns', 'no_name'].includes(path.fault);
  if (path.name && (!isNarrow || stopsAtDns)) right.y = lookUp(right) + 12;
  else if (!isNarrow) right.y = source.box.y;
  let bottom = drawTargets(canvas, path, right, source, numberOf);
  if (path.name && isNarrow && !stopsAtDns) bottom = lookUp({ ...right, y: bottom + 12 });
  if (path.service) {
    const slice = drawSlice(canvas, path, { ...left, y: isNarrow ? bottom + 12 : bottomOf(source.box) + 34 });
    if (!isNarrow) drawWatch(canvas, path, slice, source.proxy);
    bottom = Math.max(bottom, bottomOf(slice));
  }
  bottom = Math.max(bottom, bottomOf(source.box));
  if (path.unreached) bottom = drawUnreached(canvas, path.unreached, bottom + 16);
  return canvas.finish(drawServices(canvas, path, bottom + 12));
}

/**
 * The client, and the node whose rules apply.
 *
 * @param {Canvas} canvas
 * @param {Path} path
 * @param {Place} place
 * @param {NumberOf} numberOf
 */
function drawSource(canvas, path, place, numberOf) {
  const { node } = path;
  const isFromOutside = numberOf('entry') > 0;
  const local = path.rule.filter(([, , host]) => host === node);
  const own = local.find(([ip]) => ip === path.ip) ?? local[0];
  const hasRules = Boolean(path.service) && path.fault !== 'no_entry';
  const podsHeight = path.client || own ? POD_HEIGHT + (hasRules ? 26 : 10) : 0;
  const rulesHeight = hasRules ? heightOfRules(path) + 8 : 0;
  const policyHeight = path.is_egress ? EGRESS_ARROW_LENGTH + POLICY_HEIGHT : 0;
  const box = {
    ...place,
    y: place.y + (isFromOutside ? 58 : 0),
    height: MACHINE_HEADER + podsHeight + rulesHeight + policyHeight + 56,
  };
  const room = drawMachine(canvas, node, box);
  const client = { ...room, width: POD_WIDTH, height: POD_HEIGHT };
  const rules = { ...room, y: room.y + podsHeight, height: rulesHeight - 8 };
  const rows = hasRules ? drawRules(canvas, path, rules) : {};
  if (path.client) {
    drawEndpoint(canvas, { ip: '' }, ['', path.client], client);
    const points = [port(client, 'bottom').point, [client.x + POD_WIDTH / 2, rules.y]];
    if (hasRules) drawArrow(canvas, 'network/send', points, { tone: 'kube-proxy' });
  }
  if (isFromOutside) {
    const isPending = path.balancer === '';
    const balancer = { ...place, height: 36 };
    const usual = path.balancer ? t('sends to any node') : t('sends visitors to each node in turn');
    const nodes = path.is_local && !path.client ? t('only to nodes with a pod') : usual;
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
    const x = client.x + POD_WIDTH / 2;
    const points = [
      [x, bottomOf(sender)],
      [x, policy.y - 4],
    ];
    drawArrow(canvas, 'network/dropped', points, { tone: 'fail', dashed: true, end: 'cross' });
  }
  if (own && hasRules) {
    const target = { ...client, x: rightOf(room) - POD_WIDTH };
    drawEndpoint(canvas, path, own, target);
    const [x, y] = port(rows[own[0]], 'right').point;
    const corner = rightOf(box) + (canvas.isPhone ? 4 : 14);
    const points = [[x, y], [corner, y], [corner, target.y + 24], port(target, 'right').point];
    if (!path.is_egress) drawArrow(canvas, `network/to/${own[0]}`, points, lookOf(path, own[0], 0));
  }
  const chosen = rows[path.ip];
  if (chosen && numberOf('rule'))
    drawMarker(
      canvas,
      'network/chosen',
      [rightOf(chosen) - 17, chosen.y + 15],
      numberOf('rule'),
      'kube-proxy',
    );
  const proxy = { ...room, y: bottomOf(room) - 46, height: 46 };
  if (isInvitedTo(canvas, `${node}/kube-proxy`)) {
    proxy.width -= INVITATION_WIDTH + 8;
    drawInvitation(canvas, { x: rightOf(proxy) + 8, y: proxy.y + 7, width: INVITATION_WIDTH, height: 32 });
  }
  const detail = path.is_stale
    ? t('has not updated the rule')
    : [t('writes the rules; no packet passes through it'), t('writes the rules')];
  drawComponent(canvas, `${node}/kube-proxy`, proxy, {
    detail,
    detailColor: path.is_stale ? 'wait' : 'soft',
  });
  return { box, client, rows, proxy, hasOwn: Boolean(own) };
}

/**
 * The style of the arrow to an endpoint.
 *
 * @returns {Parameters<typeof drawArrow>[3]}
 */
function lookOf(path, ip, number) {
  if (ip !== path.ip || path.balancer === '') return {};
  if (path.fault) return { tone: 'fail', dashed: true, end: 'cross', number };
  return { tone: 'kube-proxy', number, flows: path.origin === 'typed' };
}

/** DNS, and the client's query. Returns the box of DNS. */
function drawLookup(canvas, path, place, source, numberOf) {
  const box = drawDns(canvas, path, place);
  const isBeside = box.x > source.box.x;
  const [x, y] = port(source.client, 'right', 0.5).point;
  const lane = source.client.y - 5;
  const beside = source.hasOwn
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
  const points = isBeside ? beside : [port(source.box, 'bottom').point, port(box, 'top').point];
  const isLost = path.fault === 'no_dns';
  const isSent = !isRemembered(path) && !(isLost && path.is_egress);
  if (isSent && (isBeside || isLost || !path.service))
    drawArrow(canvas, 'network/lookup', points, {
      tone: isLost ? 'fail' : 'api-server',
      dashed: isLost,
      end: isLost ? 'cross' : 'head',
      number: isBeside ? numberOf('name') : 0,
      numberAt: 0.8,
    });
  return box;
}

/** Draw the ingress policy, if any, and the other nodes with endpoints. Returns their bottom edge. */
function drawTargets(canvas, path, place, source, numberOf) {
  const isBeside = place.x > source.box.x;
  let { y } = place;
  if (path.policies.length && !path.is_egress) {
    drawPolicy(canvas, path, place);
    y += POLICY_HEIGHT + 12;
  }
  const { projection } = canvas.input;
  const remote = path.rule.filter(
    ([ip, , host]) => source.rows[ip] && host !== path.node && rowOf(projection, 'machines', host),
  );
  const chosenFirst = remote.toSorted(
    (one, other) => Number(other[0] === path.ip) - Number(one[0] === path.ip),
  );
  const room = isBeside ? Math.floor((bottomOf(canvas.area) - CAPTION_HEIGHT - y) / (TARGET_HEIGHT + 12)) : 1;
  const hosts = [...new Set(chosenFirst.map(([, , host]) => host))].slice(0, Math.max(room, 1)).sort();
  for (const host of hosts) {
    const [first, second] = chosenFirst.filter((endpoint) => endpoint[2] === host);
    const isChosen = first[0] === path.ip && !path.is_egress;
    const box = { ...place, y, height: TARGET_HEIGHT };
    const cells = grid(drawMachine(canvas, host, box, { dimmed: !isChosen }), 2, {
      height: POD_HEIGHT_WITH_STATE,
      gap: 6,
    });
    drawEndpoint(canvas, path, first, cells[0]);
    if (second) drawEndpoint(canvas, path, second, cells[1]);
    const stopsAtNode = isChosen && ['no_route', 'policy'].includes(path.fault);
    const end = stopsAtNode ? port(box, 'left', 0.63) : port(cells[0], 'left');
    const points = isBeside
      ? curve(port(source.rows[first[0]], 'right'), end)
      : [port(source.box, 'bottom').point, [box.x + box.width / 2, place.y]];
    if (isChosen || (isBeside && !path.is_egress))
      drawArrow(
        canvas,
        `network/to/${first[0]}`,
        points,
        lookOf(path, first[0], isBeside ? numberOf('route') : 0),
      );
    y += TARGET_HEIGHT + 12;
  }
  return y - 12;
}

/** kube-proxy's watch of the EndpointSlice. */
function drawWatch(canvas, path, slice, proxy) {
  const [x, y] = port(slice, 'top').point;
  const points = [
    [x, y],
    [x, bottomOf(proxy)],
  ];
  const tone = path.is_stale ? 'wait' : 'kube-proxy';
  drawArrow(canvas, 'network/watch', points, { tone, dashed: true });
  const text = path.is_stale ? t('change not applied') : t('watch');
  canvas.label('network/watch/label', [x + 10, y - 16], text, { size: 12, bold: true, color: 'tone', tone });
  canvas.route('*/api-server', `${path.node}/kube-proxy`, points);
}
