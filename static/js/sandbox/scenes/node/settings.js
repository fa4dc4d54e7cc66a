/** The values that a container received from ConfigMaps and Secrets, beside the stored values. */
import { ArrowRight, X } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { SOFT, TONED } from '../kit/canvas.js';
import { icon } from '../kit/icons.js';
import { drawBlock, formatDuration, withTone } from './marks.js';

/** @import { SettingRow } from '../../../shared/protocol.js' */
/** @import { Panel } from './marks.js' */

/** @type {(row: SettingRow, now: number) => string[]} */
function describeFreshness({ via, stale, due }, now) {
  if (via !== 'file')
    return stale ? [t('outdated: read only at the start'), t('outdated')] : [t('read at the start')];
  if (!stale) return [t('up to date')];
  return due === null ? [t('outdated')] : [t('updated in {time}', { time: formatDuration(due - now) })];
}

/** @type {Panel} */
export function drawSettingsPanel(canvas, box, { settings, now }) {
  const rows = settings.slice(0, Math.max(Math.floor(box.height / 54), 1));
  const step = Math.min(box.height / rows.length, 90);
  const height = Math.min(step - 20, 50);
  const width = (box.width - 32) * 0.4;
  const right = box.x + width + 32;
  const rest = box.width - width - 32;
  const valueStyle = { size: height > 44 ? 15 : 13, mono: true, bold: true };
  return rows.map((row, index) => {
    const top = box.y + step * index + 18;
    const [upper, lower] = [top + height * 0.29, top + height * 0.72];
    /** @param {string | null} text */
    const formatValue = (text) => (row.kind === 'Secret' ? '••••••' : (text ?? t('removed')));
    const usageLabel = row.via === 'variable' ? t('variable {name}', row) : t('file {name}', row);
    return [
      canvas.text(box.x, top - 10, [`${row.kind} ${row.source}`, row.kind], { ...SOFT, width: width + 24 }),
      canvas.text(right, top - 10, [usageLabel, row.name, row.key], { ...SOFT, width: rest }),
      withTone(
        'api-server',
        drawBlock(box.x, top, width, height),
        canvas.text(box.x + 9, upper, formatValue(row.stored), { ...valueStyle, width: width - 16 }),
        canvas.text(box.x + 9, lower, t('key {key}', row), { ...SOFT, width: width - 16 }),
      ),
      withTone(
        row.stale ? 'wait' : 'ok',
        icon(row.stale && row.due === null ? X : ArrowRight, right - 25, top + height / 2 - 9, 18),
        drawBlock(right, top, rest, height),
        canvas.text(right + 9, upper, formatValue(row.has), { ...valueStyle, width: rest - 16 }),
        canvas.text(right + 9, lower, describeFreshness(row, now), { ...TONED, width: rest - 16 }),
      ),
    ];
  });
}
