"""`kubectl port-forward`: TCP connections of the user's machine to the ports of a pod.

kubectl sends SPDY inside a WebSocket. For each connection it opens two streams: one for an error, and one for
the data. Client libraries open a WebSocket for each connection instead, with two channels for each port. The
data must be HTTP: a complete request goes to the program in the pod, and its response ends the connection.
Source: client-go `tools/portforward/portforward.go`, `tunneling_connection.go`; kubelet
`pkg/cri/streaming/portforward/websocket.go`.
"""

import asyncio
import re
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from urllib.parse import parse_qs

from k8sarch.cluster import Document, StatusError
from k8sarch.gateway import spdy
from k8sarch.gateway.container_sockets import send_on_channel
from k8sarch.sandbox.limits import TUNNEL_FRAMES_BURST, TUNNEL_FRAMES_PER_SECOND
from k8sarch.site.asgi_types import Receive, Send
from k8sarch.site.limits import Bucket

THROTTLE_PAUSE = 0.05  # real seconds between two checks whether a tunnel may send again

PROTOCOL = "SPDY/3.1+portforward.k8s.io"
CHANNELS = "v4.channel.k8s.io"
PORTS_MAX = 100  # of one WebSocket; a channel has a number below 256
REQUEST_BYTES_MAX = 64 * 1024
STREAMS_MAX = 200  # of one client
LENGTH = re.compile(rb"(?im)^content-length:[ \t]*(\d{1,9})[ \t\r]*$")
# Sends (method, target, body) to the API of the cluster, and returns the status code and the body.
Ask = Callable[[str, str, Document | None], Awaitable[tuple[int, Document]]]


@dataclass(slots=True)
class Channel:
    """One TCP connection. `error`: the stream for error messages."""

    port: str
    error: int
    request: bytes = b""


class Forwarding:
    """The connections of one `kubectl port-forward`."""

    def __init__(self, path: str, receive: Receive, send: Send, ask: Ask) -> None:
        self.path, self.receive, self.send, self.ask = path, receive, send, ask
        self.reader, self.writer = spdy.Reader(), spdy.Writer()
        self.frames = Bucket(TUNNEL_FRAMES_PER_SECOND, TUNNEL_FRAMES_BURST)
        self.errors: dict[str, int] = {}  # number of a connection → its stream for errors
        self.channels: dict[int, Channel] = {}  # stream for data → its connection

    async def serve(self) -> None:
        """Answer until the client ends."""
        while (message := await self.receive())["type"] != "websocket.disconnect":
            try:
                for frame in self.reader.frames(message.get("bytes") or b""):
                    while not self.frames.takes(time.monotonic()):
                        await asyncio.sleep(THROTTLE_PAUSE)
                    await self.handle(frame)
            except spdy.BadFrame:
                await self.send({"type": "websocket.close", "code": 1002})
                return

    async def write(self, content: bytes) -> None:
        await self.send({"type": "websocket.send", "bytes": content})

    async def handle(self, frame: spdy.Frame) -> None:
        """Handle one frame. Raises BadFrame if there are too many streams."""
        if frame.type == spdy.PING:
            await self.write(self.writer.control(spdy.PING, frame.stream.to_bytes(4, "big")))
        elif frame.type == spdy.RST_STREAM:
            self.channels.pop(frame.stream, None)
        elif frame.type == spdy.SYN_STREAM:
            await self.open(frame)
        elif frame.type == spdy.DATA and frame.stream in self.channels:
            channel = self.channels[frame.stream]
            channel.request += frame.content
            if is_complete(channel.request) or frame.is_last or len(channel.request) > REQUEST_BYTES_MAX:
                del self.channels[frame.stream]
                await self.answer(frame.stream, channel)

    async def open(self, frame: spdy.Frame) -> None:
        """Accept a new stream."""
        if len(self.channels) + len(self.errors) >= STREAMS_MAX:
            raise spdy.BadFrame("too many streams")
        connection = frame.headers.get("requestid", "")
        if frame.headers.get("streamtype") == "error":
            self.errors[connection] = frame.stream
        else:
            error = self.errors.pop(connection, 0)
            self.channels[frame.stream] = Channel(frame.headers.get("port", ""), error)
        await self.write(self.writer.accept(frame.stream))

    async def answer(self, stream: int, channel: Channel) -> None:
        """Send a request to the pod, and its response to the client."""
        text, why = await _request_from_pod(self.ask, self.path, channel.port, channel.request)
        await self.write(self.writer.data(stream, text, is_last=True))
        await self.write(self.writer.data(channel.error, why, is_last=True))


class PlainForwarding:
    """The connection of a client library to one or more ports. Each port has a channel for data and one for
    errors, and each channel begins with the number of the port."""

    def __init__(self, path: str, ports: list[int], receive: Receive, send: Send, ask: Ask) -> None:
        self.path, self.ports, self.receive, self.send, self.ask = path, ports, receive, send, ask
        self.requests = [b""] * len(ports)

    async def serve(self) -> None:
        """Answer one request. When the connection to one port ends, all end, as in a kubelet."""
        for index, port in enumerate(self.ports):
            for channel in (2 * index, 2 * index + 1):
                await self.write(channel, port.to_bytes(2, "little"))
        while (message := await self.receive())["type"] != "websocket.disconnect":
            frame = message.get("bytes") or b""
            index, is_error = divmod(frame[0], 2) if frame else (0, 1)
            if is_error or index >= len(self.ports):
                continue
            self.requests[index] += frame[1:]
            request = self.requests[index]
            if is_complete(request) or len(request) > REQUEST_BYTES_MAX:
                text, why = await _request_from_pod(self.ask, self.path, str(self.ports[index]), request)
                await self.write(2 * index, text)
                await self.write(2 * index + 1, why)
                await self.send({"type": "websocket.close", "code": 1000})
                return

    async def write(self, channel: int, content: bytes) -> None:
        await send_on_channel(self.send, channel, content)


def parse_ports(query: bytes) -> list[int]:
    """The ports that a client library requests with `ports=80,443`. Empty if one of them is invalid."""
    words = ",".join(parse_qs(query.decode("ascii", "replace")).get("ports", [])).split(",")
    ports = [int(word) for word in words if word.isascii() and word.isdigit() and len(word) < 6]
    is_valid = len(ports) == len(words) <= PORTS_MAX and all(0 < port < 65_536 for port in ports)
    return ports if is_valid else []


async def _request_from_pod(ask: Ask, path: str, port: str, request: bytes) -> tuple[bytes, bytes]:
    """Send a request to the pod. Returns its response, and what went wrong."""
    if not request:
        return b"", b""
    try:
        _, result = await ask("GET", path, {"port": port, "request": request.decode("latin-1")})
    except StatusError as error:
        return b"", error.message.encode()
    why = result.get("text") or result.get("message") or ""
    return result.get("response", "").encode(), why.encode()


def is_complete(request: bytes) -> bool:
    """Whether a whole HTTP request has arrived."""
    head, end, body = request.partition(b"\r\n\r\n")
    if not end:
        return False
    length = LENGTH.search(head)
    return len(body) >= (int(length[1]) if length else 0)
