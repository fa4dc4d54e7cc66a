/** Links from a record to the timeline and to its causes. Pure. */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { formatInstant } from '../projection/instants.js';

/**
 * Readable names of Kubernetes users.
 *
 * @type {Record<string, string>}
 */
const WRITERS = {
  'system:kube-scheduler': 'the scheduler',
  'system:kube-controller-manager': 'the controller-manager',
  'system:kube-proxy': 'kube-proxy',
  'system:apiserver': 'the API server itself',
  'kubernetes-admin': 'kubectl',
};

/** @param {string} user */
export const formatWriter = (user) =>
  user.startsWith('system:node:')
    ? t('the kubelet of {machine}', { machine: user.slice(12) })
    : (WRITERS[user] ?? user.replace(/^system:(serviceaccount:kube-system:|addon:)?/, ''));

/**
 * A time as a button that moves the timeline there.
 *
 * @param {number | null} at
 */
export const instantButton = (at) =>
  at === null
    ? tag('span', { class: 'at' }, '–')
    : tag(
        'button',
        { type: 'button', class: 'at', 'data-act': `go:${at}`, title: t('Go to this instant') },
        formatInstant(at, 3),
      );

/**
 * A button that asks for the causes of a change, if it is known.
 *
 * @param {number | null} change
 */
export const whyButton = (change) =>
  change !== null &&
  tag('button', { type: 'button', class: 'why', 'data-act': `why:change/${change}` }, t('why'));
