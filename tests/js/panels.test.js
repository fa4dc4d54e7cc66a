import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { computeDifferences } from '../../static/js/sandbox/compare/numbers.js';
import { lineOfError } from '../../static/js/sandbox/editor/error_lines.js';
import { describeHarm } from '../../static/js/sandbox/panels/ending.js';
import * as faultmenu from '../../static/js/sandbox/panels/faultmenu.js';
import * as ideas from '../../static/js/sandbox/panels/ideas.js';
import { findEnding } from '../../static/js/sandbox/state/turning_points.js';
import { commandsIn } from '../../static/js/sandbox/terminal/syntax.js';
import { tag, withCode } from '../../static/js/shared/tag.js';
import { keysOf, textsOf } from './support.js';

test('a machine that is off is suggested to be switched on, and no other to be switched off', () => {
  const suggest = (power, others = ['cp-2', 'cp-3']) => {
    const machines = {
      'cp-1': { role: 'control-plane', power },
      ...Object.fromEntries(others.map((name) => [name, { role: 'control-plane', power: true }])),
      'worker-1': { role: 'worker', power: true },
    };
    const components = { 'cp-1/etcd': { machine: 'cp-1', program: 'etcd', leads: true } };
    const buttons = ideas.draw({ tables: { machines, nodes: { 'worker-1': {} }, components } });
    return buttons.map((button) => button.attributes['data-act']);
  };

  assert.deepEqual(suggest(true), ['idea-off:worker-1', 'idea-leader:cp-1']);
  assert.deepEqual(suggest(false), ['idea-on:cp-1']);
  assert.deepEqual(suggest(true, []), ['idea-off:worker-1'], 'a lone member has no successor');
});

test('the fault menu does not reveal a hidden fault', () => {
  const machines = { 'worker-1': { role: 'worker', power: false, cable: true } };
  const actionsOf = (hidden) => {
    const fault = { name: 'power_off', label: 'Cut the power', preview: '', needs: ['machine'], hidden };
    const [, items] = faultmenu.draw({ tables: { machines } }, [fault], 'worker-1');
    return items.children
      .map((item) => item.attributes['data-act'])
      .filter((act) => /^(inject|heal):/.test(act));
  };

  assert.deepEqual(actionsOf(false), ['heal:power_off:worker-1']);
  assert.deepEqual(actionsOf(true), ['inject:power_off:worker-1', 'heal:power_off:worker-1']);
});

test('a comparison has no total difference while an outage continues', () => {
  const half = (letter, segments) => ({
    letter,
    branch: { end: 90e6 },
    projection: { tables: { tally: { run: { below: 10e6, desired: 7 } }, bands: { up: { segments } } } },
  });
  const ended = [[0, null, 'ok', '']];
  const ongoing = [
    [0, 60e6, 'ok', ''],
    [60e6, null, 'waiting', ''],
  ];
  const difference = (segments) =>
    computeDifferences(half('A', ended), half('B', segments), 90e6).find(({ key }) => key === 'in-all')
      .difference;

  assert.equal(difference(ended), 'none');
  assert.equal(difference(ongoing), 'not known yet');
});

describe('pasted text is split into commands as by a shell', () => {
  for (const [text, commands] of [
    ['$ kubectl get ns\n# a comment\n\n  kubectl get po\n', ['kubectl get ns', 'kubectl get po']],
    ['kubectl run web \\\n  --image=nginx\nls', ['kubectl run web --image=nginx', 'ls']],
    ['cat <<EOF\n$ a\n\nEOF\nls', ['cat <<EOF\n$ a\n\nEOF', 'ls']],
    [
      'for i in 1 2\ndo\n  if true; then ls; fi\ndone\nls',
      ['for i in 1 2\ndo\n  if true; then ls; fi\ndone', 'ls'],
    ],
    ["echo 'a\nb' |\n  cat\nls", ["echo 'a\nb' |\n  cat", 'ls']],
    ['kubectl explain if\nls', ['kubectl explain if', 'ls']],
    ["echo it's", ["echo it's"]],
  ])
    test(JSON.stringify(text), () => assert.deepEqual(commandsIn(text), commands));
});

describe('the line of a refused manifest', () => {
  const text = `kind: Service
spec:
  ports: [{port: 80}]
---
kind: Pod
metadata:
  name: web
spec:
  containers:
  - name: one
    ports:
      - containerPort: 80
  - name: two
    imagee: nginx
  priority: high`;
  for (const [answer, line] of [
    ['error: error parsing STDIN: error converting YAML to JSON: yaml: line 4: did not find expected key', 4],
    ['The Service "web" is invalid: spec.ports[0].port: Invalid value: 80', 3],
    ['The Pod "web" is invalid: spec.containers[1].name: Duplicate value: "two"', 13],
    ['The Pod "web" is invalid: \n* spec.containers[0].image: Required value', 10],
    ['Pod in version "v1" cannot be handled as a Pod: unknown field "spec.containers[1].imagee"', 14],
    ['Pod in version "v1" cannot be handled: into Go struct field PodSpec.spec.priority of type int32', 15],
    ['pod/web created', 0],
  ])
    test(answer, () => assert.equal(lineOfError(text, answer), line));
});

test('text in backticks becomes code', () => {
  assert.deepEqual(withCode('Use `kubectl <x>`.'), ['Use ', tag('code', null, 'kubectl <x>'), '.']);
});

describe('ending', () => {
  const ending = { outcome: 'well', requests: 800, failed: 700, slow: 0, outage: 350e6, served_meanwhile: 0 };

  test('says how long how many visitors suffered', () => {
    const sentences = [
      [{}, 'For 5 min 50 s, all 700 visitors got an error.'],
      [{ served_meanwhile: 20 }, 'For 5 min 50 s, 700 of 720 visitors got an error.'],
      [{ outcome: 'stuck' }, 'For 5 min 50 s so far, all 700 visitors got an error.'],
      [{ failed: 2, outage: 0 }, '2 visitors got an error.'],
      [{ failed: 0, slow: 30 }, '30 of 800 pages were slow.'],
      [{ failed: 0 }, ''],
    ];
    for (const [fields, sentence] of sentences)
      assert.equal(describeHarm({ ...ending, ...fields }), sentence);
  });

  test('is shown only while it is the last word', () => {
    const find = (later, shop) =>
      findEnding({ tables: { turning_points: { 9: { at: 1, ending }, ...later }, metrics: { shop } } });

    assert.equal(find({}, { last_failure: 8 })?.number, '9');
    assert.equal(find({}, { last_failure: 10 }), null);
    assert.equal(find({ 10: { at: 2, event: 'command' } }, {}), null);
  });
});
