"""A watch, or a followed log, of a running kubectl command.

Simplified: if its connection is lost, the command ends without an error message.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from ..api.document import Document
from ..apiserver.messages import WatchEvent
from .verb import Verb


@dataclass(eq=False)
class Stream:
    """A stream of events, with the interface of an Informer. `then(type, document, stream)` gets each one."""

    verb: Verb
    resource: str
    namespace: str | None
    options: dict[str, Any]
    then: Callable[[str, Document, "Stream"], None]
    argument: Any = None  # for `then`
    log_of: str = ""  # the pod whose log is followed

    def __post_init__(self) -> None:
        self.verb.pending += 1
        self.verb.streams.append(self)
        self.verb.client.informers.append(self)
        if self.verb.client.server is not None:
            self.connected()

    def connected(self) -> None:
        """Send the request."""
        if self.log_of:
            self.verb.client.open_watch(self, self.options, "get", self.log_of, "log")
        else:
            self.verb.client.open_watch(self, self.options)

    def take(self, events: tuple[WatchEvent, ...]) -> None:
        """Pass on the events from the server, and show the output."""
        with self.verb.printing():
            for type_, document, _ in events:
                if self in self.verb.streams:
                    self.then(type_, document, self)
        if self in self.verb.streams:
            self.verb.flush()

    def refused(self, status: Document) -> None:
        """Print the error."""
        self.verb.print_error(f"Error from server ({status.get('reason')}): {status.get('message')}")
        self.ended("")

    def ended(self, _: str) -> None:
        """Close the stream, which the server or the command has ended."""
        self.close()
        self.verb.request_done()

    def disconnected(self) -> None:
        """Close the stream soon. The client still iterates over its streams now."""
        self.verb.kubectl.after(0, self.lost)

    def lost(self, _: object) -> None:
        """Close the stream after the connection was lost."""
        if self in self.verb.streams:
            self.ended("")

    def close(self) -> None:
        """Stop the watch."""
        self.verb.streams.remove(self)
        self.verb.client.informers.remove(self)
        self.verb.client.close_watch(self)
