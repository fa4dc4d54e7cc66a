/** Requests that the server answers with a message of their own kind, as promises. */

/** @import { Request } from '../../shared/protocol.js' */
/** @import { EventDetails } from '../state/events.js' */
/** @import { Page } from '../state/page.js' */

/** @typedef {'completions' | 'fields' | 'problems'} ReplyKind */

const REPLY_TIMEOUT = 5000; // milliseconds; a refused request gets an error instead of its answer

/** @type {Record<string, Promise<unknown>>} */
const lastReplyByKind = {};

/**
 * Send a request, after the previous one of its kind is answered. Resolves to null if no answer comes.
 *
 * @template {ReplyKind} Kind
 * @param {Page} page
 * @param {Request} request
 * @param {Kind} kind Of the answer.
 * @returns {Promise<EventDetails[Kind] | null>}
 */
export function ask(page, request, kind) {
  const previousReply = lastReplyByKind[kind] ?? Promise.resolve();
  const reply = previousReply.then(() =>
    page.mayAct && page.send(request) ? waitForReply(page, kind) : null,
  );
  lastReplyByKind[kind] = reply;
  return reply;
}

/**
 * @template {ReplyKind} Kind
 * @param {Page} page
 * @param {Kind} kind
 * @returns {Promise<EventDetails[Kind] | null>}
 */
function waitForReply(page, kind) {
  const signal = AbortSignal.timeout(REPLY_TIMEOUT);
  return new Promise((resolve) => {
    signal.addEventListener('abort', () => resolve(null));
    page.events.on(kind, resolve, { once: true, signal });
  });
}
