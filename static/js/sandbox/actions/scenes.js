/** Chooses the scene that the stage shows. */
import { t } from '../../shared/i18n.js';
import { closeMessages } from '../components/depth.js';
import { goTo } from '../requests/go.js';
import { showToast } from '../state/toast.js';
import { SCENES } from '../scenes/index.js';
import { setScene } from '../state/scene.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const sceneActions = {
  scene: (page, name, ...focus) => showScene(page, name, focus.join(':')),
  /** Show or hide the system pods. */
  system(page) {
    page.scene.system = !page.scene.system;
    if (page.hasProjection) page.send(page.scene.request);
  },
  /** Show the start of an incident, now that nothing is hidden. */
  cause(page, name, focus) {
    goTo(page, page.incidentAt ?? 0);
    page.selection.reference = null;
    showScene(page, name, focus);
  },
};

/**
 * Show a scene. The focus defaults to the selection.
 *
 * @param {Page} page
 * @param {string} name
 * @param {string} [focus]
 */
function showScene(page, name, focus = '') {
  if (!Object.hasOwn(SCENES, name)) return;
  closeMessages(page);
  const needsOtherRows = focus !== '' && (name !== 'cluster' || focus.startsWith('api-server'));
  if (page.isStill && needsOtherRows)
    showToast(page, t('A saved moment keeps only one view of each scene. Continue from it to see others.'));
  setScene(page, name, focus || (page.selection.reference ?? ''));
}

/**
 * The action that opens the scene of a component, or "" if the reference names none.
 *
 * @param {string} reference Such as "components/worker-2/kubelet".
 */
export function sceneActionOf(reference) {
  const [kind, machine, program] = reference.split('/');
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
