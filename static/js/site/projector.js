/**
 * Scales the projector's content so that it fits the screen. Reloads the page when it begins or ends to show
 * a cluster, or shows another one, because a stage is set up only when its page loads.
 */

const FIT_LEAST = 0.5,
  FIT_STEP = 0.05;
const PICTURE = { width: 960, height: 520 }; // px in which the picture of a cluster is complete
const BARS = 172; // px above and below it in the spotlight

const stage = () => document.querySelector('#projector-shown [data-stage]');
const wired = stage();

/** Long questions and many groups need more room than the design has, so everything shrinks until it fits. */
function fit() {
  const main = /** @type {HTMLElement} */ (document.querySelector('.projector-main'));
  for (let scale = 1; scale >= FIT_LEAST; scale -= FIT_STEP) {
    document.body.style.setProperty('--fit', String(scale));
    if (main.scrollHeight <= main.clientHeight) break;
  }
  const room = wired?.parentElement;
  if (!room) return;
  const height = PICTURE.height + (room.closest('[data-mode="spotlight"]') ? BARS : 0);
  const zoom = Math.min(room.clientWidth / PICTURE.width, room.clientHeight / height);
  room.style.setProperty('--zoom', zoom.toFixed(3));
}

document.body.addEventListener('htmx:wsAfterMessage', () => {
  if (stage() !== wired) window.location.reload();
  else fit();
});
addEventListener('resize', fit);
fit();
