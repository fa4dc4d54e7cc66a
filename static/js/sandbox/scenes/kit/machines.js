/** Machines and the components that run on them. */
import { Snowflake, Unplug, ZapOff } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { byName } from '../../../shared/references.js';
import { classes, joinLabel } from '../../../shared/tag.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { describeStoppedComponent, componentState, machineState } from '../../projection/states.js';
import { rightOf } from './boxes.js';
import { widthOf } from './canvas.js';
import { drawOfferedSwitch, drawPowerSwitch } from './controls.js';
import { COMPONENTS, icon } from './icons.js';
import { discOf, drawCard, drawProgram } from './shapes.js';

/** @import { MachineRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box } from './boxes.js' */
/** @import { Canvas, ShapeOptions, TextColor, TextStyle, Wordings } from './canvas.js' */
/** @import { Input } from './types.js' */

export const MACHINE_HEADER = 40; // px
export const MACHINE_PADDING = 10;
const SWITCH_WIDTH = 32;

/** @type {MachineRow} */
const UNKNOWN_MACHINE = {
  role: 'worker',
  zone: '',
  power: true,
  cable: true,
  slow: false,
  since: 0,
  change: 0,
};

/**
 * The row of a machine. One that the projection does not have yet is drawn as a healthy worker.
 *
 * @type {(projection: Projection, name: string) => MachineRow}
 */
export const machineRow = (projection, name) => rowOf(projection, 'machines', name) ?? UNKNOWN_MACHINE;

/**
 * The names of the machines with a role, in order.
 *
 * @param {Projection} projection
 * @param {'worker' | 'control-plane'} role
 */
export const machinesOf = (projection, role) =>
  rowsOf(projection, 'machines')
    .filter(([, row]) => row.role === role)
    .map(([name]) => name)
    .sort(byName);

/**
 * The workers, and after them the machines of the control plane that have pods.
 *
 * @param {Projection} projection
 */
export const hostsOf = (projection) => [
  ...machinesOf(projection, 'worker'),
  ...machinesOf(projection, 'control-plane').filter((name) =>
    rowsOf(projection, 'pods').some(([, row]) => row.node === name),
  ),
];

/**
 * Whether an incident hides the true state of all machines.
 *
 * @param {Projection} projection
 */
export const hidesMachines = (projection) => Boolean(rowOf(projection, 'metrics', 'shop')?.hides);

/**
 * Whether machines have switches. While the learner picks an answer, a near miss must not cut the power.
 *
 * @param {Input} input
 */
export const hasSwitches = ({ projection, viewer }) =>
  Boolean(viewer.mayAct) && !viewer.picks?.among.length && !hidesMachines(projection);

/**
 * Whether a scene has buttons that lead to other subjects. A step has chosen its subject, except in an
 * incident, where the learner has to search.
 *
 * @param {Canvas} canvas
 */
export const showsNavigation = ({ hasCast, input }) => !hasCast || hidesMachines(input.projection);

/**
 * A machine: a card with its name, its state and its switch. Without power it is dark, and so is its
 * content. Returns the box for its content.
 *
 * @param {Canvas} canvas
 * @param {string} name
 * @param {Box} box
 * @param {ShapeOptions & {note?: Wordings}} [options] `note` replaces a healthy state.
 * @returns {Box}
 */
