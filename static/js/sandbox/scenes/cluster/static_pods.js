/** The machines of the control plane as nodes: their static pods, the programs that run them, and other pods. */
import { t } from '../../i18n.js';
import { machineState } from '../../stage/states.js';
import { classes } from '../../stage/tag.js';
import { rowOf } from '../../state/projection.js';
import { bottomOf, clamp, columnsFor, grid } from '../kit/boxes.js';
import { widthOf, wrapText } from '../kit/canvas.js';
import { COMPONENTS } from '../kit/icons.js';
import { drawComponent, drawMachine, MACHINE_HEADER, MACHINE_PADDING, machinesOf } from '../kit/machines.js';
import { drawPodGrid, leastHeightOf, podsOn } from '../kit/pods.js';
import { drawCard } from '../kit/shapes.js';

/** @import { Projection } from '../../state/projection.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */

const FOLDER = '/etc/kubernetes/manifests';
const MANIFESTS = {
  'api-server': 'kube-apiserver',
  etcd: 'etcd',
  'controller-manager': 'kube-controller-manager',
  scheduler: 'kube-scheduler',
};
const PROGRAMS = Object.keys(MANIFESTS);
/** @type {TextStyle} */
const ERROR = { size: 12, mono: true, color: 'fail' };
const ERROR_LINES = 3;
// In px.
const GAP = 6;
const TITLE = 28;
const LINE = 16;
const PODS_HEIGHT_MAX = 58;

/**
 * The pods of a control plane node, except those that are drawn as its components.
 *
 * @param {Projection} projection
 * @param {string} name
 */
export const otherPodsOn = (projection, name) =>
  podsOn(projection, name).filter(
    ([key]) => !Object.values(MANIFESTS).some((pod) => key === `kube-system/${pod}-${name}`),
  );

/**
 * The px that these machines need for their other pods, with a gap. 0 if they have none.
 *
 * @param {Projection} projection
 * @param {string[]} names
 * @param {number} width
 */
export function heightOfPods(projection, names, width) {
  const heights = names.map((name) => leastHeightOf(otherPodsOn(projection, name), width));
  return clamp(Math.max(...heights), -GAP, PODS_HEIGHT_MAX) + GAP;
}

/**
 * @param {Canvas} canvas
 * @returns {import('./control_plane.js').Plane}
 */
export function drawStaticPods(canvas) {
  const { area, input } = canvas;
  const { projection } = input;
  const names = machinesOf(projection, 'control-plane');
  const columns = columnsFor(area.width, names.length, 210, 10);
  const width = Math.floor((area.width + 10) / columns) - 10 - 2 * MACHINE_PADDING;
  const across = width >= 500 ? 2 : 1;
  const tall = width >= 500 ? 52 : width >= 330 ? 28 : 44;
  const sizes = {
    across,
    tall,
    folder: TITLE + (PROGRAMS.length / across) * (tall + GAP),
    programs: width >= 500 ? 46 : 28,
    pods: heightOfPods(projection, names, width),
  };
  let y = area.y;
  for (let first = 0; first < names.length; first += columns) {
    const inRow = names.slice(first, first + columns);
    const errors = inRow.map((name) => errorOn(projection, name, width));
    const error = Math.max(...errors.map(({ length }) => length && length * LINE + GAP));
    const height =
      MACHINE_HEADER + sizes.folder + GAP + sizes.programs + sizes.pods + error + MACHINE_PADDING;
    grid({ ...area, y }, inRow.length, { columns, height, gap: 10 }).forEach((box, index) =>
      drawNode(canvas, inRow[index], box, sizes, errors[index]),
    );
    y += height + 10;
  }
  return { bottom: y - 10, entrance: null, gap: names.length > 1 ? 30 : 64 };
}

