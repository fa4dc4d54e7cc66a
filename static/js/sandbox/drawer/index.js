/** The record tabs of the drawer (YAML, revisions, watch, Raft). Pure. */
import { formatInstant, tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import * as raft from './raft.js';
import * as revisions from './revisions.js';
import * as watch from './watch.js';
import * as yaml from './yaml.js';

/** @import { Page } from '../state/page.js' */

const DRAWN = { yaml, revisions, watch, raft };

/**
 * @param {Page} page
 * @param {string} tab
 * @returns {any[]}
 */
export function trees(page, tab) {
  const { record } = page.drawer;
  if (!record.of)
    return [
      tag(
        'p',
        { key: 'empty', class: 'empty' },
        t('Select a pod, a node or a component to see its stored record.'),
      ),
    ];
  const view = record.answer?.view;
  if (!view) return [tag('p', { key: 'empty', class: 'empty', 'aria-busy': 'true' }, t('Loading.'))];
  const { head = [], body = [] } = 'absent' in view ? {} : DRAWN[tab].draw(view, page);
  return [
    tag(
      'header',
      { key: 'head', class: 'record-head' },
      tag('b', null, view.title),
      tag('span', { class: 'instant' }, t('as of {time}', { time: formatInstant(record.answer.at) })),
      'choices' in view && chooser(tab, view),
      head,
      record.before > 0 &&
        tag('button', { type: 'button', class: 'link-button', 'data-act': 'read-before:0' }, t('Newest')),
    ),
    'note' in view && view.note && tag('p', { key: 'note', class: 'record-note' }, view.note),
    tag(
      'div',
      { key: `${record.what} ${record.of} ${record.before}`, class: 'record' },
      'absent' in view ? tag('p', { class: 'empty' }, view.absent) : body,
    ),
  ];
}

/** A drop-down list of the watchers or etcd members. */
const chooser = (tab, view) =>
  tag(
    'label',
    { class: 'chooser' },
    tag('span', { class: 'visually-hidden' }, tab === 'raft' ? t('Member') : t('Watcher')),
    tag(
      'select',
      { 'data-choose': tab, value: view.of },
      view.choices.map((choice) =>
        tag('option', { key: choice, value: choice, selected: choice === view.of }, named(choice)),
      ),
    ),
  );

/**
 * Format "watchers/worker-2/kubelet/pods" as "kubelet of worker-2: pods".
 *
 * @param {string} choice
 */
function named(choice) {
  const [, machine, program, resource] = choice.split('/');
  return resource
    ? t('{program} of {machine}: {resource}', { program, machine, resource })
    : t('{program} of {machine}', { program, machine });
}
