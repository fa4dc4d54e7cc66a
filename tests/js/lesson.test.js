import assert from 'node:assert/strict';
import { test } from 'node:test';
import { offerChange } from '../../static/js/lesson/change_of_mind.js';
import { orderTaskSteps, parseFault } from '../../static/js/lesson/task_steps.js';

const command = (at) => ({ number: `c${at}`, at: at * 1e6, event: 'command' });
const stop = (at) => ({ number: `s${at}`, at: at * 1e6, event: 'node_unknown' });
const done = (at) => ({ state: 'done', at: at * 1e6 });
const OPEN = { state: 'todo', at: null };

const order = (hasCommands, parts, points) =>
  orderTaskSteps(hasCommands, { parts }, points).map(({ part, point }) => point?.number ?? part);

test('a part comes before its command, and before the turning points that it waits for', () => {
  const points = [command(30), stop(30.2), stop(75)];
  assert.deepEqual(order([true, false], [done(30), OPEN], points), [0, 1, 's30.2', 's75']);
});

test('a turning point just after the end of a part belongs to that part', () => {
  const points = [command(30), stop(35.003), stop(75)];
  assert.deepEqual(order([true, false], [done(35), OPEN], points), [0, 's35.003', 1, 's75']);
});

test('a part whose command is not given yet comes last', () => {
  const points = [command(30), stop(31), stop(50)];
  assert.deepEqual(order([true, true], [done(35), OPEN], points), [0, 's31', 's50', 1]);
  assert.deepEqual(order([true, true], [done(35), OPEN], [...points, command(60), stop(61)]).slice(3), [
    1,
    's61',
  ]);
});

test('the line of a repair becomes its request', () => {
  assert.deepEqual(parseFault({ line: 'heal freeze machine=cp-1 process=scheduler' }), {
    do: 'heal',
    fault: 'freeze',
    machine: 'cp-1',
    process: 'scheduler',
  });
});

test('a change is offered at the turning point that disproves the answer, whatever it says', () => {
  const form = { dataset: { against: '[1]' }, querySelector: () => null };
  const isOfferedAt = (position) => {
    offerChange([form], { begun: 0, measured: {} }, { at: 1e6, stop: position, message: 'A pod starts.' });
    return !form.hidden;
  };

  assert.deepEqual([0, 1, undefined].map(isOfferedAt), [false, true, false]);
});
