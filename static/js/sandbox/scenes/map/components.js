/** A component on the map: a circle with its colour and icon, its name, and a note if there is news. */
import { Crown, Snowflake } from 'lucide';
import { t } from '../../../shared/i18n.js';
import { classes, joinLabel, tag } from '../../../shared/tag.js';
import { rowOf } from '../../projection/projection.js';
import { componentState, describeStoppedComponent } from '../../projection/states.js';
import { drawOfferedSwitch } from '../kit/controls.js';
import { drawBadge } from '../kit/hexagons.js';
import { COMPONENTS, icon } from '../kit/icons.js';
import { hidesMachines, machineRow } from '../kit/machines.js';
import { findComponentPod } from './model.js';
import { findWait } from './timers.js';

/** @import { Box, Point } from '../kit/boxes.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */
/** @import { Wait } from './timers.js' */

/** @typedef {{words: string[], tone: string}} Note Its wordings, longest first. */

/**
 * @typedef {object} Component
 * @property {string} address Such as "worker-2/kubelet".
 * @property {string} program
 * @property {string[]} references Its own, and those of what it stands for.
 * @property {'runs' | 'frozen' | 'stopped' | 'absent' | 'unpowered' | 'unknown' | 'blank'} state `absent`:
 *   it has never run. `blank`: the learner has to name it.
 * @property {string} label Its state in words.
 * @property {boolean} isLit Whether it is in the cast, or has something to say.
 * @property {Note | null} note
 * @property {Wait | null} wait
 */

/** @type {Record<string, string[]>} */
const NAMES = {
  'controller-manager': [t('controller manager'), t('controllers')],
  runtime: [t('runtime')],
};

/**
 * @param {Canvas} canvas
 * @param {string} address
 * @param {string[]} [replicas] The addresses of all that it stands for.
 * @returns {Component}
 */
export function readComponent(canvas, address, replicas = [address]) {
  const { projection, now, viewer } = canvas.input;
  const [machine, program] = address.split('/');
  const row = rowOf(projection, 'components', address);
  const pod = findComponentPod(projection, address);
  const references = [...new Set([address, ...replicas])].map((replica) => `components/${replica}`);
  if (pod) references.push(`pods/${pod}`);
  if (row?.leads) references.push(`object/leases/kube-system/kube-${program}`);
  /** @type {Component['state']} */
  let state = 'runs';
  if (viewer.blanks?.includes(program)) state = 'blank';
  else if (hidesMachines(projection)) state = 'unknown';
  else if (!machineRow(projection, machine).power) state = 'unpowered';
  else if (row?.running === false) state = row.word || row.why ? 'stopped' : 'absent';
  else if (row?.frozen) state = 'frozen';
  const label = row && state !== 'unknown' ? componentState(projection, now, row).label : t('state unknown');
  const isWorking = state === 'runs' || state === 'unknown';
  const wait = isWorking ? findWait(canvas.input, address) : null;
  const isInCast = canvas.isInCast(...references);
  const component = { address, program, references, state, label, wait, isLit: isInCast || wait !== null };
  return { ...component, note: wait ? { words: wait.words, tone: 'wait' } : chooseNote(canvas, component) };
}

/**
 * What is wrong with a component, or else what it has done, if the step is about it.
 *
 * @type {(canvas: Canvas, component: Omit<Component, 'note'>) => Note | null}
 */
function chooseNote({ input }, { address, program, state, isLit }) {
  const { projection, now, tables, viewer } = input;
  const row = rowOf(projection, 'components', address);
  if (!row || state === 'blank' || state === 'unpowered') return null;
  if (state === 'stopped' || state === 'absent') return describeStoppedComponent(projection, row);
  if (state === 'frozen') return { words: [t('frozen')], tone: 'wait' };
  // Rules are behind for a moment after every change. That matters only if the step is about them.
  if (state === 'runs' && isLit && viewer.cast && componentState(projection, now, row).behind)
    return { words: [t('stale rules'), t('stale')], tone: 'wait' };
  const { full, writable } = rowOf(projection, 'metrics', 'shop') ?? {};
  if (program === 'api-server' && full && !writable)
    return { words: [t('cannot write: etcd is full'), t('etcd is full')], tone: 'fail' };
  if (state === 'runs' && program === 'api-server' && row.word !== 'serving' && row.word)
    return { words: row.word === 'no writes' ? [t('cannot write'), row.word] : [row.word], tone: 'fail' };
  const version = tables?.versions?.[address]?.version;
  if (version) return { words: [version, version.replace(/^v|\.\d+$/g, '')], tone: program };
  // A tour that builds the map tells in its own words what a part does after a fault.
  const isTold = viewer.isAsked || (input.focus === 'overview' && !tables?.steps?.kubectl);
  const step = isTold ? null : tables?.steps?.[program];
  return isLit && step?.address === address && step.result ? { words: [step.result], tone: program } : null;
}

