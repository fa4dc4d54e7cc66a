/**
 * Translations, and numbers in the format of the page's language. Pages in other languages load Django's
 * JavaScriptCatalog.
 */

/** @type {(sentence: string) => string} */
const gettext = globalThis.django?.gettext ?? ((sentence) => sentence);

/**
 * Translate a sentence and replace {name} by its value. Pass a literal, because `makemessages` finds no
 * others.
 *
 * @param {string} sentence
 * @param {object} [values]
 * @returns {string}
 */
export const t = (sentence, values) => {
  const translated = gettext(sentence);
  return values
    ? translated.replace(/\{(\w+)\}/g, (placeholder, name) =>
        name in values ? String(Reflect.get(values, name)) : placeholder,
      )
    : translated;
};

const language = globalThis.document?.documentElement.lang || 'en';

/**
 * A number with a fixed number of decimals.
 *
 * @param {number} value
 * @param {number} digits
 */
export const decimal = (value, digits) =>
  language === 'en' ? value.toFixed(digits) : (decimals[digits] ??= formatWith(digits))(value);

// toLocaleString would make a new format for each number, which takes longer than drawing it.
/**
 * A number with up to three decimals.
 *
 * @type {(value: number) => string}
 */
export const plain = new Intl.NumberFormat(language, { useGrouping: false }).format;

/**
 * An integer with grouped digits.
 *
 * @type {(value: number) => string}
 */
export const whole = new Intl.NumberFormat(language).format;

/** @type {Record<number, (value: number) => string>} */
const decimals = {};
/** @param {number} digits */
const formatWith = (digits) =>
  new Intl.NumberFormat(language, {
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
    useGrouping: false,
  }).format;
