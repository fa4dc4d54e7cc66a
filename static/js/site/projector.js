/**
 * Reloads the projector when a spotlight begins, ends or changes, because a stage is set up only when its
 * page loads.
 */

const stage = () => document.querySelector('#projector-shown [data-stage]');
const wired = stage();

document.body.addEventListener('htmx:wsAfterMessage', () => {
  if (stage() !== wired) window.location.reload();
});
