/** The texts of a drawing: how wide they are, and what screen readers hear of a pick. */
import { t } from '../../../shared/i18n.js';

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
 * Whether a shape can be picked as an answer, for screen readers.
 *
 * @param {string | false} pick
 */
export const pickLabel = (pick) => (pick === 'picked' ? t('your pick') : pick ? t('can be picked') : '');