/** The lines of the first error of a machine's programs. */
function errorOn(projection, name, width) {
  const row = ['runtime', 'kubelet', ...PROGRAMS]
    .map((program) => rowOf(projection, 'components', `${name}/${program}`))
    .find((each) => each?.error && !each.running);
  if (!row || !rowOf(projection, 'machines', name).power) return [];
  const linesOf = (error) => wrapText(`${COMPONENTS[row.program].name}: ${error}`, { ...ERROR, width });
  const whole = linesOf(row.error);
  // An error of Go ends with its cause.
  const lines =
    whole.length > ERROR_LINES ? linesOf(`… ${row.error.split(': ').slice(-2).join(': ')}`) : whole;
  return [...lines.slice(0, ERROR_LINES - 1), lines.slice(ERROR_LINES - 1).join(' ')].filter(Boolean);
}

function drawNode(canvas, name, box, sizes, error) {
  const { projection } = canvas.input;
  const host = rowOf(projection, 'machines', name);
  const state = machineState(projection, name, host).word;
  const isCordoned = rowOf(projection, 'nodes', name)?.unschedulable;
  const room = drawMachine(canvas, name, box, { note: isCordoned ? `${state}, ${t('cordoned')}` : state });
  const pods = otherPodsOn(projection, name);
  canvas.describe(
    t('{name}: {state}. Pods: {count}.', { name, state, count: podsOn(projection, name).length }),
  );

  const folder = { ...room, height: sizes.folder };
  drawFolder(canvas, name, folder, sizes, host.power);
  const [kubelet, runtime] = grid({ ...room, y: bottomOf(folder) + GAP }, 2, {
    height: sizes.programs,
    gap: GAP,
  });
  if (sizes.across === 1) {
    kubelet.width -= 10; // the name of the runtime is longer
    Object.assign(runtime, { x: runtime.x - 10, width: runtime.width + 10 });
  }
  const count =
    PROGRAMS.filter((program) => rowOf(projection, 'components', `${name}/${program}`)?.running).length +
    pods.filter(([, row]) => row.phase === 'Running' && !row.stopped).length;
  drawComponent(canvas, `${name}/kubelet`, kubelet, { detail: [t('runs what it finds in that folder'), ''] });
  drawComponent(canvas, `${name}/runtime`, runtime, { detail: [t('{count} running', { count }), ''] });
  const y = bottomOf(kubelet) + GAP;
  drawPodGrid(canvas, name, pods, { ...room, y, height: sizes.pods - GAP });
  error.forEach((line, index) =>
    canvas.label(`error/${name}/${index}`, [room.x, y + sizes.pods + (index + 0.6) * LINE], line, {
      ...ERROR,
      width: room.width,
    }),
  );
  if (error.length) canvas.describe(error.join(' '));
}

function drawFolder(canvas, name, box, { across, tall }, hasPower) {
  const title = t('Static pods').toLocaleUpperCase();
  const left = 22 + widthOf(title, { size: 12, bold: true });
  const className = classes('folder', !hasPower && 'unpowered');
  drawCard(canvas, `manifests/${name}`, box, { layer: 'back', className }, () => [
    canvas.text(10, 15, title, { size: 12, bold: true, color: 'soft' }),
    canvas.text(left, 15, [FOLDER, 'manifests/', ''], {
      size: 12,
      mono: true,
      color: 'soft',
      width: box.width - left - 6,
    }),
  ]);
  const isAlone = machinesOf(canvas.input.projection, 'control-plane').length === 1;
  const inner = { x: box.x + GAP, y: box.y + TITLE, width: box.width - 2 * GAP };
  grid(inner, PROGRAMS.length, { columns: across, height: tall, gap: GAP }).forEach((cell, index) => {
    const program = PROGRAMS[index];
    const file = `${MANIFESTS[program]}.yaml`;
    drawComponent(canvas, `${name}/${program}`, cell, {
      ...(isAlone && { aliases: [] }), // no mark for the leader
      detail: [file, `…${file.slice(file.lastIndexOf('-'))}`],
    });
    canvas.places[`pods/kube-system/${MANIFESTS[program]}-${name}`] = cell;
    if (rowOf(canvas.input.projection, 'components', `${name}/${program}`)?.running === false)
      canvas.describe(t('The {name} does not run.', { name: COMPONENTS[program].name }));
  });
}
