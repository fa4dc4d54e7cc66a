import { t } from '../../shared/i18n.js';
import { showToast } from '../state/toast.js';

/** @import { Request } from '../../shared/protocol.js' */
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
