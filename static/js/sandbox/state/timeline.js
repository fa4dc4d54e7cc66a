/** @typedef {{at: number, message: string}} PredictionMark A predicted instant and its label. */

/** What the timeline shows. Instants are microseconds. */
export class Timeline {
  /** Whether it shows the whole past, instead of the time since the last command. */
  showsAll = false;
  /** When the user arrived, at the end of the warm-up. */
  arrival = 0;
  /** Where the history begins. While a cause is hidden, that is the learner's arrival. */
  begin = 0;
  /**
   * The span that was drawn last.
   *
   * @type {[number, number] | null}
   */
  span = null;
  /**
   * While dragging: the instant under the pointer.
   *
   * @type {number | null}
   */
  dragAt = null;
  /**
   * While dragging: the span, which must not move.
   *
   * @type {[number, number] | null}
   */
  dragSpan = null;
  /**
   * The marks of the learner's prediction. A lesson sets them.
   *
   * @type {PredictionMark[]}
   */
  prediction = [];
}
