/**
 * The time axis of a comparison: running pods and answered requests of both branches, with actions above.
 * What is recorded after the playhead is dotted. Pure.
 */
import { t } from '../../shared/i18n.js';
import { tag } from '../../shared/tag.js';
import { instantAt, positionOf } from '../panels/axis.js';
import { describeInstant, formatInstant, getClock } from '../projection/instants.js';
import { textWidth, truncate } from '../scenes/kit/text.js';
import { getSegments } from './numbers.js';
import { findUnknownInBoth } from './sentences.js';

/** @import { Half } from './numbers.js' */

/** @typedef {ReturnType<typeof computeScale>} Scale */

const TICK_STEPS = [5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600].map((step) => step * 1e6);
const LEAD_TIME = 20e6; // cluster time shown before the first action
const TRACK_HEIGHT = { up: 24, answered: 18 }; // px between the tops of two tracks

/**
 * The visible time span, and functions that convert between instants and px.
 *
 * @param {Half[]} halves
 * @param {number} now
 * @param {number} width
 * @param {boolean} isPhone
 */
export function computeScale(halves, now, width, isPhone) {
  const left = isPhone ? 84 : 140;
  const right = width - (isPhone ? 12 : 40);
  const acts = halves.flatMap((half) => listActions(half).map(([at]) => at));
  const from = Math.max(Math.floor((Math.min(...acts, now) - LEAD_TIME) / 10e6) * 10e6, 0);
  const end = Math.max(now, ...halves.map(({ branch }) => branch?.end ?? 0));
  const to = Math.max(from + 60e6, Math.ceil((end + (end - from) * 0.05) / 10e6) * 10e6);
  const axis = { left, right, from, to };
  return {
    ...axis,
    x: (/** @type {number} */ at) => positionOf(axis, at),
    at: (/** @type {number} */ x) => instantAt(axis, x),
  };
}

/**
 * The user's recorded actions.
 *
 * @param {Half} half
 */
const listActions = (half) =>
  getSegments(half, 'acts', half.projection.at).filter(([, , state]) => state === 'act');

/**
 * @param {[Half, Half]} halves
 * @param {number} now
 * @param {number} width
 * @param {number} height
 * @param {boolean} isPhone
 */
export function draw(halves, now, width, height, isPhone) {
  const scale = computeScale(halves, now, width, isPhone);
  const { x, left, right, from, to } = scale;
  const bottom = height - 24;
  const top = isPhone ? 26 : 36;
  const branchHeight = Math.min((bottom - top) / 2, 66);
  const step =
    TICK_STEPS.find((candidate) => (to - from) / candidate <= Math.max(Math.floor((right - left) / 80), 2)) ??
    TICK_STEPS[TICK_STEPS.length - 1];
  const ticks = [];
  const { start } = getClock();
  for (let at = start + Math.ceil((from - start) / step) * step; at <= to; at += step) ticks.push(at);
  return [
    tag(
      'svg',
      { width, height, class: 'axis-picture', role: 'img', 'aria-label': describeAxis(halves, now) },
      drawActions(halves, now, scale, top, bottom),
      findUnknownInBoth(halves[0], halves[1]).map(({ node, at }) =>
        tag(
          'g',
          { key: `unknown/${node}`, class: 'belief' },
          tag('path', { d: `M${x(at)} ${top - 8}V${bottom}` }),
          tag(
            'title',
            null,
            t('{node} becomes Ready=Unknown at {at} in both.', { node, at: describeInstant(at) }),
          ),
        ),
      ),
      halves.map((half, index) => drawTracks(half, now, scale, top + index * branchHeight, isPhone)),
      tag(
        'g',
        { key: 'ruler', class: 'ruler' },
        ticks.map((at) =>
          tag(
            'g',
            { key: String(at) },
            tag('path', { d: `M${x(at)} ${bottom}v5` }),
            tag('text', { x: x(at), y: bottom + 17, 'text-anchor': 'middle' }, formatInstant(at)),
          ),
        ),
      ),
      tag(
        'g',
        { key: 'head', class: 'playhead' },
        tag('path', { class: 'line', d: `M${x(now)} 10V${bottom}` }),
        tag('path', { class: 'head', d: `M${x(now) - 6} 6h12v5l-6 5-6-5z` }),
      ),
    ),
  ];
}

/**
 * @param {Half} half
 * @param {number} now
 * @param {Scale} scale
 * @param {number} y
 * @param {boolean} isPhone
 */
function drawTracks(half, now, { x, left, right }, y, isPhone) {
  const upSegments = getSegments(half, 'up', now);
  const end = Math.max(half.branch?.end ?? 0, now);
  return tag(
    'g',
    { key: half.letter, class: 'axis-branch', 'data-axis': half.letter },
    tag('text', { class: 'letter', x: isPhone ? 8 : 16, y: y + 16 }, half.letter),
    tag(
      'text',
      { class: 'row', x: left - 10, y: y + 12, 'text-anchor': 'end' },
      isPhone ? t('up') : t('pods running'),
    ),
    tag(
      'text',
      { class: 'row', x: left - 10, y: y + TRACK_HEIGHT.up + 14, 'text-anchor': 'end' },
      t('answered'),
    ),
    tag('path', {
      class: 'rule',
      d: `M${left} ${y + TRACK_HEIGHT.up}H${right}M${left} ${y + TRACK_HEIGHT.up + TRACK_HEIGHT.answered + 4}H${right}`,
    }),
    upSegments.map(([start, stop, state, text], index) =>
      drawSegment(
        { key: `up/${index}`, kind: state === 'ok' ? 'whole' : 'short', start, stop: stop ?? end, text },
        { now, x, y: y + 3, height: 13 },
      ),
    ),
    getSegments(half, 'answered', now).map(([start, stop, state], index) =>
      drawSegment(
        { key: `answered/${index}`, kind: state === 'ok' ? 'whole' : 'failing', start, stop: stop ?? end },
        { now, x, y: y + TRACK_HEIGHT.up + 5, height: 9 },
      ),
    ),
  );
}

