/** Measures the letters of the page's font. Widths differ by up to a fifth between machines. */

const LETTERS = Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index)).join('') + '–…×·→';
const SIZE = 100; // px; large, so that rounding does not matter

/**
 * Widths in em, plain and bold.
 *
 * @param {Element} element With the font to measure.
 * @returns {Record<string, number>[]}
 */
export function measureLetters(element) {
  const ink = document.createElement('canvas').getContext('2d');
  const { fontFamily } = getComputedStyle(element);
  return [400, 600].map((weight) => {
    if (!ink) return {};
    ink.font = `${weight} ${SIZE}px ${fontFamily}`;
    return Object.fromEntries([...LETTERS].map((letter) => [letter, ink.measureText(letter).width / SIZE]));
  });
}
