/** What each stage of the API server did with a request. */
import { Database, FileCheck, Fingerprint, KeyRound, ShieldCheck } from 'lucide';
import { t } from '../../../shared/i18n.js';

/** @import { IconNode } from 'lucide' */
/** @import { AccessRow, RecentRequestRow, ShownRequestRow } from '../../../shared/protocol.js' */

/** @typedef {'passed' | 'refused' | 'waiting' | 'skipped' | 'unreached'} State */
/** @typedef {{name: string, icon: IconNode, question: string, state: State, lines: string[]}} Stage */

const READ_VERBS = ['get', 'list', 'watch'];
/**
 * The stages of k8sarch/cluster/apiserver/stages.py, by their place in the drawing.
 *
 * @type {Record<string, number>}
 */
const STAGE_POSITIONS = {
  connection: -1,
  authentication: 0,
  'flow control': 0.5, // between two cards
  authorization: 1,
  routing: 2,
  decoding: 2,
  admission: 2,
  precondition: 3,
  validation: 3,
  etcd: 4,
};

/** @type {(user: string) => string} */
export const shortenUser = (user) => user.replace(/^system:serviceaccount:[^:]*:|^system:/, '');

/** @type {(request: RecentRequestRow) => string} */
export const describeOutcome = ({ code, reason, stage }) =>
  code
    ? `${code} ${reason || (code === 201 ? 'Created' : 'OK')}`
    : stage
      ? t('No connection')
      : t('In progress');

/**
 * @param {ShownRequestRow} request
 * @param {AccessRow} [access]
 * @returns {Stage[]}
 */
export function buildStages(request, access) {
  const [stage, plugin] = request.stage.split(': ');
  const isRead = READ_VERBS.includes(request.verb);
  const isMissing = request.reason === 'NotFound' && !plugin;
  const refusedAt = !stage
    ? Infinity
    : isMissing || (isRead && STAGE_POSITIONS[stage] > 1)
      ? 4
      : (STAGE_POSITIONS[stage] ?? 4);
  const hasToken = request.credential === 'token' || request.user.startsWith('system:serviceaccount:');
  const credential = hasToken ? t('token') : t('client certificate');
  const action = `${request.verb} ${request.resource}`;
  const admissionLines = [
    ...request.changes.map(([name, path]) =>
      t('{plugin}: {field}', { plugin: name, field: path.split('.').pop() }),
    ),
    ...request.webhooks.map((name) => t('Asked the webhook {name}', { name })),
  ];
  const storageLine = isRead
    ? t('Read, nothing stored')
    : request.revision
      ? t('At revision {number}', { number: request.revision })
      : t('Done');
  const isMaster = request.groups.includes('system:masters');
  const stages = [
    {
      name: t('Authentication'),
      icon: Fingerprint,
      question: t('Who is it?'),
      passed: [
        shortenUser(request.user),
        request.impersonates ? t('impersonated with --as') : t('by {credential}', { credential }),
      ],
      refused: [
        t('Unknown sender'),
        request.credential === 'token'
          ? t('The token is not valid')
          : t('The client certificate has expired'),
      ],
    },
    {
      name: t('Authorization'),
      icon: KeyRound,
      question: t('May they do it?'),
      passed: [
        t('May {action}', { action }),
        request.built_in
          ? isMaster
            ? t('The group system:masters may do everything')
            : t('With rights of its own')
          : (access?.role ?? []).join(' '),
      ],
      refused: [t('No rule allows it'), action],
    },
    {
      name: t('Admission'),
      icon: ShieldCheck,
      question: t('Do policies allow it?'),
      passed: [
        request.changes.length ? t('Admitted and changed') : t('Admitted'),
        ...(admissionLines.length ? admissionLines : [t('without changes')]),
      ],
      refused: [plugin ?? t('Cannot be decoded'), t('refuses it')],
    },
    {
      name: t('Validation'),
      icon: FileCheck,
      question: t('Is the object valid?'),
      passed: [t('Valid')],
      refused: [request.reason],
    },
    {
      name: 'etcd',
      icon: Database,
      question: isRead ? t('Read it') : t('Store it'),
      passed: [storageLine],
      refused: [request.reason],
    },
  ];
  return stages.map(({ passed, refused, ...heading }, position) => {
    const isSkipped =
      ((isRead || isMissing) && [2, 3].includes(position)) ||
      (position === 3 && request.verb.startsWith('delete'));
    if (position > refusedAt) return { ...heading, state: 'unreached', lines: [t('Not reached')] };
    if (position === refusedAt) return { ...heading, state: 'refused', lines: refused };
    if (isSkipped) return { ...heading, state: 'skipped', lines: [t('Not needed')] };
    if (!request.code && position > 1) return { ...heading, state: 'waiting', lines: [t('In progress')] };
    return { ...heading, state: 'passed', lines: passed };
  });
}
