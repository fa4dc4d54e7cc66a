import assert from 'node:assert/strict';
import { test } from 'node:test';

import { draw } from '../../static/js/sandbox/scenes/cluster/index.js';
import { overlaps, rightOf } from '../../static/js/sandbox/scenes/kit/boxes.js';
import { HEALTHY, NODE_LOST, withTables } from './support.js';

const [POD] = Object.values(HEALTHY.tables.pods);

const drawingOf = (projection, options = {}) =>
  draw({
    projection,
    tables: null,
    focus: '',
    now: projection.at,
    width: 960,
    height: 690,
    viewer: {},
    ...options,
  });

const wordsOf = ({ texts }) => texts.map(({ text }) => text).join(' | ');

/** The recorded shop with other numbers of machines and pods. */
function resized(controlPlanes, workers, pods = 7) {
  const { machines } = HEALTHY.tables;
  const copies = (count, nameOf, rowOf) =>
    Object.fromEntries(Array.from({ length: count }, (_, index) => [nameOf(index + 1), rowOf(index)]));
  return withTables(HEALTHY, {
    machines: {
      ...copies(
        controlPlanes,
        (number) => `cp-${number}`,
        () => machines['cp-1'],
      ),
      ...copies(
        workers,
        (number) => `worker-${number}`,
        () => machines['worker-1'],
      ),
    },
    pods: copies(
      pods,
      (number) => `shop/app${number % 3}-${number}`,
      (index) => ({ ...POD, app: `app${(index + 1) % 3}`, node: `worker-${(index % workers) + 1}` }),
    ),
  });
}

for (const width of [340, 390, 700, 960, 1600])
  for (const [controlPlanes, workers, pods] of [
    [1, 1, 0],
    [3, 4, 7],
    [3, 6, 40],
    [5, 8, 200],
  ])
    for (const focus of ['', 'control-plane'])
      test(`${controlPlanes} + ${workers} machines and ${pods} pods fit into ${width} px (${focus})`, () => {
        const projection = resized(controlPlanes, workers, pods);
        const { places, texts } = drawingOf(projection, { width, focus, viewer: { mayAct: true } });

        for (const table of ['machines', 'pods'])
          for (const key of Object.keys(projection.tables[table])) assert.ok(places[`${table}/${key}`], key);
        for (const [index, one] of texts.entries()) {
          assert.ok(one.x >= 0 && rightOf(one) <= width, one.text);
          for (const other of texts.slice(index + 1))
            assert.ok(!overlaps(one, other), `${one.text}, ${other.text}`);
        }
      });

test('two hundred pods are drawn as groups with their numbers', () => {
  const counts = drawingOf(resized(3, 4, 200)).trees.map(({ attributes }) => attributes['data-count'] ?? 0);

  assert.equal(
    counts.reduce((sum, count) => sum + count),
    200,
  );
  assert.equal(counts.filter(Boolean).length, 12);
});

test('a lost worker shows what is true beside what the cluster believes', () => {
  const drawing = drawingOf(NODE_LOST);

  assert.match(wordsOf(drawing), /no power.*Unknown.*NoSchedule, NoExecute/);
  assert.ok(drawing.description.includes('worker-2: no power. Pods: 2.'));
});

test('the control plane is drawn as one machine until its machines differ', () => {
  const { machines } = HEALTHY.tables;
  const broken = withTables(HEALTHY, {
    machines: { ...machines, 'cp-2': { ...machines['cp-2'], power: false } },
  });

  assert.match(wordsOf(drawingOf(HEALTHY)), /drawn as one/);
  assert.match(wordsOf(drawingOf(broken)), /cp-2 \| no power.*load balancer/);
});

test('a step is a numbered arrow with its request', () => {
  const scheduler = {
    number: 4,
    address: 'cp-2/scheduler',
    request: 'bind to worker-3',
    result: 'chose worker-3',
    change: 9,
  };

  assert.match(wordsOf(drawingOf(HEALTHY, { tables: { steps: { scheduler } } })), /4 \| bind to worker-3/);
});

test('the load of the API server is drawn without the stages of a request', () => {
  const level = { place: 0, server: 'cp-1', seats: 3, used: 3, waiting: 5, rejected: 2, user: '' };
  const tables = { levels: { 'workload-low': level } };
  const words = wordsOf(drawingOf(HEALTHY, { focus: 'api-server/load', tables }));

  assert.match(words, /5 wait, 2 rejected/);
  assert.doesNotMatch(words, /Authentication/);
});

