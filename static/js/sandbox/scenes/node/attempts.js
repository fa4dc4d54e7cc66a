/** Starts of a container and pulls of its image, one in each row, with the growing pauses between them. */
import { t } from '../../../shared/i18n.js';
import { clamp } from '../kit/boxes.js';
import { SOFT, TONED, wrapText } from '../kit/canvas.js';
import { drawBlock, formatDuration, drawResultBadge, withTone } from './marks.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas, Parts, Wordings } from '../kit/canvas.js' */
/** @import { Panel } from './marks.js' */

/**
 * @typedef {object} Attempt
 * @property {number} number
 * @property {string} title
 * @property {Wordings} words
 * @property {boolean} passed
 * @property {number | null} end
 * @property {number | null} next When the next attempt begins.
 */

/** @param {Attempt} attempt */
const measureBackoff = ({ end, next }) => (end === null || next === null ? null : next - end);

/** @type {(canvas: Canvas, box: Box, attempts: Attempt[], now: number) => Parts} */
function drawAttemptRows(canvas, box, attempts, now) {
  const shown = attempts.slice(-Math.max(Math.floor((box.height - 20) / 24), 1));
  const step = Math.min((box.height - 20) / shown.length, 38);
  const isNarrow = box.width < 420;
  const left = box.x + (isNarrow ? 140 : 220);
  const room = box.x + box.width - left - 74;
  const longest = Math.max(40e6, ...shown.map((attempt) => measureBackoff(attempt) ?? 0));
  const rows = shown.map((attempt, index) => {
    const y = box.y + 20 + step * (index + 0.5);
    const backoff = measureBackoff(attempt);
    const width = (room * (backoff ?? 0)) / longest;
    const textX = box.x + (isNarrow ? 46 : 88);
    return [
      drawResultBadge(box.x + 9, y, attempt.passed),
      canvas.text(box.x + 26, y, isNarrow ? String(attempt.number) : attempt.title, { bold: true }),
      canvas.text(textX, y, attempt.words, {
        ...SOFT,
        width: (backoff === null ? box.width : left) - textX - 4,
      }),
      backoff !== null &&
        withTone(
          'wait',
          drawBlock(left, y - 8, width, 16),
          drawBlock(
            left,
            y - 8,
            width * clamp((now - (attempt.end ?? now)) / (backoff || 1), 0, 1),
            16,
            'level',
          ),
          canvas.text(left + width + 8, y, backoff < 1.5e6 ? t('none') : formatDuration(backoff), TONED),
        ),
    ];
  });
  const title = [t('delay before the next attempt'), t('delay')];
  return [
    shown.some((attempt) => measureBackoff(attempt) !== null) &&
      canvas.text(left, box.y + 8, title, { ...SOFT, width: room + 74 }),
    rows,
  ];
}

/** @type {Panel} */
export function drawRestartsPanel(canvas, box, { container, now, isManual }) {
  const attempts = container.runs.map(({ attempt, start, end, code }, index) => {
    const time = formatDuration((end ?? now) - (start ?? 0));
    const next = container.runs[index + 1]?.start ?? container.retry;
    const exit = t('exit code {code}', { code });
    return {
      number: attempt + 1,
      title: t('start {number}', { number: attempt + 1 }),
      words:
        end === null
          ? t('running for {time}', { time })
          : start === null
            ? exit
            : [t('exit code {code} after {time}', { code, time }), exit],
      passed: !code,
      end,
      // A first restart has no back-off, however long a learner takes for it.
      next: isManual && attempt === 0 && next !== null ? end : next,
    };
  });
  return drawAttemptRows(canvas, box, attempts, now);
}

/** @type {Panel} */
export function drawPullPanel(canvas, box, { container, now }) {
  const { pulls, failed_pulls: count, retry } = container;
  const attempts = pulls.map((end, index) => {
    const number = count - pulls.length + index + 1;
    const title = t('pull {number}', { number });
    return { number, title, words: t('failed'), passed: false, end, next: pulls[index + 1] ?? retry };
  });
  const style = { size: 12, mono: true, color: /** @type {const} */ ('fail'), width: box.width };
  const lines = wrapText(container.message, style).slice(0, box.width < 420 ? 4 : 3);
  const top = 17 * lines.length + 8;
  return [
    lines.map((text, index) => canvas.text(box.x, box.y + 8 + 17 * index, text, style)),
    drawAttemptRows(canvas, { ...box, y: box.y + top, height: box.height - top }, attempts, now),
  ];
}
