/**
 * Lets the learner do the work of a component. Loaded when a scene has the rows of
 * k8sarch/explain/scenes/role.py.
 */
import { closestToTarget } from '../../shared/dom.js';
import { loadStylesheet } from '../../shared/stylesheets.js';
import { render } from '../../shared/svg.js';
import { send } from '../requests/send.js';
import { listenInScene } from './gestures.js';
import { drawPanel } from './panel.js';

/** @import { MoveRow, RoleRow } from '../../shared/protocol.js' */
/** @import { Page } from '../state/page.js' */

const REPEAT_AFTER = 2000; // milliseconds; until then, a second move in the same turn is a slip

/**
 * Returns the function that draws the panel.
 *
 * @param {Page} page
 */
export async function setUpRole(page) {
  await loadStylesheet(page.root.dataset.roleSheet);
  const container = page.part('role');
  // They are kept while the rows of another scene load.
  let role = /** @type {RoleRow | null} */ (null);
  let moves = /** @type {MoveRow[]} */ ([]);
  let lastSent = { turn: '', wall: 0 };
  /** @param {string} line */
  const sendMove = (line) => {
    const turn = `${role?.round} ${moves.at(-1)?.moved_at}`;
    if (lastSent.turn === turn && performance.now() - lastSent.wall < REPEAT_AFTER) return;
    if (!send(page, { do: 'move', line })) return;
    lastSent = { turn, wall: performance.now() };
    container.focus({ preventScroll: true }); // the button is about to disappear
  };
  container.addEventListener('click', (event) => {
    const { move: line, undoMove: undoAt } = closestToTarget(event, 'button')?.dataset ?? {};
    if (event.detail > 1) return;
    if (line) sendMove(line);
    if (undoAt && send(page, { do: 'undo', at: Number(undoAt) })) lastSent.turn = '';
  });
  listenInScene(page, () => (page.mayAct && container.checkVisibility() ? role?.turn : null), sendMove);

  return () => {
    const { tables } = page.scene;
    if (tables?.role) {
      role = tables.role.now;
      moves = Object.values(tables.moves ?? {});
    }
    if (!role) return;
    const lastCommandAt = page.projection.tables.metrics?.shop?.act ?? -Infinity;
    const hasMovedOn = lastCommandAt > (moves.at(-1)?.moved_at ?? Infinity);
    container.hidden = role.state === 'over' && hasMovedOn;
    container.className = `role tone-${role.program}`;
    Object.assign(container.dataset, { state: role.state, round: role.round, made: moves.length });
    render(container, drawPanel(role, moves, page));
  };
}
