"""A TCP relay whose connections a test can cut or hold up."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Self

READ_BYTES = 65_536


class Cable:
    """Passes the connections to `port` on to `target_port`. Use it in `async with`.

    The next request that begins with `lose_response_to` arrives, but is cut when its response begins.
    """

    def __init__(self, target_port: int) -> None:
        self.lose_response_to = b""
        self._target_port = target_port
        self._writers: set[asyncio.StreamWriter] = set()
        self._held = b""
        self._has_arrived, self._is_released = asyncio.Event(), asyncio.Event()

    async def __aenter__(self) -> Self:
        self._server = await asyncio.start_server(self._serve, "127.0.0.1", 0)
        self.port = self._server.sockets[0].getsockname()[1]
        return self

    async def __aexit__(self, *_error: object) -> None:
        self._server.close()
        self.cut()

    def cut(self) -> None:
        """Break all connections."""
        for writer in self._writers:
            writer.transport.abort()

    @contextmanager
    def hold(self, start: bytes) -> Iterator[asyncio.Event]:
        """Hold up the requests that begin with `start` during the block. The first one sets the event."""
        self._held, self._has_arrived, self._is_released = start, asyncio.Event(), asyncio.Event()
        try:
            yield self._has_arrived
        finally:
            self._held = b""
            self._is_released.set()

    async def _serve(self, requests: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
        with suppress(OSError, asyncio.CancelledError):  # Python 3.11 would log a cancellation as an error
            head = await requests.read(READ_BYTES)
            if self._held and head.startswith(self._held):
                self._has_arrived.set()
                await self._is_released.wait()
            responses, target = await asyncio.open_connection("127.0.0.1", self._target_port)
            target.write(head)
            sending = asyncio.create_task(self._copy(requests, target))
            if self.lose_response_to and head.startswith(self.lose_response_to):
                self.lose_response_to = b""
                await responses.read(1)
                client.transport.abort()
            else:
                await self._copy(responses, client)
            await sending
        client.close()

    async def _copy(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._writers.add(writer)
        with suppress(OSError):
            while part := await reader.read(READ_BYTES):
                writer.write(part)
                await writer.drain()
        self._writers.discard(writer)
        writer.close()
