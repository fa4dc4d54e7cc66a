/** Advice that the page adds below the output of a command. Pure. */
import { t } from '../../shared/i18n.js';
import { rowsOf } from './projection.js';

/** @import { Projection } from './projection.js' */

/**
 * Captions and scenes shorten "web-5cc768c749-x7k2p" to "web-x7k2p", and leave out the namespace. If kubectl
 * did not find such a pod, returns a sentence with what it needs, or else "".
 *
 * @param {string} output
 * @param {Projection} projection
 */
export function suggestPodName(output, projection) {
  const typed = output.match(/\(NotFound\): pods "([^"]+)" not found/)?.[1];
  for (const [key, { app }] of typed ? rowsOf(projection, 'pods') : []) {
    const [namespace, name] = key.split('/');
    const suffix = name.split('-').at(-1);
    if ([name, suffix, `${app}-${suffix}`].includes(typed))
      return t('Hint: did you mean {name} -n {namespace}?', { name, namespace });
  }
  return '';
}
