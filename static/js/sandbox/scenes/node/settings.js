/** The values that a container received from ConfigMaps and Secrets, beside the stored values. */
import { ArrowRight, X } from 'lucide';
import { t } from '../../i18n.js';
import { icon } from '../kit/icons.js';
import { block, duration, SOFT, TONED, toned } from './marks.js';

function noteOn({ via, stale, due }, now) {
  if (via !== 'file')
    return stale ? [t('outdated: read only at the start'), t('outdated')] : [t('read at the start')];
  if (!stale) return [t('up to date')];
  return due === null ? [t('outdated')] : [t('updated in {time}', { time: duration(due - now) })];
}

/** @type {import('./marks.js').Panel} */
export function settings(canvas, box, { settings: all, now }) {
  const rows = all.slice(0, Math.max(Math.floor(box.height / 54), 1));
  const step = Math.min(box.height / rows.length, 90);
  const height = Math.min(step - 20, 50);
  const width = (box.width - 32) * 0.4;
  const right = box.x + width + 32;
  const rest = box.width - width - 32;
  const value = { size: height > 44 ? 15 : 13, mono: true, bold: true };
  return rows.map((row, index) => {
    const top = box.y + step * index + 18;
    const [upper, lower] = [top + height * 0.29, top + height * 0.72];
    const shown = (text) => (row.kind === 'Secret' ? '••••••' : (text ?? t('removed')));
    const use = row.via === 'variable' ? t('variable {name}', row) : t('file {name}', row);
    return [
      canvas.text(box.x, top - 10, [`${row.kind} ${row.source}`, row.kind], { ...SOFT, width: width + 24 }),
      canvas.text(right, top - 10, [use, row.name, row.key], { ...SOFT, width: rest }),
      toned(
        'api-server',
        block(box.x, top, width, height),
        canvas.text(box.x + 9, upper, shown(row.stored), { ...value, width: width - 16 }),
        canvas.text(box.x + 9, lower, t('key {key}', row), { ...SOFT, width: width - 16 }),
      ),
      toned(
        row.stale ? 'wait' : 'ok',
        icon(row.stale && row.due === null ? X : ArrowRight, right - 25, top + height / 2 - 9, 18),
        block(right, top, rest, height),
        canvas.text(right + 9, upper, shown(row.has), { ...value, width: rest - 16 }),
        canvas.text(right + 9, lower, noteOn(row, now), { ...TONED, width: rest - 16 }),
      ),
    ];
  });
}
