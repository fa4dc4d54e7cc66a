/** The dialog with all keyboard shortcuts. Loaded when first needed. */
import { t } from '../../shared/i18n.js';
import { areLettersOn, setLetters } from '../../shared/letter_keys.js';
import { render } from '../../shared/svg.js';
import { tag } from '../../shared/tag.js';
import { dialogHeader, getOrCreateDialog } from './dialog.js';

/**
 * Keys, their effect, and whether they are single characters, which can be switched off.
 *
 * @returns {[string[], string, boolean][]}
 */
const listShortcuts = () => [
  [['Space'], t('play or pause'), false],
  [['Arrows'], t('in the picture: move in that direction'), false],
  [['Page Down', 'Page Up'], t('in the picture: next and previous item'), false],
  [['Enter'], t('show the causes, or open the menu'), false],
  [['Escape'], t('close, or go back'), false],
  [['Left', 'Right'], t('on the timeline: 1 s back or forward; with Shift 10 s'), false],
  [['Alt+Left', 'Alt+Right'], t('previous and next interesting event'), false],
  [['Tab'], t('in the terminal: complete the word; Shift+Tab leaves the terminal'), false],
  [['Up', 'Down'], t('on the command line: earlier and later commands; Ctrl+R searches them'), false],
  [
    ['Ctrl+C', 'Ctrl+L'],
    t('on the command line: cancel the line or the running command; clear the terminal'),
    false,
  ],
  [['[', ']'], t('previous and next cause'), true],
  [['L'], t('go live'), true],
  [['-', '='], t('slower, faster'), true],
  [['1', '2', '3', '4', '5', '6'], t('choose a scene'), true],
  [['B'], t('show the causes; with Shift the consequences'), true],
  [['F'], t('actions for the machine'), true],
  [['T'], t('timers'), true],
  [['R'], t('read the last ten seconds aloud'), true],
  [['/'], t('terminal'), true],
  [['C'], t('compare two branches'), true],
  [['H'], t('raise a hand in your class'), true],
  [['?'], t('this list'), true],
];

/** Open or close the dialog. */
export function toggle() {
  const dialog = getDialog();
  if (dialog.open) return dialog.close();
  draw(dialog);
  return dialog.showModal();
}

const getDialog = () =>
  getOrCreateDialog('keys', (dialog) =>
    dialog.addEventListener('change', (event) => {
      setLetters(/** @type {HTMLInputElement} */ (event.target).checked);
      draw(dialog);
    }),
  );

/** @param {HTMLDialogElement} dialog */
function draw(dialog) {
  const isOn = areLettersOn();
  render(dialog, [
    tag(
      'div',
      null,
      dialogHeader('keys', t('Keyboard shortcuts')),
      tag(
        'dl',
        null,
        listShortcuts().map(([keys, effect, isLetter]) =>
          tag(
            'div',
            { class: isLetter && !isOn ? 'off' : '' },
            tag(
              'dt',
              null,
              keys.map((key) => [tag('kbd', null, key), ' ']),
            ),
            tag('dd', null, effect),
          ),
        ),
      ),
      tag(
        'label',
        { class: 'check' },
        tag('input', { type: 'checkbox', checked: isOn, 'data-letters': '' }),
        tag('span', null, t('Enable single-character shortcuts')),
      ),
      tag('p', { class: 'quiet' }, t('This setting is saved in this browser.')),
    ),
  ]);
}
