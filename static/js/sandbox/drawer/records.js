/** Decides which record the drawer shows and when to request it. Loaded with its stylesheet when a record is first opened. */
import { trees } from './index.js';

/** The server's name of each tab's record. */
const RECORDS = { yaml: 'document', revisions: 'revisions', watch: 'watch', raft: 'raft' };
const AGAIN = 700, // milliseconds between requests while the cluster changes
  WAITING = 2500; // milliseconds after which an unanswered request is repeated

/** Load the stylesheet of the records. Resolves when it is loaded. @param {import('../state/page.js').Page} page */
export function loadStyles(page) {
  const sheet = document.createElement('link');
  sheet.rel = 'stylesheet';
  sheet.href = page.root.dataset.drawerSheet ?? '';
  document.head.append(sheet);
  return new Promise((done) => {
    sheet.onload = sheet.onerror = done;
  });
}

/** The subject of a tab: the chosen watcher or member, or else the selected thing.
 * @param {import('../state/page.js').Page} page @param {string} tab */
function subjectOf(page, tab) {
  const { selected } = page;
  const machine =
    selected?.startsWith('machines/') || selected?.startsWith('nodes/') ? selected.split('/')[1] : '';
  if (tab === 'watch') {
    if (page.watcher) return page.watcher;
    if (selected?.startsWith('components/')) return selected;
    return machine.startsWith('worker') ? `components/${machine}/kubelet` : 'components/worker-1/kubelet';
  }
  if (tab === 'raft') {
    if (page.member) return page.member;
    if (selected?.endsWith('/etcd')) return selected;
    const leader = Object.entries(page.projection.tables.components ?? {}).find(
      ([, row]) => row.program === 'etcd' && row.leads,
    );
    return `components/${leader ? leader[0] : 'cp-1/etcd'}`;
  }
  const asked = page.asked.of ?? '';
  return selected ?? (asked.startsWith('change/') ? '' : asked);
}

/** Request the record of the open tab if it is due. @param {import('../state/page.js').Page} page @param {string} tab @param {number} wall */
function requestRecord(page, tab, wall) {
  const { reading } = page,
    what = RECORDS[tab],
    of = subjectOf(page, tab);
  if (what !== reading.what || of !== reading.of)
    Object.assign(reading, { what, of, before: 0, answer: null, asked: 0, number: -1 });
  if (!of || !page.hasProjection || !page.link.open) return;
  const isNews = page.projection.number !== reading.number && wall - reading.asked > AGAIN;
  const isLost = !reading.answer && wall - reading.asked > WAITING;
  if (reading.asked && !isNews && !isLost) return;
  Object.assign(reading, { asked: wall, number: page.projection.number });
  page.send({ do: 'read', what, of, before: reading.before });
}

/** The last drawing and its input. A record is drawn again only when it changes. */
let last = { answer: /** @type {any} */ (null), tab: '', of: '', trees: /** @type {any[]} */ ([]) };

/** The drawing of a record. Returns the same array if nothing has changed.
 * @param {import('../state/page.js').Page} page @param {string} tab @param {number} wall @returns {any[]} */
export function recordTrees(page, tab, wall) {
  requestRecord(page, tab, wall);
  const { answer, of } = page.reading;
  if (last.answer !== answer || last.tab !== tab || last.of !== of || !last.trees.length)
    last = { answer, tab, of, trees: trees(page, tab) };
  return last.trees;
}

export { trees as twinTrees } from './tables.js';
