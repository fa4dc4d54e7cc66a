/** The dashed arc from a pod to its replacement. It is labelled "replaced by", because pods do not move. */
import { tag } from '../tag.js';
import { t } from '../../i18n.js';

/**
 * @param {{
 *   key: string,
 *   from: {x: number, y: number, r: number},
 *   to: {x: number, y: number, r: number},
 *   isLabelled: boolean,
 * }} lineage
 */
export function draw({ key, from, to, isLabelled }) {
  const top = Math.min(from.y - from.r, to.y - to.r) - 20;
  const start = [from.x, from.y - from.r - 5],
    end = [to.x, to.y - to.r - 6];
  return tag(
    'g',
    { key: `lineage/${key}`, class: 'lineage', motion: 'fade', 'data-lineage': key },
    tag('path', { class: 'arc', d: `M${start}C${start[0]} ${top} ${end[0]} ${top} ${end}` }),
    tag('path', { class: 'tip', d: `M${end[0]} ${end[1] + 3}l-4-7h8z` }),
    // Above the new pod: the machine of the old one has a taint there. Between two rows there is no room.
    isLabelled &&
      Math.abs(from.y - to.y) < 2 * to.r &&
      tag('text', { x: end[0], y: top - 1, 'text-anchor': 'middle' }, t('replaced by')),
  );
}
