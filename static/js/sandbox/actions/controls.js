/** Carries out the controls that are drawn on things (scenes/kit/controls.js). */
import { t } from '../../shared/i18n.js';
import { approachesAfterCommands, sendAndApproach } from '../requests/approach.js';
import { runCommand } from '../requests/commands.js';
import { showToast } from '../state/toast.js';
import { ideaActions } from './ideas.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const controlActions = { power: setPower, scale };

/**
 * In a sandbox, the story that follows is played, too.
 *
 * @param {Page} page
 * @param {string} state "off" or "on".
 * @param {string} machine
 */
function setPower(page, state, machine) {
  page.hasActed = true;
  const playsStory = page.mayTravel && !approachesAfterCommands(page) && !page.root.dataset.realTime;
  if (playsStory) ideaActions[`idea-${state}`](page, machine);
  else sendAndApproach(page, { do: state === 'off' ? 'inject' : 'heal', fault: 'power_off', machine });
}

/**
 * Scale a Deployment, and say which command has done it.
 *
 * @param {Page} page
 * @param {string} workload Such as "shop/web".
 * @param {string} replicas
 */
function scale(page, workload, replicas) {
  const [namespace, name] = workload.split('/');
  const command = `kubectl scale deployment ${name} --replicas=${replicas} -n ${namespace}`;
  const { isDone, text } = runCommand(page, command);
  page.hasActed = true;
  if (isDone) showToast(page, text ?? '', { isError: true });
  else showToast(page, t('Sent: {command}', { command }));
}