/**
 * One segment of a track: solid up to the playhead, dotted after it.
 *
 * @param {{key: string, kind: string, start: number, stop: number, text?: string}} segment
 * @param {{now: number, x: Scale['x'], y: number, height: number}} layout
 */
function drawSegment({ key, kind, start, stop, text }, { now, x, y, height }) {
  const parts = [
    { from: start, to: Math.min(stop, now), suffix: '' },
    { from: Math.max(start, now), to: stop, suffix: ' yet' },
  ].filter(({ from, to }) => to > from);
  return tag(
    'g',
    { key, class: kind, 'data-piece': kind },
    parts.map(({ from, to, suffix }) =>
      kind === 'whole'
        ? tag('path', { key: suffix, class: `flat${suffix}`, d: `M${x(from)} ${y}H${x(to)}` })
        : [
            tag('rect', {
              key: suffix,
              class: `gap${suffix}`,
              x: x(from),
              y,
              width: Math.max(x(to) - x(from), 1),
              height,
            }),
            kind === 'short' &&
              !suffix &&
              tag('rect', {
                key: 'dots',
                x: x(from),
                y,
                width: Math.max(x(to) - x(from), 1),
                height,
                fill: 'url(#dots)',
              }),
          ],
    ),
    kind !== 'whole' &&
      tag(
        'title',
        { key: 'title' },
        `${formatInstant(start)} – ${formatInstant(stop)}${text ? `: ${text}` : ''}`,
      ),
  );
}

/**
 * Actions above the tracks. An action taken in both branches at the same time appears once; the others have
 * the letter of their branch.
 *
 * @param {Half[]} halves
 * @param {number} now
 * @param {Scale} scale
 * @param {number} top
 * @param {number} bottom
 */
function drawActions(halves, now, { x, right }, top, bottom) {
  /** @type {Map<string, {at: number, text: string, branches: string[]}>} */
  const actionsByKey = new Map();
  for (const half of halves)
    for (const [at, , , text] of listActions(half)) {
      const key = `${at}/${text}`;
      actionsByKey.set(key, {
        at,
        text,
        branches: [...(actionsByKey.get(key)?.branches ?? []), half.letter],
      });
    }
  let freeFromX = -Infinity;
  return [...actionsByKey.values()]
    .sort((one, other) => one.at - other.at)
    .map(({ at, text, branches }, index, actions) => {
      const nextX = actions[index + 1] ? x(actions[index + 1].at) : right;
      const sentence =
        branches.length > 1
          ? t('At {at}: {act}, in both', { at: formatInstant(at), act: text })
          : t('At {at}, {branch}: {act}', { at: formatInstant(at), branch: branches[0], act: text });
      const rightLimit = x(now) > x(at) + 2 ? x(now) - 8 : right; // no text under the playhead
      const room = Math.min(nextX, rightLimit) - x(at) - 14;
      const shortLabel = `${formatInstant(at)}${branches.length > 1 ? '' : `, ${branches[0]}`}`;
      const isLabelled = room >= textWidth(shortLabel, 11, true) && x(at) >= freeFromX;
      const label = !isLabelled
        ? ''
        : room > 140 || textWidth(sentence, 11, true) <= room
          ? truncate(sentence, room, 11, true)
          : shortLabel;
      if (isLabelled) freeFromX = x(at) + 12 + textWidth(label, 11, true);
      return tag(
        'g',
        { key: `${at}/${text}`, class: 'act you', 'data-act-at': at },
        tag('path', { class: 'drop', d: `M${x(at)} ${top - 22}V${bottom}` }),
        tag('circle', { cx: x(at), cy: top - 22, r: 4.5 }),
        label !== '' && tag('text', { x: x(at) + 9, y: top - 18 }, label),
        tag('title', null, sentence),
      );
    });
}

/**
 * The whole axis as text, for screen readers.
 *
 * @param {Half[]} halves
 * @param {number} now
 */
function describeAxis(halves, now) {
  return [
    t('Both branches on one axis, now at {now}.', { now: describeInstant(now) }),
    ...halves.map((half) => {
      const gaps = getSegments(half, 'up', now)
        .filter(([, , state]) => state !== 'ok')
        .map(([from, to, , text]) =>
          t('{up} pods from {from} to {to}', {
            up: text,
            from: describeInstant(from),
            to: describeInstant(to ?? Math.max(half.branch?.end ?? 0, now)),
          }),
        );
      return gaps.length
        ? t('Branch {branch}: {gaps}.', { branch: half.letter, gaps: gaps.join(', ') })
        : t('Branch {branch}: all pods up.', { branch: half.letter });
    }),
  ].join(' ');
}
