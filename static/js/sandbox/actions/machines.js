/** Actions that inject and heal faults, and add and remove workers. */
import { t } from '../i18n.js';
import { showToast } from '../panels/notices.js';
import { closeMenu, focus } from './fault_menu.js';
import { approach, sendAndApproach } from './playback.js';
import { select } from './selection.js';
import { send } from './send.js';
import { runCommand } from './commands.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const machineActions = {
  inject: (page, fault, machine, process) => sendFault(page, 'inject', fault, machine, process),
  heal: (page, fault, machine, process) => sendFault(page, 'heal', fault, machine, process),
  switch(page, state, process, controller) {
    const fault = controller
      ? { fault: 'switch_off_controller', controller }
      : { fault: 'switch_off', process };
    sendAndApproach(page, () => send(page, { do: state === 'off' ? 'inject' : 'heal', ...fault }));
    closeMenu(page);
    page.hasActed = true;
  },
  /** Add a worker to the zone that has the fewest. */
  add(page) {
    const counts = {};
    for (const { role, zone } of Object.values(page.projection.tables.machines ?? {}))
      if (role === 'worker') counts[zone] = (counts[zone] ?? 0) + 1;
    const [zone = 'a'] = Object.keys(counts).sort((one, other) => counts[one] - counts[other]);
    send(page, { do: 'add_worker', zone });
  },
  'remove-worker'(page, machine) {
    closeMenu(page);
    send(page, { do: 'remove_worker', machine });
  },
  break(page) {
    const among = Object.keys(page.projection.tables.machines ?? {}).map((name) => `machines/${name}`);
    page.selection.picks = { among, picked: null };
    showToast(page, t('Click a machine, and choose what happens to it. Going back in time undoes it.'));
  },
  idea(page, name) {
    const leader = Object.values(page.projection.tables.components ?? {}).find(
      ({ program, leads }) => program === 'etcd' && leads,
    );
    if (name === 'scale') runCommand(page, 'kubectl scale deployment web --replicas=5 -n shop');
    else sendFault(page, 'inject', 'power_off', name === 'leader' ? (leader?.machine ?? 'cp-1') : 'worker-2');
    approach(page);
  },
};

/**
 * @param {Page} page
 * @param {'inject' | 'heal'} verb
 * @param {string} fault
 * @param {string} machine
 * @param {string} [process]
 */
function sendFault(page, verb, fault, machine, process) {
  const isSent = sendAndApproach(page, () =>
    send(page, { do: verb, fault, machine, ...(process ? { process } : {}) }),
  );
  closeMenu(page);
  if (!isSent) return;
  if (page.variant === 'full') {
    // "Break something" is done.
    page.selection.picks = null;
    page.toastUntil = 0;
  }
  // The button of the invitation is about to disappear.
  if (document.activeElement?.closest('[data-invitation]'))
    focus(page.root.querySelector(`[data-see="machines/${machine}"]`));
  page.hasActed = true;
  select(page, process ? `components/${machine}/${process}` : `machines/${machine}`);
}
