/**
 * The connection to a sandbox. It reconnects by itself and tells the server which change was shown last.
 *
 * Close codes from 4400 are refusals by the server (4404 not found or no access, 4429 too many viewers). They
 * are shown, and the page does not reconnect.
 */
import { openSocket } from '../../shared/heartbeat.js';
import { t } from '../../shared/i18n.js';

/** @import { Request, ServerMessage } from '../../shared/protocol.js' */
/** @import { Connection } from '../state/connection.js' */

/** @typedef {Pick<Connection, 'isOpen' | 'lostAt' | 'retryAt' | 'finalError' | 'lastError'>} Status */

/**
 * @typedef {object} Client
 * @property {() => Request} hello Returns the first request on a new socket.
 * @property {(message: ServerMessage) => void} onMessage
 * @property {(status: Status) => void} onStatus
 */

/**
 * Connect, and return the function that sends a request. That returns false if there is no connection.
 * An empty URL stands for the socket of the page's current address.
 *
 * @typedef {(url: string, client: Client) => (request: Request) => boolean} Connect
 */

// Milliseconds between two attempts to connect. The wait doubles after each.
const FIRST_WAIT = 500;
const LONGEST_WAIT = 10_000;
// Messages are acknowledged after so many messages, bytes or milliseconds.
const ACK_MESSAGES = 16;
const ACK_BYTES = 128 * 1024;
const ACK_DELAY = 5000;
const REFUSED_FROM = 4400;
const GONE = t('This sandbox was deleted, or you do not have access to it. Open one from My sandboxes.');

/** @type {Status} */
export const CONNECTED = { isOpen: true, lostAt: 0, retryAt: 0, finalError: '', lastError: '' };

/** @type {Connect} */
export const connect = (url, { hello, onMessage, onStatus }) => {
  let current = /** @type {WebSocket | null} */ (null);
  let wait = FIRST_WAIT;
  let lostAt = performance.now();
  let lastError = ''; // the last error before a refusal is its reason
  let isOpen = false;

  function open() {
    const socketUrl = new URL(url || `/ws${location.pathname}`, location.href);
    socketUrl.protocol = location.protocol === 'https:' ? 'wss:' : 'ws:';
    const socket = openSocket(socketUrl);
    const acknowledge = createAcknowledger(socket);
    current = socket;
    socket.onopen = () => send(socket, hello());
    socket.onmessage = ({ data }) => {
      if (socket !== current) return;
      acknowledge(data.length);
      wait = FIRST_WAIT;
      isOpen = true;
      onStatus(CONNECTED);
      /** @type {ServerMessage} */
      const message = JSON.parse(data);
      lastError = message.kind === 'error' ? message.message : '';
      onMessage(message);
    };
    socket.onclose = ({ code }) => {
      if (socket === current) onLost(code, socket.heardAt);
    };
  }

  /**
   * @param {number} code
   * @param {number} heardAt
   */
  function onLost(code, heardAt) {
    if (isOpen) lostAt = heardAt;
    current = null;
    isOpen = false;
    const finalError = code >= REFUSED_FROM && code < 5000 ? lastError || GONE : '';
    // The jitter keeps a class from reconnecting all at once.
    const retryAt = performance.now() + wait * (0.8 + 0.4 * Math.random());
    onStatus({ isOpen, lostAt, retryAt, finalError, lastError });
    wait = Math.min(wait * 2, LONGEST_WAIT);
    if (!finalError) setTimeout(open, retryAt - performance.now());
  }

  open();
  return (request) => send(current, request);
};

/**
 * @param {WebSocket | null} socket
 * @param {Request} request
 * @returns {boolean} Whether it was sent.
 */
function send(socket, request) {
  if (socket?.readyState !== WebSocket.OPEN) return false;
  socket.send(JSON.stringify(request));
  return true;
}

/**
 * Tells the server how many messages have arrived, so that it knows whether this page keeps up. Timers are
 * slow in hidden tabs, so these acknowledge each message.
 *
 * @param {WebSocket} socket
 * @returns {(bytes: number) => void}
 */
function createAcknowledger(socket) {
  let received = 0;
  let acknowledged = 0;
  let bytes = 0;
  let timer = 0;
  const flush = () => {
    clearTimeout(timer);
    timer = bytes = 0;
    if (acknowledged < received && send(socket, { do: 'seen', number: received })) acknowledged = received;
  };
  return (size) => {
    received += 1;
    bytes += size;
    if (document.hidden || received - acknowledged >= ACK_MESSAGES || bytes >= ACK_BYTES) flush();
    else timer ||= setTimeout(flush, ACK_DELAY);
  };
}
