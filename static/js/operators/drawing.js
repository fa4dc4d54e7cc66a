/** Draws processes and classes with the shapes of the stage, and says the same as text. Pure. */
import { patterns } from '../sandbox/stage/shapes/background.js';
import { draw as drawMachine } from '../sandbox/stage/shapes/machine.js';
import { aggregate, draw as drawPod } from '../sandbox/stage/shapes/pod.js';
import { inMinutes, inSeconds, joinLabel, tag, textLine, textWidth, truncate } from '../sandbox/stage/tag.js';
import { t, whole } from '../sandbox/i18n.js';

// Sizes in px before a machine is scaled to its column.
const WIDTH = 340;
const PAD = 12;
const INNER = WIDTH - 2 * PAD;
const HEAD = 140; // above the pods
const ROW = 96;
const COLUMNS = 3;
const ROWS_MIN = 2; // so that a machine seldom grows when classes arrive
const PITCH = INNER / COLUMNS;
const FIGURES = [0, 62, 128, 230]; // where each begins; the last two have long names
const LINES = 3; // under a pod

const WORDS = {
  ready: 'Ready',
  leaving: t('leaving'),
  late: t('heartbeat late'),
  dead: t('dead'),
  ended: t('ended'),
};
const POD_STATES = { late: 'unknown', dead: 'stopped', ended: 'stopped' };

/**
 * The machines that are not ready, or else the number of machines. It changes seldom, because screen readers
 * announce it.
 */
export function summary(machines, notDrawn) {
  const troubled = machines.filter(({ state }) => state !== 'ready');
  const count = machines.length - troubled.length;
  return [
    count === 1 ? t('1 server is ready.') : t('{count} servers are ready.', { count }),
    ...troubled.map(({ name, state }) => `${name}: ${WORDS[state]}.`),
    notDrawn > 0 ? t('Not drawn: {count} more.', { count: notDrawn }) : '',
  ]
    .join(' ')
    .trim();
}

/**
 * @param {any[]} machines
 * @param {number} lease In seconds.
 * @param {string} servedBy The ID of a process.
 */
export function pictures(machines, lease, servedBy) {
  const slots = Math.max(...machines.map((machine) => machine.classes.length + (hidden(machine) ? 1 : 0)));
  const rows = Math.max(ROWS_MIN, Math.ceil(slots / COLUMNS));
  return [
    tag('svg', { key: 'patterns', class: 'patterns' }, patterns()),
    ...machines.map((machine) => drawProcess(machine, rows, lease, machine.id === servedBy)),
  ];
}

function drawProcess(machine, rows, lease, isYours) {
  const { address, state, ended } = machine;
  const height = HEAD + rows * ROW + 28;
  const slots = Array.from({ length: rows * COLUMNS }, (_, slot) => ({
    x: PAD + PITCH * ((slot % COLUMNS) + 0.5),
    y: HEAD + ROW * Math.floor(slot / COLUMNS) + 28,
    r: 23,
    big: true,
    labelY: 0,
  }));
  const free = slots.slice(machine.classes.length);
  return tag(
    'svg',
    {
      key: address,
      class: `picture ${state}`,
      viewBox: `-1 -1 ${WIDTH + 2} ${height + 2}`,
      'data-process': machine.name,
    },
    drawMachine({
      name: shortened(machine.name, INNER - 100, 14, true),
      row: { role: 'worker' },
      place: { x: 0, y: 0, width: WIDTH, height, headY: 23, nameX: PAD },
      word: WORDS[state],
      lost: Boolean(ended),
    }),
    textLine(PAD, 41, truncate(origin(machine), INNER, 11), 'caption'),
    machine.lease_left !== null && leaseBar(machine, lease),
    !ended &&
      figures(machine).flatMap(([name, value], column) => [
        textLine(PAD + FIGURES[column], 111, value, 'figure'),
        textLine(PAD + FIGURES[column], 125, name, 'caption'),
      ]),
    machine.classes.flatMap((each, slot) => pod(each, machine, slots[slot])),
    hidden(machine) > 0 && aggregate({ node: address, count: hidden(machine), place: free.shift() }),
    free.map(({ x, y }) => tag('circle', { class: 'slot', cx: x, cy: y, r: 1.5 })),
    !ended && textLine(PAD, height - 12, people(machine), 'caption'),
    isYours && textLine(WIDTH - PAD, height - 12, t('served you this page'), 'yours end'),
  );
}

