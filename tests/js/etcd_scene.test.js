import assert from 'node:assert/strict';
import { test } from 'node:test';
import { draw } from '../../static/js/sandbox/scenes/etcd/index.js';
import { layOutRing } from '../../static/js/sandbox/scenes/etcd/ring.js';
import { overlaps, rightOf } from '../../static/js/sandbox/scenes/kit/boxes.js';
import { fitScene } from '../../static/js/sandbox/stage/fit.js';
import { assertFits, HEALTHY, PHONE_SIZES, withTables } from './support.js';

const drawWith = (tables, width = 960) =>
  draw({ projection: HEALTHY, tables, focus: '', now: 40e6, width, height: 690, viewer: {} });
const wordsOf = (drawing) => drawing.texts.map(({ text }) => text);

test('members never overlap or leave their area', () => {
  for (const width of [320, 480, 600, 1200])
    for (const [count, isCompact] of [[1], [2], [3], [3, true], [4], [5]]) {
      const boxes = layOutRing({ x: 0, y: 0, width, height: 200 }, count, isCompact);
      boxes.forEach((box, index) => {
        assert.ok(box.x >= 0 && rightOf(box) <= width);
        assert.ok(!boxes.slice(0, index).some((other) => overlaps(box, other)), `${count} in ${width}`);
      });
    }
});

test('three members and their logs fit a laptop, and a phone has the logs only if they are named', () => {
  const tables = {
    status: { etcd: { leader: 'cp-1', connected: ['cp-1', 'cp-2', 'cp-3'], quota: 2e9 } },
    entries: { 7: { index: 7, term: 2, verb: 'empty' } },
  };
  const input = { projection: HEALTHY, tables, focus: '', now: 40e6, viewer: {} };
  assertFits(draw, input);
  assertFits(draw, input, PHONE_SIZES);
  const viewer = { named: ['logs/etcd'] };
  assert.ok(fitScene(draw, { ...input, ...PHONE_SIZES[0], viewer }).places['logs/etcd']);
});

test('a step has the words of the logs only if it is about them, and a role always has them', () => {
  const tables = {
    status: { etcd: { leader: 'cp-1', connected: ['cp-1'], quota: 2e9 } },
    members: { 'cp-1': { log: ['7'], commit: 7 } },
    entries: { 7: { index: 7, term: 2, verb: 'empty' } },
  };
  const role = { now: { program: 'etcd', round: 1, state: 'turn' } };
  const input = { projection: HEALTHY, focus: '', now: 40e6, width: 960, height: 690 };
  const textOf = (rows, cast) => wordsOf(draw({ ...input, tables: rows, viewer: { cast } })).join();

  assert.doesNotMatch(textOf(tables, []), /new leader|quota/);
  assert.match(textOf(tables, ['logs/etcd']), /new leader/);
  assert.match(textOf({ ...tables, role }, []), /entry 7.*term 2 begins/);
});

test('five members keep the count of the majority, and give up their logs', () => {
  const { machines, components } = HEALTHY.tables;
  const names = ['cp-4', 'cp-5'];
  const projection = withTables(HEALTHY, {
    machines: { ...machines, ...Object.fromEntries(names.map((name) => [name, machines['cp-3']])) },
    components: {
      ...components,
      ...Object.fromEntries(
        names.map((machine) => [`${machine}/etcd`, { ...components['cp-3/etcd'], machine }]),
      ),
    },
  });
  const tables = {
    status: { etcd: { leader: 'cp-1', connected: ['cp-1', 'cp-2', 'cp-3'] } },
    entries: { 7: { index: 7, term: 2, verb: 'empty' } },
  };
  const input = { projection, tables, focus: '', now: 40e6, viewer: {}, width: 896, height: 450 };
  const drawing = fitScene(draw, input);
  assert.ok(wordsOf(drawing).includes('3 of 5 etcd members') && drawing.height <= input.height);
});

test('before its rows arrive, the scene has the members and the routes between them', () => {
  for (const width of [340, 960]) {
    const { places, routes } = drawWith(null, width);
    assert.ok(places['components/cp-2/etcd'] && routes['cp-3/etcd>cp-1/etcd']);
  }
});

test('a lone candidate shows its timer and its votes, and that nothing can be written', () => {
  const candidate = {
    role: 'candidate',
    term: 2,
    votes: ['cp-1'],
    reaches: ['cp-1'],
    timeout: 15e5,
    due: 407e5,
  };
  const words = wordsOf(
    drawWith({ members: { 'cp-1': candidate }, status: { etcd: { leader: '', connected: ['cp-1'] } } }),
  );
  for (const word of ['0.7 s', 'votes: 1, needs 2', 'etcd has no majority'])
    assert.ok(words.includes(word), word);
});
