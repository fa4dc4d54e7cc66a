"""The WebSocket of an exercise."""

import time
from uuid import UUID

from asgiref.sync import sync_to_async
from django.utils.translation import gettext as _

from courses.practice import attempts, clocks, secrecy
from k8sarch.sandbox.api import Sandbox, is_in_memory
from k8sarch.sandbox.protocol.messages import ServerMessage
from k8sarch.sandbox.protocol.requests import Hello, Request, RequestError, Right
from k8sarch.sandbox.web.consumers import SandboxConsumer
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.sandbox.web.rights import DRIVE
from k8sarch.site.background import spawn


class ExerciseConsumer(SandboxConsumer):
    """The cluster of a learner's attempt."""

    is_exercise = True
    sitting_id: int | None = None
    _greeted_at = 0.0  # monotonic clock
    _was_in_memory = False

    async def resolve_sandbox(self) -> tuple[UUID, Right]:
        return await sync_to_async(self._open)(), DRIVE

    def _open(self) -> UUID:
        owner = known_owner(self.scope["session"])
        attempt = attempts.find(owner, self.scope["url_route"]["kwargs"]["exercise"]) if owner else None
        if attempt is None:
            raise RequestError(_("There is no such task, or your browser blocks cookies. Reload the page."))
        if obstacle := secrecy.obstacle(attempt):
            raise RequestError(obstacle[1])
        self.sitting_id = attempt.exam_id
        sandbox_id = attempts.open_sandbox(attempts.ensure_saved(attempt))
        clocks.add_wait(self.sitting_id, self.scope.get("arrived_at"))
        return sandbox_id

    async def _add_wait(self) -> None:
        await sync_to_async(clocks.add_wait)(self.sitting_id, self._greeted_at)

    async def handle(self, request: Request) -> None:
        if isinstance(request, Hello):
            self._greeted_at = time.monotonic()
            self._was_in_memory = is_in_memory(self.sandbox_id)
        await super().handle(request)

    async def send_message(self, message: ServerMessage) -> None:
        if self.sitting_id and message["kind"] == "queue" and message["place"] == 0:
            spawn(self._add_wait())  # the rest of the queue does not wait
        await super().send_message(message)

    async def before_projection(self, sandbox: Sandbox) -> None:
        # A cluster that was in memory earns no time, because its learner could keep it busy or restart it.
        if self.sitting_id and not self._was_in_memory:
            await self._add_wait()
        if not sandbox.tape.lines and sandbox.now == sandbox.tape.spec.arrival:
            sandbox.playback.play(sandbox.now)
