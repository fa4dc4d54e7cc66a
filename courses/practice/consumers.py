"""The WebSocket of an exercise."""

from uuid import UUID

from asgiref.sync import sync_to_async
from django.utils.translation import gettext as _

from courses.practice import attempts, secrecy
from k8sarch.sandbox.api import Sandbox
from k8sarch.sandbox.protocol.requests import RequestError, Right
from k8sarch.sandbox.web.consumers import SandboxConsumer
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.sandbox.web.rights import DRIVE


class ExerciseConsumer(SandboxConsumer):
    """The cluster of a learner's attempt."""

    is_exercise = True

    async def resolve_sandbox(self) -> tuple[UUID, Right]:
        return await sync_to_async(self._open)(), DRIVE

    def _open(self) -> UUID:
        owner = known_owner(self.scope["session"])
        attempt = attempts.find(owner, self.scope["url_route"]["kwargs"]["exercise"]) if owner else None
        if attempt is None:
            raise RequestError(_("There is no such task, or your browser blocks cookies. Reload the page."))
        if obstacle := secrecy.obstacle(attempt):
            raise RequestError(obstacle[1])
        return attempts.open_sandbox(attempts.ensure_saved(attempt))

    async def before_projection(self, sandbox: Sandbox) -> None:
        if not sandbox.tape.lines and sandbox.now == sandbox.tape.spec.arrival:
            sandbox.playback.play(sandbox.now)
