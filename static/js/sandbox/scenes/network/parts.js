/** The cards of the Network scene. */
import { Cable, Check, Globe, List, X } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { tag } from '../../../shared/tag.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { bottomOf, grid } from '../kit/boxes.js';
import { DETAIL, widthOf } from '../kit/canvas.js';
import { drawHexagon } from '../kit/hexagons.js';
import { icon } from '../kit/icons.js';
import { machinesOf } from '../kit/machines.js';
import { drawPod, POD_HEIGHT_SMALL, POD_HEIGHT_WITH_STATE } from '../kit/pods.js';
import { drawCard, drawChip, drawMarker } from '../kit/shapes.js';
import { nameOf } from './hops.js';

/** @import { PathRow } from '../../../shared/protocol.js' */
/** @import { Box, OpenBox } from '../kit/boxes.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */
/** @import { Hop } from './hops.js' */

const LINE_HEIGHT = 19;
const DNS_POD_PREFIX = 'kube-system/coredns-';

/**
 * The numbered hops, side by side or in rows. Returns where they end.
 *
 * @param {Canvas} canvas
 * @param {Hop[]} hops
 * @param {number} y
 * @param {number} first The index of the first hop to draw.
 */
export function drawHops(canvas, hops, y, first) {
  const { x, width } = canvas.area;
  const columns = width >= Math.max(hops.length, 3) * 190 ? Math.max(hops.length, 3) : width >= 460 ? 2 : 1;
  const height = columns === 1 || canvas.isCompact ? 38 : 46;
  const cells = grid({ x: x + 12, y: y + 7, width: width - 24 }, hops.length - first, {
    columns,
    height,
    gap: 0,
  });
  const bottom = bottomOf(cells[cells.length - 1]) + 7;
  drawCard(canvas, 'network/hops', { x, y, width, height: bottom - y }, { layer: 'back' });
  cells.forEach((cell, position) => {
    const index = first + position;
    const { title, detail, tone, isObvious = false } = hops[index];
    const pale = canvas.hasCast && isObvious;
    const room = cell.width - 34;
    drawMarker(canvas, `network/hops/${index}/number`, [cell.x + 11, cell.y + height / 2], index + 1, tone);
    canvas.shape(`network/hops/${index}`, cell, { pale }, () => [
      canvas.text(31, height / 2 - (pale ? 0 : 9), title, {
        size: 14,
        bold: true,
        width: room,
        color: tone === 'fail' ? 'fail' : 'ink',
      }),
      canvas.text(31, height / 2 + 9, detail, { ...DETAIL, mono: true, width: room }),
    ]);
  });
  return bottom;
}

/** @type {(canvas: Canvas) => number} The px from one rule to the next. */
const rulePitch = ({ isCompact, isBare, isPhone }) => (isBare && isPhone ? 25 : isCompact ? 29 : 36);

/** @type {(canvas: Canvas, path: PathRow) => number} */
export const heightOfRules = (canvas, path) =>
  44 +
  rulePitch(canvas) * Math.max(path.rule.length, 1) +
  (path.rule_size > path.rule.length ? LINE_HEIGHT : 0);

/**
 * The rule of the Service in the kernel. Returns the box of each address.
 *
 * @param {Canvas} canvas
 * @param {PathRow} path
 * @param {Box} box
 * @returns {Record<string, Box>}
 */
