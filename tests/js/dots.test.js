import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Canvas } from '../../static/js/sandbox/scenes/kit/canvas.js';
import { drawArrow, drawMarker } from '../../static/js/sandbox/scenes/kit/shapes.js';
import { listDots } from '../../static/js/sandbox/stage/dots.js';
import { fitScene } from '../../static/js/sandbox/stage/fit.js';

const lineTo = (end) => [0, end].map((x) => [x, 50]);

/** The x of a dot at each step at which it is visible. */
const listPositions = ({ transforms }) =>
  transforms
    .slice(0, -1)
    .filter((one) => one.endsWith('scale(1)'))
    .map((one) => Number(/\d+/.exec(one)));

/** An arrow with a marker on it, and another marker beside it. */
function drawMarkedArrow(input) {
  const canvas = new Canvas(input);
  drawArrow(canvas, 'arrow', lineTo(84), { tone: 'ok', flows: true });
  drawMarker(canvas, 'on', [48, 50], 1, 'ok');
  drawMarker(canvas, 'beside', [48, 90], 2, 'ok');
  return canvas.finish(110);
}

test('each dot continues where the previous one ends, up to the end of the arrow', () => {
  const positions = listDots([{ points: lineTo(200), tone: 'ok', covers: [] }]).flatMap(listPositions);

  assert.deepEqual(
    positions,
    Array.from({ length: 34 }, (_, step) => 6 * step),
  );
});

test('where arrows coincide, only the last one has dots', () => {
  const dots = listDots([
    { points: lineTo(270), tone: 'ok', covers: [] },
    { points: lineTo(180), tone: 'fail', covers: [] },
  ]);

  assert.deepEqual(
    dots.map(({ className }) => className.match(/tone-(\w+)/)[1]),
    ['fail', 'fail', 'ok'],
  );
});

test('a dot disappears behind the shapes on its arrow', () => {
  const { flows } = drawMarkedArrow({ width: 600, height: 200, viewer: {} });
  const positions = listDots(flows).flatMap(listPositions);

  assert.equal(flows[0].covers.length, 1);
  assert.deepEqual(
    positions.filter((x) => x > 33 && x < 63),
    [36, 60],
  );
});

test('flows shrink with their picture', () => {
  const [{ points, covers }] = fitScene(drawMarkedArrow, { width: 600, height: 110, viewer: {} }).flows;

  assert.equal(Math.round(points[1][0]), 77);
  assert.equal(Math.round(covers[0].x), 34);
});
