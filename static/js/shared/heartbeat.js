/**
 * WebSockets that notice a silent server. After a network failure, browsers close a socket only minutes
 * later, so the server sends a heartbeat at least every three seconds (sandbox/web/heartbeat.py). All sockets
 * of the site are opened here.
 */

const PAGE = Math.random().toString(36).slice(2); // lets the server end a socket that this page has given up
const BEAT = '{"kind":"beat"}';
const SILENCE_MAX = 8; // seconds without a message; allows two late heartbeats
const LOST = 1006; // the browser's close code for a broken connection
const MOVED = 4012; // another server takes over; the page treats that like a broken connection

/**
 * Open a WebSocket that closes with code 1006 after SILENCE_MAX seconds without a message, also while
 * connecting. `heardAt` is the time of the last message (performance.now()).
 *
 * @param {string | URL} url
 * @returns {WebSocket & {heardAt: number}}
 */
export function openSocket(url) {
  const address = new URL(url, location.href);
  address.searchParams.set('beat', '1');
  address.searchParams.set('page', PAGE);
  const socket = Object.assign(new WebSocket(address), { heardAt: performance.now() });
  let quiet = 0,
    isLost = false;
  // Count ticks instead of measuring time: a suspended page receives nothing, but that is no silence of the
  // server.
  const timer = setInterval(() => {
    quiet += 1;
    if (quiet >= SILENCE_MAX) lose();
  }, 1000);
  const lose = () => {
    isLost = true;
    clearInterval(timer);
    socket.close();
    socket.dispatchEvent(new CloseEvent('close', { code: LOST }));
  };
  /**
   * Registered before all other listeners, so it can hide events from them.
   *
   * @param {Event} event
   */
  const first = (event) => {
    quiet = 0;
    if (event.type === 'message') socket.heardAt = performance.now();
    if (event.type === 'close') clearInterval(timer);
    if (/** @type {CloseEvent} */ (event).code === MOVED && !isLost) lose();
    const isOurs = !event.isTrusted; // the close event above, or a message that a page delayed
    const isBeat = /** @type {MessageEvent} */ (event).data === BEAT;
    if (isBeat || (isLost && !isOurs)) event.stopImmediatePropagation();
  };
  for (const type of ['open', 'message', 'error', 'close']) socket.addEventListener(type, first);
  return socket;
}
