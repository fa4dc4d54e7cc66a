/** The texts on the card of an object. */
import { t } from '../../../shared/i18n.js';
import { rowOf } from '../../projection/projection.js';
import { findManager } from './controllers.js';
import { countReady, isActive, isCustom, podsBelow } from './model.js';

/** @import { ClaimDisk } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { TextColor, TextStyle, Wordings } from '../kit/canvas.js' */
/** @import { Input } from '../kit/types.js' */
/** @import { Item } from './model.js' */

/** @typedef {TextStyle & {text: Wordings, wraps?: boolean}} Line */
/** @typedef {(item: Item, input: Input) => (Line | false | '' | null | undefined)[]} ListLines */
/** @typedef {{wants: string, was?: string, has: string, color: TextColor}} Counts */

const RECENT_DURATION = 60e6; // how long a change counts as recent, in microseconds
/** @type {Record<string, TextColor>} */
const OUTCOME_COLORS = { Complete: 'ok', Failed: 'fail' };

/** @type {(text: Wordings) => Line} */
const alarmLine = (text) => ({ text, color: 'fail', bold: true });
/** @type {(text: Wordings) => Line} */
const boldLine = (text) => ({ text, color: 'ink', bold: true });

/**
 * The count of an owner: what it `wants`, what it wanted before, and what it `has`.
 *
 * @type {(item: Item, now: number) => Counts | null}
 */
export function describeCounts(item, now) {
  const pods = podsBelow(item);
  if (item.wants === undefined) return null;
  if (item.kind === 'Job')
    return {
      wants: t('{done} of {count} succeeded', { done: item.succeeded, count: item.wants }),
      has: item.outcome || t('{count} active', { count: pods.filter(isActive).length }),
      color: OUTCOME_COLORS[item.outcome ?? ''] ?? 'soft',
    };
  const ready = countReady(pods);
  // The status of a DaemonSet is written after its pods.
  const wants = item.kind === 'DaemonSet' ? Math.max(item.wants, pods.filter(isActive).length) : item.wants;
  return {
    wants: t('wants {count}', { count: wants }),
    was:
      item.was && now - item.was[1] < RECENT_DURATION ? t('was {count}', { count: item.was[0] }) : undefined,
    has: t('{count} ready', { count: ready }),
    color: ready < item.wants ? 'wait' : 'soft',
  };
}

/**
 * The ready endpoints of a Service, and those among them whose pod no longer exists.
 *
 * @type {(projection: Projection, key: string) => {ready: string[], stale: string[]}}
 */
export function endpointsOf(projection, key) {
  const ready = rowOf(projection, 'services', key)?.ready ?? [];
  return { ready, stale: ready.filter((pod) => !rowOf(projection, 'pods', pod)) };
}

/** @type {(count: number) => string} */
export const formatEndpointCount = (count) =>
  count === 1 ? t('1 endpoint') : t('{count} endpoints', { count });

/**
 * Where the disk of a claim is, longest wording first.
 *
 * @param {ClaimDisk} disk
 */
export function describeDisk({ state, node }) {
  const words = {
    '': t('has a volume'),
    local: t('disk on {node}', { node }),
    attaching: t('attaching to {node}', { node }),
    attached: t('disk attached to {node}', { node }),
    detaching: t('detaching from {node}', { node }),
    detached: t('disk not attached'),
  }[state];
  return [words, node || t('detached')];
}

/** @type {ListLines} */
function buildWebhookLines(item, { projection }) {
  const count = endpointsOf(projection, item.service ?? '').ready.length;
  const endpoints = [
    `${formatEndpointCount(count)} · failurePolicy: ${item.policy}`,
    formatEndpointCount(count),
  ];
  return [
    { text: t('must approve {requests}', { requests: item.checks }), wraps: true },
    item.selector && { text: t('in namespaces with {selector}', item), wraps: true },
    item.service && { text: t('calls Service {service}', item), wraps: true },
    item.service && (count ? boldLine(endpoints) : alarmLine(endpoints)),
  ];
}

/**
 * A card counts the pods themselves. Without a controller manager, the stored status may say otherwise.
 *
 * @type {ListLines}
 */
function buildStatusLines(item, input) {
  const { ready } = item;
  if (ready === undefined || ready === countReady(podsBelow(item)) || findManager(input)?.works) return [];
  const text = [t('its status still says {ready} ready', { ready }), t('status: {ready} ready', { ready })];
  return [{ text, color: 'wait' }];
}

