import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { computeLayout, fitLayout } from '../../static/js/sandbox/stage/layout.js';
import { route } from '../../static/js/sandbox/stage/routes.js';
import { matchesReference, scene } from '../../static/js/sandbox/stage/scene.js';
import { assignSlots } from '../../static/js/sandbox/stage/slots.js';
import { podState } from '../../static/js/sandbox/stage/states.js';
import { tag } from '../../static/js/sandbox/stage/tag.js';
import { elementsOf, HEALTHY, NODE_LOST, readJson, textsOf, withTables } from './support.js';

const [POD] = Object.values(HEALTHY.tables.pods);

function layoutOf({ tables }) {
  const machines = Object.entries(tables.machines).map(([name, { role, zone }]) => ({ name, role, zone }));
  return computeLayout(machines, 1120, 590);
}

function draw(projection) {
  const slots = assignSlots(Object.entries(projection.tables.pods), {});
  const options = { selected: null, lit: null, invitation: null, mayAct: true, mayBuild: false };
  return scene(projection, projection.at, layoutOf(projection), slots, options).trees;
}

describe('layout', () => {
  test('has the dimensions of the design in a window of 1440 by 900', () => {
    const { machines, zones, bus, rail, height, lanes } = layoutOf(HEALTHY);
    const { 'cp-1': controlPlane, 'worker-1': worker } = machines;

    assert.deepEqual(
      [controlPlane.x, controlPlane.y, controlPlane.width, controlPlane.height],
      [104, 32, 324, 146],
    );
    assert.deepEqual([worker.y, worker.width, worker.height].map(Math.round), [266, 235, 220]);
    assert.deepEqual([zones.a.y, Math.round(zones.a.width)], [244, 493]);
    assert.deepEqual([bus.y, rail.y, height], [214, 17, 590]);
    assert.deepEqual(lanes, [526, 543, 560]);
  });

  const isBefore = (one, other) => one.x + one.width <= other.x || one.y + one.height <= other.y;
  for (const width of [1120, 1600, 744, 390])
    for (const [controlPlanes, workers, zones] of [
      [1, 1, 1],
      [3, 4, 2],
      [5, 8, 3],
      [3, 7, 3],
    ])
      test(`${controlPlanes} + ${workers} machines fit into ${width} px without overlapping`, () => {
        const machines = [];
        for (let index = 0; index < controlPlanes; index += 1)
          machines.push({ name: `cp-${index}`, role: 'control-plane', zone: 'a' });
        for (let index = 0; index < workers; index += 1)
          machines.push({
            name: `worker-${index}`,
            role: 'worker',
            zone: 'abc'[Math.floor((index * zones) / workers)],
          });
        const geometry = computeLayout(machines, width, 590);
        const boxes = Object.values(geometry.machines);

        assert.equal(boxes.length, machines.length);
        for (const [index, box] of boxes.entries()) {
          assert.ok(box.x >= 0 && box.x + box.width <= width);
          for (const other of boxes.slice(index + 1)) assert.ok(isBefore(box, other) || isBefore(other, box));
        }
        for (const [key, box] of Object.entries(geometry.components)) {
          const machine = geometry.machines[key.split('/')[0]];
          assert.ok(machine.x <= box.x && box.x + box.width <= machine.x + machine.width + 0.01, key);
        }
      });

  test('a pod keeps its slot when its neighbours are deleted', () => {
    const pod = (name, bound) => [name, { node: 'worker-1', bound }];
    const before = assignSlots([pod('a', 1), pod('b', 2), pod('c', 3)], {});

    assert.deepEqual(assignSlots([pod('c', 3), pod('d', 4)], before), {
      c: { node: 'worker-1', slot: 2 },
      d: { node: 'worker-1', slot: 0 },
    });
  });

  test('requests follow the bus, and Raft messages the rail', () => {
    const geometry = layoutOf(HEALTHY);
    const heights = (...message) =>
      route(geometry, ...message)
        .slice(1, 3)
        .map(([, y]) => y);
    const [bus, rail] = [geometry.bus.y + 4, geometry.rail.y];

    assert.deepEqual(heights('request', 'worker-3/kubelet', 'cp-2/api-server'), [bus, bus]);
    assert.deepEqual(heights('raft', 'cp-2/etcd', 'cp-1/etcd'), [rail, rail]);
    assert.equal(route(geometry, 'request', 'moon/a', 'moon/b'), null);
  });
});

