/**
 * Counts down the time of an exam, and opens its page when the server says that it is over. An instructor can move
 * the deadline at any time. If the exam has moved to another device, it opens the page that says so.
 */

const ASK_EVERY = 30_000; // milliseconds
const ASK_AT_THE_END_EVERY = 2000;
const TIMEOUT = 10_000;
const TRY_AGAIN_CLOSE_CODE = 4013; // the server closes the class bar's socket with it when the device changes

const clock = /** @type {HTMLElement} */ (document.querySelector('[data-seconds-left]'));
const examPage = clock.dataset.then ?? '';
let asked = Date.now();
let end = asked + Number(clock.dataset.secondsLeft) * 1000;

async function askForTime() {
  asked = Infinity; // one request at a time
  try {
    const headers = { Accept: 'application/json' };
    const response = await fetch(examPage, { headers, signal: AbortSignal.timeout(TIMEOUT) });
    if (response.redirected) return location.assign(response.url);
    const left = response.status === 404 ? 0 : (await response.json()).seconds_left;
    if (left <= 0) return location.assign(examPage);
    if (response.ok) end = Date.now() + left * 1000;
  } catch {
    // The server is away. The clock goes on, and asks again.
  }
  asked = Date.now();
}

function tick() {
  const left = Math.max(0, Math.ceil((end - Date.now()) / 1000));
  if (Date.now() - asked >= (left ? ASK_EVERY : ASK_AT_THE_END_EVERY)) askForTime();
  clock.textContent = Math.floor(left / 3600) + new Date(left * 1000).toISOString().slice(13, 19);
  setTimeout(tick, 250);
}

document.body.addEventListener('htmx:wsClose', ({ detail }) => {
  if (detail.event.code === TRY_AGAIN_CLOSE_CODE) askForTime();
});
tick();
