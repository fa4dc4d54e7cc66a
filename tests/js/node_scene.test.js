/** The layout of the Node scene. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { draw } from '../../static/js/sandbox/scenes/node/index.js';
import { listProbeResults } from '../../static/js/sandbox/scenes/node/probes.js';
import { overlaps } from '../../static/js/sandbox/scenes/kit/boxes.js';
import { assertFits, HEALTHY, NODE_LOST } from './support.js';

const [KEY, POD] = Object.entries(HEALTHY.tables.pods).find(([, row]) => row.node === 'worker-2');
const CONTAINER = {
  image: 'shop/web:1.0',
  role: 'main',
  place: 0,
  state: 'running',
  ready: true,
  restarts: 1,
  reason: '',
  code: null,
  message: '',
  memory: { request: 128, limit: 256 },
  cpu: { request: 100, limit: 200 },
  runs: [
    { attempt: 0, start: 1e6, end: 20e6, code: 137, cause: 'memory' },
    { attempt: 1, start: 30e6, end: null, code: null, cause: '' },
  ],
  pulls: [5e6, 15e6],
  failed_pulls: 2,
  retry: null,
  probes: ['startup', 'readiness', 'liveness'].map((kind) => ({
    kind,
    period: 5e6,
    threshold: 3,
    changes: [[1, 35e6, true]],
  })),
};
const TOPICS = ['cpu', 'memory', 'probes', 'pull', 'restarts', 'settings', 'shutdown', 'start', 'status'];

const tablesFor = (topic) => ({
  subject: { node: { machine: POD.node, pod: KEY, container: 'web', topic, silence: 50e6 } },
  pod: {
    [KEY]: {
      status: 'Running',
      ready: 1,
      total: 1,
      restarts: 1,
      ip: POD.ip,
      accepted: true,
      mounted: true,
      sandbox: true,
      volumes: [],
    },
  },
  containers: { web: CONTAINER, logs: { ...CONTAINER, role: 'sidecar', place: 1 } },
  usage: {
    machine: { total: 8192, system: 600, pod: 90, others: 8 },
    container: { memory: 90, cpu: 98, throttled: 70, needs: 60e3 },
  },
  samples: { 1: { at: 19e6, memory: 256 } },
  settings: {
    0: {
      place: 0,
      via: 'variable',
      name: 'A',
      kind: 'ConfigMap',
      source: 'web',
      key: 'a',
      has: 'old',
      stored: 'new',
      stale: true,
      due: null,
    },
  },
  shutdown:
    topic === 'shutdown'
      ? {
          pod: {
            marked: 34e6,
            begun: 34e6,
            signalled: 39e6,
            exited: null,
            grace: 30e6,
            hook: true,
            routed: 0,
            unrouted: 35e6,
            failed: [34.5e6],
            failures: 1,
          },
        }
      : {},
});

const drawn = (given) =>
  draw({
    projection: HEALTHY,
    tables: null,
    focus: '',
    now: 40e6,
    width: 960,
    height: 690,
    viewer: {},
    ...given,
  });
const wordsOf = (drawing) => drawing.texts.map(({ text }) => text);

test('no text is cut, outside or overlapped, whatever the topic and the width', () => {
  for (const topic of TOPICS)
    for (const width of [340, 390, 719, 720, 960, 1600]) {
      const { texts } = drawn({ tables: tablesFor(topic), width });
      texts.forEach((one, index) => {
        const where = `${topic} at ${width}: ${one.text}`;
        assert.ok(!one.text.endsWith('…') && one.x >= 0 && one.x + one.width <= width, where);
        assert.equal(texts.slice(index + 1).find((other) => overlaps(one, other))?.text, undefined, where);
      });
    }
});

test('it fits the stage of a laptop', () => {
  for (const topic of TOPICS)
    assertFits(draw, { projection: HEALTHY, tables: tablesFor(topic), focus: '', now: 40e6, viewer: {} });
});

test('before its rows arrive, it shows the machine of the focused pod', () => {
  const { places } = drawn({ focus: `pods/${KEY}` });
  assert.ok(places['components/worker-2/kubelet'] && places[`pods/${KEY}`]);
});

test('on a machine without power, nothing is said to run or to be probed', () => {
  const words = wordsOf(drawn({ projection: NODE_LOST, tables: tablesFor('probes'), now: 112e6 }));
  assert.ok(words.includes('no reports'));
  assert.ok(!words.includes('running') && !words.includes('probes'));
});

test('some seconds after its exit, a container is no longer said to be stopping', () => {
  const tables = tablesFor('shutdown');
  tables.shutdown.pod.exited = 41e6;
  const words = wordsOf(drawn({ tables, now: 46e6 }));
  assert.ok(words.includes('kept running') && words.includes('has stopped the container'));
  assert.equal(words.filter((word) => word === 'SIGTERM').length, 1);
});

test('a termination has the step preStop only if the container has that hook', () => {
  const tables = tablesFor('shutdown');
  assert.ok(wordsOf(drawn({ tables })).includes('preStop'));
  tables.shutdown.pod.hook = false;
  assert.ok(!wordsOf(drawn({ tables })).includes('preStop'));
});

test('a result of a probe repeats until the next one, or until its container ends', () => {
  const runs = [{ attempt: 0, end: 45 }];
  const probe = {
    kind: 'liveness',
    period: 10,
    changes: [
      [0, 10, true],
      [0, 30, false],
    ],
  };
  const passed = (each) => listProbeResults(each, runs, 0, 100).map((result) => result.passed);
  assert.deepEqual(passed(probe), [true, true, false, false]);
  assert.deepEqual(passed({ ...probe, kind: 'startup', changes: [[0, 10, true]] }), [true]);
});
