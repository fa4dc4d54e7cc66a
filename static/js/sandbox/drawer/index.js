/** The record tabs of the drawer (YAML, revisions, watch, Raft). Pure. */
import { formatInstant, tag } from '../stage/tag.js';
import { t } from '../i18n.js';
import * as raft from './raft.js';
import * as revisions from './revisions.js';
import * as watch from './watch.js';
import * as yaml from './yaml.js';

/** @import { ReadMessage } from '../connection/protocol.js' */
/** @import { Children, Content } from '../stage/tag.js' */
/** @import { Page } from '../state/page.js' */

/**
 * @param {Page} page
 * @param {string} tab
 * @returns {Content[]}
 */
export function draw(page, tab) {
  const { record } = page.drawer;
  if (!record.of)
    return [
      tag(
        'p',
        { key: 'empty', class: 'empty' },
        t('Select a pod, a node or a component to see its stored record.'),
      ),
    ];
  if (!record.answer) return [tag('p', { key: 'empty', class: 'empty', 'aria-busy': 'true' }, t('Loading.'))];
  const { view, at } = record.answer;
  const { head, body } = drawView(view, page);
  return [
    tag(
      'header',
      { key: 'head', class: 'record-head' },
      tag('b', null, view.title),
      tag('span', { class: 'instant' }, t('as of {time}', { time: formatInstant(at) })),
      'choices' in view && view.choices && drawChooser(tab, view.choices, view.of),
      head,
      record.before > 0 &&
        tag('button', { type: 'button', class: 'link-button', 'data-act': 'read-before:0' }, t('Newest')),
    ),
    'note' in view && view.note && tag('p', { key: 'note', class: 'record-note' }, view.note),
    tag('div', { key: `${record.what} ${record.of} ${record.before}`, class: 'record' }, body),
  ];
}

/**
 * @param {ReadMessage['view']} view
 * @param {Page} page
 * @returns {{head?: Content[], body?: Children}}
 */
function drawView(view, page) {
  if ('absent' in view) return { body: tag('p', { class: 'empty' }, view.absent) };
  if ('text' in view) return yaml.draw(view);
  if ('revisions' in view) return revisions.draw(view);
  if ('events' in view) return watch.draw(view, page);
  return 'entries' in view ? raft.draw(view) : {};
}

/**
 * A drop-down list of the watchers or etcd members.
 *
 * @param {string} tab
 * @param {string[]} choices
 * @param {string | undefined} chosen
 */
const drawChooser = (tab, choices, chosen) =>
  tag(
    'label',
    { class: 'chooser' },
    tag('span', { class: 'visually-hidden' }, tab === 'raft' ? t('Member') : t('Watcher')),
    tag(
      'select',
      { 'data-choose': tab, value: chosen },
      choices.map((choice) =>
        tag('option', { key: choice, value: choice, selected: choice === chosen }, formatChoice(choice)),
      ),
    ),
  );

/**
 * Format "watchers/worker-2/kubelet/pods" as "kubelet of worker-2: pods".
 *
 * @param {string} choice
 */
function formatChoice(choice) {
  const [, machine, program, resource] = choice.split('/');
  return resource
    ? t('{program} of {machine}: {resource}', { program, machine, resource })
    : t('{program} of {machine}', { program, machine });
}
