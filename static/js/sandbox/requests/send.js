import { t } from '../../shared/i18n.js';
import { createRequestId } from '../state/answers.js';
import { showToast } from '../state/toast.js';

/** @import { Request } from '../../shared/protocol.js' */
/** @import { Listener } from '../state/answers.js' */
/** @import { Page } from '../state/page.js' */

/**
 * Send a request, unless the page waits in a queue.
 *
 * @param {Page} page
 * @param {Request} request
 * @returns {boolean} Whether it was sent.
 */
export const trySend = (page, request) => !page.connection.queuePosition && page.send(request);

/**
 * Why a request could not be sent.
 *
 * @param {Page} page
 */
export const unsentText = (page) =>
  page.connection.queuePosition
    ? t('The server is full and your cluster has not started yet, so nothing was done.')
    : t('There is no connection, so nothing was done. Try again when it is back.');

/**
 * Send a request of the user, or tell them why it cannot be sent.
 *
 * @param {Page} page
 * @param {Request} request
 * @returns {boolean} Whether it was sent.
 */
export function send(page, request) {
  const isSent = trySend(page, request);
  if (!isSent) showToast(page, unsentText(page), { isError: true });
  return isSent;
}

/**
 * Send a request, and call `onAnswer` when the server has carried it out or refused it, or the connection is
 * lost.
 *
 * @param {Page} page
 * @param {Request} request
 * @param {Listener} onAnswer
 * @param {typeof send} sendRequest
 * @returns {boolean} Whether it was sent. If not, `onAnswer` is never called.
 */
export function sendAndExpect(page, request, onAnswer, sendRequest = trySend) {
  const id = createRequestId();
  // The server needs `do` and `id` first; see the protocol.
  const isSent = sendRequest(page, Object.assign({ do: request.do, id }, request));
  if (isSent) page.answers.expect(id, onAnswer);
  return isSent;
}
