/** The places of the map, in px. They depend only on the size of the picture and on the workers. */
import { bottomOf, clamp, grid, inset, rightOf } from '../kit/boxes.js';

/** @import { Box, Size } from '../kit/boxes.js' */

/**
 * @typedef {object} Layout
 * @property {boolean} isNarrow Whether the visitors are below the machines, and not beside them.
 * @property {Box} plane The control plane.
 * @property {Box} record Inside the plane.
 * @property {Box} header Of the record: its title and the wanted counts.
 * @property {Box} tray For pods without a node.
 * @property {Record<string, Box>} columns Of the record, by worker.
 * @property {Box} components The row below the record, as wide as the columns.
 * @property {Box} strip At the bottom of the plane, for its machines.
 * @property {Box} gap Between the plane and the workers. Only lines cross it, so it holds the caption.
 * @property {Record<string, Box>} machines By worker.
 * @property {Box} browser The window with what the last visitor got.
 * @property {number} streamY The middle of the stream below the machines.
 * @property {number} bottom
 */

/** The picture that has room for all detail. */
const USUAL_SIZE = { width: 896, height: 504 };
const ONE_MACHINE_SIZE = { width: 640, height: 380 };
const LOW_HEIGHT = 300;
const NARROW_LOW_HEIGHT = 372;
const ZOOM = { min: 0.75, max: 2.2 };
const NARROW_VISITORS_HEIGHT = 56;
const MACHINE_MAX = { width: 330, height: 250 };

/** @param {Size} size */
const isNarrowPicture = ({ width, height }) => width < (height < NARROW_LOW_HEIGHT ? 540 : 620);

/**
 * The size in which the map is laid out, and the factor that fits it to the picture. On a projector everything
 * is larger. In a very low window it is smaller, because that is better than scrolling.
 *
 * @param {Size} picture
 * @param {{isOneMachine?: boolean}} [options] Whether a tour has introduced nothing else yet.
 */
export function chooseZoom(picture, { isOneMachine = false } = {}) {
  const usual = isOneMachine ? ONE_MACHINE_SIZE : USUAL_SIZE;
  const lowHeight = isNarrowPicture(picture) ? NARROW_LOW_HEIGHT : LOW_HEIGHT;
  const growth = Math.min(picture.width / usual.width, picture.height / usual.height);
  const zoom = clamp(
    picture.height < lowHeight ? picture.height / lowHeight : Math.max(growth, 1),
    ZOOM.min,
    ZOOM.max,
  );
  const height = Math.max(Math.floor(picture.height / zoom), lowHeight);
  return { zoom, size: { width: Math.floor(picture.width / zoom), height } };
}

/**
 * @param {Size} size
 * @param {string[]} workers
 * @param {{hasPlane: boolean}} options Without a control plane, the machines are in the middle.
 * @returns {Layout}
 */
