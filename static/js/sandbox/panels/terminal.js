/** kubectl commands and their output. Pure. */
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Entry, Terminal } from '../state/terminal.js' */

// A table keeps its columns below each other, and scrolls. The fields of `describe` and a table that ends
// with a message wrap like all other output, because the ends of their lines matter most.
const COLUMNS = /^(?!\S+:|.*MESSAGE\s*\n).*\S {3,}\S/;

const LONG = 1000; // milliseconds until a command can be stopped

/**
 * @param {Entry[]} lines
 * @param {string} refusal Why commands are not allowed, or an empty string.
 * @param {boolean} isPaused Whether the clock is paused, which delays answers.
 * @param {Terminal} terminal
 * @param {number} now Real milliseconds.
 * @param {boolean} [isAtStop] Whether the clock stands at a turning point.
 */
export const trees = (lines, refusal, isPaused, { prompt, help }, now, isAtStop = false) => [
  tag(
    'div',
    { key: 'printed', class: 'printed', role: 'log', 'aria-label': t('kubectl output') },
    lines.map(({ id, line, shown, text, isDone, since }, index) => [
      tag(
        'pre',
        { key: `${index}`, lang: 'en', ...(COLUMNS.test(text ?? '') && { class: 'columns', tabindex: 0 }) },
        tag('b', null, shown ?? `$ ${line}`),
        text !== '' &&
          `\n${text ?? (isPaused ? t('The clock is paused. The answer appears when you resume.') : '…')}`,
      ),
      !isDone &&
        now - since > LONG &&
        !refusal &&
        tag(
          'button',
          {
            key: `stop${index}`,
            type: 'button',
            class: 'stop',
            'data-act': `stop:${id}`,
            'aria-label': t('Stop {line}', { line }),
          },
          t('Stop'),
        ),
    ]),
  ),
  refusal
    ? tag('p', { key: 'refusal', class: 'empty' }, refusal)
    : tag(
        'form',
        { key: 'prompt', 'data-kubectl': '' },
        tag(
          'div',
          { class: 'line' },
          tag('span', null, prompt),
          tag('textarea', {
            name: 'line',
            rows: 1,
            enterkeyhint: 'send',
            'aria-label': t('kubectl command'),
            autocomplete: 'off',
            autocapitalize: 'off',
            spellcheck: 'false',
            placeholder: isAtStop
              ? t('Type a command, or press Enter to continue')
              : 'kubectl get pods -n shop -o wide',
          }),
        ),
        help,
      ),
];