export function drawRules(canvas, path, box) {
  const more = path.rule_size - path.rule.length;
  const title = path.is_assumed ? t('Expected rule') : t('Rule in the kernel');
  const address = `${path.cluster_ip}:${path.port}`;
  const label = t('Service {name}', { name: path.service });
  const options = { tone: 'kube-proxy', className: 'outlined', reference: `services/${path.service}`, label };
  drawCard(canvas, 'network/rules', box, { ...options, layer: 'back' }, () => [
    canvas.text(12, 20, title, { size: 14, bold: true }),
    canvas.text(box.width - 12, 20, [`${nameOf(path.service)} ${address}`, address], {
      size: 12,
      mono: true,
      color: 'soft',
      anchor: 'end',
      width: box.width - 160,
    }),
    !path.rule.length && canvas.text(12, 54, t('No endpoint to choose from'), { bold: true, color: 'fail' }),
    more > 0 &&
      canvas.text(12, box.height - 16, t('{count} more', { count: more }), { size: 12, color: 'soft' }),
  ]);
  /** @type {Record<string, Box>} */
  const boxes = {};
  path.rule.forEach(([ip, , host, isListed], index) => {
    const row = {
      x: box.x + 10,
      y: box.y + 38 + index * rulePitch(canvas),
      width: box.width - 20,
      height: rulePitch(canvas) - 5,
    };
    boxes[ip] = row;
    const y = row.height / 2;
    const isOutdated = !isListed && path.is_stale;
    const look = {
      tone: isOutdated ? 'fail' : 'kube-proxy',
      className: ip === path.ip ? 'tinted' : '',
      pale: ip !== path.ip && !isOutdated && canvas.hasCast,
      radius: 8,
    };
    drawCard(canvas, `network/rules/${ip}`, row, look, () => [
      canvas.text(10, y, t('1 in {count}', { count: path.rule_size }), DETAIL),
      canvas.text(72, y, ip, { mono: true, bold: true }),
      (isOutdated || !canvas.hasCast) &&
        canvas.text(row.width - 36, y, isOutdated ? t('outdated') : host, {
          size: 12,
          anchor: 'end',
          bold: isOutdated,
          color: isOutdated ? 'fail' : 'soft',
        }),
    ]);
  });
  canvas.describe(
    `${title}, ${path.node}: ${address} → ${Object.keys(boxes).join(', ') || t('no endpoint')}.`,
  );
  return boxes;
}

/**
 * The endpoints of the EndpointSlice that the rule lacks.
 *
 * @type {(canvas: Canvas, path: PathRow) => PathRow['ready']}
 */
export const listNewEndpoints = ({ input }, path) =>
  [...path.ready, ...listStartingEndpoints(input.projection, path)].filter(
    ([ip, key, , isInRule]) =>
      !isInRule && !path.rule.some(([other]) => other === ip) && rowOf(input.projection, 'pods', key),
  );

/**
 * Beside an outdated rule, the pods that are not ready yet. They would be taken for the ones that are gone.
 *
 * @type {(projection: Canvas['input']['projection'], path: PathRow) => PathRow['ready']}
 */
function listStartingEndpoints(projection, path) {
  const owner = rowOf(projection, 'pods', path.ready[0]?.[1] ?? '')?.owner;
  if (!path.is_stale || !path.unready_count || !owner) return [];
  return rowsOf(projection, 'pods')
    .filter(([, row]) => row.owner === owner && row.ip && !row.ready && row.deleting === null)
    .map(([key, row]) => [row.ip, key, row.node, false]);
}

/**
 * A pod at an endpoint, or the place where it was.
 *
 * @param {Canvas} canvas
 * @param {PathRow} path
 * @param {[ip: string, key: string, ...unknown[]]} endpoint
 * @param {Box} box
 * @param {{isMirrored?: boolean}} [options] Whether requests arrive from the right.
 */
export function drawEndpoint(canvas, path, [ip, key], box, options = {}) {
  if (rowOf(canvas.input.projection, 'pods', key)) {
    const isInRule = path.rule.some(([other]) => other === ip);
    const detail = rowOf(canvas.input.projection, 'pods', key)?.ready ? t('not in the rule') : t('not ready');
    const look = isInRule ? { pale: ip !== path.ip || path.is_egress } : { detail };
    drawPod(canvas, key, box, { ...options, ...look, ...(key === path.client && { key: `network/${key}` }) });
    return;
  }
  drawMissingPod(canvas, ip, key, box);
}

/**
 * The pod that sends the request, or the place where it was.
 *
 * @type {(canvas: Canvas, key: string, box: Box) => void}
 */
export function drawClient(canvas, key, box) {
  if (rowOf(canvas.input.projection, 'pods', key)) drawPod(canvas, key, box);
  else drawMissingPod(canvas, '', key, box);
}

