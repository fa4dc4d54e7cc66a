"""Requests to the ports of the workstation on which `kubectl port-forward` and `kubectl proxy` listen.

Other lines of the terminal send them with curl and wget. Such a verb has its ports in `ports`, and answers
each request in `serve`, until it is ended.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from ..kernel.clock import Instant
from ..shell.call import Later
from ..shell.commands.network import HttpRequest, HttpResponse

if TYPE_CHECKING:
    from ..terminal.script import Script
    from ..terminal.terminal import Kubectl


LOCALHOST = "127.0.0.1"


@dataclass(eq=False, slots=True)
class LocalRequest:
    """A request to a local port. `script`: the line that waits for `reply`."""

    request: HttpRequest
    reply: Later
    script: Script
    began: Instant

    def answer(self, reply: HttpResponse) -> None:
        """Give the reply to curl or wget."""
        kubectl = self.script.kubectl
        self.reply.arrive(reply._replace(address=LOCALHOST, took=kubectl.world.now - self.began))
        kubectl.after(0, self.script.resume)


def is_free(port: int, kubectl: Kubectl) -> bool:
    """Return whether no command listens on a port."""
    return not any(port in verb.ports for verb in kubectl.running)


def reply_from(response: str) -> HttpResponse:
    """Parse an HTTP response."""
    head, _, text = response.partition("\r\n\r\n")
    return HttpResponse(int(head.split()[1]), text)
