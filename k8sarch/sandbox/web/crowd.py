"""The socket of a page that follows a cluster together with hundreds of others."""

from functools import cached_property
from uuid import uuid4

from django.utils.translation import gettext as _

from k8sarch.sandbox.engine.core.cpu_shares import Account
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.delivery.connection import CROWD, HIDDEN
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import CROWD_SCENES_MAX
from k8sarch.sandbox.protocol import requests
from k8sarch.sandbox.protocol.requests import Request, RequestError
from k8sarch.sandbox.web.consumers import SandboxConsumer


class CrowdConsumer(SandboxConsumer):
    """Only shows the picture. Nothing that such a page sends delays whoever drives the cluster."""

    @cached_property
    def _account(self) -> Account:
        return uuid4()

    async def before_projection(self, sandbox: Sandbox) -> None:
        if self.connection.level != HIDDEN:
            self.connection.level = CROWD

    async def handle(self, request: Request) -> None:
        match request:
            case requests.Hello() | requests.ShowScene() if not self._has_read_left():
                raise RequestError(_("This page asks faster than the server can answer. Wait a moment."))
            case requests.Hello() | requests.Seen():
                await super().handle(request)
            case requests.Attend(level):
                await super().handle(requests.Attend(HIDDEN if level == HIDDEN else CROWD))
            case requests.ShowScene():
                scenes = (await host.open(self.sandbox_id)).output.scenes
                if request in scenes or len(scenes) < CROWD_SCENES_MAX:
                    await super().handle(request)
            case _:
                raise RequestError(_("The whole class watches this cluster. Raise a hand to ask about it."))
