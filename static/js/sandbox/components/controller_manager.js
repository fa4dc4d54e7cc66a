/**
 * Inside a controller-manager: a card for each controller, with its queue, desired and observed state, and
 * last plan. Pure.
 */
import { fullName } from '../stage/pod_names.js';
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import { instantButton, leadership, switchOf, waitBar, whyButton } from './widgets.js';
import { steps } from './steps.js';

/** @import { Page } from '../state/page.js' */

/** Show differences between belief and fact above the drawing. */
export const believesFirst = true;

/**
 * @param {any} view
 * @param {{time: number, page: Page}} eye
 */
export const draw = (view, { time: now, page }) => [
  tag(
    'div',
    { key: 'cards', class: 'controllers' },
    view.controllers.map((each) => card(each, now, page)),
  ),
  tag('div', { key: 'lease', class: 'inside-column' }, leadership(view.lease, now)),
];

function card(each, now, page) {
  const [plan, ...earlier] = each.plans;
  return tag(
    'section',
    { key: each.name, class: each.on ? (each.works ? 'card' : 'card idle') : 'card off' },
    tag(
      'h3',
      null,
      tag('span', { class: 'name' }, each.name),
      switchOf(page, 'controller-manager', each.name),
    ),
    tag('p', { class: 'facts' }, facts(each)),
    each.gap && steps(each.gap, now),
    each.later.map((row) =>
      tag(
        'div',
        { key: row.key, class: 'later' },
        waitBar(
          t('{key}: back-off after {failures} failures', row),
          row.due,
          now,
          Math.max(row.due - now, 1e6),
        ),
      ),
    ),
    plan ? planItem(plan, page) : tag('p', { class: 'empty' }, t('It has no recent plans.')),
    earlier.length > 0 &&
      tag(
        'details',
        null,
        tag(
          'summary',
          null,
          earlier.length === 1 ? t('1 earlier plan') : t('{count} earlier plans', { count: earlier.length }),
        ),
        earlier.map((one) => planItem(one, page)),
      ),
  );
}

function facts({ on, works, pending, working, expected, keys }) {
  if (!on) return t('switched off: its work is not done');
  if (!works) return t('on standby: only the leader runs it');
  const words = [pending ? t('{pending} due', { pending }) : t('nothing due')];
  if (working) words.push(t('working on {keys}', { keys: keys.slice(0, working).join(', ') }));
  if (expected)
    words.push(
      expected === 1
        ? t('waiting to see 1 of its own writes')
        : t('waiting to see {count} of its own writes', { count: expected }),
    );
  return words.join(' · ');
}

const planItem = (plan, page) =>
  tag(
    'div',
    { key: String(plan.change), class: 'plan' },
    tag('p', null, called(page, plan.message)),
    plan.compared.length > 0 &&
      tag(
        'p',
        { class: 'compared' },
        plan.compared
          .map(([what, wanted, seen]) => t('{what}: wanted {wanted}, saw {seen}', { what, wanted, seen }))
          .join('; '),
      ),
    plan.steps.length > 0 &&
      tag(
        'p',
        { class: 'steps-of' },
        plan.steps
          .map(
            ([count, verb, resource, name]) =>
              `${count > 1 ? `${count} × ` : ''}${verb} ${resource}${name ? ` ${name}` : ''}`,
          )
          .join(', '),
      ),
    tag('p', { class: 'links' }, instantButton(plan.at), whyButton(plan.change)),
  );

/**
 * Add the nickname of each pod to its name.
 *
 * @param {Page} page
 * @param {string} sentence
 */
const called = (page, sentence) =>
  sentence.replace(/\b[a-z0-9-]+\/[a-z0-9][a-z0-9.-]*[a-z0-9]\b/g, (key) => {
    const row = page.projection.tables.pods?.[key];
    return row ? fullName(key, row) : key;
  });
