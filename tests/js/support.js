/** Recorded projections, and helpers that read the trees of `stage/tag.js`. */
import { readFileSync } from 'node:fs';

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

/** These trees and all their descendants, without texts. */
export const elementsOf = (trees) =>
  trees
    .filter((tree) => tree && typeof tree !== 'string')
    .flatMap((tree) => [tree, ...elementsOf(tree.children)]);

/** The texts inside a tree, in order. */
export const textsOf = (tree) => (typeof tree === 'string' ? [tree] : tree.children.flatMap(textsOf));

export const keysOf = (trees) => trees.filter(Boolean).map((tree) => tree.key ?? tree.tag);
