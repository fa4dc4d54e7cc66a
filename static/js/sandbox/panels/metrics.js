/** The four figures of the shop and their small charts. Pure. */
import { rowsOf } from '../state/projection.js';
import { SAMPLED_SPAN } from '../state/samples.js';
import { inSeconds, formatRate, tag } from '../stage/tag.js';
import { t, formatGroupedNumber } from '../i18n.js';

/** @import { MetricsRow, TrafficRow } from '../connection/protocol.js' */
/** @import { Children } from '../stage/tag.js' */
/** @import { Projection } from '../state/projection.js' */
/** @import { Sample } from '../state/samples.js' */

const MIN_CHART_SPAN = 6e6; // shorter charts are not drawn
const SLOW_LATENCY = 100e3; // the usual latency is 12 ms

/**
 * @param {Projection} projection
 * @param {Sample[]} samples
 * @param {string} variant
 */
export function draw(projection, samples, variant) {
  const [, row] = rowsOf(projection, 'metrics')[0] ?? [];
  if (!row) return [];
  if (row.answered === undefined && !row.desired)
    return [tag('p', { class: 'empty' }, t('No shop runs here, so there are no requests to measure.'))];
  const traffic = Object.entries(projection.tables.traffic ?? {}).find(([key]) =>
    key.startsWith('users>'),
  )?.[1];
  const isPhone = variant === 'phone';
  const showsLatency =
    variant === 'full' || [row, ...samples].some(({ latency }) => (latency ?? 0) >= SLOW_LATENCY);
  const { ready = 0, desired = 0 } = row;
  const lacksPods = ready < desired;
  const maxLatency = Math.max(...samples.map(({ latency }) => latency ?? 0), 50e3);
  return [
    drawMetric('success', {
      title: variant === 'full' ? t('Requests answered') : t('Answered'),
      value: formatPercent(row.success),
      note: describeAnswered(row, traffic, { isBrief: isPhone }),
      tone: (row.success ?? 100) < 95 ? 'fail' : '',
      chart: drawChart(samples, (sample) => (sample.success ?? 100) / 100, 'fall'),
    }),
    showsLatency &&
      drawMetric('latency', {
        title: variant === 'full' ? t('Latency (p95)') : t('Latency'),
        value: formatLatency(row.latency),
        chart: drawChart(samples, (sample) => (sample.latency ?? 0) / (maxLatency * 1.15)),
      }),
    drawMetric('ready', {
      title: variant === 'full' ? t('Shop pods believed ready') : t('Believed ready'),
      value: t('{ready} of {desired}', { ready, desired }),
      note: lacksPods ? t('{count} missing', { count: desired - ready }) : t('desired'),
      tone: lacksPods ? 'wait' : '',
    }),
    drawMetric('writable', {
      title: isPhone || (variant === 'lesson' && showsLatency) ? t('Writable') : t('Control plane writable'),
      value: row.writable ? t('yes') : t('no'),
      note: describeWritable(row, { isBrief: isPhone }),
      tone: row.writable ? '' : 'fail',
    }),
  ];
}

/** @param {MetricsRow['success']} success */
const formatPercent = (success) =>
  success === null || success === undefined ? t('no requests') : `${Math.round(success)} %`;

/**
 * @param {string} name
 * @param {{title: string, value: string, note?: string, tone?: string, chart?: Children}} metric
 */
const drawMetric = (name, { title, value, note = '', tone = '', chart }) =>
  tag(
    'div',
    { class: 'cell', key: name },
    tag('span', { class: 'title' }, title),
    tag(
      'span',
      { class: 'figures' },
      tag('strong', { 'data-metric': name, class: tone }, value),
      note && tag('span', { class: 'note', 'data-metric-note': name }, note),
    ),
    chart,
  );

/**
 * @param {MetricsRow} row
 * @param {TrafficRow | undefined} traffic
 * @param {{isBrief: boolean}} options
 */
function describeAnswered({ low: lowest, failed = 0 }, traffic, { isBrief }) {
  const low =
    typeof lowest === 'number' && lowest < 100 ? t('low {percent} %', { percent: Math.round(lowest) }) : '';
  if (isBrief) return low;
  if (failed > 0)
    return [low, t('{count} failed', { count: formatGroupedNumber(failed) })].filter(Boolean).join('; ');
  return traffic ? formatRate(traffic.rate) : '';
}

/**
 * Why the control plane is writable or not: votes or space in etcd, or no running API server.
 *
 * @param {MetricsRow} row
 * @param {{isBrief: boolean}} options
 */
function describeWritable(row, { isBrief }) {
  if (!row.members) return '';
  if (row.servers === 0) return t('no API server');
  if (row.full) return t('etcd is full');
  return isBrief ? t('{voters} of {members}', row) : t('{voters} of {members} vote', row);
}

/** @param {MetricsRow['latency']} latency */
const formatLatency = (latency) =>
  latency === null || latency === undefined
    ? '–'
    : latency >= 1e6
      ? inSeconds(latency)
      : `${Math.round(latency / 1000)} ms`;

/**
 * @param {Sample[]} samples
 * @param {(sample: Sample) => number} getLevel From 0 at the bottom to 1 at the top.
 */
function drawChart(samples, getLevel, className = '') {
  if (samples.length < 2 || samples[samples.length - 1].at - samples[0].at < MIN_CHART_SPAN) return null;
  const end = samples[samples.length - 1].at;
  const points = samples.map((sample) => [
    96 - ((end - sample.at) / SAMPLED_SPAN) * 92,
    3 + (1 - getLevel(sample)) * 20,
  ]);
  return tag(
    'svg',
    {
      key: 'curve',
      class: `curve ${className}`,
      viewBox: '0 0 100 26',
      preserveAspectRatio: 'none',
      'aria-hidden': 'true',
    },
    tag('path', { d: `M${points.map(([px, py]) => `${px.toFixed(1)} ${py.toFixed(1)}`).join('L')}` }),
  );
}