/**
 * @param {Canvas} canvas
 * @param {Component} component
 * @param {Point} centre
 * @param {number} radius
 * @param {{hasCrown?: boolean}} [options]
 * @returns {Box}
 */
export function drawDisc(canvas, component, [x, y], radius, { hasCrown = false } = {}) {
  const { address, program, references, state, wait, note } = component;
  const machine = address.split('/')[0];
  const box = { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius };
  const name = t('{program} on {machine}', { program: COMPONENTS[program].name, machine });
  const label = joinLabel(name, ...new Set([component.label, note?.words[0]]));
  const options = {
    radius,
    className: classes('disc', state === 'unpowered' ? state : `is-${state}`, !component.isLit && 'pale'),
    ...(state !== 'blank' && {
      tone: program,
      reference: references[0],
      aliases: references.slice(1),
      label,
    }),
  };
  const middle = { cx: radius, cy: radius };
  const shape = state === 'frozen' ? Snowflake : COMPONENTS[program].icon;
  const ringRadius = radius + (radius < 16 ? 3 : 6);
  const ring = { ...middle, r: ringRadius, 'stroke-width': radius < 16 ? 3 : 6, pathLength: 100 };
  canvas.shape(`components/${address}`, box, options, () => [
    state !== 'blank' && tag('title', null, label),
    wait && tag('circle', { key: 'timer', class: 'timer', ...ring }),
    wait &&
      tag('circle', {
        key: 'elapsed',
        class: 'timer elapsed',
        ...ring,
        'stroke-dasharray': `${Math.round(100 * wait.fraction)} 100`,
        transform: `rotate(-90 ${radius} ${radius})`,
      }),
    tag('circle', { key: 'face', class: 'face', ...middle, r: radius }),
    state === 'blank'
      ? canvas.text(radius, radius, '?', { size: 14, bold: true, color: 'soft', anchor: 'middle' })
      : icon(shape, radius * 0.45, radius * 0.45, radius * 1.1),
    hasCrown && drawBadge([radius * 1.75, radius * 0.2], 8, { tone: program, shape: Crown }),
    note?.tone === 'fail' && drawBadge([radius * 1.75, radius * 1.7], radius * 0.42),
  ]);
  if (note) canvas.describe(`${name}: ${note.words[0]}.`);
  drawOfferedSwitch(canvas, address, [x + radius + 4, y - radius + 2]);
  return box;
}

/**
 * Write the name of a component: large and in its colour if it is lit.
 *
 * @param {Canvas} canvas
 * @param {Component} component
 * @param {Point} point
 * @param {TextStyle & {className?: string}} style
 */
export function drawComponentName(canvas, { program, state, isLit }, point, style) {
  if (state === 'blank') return;
  const size = Math.min(style.size ?? 14, isLit ? Infinity : 12);
  const names = [...(NAMES[program] ?? [COMPONENTS[program].name]), ''];
  const color = isLit && state !== 'unpowered' ? 'tone' : 'soft';
  canvas.label(`name/${program}`, point, names, { ...style, size, bold: isLit, tone: program, color });
}

/**
 * @param {Canvas} canvas
 * @param {Component} component
 * @param {Point} point
 * @param {TextStyle} style
 */
export function drawNote(canvas, { address, note }, point, style) {
  if (!note) return;
  const look = { bold: true, color: /** @type {const} */ ('tone'), tone: note.tone };
  canvas.label(`note/${address}`, point, [...note.words, ''], { size: 14, ...look, ...style });
}
