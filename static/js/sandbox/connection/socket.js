/** The connection to a sandbox. It reconnects by itself and tells the server which change was shown last.
 *
 * Close codes from 4400 are refusals by the server (4404 not found or no access, 4429 too many viewers). They are shown, and the page does
 * not reconnect. */
import { openSocket } from './heartbeat.js';
import { t } from '../i18n.js';

const FIRST_WAIT = 500,
  LONGEST_WAIT = 10_000; // milliseconds; the wait doubles after each attempt
const SEEN_EACH = 16, // messages between two acknowledgements, or
  SEEN_BYTES = 128 * 1024,
  SEEN_AFTER = 5000; // milliseconds after the first unacknowledged message
const REFUSED_FROM = 4400;
const GONE = t('This sandbox was deleted, or you do not have access to it. Open one from My sandboxes.');

/** @param {string} url @param {() => {since: number | null, stream: string | null, printed: number | null}} shown what was shown last
 *  @param {{message: (content: any) => void, state: (state: {open: boolean, lostAt: number, nextAt: number, final: string, refusal: string}) => void}} tell */
export function connect(url, shown, tell) {
  let socket = /** @type {WebSocket | null} */ (null);
  let wait = FIRST_WAIT,
    lostAt = performance.now(),
    refusal = '',
    isUp = false;

  const open = () => {
    const address = new URL(url, location.href);
    address.protocol = location.protocol === 'https:' ? 'wss:' : 'ws:';
    const fresh = openSocket(address);
    socket = fresh;
    const seen = createAcknowledger(fresh);
    fresh.onopen = () => fresh.send(JSON.stringify({ do: 'hello', ...shown() }));
    fresh.onmessage = ({ data }) => {
      if (fresh !== socket) return;
      seen(data.length);
      wait = FIRST_WAIT;
      isUp = true;
      tell.state({ open: true, lostAt: 0, nextAt: 0, final: '', refusal: '' });
      const content = JSON.parse(data);
      refusal = content.kind === 'error' ? content.message : ''; // the last error before a refusal is its reason
      tell.message(content);
    };
    fresh.onclose = ({ code }) => {
      if (fresh === socket) onLost(code, fresh.heardAt);
    };
  };

  const onLost = (code, heardAt) => {
    if (isUp) lostAt = heardAt;
    socket = null;
    isUp = false;
    const final = code >= REFUSED_FROM && code < 5000 ? refusal || GONE : '';
    const nextAt = performance.now() + wait * (0.8 + 0.4 * Math.random()); // random, so that a class does not reconnect all at once
    tell.state({ open: false, lostAt, nextAt, final, refusal });
    wait = Math.min(wait * 2, LONGEST_WAIT);
    if (!final) setTimeout(open, nextAt - performance.now());
  };

  open();
  return {
    /** @param {any} action @returns {boolean} whether it was sent */
    send(action) {
      if (socket?.readyState !== WebSocket.OPEN) return false;
      socket.send(JSON.stringify(action));
      return true;
    },
  };
}

/** Tells the server how many messages have arrived, so that it knows whether this page keeps up. Timers are slow in hidden tabs, so these
 * acknowledge each message.
 * @param {WebSocket} socket @returns {(bytes: number) => void} */
function createAcknowledger(socket) {
  let number = 0,
    told = 0,
    bytes = 0,
    timer = 0;
  const tell = () => {
    clearTimeout(timer);
    timer = bytes = 0;
    if (told === number || socket.readyState !== WebSocket.OPEN) return;
    told = number;
    socket.send(JSON.stringify({ do: 'seen', number }));
  };
  return (size) => {
    number += 1;
    bytes += size;
    if (document.hidden || number - told >= SEEN_EACH || bytes >= SEEN_BYTES) tell();
    else timer ||= setTimeout(tell, SEEN_AFTER);
  };
}
