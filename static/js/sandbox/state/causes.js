/** @import { BecauseMessage, CausedMessage } from '../../shared/protocol.js' */

/** The state of the Because panel. */
export class Causes {
  /**
   * The reference of the thing whose causes were requested.
   *
   * @type {string | null}
   */
  of = null;
  /** @type {BecauseMessage | null} */
  answer = null;
  /** When they were requested (`performance.now()`), and the number of the thing's last change then. */
  requestedAt = 0;
  change = 0;
  /** The instant of the cluster at that request. */
  at = 0;
  /** Whether the chain has all its links and their details. */
  isExpanded = false;
  /**
   * The earlier values of `of`, for "Back".
   *
   * @type {string[]}
   */
  trail = [];
  /** The number of the link whose evidence is shown, or 0. */
  openEvidence = 0;
  /**
   * What a change caused, while that is shown instead of the chain.
   *
   * @type {{of: string, answer: CausedMessage | null} | null}
   */
  consequences = null;
  /** Whether to show the consequences as soon as the answer arrives. */
  wantsConsequences = false;

  clear() {
    this.of = this.answer = this.consequences = null;
    this.trail = [];
    this.openEvidence = 0;
  }
}
