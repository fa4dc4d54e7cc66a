/** The controller manager, and what the controllers of the subject did last. */
import { RefreshCw } from 'lucide';
import { t } from '../../../shared/i18n.js';

import { rowsOf } from '../../projection/projection.js';
import { componentState } from '../../projection/states.js';
import { grid, rightOf } from '../kit/boxes.js';
import { widthOf } from '../kit/canvas.js';
import { drawSwitch } from '../kit/controls.js';
import { drawComponent, hidesMachines } from '../kit/machines.js';
import { findLearnerProgram } from '../kit/roles.js';
import { drawProgram } from '../kit/shapes.js';

/** @import { ComponentRow, PlanRow } from '../../../shared/protocol.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Input } from '../kit/types.js' */
/** @import { Item } from './model.js' */

/**
 * @typedef {object} Manager
 * @property {string} address
 * @property {boolean} works Whether it can act.
 * @property {string[]} off The controllers that are switched off.
 * @property {string[]} aliases The references of all replicas.
 */

export const CONTROLLER_HEIGHT = 46; // px
const RECENT_DURATION = 20e6; // microseconds for which a plan is shown
const ACTIVE_DURATION = 2e6; // for which a controller is marked as carrying it out
const MANAGER_WIDTH = 176; // px, at most
const CELL_MIN = 226; // for a controller with its switch
const KINDS = [
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
  'EndpointSlice',
  'Namespace',
];

/**
 * The controller manager that is the leader, or else one that runs.
 *
 * @type {(input: Input) => Manager | null}
 */
export function findManager({ projection, now }) {
  const replicas = rowsOf(projection, 'components').filter(([, row]) => row.program === 'controller-manager');
  if (!replicas.length) return null;
  /** @param {[string, ComponentRow]} replica */
  const isRunning = ([, row]) => componentState(projection, now, row).on && !row.frozen;
  const leader = replicas.find((replica) => isRunning(replica) && replica[1].leads);
  const [address] = leader ?? replicas.find(isRunning) ?? replicas[0];
  const off = rowsOf(projection, 'switches')
    .filter(([, row]) => row.process === 'controller-manager')
    .map(([, row]) => row.part);
  return { address, works: Boolean(leader), off, aliases: replicas.map(([other]) => `components/${other}`) };
}

/**
 * The main step of a plan, such as "creates 2 pods", and later "created 2 pods".
 *
 * @type {(plan: PlanRow, isActive: boolean, isRefused: boolean) => string[]}
 */
function describePlan({ steps }, isActive, isRefused) {
  const [count, verb, resource] = steps.find((step) => step[2] === 'pods') ?? steps[0];
  if (verb === 'empty') return [t('deletes the content')];
  const singular = resource.replace(/s$/, '');
  const kind = KINDS.find((name) => name.toLowerCase() === singular) ?? singular;
  let action = isActive ? verb.replace(/ch$/, 'che') + 's' : verb.replace(/e?$/, 'ed');
  if (isRefused) action = t('tried to {verb}', { verb });
  return [kind, t('object')].map((noun) => `${action} ${count} ${noun}${count === 1 ? '' : 's'}`);
}

/**
 * Draw the row at `top`, for the controllers of some objects.
 *
 * @type {(canvas: Canvas, manager: Manager, items: Item[], top: number) => void}
 */
export function drawControllers(canvas, manager, items, top) {
  const { tables, now } = canvas.input;
  const kinds = items.map(({ kind }) => (kind === 'Service' ? 'EndpointSlice' : kind));
  const needed = KINDS.filter((name) => kinds.includes(name)).map((name) => name.toLowerCase());
  /** @param {Item} item */
  const keyOf = ({ namespace, name }) => (namespace ? `${namespace}/${name}` : name);
  const keys = new Set(items.map(keyOf));
  const managerWidth = Math.min(MANAGER_WIDTH, canvas.area.width / 2 - 20);
  const managerBox = { x: canvas.area.x, y: top, width: managerWidth, height: CONTROLLER_HEIGHT };
  const room = { x: rightOf(managerBox) + 8, y: top, width: canvas.area.width - managerWidth - 8 };
  const columns = Math.max(Math.floor((room.width + 8) / CELL_MIN), 1);
  const cells = grid(room, columns, { height: CONTROLLER_HEIGHT, gap: 8 });
  const [host] = manager.address.split('/');
  const detail = manager.works
    ? [t('active on {host}', { host }), host]
    : [t('waits for the Lease'), t('waits')];
  drawComponent(canvas, manager.address, managerBox, {
    detail,
    aliases: manager.aliases,
    active: !manager.works,
  });
  // If only one fits, show the ReplicaSet controller, because it creates the pods.
  const ranked = columns === 1 && needed.includes('replicaset') ? ['replicaset'] : needed;
  [...new Set([...manager.off, ...ranked])].slice(0, columns).forEach((name, index) => {
    const plan = Object.values(tables?.controllers ?? {})
      .filter(
        (candidate) =>
          candidate.controller === name && keys.has(candidate.key) && now - candidate.at < RECENT_DURATION,
      )
      .sort((a, b) => b.at - a.at)[0];
    const isOff = manager.off.includes(name);
    const isRunning = manager.works && !isOff;
    const kind = KINDS.find((known) => known.toLowerCase() === name) ?? name;
    const title = t('{kind} controller', { kind });
    const isActive = isRunning && Boolean(plan) && now - plan.at < ACTIVE_DURATION;
    const isRefused = items.some((item) => item.refusal && keyOf(item) === plan?.key);
    const isHidden = hidesMachines(canvas.input.projection);
    let activity = [isHidden ? t('state unknown') : t('watches')];
    if (isOff) activity = [t('switched off')];
    else if (!isRunning) activity = [t('does not run')];
    else if (plan) activity = describePlan(plan, isActive, isRefused);
    else if (name === 'replicaset' && findLearnerProgram(canvas.input) === 'controller-manager')
      activity = [t('you decide for it')];
    canvas.describe(`${title}: ${activity[0]}.`);
    const cell = cells[index];
    const hasSwitch = canvas.input.viewer.mayAct && !isHidden && (isOff || !canvas.hasCast);
    const width = cell.width - (hasSwitch ? 32 : 0);
    // Most plans only update a status.
    const hasNews = !isRunning || plan?.steps.some(([, verb]) => verb === 'create' || verb === 'delete');
    let state = isRunning ? 'runs' : 'stopped';
    if (isHidden && isRunning) state = 'unknown';
    // The word "controller" moves to the second line if necessary. Without it, an object would be named.
    const wraps = widthOf(title, { size: 12, bold: true }) > width - 45;
    const wrapped = [`${t('controller')} ${activity[0]}`, isRunning ? t('controller') : t('controller off')];
    const used = drawProgram(
      canvas,
      `controllers/${name}`,
      { ...cell, width },
      {
        icon: RefreshCw,
        title: wraps ? kind : title,
        detail: wraps ? wrapped : activity,
        detailColor: isRunning ? 'soft' : 'fail',
        tone: 'controller-manager',
        state,
        pale: !hasNews && !wraps && !canvas.isInCast(...manager.aliases),
      },
    );
    const label = isOff ? t('Switch on the {title}', { title }) : t('Switch off the {title}', { title });
    const action = `switch:${isOff ? 'on' : 'off'}:controller-manager:${name}`;
    const centre = [rightOf(used) + 16, top + CONTROLLER_HEIGHT / 2];
    if (hasSwitch)
      drawSwitch(canvas, `controllers/${name}`, centre, { isOn: !isOff, action, label, width: 28 });
  });
}
