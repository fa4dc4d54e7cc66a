/**
 * The card at the end of a fault's story (projection/endings/ on the server): what visitors suffered, which
 * waits took the time, and what made it this bad. Pure.
 */
import { X } from 'lucide';
import { inMinutes } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { inlineIcon } from '../../shared/icons.js';
import { tag } from '../../shared/tag.js';

/** @import { Ending } from '../../shared/protocol.js' */
/** @import { EndingPoint } from '../state/turning_points.js' */

const BAR_MIN = 5; // per cent of the longest wait

/** @param {number} duration In microseconds. */
const formatDuration = (duration) => inMinutes(Math.max(Math.round(duration / 1e6), 1));

/**
 * Keep a name such as worker-2 on one line.
 *
 * @param {string} text
 */
const keepNames = (text) => text.replace(/\b-(?=\d)/g, '\u2011');

/**
 * @param {EndingPoint} point
 * @param {Record<string, [title: string, url: string] | null>} lessons By number.
 */
export function draw({ number, message, ending }, lessons) {
  const lesson = lessons[ending.lesson];
  const { outcome, commands, reasons, remedies, waits } = ending;
  const harm = describeHarm(ending);
  return tag(
    'section',
    { key: number, class: `ending-card ${outcome}`, 'aria-labelledby': 'ending-title' },
    tag(
      'header',
      null,
      tag('h2', { id: 'ending-title', lang: 'en' }, message),
      tag('p', { lang: 'en' }, keepNames(commands.join(' '))),
    ),
    tag(
      'div',
      { class: 'account' },
      harm && tag('p', { class: ending.failed ? 'harm failed' : 'harm' }, harm),
      reasons.map((reason) => tag('p', { lang: 'en' }, keepNames(reason))),
    ),
    waits.length > 0 && drawWaits(waits),
    tag(
      'footer',
      null,
      remedies.length > 0 &&
        tag(
          'p',
          null,
          tag('b', null, outcome === 'well' ? t('The fault is still there.') : t('Your move:')),
          tag('span', { lang: 'en' }, ` ${keepNames(remedies.join(' '))}`),
        ),
      lesson && tag('a', { href: lesson[1] }, t('Lesson: {title}', { title: lesson[0] })),
    ),
    tag(
      'button',
      { type: 'button', 'data-act': 'close-ending', 'aria-label': t('Close'), title: t('Close (Esc)') },
      inlineIcon(X),
    ),
  );
}

/**
 * What the visitors suffered, or "" if nothing.
 *
 * @param {Ending} ending
 */
export function describeHarm({ outcome, requests, failed, slow, outage, served_meanwhile: served }) {
  if (!failed) return slow ? t('{slow} of {requests} pages were slow.', { slow, requests }) : '';
  if (failed === 1) return t('One visitor got an error.');
  if (!outage) return t('{failed} visitors got an error.', { failed });
  const duration = formatDuration(outage);
  const time = outcome === 'well' ? duration : t('{duration} so far', { duration });
  const values = { time, failed, count: failed + served };
  return served
    ? t('For {time}, {failed} of {count} visitors got an error.', values)
    : t('For {time}, all {failed} visitors got an error.', values);
}

/** @param {Ending['waits']} waits */
function drawWaits(waits) {
  const longest = Math.max(...waits.map(({ duration }) => duration));
  const items = waits.map(({ duration, text }) => {
    const share = Math.max((100 * duration) / longest, BAR_MIN);
    const bar = tag('rect', { x: `${100 - share}%`, width: `${share}%`, height: 8, rx: 2 });
    return tag(
      'li',
      null,
      tag('svg', { 'aria-hidden': 'true' }, bar),
      tag('b', null, formatDuration(duration)),
      tag('span', { lang: 'en' }, ` ${keepNames(text)}`),
    );
  });
  return tag('ol', { 'aria-label': t('Where the time went') }, items);
}
