/** Above the nodes: the scheduler, the pods without a node, and the pod whose scheduling is explained. */
import { Ban, CircleCheck, Clock } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { joinLabel } from '../../../shared/tag.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { grid } from '../kit/boxes.js';
import { DETAIL, SOFT, widthOf } from '../kit/canvas.js';
import { icon } from '../kit/icons.js';
import { drawComponent, drawMachine } from '../kit/machines.js';
import { drawPod, drawPodGroup, POD_HEIGHT_WITH_STATE, readPod } from '../kit/pods.js';
import { drawCard, drawChip } from '../kit/shapes.js';
import { isManual, describeRequests } from './model.js';

/** @import { ComponentRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Input } from '../kit/types.js' */
/** @import { Model } from './model.js' */

export const QUEUE_HEIGHT = 104;
export const SUBJECT_HEIGHT = 84;

/**
 * The scheduler to show: the leader, or else one that runs. `works`: it can decide now.
 *
 * @param {Projection} projection
 */
export function findScheduler(projection) {
  const replicas = rowsOf(projection, 'components').filter(([, row]) => row.program === 'scheduler');
  /** @param {ComponentRow} row */
  const isRunning = (row) => row.running && rowOf(projection, 'machines', row.machine)?.power;
  const [address, row] =
    replicas.find(([, replica]) => isRunning(replica) && replica.leads) ??
    replicas.find(([, replica]) => isRunning(replica)) ??
    replicas[0] ??
    [];
  return {
    address,
    host: row?.machine,
    others: replicas
      .map(([other]) => `components/${other}`)
      .filter((other) => other !== `components/${address}`),
    works: Boolean(row && isRunning(row) && row.leads && !row.frozen),
  };
}

/** @type {(canvas: Canvas, model: Model, box: Box) => void} */
export function drawScheduler(canvas, { waiting }, box) {
  const { address, host, others, works } = findScheduler(canvas.input.projection);
  if (!address || !host) return;
  const detail = !works
    ? [t('waits for the Lease'), t('stands by')]
    : waiting.length
      ? [t('filters, scores, binds'), t('leads')]
      : [t('watches for new pods'), t('leads')];
  drawComponent(canvas, address, drawMachine(canvas, host, box), {
    detail,
    detailColor: works ? 'soft' : 'wait',
    active: true, // the scene is its inside
    aliases: others.length ? others : undefined,
  });
  canvas.describe(works ? t('The scheduler on {host} leads.', { host }) : t('No scheduler is working.'));
}

/** @type {(canvas: Canvas, model: Model, box: Box) => void} */
export function drawQueue(canvas, { waiting, requestsOf }, box) {
  const count = waiting.length;
  const title = count ? t('Pods without a node: {count}', { count }) : t('Pods without a node');
  drawCard(
    canvas,
    'scheduler/queue',
    box,
    { layer: 'back', className: 'tray', pale: !count && canvas.hasCast },
    () => [
      canvas.text(12, 18, [title, t('Waiting: {count}', { count })], { bold: true, width: box.width - 24 }),
      !count && canvas.text(12, 62, t('Every pod has a node.'), DETAIL),
    ],
  );
  const room = { x: box.x + 10, y: box.y + 33, width: box.width - 20 };
  const columns = Math.max(Math.floor((room.width + 8) / 176), 1);
  const cells = grid(room, Math.min(count, columns), { columns, height: POD_HEIGHT_WITH_STATE, gap: 8 });
  cells.forEach((cell, index) => {
    const [key] = waiting[index];
    if (index === columns - 1 && count > columns)
      drawPodGroup(
        canvas,
        waiting.slice(index).map((entry) => readPod(canvas.input, entry)),
        cell,
      );
    else drawPod(canvas, key, cell, { detail: describeRequests(requestsOf(key)) });
  });
  canvas.describe(count ? `${title}.` : t('Every pod has a node.'));
}

/**
 * The result of a pod's scheduling so far.
 *
 * @param {Input} input
 * @param {NonNullable<Model['subject']>} subject
 */
