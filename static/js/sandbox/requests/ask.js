/** Requests that the server answers with a message of their own kind, as promises. */
import { sendAndExpect } from './send.js';

/** @import { Request } from '../../shared/protocol.js' */
/** @import { EventDetails } from '../state/events.js' */
/** @import { Page } from '../state/page.js' */

/** @typedef {'completions' | 'fields' | 'problems'} ReplyKind */

/** @type {Record<string, Promise<unknown>>} */
const lastReplyByKind = {};

/**
 * Send a request, after the previous one of its kind is answered. Resolves to null if it is refused, or the
 * connection is lost.
 *
 * @template {ReplyKind} Kind
 * @param {Page} page
 * @param {Request} request
 * @param {Kind} kind Of the reply.
 * @returns {Promise<EventDetails[Kind] | null>}
 */
export function ask(page, request, kind) {
  const previousReply = lastReplyByKind[kind] ?? Promise.resolve();
  const reply = previousReply.then(() => (page.mayAct ? sendAndWait(page, request, kind) : null));
  lastReplyByKind[kind] = reply;
  return reply;
}

/**
 * @template {ReplyKind} Kind
 * @param {Page} page
 * @param {Request} request
 * @param {Kind} kind
 * @returns {Promise<EventDetails[Kind] | null>}
 */
function sendAndWait(page, request, kind) {
  return new Promise((resolve) => {
    const listening = new AbortController();
    const finish = () => {
      listening.abort();
      resolve(null); // no effect after a reply, which precedes the answer
    };
    page.events.on(kind, resolve, { once: true, signal: listening.signal });
    if (!sendAndExpect(page, request, finish)) finish();
  });
}
