/**
 * The scenes. Each is a pure function from an `Input` to a `Drawing`, built with the modules in kit/. Its code
 * is loaded when it is first shown.
 */
import { Database, Map as MapIcon, Route, Server, Signpost, Workflow } from 'lucide';
import { t } from '../../shared/i18n.js';

/** @import { IconNode } from 'lucide' */
/** @import { Scene } from './kit/types.js' */

/** @type {Record<string, {title: string, icon: IconNode, load: () => Promise<Scene>}>} */
export const SCENES = {
  cluster: { title: t('Map'), icon: MapIcon, load: () => import('./cluster/index.js') },
  objects: { title: t('Objects'), icon: Workflow, load: () => import('./objects/index.js') },
  node: { title: t('Node'), icon: Server, load: () => import('./node/index.js') },
  scheduler: { title: t('Scheduler'), icon: Signpost, load: () => import('./scheduler/index.js') },
  network: { title: t('Network'), icon: Route, load: () => import('./network/index.js') },
  etcd: { title: 'etcd', icon: Database, load: () => import('./etcd/index.js') },
};

/**
 * The action that opens the inside of a part, or "" if it has none.
 *
 * @param {string} reference Such as "components/worker-2/kubelet".
 */
export function findInsideAction(reference) {
  const [kind, machine, program] = reference.split('/');
  if (kind === 'pods' || kind === 'machines') return `scene:node:${reference}`;
  if (kind === 'workloads') return `scene:objects:${reference}`;
  /** @type {Record<string, string>} */
  const actions = {
    'api-server': 'scene:cluster:api-server',
    etcd: `scene:etcd:${reference}`,
    scheduler: 'scene:scheduler',
    'controller-manager': 'scene:objects',
    kubelet: `scene:node:machines/${machine}`,
    runtime: `scene:node:machines/${machine}`,
    'kube-proxy': `scene:network:machines/${machine}`,
  };
  return kind === 'components' && Object.hasOwn(actions, program) ? actions[program] : '';
}
