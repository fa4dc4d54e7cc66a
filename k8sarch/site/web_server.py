"""Daphne, with limits on what a client may send.

Daphne calls the application only when the whole body of a request has arrived. Until then Twisted keeps the
body, however large, in memory or in a temporary file. So the size is checked here, before anything is kept:
from `Content-Length`, or, for a chunked body, at the first byte over the limit.

The number of connections without a complete request is limited. A new one closes the oldest, so a client that
opens thousands and sends little cannot lock out others.

If a client reads slowly, Twisted buffers the output for it in memory. When all buffers together exceed the
limit, the connection with the largest one is closed. The acknowledgements of a page do not help here, because
a client can acknowledge messages that it has not read.

The sockets that show a cluster are compressed (RFC 7692) if the client offers it, as browsers do.
"""

import time
from collections import deque
from collections.abc import Callable, Iterable
from io import BytesIO
from itertools import islice
from typing import Any

import daphne.server  # first: it installs Twisted's reactor
from autobahn.websocket.compress import PerMessageDeflateOffer, PerMessageDeflateOfferAccept
from daphne.http_protocol import HTTPFactory, WebRequest
from daphne.ws_protocol import WebSocketFactory, WebSocketProtocol
from twisted.internet.protocol import connectionDone
from twisted.protocols.basic import LineReceiver
from twisted.python.failure import Failure
from twisted.web.http import HTTPChannel

from k8sarch.site.limits import (
    BODIES_AT_ONCE_MAX,
    CHUNK_BYTES_MIN,
    CHUNKS_UNCHECKED,
    FRAMES_A_SECOND,
    FRAMES_BURST,
    IDLE_CONNECTIONS_MAX,
    IMPORT_BODY_BYTES_MAX,
    IMPORT_PATH,
    IMPORTS_AT_ONCE_MAX,
    MESSAGE_BYTES_READ_MAX,
    MESSAGES_WAITING_MAX,
    REFUSED_BYTES_MAX,
    REFUSED_SECONDS_MAX,
    SMALL_BODY_BYTES,
    UNSENT_BYTES_MAX,
    WAITING_BYTES_MAX,
    Bucket,
)

# The compressor of each socket takes 54 KiB. With zlib's defaults it takes 262 KiB, and saves 4 % more.
DEFLATE_WINDOW_BITS = 13
DEFLATE_MEMORY_LEVEL = 5
# Frames are read in batches, so that bursts on many sockets do not block the event loop.
FRAMES_IN_A_ROW = 8
SHORT_PAUSE = 0.05  # seconds between two batches
# Connections that the system keeps until the server accepts them, because a class connects at once.
CONNECTIONS_QUEUED_MAX = 1_024

# Not the sockets of a class: they mix secrets with text that learners write, and sizes could reveal them.
COMPRESSED_PATHS = ("/ws/home/", "/ws/sandbox/", "/ws/sandboxes/", "/ws/lessons/")


class SmallChunks(Exception):
    """The chunks of a body are smaller than any that a useful client sends."""


class Request(WebRequest):
    """A request whose form is parsed by the application, and not by Twisted in the event loop as well."""

    def __init__(self, channel: HTTPChannel, queued: object) -> None:
        super().__init__(channel, queued, parsePOSTFormSubmission=False)
        self.chunks = 0

    def gotLength(self, length: int | None) -> None:
        if self.channel.is_import:  # Twisted would write its secrets to a temporary file
            self.content = BytesIO()
        else:
            super().gotLength(length)

    def handleContentChunk(self, data: bytes) -> None:
        """Store a part of the body. Raises SmallChunks."""
        super().handleContentChunk(data)
        self.chunks += 1
        is_checked = self.channel.length is None and self.chunks > CHUNKS_UNCHECKED
        if is_checked and self.content.tell() < self.chunks * CHUNK_BYTES_MIN:
            raise SmallChunks


class Oldest:
    """Connections in order of arrival. If there are too many, the oldest one is closed."""

    def __init__(self, size_max: int) -> None:
        self._size_max = size_max
        self.connections: dict[Connection, None] = {}

    def add(self, connection: "Connection") -> None:
        """Add the connection, or move it to the end."""
        self.discard(connection)
        self.connections[connection] = None
        if len(self.connections) > self._size_max:
            oldest = next(iter(self.connections))
            self.discard(oldest)
            oldest.transport.abortConnection()

    def discard(self, connection: "Connection") -> None:
        """Remove the connection if it is here."""
        self.connections.pop(connection, None)


class Unsent:
    """Limits the output that is buffered for slow clients. Beyond the limit, the connection with the largest
    buffer is closed."""

    def __init__(self, size_max: int) -> None:
        self._size_max = size_max
        self.size = 0
        self._transports: dict[Any, int] = {}

    def begin(self, transport: Any) -> None:
        """Count for this transport from now on, because its buffer is full."""
        self._transports.setdefault(transport, 0)

    def add(self, transport: Any, size: int) -> None:
        """Count `size` more bytes if the client is behind."""
        if transport not in self._transports:
            return
        self._transports[transport] += size
        self.size += size
        while self.size > self._size_max:
            slowest = max(self._transports, key=self._transports.__getitem__)
            self.discard(slowest)
            slowest.abortConnection()

    def discard(self, transport: Any) -> None:
        """Stop counting: everything is sent, or the connection is closed."""
        self.size -= self._transports.pop(transport, 0)


