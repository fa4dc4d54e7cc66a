/** Draws processes and classes with the shapes of the scenes, and describes them in text. Pure. */
import { CircleHelp, CircleOff, Server, Users, ZapOff } from 'lucide';
import { t, whole } from '../sandbox/i18n.js';
import { grid } from '../sandbox/scenes/kit/boxes.js';
import { Canvas, widthOf } from '../sandbox/scenes/kit/canvas.js';
import { icon } from '../sandbox/scenes/kit/icons.js';
import { bar, drawCard, drawTile } from '../sandbox/scenes/kit/shapes.js';
import { classes, inMinutes, inSeconds, joinLabel, tag } from '../sandbox/stage/tag.js';

/** @import { TextStyle } from '../sandbox/scenes/kit/canvas.js' */

// Sizes in px before a machine is scaled to its column.
const WIDTH = 356;
const PAD = 14;
const INNER = WIDTH - 2 * PAD;
const HEAD = 154; // above the classes
const TILE = 46;
const GAP = 6;
const ROWS_MIN = 3; // so that a machine seldom grows when classes arrive
const FIGURES = [0, 60, 126, 232]; // where each begins; the last two have long names

/** @type {TextStyle} */
const NOTE = { size: 12, color: 'soft' };

const WORDS = {
  ready: 'Ready',
  leaving: t('leaving'),
  late: t('heartbeat late'),
  dead: t('dead'),
  ended: t('ended'),
};
/** How the classes of a process look if it does not serve them. */
const UNSERVED = {
  late: { icon: CircleHelp, className: 'is-unknown' },
  dead: { icon: CircleOff, className: 'is-stopped' },
  ended: { icon: CircleOff, className: 'is-stopped' },
};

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
  const rows = Math.max(ROWS_MIN, slots);
  return machines.map((machine) => drawProcess(machine, rows, lease, machine.id === servedBy));
}

function drawProcess(machine, rows, lease, isYours) {
  const { address, state, ended } = machine;
  const box = { x: 0, y: 0, width: WIDTH, height: HEAD + rows * (TILE + GAP) + 30 };
  const canvas = new Canvas(/** @type {any} */ ({ ...box, viewer: {} }));
  const color = ended ? 'fail' : state === 'ready' ? 'soft' : 'wait';
  const className = classes('host', ended && 'lost unpowered', state === 'late' && 'dashed tone-wait');
  const foot = box.height - 19;
  drawCard(canvas, 'process', box, { layer: 'back', className }, () => [
    icon(ended ? ZapOff : Server, PAD, 14, 17),
    canvas.text(PAD + 25, 23, shortened(machine.name, INNER - 125), { size: 15, bold: true }),
    canvas.text(WIDTH - PAD, 23, WORDS[state], { size: 12, bold: state !== 'ready', color, anchor: 'end' }),
    canvas.text(PAD, 46, origin(machine), { ...NOTE, width: INNER }),
    machine.lease_left !== null && leaseBar(canvas, machine, lease),
    ...(ended ? [] : figures(machine)).map(([name, value], column) => [
      canvas.text(PAD + FIGURES[column], 114, value, { size: 17, bold: true }),
      canvas.text(PAD + FIGURES[column], 133, name, NOTE),
    ]),
    !ended && canvas.text(PAD, foot, people(machine), NOTE),
    isYours &&
      tag(
        'g',
        { key: 'yours', class: 'tone-you' },
        canvas.text(WIDTH - PAD, foot, t('served you this page'), {
          size: 12,
          bold: true,
          color: 'tone',
          anchor: 'end',
        }),
      ),
  ]);
  const cells = grid({ x: PAD, y: HEAD, width: INNER }, rows, { columns: 1, height: TILE, gap: GAP });
  machine.classes.forEach((each, row) => drawClass(canvas, each, machine, cells[row]));
  if (hidden(machine) > 0)
    drawTile(canvas, 'more', cells[machine.classes.length], {
      icon: Users,
      title: t('{rest} more', { rest: hidden(machine) }),
    });
  return tag(
    'svg',
    {
      key: address,
      class: 'scene',
      viewBox: `-1 -1 ${WIDTH + 2} ${box.height + 2}`,
      'data-process': machine.name,
    },
    canvas.finish(box.height).trees,
  );
}

function leaseBar(canvas, machine, lease) {
  const [name, left] = leaseWords(machine);
  const isLate = machine.state === 'late';
  const style = { size: 12, color: isLate ? 'wait' : 'ink' };
  return tag(
    'g',
    { key: 'lease' },
    canvas.text(PAD, 73, name, style),
    canvas.text(WIDTH - PAD, 73, left, { ...style, bold: true, anchor: 'end' }),
    bar(
      { x: PAD, y: 85, width: INNER, height: 6 },
      machine.ended ? 0 : machine.lease_left / lease,
      isLate ? 'wait' : 'ok',
    ),
  );
}

function drawClass(canvas, { id, name, members, from }, machine, box) {
  const unserved = UNSERVED[machine.state];
  drawTile(canvas, `${machine.id}/${id}`, box, {
    icon: Users,
    title: name,
    detail: joinLabel(
      memberCount(members),
      from && !unserved && t('was on {name}', { name: shortened(from, INNER / 2) }),
    ),
    tone: unserved ? 'plain' : `app${(id % 8) + 1}`,
    attributes: { 'data-class': id },
    ...unserved,
  });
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
              joinLabel(name, memberCount(members), from && t('was on {name}', { name: from })),
            ),
          ),
          hidden(machine) > 0 && tag('li', { key: 'more' }, t('{rest} more', { rest: hidden(machine) })),
        ),
    ),
  );

const hidden = (machine) => machine.class_count - machine.classes.length;

const memberCount = (count) => (count === 1 ? t('1 member') : t('{count} members', { count }));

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
function shortened(name, width) {
  let rest = name;
  while (rest.length > 1 && widthOf(rest, { size: 15, bold: true }) > width) rest = `…${rest.slice(2)}`;
  return rest;
}
