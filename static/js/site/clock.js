/** Shows times in the reader's time zone. `data-local-time` selects the format. */

/** @type {Record<string, Intl.DateTimeFormatOptions>} */
const FORMATS = {
  seconds: { hour: '2-digit', minute: '2-digit', second: '2-digit' },
  minutes: { hour: '2-digit', minute: '2-digit' },
  day: { day: 'numeric', month: 'short', year: 'numeric' },
  both: { day: 'numeric', month: 'long', year: 'numeric', hour: '2-digit', minute: '2-digit' },
};

document.body.addEventListener('htmx:load', (event) => localise(/** @type {Element} */ (event.target)));
localise(document.body);

/** @param {Element} root */
function localise(root) {
  for (const element of [root, ...root.querySelectorAll('[data-local-time]')]) {
    const format = element.getAttribute('data-local-time');
    const instant = element.getAttribute('datetime') ?? element.getAttribute('data-instant');
    if (!format || !instant) continue;
    const options = FORMATS[format];
    element.textContent = new Intl.DateTimeFormat(document.documentElement.lang, {
      ...options,
      hourCycle: 'h23',
    }).format(new Date(instant));
  }
}
