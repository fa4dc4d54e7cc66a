/** Return an ID for a request. The server names it in its answer. */
export const createRequestId = () => Math.random().toString(36).slice(2, 14);

/** @typedef {(answer: {isRefused: boolean}) => void} Listener */

/** The requests for whose answer, `done` or `error`, the page waits. */
export class Answers {
  /** @type {Map<string, Listener>} */
  #listeners = new Map();

  /**
   * Call `listener` once: when the request is answered, or can no longer be.
   *
   * @param {string} id
   * @param {Listener} listener
   */
  expect(id, listener) {
    this.#listeners.set(id, listener);
  }

  /**
   * @param {string} id
   * @returns {boolean} Whether the page was waiting for this answer.
   */
  receive(id, { isRefused = false } = {}) {
    const listener = this.#listeners.get(id);
    this.#listeners.delete(id);
    listener?.({ isRefused });
    return listener !== undefined;
  }

  /** Stop waiting, because messages were lost. */
  abandon() {
    for (const id of [...this.#listeners.keys()]) this.receive(id);
  }
}
