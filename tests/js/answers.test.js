import assert from 'node:assert/strict';
import { test } from 'node:test';

import { receive } from '../../static/js/sandbox/connection/receive.js';
import { ask } from '../../static/js/sandbox/requests/ask.js';
import { requestCauses } from '../../static/js/sandbox/requests/causes.js';
import { goTo } from '../../static/js/sandbox/requests/go.js';
import { Answers } from '../../static/js/sandbox/state/answers.js';
import { Causes } from '../../static/js/sandbox/state/causes.js';
import { Connection } from '../../static/js/sandbox/state/connection.js';
import { Events } from '../../static/js/sandbox/state/events.js';
import { Playback } from '../../static/js/sandbox/state/playback.js';
import { Terminal } from '../../static/js/sandbox/state/terminal.js';
import { HEALTHY } from './support.js';

/** The state of a page, with the requests that it has sent and the errors that it has shown. */
function openPage() {
  const sent = [];
  const errors = [];
  const page = {
    answers: new Answers(),
    causes: new Causes(),
    connection: new Connection(),
    events: new Events(),
    playback: new Playback(),
    terminal: new Terminal(),
    projection: HEALTHY,
    hasProjection: true,
    mayAct: true,
    send: (request) => sent.push(request) > 0,
    redraw() {},
  };
  const deliver = (message) => receive(page, message, { showError: (text) => errors.push(text) });
  return { page, sent, errors, deliver };
}

test('a request begins with its name and its ID', () => {
  const { page, sent } = openPage();
  goTo(page, 5);

  assert.deepEqual(Object.keys(sent[0]), ['do', 'id', 'at']);
});

test('the page is on its way until its last go is answered', () => {
  const { page, sent, deliver } = openPage();
  goTo(page, 5);
  goTo(page, 9);

  deliver({ kind: 'done', id: sent[0].id });
  assert.equal(page.playback.seekTarget, 9);
  deliver({ kind: 'done', id: sent[1].id });
  assert.equal(page.playback.seekTarget, null);
});

test('a lost connection ends the wait', () => {
  const { page } = openPage();
  goTo(page, 5);
  page.answers.abandon();

  assert.equal(page.playback.seekTarget, null);
});

test('a refused question shows its error instead of loading for ever', () => {
  const { page, sent, errors, deliver } = openPage();
  requestCauses(page, 'nodes/worker-1');
  deliver({ kind: 'error', id: sent[0].id, message: 'Too many questions.' });

  assert.equal(page.causes.of, null);
  assert.deepEqual(errors, ['Too many questions.']);
});

test('ask resolves to the reply, or to null after an error', async () => {
  const { page, sent, deliver } = openPage();
  const request = { do: 'complete', line: 'kubectl g' };
  const reply = { kind: 'completions', line: 'kubectl g', words: ['get'] };

  const refused = ask(page, request, 'completions');
  await new Promise(setImmediate);
  deliver({ kind: 'error', id: sent[0].id, message: 'Wait a moment.' });
  assert.equal(await refused, null);

  const answered = ask(page, request, 'completions');
  await new Promise(setImmediate);
  deliver(reply);
  deliver({ kind: 'done', id: sent[1].id });
  assert.deepEqual(await answered, reply);
});

test('an error ends a line after its output so far, and only on the page that typed it', () => {
  const { page, errors, deliver } = openPage();
  const entry = page.terminal.add({ id: 'mine', line: 'kubectl get pods -w', text: 'web\n', isDone: false });
  deliver({ kind: 'error', id: 'mine', message: 'Another branch.' });
  deliver({ kind: 'error', id: 'other', message: 'Another branch.' });

  assert.deepEqual([entry.text, entry.isDone], ['web\nAnother branch.', true]);
  assert.deepEqual([page.terminal.entries.length, errors], [1, []]);
});
