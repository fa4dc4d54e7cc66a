import { t } from '../../shared/i18n.js';

/** @import { Depth } from '../state/depths.js' */

/**
 * The text after the sandbox's name in the header, such as "cp-2", "etcd".
 *
 * @param {Depth} depth
 * @returns {string[]}
 */
export function crumbsOf({ of }) {
  const [kind, ...rest] = of.split('/');
  if (kind === 'components') return rest;
  return kind === 'links' ? [rest.join('/').replace('|', t(' and '))] : [];
}
