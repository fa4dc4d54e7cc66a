/** A machine: its frame and header. Other shapes draw what runs on it. */
import { classes, firstThatFits, textLine, pickLabel, joinLabel, tag, textWidth } from '../tag.js';
import { power } from '../glyphs.js';
import { t } from '../../i18n.js';

/** Shorter versions of states. */
const SHORTER = {
  [t('no power')]: t('off'),
  [t('no network')]: t('cut off'),
  [t('no Node yet')]: t('new'),
  NotReady: t('not ready'),
};
const KNOB = 18; // px between the end of the header and the middle of the power symbol

/**
 * @param {{
 *   name: string,
 *   row: any,
 *   place: any,
 *   word: string,
 *   lost: boolean,
 *   selected?: boolean,
 *   lit?: boolean,
 *   pick?: string | false,
 *   invited?: boolean,
 *   mayAct?: boolean,
 * }} machine
 */
export function draw({ name, row, place, word, lost, selected, lit, pick, invited, mayAct }) {
  const { x, y, width, height, headY, compact } = place;
  const hasKnob = mayAct && (!compact || lost) && place.stateX !== null;
  const size = textWidth(name, 14, true) + 2 * (place.nameX ?? 10) + (hasKnob ? 20 : 0) <= width ? 14 : 12;
  // Trouble is written at the end of the header, after the symbol. Otherwise the symbol is at the end.
  const end = width - (hasKnob && !lost ? 2 * KNOB : compact ? 8 : 10);
  const room = end - (place.nameX ?? 10) - textWidth(name, size, true) - (lost && hasKnob ? 24 : 6);
  const large = !lost || textWidth(word, 12, true) <= room;
  const stateText = firstThatFits([word, SHORTER[word] ?? word], room, lost && large ? 12 : 11, lost);
  const showsState = place.stateX !== null && (stateText === word || stateText === SHORTER[word]);
  const knobX = lost
    ? end - (showsState ? textWidth(stateText, large ? 12 : 11, true) + 13 : 8)
    : width - KNOB - 1;
  return [
    tag(
      'g',
      {
        key: `machines/${name}`,
        'data-key': `machines/${name}`,
        'data-see': `machines/${name}`,
        transform: `translate(${x} ${y})`,
        class: classes(
          'machine',
          'thing',
          lost && 'lost',
          selected && 'selected',
          lit && 'lit',
          pick,
          invited && 'invited',
        ),
        role: 'button',
        tabindex: -1,
        'aria-label': joinLabel(
          row.role === 'worker'
            ? t('{name}, worker machine', { name })
            : t('{name}, control-plane machine', { name }),
          word,
          pickLabel(pick),
        ),
      },
      tag('rect', { class: 'ring', x: -3, y: -3, width: width + 6, height: height + 6, rx: 8 }),
      tag('rect', { class: 'frame', width, height, rx: 6 }),
      textLine(place.nameX ?? 10, headY, name, size < 14 ? 'name less' : 'name'),
      showsState &&
        tag(
          'text',
          { x: end, y: headY, class: large ? 'state' : 'state less', 'text-anchor': 'end' },
          stateText,
        ),
    ),
    hasKnob &&
      tag(
        'g',
        {
          key: `menu/${name}`,
          class: classes('knob', lost && 'lost'),
          'data-act': `menu:${name}`,
          'aria-hidden': 'true',
          transform: `translate(${x + knobX} ${y + headY - 4.5})`,
        },
        tag('rect', { class: 'hit', x: -16, y: -16, width: 32, height: 32 }),
        power(),
      ),
  ];
}
