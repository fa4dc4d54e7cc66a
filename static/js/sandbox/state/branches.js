import { applyFrame, readProjection } from '../projection/projection.js';

/** @import { BandRow, BesideMessage, Branch, BranchPatch, VisitorsBand } from '../../shared/protocol.js' */
/** @import { Projection } from '../projection/projection.js' */

/** @typedef {Record<string, BandRow | undefined> & {visitors?: VisitorsBand}} Tracks */

/**
 * Return the tracks of the timeline that are recorded for a branch.
 *
 * @param {Branch | undefined} branch
 */
export const getTracks = (branch) => /** @type {Tracks} */ (branch?.bands ?? {});

/** The branches of the sandbox, and the one that is compared with the current one. */
export class Branches {
  /** The letter of the current branch. */
  current = 'A';
  /** @type {Branch[]} */
  all = [];
  /**
   * The compared branch at the shown instant.
   *
   * @type {{letter: string, projection: Projection} | null}
   */
  compared = null;
  /** Whether a comparison shows both branches. */
  isSideBySide = true;

  /** @param {string} letter */
  find(letter) {
    return this.all.find((branch) => branch.letter === letter);
  }

  /**
   * Start or end a comparison.
   *
   * @param {BesideMessage} message
   */
  readCompared({ branch, tables = {}, at = 0, number = 0 }) {
    this.compared = branch ? { letter: branch, projection: readProjection({ tables, at, number }) } : null;
  }

  /**
   * Apply the changes of the compared branch, which are part of a frame.
   *
   * @param {BranchPatch} patch
   */
  patchCompared(patch) {
    const before = this.compared;
    if (before?.letter === patch.branch && patch.number >= before.projection.number)
      this.compared = { letter: patch.branch, projection: applyFrame(before.projection, patch) };
  }
}
