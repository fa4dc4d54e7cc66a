"""Requests to the ports of the workstation on which `kubectl port-forward` and `kubectl proxy` listen.

Other lines of the terminal send them with curl and wget. Such a verb has its ports in `ports`, and answers
each request in `serve`, until it is ended.
"""

from collections.abc import Callable
from dataclasses import dataclass

from ..kernel.clock import Instant
from ..shell.call import Later
from ..shell.commands.network import HttpRequest, HttpResponse
from .protocols import Terminal

LOCALHOST = "127.0.0.1"


@dataclass(eq=False, slots=True)
class LocalRequest:
    """A request to a local port. `resume` continues the line that waits for `reply`."""

    request: HttpRequest
    reply: Later
    terminal: Terminal
    resume: Callable[[object], None]
    began: Instant

    def answer(self, reply: HttpResponse) -> None:
        """Give the reply to curl or wget."""
        self.reply.arrive(reply._replace(address=LOCALHOST, took=self.terminal.world.now - self.began))
        self.terminal.after(0, self.resume)


def is_port_free(port: int, terminal: Terminal) -> bool:
    """Return whether no command listens on a port."""
    return not any(port in verb.ports for verb in terminal.running)


def parse_http_response(response: str) -> HttpResponse:
    """Parse an HTTP response."""
    head, _, text = response.partition("\r\n\r\n")
    return HttpResponse(int(head.split()[1]), text)
