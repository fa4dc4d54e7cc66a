/** The figures of the application, and a third one while something is wrong. Pure. */
import { inSeconds } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { rowOf } from '../projection/projection.js';

/** @import { MetricsRow } from '../../shared/protocol.js' */
/** @import { Tree } from '../../shared/tag.js' */
/** @import { Projection } from '../projection/projection.js' */

const SLOW_LATENCY = 100e3; // microseconds; the usual latency is 12 ms

/** @param {Projection} projection */
export function draw(projection) {
  const row = rowOf(projection, 'metrics', 'shop');
  if (!row) return [];
  const hasApp = row.answered !== undefined || Boolean(row.desired);
  return [...(hasApp ? [drawVisitors(row), drawPods(row)] : []), drawTrouble(row)];
}

/** @param {MetricsRow} row */
function drawVisitors({ success }) {
  const value = typeof success === 'number' ? `${Math.round(success)} %` : '–';
  return drawMetric('success', value, t('of visitors get their page'), (success ?? 100) < 95 ? 'fail' : '');
}

/**
 * The pods of a dead machine count as ready until the cluster notices.
 *
 * @param {MetricsRow} row
 */
function drawPods({ ready = 0, desired = 0 }) {
  const value = t('{ready} of {desired}', { ready, desired });
  return drawMetric('ready', value, t('pods are listed as ready'), ready < desired ? 'wait' : '');
}

/** @param {MetricsRow} row */
function drawTrouble({ writable, members, servers, full, latency }) {
  if (members && !writable) {
    const reason = full ? t('etcd is full') : t('etcd takes no writes');
    return drawMetric(
      'writable',
      t('Changes fail'),
      servers === 0 ? t('no API server answers') : reason,
      'fail',
    );
  }
  if (!latency || latency < SLOW_LATENCY) return null;
  return drawMetric('latency', inSeconds(latency), t('for the slowest pages'), 'wait');
}

/** @type {(name: string, value: string, meaning: string, tone: string) => Tree} */
const drawMetric = (name, value, meaning, tone) =>
  tag('p', { key: name }, tag('strong', { 'data-metric': name, class: tone }, value), ' ', meaning);
