/** The control plane, drawn as one machine: every other component talks only to the API server. */
import { Maximize2, Power } from 'lucide';
import { t } from '../../i18n.js';
import { joinLabel } from '../../stage/tag.js';
import { rowOf, rowsOf } from '../../state/projection.js';
import { bottomOf, centreOf, clamp, curve, grid, pointAlong, port, rightOf } from '../kit/boxes.js';
import { COMPONENTS } from '../kit/icons.js';
import { drawComponent, drawMachine, machinesOf } from '../kit/machines.js';
import { drawPodGrid } from '../kit/pods.js';
import { drawArrow, drawCard, drawChip } from '../kit/shapes.js';
import { otherPodsOn } from './static_pods.js';
import { isLatest, kubectl } from './steps.js';

/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas } from '../kit/canvas.js' */
/** @import { Steps } from './steps.js' */

/**
 * @typedef {object} Plane
 * @property {number} bottom
 * @property {Box | null} entrance The box that the workers connect to, if their connections are drawn.
 * @property {number} gap The default space below it, in px.
 */

const ROLES = {
  'controller-manager': [t('runs the controllers'), ''],
  etcd: [t('stores every object'), t('stores objects'), ''],
  scheduler: [t('chooses a node for each pod'), t('chooses nodes'), ''],
  'api-server': [t('controls access to etcd'), t('controls access'), ''],
};

/** @param {import('../../state/projection.js').Projection} projection */
export const hasApiServer = (projection) => rowOf(projection, 'metrics', 'shop')?.servers !== 0;

/**
 * @param {Canvas} canvas
 * @param {Steps} steps
 * @returns {Plane}
 */
export function drawControlPlane(canvas, steps) {
  const { area, isPhone, input } = canvas;
  const names = machinesOf(input.projection, 'control-plane');
  const isLow = isPhone || input.height < 560;
  const tall = isPhone ? 34 : isLow ? 44 : 54;
  const between = isLow ? 32 : clamp(input.height - 610, 40, 64);
  const pad = isPhone ? 8 : 18;
  const hosts = names.filter((name) => otherPodsOn(input.projection, name).length);
  const top = hosts.length ? 78 : 44;
  const box = { ...area, height: top + 2 * tall + between + (isLow ? 12 : 18) };
  if (names.length === 1) drawMachine(canvas, names[0], box, { note: t('control plane') });
  else drawHeader(canvas, names, box);
  drawPods(canvas, hosts, { x: box.x + pad, y: box.y + 42, width: box.width - 2 * pad });

  const width = Math.min((box.width - 2 * pad - (isPhone ? 12 : 40)) / 3, 236);
  const at = (x, row) => ({ x, y: box.y + top + row * (tall + between), width, height: tall });
  const middle = box.x + (box.width - width) / 2;
  const boxes = {
    'controller-manager': at(box.x + pad, 0),
    etcd: at(middle, 0),
    scheduler: at(rightOf(box) - pad - width, 0),
    'api-server': at(middle, 1),
  };
  for (const [program, place] of Object.entries(boxes)) drawMerged(canvas, program, names, place, steps);
  canvas.birthplace = [boxes['controller-manager'].x, boxes['controller-manager'].y];
  const api = boxes['api-server'];
  const you = {
    x: box.x + pad,
    y: centreOf(api)[1] + tall * 0.2 - 15,
    width: isPhone ? 88 : box.width > 800 ? 140 : 108,
    height: 30,
  };
  kubectl(canvas, you);
  if (!isPhone)
    drawChip(canvas, 'open-api-server', [rightOf(api) + 22, bottomOf(api) - 16], t('Follow a request'), {
      icon: Maximize2,
      tone: 'api-server',
      act: 'scene:cluster:api-server',
      label: t('Follow a request through the API server'),
    });

  const isUp = hasApiServer(input.projection);
  const connect = (key, sender, path, labelAt, anchor, room) => {
    const step = steps[key];
    const tone = key === 'kubectl' ? 'you' : key;
    const act = `depth:messages:components/${key === 'kubectl' ? `${names[0]}/api-server` : addressOf(canvas, key, names)}`;
    canvas.route(sender, '*/api-server', key === 'etcd' ? path.toReversed() : path);
    const numberAt = key === 'etcd' ? 0.38 : key === 'kubectl' ? 0.3 : 0.16;
    const look = step ? { tone, number: step.number, numberAt } : { dashed: true, end: 'none' };
    const broken = { tone: 'fail', dashed: true, end: 'none' };
    drawArrow(canvas, `link/${key}`, path, { .../** @type {any} */ (isUp ? look : broken), act });
    if (step && isUp && room >= 100) {
      const wordings = [step.request, step.request.split(' ')[0]];
      canvas.label(`request/${key}`, labelAt, wordings, {
        size: 12,
        bold: true,
        color: 'tone',
        tone,
        anchor,
        width: room,
      });
    }
  };
  const labelY = api.y - between / 2 + 2;
  const [manager, scheduler] = [boxes['controller-manager'], boxes.scheduler].map((each) =>
    port(each, 'bottom'),
  );
  const room = (centreOf(api)[0] - manager.point[0]) * 0.85 - 40;
  const toLeft = curve(manager, port(api, 'left', 0.25));
  const toRight = curve(scheduler, port(api, 'right', 0.25));
  connect(
    'controller-manager',
    '*/controller-manager',
    toLeft,
    [pointAlong(toLeft, 0.16)[0] + 22, labelY],
    'start',
    room,
  );
  connect('scheduler', '*/scheduler', toRight, [pointAlong(toRight, 0.16)[0] - 22, labelY], 'end', room);
  connect('etcd', '*/etcd', [port(api, 'top').point, port(boxes.etcd, 'bottom').point], null, 'start', 0);
  const from = port(you, 'right').point;
  const toApi = [from, [api.x, from[1]]];
  connect('kubectl', 'workstation/kubectl', toApi, [api.x - 10, from[1] + 19], 'end', api.x - from[0] - 14);
  return { bottom: bottomOf(box), entrance: api, gap: 84 };
}

