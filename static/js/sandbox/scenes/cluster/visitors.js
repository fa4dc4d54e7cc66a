/** The requests of visitors, and the workers whose pods answer them or fail to. */
import { Users } from 'lucide';
import { formatRate } from '../../../shared/format.js';
import { t } from '../../../shared/i18n.js';
import { findOwnService, findVisitorsHop, rowOf, rowsOf } from '../../projection/projection.js';
import { bottomOf, centreOf, rightOf } from '../kit/boxes.js';
import { machineRow } from '../kit/machines.js';
import { drawArrow, drawChip } from '../kit/shapes.js';
import { isSilent } from './workers.js';

/** @import { Projection } from '../../projection/projection.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { ArrowOptions } from '../kit/shapes.js' */
/** @import { Workers } from './workers.js' */

const ALWAYS_SHOWN_FROM = 420; // px of height
const BRANCH_WIDTH = 70; // px beside the chip, for the first arrow and its rate

/**
 * The height of the visitors in px. It is reserved even without responses, so the layout is stable.
 *
 * @param {Canvas} canvas
 */
export const heightOfVisitors = (canvas) => {
  const { input, isBare } = canvas;
  const isShown = !isBare || input.height >= ALWAYS_SHOWN_FROM || canvas.isNamed('visitors');
  return isShown && rowOf(input.projection, 'metrics', 'shop')?.answered !== undefined ? 44 : 0;
};

/**
 * Returns where the drawing ends.
 *
 * @param {Canvas} canvas
 * @param {Workers} workers
 */
export function drawVisitors(canvas, { boxes, frame, bottom }) {
  if (!heightOfVisitors(canvas)) return bottom;
  const { projection } = canvas.input;
  const success = rowOf(projection, 'metrics', 'shop')?.success ?? 100;
  const y = bottom + 31;
  const loads = sumLoadsByNode(projection, success < 100);
  const hasFailures = Object.values(loads).some(({ failed }) => failed) || success < 100;
  const targets = frame
    ? [
        {
          name: 'all',
          box: frame,
          rate: rowOf(projection, 'traffic', findVisitorsHop(projection))?.rate ?? 0,
          failed: hasFailures,
        },
      ]
    : Object.entries(boxes).map(([name, box]) => ({ name, box, ...(loads[name] ?? { rate: 0, failed: 0 }) }));
  // A request that reaches no pod has no arrow.
  const tellsOfErrors = hasFailures && !targets.some(({ failed }) => failed);
  let title = hasFailures ? [t('traffic')] : [t('traffic: no errors'), t('traffic')];
  const service = findOwnService(projection)?.split('/')[1];
  if (service) title = [t('traffic to {service}', { service }), ...title];
  if (tellsOfErrors) title = [t('traffic: recent errors'), t('recent errors'), t('errors')];
  const source = drawChip(canvas, 'visitors', [canvas.area.x, y - 11], title, {
    icon: Users,
    aliases: ['visitors'],
    tone: tellsOfErrors ? 'fail' : 'plain',
    width: Math.max(((frame ?? Object.values(boxes)[0])?.width ?? 0) - BRANCH_WIDTH, BRANCH_WIDTH),
  });
  // Failing ones are drawn last, so that they are on top.
  for (const { name, box, rate, failed } of targets.toSorted(
    (one, other) => Number(one.failed) - Number(other.failed),
  )) {
    if (!rate && !failed) continue;
    const x = Math.max(centreOf(box)[0], rightOf(source) + 20);
    const path = [
      [rightOf(source), y],
      [x - 8, y],
      [x - 2, y - 2],
      [x, y - 8],
      [x, bottomOf(box)],
    ];
    /** @type {ArrowOptions} */
    const line = failed ? { tone: 'fail', end: 'cross' } : { tone: 'plain' };
    drawArrow(canvas, `requests/${name}`, path, { ...line, flows: true });
    const wordings = failed
      ? [
          frame ? t('last 10 s: {percent} % failed', { percent: 100 - success }) : t('failed requests'),
          t('failed'),
        ]
      : [formatRate(rate)];
    const width = rightOf(box) - x - 12;
    canvas.label(`rate/${name}`, [x + 14, bottom + 16], wordings, {
      size: 12,
      bold: Boolean(failed),
      color: failed ? 'fail' : 'soft',
      width,
    });
  }
  canvas.describe(t('{percent} % of the requests of visitors succeed.', { percent: success }));
  return y + 11;
}

/**
 * The requests per second that the pods of each node get from visitors, and all that fail there, also between
 * pods. A request that enters the cluster at a lost machine names no pod, so after an error all its requests
 * count as failed.
 *
 * @param {Projection} projection
 * @param {boolean} hasErrors
 */
function sumLoadsByNode(projection, hasErrors) {
  /** @type {Record<string, {rate: number, failed: number}>} */
  const loads = {};
  for (const [name, hop] of rowsOf(projection, 'traffic'))
    for (const [key, { rate, failed = 0 }] of Object.entries(hop.per_pod ?? {})) {
      const node = rowOf(projection, 'pods', key)?.node ?? '';
      const { power, cable } = machineRow(projection, node);
      const load = (loads[node] ??= { rate: 0, failed: 0 });
      if (name === findVisitorsHop(projection)) load.rate += rate;
      if (!isAvoided(projection, key)) load.failed += failed + (hasErrors && !(power && cable) ? rate : 0);
    }
  return loads;
}

/**
 * Whether a pod is on a silent node, and the working nodes have taken it out of their rules. The rates cover
 * ten seconds, so they still have its earlier failures.
 *
 * @type {(projection: Projection, key: string) => boolean}
 */
function isAvoided(projection, key) {
  const pod = rowOf(projection, 'pods', key);
  if (!pod || !isSilent(projection, pod.node)) return false;
  const addresses = rowsOf(projection, 'proxies')
    .filter(([name]) => machineRow(projection, name).power && machineRow(projection, name).cable)
    .flatMap(([, { rules = {} }]) => Object.values(rules).flat());
  return addresses.length > 0 && !addresses.includes(pod.ip);
}
