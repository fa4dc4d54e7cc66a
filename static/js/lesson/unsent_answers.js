/** Keeps answers that were selected but not sent while the strip is refreshed. */

/** @param {HTMLElement | null} strip @returns {[string, string][]} the place of each field and what it says */
export const unsentAnswers = (strip) =>
  fieldsOf(strip).flatMap((field) =>
    field.type === 'radio'
      ? field instanceof HTMLInputElement && field.checked && !field.defaultChecked
        ? [pair(`${placeOf(field)}=${field.value}`, 'checked')]
        : []
      : field.type === 'range' || field instanceof HTMLSelectElement
        ? [pair(placeOf(field), field.value)]
        : [],
  );

/** @param {HTMLElement | null} strip @param {[string, string][]} chosen */
export function restoreAnswers(strip, chosen) {
  const said = new Map(chosen);
  for (const field of fieldsOf(strip)) {
    if (field instanceof HTMLInputElement && field.type === 'radio')
      field.checked ||= said.has(`${placeOf(field)}=${field.value}`);
    else if (field.type === 'range' || field instanceof HTMLSelectElement)
      field.value = said.get(placeOf(field)) ?? field.value;
  }
}

/** @param {HTMLElement | null} strip */
const fieldsOf = (strip) =>
  /** @type {(HTMLInputElement | HTMLSelectElement)[]} */ ([
    ...(strip?.querySelectorAll('input, select') ?? []),
  ]);

/** @param {HTMLInputElement | HTMLSelectElement} field */
const placeOf = (field) => `${field.form?.getAttribute('action')} ${field.name}`;

/** @param {string} place @param {string} message @returns {[string, string]} */
const pair = (place, message) => [place, message];
