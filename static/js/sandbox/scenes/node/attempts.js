/** Starts of a container and pulls of its image, one in each row, with the growing pauses between them. */
import { t } from '../../i18n.js';
import { clamp } from '../kit/boxes.js';
import { wrapText } from '../kit/canvas.js';
import { block, duration, result, SOFT, TONED, toned } from './marks.js';

/** `attempts`: {title, words, passed, end, next}. A pause lasts from `end` to `next`. */
function attemptRows(canvas, box, attempts, now) {
  const shown = attempts.slice(-Math.max(Math.floor((box.height - 20) / 24), 1));
  const step = Math.min((box.height - 20) / shown.length, 38);
  const isNarrow = box.width < 420;
  const left = box.x + (isNarrow ? 140 : 220);
  const room = box.x + box.width - left - 74;
  const pauseOf = ({ end, next }) => (end === null || next === null ? null : next - end);
  const longest = Math.max(40e6, ...shown.map((each) => pauseOf(each) ?? 0));
  const rows = shown.map((each, index) => {
    const y = box.y + 20 + step * (index + 0.5);
    const pause = pauseOf(each);
    const width = (room * (pause ?? 0)) / longest;
    const wordsAt = box.x + (isNarrow ? 46 : 88);
    const words = pause !== null && pause < 1.5e6 ? t('none') : duration(pause);
    return [
      result(box.x + 9, y, each.passed),
      canvas.text(box.x + 26, y, isNarrow ? String(each.number) : each.title, { bold: true }),
      canvas.text(wordsAt, y, each.words, {
        ...SOFT,
        width: (pause === null ? box.width : left) - wordsAt - 4,
      }),
      pause !== null &&
        toned(
          'wait',
          block(left, y - 8, width, 16),
          block(left, y - 8, width * clamp((now - each.end) / (pause || 1), 0, 1), 16, 'level'),
          canvas.text(left + width + 8, y, words, TONED),
        ),
    ];
  });
  const title = [t('back-off before the next attempt'), t('back-off')];
  return [
    shown.some((each) => pauseOf(each) !== null) &&
      canvas.text(left, box.y + 8, title, { ...SOFT, width: room + 74 }),
    rows,
  ];
}

/** @type {import('./marks.js').Panel} */
export function restarts(canvas, box, { container, now }) {
  const attempts = container.runs.map(({ attempt, start, end, code }, index) => {
    const time = duration((end ?? now) - start);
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
      next: container.runs[index + 1]?.start ?? container.retry,
    };
  });
  return attemptRows(canvas, box, attempts, now);
}

/** @type {import('./marks.js').Panel} */
export function pull(canvas, box, { container, now }) {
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
    attemptRows(canvas, { ...box, y: box.y + top, height: box.height - top }, attempts, now),
  ];
}
