/** An object as YAML, highlighted by weight and brightness rather than by colour alone. Pure. */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';

/** @import { DocumentRecord } from '../../shared/protocol.js' */

const LINE = /^(\s*(?:- )*)([^\s:#"][^:]*|"(?:[^"\\]|\\.)*")(:)(?: (.*))?$/;

/** @param {DocumentRecord} view */
export const draw = (view) => ({
  head: [
    tag('span', { key: 'rev' }, t('rev {revision}', { revision: view.revision })),
    tag('button', { key: 'copy', type: 'button', class: 'link-button', 'data-act': 'copy-yaml' }, t('Copy')),
  ],
  body: tag(
    'pre',
    { class: 'yaml', 'data-yaml': '', tabindex: 0, 'aria-label': view.title },
    view.text.split('\n').map(drawLine),
  ),
});

/**
 * One line: key, punctuation, value.
 *
 * @param {string} text
 * @param {number} index
 */
function drawLine(text, index) {
  const match = LINE.exec(text);
  const parts = match
    ? [
        match[1],
        tag('span', { class: 'key' }, match[2]),
        match[3],
        match[4] === undefined ? '' : ' ',
        match[4] === undefined ? '' : drawValue(match[4]),
      ]
    : [text.replace(/^(\s*- )?.*$/, '$1'), drawValue(text.replace(/^\s*- /, ''))];
  return tag(
    'span',
    { key: String(index), class: 'line' },
    parts.filter((part) => part !== ''),
  );
}

/** @param {string} text */
const drawValue = (text) =>
  tag('span', { class: /^(true|false|null|~|-?[\d.]+)$/.test(text) ? 'literal' : 'value' }, text);
