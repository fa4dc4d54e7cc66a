import assert from 'node:assert/strict';
import { test } from 'node:test';
import { draw as drawCluster } from '../../static/js/sandbox/scenes/cluster/index.js';
import { draw as drawObjects } from '../../static/js/sandbox/scenes/objects/index.js';
import { findEdgeBetweenLines, fitScene } from '../../static/js/sandbox/stage/fit.js';
import { assertFits, HEALTHY, NODE_LOST } from './support.js';

const WORKBENCH = { width: 590, height: 300 };
const PHONE = { width: 390, height: 369 };

const inputOf = (projection, focus = '', viewer = {}) => ({
  projection,
  tables: null,
  focus,
  now: projection.at,
  viewer: { mayAct: true, ...viewer },
});

test('the shop fits a laptop, also with a lost worker', () => {
  for (const projection of [HEALTHY, NODE_LOST]) {
    for (const focus of ['', 'control-plane']) assertFits(drawCluster, inputOf(projection, focus));
    for (const focus of ['', 'workloads/shop/web']) assertFits(drawObjects, inputOf(projection, focus));
  }
});

test('the whole cluster fits below the task of a workbench', () => {
  for (const projection of [HEALTHY, NODE_LOST]) assertFits(drawCluster, inputOf(projection), [WORKBENCH]);
});

test('the shop fits a phone, also with a lost worker', () => {
  for (const projection of [HEALTHY, NODE_LOST]) assertFits(drawCluster, inputOf(projection), [PHONE]);
});

test('a drawing that has to scroll is cut off between its lines', () => {
  const texts = [280, 290].map((y) => ({ text: 'web', x: y, y, width: 9, height: 12 }));

  assert.equal(findEdgeBetweenLines({ texts }, 300), 280);
  assert.equal(findEdgeBetweenLines({ texts }, 310), 310);
});

test('a scene that has room loses nothing', () => {
  assert.equal(fitScene(drawCluster, { ...inputOf(NODE_LOST), width: 1320, height: 920 }).reduction, 0);
});

test('what is named or can be picked is never left out', () => {
  const kubelet = 'components/worker-1/kubelet';
  const placeWith = (viewer, first) =>
    fitScene(drawCluster, { ...inputOf(NODE_LOST, '', viewer), ...WORKBENCH }, first).places[kubelet];

  assert.equal(placeWith({}), undefined);
  assert.ok(placeWith({ named: [kubelet] }));
  for (const first of [0, 5]) assert.ok(placeWith({ picks: { among: [kubelet] } }, first));
});