class Connection(HTTPChannel):
    """A client's connection. A request must arrive within `timeOut` seconds, even if the client keeps
    sending."""

    transport: Any  # a TCP connection; Twisted's annotation has only what every transport has

    def __init__(self) -> None:
        super().__init__()
        self.chunked_bytes = 0
        self.refused_bytes: int | None = None  # bytes that arrived after a refusal

    @property
    def is_import(self) -> bool:
        return self._path == IMPORT_PATH.encode()

    @property
    def body_bytes_max(self) -> int:
        return IMPORT_BODY_BYTES_MAX if self.is_import else self.factory.server.body_bytes_max

    def connectionMade(self) -> None:
        super().connectionMade()
        self.factory.idle.add(self)

    def connectionLost(self, reason: Failure = connectionDone) -> None:
        self.factory.idle.discard(self)
        self.factory.sending.discard(self)
        self.factory.importing.discard(self)
        self.factory.server.unsent.discard(self.transport)
        super().connectionLost(reason)

    def dataReceived(self, data: bytes) -> None:
        if self.refused_bytes is not None:
            self.drop(data)
            return
        # HTTPChannel would restart the timeout here, so that one byte a minute would keep a connection open.
        LineReceiver.dataReceived(self, data)

    def lineReceived(self, line: bytes) -> None:
        if not self.requests:  # the first line of a request
            self.resetTimeout()
            self.factory.idle.add(self)
        super().lineReceived(line)

    def allHeadersReceived(self) -> None:
        self.chunked_bytes = 0
        headers = self.requests[-1].requestHeaders
        # Daphne would let any client move the site to another path with this header.
        headers.removeHeader(b"daphne-root-path")
        # Daphne raises an exception if this header is not ASCII.
        if not b"".join(headers.getRawHeaders(b"sec-websocket-protocol", [])).isascii():
            headers.removeHeader(b"sec-websocket-protocol")
        if self.length is not None and self.length > self.body_bytes_max:
            self.refuse_body()
            return
        super().allHeadersReceived()
        if self.length is None or self.length > SMALL_BODY_BYTES:  # None: a chunked body
            self.factory.idle.discard(self)
            queue = self.factory.importing if self.is_import else self.factory.sending
            queue.add(self)

    def allContentReceived(self) -> None:
        self.factory.idle.discard(self)
        self.factory.sending.discard(self)
        self.factory.importing.discard(self)
        super().allContentReceived()

    def requestDone(self, request: Request) -> None:
        self.factory.idle.add(self)
        # Close the connection if Daphne rejected the request. Many pipelined ones would block the event loop.
        if request.application_queue is None:
            self.persistent = False
        super().requestDone(request)  # starts the next request, if it has already arrived

    def rawDataReceived(self, data: bytes) -> None:
        if self.refused_bytes is not None:
            return
        if self.length is None:  # a chunked body is arriving
            self.chunked_bytes += len(data)
            if self.chunked_bytes > self.body_bytes_max:
                self.refuse_body()
                return
        try:
            super().rawDataReceived(data)
        except SmallChunks:
            message = (
                f"The chunks of this body have less than {CHUNK_BYTES_MIN} bytes. Nothing was changed.\n"
            )
            self.refuse("400 Bad Request", "text/plain; charset=utf-8", message.encode())

    def write(self, data: bytes) -> None:
        super().write(data)
        self.factory.server.unsent.add(self.transport, len(data))

    def writeSequence(self, parts: Iterable[bytes]) -> None:
        parts = list(parts)
        super().writeSequence(parts)
        self.factory.server.unsent.add(self.transport, sum(map(len, parts)))

    def pauseProducing(self) -> None:
        """Called when the buffer of the transport is full, also after the connection became a WebSocket."""
        self.factory.server.unsent.begin(self.transport)
        super().pauseProducing()

    def resumeProducing(self) -> None:
        self.factory.server.unsent.discard(self.transport)
        super().resumeProducing()

    def refuse_body(self) -> None:
        """Answer that the body is too large, and close."""
        self.refuse("413 Content Too Large", *self.factory.server.body_refusal(self._path.decode("latin-1")))

    def refuse(self, status: str, content_type: str, text: bytes) -> None:
        """Answer before the whole body has arrived, and close.

        The rest of the body is read and dropped for a moment: if the connection were closed at once, a
        browser would report a broken connection instead of the response.
        """
        head = (
            f"HTTP/1.1 {status}\r\n"
            f"Content-Type: {content_type}\r\nContent-Length: {len(text)}\r\nConnection: close\r\n\r\n"
        )
        self.refused_bytes = 0
        self.transport.write(head.encode() + text)
        self.transport.loseWriteConnection()
        self.setTimeout(REFUSED_SECONDS_MAX)

    def drop(self, data: bytes) -> None:
        """Drop what a client sends after a refusal, up to a limit."""
        self.refused_bytes = (self.refused_bytes or 0) + len(data)
        if self.refused_bytes > REFUSED_BYTES_MAX:
            self.transport.abortConnection()

    def timeoutConnection(self) -> None:
        if self.refused_bytes is None:
            super().timeoutConnection()
        else:
            self.transport.abortConnection()


