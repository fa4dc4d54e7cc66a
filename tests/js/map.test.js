import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { draw } from '../../static/js/sandbox/scenes/cluster/index.js';
import { bottomOf, centreOf, inset, overlaps, rightOf } from '../../static/js/sandbox/scenes/kit/boxes.js';
import { elementsOf, HEALTHY, NODE_LOST, withTables } from './support.js';

const [POD] = Object.values(HEALTHY.tables.pods);
/** The picture in a lesson and in a sandbox at 1366x650, 1920x1080 and 390x844, and below a task. */
const SIZES = ['896x504', '1366x504', '1320x934', '1920x934', '390x380', '390x690', '590x300'];

const drawingOf = (projection, options = {}) =>
  draw({
    projection,
    tables: null,
    focus: '',
    now: projection.at,
    width: 896,
    height: 504,
    viewer: {},
    ...options,
  });
const wordsOf = ({ texts }) => texts.map(({ text }) => text).join(' | ');
const hasClass = (tree, name) => tree.attributes.class?.split(' ').includes(name);
const shapesOf = (drawing, name) => elementsOf(drawing.trees).filter((tree) => hasClass(tree, name));
const referencesOf = (shapes) => shapes.map(({ attributes }) => attributes['data-see']);
const withRow = (projection, table, key, fields) =>
  withTables(projection, {
    [table]: { ...projection.tables[table], [key]: { ...projection.tables[table]?.[key], ...fields } },
  });
const containersOf = (key, row) => ({ ...row, pod: key, running: 1, has_run: true });

/** The recorded shop with other numbers of machines and pods. */
function resize(controlPlanes, workers, count) {
  const { machines, nodes } = HEALTHY.tables;
  const repeat = (length, build) =>
    Object.fromEntries(Array.from({ length }, (_, index) => build(index + 1)));
  const pods = repeat(count, (number) => [
    `shop/app${number % 3}-x${number}`,
    { ...POD, app: `app${number % 3}`, hue: 1 + (number % 3), node: `worker-${(number % workers) + 1}` },
  ]);
  return withTables(HEALTHY, {
    machines: {
      ...repeat(controlPlanes, (number) => [`cp-${number}`, machines['cp-1']]),
      ...repeat(workers, (number) => [`worker-${number}`, machines['worker-1']]),
    },
    nodes: repeat(workers, (number) => [`worker-${number}`, nodes['worker-1']]),
    pods,
    containers: Object.fromEntries(
      Object.entries(pods).map(([key, row]) => [`${row.node}/${key}`, containersOf(key, row)]),
    ),
  });
}

/** The same cluster with a dead worker, a taint, a timer, errors and a waiting pod. */
function breakWorker(projection) {
  const { at } = projection;
  const owner = 'cp-1/controller-manager';
  const changes = [
    ['machines', 'worker-1', { power: false }],
    ['nodes', 'worker-1', { ready: 'Unknown', taints: ['node.kubernetes.io/unreachable:NoExecute'] }],
    ['pods', 'shop/late', { ...POD, node: '', phase: 'Pending', ready: false, word: 'Pending' }],
    ['components', owner, { leads: true }],
    [
      'timers',
      `${owner} silence of worker-1`,
      { owner, about: 'nodes/worker-1', armed: at - 2e7, due: at + 3e7 },
    ],
    ['visitors', '999', { start: at, end: at, served: 0, failed: 7 }],
  ];
  return changes.reduce((result, change) => withRow(result, ...change), projection);
}

/** The boxes of the pods, components and controls, from the rings around them. */
const listSolidShapes = (drawing) =>
  ['slip', 'runs', 'disc', 'switch', 'stepper']
    .flatMap((name) => shapesOf(drawing, name))
    .filter(({ children }) => hasClass(children[0] ?? { attributes: {} }, 'ring'))
    .map(({ key, attributes: { at }, children: [{ attributes: ring }] }) => {
      const [x, y, width, height] = [...at, ring.width - 8, ring.height - 8].map((px) => px * drawing.scale);
      return { text: key, x, y, width, height };
    });

