/**
 * Translations, and numbers in the format of the page's language. Pages in other languages load Django's
 * JavaScriptCatalog.
 */

/** @type {(sentence: string) => string} */
const gettext = globalThis.django?.gettext ?? ((sentence) => sentence);

/**
 * The names in braces in a sentence.
 *
 * @template {string} Sentence
 * @typedef {Sentence extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholders<Rest> : never} Placeholders
 */

/**
 * Translate a sentence and replace {name} by its value. Pass a literal, because `makemessages` finds no
 * others. tsc checks that `values` has every name.
 *
 * @template {string} Sentence
 * @template {object} Values
 * @param {Sentence} sentence
 * @param {Placeholders<Sentence> extends keyof Values ? Values : never} [values]
 * @returns {string}
 */
export function t(sentence, values) {
  const translated = gettext(sentence);
  if (!values) return translated;
  return translated.replace(/\{(\w+)\}/g, (placeholder, name) =>
    name in values ? String(Reflect.get(values, name)) : placeholder,
  );
}

const language = globalThis.document?.documentElement.lang || 'en';

/**
 * A number with a fixed number of decimals.
 *
 * @param {number} value
 * @param {number} digits
 */
export const formatDecimal = (value, digits) =>
  language === 'en' ? value.toFixed(digits) : (formatsByDigits[digits] ??= createFormat(digits))(value);

// toLocaleString would make a new format for each number, which takes longer than drawing it.
/**
 * A number with up to three decimals.
 *
 * @type {(value: number) => string}
 */
export const formatNumber = new Intl.NumberFormat(language, { useGrouping: false }).format;

/** @type {Record<number, (value: number) => string>} */
const formatsByDigits = {};
/** @param {number} digits */
const createFormat = (digits) =>
  new Intl.NumberFormat(language, {
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
    useGrouping: false,
  }).format;
