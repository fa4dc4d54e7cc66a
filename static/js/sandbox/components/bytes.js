/**
 * A message as bytes: a hex dump beside the decoded fields. Pointing at a field highlights its bytes, and the
 * reverse. Pure.
 */
import { classes, formatInstant, tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { BytesField, BytesView } from '../connection/protocol.js' */
/** @import { Tree } from '../stage/tag.js' */

/** @typedef {number[] | null} Highlight The first highlighted byte, and the first one after them. */

const COLUMNS = 16;
/** @type {Record<string, string>} */
const OUTCOMES = { way: t('on its way'), lost: t('lost'), refused: t('refused') };

/**
 * @param {BytesView} view
 * @param {Highlight} highlight
 */
export const draw = (view, highlight) => {
  const bytes = new TextEncoder().encode(view.text);
  return [
    tag(
      'div',
      { key: 'which', class: 'which' },
      stepButton('previous', view.previous, t('Previous message')),
      tag('span', null, formatInstant(view.row.sent, 4)),
      tag('b', null, view.row.message),
      view.row.outcome !== 'done' &&
        tag('span', { class: `outcome is-${view.row.outcome}` }, OUTCOMES[view.row.outcome]),
      stepButton('next', view.next, t('Next message')),
      tag(
        'button',
        { key: 'go', type: 'button', class: 'link-button', 'data-act': `go:${view.row.sent}` },
        t('Go to this instant'),
      ),
      view.row.because > 0 &&
        tag(
          'button',
          { key: 'why', type: 'button', class: 'link-button', 'data-act': `why:change/${view.row.because}` },
          t('Why was it sent?'),
        ),
    ),
    tag(
      'div',
      { key: 'both', class: 'both' },
      tag(
        'div',
        {
          key: 'hex',
          class: 'hex',
          'data-hex': '',
          role: 'img',
          'aria-label': t('{size} bytes, in hexadecimal and as text', view),
        },
        ...drawHexDump(bytes, highlight),
      ),
      tag(
        'ol',
        { key: 'fields', class: 'fields', 'aria-label': t('Decoded fields') },
        ...view.fields.map((field) => drawField(field, highlight)),
      ),
    ),
    tag(
      'p',
      { key: 'upstream', class: 'upstream' },
      tag('b', null, t('Simplified')),
      ' ',
      view.upstream,
      bytes.length < view.size &&
        ` ${t('The first {shown} of {size} bytes are shown.', { shown: bytes.length, size: view.size })}`,
    ),
  ];
};

/** @type {(key: 'previous' | 'next', id: string, label: string) => Tree} */
const stepButton = (key, id, label) =>
  tag(
    'button',
    {
      key,
      type: 'button',
      class: 'step',
      'data-act': id ? `depth:bytes:message/${id}` : null,
      disabled: !id,
      'aria-label': label,
      title: label,
    },
    key === 'next' ? '›' : '‹',
  );

/**
 * @param {BytesField} field
 * @param {Highlight} highlight
 */
function drawField(field, highlight) {
  const isHighlighted = highlight && highlight[0] === field.from && highlight[1] === field.to;
  return tag(
    'li',
    {
      key: String(field.from),
      class: classes(isHighlighted && 'lit'),
      style: { '--depth': field.depth },
      'data-bytes': `${field.from}-${field.to}`,
      'data-walk': '',
      tabindex: -1,
      role: 'button',
      'aria-label': `${field.name} ${field.value}, ${t('bytes {from} to {to}', { from: field.from, to: field.to - 1 })}`,
    },
    tag('span', { class: 'name' }, field.name),
    tag('span', { class: 'value' }, field.value),
    tag('span', { class: 'offset' }, `${field.from}`),
  );
}

/**
 * Hex dump: offset, sixteen bytes, and their characters.
 *
 * @param {Uint8Array} bytes
 * @param {Highlight} highlight
 */
function drawHexDump(bytes, highlight) {
  const lines = [];
  for (let first = 0; first < bytes.length; first += COLUMNS) {
    const lineBytes = [...bytes.slice(first, first + COLUMNS)];
    const from = highlight ? Math.min(Math.max(highlight[0] - first, 0), lineBytes.length) : 0,
      to = highlight ? Math.min(Math.max(highlight[1] - first, 0), lineBytes.length) : 0;
    lines.push(
      tag(
        'div',
        { key: String(first), class: 'hexline' },
        tag('span', { key: 'at', class: 'at' }, first.toString(16).padStart(4, '0')),
        tag(
          'span',
          { key: 'codes', class: 'codes', 'data-first': first },
          ...splitAtHighlight(lineBytes.map(formatAsHex), from, to, ' '),
        ),
        tag(
          'span',
          { key: 'letters', class: 'letters', 'data-first': first },
          ...splitAtHighlight(lineBytes.map(formatAsLetter), from, to, ''),
        ),
      ),
    );
  }
  return lines;
}

/** @param {number} byte */
const formatAsHex = (byte) => byte.toString(16).padStart(2, '0');
/** @param {number} byte */
const formatAsLetter = (byte) => (byte > 31 && byte < 127 ? String.fromCharCode(byte) : '·');

/**
 * The text before, inside and after the highlighted part.
 *
 * @param {string[]} cells
 * @param {number} from
 * @param {number} to
 * @param {string} separator
 */
function splitAtHighlight(cells, from, to, separator) {
  /** @type {(start: number, end: number) => string} */
  const joinCells = (start, end) => cells.slice(start, end).join(separator);
  if (to <= from) return [tag('span', { key: 'plain' }, joinCells(0, cells.length))];

  return [
    tag('span', { key: 'before' }, joinCells(0, from) + (from > 0 ? separator : '')),
    tag('mark', { key: 'lit' }, joinCells(from, to)),
    tag('span', { key: 'after' }, (to < cells.length ? separator : '') + joinCells(to, cells.length)),
  ];
}

/**
 * The smallest field that contains a byte.
 *
 * @param {BytesField[]} fields
 * @param {number} offset
 * @returns {[number, number] | null}
 */
export function fieldAt(fields, offset) {
  const containingFields = fields
    .filter(({ at, to }) => at <= offset && offset < to)
    .sort((one, other) => one.to - one.at - (other.to - other.at));
  return containingFields.length ? [containingFields[0].from, containingFields[0].to] : null;
}

/**
 * The offset of the byte at a horizontal position in a line of the dump.
 *
 * @param {Element} line Its codes or its letters.
 * @param {number} x
 */
export function byteAt(line, x) {
  const { left, width } = line.getBoundingClientRect(),
    count = line.textContent?.length ?? 1;
  const column = Math.floor(((x - left) / width) * count);
  return (
    Number(line.getAttribute('data-first')) +
    (line.classList.contains('codes') ? Math.floor(column / 3) : column)
  );
}
