import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { nextAnnouncement } from '../../static/js/sandbox/panels/narration.js';

describe('narration', () => {
  const events = {
    1: { number: 1, kind: 'act', type: 'Normal', text: 'You cut the power' },
    2: { number: 2, kind: 'node', type: 'Warning', text: 'worker-2 is Unknown' },
    3: { number: 3, kind: 'pod', type: 'Normal', text: 'A pod is not ready' },
  };
  const announce = (last, wall) => nextAnnouncement({ tables: { events } }, last, wall);

  test('says the most important event, and counts the others', () => {
    assert.equal(announce({ number: 0, wall: 0 }, 4000).message, 'worker-2 is Unknown; and 2 more events');
  });

  test('waits four seconds after an announcement', () => {
    assert.equal(announce({ number: 0, wall: 0 }, 3999), null);
  });

  test('says nothing twice', () => {
    const { last } = announce({ number: 0, wall: 0 }, 4000);

    assert.equal(announce(last, 9000), null);
  });
});
