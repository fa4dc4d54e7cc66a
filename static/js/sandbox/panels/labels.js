/** Places labels above and below a line without overlaps. Pure. */
import { inMinutes } from '../../shared/format.js';
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { clamp } from '../scenes/kit/boxes.js';
import { textWidth } from '../scenes/kit/text.js';

/** @import { PredictionMark } from '../state/timeline.js' */

const SIZE = 12; // px
const LABEL_GAP = 10; // px between two labels

/**
 * @typedef {{wordings: string[], x: number, side?: number, kind?: string, reach?: number}} Label The first wording that has
 *   room is shown. `kind`: its class; if it has one, it is bold. `side`: -1 if it begins at x, 1 if it ends there. `reach`: how far from x it may stand, in px.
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
 * Labels on the first line that has room, the most important first. A label moves aside within its reach.
 * One that has no room is left out.
 *
 * @param {(Label | null | false | undefined)[]} labels
 * @param {number[]} lines Y of the lines.
 * @param {number} left
 * @param {number} right
 */
export function placeLabels(labels, lines, left, right) {
  const gapsByLine = lines.map(() => [{ from: left, to: right }]);
  return labels.map((label) => {
    if (!label) return null;
    const { wordings, x, side = 0, kind = '', reach = 0 } = label;
    for (const text of wordings) {
      const width = textWidth(text, SIZE, kind !== '');
      for (const [index, gaps] of gapsByLine.entries()) {
        /** @param {{from: number, to: number}} room */
        const distanceTo = ({ from, to }) => Math.abs(clamp(x, from, to) - x);
        const [gap] = gaps
          .filter((room) => room.to - room.from >= width && distanceTo(room) <= reach)
          .sort((one, other) => distanceTo(one) - distanceTo(other));
        if (!gap) continue;
        const start = clamp(x - ((side + 1) / 2) * width, gap.from, gap.to - width);
        gaps.push({ from: start + width + LABEL_GAP, to: gap.to });
        gap.to = start - LABEL_GAP;
        return tag('text', { key: `${kind} ${text}`, class: kind, x: start, y: lines[index] }, text);
      }
    }
    return null;
  });
}
