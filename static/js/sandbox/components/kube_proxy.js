/**
 * Inside kube-proxy: this node's rules for each Service, compared with the current EndpointSlices, with
 * connection counts. Pure.
 */
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import { section, podButton, waitBar, whyButton } from './widgets.js';

/** @import { Page } from '../state/page.js' */

/** Show differences between belief and fact above the drawing. */
export const believesFirst = true;

/**
 * @param {any} view
 * @param {{time: number, page: Page}} eye
 */
export const draw = (view, { time: now, page }) => [
  tag('div', { key: 'left', class: 'inside-column wide' }, rules(view.rules, page)),
  tag(
    'div',
    { key: 'right', class: 'inside-column' },
    section(
      t('Next sync'),
      '',
      view.syncs === null
        ? tag('p', { class: 'note' }, t('It syncs when something changes, at most once a second.'))
        : waitBar(t('rules are written'), view.syncs, now, 1e6),
      view.due.length > 0 && tag('p', null, t('due: {services}', { services: view.due.join(', ') })),
    ),
    section(
      t('Where the rules are'),
      '',
      tag(
        'p',
        { class: 'note' },
        t(
          'The rules are in the kernel of the machine. No packet passes through kube-proxy, so they stay in force when it stops or is cut off.',
        ),
      ),
    ),
  ),
];

const rules = (all, page) =>
  section(
    t('Its rules, compared with the EndpointSlices'),
    t('connections since the rule was created'),
    all.length === 0 && tag('p', { class: 'empty' }, t('No Service needs a rule.')),
    tag(
      'ul',
      { class: 'rules' },
      all.map((row) => rule(row, page)),
    ),
  );

const rule = (row, page) =>
  tag(
    'li',
    { key: row.service, class: row.differs ? 'differs' : null },
    tag(
      'div',
      { class: 'rule-head' },
      tag('b', null, row.service),
      tag('code', null, row.cluster_ip),
      whyButton(row.change),
      row.refused > 0 && tag('span', { class: 'refused' }, t('{count} refused', { count: row.refused })),
    ),
    tag(
      'div',
      { class: 'endpoints' },
      row.endpoints.length === 0 &&
        tag('p', { class: 'empty' }, row.has_rule ? t('no endpoint: connections are refused') : t('no rule')),
      row.endpoints.map((each) => endpoint(each, page)),
    ),
  );

const endpoint = (each, page) =>
  tag(
    'span',
    { key: each.ip, class: `endpoint ${each.wrong || 'right'}` },
    each.pod ? podButton(page, each.pod) : '',
    tag('code', null, each.ip),
    each.wrong === 'gone' && tag('em', null, t('in the rules, not in the slices')),
    each.wrong === 'missing'
      ? tag('em', null, t('in the slices, not in the rules'))
      : tag('span', { class: 'sent' }, t('{count} sent', each)),
  );
