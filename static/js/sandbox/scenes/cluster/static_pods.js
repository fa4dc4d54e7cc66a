/** The machines of the control plane as nodes: their static pods, the programs that run them, and other pods. */
import { t } from '../../../shared/i18n.js';
import { classes } from '../../../shared/tag.js';
import { rowOf } from '../../projection/projection.js';
import { machineState } from '../../projection/states.js';
import { bottomOf, clamp, countColumns, grid } from '../kit/boxes.js';
import { widthOf, wrapText } from '../kit/canvas.js';
import { COMPONENTS } from '../kit/icons.js';
import {
  drawComponent,
  drawMachine,
  MACHINE_HEADER,
  MACHINE_PADDING,
  machineRow,
  machinesOf,
} from '../kit/machines.js';
import { drawPodGrid, measureMinGridHeight, podsOn } from '../kit/pods.js';
import { drawCard } from '../kit/shapes.js';

/** @import { Projection } from '../../projection/projection.js' */
/** @import { Box } from '../kit/boxes.js' */
/** @import { Canvas, TextStyle } from '../kit/canvas.js' */
/** @import { Plane } from './control_plane.js' */

/**
 * The layout of a machine. `folder`, `programs` and `pods` are the heights of its parts, in px.
 *
 * @typedef {object} Sizes
 * @property {number} tileColumns In the folder.
 * @property {number} tileHeight
 * @property {number} folder
 * @property {number} programs
 * @property {number} pods
 */

const FOLDER = '/etc/kubernetes/manifests';
/** @type {Record<string, string>} */
const MANIFESTS = {
  'api-server': 'kube-apiserver',
  etcd: 'etcd',
  'controller-manager': 'kube-controller-manager',
  scheduler: 'kube-scheduler',
};
const PROGRAMS = Object.keys(MANIFESTS);
/** @type {TextStyle} */
const ERROR_STYLE = { size: 12, mono: true, color: 'fail' };
const ERROR_LINES_MAX = 3;
// In px.
const GAP = 6;
const TITLE_HEIGHT = 28;
const LINE_HEIGHT = 16;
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
export function measurePodsHeight(projection, names, width) {
  const heights = names.map((name) => measureMinGridHeight(otherPodsOn(projection, name), width));
  return clamp(Math.max(...heights), -GAP, PODS_HEIGHT_MAX) + GAP;
}

/**
 * @param {Canvas} canvas
 * @returns {Plane}
 */
export function drawStaticPods(canvas) {
  const { area, input } = canvas;
  const { projection } = input;
  const names = machinesOf(projection, 'control-plane');
  const columns = countColumns(area.width, names.length, canvas.isCompact ? 190 : 210, 10);
  const width = Math.floor((area.width + 10) / columns) - 10 - 2 * MACHINE_PADDING;
  const { tileColumns, tileHeight } = chooseTiles(canvas, width);
  const sizes = {
    tileColumns,
    tileHeight,
    folder: TITLE_HEIGHT + (PROGRAMS.length / tileColumns) * (tileHeight + GAP),
    programs: width >= 500 && !canvas.isCompact ? 46 : 28,
    pods: measurePodsHeight(projection, names, width),
  };
  let y = area.y;
  for (let first = 0; first < names.length; first += columns) {
    const rowNames = names.slice(first, first + columns);
    const errors = rowNames.map((name) => buildErrorLines(projection, name, width));
    const errorHeight = Math.max(...errors.map(({ length }) => length && length * LINE_HEIGHT + GAP));
    const height =
      MACHINE_HEADER + sizes.folder + GAP + sizes.programs + sizes.pods + errorHeight + MACHINE_PADDING;
    grid({ ...area, y }, rowNames.length, { columns, height, gap: 10 }).forEach((box, index) =>
      drawNode(canvas, rowNames[index], box, sizes, errors[index]),
    );
    y += height + 10;
  }
  return { bottom: y - 10, entrance: null, gap: names.length > 1 ? 30 : 64 };
}

/**
 * The layout of the static pods in a machine of this width.
 *
 * @type {(canvas: Canvas, width: number) => Pick<Sizes, 'tileColumns' | 'tileHeight'>}
 */
