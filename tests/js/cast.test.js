import assert from 'node:assert/strict';
import { test } from 'node:test';

import { deriveCast, findControl } from '../../static/js/lesson/cast.js';

test('the cast is what a step does, what has happened, and what its text mentions', () => {
  const cast = deriveCast({
    command: 'fault kill_process machine=worker-1 process=kubelet',
    named: ['nodes/worker-2'],
    linked: ['components/*/etcd'],
    text: 'The web pods stay.',
    workloads: ['shop/web', 'shop/db'],
  });

  assert.deepEqual(cast, [
    'components/worker-1/kubelet',
    'machines/worker-1',
    'machines/worker-2',
    'components/*/etcd',
    'workloads/shop/web',
  ]);
});

test('the cast has at most five things, and those of one kind count once', () => {
  const named = ['pods/shop/a', 'pods/shop/b'];
  const cast = deriveCast({ named, text: 'worker-1, worker-2, worker-3, worker-4 and worker-5' });

  assert.deepEqual(cast, [...named, ...[1, 2, 3, 4].map((number) => `machines/worker-${number}`)]);
});

test('an author can set the cast', () => {
  assert.deepEqual(deriveCast({ authored: ['kubectl'], text: 'worker-1' }), ['kubectl']);
});

for (const [line, action] of [
  ['fault power_off machine=worker-2', 'power:off:worker-2'],
  ['heal switch_off process=scheduler', 'program:on:scheduler'],
  ['kubectl scale deployment web --replicas=5 -n shop', 'scale:shop/web:5'],
  ['kubectl scale deployment web --replicas=5 -n shop && kubectl get pods', ''],
  ['fault isolate machine=worker-2', ''],
])
  test(`the control for ${line} is "${action}"`, () => assert.equal(findControl(line), action));
