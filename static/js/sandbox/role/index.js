/**
 * Lets the learner do the work of a component. Loaded when a scene has the rows of
 * k8sarch/explain/scenes/role.py.
 */
import { send } from '../actions/send.js';
import { render } from '../stage/svg.js';
import { loadStylesheet } from '../stylesheets.js';
import { listenInScene } from './gestures.js';
import { moveList, panel } from './panel.js';

/** @import { Page } from '../state/page.js' */

const REPEAT_AFTER = 2000; // milliseconds; until then, a second move in the same turn is a slip

/**
 * Returns the function that draws the panel.
 *
 * @param {Page} page
 */
export async function setUpRole(page) {
  await loadStylesheet(page.root.dataset.roleSheet);
  const box = page.part('role');
  let role = null,
    moves = [],
    sent = { turn: '', wall: 0 };
  const move = (/** @type {string} */ line) => {
    const turn = `${role.round} ${moves.at(-1)?.moved_at}`;
    if (sent.turn === turn && performance.now() - sent.wall < REPEAT_AFTER) return;
    if (!send(page, { do: 'move', line })) return;
    sent = { turn, wall: performance.now() };
    box.focus({ preventScroll: true }); // the button is about to disappear
    page.events.emit('move', line);
  };
  box.addEventListener('click', (event) => {
    const { move: line, back } = /** @type {Element} */ (event.target).closest('button')?.dataset ?? {};
    if (event.detail > 1) return;
    if (line) move(line);
    if (back && send(page, { do: 'undo', at: Number(back) })) sent.turn = '';
  });
  listenInScene(page, () => (page.mayChange && !box.hidden ? role?.turn : null), move);

  return () => {
    const { tables } = page.scene;
    if (tables?.role) [role, moves] = [tables.role.now, Object.values(tables.moves)];
    if (!role) return;
    const hasMovedOn = page.projection.tables.metrics?.shop?.act > moves.at(-1)?.moved_at;
    // In a lesson, the prediction comes first.
    box.hidden = role.state === 'over' ? hasMovedOn : !role.round && page.root.dataset.step === '1';
    box.className = `role tone-${role.program}`;
    Object.assign(box.dataset, { state: role.state, round: role.round, made: moves.length });
    render(box, panel(role, moves, page));
    const list = document.querySelector('[data-moves]');
    if (!list) return;
    list.parentElement.hidden = !moves.length;
    render(list, moveList(moves));
  };
}
