/**
 * The fault menu of a machine: available faults with their immediate effect, and the end of active ones.
 * Pure.
 */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { rowsOf } from '../projection/projection.js';
import { COMPONENTS } from '../scenes/kit/icons.js';

/** @import { ComponentRow, Fault, MachineRow } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */

/**
 * @typedef {object} MenuItem
 * @property {string} key
 * @property {string} act Its data-act.
 * @property {boolean} heals Whether it ends a fault.
 * @property {string} program Empty if it is about the whole machine.
 * @property {string} group The heading above the items for programs.
 * @property {string} label
 * @property {string} shortLabel Shown in a group.
 * @property {string} preview Its immediate effect.
 */

const PROGRAMS = Object.keys(COMPONENTS);
/** Reasons for which a component does not run that no action of the menu can remove. */
const UNSTARTABLE_REASONS = ['gone', 'invalid', 'image'];

/**
 * Tells from a machine's state whether a fault is active. Fault names come from the server.
 *
 * @type {[RegExp, (machine: MachineRow) => boolean][]}
 */
const MACHINE_SYMPTOMS = [
  [/power/, (machine) => !machine.power],
  [/isolat|cable|cut|partition/, (machine) => !machine.cable],
  [/slow/, (machine) => machine.slow],
];
/** @type {Record<string, (process: ComponentRow) => boolean>} A crash is missing, because nobody has to end it. */
const PROCESS_SYMPTOMS = {
  freeze: (process) => process.frozen,
  kill_process: (process) => !process.running,
};

/**
 * @param {Projection} projection
 * @param {string} name Of a machine.
 */
const listComponents = (projection, name) =>
  rowsOf(projection, 'components')
    .map(([, component]) => component)
    .filter((component) => component.machine === name)
    .sort((one, other) => PROGRAMS.indexOf(one.program) - PROGRAMS.indexOf(other.program));

/**
 * The items for the faults that apply to a machine and to its processes.
 *
 * @param {Projection} projection
 * @param {Fault[]} faults
 * @param {string} name
 */
function listFaultItems(projection, faults, name) {
  const machine = projection.tables.machines?.[name];
  if (!machine) return [];
  const processes = listComponents(projection, name)
    .filter(({ program }) => !projection.tables.switches?.[program])
    .filter(({ running, word, why = '' }) => running || (word && !UNSTARTABLE_REASONS.includes(why)));
  return faults.filter(targetsMachine).flatMap((fault) => {
    if (!/process|component|program/.test(fault.needs.join())) return listMachineItems(fault, name, machine);
    return machine.power ? processes.flatMap((process) => listProcessItems(fault, process)) : [];
  });
}

/** @param {Fault} fault */
const targetsMachine = ({ needs }) => !needs.length || needs.join().includes('machine');

/**
 * @param {Fault} fault
 * @param {string} name
 * @param {MachineRow} machine
 */
function listMachineItems(fault, name, machine) {
  if (/worker|node/.test(fault.needs.join()) && machine.role !== 'worker') return [];
  const [, hasSymptom] = MACHINE_SYMPTOMS.find(([pattern]) => pattern.test(fault.name)) ?? [];
  const isActive = hasSymptom?.(machine) ?? machine.impairments?.includes(fault.name) ?? false;
  return listPossibleStates(fault, isActive).map((heals) => createItem(fault, { machine: name, heals }));
}

/**
 * @param {Fault} fault
 * @param {ComponentRow} process
 */
function listProcessItems(fault, process) {
  const { machine, program, running } = process;
  const hasSymptom = PROCESS_SYMPTOMS[fault.name];
  const states = hasSymptom ? listPossibleStates(fault, hasSymptom(process)) : [false];
  return states
    .filter((heals) => heals || running)
    .map((heals) => createItem(fault, { machine, program, heals }));
}

/**
 * Whether a fault is active. Both answers if the lesson hides that: the menu then offers to start and to end
 * it.
 *
 * @type {(fault: Fault, isActive: boolean) => boolean[]}
 */
const listPossibleStates = (fault, isActive) => (fault.hidden ? [false, true] : [isActive]);

/**
 * The items that turn a component off on every machine, or on again.
 *
 * @param {Projection} projection
 * @param {Fault[]} faults
 * @param {string} name
 * @returns {MenuItem[]}
 */
function listSwitchItems(projection, faults, name) {
  const fault = faults.find((candidate) => candidate.name === 'switch_off');
  if (!fault) return [];
  return listComponents(projection, name).flatMap(({ program }) =>
    listPossibleStates(fault, Boolean(projection.tables.switches?.[program])).map((isOff) => ({
      key: `switch:${fault.hidden ? isOff : ''}:${program}`,
      act: `switch:${isOff ? 'on' : 'off'}:${program}`,
      heals: isOff,
      program,
      group: fault.label,
      label: isOff ? t('Switch on') : fault.label,
      shortLabel: isOff ? t('Switch on {program}', { program }) : program,
      preview: fault.preview,
    })),
  );
}

