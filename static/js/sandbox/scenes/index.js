/**
 * The scenes. Each is a pure function from an `Input` to a `Drawing`, built with the modules in kit/. Its code
 * is loaded when it is first shown.
 */
import { Database, LayoutGrid, Route, Server, Signpost, Workflow } from 'lucide';
import { t } from '../../shared/i18n.js';

/** @import { IconNode } from 'lucide' */
/** @import { Scene } from './kit/types.js' */

/** @type {Record<string, {title: string, icon: IconNode, load: () => Promise<Scene>}>} */
export const SCENES = {
  cluster: { title: t('Cluster'), icon: LayoutGrid, load: () => import('./cluster/index.js') },
  objects: { title: t('Objects'), icon: Workflow, load: () => import('./objects/index.js') },
  node: { title: t('Node'), icon: Server, load: () => import('./node/index.js') },
  scheduler: { title: t('Scheduler'), icon: Signpost, load: () => import('./scheduler/index.js') },
  network: { title: t('Network'), icon: Route, load: () => import('./network/index.js') },
  etcd: { title: 'etcd', icon: Database, load: () => import('./etcd/index.js') },
};
