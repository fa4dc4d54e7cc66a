import assert from 'node:assert/strict';
import { test } from 'node:test';
import { overlaps } from '../../static/js/sandbox/scenes/kit/boxes.js';
import { draw } from '../../static/js/sandbox/scenes/objects/index.js';
import { buildModel } from '../../static/js/sandbox/scenes/objects/model.js';
import { elementsOf, HEALTHY, NODE_LOST, textsOf, withTables } from './support.js';

const WEB = 'workloads/shop/web';
const [POD, ROW] = Object.entries(HEALTHY.tables.pods).find(([, row]) => row.app === 'web');

const drawn = (projection, focus, width = 960, viewer = {}) =>
  draw({
    projection,
    tables: null,
    focus,
    now: projection.at,
    width,
    height: 690,
    viewer: { mayAct: true, ...viewer },
  });
const actionsOf = ({ trees }) => trees.map((tree) => tree.attributes['data-act']).filter(Boolean);
const classesOf = ({ trees }) => elementsOf(trees).map((tree) => tree.attributes.class ?? '');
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

test('a controller says "controller" at any width', () => {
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

test('what is outside the cast has its details only in a tooltip, until it is selected', () => {
  const countReady = (viewer) =>
    wordsOf(drawn(HEALTHY, WEB, 960, viewer)).filter((word) => word === 'Ready').length;
  const machine = drawn(HEALTHY, WEB, 960, { cast: [] }).trees.find(({ key }) => key === 'machines/worker-1');

  assert.equal(countReady({ cast: null }), 4);
  assert.equal(countReady({ cast: ['machines/worker-2'] }), 1);
  assert.equal(countReady({ cast: [], selected: 'machines/worker-2' }), 1);
  assert.deepEqual(textsOf(machine.children.find((part) => part.tag === 'title')), ['Ready']);
});

test('the focus counts as cast', () => {
  const name = `web ${POD.split('-').at(-1)}`;

  assert.ok(wordsOf(drawn(HEALTHY, `pods/${POD}`, 960, { cast: [] })).includes(name));
  assert.ok(!wordsOf(drawn(HEALTHY, WEB, 960, { cast: [] })).includes(name));
});

test('a fault is told even outside the cast', () => {
  assert.ok(wordsOf(drawn(NODE_LOST, WEB, 960, { cast: [] })).includes('no power'));
});

test('a control that the step offers is on its thing', () => {
  for (const offer of ['power:off:worker-2', 'program:off:controller-manager', 'scale:shop/web:5'])
    for (const focus of ['', WEB])
      assert.ok(actionsOf(drawn(HEALTHY, focus, 960, { cast: [], offer })).includes(offer), offer);
});

test('the machines show what their runtimes run, whatever the record says', () => {
  const gone = 'shop/web-5cc768c749-zzzzz';
  const containers = { gone: { ...ROW, pod: gone, node: 'worker-3', running: 1, has_run: true } };
  const drawing = drawn(withTables(HEALTHY, { containers }), WEB);

  assert.ok(overlaps(drawing.places[`pods/${gone}`], drawing.places['machines/worker-3']));
  assert.equal(classesOf(drawing).filter((name) => name === 'hexagon').length, 1);
});

test('in an incident, no machine has a switch, and nothing is drawn as running', () => {
  const metrics = { shop: { ...HEALTHY.tables.metrics.shop, hides: true } };
  const drawing = drawn(withTables(HEALTHY, { metrics }), WEB);

  assert.ok(!actionsOf(drawing).some((action) => /^(power|switch):/.test(action)));
  assert.ok(!classesOf(drawing).some((name) => /\b(hexagon|is-runs)\b/.test(name)));
  assert.ok(!wordsOf(drawing).includes('Ready'));
});
