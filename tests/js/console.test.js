import assert from 'node:assert/strict';
import { test } from 'node:test';

import { keysToMove } from '../../static/js/console/order.js';

// A number stands for any choice of so many keys.
for (const [now, wanted, moves] of [
  ['abcd', 'abcd', ''],
  ['abcd', 'dabc', 'd'],
  ['abcd', 'bcda', 'a'],
  ['abcd', 'badc', 2],
  ['ab', 'cab', 'c'],
  ['abc', 'cba', 2],
  ['', 'ab', 'ab'],
])
  test(`as few tiles as possible move from "${now}" to "${wanted}"`, () => {
    const moved = [...keysToMove([...now], [...wanted])].join('');

    assert.equal(typeof moves === 'number' ? moved.length : moved, moves);
  });