/** A row with the pods that run on the control plane, each after the name of its node. */
function drawPods(canvas, hosts, room) {
  const { projection } = canvas.input;
  const cells = grid(room, hosts.length, { height: 26, gap: 12 });
  if (cells[0]?.width < 130) {
    const pods = hosts.flatMap((name) => otherPodsOn(projection, name));
    drawPodGrid(canvas, 'control-plane', pods, { ...room, height: 26 });
    return;
  }
  cells.forEach((cell, index) => {
    const name = hosts[index];
    canvas.label(`pods-on/${name}`, [cell.x, cell.y + 13], name, { size: 12, color: 'soft' });
    drawPodGrid(canvas, name, otherPodsOn(projection, name), {
      ...cell,
      x: cell.x + 34,
      width: cell.width - 34,
    });
  });
}

/** The card, with a button for each of its machines. */
function drawHeader(canvas, names, box) {
  const { viewer } = canvas.input;
  const each = viewer.mayAct ? 68 : 52;
  const isWide = box.width >= 330 + 100 * names.length;
  const start = rightOf(box) - 6 - names.length * each - (isWide ? 104 : 0);
  const room = start - box.x - 16;
  drawCard(canvas, 'control-plane', box, { layer: 'back' }, () => [
    canvas.text(14, 21, [t('Control plane'), ''], {
      size: canvas.isPhone ? 13 : 15,
      bold: true,
      width: room,
    }),
    canvas.text(122, 21, [t('{count} machines, drawn as one', { count: names.length }), ''], {
      size: 12,
      color: 'soft',
      width: room - 112,
    }),
  ]);
  names.forEach((name, index) =>
    drawChip(canvas, `machine-chip/${name}`, [start + index * each, box.y + 10], name, {
      icon: viewer.mayAct ? Power : null,
      reference: `machines/${name}`,
      label: joinLabel(name, t('control-plane machine')),
    }),
  );
  if (isWide)
    drawChip(canvas, 'show-replicas', [rightOf(box) - 108, box.y + 10], t('Show each'), {
      icon: Maximize2,
      tone: 'you',
      act: 'scene:cluster:control-plane',
      label: t('Show each machine'),
    });
  canvas.describe(t('The control plane has {count} machines.', { count: names.length }));
}

/** The replica that represents a program: the leader, or else the first. */
function addressOf(canvas, program, names) {
  const leader = rowsOf(canvas.input.projection, 'components').find(
    ([, row]) => row.program === program && row.leads,
  );
  return leader?.[0] ?? `${names[0]}/${program}`;
}

function drawMerged(canvas, program, names, box, steps) {
  const { projection } = canvas.input;
  const address = addressOf(canvas, program, names);
  const refuses = program === 'api-server' && rowOf(projection, 'metrics', 'shop')?.writable === false;
  const result = steps[program]?.result;
  const detail = refuses
    ? [t('cannot write'), '']
    : result
      ? [result, result.split(' ')[0], '']
      : ROLES[program];
  drawComponent(canvas, address, box, {
    key: `merged/${program}`,
    aliases: names.map((name) => `components/${name}/${program}`),
    detail,
    detailColor: refuses ? 'fail' : 'soft',
    active: isLatest(steps, program),
  });
  const row = rowOf(projection, 'components', address);
  if (row && !row.running) canvas.describe(t('The {name} does not run.', { name: COMPONENTS[program].name }));
}
