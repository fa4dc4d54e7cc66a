/** Places labels above and below a line without overlaps. Pure. */
import { inMinutes } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { textWidth, truncate } from '../scenes/kit/text.js';

/** @import { PredictionMark } from '../state/timeline.js' */

export const SIZE = 12; // px
const LABEL_GAP = 10; // px between two labels
const MIN_READABLE_WIDTH = 60; // px; a shorter piece of a sentence is left out

/**
 * @typedef {{text: string, x: number, side?: number, kind?: string, isCut?: boolean}} Label `kind`: its
 *   class; if it has one, it is bold; side: -1 if it begins at x, 1 if it ends there; isCut: it may be
 *   truncated.
 */

/**
 * Where a predicted time stands, and the one to which it was changed.
 *
 * @param {number} startedAt
 * @param {number | null} predictedSeconds
 * @param {number | null} revisedSeconds Both in seconds.
 * @returns {PredictionMark[]}
 */
export const listPredictionMarks = (startedAt, predictedSeconds, revisedSeconds) => [
  ...(predictedSeconds === null
    ? []
    : [
        {
          at: startedAt + predictedSeconds * 1e6,
          message: t('you said {number}', { number: inMinutes(predictedSeconds) }),
        },
      ]),
  ...(revisedSeconds === null
    ? []
    : [
        {
          at: startedAt + revisedSeconds * 1e6,
          message: t('then {number}', { number: inMinutes(revisedSeconds) }),
        },
      ]),
];

/**
 * Labels on the first line that has room, the most important first. One that would touch another on every
 * line is left out.
 *
 * @param {(Label | null | false)[]} labels
 * @param {number[]} lines Y of the lines.
 * @param {number} left
 * @param {number} right
 */
export function placeLabels(labels, lines, left, right) {
  const occupiedSpans = lines.map(() => /** @type {[number, number][]} */ ([]));
  return labels.map((label) => {
    if (!label) return null;
    const { text, x, side = 0, kind = '', isCut } = label;
    const isBold = kind !== '';
    for (const [index, y] of lines.entries()) {
      const room = isCut
        ? Math.min(right, ...occupiedSpans[index].map(([start]) => start)) - x - LABEL_GAP
        : right - left;
      if (room < Math.min(textWidth(text, SIZE, isBold), MIN_READABLE_WIDTH)) continue;
      const message = truncate(text, room, SIZE, isBold);
      const width = textWidth(message, SIZE, isBold);
      const start = Math.max(Math.min(x - ((side + 1) / 2) * width, right - width), left);
      if (
        occupiedSpans[index].some(([from, to]) => start < to + LABEL_GAP && start + width > from - LABEL_GAP)
      )
        continue;
      occupiedSpans[index].push([start, start + width]);
      return tag('text', { key: `${kind} ${text}`, class: kind, x: start, y }, message);
    }
    return null;
  });
}
