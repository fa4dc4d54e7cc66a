import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { listTaints, describeStatus, podState } from '../../static/js/sandbox/projection/states.js';
import { overlaps } from '../../static/js/sandbox/scenes/kit/boxes.js';
import { routeBetween } from '../../static/js/sandbox/scenes/kit/routes.js';
import { findFreeRoom, findPointer, findSubject } from '../../static/js/sandbox/stage/free_room.js';
import { listSubjects } from '../../static/js/sandbox/state/turning_points.js';
import { matchesReference } from '../../static/js/shared/references.js';
import { tag } from '../../static/js/shared/tag.js';
import { HEALTHY, NODE_LOST, readJson, withTables } from './support.js';

const [POD] = Object.values(HEALTHY.tables.pods);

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

test('a message takes the route of its own machines before one for all machines', () => {
  const routes = { '*/etcd>*/etcd': 'any', 'cp-1/etcd>cp-2/etcd': 'own' };

  assert.equal(routeBetween(routes, 'cp-1/etcd', 'cp-2/etcd'), 'own');
  assert.equal(routeBetween(routes, 'cp-1/etcd', 'cp-3/etcd'), 'any');
  assert.equal(routeBetween(routes, 'cp-1/etcd', 'cp-1/scheduler'), undefined);
});

describe('a caption', () => {
  const room = { width: 800, height: 400 };
  const subject = { x: 600, y: 20, width: 180, height: 360 };
  const size = { width: 200, height: 60 };

  test('stands next to its subject and covers nothing', () => {
    const occupied = [subject, { x: 300, y: 0, width: 300, height: 250 }];
    const place = findFreeRoom(occupied, subject, [size], room);

    assert.ok(!occupied.some((each) => overlaps(each, place)));
    assert.ok(subject.x - place.x - place.width < 24);
  });

  test('points with a tip from nearby, and otherwise with a short line that crosses no text', () => {
    const thing = { x: 100, y: 100, width: 100, height: 100 };
    const point = (x, y, texts = []) => findPointer({ x, y, ...size }, thing, { texts });

    assert.deepEqual(point(60, 210), { tip: { x: 90, y: 0 } });
    assert.deepEqual(point(210, 120), { tip: { x: 0, y: 30 } });
    assert.equal(point(60, 260).leader.length, 90);
    assert.equal(point(60, 400), null);
    assert.equal(point(60, 260, [{ x: 120, y: 230, width: 80, height: 12 }]), null);
  });

  test('about the new pods points at one of them', () => {
    const projection = withTables(HEALTHY, {
      turning_points: { 50: { event: 'command', at: 1 }, 9000: { event: 'command', at: 2 } },
      pods: { 'shop/new': { ...POD, born: 60 }, 'shop/old': { ...POD, born: 40 } },
    });
    const places = { 'pods/shop/new': 'new', 'pods/shop/old': 'old' };

    assert.equal(findSubject({ places }, listSubjects(projection, { names: ['{new}'], at: 2 })), 'new');
  });

  test('gets no place in a full picture', () => {
    assert.equal(
      findFreeRoom([subject, { x: 100, y: 0, width: 500, height: 400 }], subject, [size], room),
      null,
    );
  });
});

test('a member of etcd shows its term from the second election on', () => {
  assert.equal(describeStatus({ word: 'leader', term: 1 }), 'leader');
  assert.equal(describeStatus({ word: 'leader', term: 2 }), 'leader, term 2');
  assert.equal(describeStatus({ word: 'stopped', term: 2 }), 'stopped');
});

describe('pod state', () => {
  // test_pod_states.py checks the printed drawings against the same cases.
  for (const { fields, state } of readJson('./pod_states.json'))
    test(`${JSON.stringify(fields)} is ${state}`, () => {
      for (const projection of [HEALTHY, NODE_LOST])
        assert.equal(podState(projection, projection.at, { ...POD, ...fields }).state, state);
    });

  test('a terminating pod counts down its own grace period', () => {
    const { label, left } = podState(HEALTHY, 40e6, { ...POD, deleting: 30e6, grace: 100e6 });

    assert.deepEqual([label, left], ['ends in 90 s', 0.9]);
  });
});

test('a shape whose text is shortened keeps the whole text in its name', () => {
  const label = 'etcd: MsgApp, no entry, after 174';
  const shape = tag('g', { role: 'button', 'aria-label': label }, 'MsgApp, no entry, af…');

  assert.equal(shape.attributes['aria-label'], `MsgApp, no entry, af…, ${label}`);
});

test('a taint may have the name of a JavaScript property', () => {
  const node = { ...HEALTHY.tables.nodes['worker-1'], taints: ['constructor:NoSchedule'] };

  assert.equal(listTaints(node)[0][0], 'constructor: NoSchedule');
});
