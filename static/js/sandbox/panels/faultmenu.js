/**
 * The fault menu of a machine: available faults with their immediate effect, and the end of active ones.
 * Pure.
 */
import { rowsOf } from '../state/projection.js';
import { COMPONENTS } from '../scenes/kit/icons.js';
import { tag } from '../stage/tag.js';
import { t } from '../i18n.js';

/** @import { Projection } from '../state/projection.js' */

const PROGRAMS = Object.keys(COMPONENTS);

/**
 * Tells from a machine's state whether a fault is active. Fault names come from the server.
 *
 * @type {[RegExp, (machine: any) => boolean][]}
 */
const SIGNS = [
  [/power/, (machine) => !machine.power],
  [/isolat|cable|cut|partition/, (machine) => !machine.cable],
  [/slow/, (machine) => machine.slow],
];
/** @type {Record<string, (process: any) => boolean>} A crash is missing, because nobody has to end it. */
const PROCESS_SIGNS = {
  freeze: (process) => process.frozen,
  kill_process: (process) => !process.running,
};

/**
 * The faults that apply to a machine, as {label, preview, act, heals}.
 *
 * @param {Projection} projection
 * @param {any[]} faults
 * @param {string} name
 */
function linesFor(projection, faults, name) {
  const machine = projection.tables.machines?.[name];
  if (!machine) return [];
  const processes = rowsOf(projection, 'components')
    .filter(([, row]) => row.machine === name && !projection.tables.switches?.[row.program])
    .filter(([, row]) => row.running || (row.word && !['gone', 'invalid', 'image'].includes(row.why))) // nothing could start these
    .sort(([, one], [, other]) => PROGRAMS.indexOf(one.program) - PROGRAMS.indexOf(other.program));
  return faults.filter(isOfAMachine).flatMap((fault) => {
    if (!/process|component|program/.test(String(fault.needs ?? ''))) {
      if (/worker|node/.test(String(fault.needs ?? '')) && machine.role !== 'worker') return [];
      const isInForce =
        SIGNS.find(([pattern]) => pattern.test(fault.name))?.[1](machine) ??
        machine.impairments?.includes(fault.name) ??
        false;
      return linesOf(fault, name, '', isInForce);
    }
    if (!machine.power) return [];
    return processes
      .flatMap(([, row]) =>
        fault.name in PROCESS_SIGNS
          ? linesOf(fault, name, row.program, PROCESS_SIGNS[fault.name](row))
          : [menuLine(fault, name, row.program, false)],
      )
      .filter((line) => line.heals || projection.tables.components[`${name}/${line.program}`].running);
  });
}

/**
 * Whether a fault is active. Both answers if the lesson hides that: the menu then offers to start and to end
 * it.
 */
const statesOf = (fault, isInForce) => (fault.hidden ? [false, true] : [isInForce]);

const linesOf = (fault, name, program, isInForce) =>
  statesOf(fault, isInForce).map((each) => menuLine(fault, name, program, each));

const isOfAMachine = (fault) =>
  String(fault.needs ?? 'machine').includes('machine') || !String(fault.needs).length;

/** Switches that turn a component off on every machine, or on again. */
function switches(projection, faults, name) {
  const fault = faults.find((each) => each.name === 'switch_off');
  if (!fault) return [];
  return rowsOf(projection, 'components')
    .filter(([, row]) => row.machine === name)
    .sort(([, one], [, other]) => PROGRAMS.indexOf(one.program) - PROGRAMS.indexOf(other.program))
    .flatMap(([, { program }]) =>
      statesOf(fault, Boolean(projection.tables.switches?.[program])).map((isOff) => ({
        key: `switch:${fault.hidden ? isOff : ''}:${program}`,
        heals: isOff,
        program,
        group: fault.label,
        preview: fault.preview,
        act: `switch:${isOff ? 'on' : 'off'}:${program}`,
        words: isOff ? t('Switch on') : fault.label,
        message: isOff ? t('Switch on {program}', { program }) : program,
      })),
    );
}

function menuLine(fault, name, program, isInForce) {
  const target = `${fault.name}:${name}${program ? `:${program}` : ''}`;
  return {
    key: fault.hidden && isInForce ? `end:${target}` : target,
    heals: isInForce,
    program,
    group: program ? fault.label : '',
    label: fault.label,
    preview: !isInForce
      ? fault.preview
      : fault.hidden
        ? t('Has no effect on a machine without this fault.')
        : t('Ends the fault. Its consequences remain.'),
    act: `${isInForce ? 'heal' : 'inject'}:${target}`,
    words: isInForce ? healLabel(fault, program) : fault.label,
    message: isInForce ? healLabel(fault, program) : program,
  };
}

/**
 * The label of the action that ends a fault.
 *
 * @param {{name: string, label: string}} fault
 * @param {string} program
 */
function healLabel(fault, program) {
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
 * @param {any[]} faults
 * @param {string} name
 */
export function trees(projection, faults, name, mayBuild = false) {
  const lines = [...linesFor(projection, faults, name), ...switches(projection, faults, name)];
  const whole = lines.filter((line) => !line.program),
    groups = new Map();
  for (const line of lines.filter((each) => each.program))
    groups.set(line.group, [...(groups.get(line.group) ?? []), line]);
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
      whole.map((line) =>
        tag(
          'button',
          {
            key: line.key,
            type: 'button',
            role: 'menuitem',
            tabindex: -1,
            class: line.heals ? 'heal' : '',
            'data-act': line.act,
          },
          tag('b', null, line.words),
          tag('span', null, line.preview),
        ),
      ),
      [...groups].map(([label, members]) =>
        tag(
          'div',
          { key: label, class: 'processes', role: 'group', 'aria-label': label },
          tag('b', null, label),
          tag('span', { class: 'preview' }, members.find((line) => !line.heals)?.preview ?? ''),
          tag(
            'div',
            { class: 'programs' },
            members.map((line) =>
              tag(
                'button',
                {
                  key: line.key,
                  type: 'button',
                  role: 'menuitem',
                  tabindex: -1,
                  class: line.heals ? 'heal' : '',
                  'data-act': line.act,
                  'aria-label': line.words === line.message ? line.message : `${line.words}: ${line.program}`,
                },
                line.message,
              ),
            ),
          ),
        ),
      ),
      mayBuild &&
        projection.tables.machines[name]?.role === 'worker' &&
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
      lines.length === 0 && tag('p', { class: 'empty' }, t('No actions are available for this machine.')),
    ),
    tag(
      'p',
      { key: 'foot', class: 'foot' },
      t('To end a fault, open this menu again. To undo it, go back in time.'),
    ),
  ];
}
