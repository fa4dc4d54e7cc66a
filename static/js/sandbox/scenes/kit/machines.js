/** Machines and the components that run on them. */
import { CircleOff, Crown, Power, Server, Snowflake, Unplug, ZapOff } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { byName } from '../../../shared/references.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { rowOf, rowsOf } from '../../projection/projection.js';
import { describeStoppedComponent, componentState, machineState } from '../../projection/states.js';
import { rightOf } from './boxes.js';
import { widthOf } from './canvas.js';
import { COMPONENTS, icon } from './icons.js';
import { drawCard, drawTile } from './shapes.js';

/** @import { MachineRow } from '../../../shared/protocol.js' */
/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box } from './boxes.js' */
/** @import { Canvas, ShapeOptions, TextColor, TextStyle, Wordings } from './canvas.js' */

export const MACHINE_HEADER = 40; // px
export const MACHINE_PADDING = 10;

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
 * A machine: a card with its name, its state and its power button. Without power it is dark, and so is its
 * content. Returns the box for its content.
 *
 * @param {Canvas} canvas
 * @param {string} name
 * @param {Box} box
 * @param {ShapeOptions & {note?: Wordings}} [options] `note` replaces a healthy state.
 * @returns {Box}
 */
export function drawMachine(canvas, name, box, options = {}) {
  const { projection, viewer } = canvas.input;
  const row = machineRow(projection, name);
  const { label, lost, faults, isHealthy, hasNode } = machineState(projection, name, row);
  const hasIcon = box.width >= (isHealthy ? 170 : 204);
  const left = hasIcon ? 36 : MACHINE_PADDING;
  const right = box.width - (viewer.mayAct ? 34 : MACHINE_PADDING);
  const nameStyle = { size: hasIcon ? 15 : 13, bold: true, width: right - left };
  const state = isHealthy ? (options.note ?? (hasNode ? label : '')) : label;
  /** @type {TextStyle} */
  const stateStyle = {
    size: 12,
    bold: !isHealthy,
    color: lost ? 'fail' : isHealthy ? 'soft' : 'wait',
    anchor: 'end',
  };
  const shortStates = lost || !faults.length ? [] : [`${faults[0]} …`, t('faulty')];
  const stateWidth = right - left - widthOf(name, nameStyle) - 6;
  const role = row.role === 'worker' ? t('worker machine') : t('control-plane machine');
  const cardOptions = {
    ...options,
    layer: /** @type {const} */ ('back'),
    reference: `machines/${name}`,
    label: joinLabel(name, role, label),
    className: classes('host', lost && 'lost', !row.power && 'unpowered', options.className),
    dimmed: options.dimmed && isHealthy,
  };
  drawCard(canvas, `machines/${name}`, box, cardOptions, () => [
    hasIcon && icon(!row.power ? ZapOff : row.cable ? Server : Unplug, 12, 12, 17),
    canvas.text(left, 21, name, nameStyle),
    canvas.text(right, 21, [state, shortStates, ''].flat(), { ...stateStyle, width: stateWidth }),
  ]);
  if (viewer.mayAct) drawPowerButton(canvas, name, box, lost);
  return {
    x: box.x + MACHINE_PADDING,
    y: box.y + MACHINE_HEADER,
    width: box.width - 2 * MACHINE_PADDING,
    height: box.height - MACHINE_HEADER - MACHINE_PADDING,
  };
}

/**
 * The button that opens the menu of faults. The keyboard shortcut is F.
 *
 * @type {(canvas: Canvas, name: string, box: Box, isLost: boolean) => void}
 */
function drawPowerButton(canvas, name, box, isLost) {
  const place = { x: rightOf(box) - 34, y: box.y + 5, width: 30, height: 30 };
  const attributes = { 'data-act': `menu:${name}`, 'aria-hidden': 'true' };
  canvas.shape(
    `menu/${name}`,
    place,
    { className: 'power', tone: isLost ? 'fail' : 'plain', attributes },
    () => [tag('rect', { class: 'frame', width: 30, height: 30, rx: 8 }), icon(Power, 7, 7, 16)],
  );
}

/**
 * A component as a tile. If it does not run, that replaces `detail`. So does its version in an upgrade.
 *
 * @param {Canvas} canvas
 * @param {string} address Such as "worker-2/kubelet".
 * @param {Box} box
 * @param {ShapeOptions & {key?: string, title?: Wordings, detail?: Wordings,
 *   detailColor?: TextColor, active?: boolean}} [options] `active`: it has just done something.
 */
export function drawComponent(canvas, address, box, options = {}) {
  const { projection, now } = canvas.input;
  const [host, program] = address.split('/');
  const row = rowOf(projection, 'components', address);
  const { label, on } = row ? componentState(projection, now, row) : { label: '', on: true };
  const hasPower = machineRow(projection, host).power;
  const isBroken = !on || Boolean(row?.frozen);
  const { name, icon: ownIcon } = COMPONENTS[program];
  const absence = row && !on && hasPower ? describeStoppedComponent(projection, row) : null;
  const givenDetail = canvas.input.viewer.isAsked ? '' : (options.detail ?? '');
  const version = canvas.input.tables?.versions?.[address]?.version;
  const versions = version && [version, version.replace(/^v|\.\d+$/g, ''), '']; // "v1.36.2", "1.36"
  const runningDetail = versions && options.detailColor !== 'wait' ? versions : givenDetail;
  const detail = isBroken ? (absence?.words ?? label) : runningDetail;
  const leads = on && row?.leads && !options.aliases;
  drawTile(canvas, options.key ?? `components/${address}`, box, {
    title: program === 'controller-manager' ? [name, t('controllers')] : name,
    ...options,
    icon: !on ? CircleOff : row?.frozen ? Snowflake : ownIcon,
    tone: !isBroken ? program : !hasPower ? 'plain' : (absence?.tone ?? 'wait'),
    detail,
    detailColor: isBroken ? 'tone' : options.detailColor,
    reference: `components/${address}`,
    label: joinLabel(
      t('{program} on {machine}', { program: name, machine: host }),
      ...new Set([label, [detail].flat()[0]]),
    ),
    className: classes(
      options.className,
      isBroken && 'dashed',
      !hasPower && 'unpowered',
      options.active && !isBroken && 'active',
    ),
    dimmed: options.dimmed && !isBroken,
  });
  if (leads) {
    const place = { x: rightOf(box) - 11, y: box.y - 9, width: 20, height: 20 };
    canvas.shape(`leader/${address}`, place, { tone: program, className: 'marker' }, () => [
      tag('circle', { cx: 10, cy: 10, r: 10 }),
      icon(Crown, 4, 4, 12, 'on-badge'),
    ]);
  }
}

/**
 * "Zone A". A name such as us-east-1a is the value of a label, so it keeps its case.
 *
 * @param {string} zone
 */
export const formatZone = (zone) => t('Zone {zone}', { zone: zone.length > 1 ? zone : zone.toUpperCase() });