test('a pod without a node waits above the workers', () => {
  const pods = { 'shop/x': { ...POD, node: '', phase: 'Pending', ready: false, word: 'Pending' } };
  const { places } = drawingOf(withTables(HEALTHY, { pods }));

  assert.ok(places['pods/shop/x'].y < places['machines/worker-1'].y);
});

test('the machines are drawn before the first projection arrives', () => {
  const projection = { at: 0, number: 0, tables: { machines: HEALTHY.tables.machines } };

  assert.ok(drawingOf(projection).places['machines/worker-4']);
});

test('a scheduler that does not lead waits for the Lease', () => {
  const components = { 'cp-1/scheduler': HEALTHY.tables.components['cp-2/scheduler'] };

  assert.match(wordsOf(drawingOf(withTables(resized(1, 2), { components }))), /waits for the Lease/);
});

test('requests fail at a lost worker only while a rule leads there', () => {
  const stale = withTables(NODE_LOST, { proxies: HEALTHY.tables.proxies });

  assert.match(wordsOf(drawingOf(HEALTHY)), /no errors/);
  assert.match(wordsOf(drawingOf(stale)), /failed/);
  assert.doesNotMatch(wordsOf(drawingOf(NODE_LOST)), /failed|no errors/);
});

test('an error that names no pod is shown at a machine without power, or else by the chip', () => {
  const { metrics, machines } = HEALTHY.tables;
  const failing = withTables(HEALTHY, { metrics: { shop: { ...metrics.shop, success: 95 } } });
  const dark = withTables(failing, {
    machines: { ...machines, 'worker-2': { ...machines['worker-2'], power: false } },
  });

  assert.match(wordsOf(drawingOf(failing)), /recent errors/);
  assert.match(wordsOf(drawingOf(dark)), /failed/);
  assert.doesNotMatch(wordsOf(drawingOf(dark)), /errors/);
});

test('a named component has its name in a narrow row', () => {
  const viewer = { named: ['components/worker-1/kube-proxy'] };

  assert.doesNotMatch(wordsOf(drawingOf(HEALTHY, { height: 450 })), /kube-proxy/);
  assert.match(wordsOf(drawingOf(HEALTHY, { height: 450, viewer })), /kube-proxy/);
});

test('kube-proxy and its pod are one shape', () => {
  const pods = { 'kube-system/kube-proxy-x': { ...POD, node: 'worker-1' } };
  const { places } = drawingOf(withTables(HEALTHY, { pods }));

  assert.equal(places['pods/kube-system/kube-proxy-x'], places['components/worker-1/kube-proxy']);
});

test('two members of etcd are linked around a lost one', () => {
  const { machines } = HEALTHY.tables;
  const hasBypass = (name) =>
    drawingOf(
      withTables(HEALTHY, { machines: { ...machines, [name]: { ...machines[name], cable: false } } }),
    ).trees.some(({ key }) => key === 'raft-bypass/cp-3');

  assert.deepEqual(['cp-1', 'cp-2'].map(hasBypass), [false, true]);
});

const withScheduler = (fields) => {
  const { components } = HEALTHY.tables;
  const scheduler = { ...components['cp-1/scheduler'], running: false, word: 'stopped', ...fields };
  return withTables(resized(1, 2), { components: { ...components, 'cp-1/scheduler': scheduler } });
};

for (const [fields, expected] of [
  [{}, /crashed/],
  [{ word: '' }, /not installed/],
  [{ why: 'gone' }, /stopped: its file is gone/],
  [{ why: 'failed', error: 'unknown flag: --leader' }, /crash loop.*unknown flag: --leader/],
])
  test(`a static pod that does not run says ${expected.source}`, () =>
    assert.match(wordsOf(drawingOf(withScheduler(fields), { viewer: { showsSystem: true } })), expected));

for (const options of [{}, { focus: 'control-plane' }, { viewer: { showsSystem: true } }])
  test(`a pod on a control plane node is drawn with ${JSON.stringify(options)}`, () => {
    const projection = withTables(HEALTHY, { pods: { 'default/mine': { ...POD, node: 'cp-2' } } });

    assert.ok(drawingOf(projection, options).places['pods/default/mine']);
  });
