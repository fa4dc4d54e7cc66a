"""Sends the frames, verdicts and views of the sandboxes to their connections."""

import time
from uuid import UUID

from k8sarch.sandbox.engine.core.frames import Update, describe_branches, describe_comparison
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.engine.delivery.connection import CLOSER, Connection
from k8sarch.sandbox.engine.delivery.connections import Connections
from k8sarch.sandbox.engine.delivery.verdicts import Verdicts
from k8sarch.sandbox.engine.delivery.views import Views
from k8sarch.sandbox.protocol.messages import encode


class Publisher:
    """Turns what `worker` has computed into messages."""

    def __init__(self, worker: Worker, connections: Connections, verdicts: Verdicts, views: Views) -> None:
        self._worker, self._connections, self._verdicts, self._views = worker, connections, verdicts, views
        self._moves: dict[Connection, tuple[UUID, str]] = {}  # unanswered: the sandbox and the request ID

    async def send_everything(self, sandbox_id: UUID) -> None:
        """Send the whole projection and all branches to every connection."""
        sandbox, connections = self._worker.sandboxes[sandbox_id], self._connections
        await connections.send_projection(sandbox_id, self._worker.build_projection(sandbox))
        await connections.broadcast(sandbox_id, self._worker.answer(sandbox, describe_branches, sandbox))
        await connections.broadcast(sandbox_id, describe_comparison(sandbox))

    async def send_frame(self, sandbox_id: UUID, frame: Update, now: float) -> None:
        """Send a frame of the worker, or a projection after a jump, with the notices and the verdict that
        belong to it."""
        if sandbox_id not in self._connections.streams:  # deleted in the meantime
            return
        if frame["kind"] == "projection":
            verdict = frame["verdict"]
            await self._connections.send_projection(sandbox_id, frame)
        else:
            verdict = frame.pop("judged", None)
            self._connections.add_frame(sandbox_id, frame, now)
        sandbox = self._worker.sandboxes.get(sandbox_id)
        if sandbox is None:  # deleted in the meantime
            return
        sandbox.output.has_chatter = CLOSER in self._connections.get_detail_levels(sandbox_id)
        notices, sandbox.output.notices = sandbox.output.notices, []
        await self._connections.send_notices(sandbox_id, notices, now)
        if verdict is not None:
            self._verdicts.add(sandbox_id, verdict)

    async def update_stream(self, sandbox: Sandbox) -> None:
        """Put what has changed into the stream now, instead of at the next tick. Call this before a page
        joins the stream, so that no earlier state can reach it afterwards."""
        if sandbox.viewers and sandbox.timeline.is_delivered:
            frame = self._worker.take_update(sandbox, time.perf_counter())
            if frame is not None:
                await self.send_frame(sandbox.id, frame, time.monotonic())

    async def send_result(self, sandbox: Sandbox) -> None:
        """Show the result of a command at once."""
        await self.update_stream(sandbox)
        await self._connections.send_frames(sandbox.id, time.monotonic())

    async def send_last_output(self, sandbox: Sandbox, reason: str) -> None:
        """Answer all lines of a sandbox that is about to be replaced. Those that still run get `reason`."""
        sandbox.abandon_lines(reason)
        notices, sandbox.output.notices = sandbox.output.notices, []
        await self._connections.send_notices(sandbox.id, notices, time.monotonic())

    async def confirm_after_arrival(self, sandbox_id: UUID, connection: Connection, request_id: str) -> None:
        """Answer a move in time once the page has its destination. An earlier move that still waits is
        replaced by this one, and answered now."""
        await self._confirm_move(connection)
        self._moves[connection] = sandbox_id, request_id

    async def _confirm_move(self, connection: Connection) -> None:
        if move := self._moves.pop(connection, None):
            sandbox_id, request_id = move
            await self._connections.send(sandbox_id, connection, encode({"kind": "done", "id": request_id}))

    async def _confirm_arrivals(self) -> None:
        for connection in list(self._moves):
            move = self._moves.get(connection)
            sandbox = move and self._worker.sandboxes.get(move[0])
            if not sandbox or sandbox.stopped or sandbox.timeline.is_delivered:
                await self._confirm_move(connection)

    async def send_due(self, now: float) -> None:
        """Send the frames that are due at `now` (monotonic), what is new in the views, and the answers to
        the moves that have arrived."""
        for sandbox_id in self._connections.list_due_sandboxes(now):
            await self._connections.send_frames(sandbox_id, now)
        for sandbox_id, text, connections in self._views.due():
            for connection in connections:
                await self._connections.send(sandbox_id, connection, text)
        await self._confirm_arrivals()
