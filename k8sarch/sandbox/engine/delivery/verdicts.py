"""Passes the verdicts of a lesson's task to the listeners that save them. A verdict is shown only after it is
saved, because the page then asks for what was saved."""

import logging
from collections.abc import Awaitable, Callable
from uuid import UUID

from django.db import DatabaseError

from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.protocol.messages import Verdict
from k8sarch.site.background import spawn

log = logging.getLogger(__name__)
Listener = Callable[[Verdict], Awaitable[None]]


class Verdicts:
    """The listeners of each sandbox, and the verdicts that are not saved yet."""

    def __init__(self, worker: Worker) -> None:
        self.worker = worker
        self._listeners: dict[UUID, dict[object, Listener]] = {}
        self.waiting: dict[UUID, list[Verdict]] = {}

    def listen(self, sandbox_id: UUID, viewer: object, listener: Listener) -> None:
        """Call `listener` with each verdict until the viewer leaves."""
        self._listeners.setdefault(sandbox_id, {})[viewer] = listener

    def leave(self, sandbox_id: UUID, viewer: object) -> None:
        listeners = self._listeners.get(sandbox_id, {})
        listeners.pop(viewer, None)
        if not listeners:
            self._listeners.pop(sandbox_id, None)

    def add(self, sandbox_id: UUID, verdict: Verdict) -> None:
        """Let the listeners save a verdict in a separate task. Without listeners it can be shown at once."""
        if not self._listeners.get(sandbox_id):
            self._settle(sandbox_id, verdict)
            return
        if sandbox_id in self.waiting:
            self.waiting[sandbox_id].append(verdict)
            return
        self.waiting[sandbox_id] = [verdict]
        spawn(self.save(sandbox_id))

    def _settle(self, sandbox_id: UUID, verdict: Verdict | None) -> None:
        """Let the next frame show a verdict. None has the task judged again instead."""
        sandbox = self.worker.sandboxes.get(sandbox_id)
        if sandbox is None or sandbox.task is None:
            return
        if verdict is None:
            sandbox.task.announced = None
        else:
            sandbox.task.settled = verdict

    async def save(self, sandbox_id: UUID) -> None:
        """Save all waiting verdicts, in order. One that cannot be saved is judged again later."""
        waiting = self.waiting[sandbox_id]
        try:
            while waiting:
                verdict = waiting.pop(0)
                is_saved = await self.is_saved(sandbox_id, verdict)
                self._settle(sandbox_id, verdict if is_saved else None)
        finally:
            self.waiting.pop(sandbox_id, None)

    async def is_saved(self, sandbox_id: UUID, verdict: Verdict) -> bool:
        try:
            for listener in list(self._listeners.get(sandbox_id, {}).values()):
                await listener(verdict)
        except DatabaseError:
            log.warning("a verdict of sandbox %s was not saved", sandbox_id, exc_info=True)
            return False
        return True
