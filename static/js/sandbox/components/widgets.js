/**
 * Elements that the views of components share: pods by nickname, waits as bars, times and causes as links,
 * and the on/off switch. Pure.
 */
import { formatInstant, inSeconds, tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Page } from '../state/page.js' */

/**
 * The nickname of a pod, or the last part of its key.
 *
 * @param {Page} page
 * @param {string} key
 */
export const nameOf = (page, key) =>
  page.projection.tables.pods?.[key]?.nickname ?? key.split('/').pop() ?? key;

/**
 * A pod's nickname as a button that asks for its causes.
 *
 * @param {Page} page
 * @param {string} key
 */
export function podButton(page, key) {
  const row = page.projection.tables.pods?.[key];
  return tag(
    'button',
    {
      type: 'button',
      class: 'pod-name',
      'data-act': `why:pods/${key}`,
      title: key,
      'aria-label': row ? `${row.nickname}, ${key}` : key,
    },
    row ? row.nickname : key.split('/').pop(),
  );
}

/**
 * A time such as "41.2 s" as a button that moves the timeline there.
 *
 * @param {number | null} at
 */
export const instantButton = (at) =>
  at === null || at === undefined
    ? ''
    : tag(
        'button',
        { type: 'button', class: 'at', 'data-act': `go:${at}`, title: t('Go to this instant') },
        formatInstant(at),
      );

/** @param {number | null | undefined} change */
export const whyButton = (change) =>
  change && tag('button', { type: 'button', class: 'why', 'data-act': `why:change/${change}` }, t('why'));

/**
 * A wait: what ends, the time left, and a bar. `of` is the whole duration.
 *
 * @param {string} words
 * @param {number} due
 * @param {number} now
 * @param {number} of
 */
export function waitBar(words, due, now, of) {
  const left = Math.max(due - now, 0);
  return tag(
    'span',
    { class: 'wait-line' },
    tag('span', { class: 'wait-words' }, words),
    tag('b', null, inSeconds(left)),
    tag(
      'span',
      { class: 'bar' },
      tag('span', { style: { transform: `scaleX(${Math.min(left / of, 1).toFixed(4)})` } }),
    ),
  );
}

/**
 * A section with a heading.
 *
 * @param {string} title
 * @param {string} note
 * @param {...any} children
 */
export const section = (title, note, ...children) =>
  tag(
    'section',
    { key: title, class: 'inside-part' },
    tag('h3', null, title, note && tag('small', null, note)),
    ...children,
  );

/**
 * The lease that decides which instance leads.
 *
 * @param {any} lease
 * @param {number} now
 */
export const leadership = (lease, now) =>
  section(
    t('Leader lease'),
    lease.name,
    tag(
      'p',
      { class: 'lease-holder' },
      lease.held_by ? t('{holder} holds it.', { holder: lease.held_by }) : t('Nobody holds it.'),
    ),
    lease.leads && lease.gives_up !== null && waitBar(t('expires unless renewed'), lease.gives_up, now, 12e6),
    lease.tries !== null &&
      waitBar(lease.leads ? t('next renewal') : t('next attempt to take it'), lease.tries, now, 4.4e6),
    lease.free !== null && waitBar(t('free for others'), lease.free, now, lease.lasts),
  );

/**
 * A button that switches the component off on every machine, or on again.
 *
 * @param {Page} page
 * @param {string} program
 * @param {string} controller
 */
export function switchOf(page, program, controller = '') {
  const isOff = Boolean(page.projection.tables.switches?.[controller ? `${program}/${controller}` : program]);
  const act = `switch:${isOff ? 'on' : 'off'}:${program}${controller ? `:${controller}` : ''}`;
  const words = controller
    ? isOff
      ? t('Switch on')
      : t('Switch off')
    : isOff
      ? t('Switch it on everywhere')
      : t('Switch it off everywhere');
  return (
    page.mayChange &&
    tag(
      'button',
      {
        key: 'switch',
        type: 'button',
        class: isOff ? 'switch off' : 'switch',
        'data-act': act,
        'aria-pressed': String(isOff),
      },
      words,
    )
  );
}
