import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { timelinePrediction } from '../../static/js/lesson/prediction.js';
import { listPredictionMarks } from '../../static/js/sandbox/panels/labels.js';
import { instantAt, instantForKey, positionOf, computeSpan } from '../../static/js/sandbox/panels/axis.js';
import { drawResultLine } from '../../static/js/sandbox/panels/result.js';
import * as timeline from '../../static/js/sandbox/panels/timeline.js';
import { drawVisitorMarks, findClock } from '../../static/js/sandbox/panels/tracks.js';
import { textWidth } from '../../static/js/sandbox/scenes/kit/text.js';
import { Branches } from '../../static/js/sandbox/state/branches.js';
import { elementsOf, NODE_LOST, textsOf, withTables } from './support.js';

describe('axis', () => {
  test('converts between instants and positions, within its span', () => {
    const axis = { from: 40e6, to: 140e6, left: 98, right: 1098 };

    for (const at of [40e6, 41.5e6, 90e6, 140e6]) assert.equal(instantAt(axis, positionOf(axis, at)), at);
    assert.deepEqual([instantAt(axis, -50), instantAt(axis, 5000)], [40e6, 140e6]);
  });

  for (const [given, expected] of [
    [{ acts: [], now: 100e6 }, [60e6, 100e6]],
    [{ acts: [100e6], now: 145e6 }, [100e6, 160e6]],
    [{ acts: [100e6], now: 161e6 }, [100e6, 220e6]],
    [{ acts: [100e6], now: 465e6 }, [100e6, 520e6]],
    [{ acts: [100e6, 400e6], now: 455e6 }, [400e6, 460e6]],
    [{ acts: [100e6], now: 110e6, end: 455e6 }, [100e6, 520e6]],
    [{ acts: [100e6], now: 90e6, end: 455e6 }, [0, 900e6]],
    [{ acts: [100e6], now: 455e6, whole: true }, [0, 900e6]],
    [{ acts: [100e6], now: 455e6, whole: true, begin: 70e6 }, [70e6, 490e6]],
  ])
    test(`begins at the last command and grows in steps: ${JSON.stringify(given)}`, () => {
      assert.deepEqual(computeSpan({ end: given.now, whole: false, ...given }), expected);
    });

  for (const [key, shiftKey, expected] of [
    ['ArrowLeft', false, 49e6],
    ['ArrowRight', false, 51e6],
    ['ArrowLeft', true, 40e6],
    ['ArrowRight', true, 55e6],
    ['Home', false, 0],
    ['End', false, 55e6],
    ['a', false, null],
  ])
    test(`${shiftKey ? 'Shift+' : ''}${key} goes to ${expected}`, () => {
      assert.equal(instantForKey({ key, shiftKey }, 50e6, 55e6), expected);
    });
});

describe('visitors', () => {
  function countMarks(runs, seconds) {
    const paths = drawVisitorMarks(runs, { from: 0, to: seconds * 1e6, left: 0, right: 900 }, 0, 20).filter(
      Boolean,
    );
    return Object.fromEntries(paths.map(({ key, attributes }) => [key, attributes.d.split('M').length - 1]));
  }

  test('each is a mark, but on a long axis the served ones are bands', () => {
    const runs = [
      [0, 10e6, 21, 0],
      [10.5e6, 11.5e6, 0, 3],
      [12e6, 700e6, 1377, 0],
    ];

    assert.deepEqual(countMarks(runs, 60), { served: 21 + 97, failed: 3 });
    assert.deepEqual(countMarks(runs, 360), { band: 2, failed: 3 });
  });

  test('there are no more marks than pixels', () => {
    assert.ok(countMarks([[0, 3600e6, 0, 7200]], 3600).failed <= 901);
  });
});

test('a prediction is marked from the event of its question', () => {
  const saved = { after: 17, later: 40, unit: 's', begun: null, shape: '' };

  assert.equal(timelinePrediction(saved, null), null);
  const { begun, after, later } = timelinePrediction(saved, 95e6);
  assert.deepEqual(listPredictionMarks(begun, after, later), [
    { at: 112e6, message: 'you said 17 s' },
    { at: 135e6, message: 'then 40 s' },
  ]);
});

test('the recorded future is drawn and labelled', () => {
  const points = { 9: { at: 160e6, event: 'node_ready', message: 'worker-2 is Ready again.' } };
  const { bands } = NODE_LOST.tables;
  const branches = [
    { letter: 'A', parent: null, forked_at: 0, end: 200e6, first: '', bands, turning_points: points },
  ];
  const options = { branch: 'A', branches, past: true, end: 200e6, mayAct: true };
  const [svg] = timeline.draw(NODE_LOST, 100e6, 1208, 48, options);
  const elements = elementsOf([svg]);
  const withClass = (name) => elements.filter(({ attributes }) => attributes.class === name);

  assert.equal(svg.attributes['aria-valuetext'], 'At 1 min 40 s, in the past; the record ends at 3 min 20 s');
  assert.deepEqual(
    withClass('point').map((point) => textsOf(point)[0]),
    ['worker-2 is Ready again.'],
  );
});

test('the clock starts at the last action before the shown instant, or at the arrival', () => {
  const findAt = (seekTarget) => {
    const page = { projection: NODE_LOST, branches: new Branches(), playback: { seekTarget } };
    const { start, hasAction } = findClock({ ...page, timeline: { arrival: 30e6 } }, NODE_LOST.at);
    return [start, hasAction];
  };

  assert.deepEqual(findAt(null), [60e6, true]);
  assert.deepEqual(findAt(59e6), [30e6, false]);
});

