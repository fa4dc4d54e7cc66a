/** Actions that inject and heal faults, and add and remove workers. */
import { sendAndApproach } from '../requests/approach.js';
import { send } from '../requests/send.js';
import { closeMenu } from './fault_menu.js';
import { select } from './selection.js';

/** @import { Page } from '../state/page.js' */
/** @import { Actions } from './index.js' */

/** @type {Actions} */
export const machineActions = {
  inject: (page, fault, machine, process) => sendFault(page, { do: 'inject', fault, machine, process }),
  heal: (page, fault, machine, process) => sendFault(page, { do: 'heal', fault, machine, process }),
  switch: switchComponent,
  add: addWorker,
  'remove-worker': removeWorker,
};

/**
 * Start or end a fault of a machine or of one of its processes, and select that target.
 *
 * @param {Page} page
 * @param {{do: 'inject' | 'heal', fault: string, machine: string, process?: string}} request
 */
function sendFault(page, request) {
  const { machine, process } = request;
  const isSent = sendAndApproach(page, request);
  closeMenu(page);
  if (!isSent) return;
  page.hasActed = true;
  select(page, process ? `components/${machine}/${process}` : `machines/${machine}`);
}

/**
 * Switch a component off or on, on every machine.
 *
 * @param {Page} page
 * @param {string} state "off" or "on".
 * @param {string} process
 * @param {string} [controller] Switch only this controller of the controller manager.
 */
function switchComponent(page, state, process, controller) {
  const verb = state === 'off' ? 'inject' : 'heal';
  const fault = controller
    ? { fault: 'switch_off_controller', controller }
    : { fault: 'switch_off', process };
  sendAndApproach(page, { do: verb, ...fault });
  closeMenu(page);
  page.hasActed = true;
}

/**
 * Add a worker to the zone that has the fewest.
 *
 * @param {Page} page
 */
function addWorker(page) {
  /** @type {Record<string, number>} */
  const workersByZone = {};
  for (const { role, zone } of Object.values(page.projection.tables.machines ?? {}))
    if (role === 'worker') workersByZone[zone] = (workersByZone[zone] ?? 0) + 1;
  const zonesBySize = Object.keys(workersByZone).sort(
    (one, other) => workersByZone[one] - workersByZone[other],
  );
  send(page, { do: 'add_worker', zone: zonesBySize[0] ?? 'a' });
}

/**
 * @param {Page} page
 * @param {string} machine
 */
function removeWorker(page, machine) {
  closeMenu(page);
  send(page, { do: 'remove_worker', machine });
}
