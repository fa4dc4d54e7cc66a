/** Durations and rates as text. Pure. */
import { formatDecimal, formatNumber, t } from './i18n.js';

/**
 * Join each number to its unit with a no-break space.
 *
 * @param {string} text
 */
export const keepUnitsWithNumbers = (text) =>
  text.replace(/(?<=\d) (?=(?:ms|s|min|h|[kMG]i?B)\b|%)/g, '\u00a0');

/**
 * Microseconds as "41.2 s".
 *
 * @param {number} duration
 */
export const inSeconds = (duration, digits = 1) => `${formatDecimal(duration / 1e6, digits)} s`;

/**
 * Microseconds as the clock shows them: "120 ms", "1.6 s", "45 s", "5 min 50 s". The first steps after a
 * command are milliseconds apart.
 *
 * @param {number} duration
 */
export function formatDuration(duration) {
  const milliseconds = Math.round(duration / 1e3);
  if (milliseconds > 0 && milliseconds < 1000) return t('{milliseconds} ms', { milliseconds });
  const seconds = Math.round(duration / 1e5) / 10;
  return seconds < 10 ? t('{seconds} s', { seconds: formatNumber(seconds) }) : inMinutes(seconds);
}

/**
 * A number of seconds in words: "5 min 56 s", or with decimals "5 min 56.4 s". Without decimals, it has the
 * seconds that have ended, and from an hour on only the minutes.
 *
 * @param {number} total
 */
export function inMinutes(total, digits = 0) {
  const rounded = digits ? Number(total.toFixed(digits)) : Math.floor(total);
  const minutes = Math.floor(rounded / 60);
  const seconds = formatDecimal(rounded % 60, digits);
  if (minutes === 0) return t('{seconds} s', { seconds });
  if (minutes >= 60 && !digits)
    return t('{hours} h {minutes} min', { hours: Math.floor(minutes / 60), minutes: minutes % 60 });
  if (rounded % 60 === 0) return t('{minutes} min', { minutes });
  return t('{minutes} min {seconds} s', { minutes, seconds });
}