/** @type {(canvas: Canvas, ip: string, key: string, box: Box) => void} */
function drawMissingPod(canvas, ip, key, box) {
  const y = box.height / 2;
  canvas.shape(`network/gone/${ip}`, box, { aliases: [`pods/${key}`] }, () => [
    tag('g', { class: 'runs is-exited' }, drawHexagon([19, y], 35)),
    canvas.text(40, y - (ip ? 8 : 0), key ? t('Pod is gone') : t('No pod'), {
      size: 12,
      bold: true,
      color: 'fail',
    }),
    canvas.text(40, y + 8, ip, { size: 12, mono: true, color: 'soft' }),
  ]);
}

/**
 * The reference of the EndpointSlice, or "" if there is none.
 *
 * @param {PathRow} path
 */
export const sliceReference = ({ service, slice }) =>
  slice && `object/endpointslices/${service.split('/')[0]}/${slice}`;

/**
 * An address of the EndpointSlice, marked if the rule lacks it or if its pod is gone.
 *
 * @type {(canvas: Canvas, endpoint: PathRow['ready'][number]) => {text: string, style: TextStyle}}
 */
function describeAddress(canvas, [ip, key, , isInRule]) {
  const style = { size: 12, mono: true };
  if (!isInRule) return { text: t('{ip} new', { ip }), style: { ...style, bold: true, color: 'wait' } };
  if (key && !rowOf(canvas.input.projection, 'pods', key))
    return { text: t('{ip} gone', { ip }), style: { ...style, bold: true, color: 'fail' } };
  return { text: ip, style };
}

/**
 * The EndpointSlice, compared with the rule. Returns its box.
 *
 * @param {Canvas} canvas
 * @param {PathRow} path
 * @param {OpenBox} place
 */
export function drawSlice(canvas, path, place) {
  const isEmpty = !path.ready.length;
  const hasCounts =
    !(canvas.isBare && canvas.isPhone) ||
    path.ready.length < path.ready_count ||
    path.unready_count > 0 ||
    isEmpty;
  let [x, y] = [12, hasCounts ? 66 : 44];
  const addresses = path.ready.map((endpoint) => {
    const { text, style } = describeAddress(canvas, endpoint);
    const width = widthOf(text, style);
    if (x + width > place.width - 12) [x, y] = [12, y + LINE_HEIGHT];
    const address = { x, y, text, style };
    x += width + 20;
    return address;
  });
  const box = { ...place, height: isEmpty ? 64 : y + LINE_HEIGHT };
  const counts = t('{ready} ready, {unready} not ready.', {
    ready: path.ready_count,
    unready: path.unready_count,
  });
  const state = path.is_assumed
    ? ''
    : path.is_stale
      ? t('The rule differs from this list.')
      : t('The rule is a copy of this list.');
  const reference = sliceReference(path) || undefined;
  drawCard(
    canvas,
    'network/slice',
    box,
    {
      tone: 'controller-manager',
      reference,
      label: `EndpointSlice ${path.slice}`,
      pale: !canvas.isInCast(reference ?? ''),
    },
    () => [
      icon(List, 12, 11, 17),
      canvas.text(36, 20, 'EndpointSlice', { size: 14, bold: true }),
      canvas.text(box.width - 12, 20, [path.slice, ''], {
        ...DETAIL,
        mono: true,
        anchor: 'end',
        width: box.width - 160,
      }),
      hasCounts &&
        canvas.text(12, 43, [`${counts} ${state}`, counts], {
          color: path.is_stale || isEmpty ? 'fail' : 'soft',
          width: box.width - 24,
        }),
      addresses.map((address) => canvas.text(address.x, address.y, address.text, address.style)),
    ],
  );
  canvas.describe(`EndpointSlice: ${counts} ${state}`, addresses.map(({ text }) => text).join(', '));
  return box;
}

/**
 * The DNS servers, and the full names that the client looked up. Returns the box of the card.
 *
 * @param {Canvas} canvas
 * @param {PathRow} path
 * @param {OpenBox} place
 */
