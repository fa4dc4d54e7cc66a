import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { describeInstant, formatInstant, setClock } from '../../static/js/sandbox/projection/instants.js';
import { applyFrame, readProjection, rowsOf } from '../../static/js/sandbox/projection/projection.js';
import { chooseInterval } from '../../static/js/sandbox/state/pacing.js';
import { Playback } from '../../static/js/sandbox/state/playback.js';
import {
  AHEAD_MAX,
  countsWholeSeconds,
  instantAt,
  startPlayhead,
  updatePlayhead,
} from '../../static/js/sandbox/state/playhead.js';
import { Terminal } from '../../static/js/sandbox/state/terminal.js';
import { findCurrentTurningPoint } from '../../static/js/sandbox/state/turning_points.js';

describe('projection', () => {
  test('a frame merges fields and removes rows without changing the old projection', () => {
    const pods = () => ({ 'shop/a': { node: '', ready: false }, 'shop/b': {} });
    const before = { tables: { pods: pods() }, at: 1, number: 1 };
    const rows = [
      ['pods', 'shop/a', { node: 'worker-1' }],
      ['pods', 'shop/b', null],
      ['nodes', 'worker-1', { ready: 'True' }],
    ];

    assert.deepEqual(applyFrame(before, { rows, at: 2, number: 4 }), {
      tables: {
        pods: { 'shop/a': { node: 'worker-1', ready: false } },
        nodes: { 'worker-1': { ready: 'True' } },
      },
      at: 2,
      number: 4,
    });
    assert.deepEqual(before.tables.pods, pods());
  });

  test('rows with names that JavaScript reserves are ignored', () => {
    const tables = JSON.parse('{"pods": {"__proto__": {"ready": true}, "a": {"constructor": 1}, "b": {}}}');

    assert.deepEqual(readProjection({ tables, at: 0, number: 0 }).tables, { pods: { b: {} } });
  });

  test('a frame cannot change a prototype', () => {
    const rows = JSON.parse(`[
      ["pods", "__proto__", {"hit": 1}], ["__proto__", "hit", {"x": 1}], ["pods", "constructor", {"x": 1}],
      ["pods", "b", {"__proto__": {"hit": 1}}], ["pods", "c", {"x": 2}]
    ]`);

    const { tables } = applyFrame({ tables: { pods: {} }, at: 0, number: 1 }, { rows, at: 1, number: 2 });

    assert.deepEqual(tables, { pods: { c: { x: 2 } } });
    assert.equal({}.hit, undefined);
  });

  test('rows are sorted in natural order', () => {
    const machines = { 'worker-10': {}, 'worker-2': {}, 'cp-1': {} };
    const keys = rowsOf({ tables: { machines } }, 'machines').map(([key]) => key);

    assert.deepEqual(keys, ['cp-1', 'worker-2', 'worker-10']);
  });
});

describe('playhead', () => {
  const running = startPlayhead(0, 0, 1, false);

  test('runs at the speed of the cluster between frames', () => {
    assert.equal(instantAt(startPlayhead(5e6, 1000, 10, false), 1250), 7.5e6);
  });

  test('does not go back for a late frame', () => {
    const playhead = updatePlayhead(running, { at: 900_000 }, 1000);

    assert.deepEqual(
      [1000, 1050, 1200].map((wall) => instantAt(playhead, wall)),
      [1e6, 1e6, 1.1e6],
    );
  });

  test('pauses at the instant of the server', () => {
    const playhead = updatePlayhead(running, { at: 900_000, paused: true }, 1000);

    assert.deepEqual(
      [1000, 9000].map((wall) => instantAt(playhead, wall)),
      [900_000, 900_000],
    );
  });

  test('waits when the server is silent', () => {
    assert.equal(instantAt(running, AHEAD_MAX + 60_000), instantAt(running, AHEAD_MAX));
  });

  test('does not run minutes ahead at high speed', () => {
    assert.equal(instantAt(startPlayhead(0, 0, 300, false), 3000), 300 * 0.4e6);
  });
});

test('a frame keeps the state of the clock that it omits, and a projection resets it', () => {
  const playback = new Playback();
  playback.applyFrame({ at: 1, past: true }, 0);
  playback.applyFrame({ at: 2 }, 0);
  assert.equal(playback.isPast, true);

  playback.readProjection({ at: 0 }, 0);
  assert.equal(playback.isPast, false);
});

test('the terminal appends partial output, and ignores output that is sent again', () => {
  const terminal = new Terminal();
  const output = (text, print) => ({ id: 'k1', line: 'get pods -w', text, more: true, print });
  for (const each of [output('a', 1), output('b', 2), output('b', 2)]) terminal.receive(each);

  assert.deepEqual(
    terminal.entries.map(({ text, isDone }) => [text, isDone]),
    [['ab', false]],
  );
});

test('no sentence is shown once the clock has found no further turning point', () => {
  const tables = {
    turning_points: { 1: { at: 5, after: 0, event: 'pod_ready', of: '', message: 'Ready.' } },
  };
  const pointIf = (isOver) =>
    findCurrentTurningPoint({
      projection: { tables, at: 5 },
      playback: { isOver, playhead: { paused: true } },
    });

  assert.equal(pointIf(false).message, 'Ready.');
  assert.equal(pointIf(true), null);
});

test('the clock counts whole seconds only while the map plays at normal speed', () => {
  const playing = { paused: false, speed: 1 };

  assert.ok(countsWholeSeconds(playing, 'cluster'));
  assert.ok(!countsWholeSeconds(playing, 'etcd'));
  assert.ok(!countsWholeSeconds({ ...playing, paused: true }, 'cluster'));
  for (const speed of [0.5, 10]) assert.ok(!countsWholeSeconds({ ...playing, speed }, 'cluster'));
  assert.equal(formatInstant(39_900_000, 0), '39 s');
});

test('with many pods, frames and the clock wait longer for a drawing than the user', () => {
  const listIntervals = (podCount) => {
    const projection = { tables: { pods: { ...Array(podCount).fill({}) } } };
    const page = { projection, playback: { playhead: { speed: 10 } }, scene: { name: 'cluster' } };
    return ['user', 'frame', 'clock'].map((cause) => chooseInterval(page, cause));
  };

  assert.deepEqual(listIntervals(7), [40, 40, 100]);
  assert.deepEqual(listIntervals(40), [100, 200, 200]);
});

test('instants count from the last action, in one style', () => {
  setClock({ start: 140e6, hasAction: true });
  const shown = [140e6, 140.12e6, 141.6e6, 185.5e6, 490.4e6, 4040e6, 128e6].map((at) => formatInstant(at));
  const exact = formatInstant(205_672_000, 3);
  const earlier = describeInstant(128e6);
  setClock({ start: 0, hasAction: false });

  assert.deepEqual(shown, ['0 s', '120 ms', '1.6 s', '45 s', '5 min 50 s', '1 h 5 min', '−12 s']);
  assert.deepEqual([exact, earlier], ['1 min 5.672 s', '12 s before the last action']);
});
