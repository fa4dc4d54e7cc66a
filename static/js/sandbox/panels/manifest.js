/** The editor for a manifest, above the terminal. Pure. */
import { classes, tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/**
 * @param {{text: string, key: string, help?: any}} manifest
 * @param {string | null | undefined} answer kubectl's answer to it.
 */
export function trees({ text, key, help }, answer) {
  const lines = text.split('\n').length,
    wrong = Number(answer?.match(/yaml: line (\d+):/)?.[1]);
  return tag(
    'form',
    { key, class: 'manifest', 'data-manifest': '' },
    tag(
      'div',
      { key: 'editor', class: 'editor' },
      tag(
        'ol',
        { 'aria-hidden': 'true' },
        Array.from({ length: lines }, (_, index) =>
          tag('li', { class: classes(index + 1 === wrong && 'wrong') }, index + 1),
        ),
      ),
      tag(
        'textarea',
        {
          name: 'manifest',
          rows: lines,
          wrap: 'off',
          spellcheck: 'false',
          autocapitalize: 'off',
          autocomplete: 'off',
          'aria-label': t('Manifest'),
          'aria-invalid': String(wrong > 0),
        },
        text, // only a new editor takes it; later, the browser keeps what is typed
      ),
    ),
    help,
    tag(
      'p',
      { key: 'apply' },
      tag('span', null, t('Or press Ctrl+Enter.')),
      tag('button', { type: 'submit', class: 'apply' }, t('Apply')),
    ),
  );
}
