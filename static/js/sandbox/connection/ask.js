/** Requests that the server answers with a message of their own kind, as promises. */

/** @import { Page } from '../state/page.js' */
/** @import { Request, ServerMessage } from './protocol.js' */

const PATIENCE = 5000; // milliseconds; a refused request gets an error instead of its answer

/** @type {Record<string, Promise<unknown>>} */
const latest = {};

/**
 * Send a request, after the previous one of its kind is answered. Resolves to null if no answer comes.
 *
 * @template {'completions' | 'fields' | 'problems'} Kind
 * @param {Page} page
 * @param {Request} request
 * @param {Kind} kind Of the answer.
 * @returns {Promise<Extract<ServerMessage, {kind: Kind}> | null>}
 */
export function ask(page, request, kind) {
  const answer = (latest[kind] ?? Promise.resolve()).then(
    () =>
      new Promise((resolve) => {
        if (!page.mayAct || !page.send(request)) return resolve(null);
        const signal = AbortSignal.timeout(PATIENCE);
        signal.addEventListener('abort', () => resolve(null));
        const onAnswer = (/** @type {Event} */ event) => resolve(/** @type {CustomEvent} */ (event).detail);
        page.root.addEventListener(`sandbox:${kind}`, onAnswer, { once: true, signal });
      }),
  );
  latest[kind] = answer;
  return answer;
}