/**
 * @param {Fault} fault
 * @param {{machine: string, program?: string, heals: boolean}} options
 * @returns {MenuItem}
 */
function createItem(fault, { machine, program = '', heals }) {
  const target = [fault.name, machine, program].filter(Boolean).join(':');
  const healingPreview = fault.hidden
    ? t('Has no effect on a machine without this fault.')
    : t('Ends the fault. Its consequences remain.');
  return {
    key: fault.hidden && heals ? `end:${target}` : target,
    act: `${heals ? 'heal' : 'inject'}:${target}`,
    heals,
    program,
    group: program ? fault.label : '',
    label: heals ? formatHealLabel(fault, program) : fault.label,
    shortLabel: heals ? formatHealLabel(fault, program) : program,
    preview: heals ? healingPreview : fault.preview,
  };
}

/**
 * The label of the action that ends a fault.
 *
 * @param {{name: string, label: string}} fault
 * @param {string} program
 */
function formatHealLabel(fault, program) {
  if (fault.name === 'power_off') return t('Restore the power');
  if (fault.name === 'isolate') return t('Reconnect the cable');
  if (fault.name === 'packet_loss') return t('Stop dropping packets');
  if (fault.name === 'full_disk') return t('Free its disk');
  if (fault.name === 'memory_pressure') return t('Free its memory');
  if (fault.name.startsWith('clock_')) return t('Correct its clock');
  if (fault.name === 'kill_process') return t('Start {program}', { program });
  if (fault.name === 'freeze') return t('Resume {program}', { program });
  return t('End: {fault}', { fault: fault.label.charAt(0).toLowerCase() + fault.label.slice(1) });
}

/**
 * @param {Projection} projection
 * @param {Fault[]} faults
 * @param {string} name Of the machine.
 * @param {{mayBuild?: boolean}} [options] Whether the user may remove workers.
 */
export function draw(projection, faults, name, { mayBuild = false } = {}) {
  const items = [...listFaultItems(projection, faults, name), ...listSwitchItems(projection, faults, name)];
  const machineItems = items.filter((item) => !item.program);
  /** @type {Map<string, MenuItem[]>} */
  const groups = new Map();
  for (const item of items)
    if (item.program) groups.set(item.group, [...(groups.get(item.group) ?? []), item]);
  return [
    tag(
      'div',
      { key: 'head', class: 'head' },
      tag('h2', { id: 'menu-title' }, t('Actions for {machine}', { machine: name })),
      tag('button', { type: 'button', 'data-act': 'menu:', title: t('Close (Esc)') }, t('Close')),
    ),
    tag(
      'div',
      { key: 'lines', role: 'menu', 'aria-labelledby': 'menu-title' },
      machineItems.map((item) =>
        tag(
          'button',
          {
            key: item.key,
            type: 'button',
            role: 'menuitem',
            tabindex: -1,
            class: item.heals ? 'heal' : '',
            'data-act': item.act,
          },
          tag('b', null, item.label),
          tag('span', null, item.preview),
        ),
      ),
      tag(
        'button',
        { key: 'why', type: 'button', role: 'menuitem', tabindex: -1, 'data-act': `why:machines/${name}` },
        tag('b', null, t('Why?')),
        tag('span', null, t('What this machine is doing, and why.')),
      ),
      tag(
        'button',
        {
          key: 'inside',
          type: 'button',
          role: 'menuitem',
          tabindex: -1,
          'data-act': `scene:node:machines/${name}`,
        },
        tag('b', null, t('Look inside')),
        tag('span', null, t('Its kubelet, its runtime and its containers.')),
      ),
      [...groups].map(([label, members]) =>
        tag(
          'div',
          { key: label, class: 'processes', role: 'group', 'aria-label': label },
          tag('b', null, label),
          tag('span', { class: 'preview' }, members.find((item) => !item.heals)?.preview ?? ''),
          tag(
            'div',
            { class: 'programs' },
            members.map((item) =>
              tag(
                'button',
                {
                  key: item.key,
                  type: 'button',
                  role: 'menuitem',
                  tabindex: -1,
                  class: item.heals ? 'heal' : '',
                  'data-act': item.act,
                  'aria-label': item.heals ? item.shortLabel : `${item.label}: ${item.program}`,
                },
                item.shortLabel,
              ),
            ),
          ),
        ),
      ),
      mayBuild &&
        projection.tables.machines?.[name]?.role === 'worker' &&
        tag(
          'button',
          {
            key: 'remove',
            type: 'button',
            role: 'menuitem',
            tabindex: -1,
            'data-act': `remove-worker:${name}`,
          },
          tag('b', null, t('Remove the machine')),
          tag('span', null, t('Removes the machine permanently. Its Node object remains.')),
        ),
      items.length === 0 && tag('p', { class: 'empty' }, t('No actions are available for this machine.')),
    ),
    tag(
      'p',
      { key: 'foot', class: 'foot' },
      t('To end a fault, open this menu again. To undo it, go back in time.'),
    ),
  ];
}
