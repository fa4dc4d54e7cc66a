/**
 * Evidence behind the links of a chain, and the tree of consequences.
 * Loaded with its stylesheet when an answer first arrives. Pure.
 */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { describeInstant } from '../projection/instants.js';
import { linkGlyph } from '../scenes/kit/glyphs.js';
import { instantButton } from './causes.js';

/** @import { CausedMessage, ChangeSummary, ConsequenceNode, EvidenceTable } from '../../shared/protocol.js' */
/** @import { Tree } from '../../shared/tag.js' */

/**
 * Labels of the buttons that open a table.
 *
 * @type {Record<string, string>}
 */
const TABLE_LABELS = {
  scores: t('Scores'),
  refusals: t('Refusals'),
  plan: t('Plan'),
  round: t('Raft round'),
  request: t('Request'),
  votes: t('Votes'),
  diff: t('Fields'),
};

/**
 * The label of the button that shows the evidence of a link.
 *
 * @param {EvidenceTable[]} tables
 * @param {ChangeSummary[]} otherCauses
 * @returns {string}
 */
export function labelEvidence(tables, otherCauses) {
  const names = [...new Set(tables.map(({ kind }) => TABLE_LABELS[kind] ?? kind))];
  if (otherCauses.length)
    names.push(
      otherCauses.length === 1
        ? t('1 other cause')
        : t('{count} other causes', { count: otherCauses.length }),
    );
  return names.join(', ');
}

/**
 * The evidence of a link: its other causes, and tables.
 *
 * @type {(tables: EvidenceTable[], otherCauses: ChangeSummary[], mayGo: boolean) => Tree}
 */
export const drawEvidence = (tables, otherCauses, mayGo) =>
  tag(
    'div',
    { key: 'behind', class: 'behind', 'data-behind': '' },
    otherCauses.length > 0 && drawOtherCauses(otherCauses, mayGo),
    tables.map(drawTable),
  );

/** @type {(otherCauses: ChangeSummary[], mayGo: boolean) => Tree} */
const drawOtherCauses = (otherCauses, mayGo) =>
  tag(
    'div',
    { key: 'beside' },
    tag('h4', null, t('Other causes')),
    tag(
      'ul',
      { class: 'beside' },
      otherCauses.map((change) =>
        tag('li', { key: String(change.number) }, drawSentence(change), instantButton(change.at, mayGo)),
      ),
    ),
  );

/**
 * A change as a button that asks for its causes.
 *
 * @param {ChangeSummary} change
 */
const drawSentence = (change) =>
  tag(
    'button',
    { type: 'button', class: 'sentence', 'data-act': `why:change/${change.number}` },
    tag('svg', { viewBox: '-8 -8 16 16', 'aria-hidden': 'true' }, linkGlyph(change)),
    tag('span', { class: 'message-text' }, change.message),
    change.detail && tag('span', { class: 'detail' }, change.detail),
  );

/**
 * @param {EvidenceTable} table
 * @param {number} index
 */
function drawTable(table, index) {
  return tag(
    'div',
    { key: `table-${index}`, class: `evidence ${table.kind}`, 'data-table': table.kind },
    tag('h4', null, table.title),
    table.rows.length > 0 &&
      tag(
        'div',
        { class: 'rows', tabindex: 0, role: 'region', 'aria-label': table.title },
        tag(
          'table',
          null,
          tag(
            'thead',
            null,
            tag(
              'tr',
              null,
              table.head.map((cell, column) => tag('th', { key: String(column), scope: 'col' }, cell)),
            ),
          ),
          tag(
            'tbody',
            null,
            table.rows.map((row, number) =>
              tag(
                'tr',
                { key: String(number), class: number === table.mark ? 'marked' : null },
                row.map((cell, column) =>
                  tag(column ? 'td' : 'th', { key: String(column), scope: column ? null : 'row' }, cell),
                ),
              ),
            ),
          ),
        ),
      ),
    table.notes.map((note, number) => tag('p', { key: `note-${number}` }, note)),
  );
}

/** @param {EvidenceTable[]} tables Those that support the answer as a whole. */
export const drawTables = (tables) =>
  tables.length > 0 && tag('div', { key: 'tables', class: 'behind', lang: 'en' }, tables.map(drawTable));

/**
 * The tree of consequences.
 *
 * @param {CausedMessage | null} answer
 * @param {boolean} mayGo
 */
export function drawConsequences(answer, mayGo) {
  if (!answer) return null;
  if (!answer.tree) return [tag('p', { key: 'none', class: 'empty', lang: 'en' }, answer.missing)];
  return [
    tag('h2', { key: 'question', lang: 'en', 'data-caused-title': '' }, answer.title),
    tag(
      'p',
      { key: 'total', class: 'answer', lang: 'en', 'data-caused-total': answer.total },
      answer.message,
    ),
    answer.counts.length > 0 &&
      tag(
        'ul',
        { key: 'counts', class: 'counts', lang: 'en' },
        answer.counts.map(([kind, count]) => tag('li', { key: kind }, tag('b', null, count), ` ${kind}`)),
      ),
    tag('ul', { key: 'tree', class: 'tree', lang: 'en', 'data-tree': '' }, [
      drawConsequence(answer.tree, mayGo),
    ]),
  ];
}

/**
 * @param {ConsequenceNode} node
 * @param {boolean} mayGo
 * @returns {Tree}
 */
function drawConsequence(node, mayGo) {
  const hasMore = node.children.length + node.groups.length + node.more > 0;
  return tag(
    'li',
    { key: String(node.number), class: node.glyph, 'data-node': node.number },
    drawSentence({ ...node, detail: '' }),
    instantButton(node.at, mayGo),
    hasMore &&
      tag(
        'ul',
        null,
        node.groups.map(([kind, count, first, last]) =>
          tag(
            'li',
            { key: kind, class: 'folded' },
            tag('span', { class: 'message-text' }, `${count} ${kind}`),
            instantButton(first, mayGo),
            last > first &&
              tag('span', { class: 'until' }, t('last at {instant}', { instant: describeInstant(last) })),
          ),
        ),
        node.children.map((child) => drawConsequence(child, mayGo)),
        node.more > 0 &&
          tag(
            'li',
            { key: 'more', class: 'folded' },
            tag('span', { class: 'message-text' }, t('and {count} more', { count: node.more })),
          ),
      ),
  );
}