class ConnectionFactory(HTTPFactory):
    """Makes the connections of a `Server`."""

    protocol = Connection

    def __init__(self, server: "Server") -> None:
        super().__init__(server)
        self.idle = Oldest(IDLE_CONNECTIONS_MAX)
        self.sending = Oldest(BODIES_AT_ONCE_MAX)
        self.importing = Oldest(IMPORTS_AT_ONCE_MAX)

    def buildProtocol(self, address: Any) -> Connection:
        connection = super().buildProtocol(address)
        connection.requestFactory = Request
        return connection


def _accept_deflate(offers: list[Any]) -> PerMessageDeflateOfferAccept | None:
    """Choose among a client's offers of compression. The limit of the length also applies to a message after
    decompression."""
    offer = next((offer for offer in offers if isinstance(offer, PerMessageDeflateOffer)), None)
    if offer is None:
        return None
    return PerMessageDeflateOfferAccept(
        offer,
        window_bits=min(DEFLATE_WINDOW_BITS, offer.request_max_window_bits or DEFLATE_WINDOW_BITS),
        mem_level=DEFLATE_MEMORY_LEVEL,
        max_message_size=MESSAGE_BYTES_READ_MAX,
    )


class Socket(WebSocketProtocol):
    """A WebSocket whose client may send only short messages, and not too many at once.

    Daphne's own limit of the length counts for both directions, and a full cluster's projection is longer.
    """

    def __init__(self) -> None:
        super().__init__()
        self.frames = Bucket(FRAMES_A_SECOND, FRAMES_BURST)
        self.is_paused = False
        self.in_a_row = 0  # frames read since control last returned to the event loop
        self.sizes: deque[int] = deque(maxlen=MESSAGES_WAITING_MAX)  # bytes per message, newest first

    def onConnect(self, request: Any) -> Any:
        if request.path.startswith(COMPRESSED_PATHS):
            self.perMessageCompressionAccept = _accept_deflate
        return super().onConnect(request)

    def consumeData(self) -> None:
        self.in_a_row = 0
        super().consumeData()

    def processData(self) -> bool:
        """Process the next frame. Pause briefly after FRAMES_IN_A_ROW frames. Pause for a second if the
        client exceeds its rate limit, or if the application's queue is full."""
        if self.is_paused:
            return False
        if self.current_frame is None and self.data:
            if self.in_a_row >= FRAMES_IN_A_ROW:
                self.pause(SHORT_PAUSE)
            elif self.is_behind() or not self.frames.takes(time.monotonic()):
                self.pause(1)
            self.in_a_row += 1
        return not self.is_paused and super().processData()

    def onMessage(self, payload: bytes, isBinary: bool) -> None:
        self.sizes.appendleft(len(payload))
        super().onMessage(payload, isBinary)

    def is_behind(self) -> bool:
        """Whether the application's queue has reached its limit of messages or bytes."""
        waiting = self.application_queue.qsize() if hasattr(self, "application_queue") else 0
        return waiting >= MESSAGES_WAITING_MAX or sum(islice(self.sizes, waiting)) >= WAITING_BYTES_MAX

    def pause(self, seconds: float) -> None:
        """Read nothing for a while."""
        self.is_paused = True
        self.transport.pauseProducing()
        self.factory.reactor.callLater(seconds, self.read_on)

    def read_on(self) -> None:
        """Continue to read after a pause."""
        self.is_paused = False
        self.transport.resumeProducing()
        self.consumeData()

    def sendData(self, data: bytes, sync: bool = False, chopsize: int | None = None) -> None:
        super().sendData(data, sync, chopsize)
        self.factory.server_class.unsent.add(self.transport, len(data))

    def connectionLost(self, reason: Failure = connectionDone) -> None:
        self.factory.server_class.unsent.discard(self.transport)
        super().connectionLost(reason)

    def onMessageFrameBegin(self, length: int) -> None:
        super().onMessageFrameBegin(length)
        size = self.message_data_total_length
        if size > MESSAGE_BYTES_READ_MAX and not self.failedByMe:
            self._max_message_size_exceeded(size, MESSAGE_BYTES_READ_MAX, "this message is too long")


daphne.server.HTTPFactory = ConnectionFactory  # Daphne has no setting for it
WebSocketFactory.protocol = Socket


class Server(daphne.server.Server):
    """Daphne's server with limits. `body_refusal` takes the path of a request, and returns the content type
    and text of the response to a body over the limit."""

    def __init__(
        self, *, body_bytes_max: int, body_refusal: Callable[[str], tuple[str, bytes]], **options: Any
    ) -> None:
        super().__init__(websocket_max_message_size=0, websocket_max_frame_size=0, **options)  # see `Socket`
        self.body_bytes_max = body_bytes_max
        self.body_refusal = body_refusal
        self.unsent = Unsent(UNSENT_BYTES_MAX)
