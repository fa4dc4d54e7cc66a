/**
 * Decides which record the drawer shows and when to request it. Loaded with its stylesheet when a record is
 * first opened.
 */
import { draw } from './index.js';

/** @import { ReadMessage } from '../../shared/protocol.js' */
/** @import { Content } from '../../shared/tag.js' */
/** @import { Page } from '../state/page.js' */

/**
 * The server's name of each tab's record.
 *
 * @type {Record<string, string>}
 */
const RECORD_NAMES = { yaml: 'document', revisions: 'revisions' };
const REFRESH_INTERVAL = 700, // milliseconds between requests while the cluster changes
  RETRY_AFTER = 2500; // milliseconds after which an unanswered request is repeated

/**
 * The selected thing, or else the one whose causes are shown.
 *
 * @param {Page} page
 */
function chooseSubject(page) {
  const subject = page.causes.of ?? '';
  return page.selection.reference ?? (subject.startsWith('change/') ? '' : subject);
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
    what = RECORD_NAMES[tab],
    of = chooseSubject(page);
  if (what !== record.what || of !== record.of)
    Object.assign(record, { what, of, before: 0, answer: null, requestedAt: 0, number: -1 });
  if (!of || !page.hasProjection || !page.connection.isOpen) return;
  const isStale =
    page.projection.number !== record.number && page.isDue(record.requestedAt + REFRESH_INTERVAL, wall);
  const isLost = !record.answer && page.isDue(record.requestedAt + RETRY_AFTER, wall);
  if (record.requestedAt && !isStale && !isLost) return;
  Object.assign(record, { requestedAt: wall, number: page.projection.number });
  page.send({ do: 'read', what, of, before: record.before });
}

/** The last drawing and its input. A record is drawn again only when it changes. */
let lastDrawing = {
  answer: /** @type {ReadMessage | null} */ (null),
  tab: '',
  of: '',
  trees: /** @type {Content[]} */ ([]),
};

/**
 * The drawing of a record. Returns the same array if nothing has changed.
 *
 * @param {Page} page
 * @param {string} tab
 * @param {number} wall
 * @returns {Content[]}
 */
export function drawRecord(page, tab, wall) {
  requestRecord(page, tab, wall);
  const { answer, of } = page.drawer.record;
  if (
    lastDrawing.answer !== answer ||
    lastDrawing.tab !== tab ||
    lastDrawing.of !== of ||
    !lastDrawing.trees.length
  )
    lastDrawing = { answer, tab, of, trees: draw(page) };
  return lastDrawing.trees;
}

export { drawTables } from './tables.js';
