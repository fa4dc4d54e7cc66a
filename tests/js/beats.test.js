import assert from 'node:assert/strict';
import { test } from 'node:test';

import { findNextBeats, holdBack, listBeats } from '../../static/js/sandbox/stage/beats.js';
import { HEALTHY, withTables } from './support.js';

const [POD] = Object.values(HEALTHY.tables.pods);
const BEFORE = withTables(HEALTHY, { containers: {} });
const NEW_POD = {
  ...POD,
  node: 'worker-3',
  created_by: 'cp-1/controller-manager',
  bound_by: 'cp-2/scheduler',
};
const AFTER = withTables(HEALTHY, {
  pods: { ...HEALTHY.tables.pods, 'shop/new': NEW_POD },
  containers: { 'worker-3/shop/new': { node: 'worker-3', pod: 'shop/new', running: 1 } },
});

test('a new pod is in the tray, then in its column, and only then on its machine', () => {
  const story = [];
  for (let waiting = listBeats(BEFORE, AFTER); waiting.length;) {
    const told = findNextBeats(waiting);
    waiting = waiting.filter((beat) => !told.includes(beat));
    const { pods, containers } = holdBack(AFTER, waiting).tables;
    story.push([told[0].actor, pods['shop/new'].node, Object.keys(containers).length]);
  }

  assert.deepEqual(story, [
    ['cp-1/controller-manager', '', 0],
    ['cp-2/scheduler', 'worker-3', 0],
    ['worker-3/kubelet', 'worker-3', 1],
  ]);
});

test('the record does not change before the first dot has arrived', () => {
  const nodes = {
    ...AFTER.tables.nodes,
    'worker-1': { ...AFTER.tables.nodes['worker-1'], ready: 'Unknown' },
  };
  const after = withTables(AFTER, { nodes });

  assert.deepEqual(holdBack(after, listBeats(BEFORE, after)).tables, BEFORE.tables);
});

test('further new pods do not keep the first one in the tray', () => {
  const [, ...rest] = listBeats(BEFORE, AFTER);
  const [told] = findNextBeats([...rest, { kind: 'created', key: 'shop/later' }]);

  assert.equal(told.kind, 'bound');
});
