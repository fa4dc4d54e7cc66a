/** The four figures of the shop and their small charts. Pure. */
import { rowsOf } from '../state/projection.js';
import { SAMPLED_SPAN } from '../state/samples.js';
import { inSeconds, formatRate, tag } from '../stage/tag.js';
import { t, whole } from '../i18n.js';

/** @import { Projection } from '../state/projection.js' */
/** @import { Sample } from '../state/samples.js' */

const CURVE_LEAST = 6e6; // shorter charts are not drawn
const SLOW = 100e3; // the usual latency is 12 ms

/**
 * @param {Projection} projection
 * @param {Sample[]} samples
 * @param {string} variant
 */
export function trees(projection, samples, variant) {
  const [, row] = rowsOf(projection, 'metrics')[0] ?? [];
  if (!row) return [];
  if (row.answered === undefined && !row.desired)
    return [tag('p', { class: 'empty' }, t('No shop runs here, so there are no requests to measure.'))];
  const rate = Object.entries(projection.tables.traffic ?? {}).find(([key]) => key.startsWith('users>'))?.[1];
  const none = row.success === null || row.success === undefined;
  const showsLatency = variant === 'full' || [row, ...samples].some(({ latency }) => latency >= SLOW);
  const short = row.ready < row.desired;
  return [
    cell(
      'success',
      variant === 'full' ? t('Requests answered') : t('Answered'),
      percent(row.success),
      answeredNote(row, rate, variant === 'phone'),
      !none && row.success < 95 ? 'fail' : '',
      curve(samples, (sample) => sample.success ?? 100, 0, 100, 'fall'),
    ),
    showsLatency &&
      cell(
        'latency',
        variant === 'full' ? t('Latency (p95)') : t('Latency'),
        milliseconds(row.latency),
        '',
        '',
        curve(
          samples,
          (sample) => sample.latency,
          0,
          Math.max(...samples.map((sample) => sample.latency), 50e3) * 1.15,
        ),
      ),
    cell(
      'ready',
      variant === 'full' ? t('Shop pods believed ready') : t('Believed ready'),
      t('{ready} of {desired}', { ready: row.ready ?? 0, desired: row.desired ?? 0 }),
      short ? t('{count} missing', { count: row.desired - row.ready }) : t('desired'),
      short ? 'wait' : '',
    ),
    cell(
      'writable',
      variant === 'phone' || (variant === 'lesson' && showsLatency)
        ? t('Writable')
        : t('Control plane writable'),
      row.writable ? t('yes') : t('no'),
      writableNote(row, variant === 'phone'),
      row.writable ? '' : 'fail',
    ),
  ];
}

const percent = (success) =>
  success === null || success === undefined ? t('no requests') : `${Math.round(success)} %`;

const cell = (name, title, figure, note, kind, more) =>
  tag(
    'div',
    { class: 'cell', key: name },
    tag('span', { class: 'title' }, title),
    tag(
      'span',
      { class: 'figures' },
      tag('strong', { 'data-metric': name, class: kind }, figure),
      note && tag('span', { class: 'note', 'data-metric-note': name }, note),
    ),
    more,
  );

function answeredNote(row, rate, brief) {
  const low = row.low < 100 ? t('low {percent} %', { percent: Math.round(row.low) }) : '';
  if (brief) return low;
  if (row.failed > 0)
    return [low, t('{count} failed', { count: whole(row.failed) })].filter(Boolean).join('; ');
  return rate ? formatRate(rate.rate) : '';
}

/** Why the control plane is writable or not: votes or space in etcd, or no running API server. */
function writableNote(row, brief) {
  if (!row.members) return '';
  if (row.servers === 0) return t('no API server');
  if (row.full) return t('etcd is full');
  return brief ? t('{voters} of {members}', row) : t('{voters} of {members} vote', row);
}

const milliseconds = (latency) =>
  latency === null || latency === undefined
    ? '–'
    : latency >= 1e6
      ? inSeconds(latency)
      : `${Math.round(latency / 1000)} ms`;

function curve(samples, value, low, high, kind = '') {
  if (samples.length < 2 || samples[samples.length - 1].at - samples[0].at < CURVE_LEAST) return null;
  const end = samples[samples.length - 1].at;
  const points = samples.map((sample) => [
    96 - ((end - sample.at) / SAMPLED_SPAN) * 92,
    3 + (1 - (value(sample) - low) / (high - low)) * 20,
  ]);
  return tag(
    'svg',
    {
      key: 'curve',
      class: `curve ${kind}`,
      viewBox: '0 0 100 26',
      preserveAspectRatio: 'none',
      'aria-hidden': 'true',
    },
    tag('path', { d: `M${points.map(([px, py]) => `${px.toFixed(1)} ${py.toFixed(1)}`).join('L')}` }),
  );
}