function leaseBar(machine, lease) {
  const [name, left] = leaseWords(machine);
  const part = machine.ended ? 0 : Math.min(machine.lease_left / lease, 1);
  return tag(
    'g',
    { key: 'lease', class: 'lease' },
    textLine(PAD, 67, name),
    textLine(WIDTH - PAD, 67, left, 'strong end'),
    tag('rect', { class: 'bar-track', x: PAD, y: 73, width: INNER, height: 6 }),
    tag('rect', { class: 'part', x: PAD, y: 73, width: part * INNER, height: 6 }),
  );
}

function pod({ id, name, members, from }, machine, place) {
  const state = POD_STATES[machine.state] ?? 'ready';
  const row = { shape: (id % 8) + 1, nickname: String(members), app: '', node: machine.name };
  const hasMoved = from && state === 'ready';
  const lines = wrapped(name, PITCH - 6, hasMoved ? LINES - 1 : LINES);
  const below = (line, words, kind) => textLine(place.x, place.y + 38 + 13 * line, words, `middle ${kind}`);
  return [
    drawPod({ key: `${machine.id}/${id}`, row, place, state, word: '', motion: 'appear' }),
    tag(
      'g',
      { key: `name/${id}`, 'data-class': id },
      lines.map((words, line) => below(line, words, state === 'stopped' ? 'caption' : 'strong')),
      hasMoved &&
        below(lines.length, t('was on {name}', { name: shortened(from, PITCH - 46, 11) }), 'caption'),
    ),
  ];
}

/** The text alternative of the pictures. */
export const asText = (machines, servedBy) =>
  machines.map((machine) =>
    tag(
      'section',
      { key: machine.address },
      tag(
        'h2',
        null,
        joinLabel(machine.name, WORDS[machine.state], machine.id === servedBy && t('served you this page')),
      ),
      tag('p', null, origin(machine)),
      machine.lease_left !== null && tag('p', null, leaseWords(machine).filter(Boolean).join(': ')),
      !machine.ended &&
        tag(
          'p',
          null,
          joinLabel(...figures(machine).map(([name, value]) => `${name}: ${value}`), people(machine)),
        ),
      !machine.ended &&
        machine.class_count > 0 &&
        tag(
          'ul',
          null,
          machine.classes.map(({ id, name, members, from }) =>
            tag(
              'li',
              { key: id },
              joinLabel(
                name,
                t('members: {members}', { members }),
                from && t('was on {name}', { name: from }),
              ),
            ),
          ),
          hidden(machine) > 0 && tag('li', { key: 'more' }, t('{rest} more', { rest: hidden(machine) })),
        ),
    ),
  );

const hidden = (machine) => machine.class_count - machine.classes.length;

const origin = ({ address, release, age, ended }) =>
  joinLabel(
    address,
    age !== null && !ended && t('up {age}', { age: roughly(age) }),
    t('release {release}', { release }),
  );

const people = ({ people: count }) =>
  count === 1 ? t('1 person without a class') : t('{count} people without a class', { count: whole(count) });

/** Pairs of name and value. A process without heartbeats has only one. */
const figures = ({ cpu, clusters, sockets, proxied }) =>
  [
    cpu !== null && [t('CPU'), `${Math.round(100 * cpu)} %`],
    [t('clusters'), whole(clusters)],
    sockets !== null && [t('sockets served'), whole(sockets)],
    proxied !== null && [t('sockets proxied'), whole(proxied)],
  ].filter(Boolean);

function leaseWords({ state, ended, lease_left: left }) {
  if (ended) return [t('It has no lease. Its classes have moved.'), ''];
  return [state === 'late' ? t('Its classes move when its lease ends') : t('Lease'), inSeconds(left * 1e6)];
}

function roughly(seconds) {
  if (seconds < 3600) return inMinutes(seconds < 60 ? seconds : seconds - (seconds % 60));
  return seconds < 48 * 3600
    ? t('{hours} h', { hours: Math.floor(seconds / 3600) })
    : t('{days} d', { days: Math.floor(seconds / 86400) });
}

/** The names of a Deployment's pods differ at the end, so keep that. */
function shortened(name, width, size, bold = false) {
  let rest = name;
  while (rest.length > 1 && textWidth(rest, size, bold) > width) rest = `…${rest.slice(2)}`;
  return rest;
}

function wrapped(name, width, lines) {
  if (lines === 1) return [truncate(name, width, 11, true)];
  const words = name.split(' ');
  let count = words.length;
  while (count > 1 && textWidth(words.slice(0, count).join(' '), 11, true) > width) count -= 1;
  const rest = words.slice(count).join(' ');
  return [
    truncate(words.slice(0, count).join(' '), width, 11, true),
    ...(rest ? wrapped(rest, width, lines - 1) : []),
  ];
}
