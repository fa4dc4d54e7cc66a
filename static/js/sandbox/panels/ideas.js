/** Things worth trying in a new sandbox. They disappear after the first command. Pure. */
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @param {boolean} hasShop */
export const draw = (hasShop) => [
  tag('span', { key: 'title' }, t('Worth trying')),
  ...[
    ['power', t('Switch off a worker')],
    ...(hasShop ? [['scale', t('Ask for five web pods')]] : []),
    ['leader', t('Switch off the etcd leader')],
  ].map(([name, label]) => tag('button', { key: name, type: 'button', 'data-act': `idea:${name}` }, label)),
];