function assertTidy(drawing, size, where) {
  const shapes = listSolidShapes(drawing);
  const isInside = (inner, outer) =>
    overlaps(outer, inner) && rightOf(inner) <= rightOf(outer) + 1 && inner.x >= outer.x - 1;
  // The name or the count of a pod is on it.
  const pods = shapes.filter(({ text }) => /^(pods|slip|unlisted)\//.test(text));
  const boxes = [...shapes, ...drawing.texts.filter((text) => !pods.some((pod) => isInside(text, pod)))];
  assert.ok(drawing.height <= size.height, where);
  for (const [index, one] of boxes.entries()) {
    const isInView = one.x >= 0 && one.y >= 0 && rightOf(one) <= size.width && bottomOf(one) <= size.height;
    assert.ok(isInView && !one.text.endsWith('…'), `${one.text} is cut off ${where}`);
    for (const other of boxes.slice(index + 1))
      assert.ok(!overlaps(inset(one, 1), other), `${one.text} overlaps ${other.text} ${where}`);
  }
  for (const { text, height } of drawing.texts) assert.ok(height >= 11, `${text} is too small ${where}`);
}

describe('geometry', () => {
  for (const sizeName of SIZES)
    test(`nothing overlaps or is cut off at ${sizeName}`, () => {
      const [width, height] = sizeName.split('x').map(Number);
      for (let workers = 1; workers <= 8; workers += 1)
        for (const [controlPlanes, pods, focus] of [
          [1, 0, ''],
          [3, 7, ''],
          [3, 40, 'control-plane'],
          [5, 150, ''],
          [5, 150, 'control-plane'],
        ]) {
          const healthy = resize(controlPlanes, workers, pods);
          for (const [projection, viewer] of [
            [healthy, { mayScale: true }],
            [breakWorker(healthy), { cast: [] }],
          ]) {
            const drawing = drawingOf(projection, {
              width,
              height,
              focus,
              viewer: { mayAct: true, ...viewer },
            });
            const where = `with ${controlPlanes} + ${workers} machines and ${pods} pods (${focus})`;
            assertTidy(drawing, { width, height }, where);
            for (const table of ['machines', 'pods'])
              for (const key of Object.keys(projection.tables[table]))
                assert.ok(drawing.places[`${table}/${key}`], `${key} is missing ${where}`);
          }
        }
    });

  test('a fault, a timer or a cast moves nothing', () => {
    const healthy = resize(3, 4, 7);
    const { places } = drawingOf(healthy);
    const broken = drawingOf(breakWorker(healthy), { viewer: { cast: ['components/*/kubelet'] } });

    for (const reference of Object.keys(places).filter((name) =>
      /^(machines\/w|nodes|components|visitors)/.test(name),
    ))
      assert.deepEqual(broken.places[reference], places[reference], reference);
  });

  test('each worker is below its column, also on a phone', () => {
    for (const width of [390, 896]) {
      const { places } = drawingOf(HEALTHY, { width });
      const [column, machine] = ['nodes', 'machines'].map((table) => places[`${table}/worker-3`]);

      assert.equal(centreOf(column)[0], centreOf(machine)[0]);
      assert.ok(bottomOf(column) < machine.y);
    }
  });

  test('the machines are drawn before the first projection arrives', () => {
    assert.ok(
      drawingOf({ at: 0, number: 0, tables: { machines: HEALTHY.tables.machines } }).places[
        'machines/worker-4'
      ],
    );
  });
});

describe('the record and the machines', () => {
  const shop = resize(3, 4, 7);
  const key = 'shop/app1-x1';

  test('the column of a dark worker still says Ready', () => {
    const drawing = drawingOf(withRow(shop, 'machines', 'worker-2', { power: false }), {
      viewer: { cast: [] },
    });

    assert.match(wordsOf(drawing), /worker-2: Ready.*no power/);
    assert.ok(drawing.description.includes('The cluster believes node worker-2 is Ready.'));
    assert.ok(drawing.description.includes(`${key} on worker-2 stopped with its machine.`));
  });

  test('a pod that is bound but not started is only a slip', () => {
    const drawing = drawingOf(withTables(shop, { containers: {} }));

    assert.deepEqual([shapesOf(drawing, 'slip').length, shapesOf(drawing, 'runs').length], [7, 0]);
  });

  test('a pod that was deleted by force still runs', () => {
    const drawing = drawingOf(withTables(shop, { pods: {} }));

    assert.deepEqual([shapesOf(drawing, 'slip').length, shapesOf(drawing, 'is-unlisted').length], [0, 7]);
  });

  test('an earlier pod of the same name is not taken for the stored one', () => {
    const earlier = { ...shop.tables.containers[`worker-2/${key}`], born: 1 };
    const drawing = drawingOf(withRow(shop, 'containers', `worker-2/${key}/1`, earlier));

    assert.equal(new Set(shapesOf(drawing, 'runs').map((shape) => shape.key)).size, 8);
    assert.equal(shapesOf(drawing, 'is-unlisted').length, 1);
  });

  test('a slip keeps its key from the tray to its column, so that it glides', () => {
    const [waiting, bound] = ['', 'worker-2'].map((node) =>
      shapesOf(drawingOf(withRow(shop, 'pods', key, { node })), 'slip').find(
        (slip) => slip.attributes['data-see'] === `pods/${key}`,
      ),
    );

    assert.equal(waiting.key, bound.key);
    assert.ok(waiting.attributes.at[0] < bound.attributes.at[0]);
  });

  test('among counted groups, a pod that differs from its record stays visible', () => {
    const crowded = withRow(resize(3, 2, 150), 'containers', `worker-2/${key}`, { running: 0 });
    const hexagons = shapesOf(drawingOf(crowded), 'runs');

    assert.equal(
      hexagons.reduce((sum, { attributes }) => sum + (attributes['data-count'] ?? 1), 0),
      150,
    );
    assert.deepEqual(referencesOf(hexagons.filter((shape) => hasClass(shape, 'is-exited'))), [`pods/${key}`]);
  });

  test('a moment of an older release has its pods on the machines', () => {
    assert.equal(shapesOf(drawingOf(NODE_LOST), 'is-dead').length, 2);
  });

  test('an incident draws all machines alike, and never as healthy', () => {
    const drawing = drawingOf(withRow(shop, 'metrics', 'shop', { hides: true }), {
      viewer: { mayAct: true },
    });

    assert.equal(shapesOf(drawing, 'machine').filter((shape) => hasClass(shape, 'is-unknown')).length, 4);
    assert.deepEqual(
      ['runs', 'is-runs', 'switch'].flatMap((name) => shapesOf(drawing, name)),
      [],
    );
  });

  test('kube-proxy and its pod are one shape', () => {
    const pods = { 'kube-system/kube-proxy-x': { ...POD, node: 'worker-1' } };

    assert.deepEqual(shapesOf(drawingOf(withTables(HEALTHY, { pods })), 'runs'), []);
  });

  for (const options of [{}, { focus: 'control-plane' }, { viewer: { showsSystem: true } }])
    test(`a pod on a control plane node is drawn with ${JSON.stringify(options)}`, () => {
      const drawing = drawingOf(
        withTables(HEALTHY, { pods: { 'default/mine': { ...POD, node: 'cp-2' } } }),
        options,
      );

      for (const name of ['slip', 'runs'])
        assert.ok(referencesOf(shapesOf(drawing, name)).includes('pods/default/mine'));
    });
});

describe('the control plane', () => {
  test('is one card until its machines differ', () => {
    assert.doesNotMatch(wordsOf(drawingOf(HEALTHY)), /copies of etcd/);
    assert.match(
      wordsOf(drawingOf(withRow(HEALTHY, 'machines', 'cp-2', { power: false }))),
      /copies of etcd/,
    );
  });

  test('beside the copies, a dark worker says what the cluster believes', () => {
    const drawing = drawingOf(withRow(HEALTHY, 'machines', 'worker-2', { power: false }), {
      focus: 'control-plane',
    });

    assert.match(wordsOf(drawing), /believed Ready/);
  });

  test('a member that is behind has its old copy', () => {
    const pods = { 'shop/old': { app: 'web', hue: 1, node: 'worker-1', is_deleting: false } };
    const drawing = drawingOf(withRow(HEALTHY, 'copies', 'cp-3/etcd', { pods }), { focus: 'control-plane' });

    assert.equal(shapesOf(drawing, 'slip').length, 7 + 7 + 1);
    assert.ok(drawing.description.includes('cp-3: old copy.'));
  });

  test('a timer is a ring with its subject, unless the learner is asked who acts next', () => {
    const broken = withRow(breakWorker(resize(1, 2, 2)), 'nodes', 'worker-1', { ready: 'True', renewed: 0 });

    assert.match(wordsOf(drawingOf(broken)), /waits 30 s more for worker-1/);
    assert.deepEqual(shapesOf(drawingOf(broken, { viewer: { isAsked: true } }), 'timer'), []);
  });

  test('the steps after a command are numbered, so that they can be read without motion', () => {
    const steps = {
      kubectl: { number: 1, address: 'workstation/kubectl', request: 'create Pod', result: '', change: 8 },
      scheduler: {
        number: 2,
        address: 'cp-1/scheduler',
        request: 'bind',
        result: 'chose worker-2',
        change: 9,
      },
    };

    assert.match(
      wordsOf(drawingOf(resize(1, 2, 2), { tables: { steps } })),
      /2 \| scheduler \| chose worker-2.*kubectl \| 1/,
    );
  });

  for (const [fields, expected] of [
    [{}, /crashed/],
    [{ word: '' }, /not installed/],
    [{ why: 'gone' }, /its file is gone/],
    [{ why: 'failed', error: 'unknown flag: --leader' }, /crash loop.*unknown flag: --leader/],
  ])
    test(`a component that does not run says ${expected.source}`, () => {
      const stopped = { running: false, leads: false, word: 'stopped', ...fields };

      assert.match(
        wordsOf(drawingOf(withRow(resize(1, 2, 2), 'components', 'cp-1/scheduler', stopped))),
        expected,
      );
    });
});

describe('visitors', () => {
  test('the figure agrees with the dots', () => {
    const drawing = drawingOf(breakWorker(resize(3, 4, 7)));

    assert.match(wordsOf(drawing), /7 of the last 20 got an error/);
    assert.deepEqual(
      ['visit', 'tone-fail'].map(
        (name) => shapesOf(drawing, 'visit').filter((dot) => hasClass(dot, name)).length,
      ),
      [20, 7],
    );
  });

  test('once the rules are repaired, earlier errors no longer count', () => {
    const broken = breakWorker(resize(3, 4, 7));
    const drawing = drawingOf(
      withRow(broken, 'turning_points', '900', { event: 'errors_over', at: broken.at }),
    );

    assert.match(wordsOf(drawing), /Visitors reach living pods again/);
    assert.ok(!shapesOf(drawing, 'visit').some((dot) => hasClass(dot, 'tone-fail')));
  });

  test('a request that fails as it enters has a cross there, and shows the load balancer', () => {
    const failing = withRow(breakWorker(resize(3, 4, 7)), 'traffic', 'users>web', {
      failed_on: ['worker-3'],
    });
    const drawing = drawingOf(failing);

    assert.match(wordsOf(drawing), /load balancer/);
    assert.ok(shapesOf(drawing, 'marker').some(({ key }) => key === 'failed/worker-3'));
  });
});

describe('cast and controls', () => {
  test('only the cast is lit, and each kind of component is named once', () => {
    const drawing = drawingOf(HEALTHY, { viewer: { cast: ['components/worker-2/kubelet'] } });
    const lit = shapesOf(drawing, 'disc').filter((disc) => !hasClass(disc, 'pale'));

    assert.deepEqual(
      referencesOf(lit).map((reference) => reference.split('/')[2]),
      ['etcd', 'kubelet'],
    );
    assert.equal(wordsOf(drawing).match(/kubelet/g).length, 1);
    assert.ok(drawing.texts.length <= 25);
  });

  test('no switch can be hit by mistake while the learner picks an answer', () => {
    const viewer = { mayAct: true, picks: { among: ['machines/worker-*'] } };

    assert.deepEqual(shapesOf(drawingOf(HEALTHY, { viewer }), 'switch'), []);
  });

  test('a new sandbox has at most 35 texts', () => {
    assert.ok(
      drawingOf(HEALTHY, { width: 1366, viewer: { mayAct: true, mayScale: true } }).texts.length <= 35,
    );
  });

  for (const offer of [
    'power:off:worker-2',
    'scale:shop/web:5',
    'program:off:scheduler',
    'program:off:kubelet:worker-1',
  ])
    test(`the control for ${offer} pulses`, () => {
      const drawing = drawingOf(HEALTHY, { viewer: { mayAct: true, offer, cast: ['workloads/shop/web'] } });

      assert.deepEqual(
        shapesOf(drawing, 'offered').map(({ attributes }) => attributes['data-act']),
        [offer],
      );
    });
});

test('the load of the API server is drawn without the stages of a request', () => {
  const level = { place: 0, server: 'cp-1', seats: 3, used: 3, waiting: 5, rejected: 2, user: '' };
  const tables = { levels: { 'workload-low': level } };
  const words = wordsOf(drawingOf(HEALTHY, { focus: 'api-server/load', tables }));

  assert.match(words, /5 wait, 2 rejected/);
  assert.doesNotMatch(words, /Authentication/);
});
