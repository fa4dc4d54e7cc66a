/**
 * Decides which record the drawer shows and when to request it. Loaded with its stylesheet when a record is
 * first opened.
 */
import { trees } from './index.js';

/** @import { Page } from '../state/page.js' */

/** The server's name of each tab's record. */
const RECORDS = { yaml: 'document', revisions: 'revisions', watch: 'watch', raft: 'raft' };
const AGAIN = 700, // milliseconds between requests while the cluster changes
  WAITING = 2500; // milliseconds after which an unanswered request is repeated

/**
 * The subject of a tab: the chosen watcher or member, or else the selected thing.
 *
 * @param {Page} page
 * @param {string} tab
 */
function subjectOf(page, tab) {
  const selected = page.selection.reference;
  const machine =
    selected?.startsWith('machines/') || selected?.startsWith('nodes/') ? selected.split('/')[1] : '';
  if (tab === 'watch') {
    if (page.drawer.watcher) return page.drawer.watcher;
    if (selected?.startsWith('components/')) return selected;
    return machine.startsWith('worker') ? `components/${machine}/kubelet` : 'components/worker-1/kubelet';
  }
  if (tab === 'raft') {
    if (page.drawer.member) return page.drawer.member;
    if (selected?.endsWith('/etcd')) return selected;
    const leader = Object.entries(page.projection.tables.components ?? {}).find(
      ([, row]) => row.program === 'etcd' && row.leads,
    );
    return `components/${leader ? leader[0] : 'cp-1/etcd'}`;
  }
  const subject = page.causes.of ?? '';
  return selected ?? (subject.startsWith('change/') ? '' : subject);
}

/**
 * Request the record of the open tab if it is due.
 *
 * @param {Page} page
 * @param {string} tab
 * @param {number} wall
 */
function requestRecord(page, tab, wall) {
  const { record } = page.drawer,
    what = RECORDS[tab],
    of = subjectOf(page, tab);
  if (what !== record.what || of !== record.of)
    Object.assign(record, { what, of, before: 0, answer: null, requestedAt: 0, number: -1 });
  if (!of || !page.hasProjection || !page.connection.isOpen) return;
  const isNews = page.projection.number !== record.number && page.isDue(record.requestedAt + AGAIN, wall);
  const isLost = !record.answer && page.isDue(record.requestedAt + WAITING, wall);
  if (record.requestedAt && !isNews && !isLost) return;
  Object.assign(record, { requestedAt: wall, number: page.projection.number });
  page.send({ do: 'read', what, of, before: record.before });
}

/** The last drawing and its input. A record is drawn again only when it changes. */
let last = { answer: /** @type {any} */ (null), tab: '', of: '', trees: /** @type {any[]} */ ([]) };

/**
 * The drawing of a record. Returns the same array if nothing has changed.
 *
 * @param {Page} page
 * @param {string} tab
 * @param {number} wall
 * @returns {any[]}
 */
export function recordTrees(page, tab, wall) {
  requestRecord(page, tab, wall);
  const { answer, of } = page.drawer.record;
  if (last.answer !== answer || last.tab !== tab || last.of !== of || !last.trees.length)
    last = { answer, tab, of, trees: trees(page, tab) };
  return last.trees;
}

export { trees as twinTrees } from './tables.js';
