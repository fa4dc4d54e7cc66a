import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Canvas } from '../../static/js/sandbox/scenes/kit/canvas.js';
import { draw as drawObjects } from '../../static/js/sandbox/scenes/objects/index.js';
import { findEdgeBetweenLines, fitScene } from '../../static/js/sandbox/stage/fit.js';
import { assertFits, HEALTHY, NODE_LOST } from './support.js';

const inputOf = (projection, focus = '', viewer = {}) => ({
  projection,
  tables: null,
  focus,
  now: projection.at,
  viewer: { mayAct: true, ...viewer },
});

test('the shop fits a laptop, also with a lost worker', () => {
  for (const projection of [HEALTHY, NODE_LOST]) {
    for (const focus of ['', 'workloads/shop/web']) assertFits(drawObjects, inputOf(projection, focus));
  }
});

test('a drawing that has to scroll is cut off between its lines', () => {
  const texts = [280, 290].map((y) => ({ text: 'web', x: y, y, width: 9, height: 12 }));

  assert.equal(findEdgeBetweenLines({ texts }, 300), 280);
  assert.equal(findEdgeBetweenLines({ texts }, 310), 310);
});

test('a scene that has room loses nothing', () => {
  assert.equal(fitScene(drawObjects, { ...inputOf(NODE_LOST), width: 1320, height: 920 }).reduction, 0);
});

test('what is named or can be picked is never left out', () => {
  const kubelet = 'components/worker-1/kubelet';
  /** A scene that fits only without the kubelet. */
  const draw = (input) => {
    const canvas = new Canvas(input);
    if (!canvas.isBare) canvas.places[kubelet] = canvas.area;
    return canvas.finish(canvas.isBare ? 100 : 900);
  };
  const placeWith = (viewer, first) =>
    fitScene(draw, { width: 600, height: 300, viewer }, first).places[kubelet];

  assert.equal(placeWith({}), undefined);
  assert.ok(placeWith({ named: [kubelet] }));
  for (const first of [0, 5]) assert.ok(placeWith({ picks: { among: [kubelet] } }, first));
});
