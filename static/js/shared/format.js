/** Durations and rates as text. Pure. */
import { formatDecimal, t } from './i18n.js';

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
 * Microseconds as minutes and seconds: "5:56", "−0:12", or with decimals "5:56.4".
 *
 * @param {number} duration
 */
export function formatClock(duration, digits = 0) {
  const unit = 10 ** digits,
    units = Math.floor((Math.abs(duration) * unit) / 1e6),
    seconds = (units % (60 * unit)) / unit;
  return `${duration < 0 && units ? '−' : ''}${Math.floor(units / unit / 60)}:${seconds < 10 ? '0' : ''}${formatDecimal(seconds, digits)}`;
}

/**
 * A number of seconds in words: "5 min 56 s".
 *
 * @param {number} seconds
 */
export function inMinutes(seconds) {
  const wholeSeconds = Math.floor(seconds),
    minutes = Math.floor(wholeSeconds / 60);
  if (!minutes) return t('{seconds} s', { seconds: wholeSeconds });
  return wholeSeconds % 60
    ? t('{minutes} min {seconds} s', { minutes, seconds: wholeSeconds % 60 })
    : t('{minutes} min', { minutes });
}