function describeOutcome({ projection, tables }, { pod: row, decision }) {
  const node = row.node || decision.node;
  if (node) {
    const text = row.node ? t('is assigned to {node}', { node }) : t('will be bound to {node}', { node });
    return { tone: 'scheduler', icon: CircleCheck, text, note: '' };
  }
  const waitingOutcome = { tone: 'wait', icon: Clock, note: t('It stays Pending.') };
  if (decision.nominated)
    return {
      ...waitingOutcome,
      text: t('waits for {nominated}', decision),
      note: t('Pods of lower priority must leave.'),
    };
  if (decision.unschedulable)
    return { ...waitingOutcome, tone: 'fail', icon: Ban, text: t('fits on no node') };
  if (isManual({ tables })) return { ...waitingOutcome, text: t('waits for you'), note: '' };
  if (findScheduler(projection).works)
    return { ...waitingOutcome, text: t('waits for a decision'), note: '' };
  return { ...waitingOutcome, text: t('waits for the scheduler'), note: t('Nobody chooses its node.') };
}

/** @type {(canvas: Canvas, model: Model, box: Box) => void} */
export function drawSubject(canvas, { subject, nodes }, box) {
  if (!subject) {
    // The rows have only the latest decisions. An older one is fetched by making its pod the focus.
    const { selected } = canvas.input.viewer;
    const act = selected?.startsWith('pods/') ? `scene:scheduler:${selected}` : undefined;
    const hint = act
      ? t('Show why the selected pod got its node')
      : t('Select a pod to see why it got its node.');
    drawCard(
      canvas,
      'scheduler/hint',
      box,
      { layer: 'back', className: 'placeholder', tone: 'you', act, label: hint },
      () => [
        canvas.text(
          14,
          box.height / 2 - 10,
          t('The scheduler filters the nodes, then scores those that are left.'),
          {
            color: 'soft',
            width: box.width - 20,
          },
        ),
        canvas.text(14, box.height / 2 + 10, hint, act ? { bold: true, color: 'tone' } : SOFT),
      ],
    );
    return;
  }
  const { key, pod: row, requests, decision } = subject;
  const outcome = describeOutcome(canvas.input, subject);
  const name = key.slice(key.indexOf('/') + 1);
  const shortName = name.replace(/-\w{8,10}(?=-\w{5}$)/, '-…'); // without the hash of its ReplicaSet
  const tolerated = (decision.tolerates ?? []).map((taint) => t('tolerates {taint}', { taint }));
  // A learner who decides needs to see that, too. Otherwise the verdict on the node says it.
  if (isManual(canvas.input) && !tolerated.length && nodes.some((node) => node.row?.taints.length))
    tolerated.push(t('no toleration'));
  const rules = [...(decision.rules ?? []), ...tolerated];
  const [requestsText] = describeRequests(requests);
  const label = joinLabel(`${name} ${outcome.text}`, requestsText, ...rules);
  const reference = row.node ? `field/pods/${key}/spec.nodeName` : `missing/schedule/${key}`;
  const top = rules.length ? 18 : 31;
  const width = box.width - 52;
  const options = { tone: outcome.tone, className: 'outlined', reference, label };
  drawCard(canvas, 'scheduler/subject', box, options, () => [
    icon(outcome.icon, 13, top - 10, 20),
    canvas.text(
      42,
      top,
      [name, shortName, row.app, t('The pod')].map((who) => `${who} ${outcome.text}`),
      { size: 16, bold: true, width },
    ),
    canvas.text(42, top + 21, [[requestsText, outcome.note].filter(Boolean).join(' · '), requestsText], {
      color: 'soft',
      width,
    }),
  ]);
  let x = box.x + 42;
  rules.forEach((rule, index) => {
    const room = box.x + box.width - 10 - x;
    const wordings = [rule, rule.replace(/:\w+$/, '')];
    if (index && widthOf(wordings[1], { size: 12, mono: true }) + 16 > room) return;
    x +=
      drawChip(canvas, `scheduler/rule/${index}`, [x, box.y + 54], wordings, {
        tone: 'scheduler',
        mono: true,
        width: room,
      }).width + 6;
  });
  canvas.describe(`${label}.`);
}
