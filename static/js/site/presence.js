/**
 * Tells the server that an instructor has a page of this class open, so that the class keeps its clocks. The
 * console uses its own socket.
 */

const AGAIN = 5000; // milliseconds before reconnecting
const GONE = 4404; // close code: this account no longer teaches the class

const element = /** @type {HTMLElement} */ (document.querySelector('[data-presence]'));
const address = new URL(element.dataset.presence ?? '', location.href);
address.protocol = location.protocol === 'https:' ? 'wss:' : 'ws:';

function connect() {
  const socket = new WebSocket(address);
  socket.addEventListener('close', (event) => {
    if (event.code !== GONE) setTimeout(connect, AGAIN);
  });
}

connect();