describe('scene', () => {
  test('is deterministic', () => {
    assert.deepEqual(draw(NODE_LOST), draw(NODE_LOST));
  });

  test('draws every machine, component and pod once, as a labelled button', () => {
    const { machines, components, pods } = HEALTHY.tables;
    const things = elementsOf(draw(HEALTHY))
      .map((tree) => tree.attributes)
      .filter((each) => each['data-see']);
    const expected = [
      ...Object.keys(machines)
        .filter((name) => machines[name].role !== 'outside')
        .map((name) => `machines/${name}`),
      ...Object.keys(components).map((key) => `components/${key}`),
      ...Object.keys(pods).map((key) => `pods/${key}`),
    ];

    assert.deepEqual(things.map((each) => each['data-see']).sort(), expected.sort());
    assert.ok(things.every((each) => each['aria-label'] && each.role === 'button'));
  });

  test('shows the real and the believed state of a lost machine', () => {
    const text = draw(NODE_LOST)
      .filter((tree) => tree?.key?.endsWith('worker-2'))
      .flatMap(textsOf)
      .join(' ');

    assert.match(text, /no power/);
    assert.match(text, /cluster believes Ready=Unknown/);
    assert.match(text, /last heartbeat at 51\.3 s/);
    assert.match(text, /unreachable: NoSchedule, NoExecute/);
  });

  test('counts the pods for which a worker has no slot', () => {
    const pods = Object.fromEntries(
      Array.from({ length: 23 }, (_, index) => [`shop/x-${index}`, { ...POD, node: 'worker-1' }]),
    );
    const elements = elementsOf(draw(withTables(HEALTHY, { pods })));
    const withKey = (prefix) => elements.filter(({ key }) => key?.startsWith(prefix));

    assert.deepEqual(withKey('more/').flatMap(textsOf), [`+${23 - withKey('pods/').length}`]);
  });

  test('puts a pod without a node into the tray', () => {
    const pods = { 'shop/x': { ...POD, node: '', phase: 'Pending', ready: false, word: 'Pending' } };
    const trayOf = (projection) => elementsOf(draw(projection)).find(({ key }) => key === 'tray');

    assert.equal(trayOf(withTables(HEALTHY, { pods })).attributes['data-tray'], 1);
    assert.equal(trayOf(HEALTHY), undefined);
  });

  for (const [pattern, reference, matches] of [
    ['components/worker-2/kubelet', 'components/worker-2/kubelet', true],
    ['components/*/etcd', 'components/cp-3/etcd', true],
    ['components/*/etcd', 'components/cp-3/scheduler', false],
    ['pods/shop/web-*', 'pods/shop/web-6d4f-x', true],
    ['nodes/worker-2', 'machines/worker-2', true],
  ])
    test(`${pattern} ${matches ? 'matches' : 'does not match'} ${reference}`, () => {
      assert.equal(matchesReference(pattern, reference), matches);
    });
});

describe('pod state', () => {
  // test_pod_states.py checks the printed drawings against the same cases.
  for (const { fields, state } of readJson('./pod_states.json'))
    test(`${JSON.stringify(fields)} is ${state}`, () => {
      for (const projection of [HEALTHY, NODE_LOST])
        assert.equal(podState(projection, projection.at, { ...POD, ...fields }).state, state);
    });

  test('a terminating pod counts down its own grace period', () => {
    const { word, left } = podState(HEALTHY, 40e6, { ...POD, deleting: 30e6, grace: 100e6 });

    assert.deepEqual([word, left], ['ends in 90 s', 0.9]);
  });
});

test('a comparison reduces a cluster of up to eight workers until it fits', () => {
  for (let count = 1; count <= 8; count += 1) {
    const machines = [
      ...[1, 2, 3].map((number) => ({ name: `cp-${number}`, role: 'control-plane', zone: 'a' })),
      ...Array.from({ length: count }, (_, at) => ({
        name: `worker-${at}`,
        role: 'worker',
        zone: 'ab'[at % 2],
      })),
    ];
    const { height, scale } = fitLayout(machines, 700, 360);
    assert.ok(height * scale <= 360, `${count} workers`);
  }
});

test('a shape whose text is shortened keeps the whole text in its name', () => {
  const label = 'etcd: MsgApp, no entry, after 174';
  const shape = tag('g', { role: 'button', 'aria-label': label }, 'MsgApp, no entry, af…');

  assert.equal(shape.attributes['aria-label'], `MsgApp, no entry, af…, ${label}`);
});
