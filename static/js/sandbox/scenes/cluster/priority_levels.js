/** The priority levels of an API server under load: their seats, and who waits or is rejected. */
import { t } from '../../../shared/i18n.js';
import { bottomOf, grid } from '../kit/boxes.js';
import { drawCard, drawHeading } from '../kit/shapes.js';
import { shortenUser } from './request_stages.js';

/** @import { PriorityLevelRow } from '../../../shared/protocol.js' */
/** @import { Canvas } from '../kit/canvas.js' */

/** @type {(level: PriorityLevelRow) => string} */
function describeSeats({ seats, used }) {
  if (seats === null) return t('No limit');
  return used > seats
    ? t('Seats: {seats} + {more} borrowed', { seats, more: used - seats })
    : t('Seats: {used} of {seats} in use', { used, seats });
}

/**
 * Returns where the cards end.
 *
 * @param {Canvas} canvas
 * @param {[string, PriorityLevelRow][]} levels
 * @param {number} y
 * @param {boolean} isNarrow
 */
export function drawLevels(canvas, levels, y, isNarrow) {
  const { area } = canvas;
  drawHeading(
    canvas,
    'api/levels',
    [area.x, y],
    t('Priority levels on {server}', { server: levels[0][1].server }),
  );
  /** @param {[string, PriorityLevelRow]} entry */
  const rank = ([name, { waiting, used, rejected }]) =>
    canvas.isNamed(`levels/${name}`) ? Number.MAX_VALUE : waiting + used + rejected;
  const busiest = levels.toSorted((one, other) => rank(other) - rank(one));
  const shown = canvas.isMinimal && !isNarrow ? busiest.slice(0, 4) : levels;
  const cells = grid({ ...area, y: y + 12 }, shown.length, {
    columns: isNarrow ? 2 : 4,
    height: 82,
    gap: 8,
  });
  shown
    .toSorted(([, one], [, other]) => one.place - other.place)
    .forEach(([name, level], index) => {
      const { waiting, rejected, user } = level;
      const tone = level.rejects && (waiting || level.used) ? 'fail' : waiting ? 'wait' : 'ok';
      const state =
        waiting || rejected
          ? t('{waiting} wait, {rejected} rejected', { waiting, rejected })
          : t('Nobody waits');
      const account = user.replace(/^system:serviceaccount:([^:]*):/, '$1/');
      const sender = user && t('Most from {user}', { user: shortenUser(account) });
      const style = { size: 12, width: cells[index].width - 16 };
      drawCard(
        canvas,
        `api/levels/${name}`,
        cells[index],
        { tone, className: tone === 'ok' ? '' : 'tinted', aliases: [`levels/${name}`] },
        () => [
          canvas.text(10, 16, name, { ...style, size: 14, bold: true }),
          canvas.text(10, 35, state, { ...style, bold: true, color: 'tone' }),
          canvas.text(10, 52, describeSeats(level), style),
          sender && canvas.text(10, 69, [sender, shortenUser(user)], { ...style, color: 'soft' }),
        ],
      );
      canvas.describe(`${name}: ${state}. ${describeSeats(level)}. ${sender}`);
    });
  return bottomOf(cells[cells.length - 1]);
}
