import assert from 'node:assert/strict';
import { test } from 'node:test';
import { suggestPodName } from '../../static/js/sandbox/projection/hints.js';
import { describeEdit } from '../../static/js/sandbox/terminal/edits.js';
import { LineEditor } from '../../static/js/sandbox/terminal/line_editor.js';
import {
  coloured,
  outputOf,
  promptRows,
  unprinted,
  withoutEscapes,
} from '../../static/js/sandbox/terminal/output.js';
import { hereDocument, isUnfinished } from '../../static/js/sandbox/terminal/syntax.js';

const typed = (...keys) => {
  const line = new LineEditor(['get pods', 'get nodes', 'top pods']);
  for (const key of keys) line.press(key);
  return `${line.before}|${line.after}`;
};

test('the short name of a pod gets a hint with its full name', () => {
  const projection = { tables: { pods: { 'shop/web-5cc768c749-rlkg7': { app: 'web' } } } };
  const hintFor = (name) =>
    suggestPodName(`Error from server (NotFound): pods "${name}" not found`, projection);

  assert.equal(hintFor('web-rlkg7'), 'Hint: did you mean web-5cc768c749-rlkg7 -n shop?');
  assert.equal(hintFor('web-x7k2p'), '');
});

test('the keys of Readline move, cut and paste', () => {
  assert.equal(typed('get pods', '\x01', 'k '), 'k |get pods');
  assert.equal(typed('get pods ', '\x17', '\x01', '\x19'), 'pods |get ');
  assert.equal(typed('get pods', '\x1bb', '\x0b'), 'get |');
  assert.equal(typed('a😀', '\x7f', '\x1b[15~'), 'a|');
});

test('the history is browsed and searched, and the draft comes back', () => {
  assert.equal(typed('x', '\x1b[A', '\x1b[A'), 'get nodes|');
  assert.equal(typed('x', '\x1b[A', '\x1b[B'), 'x|');
  assert.equal(typed('\x12', 'po'), 'top pods|');
  assert.equal(typed('\x12', 'po', '\x12', '\x05', '!'), 'get pods!|');
});

test('a prompt that is higher than the terminal shows the rows around the cursor', () => {
  const line = { text: 'abcdef\ng', cursor: 8, selected: 0 };
  const { rows, row } = promptRows('$', line, { cols: 5, rows: 2 });
  assert.deepEqual([rows.map(withoutEscapes), row], [['def', '> g'], 1]);
});

test('each line of output is printed once, and only when it is whole', () => {
  assert.deepEqual(unprinted({ text: 'a\nb', isDone: false }, ''), { fresh: 'a\n', printed: 'a\n' });
  assert.equal(unprinted({ text: 'a\nb', isDone: true }, 'a\n').fresh, 'b\n');
});

test('watch keeps its last run until the next one has printed something', () => {
  const run = '\x1b[H\x1b[2JEvery 2.0s: date\n\n';
  assert.match(outputOf({ text: `${run}one\n${run}two\n${run}` }), /^Every.*\n\ntwo\n$/);
});

test('output can set colours, but cannot move the cursor or make the terminal answer', () => {
  assert.equal(coloured('\x1b[31ma\x1b[6n\x1b[2A\x1b[38;2;1;2;3m\x07'), '\x1b[31ma\x1b[0m');
});

test('a saved text cannot end its here-document', () => {
  assert.equal(hereDocument('EOF\nls'), "<<'EOF_'\nEOF\nls\nEOF_");
});

test('a command can follow a here-document', () => {
  assert.equal(isUnfinished('cat <<EOF\na\nEOF\nls'), false);
  assert.equal(isUnfinished('cat <<EOF\na\nEOF\ncat <<END\nb'), true);
});

test('an edit is described by its object and the field that changed', () => {
  const stored =
    'kind: Pod\nmetadata:\n  name: api\nspec:\n  containers:\n  - image: a\n    name: main\n  priority: 1\n';
  const describe = (old, changed) => describeEdit(stored, stored.replace(old, changed));
  assert.equal(describe('image: a', 'image: b'), 'edited Pod api: spec.containers.image');
  assert.equal(describe('    name: main\n', ''), 'edited Pod api: spec.containers.name');
  assert.equal(describe(/: (a|1)\n/g, ': 2\n'), 'edited Pod api: spec.containers.image and more');
  assert.equal(describeEdit('a\nb\n', 'a\nc\n', 'notes.txt'), 'edited notes.txt: line 2');
});
