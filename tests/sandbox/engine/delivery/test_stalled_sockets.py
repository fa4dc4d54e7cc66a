"""Back pressure in a real server, with sockets that never read."""

import asyncio
import base64
import os
import socket
from http.cookiejar import CookieJar
from pathlib import Path
from urllib.request import HTTPCookieProcessor, build_opener

import orjson
import psutil
import websockets

from k8sarch.sandbox.limits import UNACKED_BYTES_MAX
from tests.support.servers import Server
from tests.support.timeouts import TIMEOUT


def cookies_of(address: str) -> str:
    """Return the Cookie header of a browser that has opened this URL."""
    jar = CookieJar()
    build_opener(HTTPCookieProcessor(jar)).open(address, timeout=TIMEOUT).close()
    return "; ".join(f"{cookie.name}={cookie.value}" for cookie in jar)


def handshake(address: str, cookie: str) -> socket.socket:
    """Open a raw WebSocket to the home page's cluster, with a small receive buffer."""
    host_name, port = address.removeprefix("http://").split(":")
    connection = socket.socket()
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    connection.connect((host_name, int(port)))
    key = base64.b64encode(os.urandom(16)).decode()
    connection.sendall(
        f"GET /ws/home/ HTTP/1.1\r\nHost: {host_name}:{port}\r\nOrigin: {address}\r\nCookie: {cookie}\r\n"
        f"Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Key: {key}\r\n"
        "Sec-WebSocket-Version: 13\r\n\r\n".encode()
    )
    answer = b""
    while b"\r\n\r\n" not in answer:
        answer += connection.recv(1)
    assert b" 101 " in answer.split(b"\r\n")[0]
    return connection


def unread_bytes(connection: socket.socket, expected: int) -> int:
    """Drain the socket and return the number of bytes. Wait for at least `expected` bytes."""
    connection.settimeout(TIMEOUT)
    size = 0
    try:
        while block := connection.recv(1 << 16):
            size += len(block)
            if size > expected:
                connection.settimeout(2)
    except TimeoutError:
        return size
    raise AssertionError("the server closed the socket")


def masked(text: str) -> bytes:
    """A text frame as a client sends it (RFC 6455, masked with zeros)."""
    data = text.encode()
    return bytes([0x81, 0x80 | len(data)]) + b"\0\0\0\0" + data


async def test_sockets_that_never_read_use_bounded_memory(tmp_path: Path):
    """Six clients request the projection repeatedly and never read a response."""
    server = Server(tmp_path).start()
    try:
        cookie = cookies_of(f"{server.address}/")
        process = psutil.Process(server.process.pid)
        origin = {"Origin": server.address, "Cookie": cookie}
        async with websockets.connect(
            f"ws{server.address[4:]}/ws/home/", additional_headers=origin, max_size=None
        ) as reader:
            await reader.send('{"do":"hello"}')
            await reader.recv()
            before = process.memory_info().rss
            stalled = [handshake(server.address, cookie) for _ in range(6)]
            hello = masked('{"do":"hello"}')
            for _ in range(55):  # 55 projections of 20 KB and more: past the budget of each
                for each in stalled:
                    each.sendall(hello)
            number, rows = 1, []
            await reader.send('{"do":"inject","fault":"power_off","machine":"worker-2"}')
            while "worker-2" not in {row[1] for row in rows if row[0] == "machines"}:
                rows += orjson.loads(await asyncio.wait_for(reader.recv(), TIMEOUT)).get("rows", [])
                number += 1
            await reader.send(orjson.dumps({"do": "seen", "number": number}).decode())
            grown = process.memory_info().rss - before
            backlog = await asyncio.to_thread(unread_bytes, stalled[0], UNACKED_BYTES_MAX // 2)
        for each in stalled:
            each.close()
    finally:
        server.stop()

    assert backlog > UNACKED_BYTES_MAX / 2, "it was sent too little to prove anything"
    assert backlog <= UNACKED_BYTES_MAX + 64 * 1024, f"{backlog} bytes waited for one that did not read"
    assert grown < 40 * 1024 * 1024, f"{grown / 2**20:.0f} MiB for six sockets of at most 1 MiB unseen each"
