"""The web server alone, with a small application."""

import os
import select
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from websockets.sync.client import connect

from k8sarch.site.limits import UNSENT_BYTES_MAX, WAITING_BYTES_MAX
from k8sarch.site.web_server import FRAMES_IN_A_ROW
from tests.support.servers import ROOT
from tests.support.timeouts import TIMEOUT

MESSAGE = 1024 * 1024
# An application that sends each WebSocket more than the server may keep.
TALKATIVE = f"""
import asyncio

async def application(scope, receive, send):
    await receive()
    await send({{"type": "websocket.accept"}})
    for _ in range({2 * UNSENT_BYTES_MAX // MESSAGE}):
        await send({{"type": "websocket.send", "bytes": bytes({MESSAGE})}})
        await asyncio.sleep(0)
    await receive()
"""
# An application that accepts a WebSocket, and reads nothing.
BUSY = """
import asyncio

async def application(scope, receive, send):
    await receive()
    await send({"type": "websocket.accept"})
    await asyncio.Event().wait()
"""
# An application that answers the first message.
ANSWERING = """
async def application(scope, receive, send):
    await receive()
    await send({"type": "websocket.accept"})
    await receive()
    await send({"type": "websocket.send", "text": "answer"})
    await receive()
"""
SERVER = """
from k8sarch.site.web_server import Server

def print_port():
    print(server.listening_addresses[0][1], flush=True)

server = Server(
    application=application,
    endpoints=["tcp:port=0:interface=127.0.0.1"],
    ready_callable=print_port,
    body_bytes_max=0,
    body_refusal=lambda path: ("text/plain", b""),
)
server.run()
"""
HANDSHAKE = (
    "GET / HTTP/1.1\r\nHost: 127.0.0.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
    "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n"
)


@contextmanager
def serving(application: str) -> Iterator[int]:
    """Run a server with the source of an application, and yield its port."""
    command = [sys.executable, "-c", application + SERVER]
    with subprocess.Popen(command, cwd=ROOT, env=os.environ, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield int(process.stdout.readline())
        finally:
            process.kill()


def test_server_stops_reading_when_large_messages_wait():
    with serving(BUSY) as port, connect(f"ws://127.0.0.1:{port}/ws/home/", close_timeout=0) as client:
        client.send(bytes(WAITING_BYTES_MAX - 1))
        assert client.ping().wait(TIMEOUT)

        client.send(bytes(1))

        assert not client.ping().wait(0.5)


def test_application_runs_during_a_burst_of_frames():
    text, ping, pong = b"\x81\x80" + bytes(4), b"\x89\x80" + bytes(4), b"\x8a\x00"
    pings = 4 * FRAMES_IN_A_ROW
    with serving(ANSWERING) as port, socket.create_connection(("127.0.0.1", port), TIMEOUT) as client:
        client.sendall(HANDSHAKE.encode())
        answers = client.makefile("rb")
        while answers.readline().strip():
            pass
        client.sendall(text + ping * pings)
        received = answers.read(len(b"..answer" + pong * pings))

    assert received.count(pong) == pings and received.endswith(pong)


def test_unread_websocket_is_closed_above_the_buffer_limit():
    """A page acknowledges messages, but a client can acknowledge what it has not read."""
    with ExitStack() as stack:
        port = stack.enter_context(serving(TALKATIVE))
        client = stack.enter_context(socket.create_connection(("127.0.0.1", port)))
        client.sendall(HANDSHAKE.encode())
        closed = select.poll()
        closed.register(client, select.POLLHUP)

        assert closed.poll(30_000), "the server keeps everything that the client does not read"
