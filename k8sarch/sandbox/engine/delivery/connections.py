"""The open connections of each sandbox, and what is sent to them.

Each sandbox has a stream (`streams.py`), which merges frames for each level of detail. A text is encoded once
for all connections that get it.
"""

import time
from collections.abc import Callable
from contextlib import suppress
from uuid import UUID

from k8sarch.sandbox.engine.core.frames import Frame
from k8sarch.sandbox.engine.delivery.connection import Connection
from k8sarch.sandbox.engine.delivery.streams import Streams
from k8sarch.sandbox.protocol.messages import Notice, ProjectionMessage, ServerMessage, encode
from k8sarch.sandbox.protocol.requests import DetailLevel
from k8sarch.site.limits import TRY_AGAIN


class Connections:
    """All connections of this process. `on_lost` is called with each one that is or will be closed.

    `now` is always the real clock of `time.monotonic`.
    """

    def __init__(self, on_lost: Callable[[UUID, Connection], None]) -> None:
        self._on_lost = on_lost
        self.by_sandbox: dict[UUID, dict[Connection, None]] = {}  # ordered sets, oldest connection first
        self.streams: dict[UUID, Streams] = {}

    def __bool__(self) -> bool:
        return any(self.by_sandbox.values())

    def get_viewers(self, sandbox_id: UUID) -> dict[Connection, None]:
        """Return the connections that see the sandbox. Copy them for a loop that awaits."""
        return self.by_sandbox.get(sandbox_id, {})

    def add(self, sandbox_id: UUID, connection: Connection) -> None:
        self.by_sandbox.setdefault(sandbox_id, {})[connection] = None

    def remove(self, sandbox_id: UUID, connection: Connection) -> None:
        connections = self.get_viewers(sandbox_id)
        connections.pop(connection, None)
        if not connections:
            self.by_sandbox.pop(sandbox_id, None)

    def attach(self, sandbox_id: UUID, connection: Connection, number: int) -> None:
        """Let the next frames follow on a message for this connection alone, which shows that number."""
        connection.shown = number
        self.streams[sandbox_id].repeat_state(connection.level)

    # Closing

    async def close_all(self, sandbox_id: UUID, code: int = TRY_AGAIN) -> None:
        """Close the sockets of a sandbox. With TRY_AGAIN, its pages reconnect."""
        connections = list(self.get_viewers(sandbox_id))
        for connection in connections:
            self._on_lost(sandbox_id, connection)
        for connection in connections:
            with suppress(RuntimeError):  # it closed in the meantime
                await connection.close(code)

    async def close_silent(self, now: float) -> None:
        """Close the connections that have acknowledged nothing for too long."""
        for sandbox_id, connections in list(self.by_sandbox.items()):
            for connection in list(connections):
                if connection.is_silent(now):
                    self._on_lost(sandbox_id, connection)
                    await connection.close(TRY_AGAIN)

    # Sending

    async def send(self, sandbox_id: UUID, connection: Connection, text: str) -> None:
        """Send an encoded message to one connection, unless it is closed or behind."""
        if connection in self.get_viewers(sandbox_id) and not connection.is_behind:
            try:
                await connection.send(text)
            except RuntimeError:  # it closed while we were sending
                self._on_lost(sandbox_id, connection)

    async def broadcast(self, sandbox_id: UUID, message: ServerMessage) -> None:
        """Send a message to all connections of a sandbox."""
        text = encode(message)
        for connection in list(self.get_viewers(sandbox_id)):
            await self.send(sandbox_id, connection, text)

    async def send_projection(self, sandbox_id: UUID, projection: ProjectionMessage) -> None:
        """Send a whole projection to all connections. Later frames build on it."""
        streams = self.streams[sandbox_id]
        streams.restart()
        for connection in self.get_viewers(sandbox_id):
            connection.shown = projection["number"]
        projection = {**projection, "stream": streams.id}
        await self.broadcast(sandbox_id, projection)

    async def send_notices(self, sandbox_id: UUID, notices: list[Notice], now: float) -> None:
        """Send notices to all connections, after the frames that belong before them. A connection that is
        behind gets the output of kubectl when it has caught up."""
        if not notices:
            return
        streams = self.streams[sandbox_id]
        streams.hurry()
        await self.send_frames(sandbox_id, now)
        for notice in map(streams.numbered, notices):
            for connection in self.get_viewers(sandbox_id):
                if notice["kind"] == "printed" and not connection.is_behind:
                    connection.printed = notice["print"]
            await self.broadcast(sandbox_id, notice)

    # Frames

    def add_frame(self, sandbox_id: UUID, frame: Frame, now: float) -> None:
        """Put a frame into the stream. `send_frames` sends it when it is due."""
        self.streams[sandbox_id].add(frame, now, self.get_detail_levels(sandbox_id))

    def get_detail_levels(self, sandbox_id: UUID) -> set[DetailLevel]:
        return {connection.level for connection in self.get_viewers(sandbox_id)}

    def list_due_sandboxes(self, now: float) -> list[UUID]:
        """Return the sandboxes for which `send_frames` has something to do."""
        return [sandbox_id for sandbox_id, streams in self.streams.items() if streams.due_at <= now]

    async def send_frames(self, sandbox_id: UUID, now: float) -> None:
        """Send the frames that are due, each to the connections of its level of detail."""
        streams = self.streams.get(sandbox_id)
        if streams is None:
            return
        for level, frame in streams.due(now):
            recipients = [
                connection
                for connection in self.get_viewers(sandbox_id)
                # a frame needs a projection to build on
                if connection.level == level and connection.shown is not None
            ]
            if not recipients:
                continue
            text = encode(frame)
            for connection in recipients:
                if connection in self.get_viewers(sandbox_id):  # it did not close in the meantime
                    connection.shown = frame["number"]
                    await self.send(sandbox_id, connection, text)

    async def set_detail_level(self, sandbox_id: UUID, connection: Connection, level: DetailLevel) -> None:
        """Change the level of detail of a connection, and send it at once what it has missed."""
        if connection not in self.get_viewers(sandbox_id) or connection.level == level:
            return
        connection.level = level
        if connection.shown is None or connection.is_behind:
            return
        frame = self.merge_missed_frames(sandbox_id, connection.shown)
        if frame is not None:
            self.attach(sandbox_id, connection, frame["number"])
            await self.send(sandbox_id, connection, encode(frame))

    def merge_missed_frames(self, sandbox_id: UUID, since: int, stream_id: str | None = None) -> Frame | None:
        """Return the changes after the number `since` as one frame. Returns None if they are no longer kept,
        or if that number belongs to an earlier stream."""
        streams = self.streams[sandbox_id]
        if stream_id is not None and stream_id != streams.id:
            return None
        return streams.gap(since, time.monotonic())
