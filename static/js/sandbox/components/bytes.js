/**
 * A message as bytes: a hex dump beside the decoded fields. Pointing at a field highlights its bytes, and the
 * reverse. Pure.
 */
import { classes, formatInstant, tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Page } from '../state/page.js' */

const COLUMNS = 16;

/**
 * @param {any} view
 * @param {{page: Page}} eye
 */
export const draw = (view, { page }) => {
  const bytes = new TextEncoder().encode(view.text),
    lit = page.depths.highlightedBytes;
  return [
    tag(
      'div',
      { key: 'which', class: 'which' },
      step('previous', view.previous, t('Previous message')),
      tag('span', null, formatInstant(view.row.sent, 4)),
      tag('b', null, view.row.message),
      view.row.outcome !== 'done' &&
        tag('span', { class: `outcome is-${view.row.outcome}` }, outcomes()[view.row.outcome]),
      step('next', view.next, t('Next message')),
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
        ...rows(bytes, lit),
      ),
      tag(
        'ol',
        { key: 'fields', class: 'fields', 'aria-label': t('Decoded fields') },
        ...view.fields.map((field) => fieldOf(field, lit)),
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

const outcomes = () => ({ way: t('on its way'), lost: t('lost'), refused: t('refused') });

const step = (key, id, words) =>
  tag(
    'button',
    {
      key,
      type: 'button',
      class: 'step',
      'data-act': id ? `depth:bytes:message/${id}` : null,
      disabled: !id,
      'aria-label': words,
      title: words,
    },
    key === 'next' ? '›' : '‹',
  );

function fieldOf(field, lit) {
  const isLit = lit && lit[0] === field.from && lit[1] === field.to;
  return tag(
    'li',
    {
      key: String(field.from),
      class: classes(isLit && 'lit'),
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

/** Hex dump: offset, sixteen bytes, and their characters. */
function rows(bytes, lit) {
  const lines = [];
  for (let first = 0; first < bytes.length; first += COLUMNS) {
    const part = [...bytes.slice(first, first + COLUMNS)];
    const from = lit ? Math.min(Math.max(lit[0] - first, 0), part.length) : 0,
      to = lit ? Math.min(Math.max(lit[1] - first, 0), part.length) : 0;
    lines.push(
      tag(
        'div',
        { key: String(first), class: 'hexline' },
        tag('span', { key: 'at', class: 'at' }, first.toString(16).padStart(4, '0')),
        tag(
          'span',
          { key: 'codes', class: 'codes', 'data-first': first },
          ...pieces(part.map(code), from, to, ' '),
        ),
        tag(
          'span',
          { key: 'letters', class: 'letters', 'data-first': first },
          ...pieces(part.map(letter), from, to, ''),
        ),
      ),
    );
  }
  return lines;
}

const code = (byte) => byte.toString(16).padStart(2, '0');
const letter = (byte) => (byte > 31 && byte < 127 ? String.fromCharCode(byte) : '·');

/** The text before, inside and after the highlighted part. */
function pieces(words, from, to, between) {
  const joined = (start, end) => words.slice(start, end).join(between);
  if (to <= from) return [tag('span', { key: 'plain' }, joined(0, words.length))];
  const gap = (before, after) => (before > 0 && after < words.length ? between : '');
  return [
    tag('span', { key: 'before' }, joined(0, from) + (from > 0 ? between : '')),
    tag('mark', { key: 'lit' }, joined(from, to)),
    tag('span', { key: 'after' }, gap(to, to) + joined(to, words.length)),
  ];
}

/**
 * The smallest field that contains a byte.
 *
 * @param {any[]} fields
 * @param {number} offset
 * @returns {[number, number] | null}
 */
export function fieldAt(fields, offset) {
  const holding = fields
    .filter(({ at, to }) => at <= offset && offset < to)
    .sort((one, other) => one.to - one.at - (other.to - other.at));
  return holding.length ? [holding[0].from, holding[0].to] : null;
}

/**
 * The offset of the byte at a position on the page, or -1.
 *
 * @param {Element} element What is pointed at.
 * @param {number} x
 */
export function byteAt(element, x) {
  const line = element.closest('[data-first]');
  if (!line) return -1;
  const { left, width } = line.getBoundingClientRect(),
    count = line.textContent?.length ?? 1;
  const letter = Math.floor(((x - left) / width) * count);
  return (
    Number(line.getAttribute('data-first')) +
    (line.classList.contains('codes') ? Math.floor(letter / 3) : letter)
  );
}
