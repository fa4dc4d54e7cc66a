/** Recorded projections, and helpers that read the trees of `shared/tag.js`. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inset, overlaps, rightOf } from '../../static/js/sandbox/scenes/kit/boxes.js';
import { fitScene } from '../../static/js/sandbox/stage/fit.js';

export const readJson = (path) => JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'));

/** A healthy shop at 40 s (seed 7). */
export const HEALTHY = readJson('../browser/fixtures/healthy.json');
/** The same shop at 112 s, 52 s after worker-2 lost its power. */
export const NODE_LOST = readJson('../browser/fixtures/node-lost.json');

/** A copy of a projection in which some tables are replaced. */
export const withTables = (projection, tables) => ({
  ...projection,
  tables: { ...projection.tables, ...tables },
});

/** The picture of a lesson and of a sandbox in a window of 1366x650. */
const LAPTOP_SIZES = [
  { width: 896, height: 490 },
  { width: 1366, height: 450 },
];

/** The picture of a lesson on a phone of 390x844, without and with a caption. */
export const PHONE_SIZES = [
  { width: 390, height: 365 },
  { width: 390, height: 330 },
];

/** Assert that a scene needs no scrolling at these sizes, and that all its texts can be read. */
export function assertFits(draw, input, sizes = LAPTOP_SIZES) {
  for (const size of sizes) {
    const { height, texts } = fitScene(draw, { ...input, ...size });
    assert.ok(height <= size.height, `${height} px in ${size.width}x${size.height}`);
    texts.forEach((one, index) => {
      const where = `${one.text} in ${size.width}x${size.height}`;
      assert.ok(one.height >= 11 && !one.text.endsWith('…') && rightOf(one) <= size.width, where);
      assert.ok(!texts.slice(0, index).some((other) => overlaps(inset(one, 0.5), other)), where);
    });
  }
}

/** These trees and all their descendants, without texts. */
export const elementsOf = (trees) =>
  trees
    .filter((tree) => tree && typeof tree !== 'string')
    .flatMap((tree) => [tree, ...elementsOf(tree.children)]);

/** The texts inside a tree, in order. */
export const textsOf = (tree) => (typeof tree === 'string' ? [tree] : tree.children.flatMap(textsOf));

export const keysOf = (trees) => trees.filter(Boolean).map((tree) => tree.key ?? tree.tag);