function chooseTiles({ isCompact, isMinimal }, width) {
  if (isCompact && width >= 800) return { tileColumns: 4, tileHeight: 44 };
  if (isMinimal && width >= 240) return { tileColumns: 2, tileHeight: 28 };
  if (width >= 500) return { tileColumns: 2, tileHeight: isCompact ? 44 : 52 };
  return { tileColumns: 1, tileHeight: isCompact || width >= 330 ? 28 : 44 };
}

/**
 * The lines of the first error of a machine's programs.
 *
 * @type {(projection: Projection, name: string, width: number) => string[]}
 */
function buildErrorLines(projection, name, width) {
  const row = ['runtime', 'kubelet', ...PROGRAMS]
    .map((program) => rowOf(projection, 'components', `${name}/${program}`))
    .find((candidate) => candidate?.error && !candidate.running);
  if (!row?.error || !machineRow(projection, name).power) return [];
  /** @param {string} error */
  const wrapError = (error) =>
    wrapText(`${COMPONENTS[row.program].name}: ${error}`, { ...ERROR_STYLE, width });
  const allLines = wrapError(row.error);
  // An error of Go ends with its cause.
  const lines =
    allLines.length > ERROR_LINES_MAX
      ? wrapError(`… ${row.error.split(': ').slice(-2).join(': ')}`)
      : allLines;
  return [...lines.slice(0, ERROR_LINES_MAX - 1), lines.slice(ERROR_LINES_MAX - 1).join(' ')].filter(Boolean);
}

/** @type {(canvas: Canvas, name: string, box: Box, sizes: Sizes, errorLines: string[]) => void} */
function drawNode(canvas, name, box, sizes, errorLines) {
  const { projection } = canvas.input;
  const host = machineRow(projection, name);
  const state = machineState(projection, name, host).label;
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
  if (sizes.tileColumns === 1) {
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
  errorLines.forEach((line, index) =>
    canvas.label(`error/${name}/${index}`, [room.x, y + sizes.pods + (index + 0.6) * LINE_HEIGHT], line, {
      ...ERROR_STYLE,
      width: room.width,
    }),
  );
  if (errorLines.length) canvas.describe(errorLines.join(' '));
}

/** @type {(canvas: Canvas, name: string, box: Box, sizes: Sizes, hasPower: boolean) => void} */
function drawFolder(canvas, name, box, { tileColumns, tileHeight }, hasPower) {
  const title = t('Static pods').toLocaleUpperCase();
  const left = 22 + widthOf(title, { size: 12, bold: true });
  const className = classes('folder', !hasPower && 'unpowered');
  const isIntroduced = canvas.input.viewer.introduced?.includes('static-pods') ?? true;
  drawCard(
    canvas,
    `manifests/${name}`,
    box,
    { layer: 'back', className },
    () =>
      isIntroduced && [
        canvas.text(10, 15, title, { size: 12, bold: true, color: 'soft' }),
        canvas.text(left, 15, [FOLDER, 'manifests/', ''], {
          size: 12,
          mono: true,
          color: 'soft',
          width: box.width - left - 6,
        }),
      ],
  );
  const isAlone = machinesOf(canvas.input.projection, 'control-plane').length === 1;
  const inner = { x: box.x + GAP, y: box.y + TITLE_HEIGHT, width: box.width - 2 * GAP };
  grid(inner, PROGRAMS.length, { columns: tileColumns, height: tileHeight, gap: GAP }).forEach(
    (cell, index) => {
      const program = PROGRAMS[index];
      const file = `${MANIFESTS[program]}.yaml`;
      drawComponent(canvas, `${name}/${program}`, cell, {
        ...(isAlone && { aliases: [] }), // no mark for the leader
        detail: [file, `…${file.slice(file.lastIndexOf('-'))}`],
      });
      canvas.places[`pods/kube-system/${MANIFESTS[program]}-${name}`] = cell;
      if (rowOf(canvas.input.projection, 'components', `${name}/${program}`)?.running === false)
        canvas.describe(t('The {name} does not run.', { name: COMPONENTS[program].name }));
    },
  );
}
