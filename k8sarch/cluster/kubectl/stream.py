"""A watch, or a followed log, of a running kubectl command.

Source: `k8s.io/apimachinery/pkg/watch/streamwatcher.go`, `k8s.io/kubectl/pkg/cmd/logs/logs.go`.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from ..api.document import Document
from ..apiserver.messages import WatchEvent
from ..kernel.clock import Duration
from .refusals import CONNECTION_LOST
from .verb import TIMEOUT_MAX, Verb

WATCH_BROKEN = (
    'Error from server (InternalError): an error on the server ("unable to decode an event from the watch '
    f'stream: {CONNECTION_LOST}") has prevented the request from succeeding'
)


class Alarm:
    """Calls a function later, unless it is cancelled. Then its timer keeps no command in memory."""

    def __init__(self, then: Callable[[], None]) -> None:
        self.then: Callable[[], None] | None = then

    def ring(self, _: object) -> None:
        if self.then is not None:
            self.then()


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
    resume: Callable[[], None] | None = None  # called if the stream breaks off, instead of an error
    on_timeout: Callable[[], None] | None = None
    alarms: list[Alarm] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.verb.pending += 1
        self.verb.streams.append(self)
        self.verb.client.informers.append(self)
        if self.verb.client.server is not None:
            self.connected()
        if self.verb.request_timeout:
            self.call_after(self.verb.request_timeout, self.ended)

    def call_after(self, delay: Duration, then: Callable[[], None]) -> None:
        self.alarms.append(Alarm(then))
        self.verb.terminal.after(min(delay, TIMEOUT_MAX), self.alarms[-1].ring, None, self.verb.because)

    def end_after(self, timeout: Duration, then: Callable[[], None]) -> None:
        """If the stream is still open after this time, call `then` and finish it."""
        self.on_timeout = then
        self.call_after(timeout, self.timed_out)

    def timed_out(self) -> None:
        if self.on_timeout is not None:
            self.on_timeout()
        self.finish()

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
        if self.resume is None:
            self.verb.print_error(f"Error from server ({status.get('reason')}): {status.get('message')}")
        self.ended()

    def ended(self, _: str = "") -> None:
        """Close the stream, which has ended before the command wanted that."""
        if self.resume is not None:
            self.resume()
        self.finish()

    def disconnected(self) -> None:
        """Close the stream soon. The client still iterates over its streams now."""
        client = self.verb.terminal.client
        is_silent = client.pinged is not None and client.heard < client.pinged
        self.verb.terminal.after(0, self.lost, is_silent)

    def lost(self, is_silent: bool) -> None:
        """Close the stream after the connection was lost. A watch takes a closed one for its normal end."""
        if self not in self.verb.streams:
            return
        if self.log_of:
            self.verb.print_error(f"error: {CONNECTION_LOST if is_silent else 'unexpected EOF'}")
        elif is_silent and self.resume is None:
            self.verb.print_error(WATCH_BROKEN)
        self.ended()

    def finish(self) -> None:
        """Close the stream, and count it as a finished request."""
        self.close()
        self.verb.request_done()

    def close(self) -> None:
        """Stop the watch."""
        for alarm in self.alarms:
            alarm.then = None
        self.verb.streams.remove(self)
        self.verb.client.informers.remove(self)
        self.verb.client.close_watch(self)