export function computeLayout({ width, height }, workers, { hasPlane }) {
  const isNarrow = isNarrowPicture({ width, height });
  const heights = computeHeights(height, isNarrow);
  const margin = isNarrow ? 6 : 14;
  const padding = isNarrow ? 4 : 6;
  const gutter = isNarrow ? 0 : Math.round(clamp(width * 0.16, 112, 170));
  const recordHeight = heights.header + heights.columns + padding;
  const planeHeight = padding + recordHeight + heights.components + heights.strip;
  const above = hasPlane ? planeHeight + heights.gap : 0;
  const machineHeight = Math.min(height - above - heights.stream - 4, MACHINE_MAX.height);
  const top = 2 + Math.round((height - 4 - above - machineHeight - heights.stream) / 2);

  const plane = { x: margin, y: top, width: width - 2 * margin, height: planeHeight };
  const record = { ...inset(plane, padding), height: recordHeight };
  const left = isNarrow ? record.x + 2 : margin + gutter + 12;
  const row = { x: left, y: top + above, width: rightOf(record) - 2 - left };
  const cells = placeMachines(row, workers.length, machineHeight);
  const columnRow = { y: record.y + heights.header, height: heights.columns };
  const columns = cells.map((cell) => ({ ...inset(cell, isNarrow ? 1 : 4, 0), ...columnRow }));
  const trayWidth = Math.round(width * 0.24);
  const tray = isNarrow
    ? { x: rightOf(record) - trayWidth - 3, y: record.y + 3, width: trayWidth, height: heights.header - 6 }
    : { x: record.x + padding, width: gutter - 2 * padding, ...columnRow };
  const machinesBottom = row.y + machineHeight;
  const windowHeight = clamp(machineHeight - 58, 36, 128);
  // Without a control plane, nothing keeps the visitors from standing beside the first machine.
  const windowX = hasPlane ? margin : (cells[0]?.x ?? left) - gutter - 12;
  return {
    isNarrow,
    plane,
    record,
    header: { ...record, width: (isNarrow ? tray.x : rightOf(record)) - record.x, height: heights.header },
    tray,
    columns: Object.fromEntries(workers.map((name, index) => [name, columns[index]])),
    components: { ...row, y: bottomOf(record), height: heights.components },
    strip: { ...inset(plane, padding + 6), y: bottomOf(plane) - heights.strip - 3, height: heights.strip },
    gap: { ...row, y: bottomOf(plane), height: heights.gap },
    machines: Object.fromEntries(workers.map((name, index) => [name, cells[index]])),
    browser: isNarrow
      ? { x: margin, y: machinesBottom + 22, width: 52, height: 34 }
      : { x: windowX, y: machinesBottom - windowHeight - 12, width: gutter, height: windowHeight },
    streamY: machinesBottom + (isNarrow ? 13 : heights.stream - 14),
    bottom: machinesBottom + heights.stream,
  };
}

/**
 * The heights of the rows. They grow with the picture.
 *
 * @param {number} height
 * @param {boolean} isNarrow
 */
function computeHeights(height, isNarrow) {
  const room = height - (isNarrow ? NARROW_VISITORS_HEIGHT : 0);
  const fraction = clamp((room - LOW_HEIGHT) / (USUAL_SIZE.height - LOW_HEIGHT), 0, 1.4);
  /** @type {(low: number, usual: number) => number} */
  const interpolate = (low, usual) => Math.round(low + fraction * (usual - low));
  return {
    header: Math.min(interpolate(28, 40), 42),
    columns: interpolate(48, 86),
    components: interpolate(isNarrow ? 62 : 44, isNarrow ? 76 : 68),
    strip: Math.min(interpolate(16, 22), 22),
    gap: interpolate(isNarrow ? 40 : 34, 48),
    stream: isNarrow ? NARROW_VISITORS_HEIGHT : interpolate(28, 40),
  };
}

/** @type {(row: {x: number, y: number, width: number}, count: number, height: number) => Box[]} */
function placeMachines(row, count, height) {
  const gap = row.width / count < 110 ? 4 : 10;
  const width = Math.min(row.width, count * (MACHINE_MAX.width + gap) - gap);
  return grid({ ...row, x: row.x + (row.width - width) / 2, width }, count, { height, gap });
}

/**
 * Equal cells in centred rows, as large as they fit.
 *
 * @param {Box} box
 * @param {number} count
 * @param {{ratio: number, min: number, max: number}} cell Its width by its height, and the range of heights.
 * @returns {Box[] | null} Null if even the smallest do not fit.
 */
export function packCells(box, count, { ratio, min, max }) {
  for (let height = Math.floor(Math.min(max, box.height)); height >= min; height -= 1) {
    const width = Math.round(height * ratio);
    const gap = clamp(Math.round(height / 7), 2, 8);
    const columnsMax = Math.floor((box.width + gap) / (width + gap));
    const rows = Math.ceil(count / columnsMax);
    if (!columnsMax || rows * (height + gap) - gap > box.height) continue;
    const columns = Math.ceil(count / rows);
    const top = box.y + (box.height - rows * (height + gap) + gap) / 2;
    return Array.from({ length: count }, (_, index) => {
      const row = Math.floor(index / columns);
      const rowWidth = Math.min(columns, count - row * columns) * (width + gap) - gap;
      const x = box.x + (box.width - rowWidth) / 2 + (index % columns) * (width + gap);
      return { x: Math.round(x), y: Math.round(top + row * (height + gap)), width, height };
    });
  }
  return null;
}
