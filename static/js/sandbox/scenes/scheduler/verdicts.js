/** The scheduler's result for one node: the filter that rejects it, or its score. */
import { Ban, Check, Trophy } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { icon } from '../kit/icons.js';
import { drawCard } from '../kit/shapes.js';
import { formatAmount, formatCpus } from './model.js';
import { findScheduler } from './queue.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Model, Node } from './model.js' */

/** @type {Record<string, string>} */
const FILTERS = {
  NodeName: t('the pod names another node'),
  NodeUnschedulable: t('the node is cordoned'),
  TaintToleration: t('a taint is not tolerated'),
  NodeAffinity: t('its labels do not match'),
  NodePorts: t('the host port is taken'),
  VolumeRestrictions: t('the volume is in use'),
  VolumeBinding: t('no volume is available here'),
  NodeVolumeLimits: t('it can attach no more disks'),
  VolumeZone: t('the volume is in another zone'),
  DynamicResources: t('no device is available here'),
  PodTopologySpread: t('the spread would be uneven'),
  InterPodAffinity: t('a rule about other pods fails'),
};
/** @type {Record<string, string>} */
const SCORERS = {
  NodeResourcesFit: t('free room'),
  NodeResourcesBalancedAllocation: t('CPU/memory balance'),
  PodTopologySpread: t('spread'),
  TaintToleration: t('taints'),
  NodeAffinity: t('labels'),
  InterPodAffinity: t('other pods'),
};

/**
 * The title and up to two lines, each with alternative texts; null if the node was not evaluated.
 *
 * @param {Model} model
 * @param {Node} node
 */
export function buildVerdict({ subject }, { name, free }) {
  if (!subject) return null;
  const { refusals = {}, scores = {}, node: chosen } = subject.decision;
  if (refusals[name]) {
    const [plugin, reason] = refusals[name];
    const lackingResource = /** @type {const} */ (['cpu', 'memory']).find(
      (resource) =>
        reason.includes(resource) && !subject.pod.node && subject.requests[resource] > free[resource],
    );
    const amounts = lackingResource && {
      asked:
        lackingResource === 'cpu'
          ? formatCpus(subject.requests.cpu)
          : formatAmount(lackingResource, subject.requests[lackingResource]),
      free: formatAmount(lackingResource, Math.max(free[lackingResource], 0)),
    };
    const firstReason = reason.split(', ')[0];
    const why = amounts
      ? [t('needs {asked}, {free} free', amounts), firstReason]
      : [FILTERS[plugin] ?? t('too little was free')];
    const title = plugin === 'NodeResourcesFit' ? [firstReason, t('Filtered out')] : [t('Filtered out')];
    return { tone: 'fail', icon: Ban, title, lines: [why, [t('filter {plugin}', { plugin }), plugin]] };
  }
  if (!scores[name]) return null;
  const { total, parts } = scores[name];
  const allScores = Object.values(scores);
  const winner = { tone: 'scheduler', icon: Trophy };
  if (allScores.length === 1)
    return {
      ...winner,
      title: [name === chosen ? t('Chosen') : t('Fits')],
      lines: [[t('the only node that fits')]],
    };
  const best = allScores.reduce((one, other) => (other.total > one.total ? other : one));
  const pointsBehind = best.total - total;
  // The differences from the best node for each plugin, with the largest loss first.
  const differences = parts
    .map(([plugin, value], index) => ({ plugin, gain: value - best.parts[index][1] }))
    .filter(({ gain }) => gain && pointsBehind)
    .sort((one, other) => one.gain - other.gain)
    .map(({ plugin, gain }) => `${SCORERS[plugin] ?? plugin} ${gain < 0 ? '−' : '+'}${Math.abs(gain)}`);
  const detail = differences.map((_, index) => differences.slice(0, differences.length - index).join(' · '));
  const isTie = allScores.filter((score) => score.total === total).length > 1;
  // Only a learner chooses a node that is behind.
  if (name !== chosen || pointsBehind) {
    const rank = pointsBehind
      ? t('fits, {behind} below the best', { behind: pointsBehind })
      : isTie
        ? t('fits, and ties with the best')
        : t('the highest score');
    return { tone: 'plain', icon: Check, title: [t('Score {total}', { total })], lines: [[rank], detail] };
  }
  const rank = isTie ? t('a tie, decided at random') : t('the highest score');
  return { ...winner, title: [t('Chosen: score {total}', { total })], lines: [[rank], detail] };
}

/**
 * The alternative texts for a verdict in one line, after the zone of the node.
 *
 * @param {NonNullable<ReturnType<typeof buildVerdict>>} verdict
 * @param {string} [zone]
 */
export function summarizeVerdict({ tone, title, lines: [[reason]] }, zone) {
  const wordings = [`${title[0]} · ${reason}`, ...(tone === 'fail' ? [reason] : []), ...title];
  return zone ? wordings.map((wording) => `${zone} · ${wording}`) : wordings;
}

/**
 * @param {Canvas} canvas
 * @param {Node} node
 * @param {NonNullable<ReturnType<typeof buildVerdict>>} verdict
 * @param {Box} box Below 60 px of height it has only one line under the title.
 */
export function drawVerdict(canvas, node, verdict, box) {
  const lines = verdict.lines.filter((line) => line.length);
  const { address } = findScheduler(canvas.input.projection);
  const pale = !canvas.isInCast(`machines/${node.name}`, `components/${address}`);
  const className = verdict.tone === 'plain' ? '' : 'tinted';
  drawCard(
    canvas,
    `scheduler/verdict/${node.name}`,
    pale ? { ...box, height: className ? 46 : 32 } : box,
    { tone: verdict.tone, className, radius: 10, pale },
    () => [
      icon(verdict.icon, 10, 8, 16),
      canvas.text(32, 16, verdict.title, { size: 14, bold: true, color: 'tone', width: box.width - 40 }),
      lines.slice(0, box.height < 60 ? 1 : 2).map((line, index) =>
        canvas.text(10, 35 + index * 17, line, {
          size: 12,
          color: index ? 'soft' : 'ink',
          isDetail: index > 0 || !className,
          width: box.width - 16,
        }),
      ),
    ],
  );
}
