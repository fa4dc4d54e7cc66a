/**
 * A component on its machine: name, one current fact, and a crown if it leads. The name of a stopped one is
 * struck through.
 */
import { nameOf } from '../component_names.js';
import { classes, firstThatFits, textLine, pickLabel, joinLabel, tag, textWidth } from '../tag.js';
import { crown, eye } from '../glyphs.js';
import { t } from '../../i18n.js';

/**
 * A fact, and shorter versions of it.
 *
 * @param {string} word
 */
const waysOf = (word) => [
  word,
  word.replace(/, [Tt]erm (\d+)/, ', t$1').replace(/^vor | (ago|running|laufen)$/g, ''),
  word.replace(/^vor |,(?!\d).*/g, '').replace(/[.,]\d s( ago)?$/, ' s'),
];

/**
 * @param {{
 *   key: string,
 *   row: any,
 *   place: any,
 *   word: string,
 *   on: boolean,
 *   behind: boolean,
 *   selected: boolean,
 *   lit: boolean,
 *   pick: string | false,
 * }} component
 */
export function draw({ key, row, place, word, on, behind, selected, lit, pick }) {
  const { x, y, width, height, size, pad, called } = place;
  const standsBy = on && row.word === 'stands by';
  // px used on the line of the fact.
  const taken = (behind ? 16 : 0) + (row.leads && place.crownBelow ? 18 : 0);
  const beside = place.inline; // name and fact on one line
  const nameY = place.fact && !beside ? y + place.nameY : y + height / 2 + size * 0.36;
  return tag(
    'g',
    {
      key: `components/${key}`,
      'data-key': `components/${key}`,
      'data-see': `components/${key}`,
      role: 'button',
      tabindex: -1,
      class: classes(
        'component',
        'thing',
        !on && 'stopped',
        row.frozen && 'frozen',
        standsBy && 'standby',
        selected && 'selected',
        lit && 'lit',
        pick,
      ),
      'aria-label': joinLabel(
        t('{program} on {machine}', { program: nameOf(row.program), machine: row.machine }),
        word,
        row.leads && t('leader'),
        pickLabel(pick),
      ),
    },
    tag('rect', { class: 'ring', x: x - 3, y: y - 3, width: width + 6, height: height + 6, rx: 7 }),
    tag('rect', { class: 'frame', x, y, width, height, rx: 4 }),
    row.frozen && tag('rect', { class: 'hatched', x, y, width, height, rx: 4, fill: 'url(#hatch)' }),
    tag(
      'text',
      { x: x + pad, y: nameY, class: classes('name', place.plainly && 'plainly', `s${Math.floor(size)}`) },
      called,
    ),
    place.fact &&
      word &&
      (beside
        ? tag(
            'text',
            { x: x + width - pad, y: nameY, class: 'fact', 'text-anchor': 'end' },
            firstThatFits(waysOf(word), width - 2 * pad - textWidth(called, size, true) - 4, 11),
          )
        : textLine(
            x + pad,
            y + place.factY,
            firstThatFits(waysOf(word), width - 2 * pad - taken, 11),
            'fact',
          )),
    behind && place.fact && !beside && eye(x + width - 11, y + height - 11), // on one line it covers the word
    row.leads &&
      crown(
        x + width - 15 - Math.min(pad, 9),
        place.crownBelow ? y + place.factY - 9 : place.fact && !beside ? y + 9 : y + height / 2 - 5,
      ),
  );
}