export function drawDns(canvas, path, place) {
  const triedNames = path.fault === 'no_dns' ? [] : path.tried;
  const pods = rowsOf(canvas.input.projection, 'pods').filter(([key]) => key.startsWith(DNS_POD_PREFIX));
  const servers = pods
    .sort(([, one], [, other]) => Number(other.ready) - Number(one.ready))
    .slice(0, 2)
    .map(([key]) => key);
  const isDown = path.has_dns_pods && !pods.some(([, row]) => row.ready);
  const podHeight = canvas.isCompact ? POD_HEIGHT_SMALL : POD_HEIGHT_WITH_STATE;
  const box = {
    ...place,
    height: 44 + (servers.length ? podHeight + 8 : isDown ? 26 : 0) + triedNames.length * LINE_HEIGHT,
  };
  const isUnreached = path.fault === 'no_dns' && path.is_egress;
  const top = box.height - triedNames.length * LINE_HEIGHT;
  const options = {
    tone: isDown ? 'fail' : 'api-server',
    className: 'outlined',
    aliases: isDown ? [`pods/${DNS_POD_PREFIX}*`] : [],
  };
  drawCard(canvas, 'network/dns', box, { ...options, layer: 'back' }, () => [
    icon(Globe, 12, 11, 17),
    canvas.text(36, 20, t('Cluster DNS'), { size: 14, bold: true }),
    isUnreached &&
      canvas.text(box.width - 12, 20, t('not reached'), {
        size: 12,
        bold: true,
        color: 'soft',
        anchor: 'end',
      }),
    isDown &&
      !servers.length &&
      canvas.text(12, 48, t('No DNS server is ready'), { bold: true, color: 'fail' }),
    ...triedNames.map((name, index) => {
      const exists = path.fault !== 'no_name' && index === triedNames.length - 1;
      const y = top + index * LINE_HEIGHT;
      return tag(
        'g',
        { class: exists ? 'tone-ok' : 'tone-fail' },
        icon(exists ? Check : X, 12, y - 7, 14),
        canvas.text(32, y, name, { size: 12, mono: true, bold: exists, width: box.width - 40 }),
      );
    }),
  ]);
  const cells = grid({ x: box.x + 10, y: box.y + 38, width: box.width - 20 }, 2, {
    height: podHeight,
    gap: 6,
  });
  servers.forEach((key, index) => drawPod(canvas, key, cells[index], { key: `network/dns/${key}` }));
  canvas.describe(
    isDown && t('No DNS server is ready'),
    isUnreached && t('Cluster DNS: not reached.'),
    triedNames.length > 0 && t('Names tried: {names}.', { names: triedNames.join(', ') }),
  );
  return box;
}

/**
 * A button for each Service. Returns where they end.
 *
 * @param {Canvas} canvas
 * @param {PathRow} path
 * @param {number} top
 */
export function drawServices(canvas, path, top) {
  if (canvas.input.viewer.isRecording) return top;
  const { area } = canvas;
  const word = t('Service');
  canvas.label('network/services', [area.x, top + 11], word, { size: 12, color: 'soft' });
  let [x, y] = [area.x + widthOf(word, { size: 12 }) + 10, top];
  for (const key of path.services) {
    const name = nameOf(key);
    if (x + widthOf(name, { size: 12, bold: true }) + 16 > area.x + area.width) [x, y] = [area.x, y + 28];
    const options = {
      act: `scene:network:services/${key}`,
      label: t('Service {name}', { name: key }),
      width: area.width,
    };
    x +=
      drawChip(canvas, `network/services/${key}`, [x, y], name, {
        ...options,
        tone: key === path.service ? 'you' : 'plain',
      }).width + 6;
  }
  const routes = t('Routes');
  if (x + widthOf(routes, { size: 12, bold: true }) + 32 > area.x + area.width) [x, y] = [area.x, y + 28];
  if (!path.is_assumed && machinesOf(canvas.input.projection, 'worker').length > 1)
    drawChip(canvas, 'network/routes', [x, y], routes, {
      icon: Cable,
      act: 'scene:network:routes',
      label: routes,
    });
  return y + 22;
}
