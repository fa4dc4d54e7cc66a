/**
 * The line above the stage of a lesson: how the visitors of the shop fare, and the time since the learner's
 * last command. Pure.
 */
import { rowOf } from '../state/projection.js';
import { clock, inMinutes, tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Projection } from '../state/projection.js' */

const EXACT_BELOW = 3e6; // microseconds

/**
 * @param {Projection} projection
 * @param {number} now
 * @param {boolean} [isLesson] There the time is written as a duration, because "0:45" is the lesson's clock.
 */
export function trees(projection, now, isLesson = false) {
  const row = rowOf(projection, 'metrics', 'shop');
  if (!row || row.answered === undefined) return [];
  if (row.act === undefined)
    return [
      tag('strong', { key: 'figure' }, `${row.success ?? 100} %`),
      tag('span', { key: 'of' }, t('of visitors get their page')),
    ];
  const [answered, failed] = row.before ?? [0, 0],
    since = Math.max(now - row.act, 0),
    errors = row.failed - failed,
    all = row.answered - answered + errors;
  return [
    tag(
      'strong',
      { key: 'figure', 'data-since': Math.round(now - row.act) },
      isLesson ? duration(since) : clock(since),
    ),
    tag('span', { key: 'of', lang: 'en' }, afterWords(row.did ?? '')),
    all > 0 &&
      tag('span', { key: 'errors', class: errors ? 'errors some' : 'errors' }, ...visitorWords(errors, all)),
  ];
}

/**
 * @param {number} errors
 * @param {number} all
 */
function visitorWords(errors, all) {
  if (all === 1) return [tag('b', null, t('1 visitor')), errors ? t('got an error') : t('got the page')];
  return errors
    ? [tag('b', null, t('{errors} of {all}', { errors, all })), t('visitors got an error')]
    : [tag('b', null, t('All {all}', { all })), t('visitors got their page')];
}

/** @param {number} since In microseconds. The first steps after a command are milliseconds apart. */
const duration = (since) =>
  since > 0 && since < EXACT_BELOW
    ? t('{seconds} s', { seconds: (since / 1e6).toFixed(3) })
    : inMinutes(since / 1e6);

/**
 * "You cut the power of worker-2" as "after you cut the power of worker-2".
 *
 * @param {string} did
 */
function afterWords(did) {
  if (/^You (typed|applied)/.test(did)) return 'after your last command'; // it would not fit
  return did ? `after ${did.charAt(0).toLowerCase()}${did.slice(1)}` : '';
}