export function drawMachine(canvas, name, box, options = {}) {
  const { projection } = canvas.input;
  const row = machineRow(projection, name);
  const { label, lost, faults, isHealthy, hasNode } = machineState(projection, name, row);
  const isHidden = hidesMachines(projection);
  const hasSwitch = hasSwitches(canvas.input);
  const hasIcon = lost && box.width >= 220;
  const left = hasIcon ? 36 : MACHINE_PADDING;
  const right = box.width - MACHINE_PADDING - (hasSwitch ? SWITCH_WIDTH + 5 : 0);
  const nameStyle = { size: box.width >= 204 ? 15 : 13, bold: true, width: right - left };
  const usualState = isHidden ? t('state unknown') : hasNode ? label : '';
  const state = isHealthy ? (options.note ?? usualState) : label;
  /** @type {TextStyle} */
  const stateStyle = {
    size: 12,
    bold: !isHealthy,
    color: lost ? 'fail' : isHealthy ? 'soft' : 'wait',
    anchor: 'end',
    width: right - left - widthOf(name, nameStyle) - 6,
    isDetail: !options.note && !isHidden,
  };
  const shortStates = lost || !faults.length ? [] : [`${faults[0]} …`, t('faulty')];
  const role = row.role === 'worker' ? t('worker machine') : t('control-plane machine');
  const cardOptions = {
    ...options,
    layer: /** @type {const} */ ('back'),
    reference: `machines/${name}`,
    label: joinLabel(name, role, isHidden && isHealthy ? usualState : label),
    className: classes(
      'host machine',
      lost && 'lost',
      !row.power && 'unpowered',
      isHidden && 'is-unknown',
      options.className,
    ),
    pale: isHealthy && (options.pale || !canvas.isInCast(`machines/${name}`)),
  };
  drawCard(canvas, `machines/${name}`, box, cardOptions, () => [
    hasIcon && icon(row.power ? Unplug : ZapOff, 12, 12, 17),
    canvas.text(left, 21, name, nameStyle),
    canvas.text(right, 21, [state, shortStates, ''].flat(), stateStyle),
  ]);
  const centre = [rightOf(box) - MACHINE_PADDING - SWITCH_WIDTH / 2, box.y + 20];
  if (hasSwitch) drawPowerSwitch(canvas, name, centre, { isOn: row.power, width: SWITCH_WIDTH });
  return {
    x: box.x + MACHINE_PADDING,
    y: box.y + MACHINE_HEADER,
    width: box.width - 2 * MACHINE_PADDING,
    height: box.height - MACHINE_HEADER - MACHINE_PADDING,
  };
}

/**
 * A component. If it does not run, that replaces `detail`. So does its version in an upgrade. Returns the part
 * of `box` that it takes.
 *
 * @param {Canvas} canvas
 * @param {string} address Such as "worker-2/kubelet".
 * @param {Box} box
 * @param {ShapeOptions & {detail?: Wordings, detailColor?: TextColor, active?: boolean}} [options] `active`:
 *   its detail is news, so it is lit even outside the cast.
 */
export function drawComponent(canvas, address, box, options = {}) {
  const { projection, now, tables, viewer } = canvas.input;
  const { detailColor = 'soft', aliases = [] } = options;
  const [host, program] = address.split('/');
  const row = rowOf(projection, 'components', address);
  const { label, on } = row ? componentState(projection, now, row) : { label: '', on: true };
  const hasPower = machineRow(projection, host).power;
  const isBroken = !on || Boolean(row?.frozen);
  const isHidden = hidesMachines(projection);
  const { name, icon: ownIcon } = COMPONENTS[program];
  const absence = row && !on && hasPower ? describeStoppedComponent(projection, row) : null;
  const version = tables?.versions?.[address]?.version;
  const hasNews = isBroken || options.active || detailColor !== 'soft' || Boolean(version);
  let detail = viewer.isAsked ? '' : (options.detail ?? '');
  if (isBroken) detail = absence?.words ?? label;
  else if (isHidden && !hasNews) detail = t('state unknown');
  else if (version && detailColor !== 'wait') detail = [version, version.replace(/^v|\.\d+$/g, ''), ''];
  let state = isHidden ? 'unknown' : 'runs';
  if (isBroken) state = on ? 'frozen' : 'stopped';
  const used = drawProgram(canvas, `components/${address}`, box, {
    ...options,
    title: program === 'controller-manager' ? [name, t('controllers')] : name,
    icon: state === 'frozen' ? Snowflake : ownIcon,
    tone: program,
    state,
    hasCrown: on && Boolean(row?.leads) && !options.aliases,
    detail,
    detailColor: !isBroken ? detailColor : absence?.tone === 'fail' ? 'fail' : 'wait',
    reference: `components/${address}`,
    label: joinLabel(
      t('{program} on {machine}', { program: name, machine: host }),
      ...new Set([!isHidden && label, [detail].flat()[0]]),
    ),
    className: classes(options.className, !hasPower && 'unpowered'),
    pale: !hasNews && !canvas.isInCast(`components/${address}`, ...aliases),
  });
  const disc = discOf(box);
  drawOfferedSwitch(canvas, address, [disc.x + disc.width / 2, disc.y + disc.height]);
  return used;
}

/**
 * "Zone A". A name such as us-east-1a is the value of a label, so it keeps its case.
 *
 * @param {string} zone
 */
export const formatZone = (zone) => t('Zone {zone}', { zone: zone.length > 1 ? zone : zone.toUpperCase() });
