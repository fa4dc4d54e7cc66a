import assert from 'node:assert/strict';
import { test } from 'node:test';
import { overlaps, rightOf } from '../../static/js/sandbox/scenes/kit/boxes.js';
import { layOutBlocks } from '../../static/js/sandbox/scenes/scheduler/bins.js';
import { draw } from '../../static/js/sandbox/scenes/scheduler/index.js';
import { buildModel } from '../../static/js/sandbox/scenes/scheduler/model.js';
import { buildVerdict } from '../../static/js/sandbox/scenes/scheduler/verdicts.js';
import { assertFits, HEALTHY, withTables } from './support.js';

/** A cluster with a pod of 250 millicores on each worker in turn, and one that waits with `cpu`. */
function inputWith({ workers = 4, pods = 4, cpu = 4000, width = 960 }) {
  const [sample] = Object.values(HEALTHY.tables.pods);
  const names = Array.from({ length: workers }, (_, index) => `worker-${index + 1}`);
  const keys = Array.from({ length: pods }, (_, index) => `shop/web-${index}`);
  const byKey = (all, rowFor) => Object.fromEntries(all.map((key, index) => [key, rowFor(index)]));
  const projection = withTables(HEALTHY, {
    machines: {
      'cp-1': HEALTHY.tables.machines['cp-1'],
      ...byKey(names, () => HEALTHY.tables.machines['worker-1']),
    },
    pods: {
      ...byKey(keys, (index) => ({ ...sample, node: names[index % workers] })),
      'shop/large': { ...sample, app: 'large', node: '', ready: false, phase: 'Pending' },
    },
  });
  const refusals = byKey(names, () => ['NodeResourcesFit', 'Insufficient cpu']);
  const tables = {
    nodes: byKey(names, () => ({ cpu: 4000, memory: 2 ** 33, taints: ['disk=fast:NoSchedule'], labels: [] })),
    requests: { ...byKey(keys, () => ({ cpu: 250, memory: 2 ** 27 })), 'shop/large': { cpu, memory: 0 } },
    decisions: { 'shop/large': { unschedulable: true, refusals } },
  };
  return { projection, tables, focus: '', now: 40e6, width, height: 690, viewer: {} };
}

test('a waiting pod sticks out of a bin exactly if it does not fit', () => {
  const waiting = (cpu) => {
    const model = buildModel(inputWith({ cpu }));
    const { start, size, tone } = layOutBlocks(model, model.nodes[0], 'cpu', 400).at(-1);
    return [start + size, tone];
  };
  assert.deepEqual(waiting(3750), [400, 'scheduler']);
  assert.deepEqual(waiting(4000), [425, 'fail']);
});

test('no text overlaps or leaves the drawing, whatever the size of the cluster', () => {
  for (const width of [340, 700, 960, 1600])
    for (const workers of [1, 4, 9])
      for (const pods of [0, 200]) {
        const { texts } = draw(inputWith({ workers, pods, width }));
        texts.forEach((text, index) => {
          const where = `${text.text}: ${workers} workers, ${pods} pods, ${width} px`;
          assert.ok(text.x >= 0 && rightOf(text) <= width, where);
          assert.ok(!texts.slice(0, index).some((other) => overlaps(text, other)), where);
        });
      }
});

test('four nodes with their taints and verdicts fit a laptop', () => assertFits(draw, inputWith({})));

test('before its rows arrive, the scene has the nodes and the waiting pod', () => {
  const { places } = draw({ ...inputWith({}), tables: null });
  assert.ok(places['machines/worker-1'] && places['pods/shop/large']);
});

test('the parts of a score add up to its distance from the best', () => {
  const score = (room, spread) => ({
    total: 300 + room + spread,
    parts: Object.entries({ NodeResourcesFit: room, PodTopologySpread: spread }),
  });
  const subject = { decision: { node: 'a', scores: { a: score(48, 200), b: score(55, 170) } } };
  const [[rank], [detail]] = buildVerdict({ subject }, { name: 'b' }).lines;
  assert.deepEqual([rank, detail], ['fits, 23 below the best', 'spread −30 · free room +7']);
});