/** @type {Record<string, ListLines>} */
const LINES = {
  ReplicaSet: buildStatusLines,
  Deployment: (item, input) => [
    ...buildStatusLines(item, input),
    item.limits &&
      item.children.length > 1 && { text: `maxSurge ${item.limits[0]} · maxUnavailable ${item.limits[1]}` },
    item.stuck && alarmLine('ProgressDeadlineExceeded'),
  ],
  StatefulSet: (item, { now }) => {
    const stuckPod = item.pods.find(
      ({ row }) => row.deleting !== null && now - row.deleting > RECENT_DURATION,
    );
    if (!stuckPod) return [];
    const values = {
      name: stuckPod.name,
      minutes: Math.floor((now - (stuckPod.row.deleting ?? now)) / 60e6),
    };
    const text = t(
      '{name} has been Terminating for {minutes} min. It cannot be replaced until it is gone.',
      values,
    );
    return [{ text, color: 'wait', bold: true, wraps: true }];
  },
  DaemonSet: () => [{ text: t('one pod for each eligible node') }],
  Job: ({ failed = 0, limit, outcome, reason = '' }) => [
    failed > 0 && boldLine(t('{failed} failed · backoffLimit {limit}', { failed, limit })),
    outcome === 'Failed' && alarmLine(reason),
  ],
  CronJob: (item) => [item.schedule && { ...boldLine(item.schedule), mono: true }],
  Service: (item, { projection }) => {
    const { ready, stale } = endpointsOf(projection, `${item.namespace}/${item.name}`);
    const count = formatEndpointCount(ready.length);
    const text = item.selector ? [`${count} · ${t('selects {selector}', item)}`, count] : count;
    return [
      ready.length || !item.selector ? { text } : { text, color: 'wait', bold: true },
      item.headless && { text: [t('headless: a DNS name for each pod'), t('headless')] },
      stale.length > 0 && alarmLine(t('{count} still listed, but its pod is gone', { count: stale.length })),
    ];
  },
  PersistentVolumeClaim: (item) => [
    item.disk && boldLine(describeDisk(item.disk)),
    {
      text: `${item.phase} · ${item.size}`,
      color: item.phase === 'Bound' ? 'soft' : 'wait',
      isDetail: item.phase === 'Bound' && Boolean(item.disk),
    },
  ],
  ResourceQuota: ({ amounts = [] }) =>
    amounts.map(([name, used, hard]) => ({
      ...boldLine(t('{name}: {used} of {hard} used', { name, used: used || '?', hard })),
      color: used === hard ? 'wait' : 'ink',
    })),
  PodDisruptionBudget: (item, { now }) => [
    { text: t('{rule} · {healthy} healthy', item) },
    { ...boldLine(t('evictions allowed: {allowed}', item)), color: item.allowed ? 'ok' : 'wait' },
    !item.allowed &&
      item.evictions &&
      now - item.evictions.at < RECENT_DURATION / 6 && {
        ...alarmLine(t('Eviction of {pod} refused', item.evictions)),
        wraps: true,
      },
  ],
  HorizontalPodAutoscaler: ({ range, usage, waits }) => [
    waits
      ? { text: t('waits before it scales down'), color: 'wait', bold: true }
      : { text: t('{least} to {most} pods', { least: range?.[0], most: range?.[1] }) },
    usage && { text: t('{name}: {amount} per pod', usage) },
    usage && boldLine(t('{percent} % of the request', usage)),
    usage && { text: t('target: {target} %', usage) },
  ],
  ValidatingWebhookConfiguration: buildWebhookLines,
  MutatingWebhookConfiguration: buildWebhookLines,
};

/** @type {(item: Pick<Item, 'refusal'>) => Line[]} */
export const buildRefusalLines = ({ refusal }) =>
  refusal
    ? [
        alarmLine([t('The API server refuses its new pods:'), t('New pods are refused:')]),
        { text: refusal, color: 'fail', wraps: true },
      ]
    : [];

/** @type {(item: Item, now: number) => Line[]} */
export function buildDeletionLines({ deleting, finalizers = [] }, now) {
  if (!deleting) return [];
  const seconds = Math.max(Math.floor((now - deleting) / 1e6), 0);
  return [
    { text: t('marked for deletion {seconds} s ago', { seconds }), color: 'wait', bold: true, wraps: true },
    ...finalizers.map((name) => ({ ...alarmLine(t('waits for finalizer {name}', { name })), wraps: true })),
  ];
}

/**
 * @param {Item} item
 * @param {Input} input
 * @returns {Line[]}
 */
export function buildLines(item, input) {
  const isBuiltIn = !isCustom(item);
  const finalizers = isBuiltIn || item.deleting ? [] : (item.finalizers ?? []);
  /** @type {ReturnType<ListLines>} */
  const lines = [
    ...((isBuiltIn && LINES[item.kind]?.(item, input)) || []),
    ...(item.entries ?? []).map(([name, value]) => ({ ...boldLine(`${name}: ${value}`), mono: true })),
    ...finalizers.map((name) => ({ text: t('finalizer {name}', { name }), wraps: true })),
    !isBuiltIn &&
      item.targets && {
        text: t('owns the workload {name}', { name: item.targets[0].split('/').at(-1) }),
        wraps: true,
      },
    item.paused && { text: t('paused'), color: 'wait' },
    ...buildRefusalLines(item),
    ...buildDeletionLines(item, input.now),
  ];
  return lines.filter((line) => !!line);
}
