import assert from 'node:assert/strict';
import { test } from 'node:test';
import { overlaps } from '../../static/js/sandbox/scenes/kit/boxes.js';
import { draw } from '../../static/js/sandbox/scenes/objects/index.js';
import { buildModel } from '../../static/js/sandbox/scenes/objects/model.js';
import { HEALTHY, NODE_LOST, withTables } from './support.js';

const WEB = 'workloads/shop/web';
const [POD, ROW] = Object.entries(HEALTHY.tables.pods).find(([, row]) => row.app === 'web');

const drawn = (projection, focus, width = 960) =>
  draw({ projection, tables: null, focus, now: projection.at, width, height: 690, viewer: { mayAct: true } });
const wordsOf = (drawing) => drawing.texts.map(({ text }) => text);

const many = Array.from({ length: 200 }, (_, index) => [`${POD}${index}`, ROW]);
const CROWDED = withTables(HEALTHY, { pods: Object.fromEntries(many) });
const STARTING = { tables: { machines: HEALTHY.tables.machines }, at: 0, number: 0 };

test('no texts overlap or leave the drawing, and no key is used twice', () => {
  for (const projection of [HEALTHY, NODE_LOST, CROWDED, STARTING])
    for (const focus of ['', WEB, 'object/namespaces/shop', 'machines/worker-1', 'pods/*'])
      for (const width of [340, 390, 700, 960, 1600]) {
        const { texts, trees } = drawn(projection, focus, width);
        texts.forEach((one, index) => {
          assert.ok(one.x >= 0 && one.x + one.width <= width, `${one.text} at ${width}`);
          assert.equal(
            texts.slice(index + 1).find((other) => overlaps(one, other)),
            undefined,
            `${one.text} at ${width}`,
          );
        });
        assert.equal(new Set(trees.map((tree) => tree.key)).size, trees.length);
      }
});

test('owners stand above their pods, and those above the machines', () => {
  const { places, height } = drawn(HEALTHY, WEB);
  const references = [
    WEB,
    `workloads/ReplicaSet/shop/${ROW.owner.split(' ')[1]}`,
    `pods/${POD}`,
    `machines/${ROW.node}`,
  ];
  const tops = references.map((reference) => places[reference].y);
  assert.ok(tops.every((y, index) => !index || y > tops[index - 1]));
  assert.ok(height <= 690);
});

test('an adopted pod belongs to its stored owner', () => {
  const owner = `object/replicasets/shop/${ROW.owner.split(' ')[1]}`;
  const projection = withTables(HEALTHY, { pods: { ...HEALTHY.tables.pods, [POD]: { ...ROW, owner: '' } } });
  const { byReference } = buildModel({ projection, tables: { pods: { [POD]: { owner } } } });
  assert.ok(byReference.get(owner).pods.some((pod) => pod.key === POD));
});

test('a pod that is gone leaves an empty place, and still names its workload', () => {
  const pods = Object.entries(HEALTHY.tables.pods).filter(([key]) => key !== POD);
  const words = wordsOf(drawn(withTables(HEALTHY, { pods: Object.fromEntries(pods) }), `pods/${POD}`));
  for (const expected of ['ReplicaSet', 'wants 3', '2 ready', 'missing'])
    assert.ok(words.includes(expected), expected);
});

test('a controller that is switched off is shown, also on a phone', () => {
  const switches = { 'controller-manager job': { process: 'controller-manager', part: 'job' } };
  assert.ok(wordsOf(drawn(withTables(HEALTHY, { switches }), WEB, 390)).includes('switched off'));
});

test('the tile of a controller says "controller" at any width', () => {
  const switches = {
    'controller-manager endpointslice': { process: 'controller-manager', part: 'endpointslice' },
  };
  for (const width of [340, 700, 880])
    assert.match(
      wordsOf(drawn(withTables(HEALTHY, { switches }), WEB, width)).join(' '),
      /EndpointSlice controller/,
    );
});

test('a ReplicaSet of its own shows the labels of its pods, and the pods without an owner', () => {
  const focus = 'object/replicasets/default/mail';
  const pods = { 'default/own': ROW, 'default/spare': ROW };
  const tables = {
    objects: { [focus]: { kind: 'ReplicaSet', namespace: 'default', name: 'mail', wants: 1 } },
    pods: {
      'default/own': { owner: focus, labels: 'app=mail' },
      'default/spare': { owner: '', labels: 'app=test' },
    },
  };
  const projection = withTables(HEALTHY, { pods });
  const words = wordsOf(
    draw({ projection, tables, focus, now: projection.at, width: 960, height: 690, viewer: {} }),
  );
  for (const expected of ['app=mail', 'app=test, no owner']) assert.ok(words.includes(expected), expected);
});

test('a status that no controller corrects is shown beside the real count', () => {
  const web = { kind: 'Deployment', namespace: 'shop', name: 'web', wants: 3, ready: 7 };
  const tables = { objects: { 'object/deployments/shop/web': web } };
  const showsStatus = (projection) =>
    wordsOf(draw({ projection, tables, focus: WEB, now: 0, width: 960, height: 690, viewer: {} })).includes(
      'its status still says 7 ready',
    );
  assert.ok(!showsStatus(HEALTHY));
  assert.ok(showsStatus(withTables(HEALTHY, { components: {} })));
});
