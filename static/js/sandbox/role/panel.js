/** The turn with its possible moves, and what has become of the last move. */
import { CircleCheck, CircleX, Info, Undo2 } from 'lucide';
import { t } from '../../shared/i18n.js';
import { inlineIcon } from '../../shared/icons.js';
import { tag, withCode } from '../../shared/tag.js';

/** @import { IconNode } from 'lucide' */
/** @import { MoveRow, RoleItem, RoleOption, RoleRow } from '../../shared/protocol.js' */
/** @import { Attributes, Children, Tree } from '../../shared/tag.js' */

/** @type {Record<string, {icon: IconNode, tone: string, word: string}>} */
const GRADES = {
  same: { icon: CircleCheck, tone: 'ok', word: t('Right.') },
  allowed: { icon: Info, tone: 'wait', word: t('Not the best move.') },
  wrong: { icon: CircleX, tone: 'fail', word: t('Wrong.') },
};

/**
 * @param {RoleRow} role
 * @param {MoveRow[]} moves
 * @param {{mayAct: boolean, mayTravel: boolean}} rights
 */
export function drawPanel(role, moves, { mayAct, mayTravel }) {
  const { turn, state } = role;
  const lastMove = moves.at(-1)?.round === role.round && state !== 'settling' ? moves.at(-1) : null;
  /** @type {(attributes: Attributes, ...content: Children[]) => Tree} */
  const button = (attributes, ...content) =>
    tag('button', { type: 'button', disabled: !mayAct, ...attributes }, ...content);
  /** @type {(option: RoleOption, attributes: Attributes, keyHint?: Tree) => Tree} */
  const optionButton = ({ move, label, target }, attributes, keyHint) =>
    button(
      { key: move, 'data-move': move, 'data-shape': target || null, lang: 'en', ...attributes },
      keyHint,
      label,
    );
  /** @type {(option: RoleOption, index: number) => Tree} */
  const numberedButton = (option, index) =>
    optionButton(
      option,
      { 'aria-keyshortcuts': index + 1 },
      tag('kbd', { 'aria-hidden': 'true' }, `${index + 1}`),
    );
  /** @param {RoleItem} item */
  const drawItem = ({ title, lines, of, options }) =>
    tag(
      'li',
      { key: title, 'data-shape': of },
      tag('b', null, title),
      lines.map((line) => tag('span', null, withCode(line))),
      options.length > 0 &&
        tag(
          'p',
          { class: 'role-options' },
          options.map((option) => optionButton(option, { 'aria-label': `${option.label} ${title}` })),
        ),
    );
  /** @type {(attributes: Attributes, label: string) => Children} */
  const undoButton = (attributes, label) =>
    lastMove &&
    mayTravel &&
    button({ key: 'back', 'data-undo-move': lastMove.moved_at, ...attributes }, inlineIcon(Undo2), label);
  const next = role.round + 1;
  return [
    tag(
      'p',
      { key: 'head', class: 'role-head' },
      tag(
        'b',
        null,
        state === 'over'
          ? t('You were {title}', role)
          : role.machine
            ? t('You are {title} on {machine}', role)
            : t('You are {title}', role),
      ),
      state !== 'failed' && undoButton({ class: 'role-back' }, t('Undo')),
    ),
    tag(
      'div',
      { key: 'news', role: 'status' },
      lastMove && drawJudgement(lastMove),
      tag('p', { class: 'role-ask' }, withCode(turn?.ask ?? describeState(role, lastMove))),
    ),
    turn &&
      turn.items.length > 0 &&
      tag('ul', { key: 'items', class: 'role-items', lang: 'en' }, turn.items.map(drawItem)),
    tag(
      'p',
      { key: 'options', class: 'role-options' },
      turn?.options.map(numberedButton),
      role.can_start &&
        button(
          { key: 'start', 'data-main': '', 'data-move': `start ${next}` },
          t('Start round {next}', { next }),
        ),
      state === 'failed' && undoButton({ 'data-main': '' }, t('Go back one move')),
    ),
  ];
}

/**
 * @param {RoleRow} role
 * @param {MoveRow | null} [lastMove]
 */
function describeState({ state, round, can_start: canStart }, lastMove) {
  if (state === 'failed') return lastMove?.effect ?? '';
  if (state === 'over') return t('That was the last round. The component works by itself again.');
  if (state !== 'between') return t('Nothing to decide yet. Let time pass.');
  if (!canStart) return t('The component is not running. Repair it, or go back.');
  return round
    ? t('The round is over.')
    : t('Each move is a real request. The cluster carries it out, even a bad one.');
}

/** @param {MoveRow} move */
function drawJudgement({ grade, reason, request, moved_at: key }) {
  const { icon, tone, word } = GRADES[grade];
  return tag(
    'div',
    { key, class: `judged tone-${tone}` },
    inlineIcon(icon),
    tag('p', { lang: 'en' }, tag('b', null, `${word} `), withCode(reason)),
    request !== '' &&
      tag('details', null, tag('summary', null, t('What you sent')), tag('pre', null, request)),
  );
}
