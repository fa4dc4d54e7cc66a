/** Trees: plain data that describe elements with attributes and children. svg.js puts them on the page. */
import { formatDecimal, t } from './i18n.js';

/**
 * Attributes of SVG or HTML, and some of our own. `key` identifies an element among its siblings, `at`
 * translates it, and motion.js describes `motion` and `from`.
 *
 * @typedef {{
 *   key?: string | number,
 *   at?: number[],
 *   motion?: string | null | false,
 *   from?: number[] | null,
 *   style?: Record<string, string | number> | null,
 *   [name: string]: unknown,
 * }} Attributes
 */

/** @typedef {{tag: string, key?: string | number, attributes: Attributes, children: (Tree | string)[]}} Tree */
/** @typedef {Tree | string | false | null | undefined} Content False, null and undefined are left out. */
/** @typedef {Content | number | (Content | number | (Content | number)[])[]} Children */

/**
 * @param {string} name
 * @param {Attributes | null} attributes
 * @param {...Children} children
 * @returns {Tree}
 */
export function tag(name, attributes, ...children) {
  const tree = {
    tag: name,
    key: attributes?.key ?? undefined,
    attributes: attributes ?? {},
    children: children
      .flat(2)
      .filter((child) => child !== null && child !== undefined && child !== false)
      .map((child) => (typeof child === 'number' ? String(child) : child)),
  };
  const label = attributes?.role === 'button' && attributes['aria-label'];
  if (label) tree.attributes = { ...attributes, 'aria-label': withVisibleText(String(label), tree) };
  return tree;
}

/** @type {(tree: Tree | string) => string[]} */
const collectTexts = (tree) =>
  typeof tree === 'string' ? [tree] : tree.tag === 'title' ? [] : tree.children.flatMap(collectTexts);

/**
 * The name of a shape must contain what is written on it, so that people can choose it by voice (WCAG 2.5.3).
 *
 * @param {string} label Parts that are joined by commas.
 * @param {Tree} tree
 */
function withVisibleText(label, tree) {
  const texts = collectTexts(tree).filter(Boolean);
  const visible = texts.join(' ');
  if (label.includes(visible)) return label;
  // Remove duplicates only for text that is shown in full, so that truncated text stays complete in the name.
  const parts = texts.filter((text) => !text.includes('…')).flatMap((text) => text.split(', '));
  return joinLabel(visible, ...label.split(', ').filter((part) => !parts.includes(part)));
}

/**
 * Join each number to its unit with a no-break space.
 *
 * @param {string} text
 */
export const keepUnitsWithNumbers = (text) =>
  text.replace(/(?<=\d) (?=(?:ms|s|min|h|[kMG]i?B)\b|%)/g, '\u00a0');

/**
 * Truncate a text to a width in px.
 *
 * @param {string} text
 * @param {number} width
 * @param {number} size
 */
export function truncate(text, width, size, bold = false) {
  if (textWidth(text, size, bold) <= width) return text;
  let letters = text.length - 1;
  while (letters > 1 && textWidth(`${text.slice(0, letters)}…`, size, bold) > width) letters -= 1;
  return `${text.slice(0, letters).trimEnd()}…`;
}

/**
 * Widths of letters in em, plain and bold.
 *
 * @type {Record<string, number>[]}
 */
let letterWidths = [{}, {}];

/**
 * Set the measured widths (letter_widths.js). Other letters are estimated.
 *
 * @param {Record<string, number>[]} widths Plain, bold.
 */
export const setLetterWidths = (widths) => {
  letterWidths = widths;
};

/**
 * The width of a text in px, computed before it is on the page.
 *
 * @param {string} text
 * @param {number} size
 */
export function textWidth(text, size, bold = false) {
  const widths = letterWidths[bold ? 1 : 0];
  let ems = 0;
  for (const letter of text) ems += widths[letter] ?? estimateWidth(letter) * (bold ? 1.04 : 1);
  return ems * size;
}

/** @param {string} letter */
function estimateWidth(letter) {
  if (/[ijl.,:;' |!()]/.test(letter)) return 0.27;
  if (/[frtI-]/.test(letter)) return 0.38;
  if (/[mwMW]/.test(letter)) return 0.86;
  return /[A-Z=]/.test(letter) ? 0.68 : 0.6;
}

/**
 * Join class names and skip empty ones.
 *
 * @param {...(string | false | null | undefined)} names
 */
export const classes = (...names) => names.filter(Boolean).join(' ');

/**
 * A label for screen readers, joined from its non-empty parts.
 *
 * @param {...(string | false | null | undefined)} parts
 */
export const joinLabel = (...parts) => parts.filter(Boolean).join(', ');

/**
 * Whether a shape can be picked as an answer, for screen readers.
 *
 * @param {string | false} pick
 */
export const pickLabel = (pick) => (pick === 'picked' ? t('your pick') : pick ? t('can be picked') : '');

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

let clockStart = /** @type {number | null} */ (null);

/**
 * Set the instant from which `formatInstant` counts, or null for cluster time.
 *
 * @param {number | null} at
 */
export const setClockStart = (at) => {
  clockStart = at;
};

/** @param {number} at */
export const isBeforeClockStart = (at) => clockStart !== null && at < clockStart;

/**
 * An instant in microseconds: "0:41.2" on the clock of a lesson, and "71.2 s" of cluster time elsewhere.
 * Without digits, it has the seconds that have ended.
 *
 * @param {number} at
 */
export const formatInstant = (at, digits = 1) =>
  clockStart === null
    ? inSeconds(digits ? at : at - (at % 1e6), digits)
    : formatClock(at - clockStart, digits);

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

/**
 * A rate per second, with one decimal below ten.
 *
 * @param {number} rate
 */
export const formatRate = (rate) =>
  `${rate >= 10 || Number.isInteger(rate) ? String(Math.round(rate)) : formatDecimal(rate, 1)}/s`;

/** @param {string} text With `code` in backticks. */
export const withCode = (text) =>
  text.split('`').map((piece, index) => (index % 2 ? tag('code', null, piece) : piece));
