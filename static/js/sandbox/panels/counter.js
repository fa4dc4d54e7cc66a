/**
 * The line above the stage of a lesson: how the visitors of the shop fare, and the time since the learner's
 * last command. Pure.
 */
import { rowOf } from '../state/projection.js';
import { formatClock, inMinutes, tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Projection } from '../state/projection.js' */

const EXACT_BELOW = 3e6; // microseconds

/**
 * @param {Projection} projection
 * @param {number} now
 * @param {{isLesson?: boolean}} [options] In a lesson the time is written as a duration, because "0:45" is the lesson's clock.
 */
export function draw(projection, now, { isLesson = false } = {}) {
  const shop = rowOf(projection, 'metrics', 'shop');
  if (!shop || shop.answered === undefined) return [];
  if (shop.act === undefined)
    return [
      tag('strong', { key: 'figure' }, `${shop.success ?? 100} %`),
      tag('span', { key: 'of' }, t('of visitors get their page')),
    ];
  const [answered, failed] = shop.before ?? [0, 0],
    elapsed = Math.max(now - shop.act, 0),
    errors = (shop.failed ?? 0) - failed,
    total = shop.answered - answered + errors;
  return [
    tag(
      'strong',
      { key: 'figure', 'data-since': Math.round(now - shop.act) },
      isLesson ? formatDuration(elapsed) : formatClock(elapsed),
    ),
    tag('span', { key: 'of', lang: 'en' }, describeLastAction(shop.did ?? '')),
    total > 0 &&
      tag(
        'span',
        { key: 'errors', class: errors ? 'errors some' : 'errors' },
        ...describeVisitors(errors, total),
      ),
  ];
}

/**
 * @param {number} errors
 * @param {number} total
 */
function describeVisitors(errors, total) {
  if (total === 1) return [tag('b', null, t('1 visitor')), errors ? t('got an error') : t('got the page')];
  return errors
    ? [tag('b', null, t('{errors} of {all}', { errors, all: total })), t('visitors got an error')]
    : [tag('b', null, t('All {all}', { all: total })), t('visitors got their page')];
}

/** @param {number} elapsed In microseconds. The first steps after a command are milliseconds apart. */
const formatDuration = (elapsed) =>
  elapsed > 0 && elapsed < EXACT_BELOW
    ? t('{seconds} s', { seconds: (elapsed / 1e6).toFixed(3) })
    : inMinutes(elapsed / 1e6);

/**
 * "You cut the power of worker-2" as "after you cut the power of worker-2".
 *
 * @param {string} lastAction
 */
function describeLastAction(lastAction) {
  if (/^You (typed|applied)/.test(lastAction)) return 'after your last command'; // it would not fit
  return lastAction ? `after ${lastAction.charAt(0).toLowerCase()}${lastAction.slice(1)}` : '';
}