describe('waits', () => {
  const of = 'machines/worker-2';
  const RECOVERY = {
    1: { at: 60e6, event: 'command', of: '', line: 'fault power_off machine=worker-2', message: 'Cut.' },
    3: { at: 110e6, event: 'node_unknown', of },
    4: { at: 115e6, event: 'node_tainted', of },
    5: { at: 415e6, event: 'pod_evicted', of },
    6: { at: 420e6, event: 'shop_complete', of: 'pods/shop/web' },
  };
  const visitors = { 1: { start: 62e6, end: 111e6, served: 0, failed: 60 } };
  const timers = { eviction: { about: 'pods/shop/web-5cc768c749-c7qtf', armed: 115e6, due: 415e6 } };

  function drawLabels(now, { points = RECOVERY, width = 900, ...options } = {}) {
    const projection = withTables(NODE_LOST, { turning_points: points, timers, visitors });
    const elements = elementsOf(timeline.draw(projection, now, width, 59, options));
    return elements.filter(({ attributes }) => attributes.y && !attributes.height);
  }
  const readNames = (...given) =>
    drawLabels(...given)
      .filter(({ attributes }) => attributes.class === 'wait')
      .flatMap(textsOf);

  test('those that have passed have a length and a name', () => {
    assert.deepEqual(readNames(420e6), [
      '5 min in case worker-2 comes back',
      '50 s to notice',
      '5 s to start',
    ]);
  });

  test('one that has not passed has no length, even if its end is recorded', () => {
    assert.deepEqual(readNames(100e6), []);
    assert.deepEqual(readNames(300e6), ['waiting in case worker-2 comes back', '50 s to notice']);
  });

  test('none has a length while a cause is hidden', () => {
    assert.deepEqual(readNames(420e6, { hidesCause: true }), []);
  });

  test('a command about something else does not shorten one', () => {
    const points = { ...RECOVERY, 2: { at: 90e6, event: 'command', line: 'kubectl scale', message: '' } };

    assert.deepEqual(readNames(112e6, { points }), ['50 s to notice']);
  });

  test('a taint that a user has set is no wait for the machine', () => {
    assert.deepEqual(readNames(416e6, { points: { ...RECOVERY, 3: { at: 110e6, event: 'other' } } }), []);
  });

  test('labels are whole, inside the timeline and apart at every width', () => {
    const prediction = listPredictionMarks(60e6, 5, 400);
    for (let width = 160; width <= 1200; width += 20) {
      const boxes = drawLabels(420e6, { width, prediction }).map((label) => {
        const { x, y } = label.attributes;
        return { y, left: x, right: x + textWidth(textsOf(label)[0], 12, true), text: textsOf(label)[0] };
      });
      for (const words of ['5 min', 'errors', 'you said 5 s'])
        assert.ok(
          boxes.some(({ text }) => text.includes(words)),
          `${words} in ${width} px`,
        );
      for (const box of boxes) {
        const where = `${box.text} in ${width} px`;
        assert.ok(box.left >= 0 && box.right <= width + 0.01, where);
        const neighbours = boxes.filter((other) => other !== box && other.y === box.y);
        assert.ok(
          neighbours.every((other) => other.right < box.left || other.left > box.right),
          where,
        );
      }
    }
  });
});

describe('result', () => {
  test('names the waits, the prediction and the outcome', () => {
    const projection = withTables(NODE_LOST, {
      turning_points: {
        7: { at: 105e6, event: 'node_unknown', message: 'Now Unknown.', scene: 'cluster' },
        8: { at: 110e6, event: 'node_tainted', message: 'A taint.', wait: 'to be sure' },
        9: { at: 111.6e6, event: 'shop_complete', message: 'All are ready.', wait: 'to start' },
      },
    });
    const result = { begun: 60e6, at: 111.6e6, until: 112e6, after: 30, later: null };
    const draw = (fields, width = 840) => drawResultLine(projection, { ...result, ...fields }, width);
    const rest = ['50 s to be sure', '1.6 s to start', '48 visitors got an error.'];

    assert.deepEqual(textsOf(draw({})), ['you said 30 s', 'All are ready', ...rest]);
    assert.deepEqual(textsOf(draw({ after: null })), ['All are ready', ...rest]);
    assert.deepEqual(textsOf(draw({}, 180)), ['you said 30 s', ...rest]);
    assert.equal(draw({ begun: 10e6, at: 20e6, until: 30e6 }), null, 'there is a later command');
  });

  test('counts errors after the last turning point, up to the end of the measurement', () => {
    const projection = withTables(NODE_LOST, {
      turning_points: { 7: { at: 62e6, event: 'request_failed', message: 'A request fails.' } },
      visitors: { 1: { start: 62e6, end: 90e6, served: 0, failed: 6 } },
    });
    const result = { begun: 60e6, at: 90e6, until: 95e6, after: null, later: null };

    assert.equal(textsOf(drawResultLine(projection, result, 840)).at(-1), '6 visitors got an error.');
  });

  test('counts no errors from before the command', () => {
    const visitors = {
      1: { start: 10e6, end: 70e6, served: 0, failed: 60 },
      2: { start: 71e6, end: 120e6, served: 50, failed: 0 },
    };
    const result = { begun: 60e6, at: 120e6, until: 120e6, after: null, later: null };
    const texts = textsOf(drawResultLine(withTables(NODE_LOST, { visitors }), result, 840));

    assert.equal(texts.at(-1), '10 visitors got an error, all of them in the first 10 s.');
  });
});
