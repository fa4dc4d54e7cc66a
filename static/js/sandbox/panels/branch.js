/**
 * The note shown on an instructor's branch: which branch counts for the lesson, and a way back to it. Pure.
 */
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Branches } from '../state/branches.js' */

/**
 * @param {Branches} branches
 * @param {boolean} mayTravel
 */
export function draw(branches, mayTravel) {
  const { current } = branches;
  if (!branches.find(current)?.instructors) return [];
  // The latest one: an undone fault is still in force in older branches.
  const ownBranch = branches.all.filter((branch) => !branch.instructors).at(-1);
  if (!ownBranch)
    return [
      tag(
        'span',
        { key: 'message' },
        t(
          "This is your instructor's branch {shown}. It does not count for the lesson, and you deleted your own. Start over to get a new one.",
          { shown: current },
        ),
      ),
    ];
  return [
    tag(
      'span',
      { key: 'message' },
      t("This is your instructor's branch {shown}. Your own branch {own} counts for the lesson.", {
        shown: current,
        own: ownBranch.letter,
      }),
    ),
    tag(
      'button',
      {
        key: 'back',
        type: 'button',
        class: 'button',
        'data-act': `branch:${ownBranch.letter}`,
        disabled: mayTravel ? null : true,
      },
      t('Back to branch {own}', { own: ownBranch.letter }),
    ),
  ];
}
