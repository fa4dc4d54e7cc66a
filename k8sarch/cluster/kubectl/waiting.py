"""Waits until objects meet a condition, for `kubectl wait` and `kubectl delete`.

Source: `k8s.io/kubectl/pkg/cmd/wait/condition.go`, `delete.go`.
"""

from collections.abc import Callable
from dataclasses import dataclass, field

from ..api.document import Document, get
from ..client.client import Reply
from ..kernel.clock import Duration, seconds
from .refusals import is_from_server
from .stream import Stream
from .verb import Reference, Verb, with_api_version

RETRY_DELAY = seconds(1)  # after a watch has ended, or a server has not answered


@dataclass(eq=False)
class Waiter:
    """Watches one object after another. `is_met(target, document)` gets None for a missing object.
    `then(target, document)` is called for each object that has met the condition.

    With `is_optional`, it does not wait for objects that the user may not list.
    """

    verb: Verb
    is_met: Callable[[Reference, Document | None], bool]
    then: Callable[[Reference, Document | None], None] | None = None
    is_optional: bool = False
    names_objects: bool = True  # in the error after a time-out
    pause: Duration = 0  # after an object has changed to meet the condition
    queue: list[Reference] = field(default_factory=list)

    def start(self, targets: list[Reference], timeout: Duration) -> None:
        """Wait for the objects. The command goes on until they all meet the condition, or time is up."""
        self.queue = targets[::-1]
        self.timeout, self.deadline = timeout, self.verb.terminal.now + timeout
        self.verb.pending += 1
        self.look(None)

    def look(self, _: object) -> None:
        """Read the next object, if there is one."""
        if not self.queue:
            self.verb.request_done()
            return
        target = self.queue[-1]
        self.options = {"fieldSelector": f"metadata.name={target.name}"}
        self.verb.request("list", target._replace(name=""), self.listed, options=self.options)

    def listed(self, reply: Reply, _: object) -> None:
        """Go on with the next object, or watch this one."""
        verb, target = self.verb, self.queue[-1]
        time_left = self.deadline - verb.terminal.now
        if not reply.ok and (is_from_server(reply) or time_left <= 0):
            if not (self.is_optional and is_from_server(reply)):
                verb.print_refusal(reply)
            self.queue.pop()
            self.look(None)
        elif not reply.ok:
            verb.terminal.after(RETRY_DELAY, self.look, None, verb.because)
        elif self.check(next(iter(reply.body["items"]), None)):
            self.look(None)
        elif time_left <= 0:
            self.give_up()
        elif verb in verb.terminal.running:
            options = {**self.options, "resourceVersion": get(reply.body, "metadata.resourceVersion")}
            options = with_api_version(target.kind, options)
            stream = Stream(verb, target.kind.plural, target.namespace, options, self.changed_to)
            stream.resume = self.resume
            stream.end_after(time_left, self.give_up)
        verb.request_done()

    def check(self, document: Document | None) -> bool:
        """Return whether the current object meets the condition, and then take it from the queue."""
        if not self.is_met(self.queue[-1], document):
            return False
        target = self.queue.pop()
        if self.then is not None:
            self.then(target, document)
        return True

    def changed_to(self, type_: str, document: Document, stream: Stream) -> None:
        if type_ != "BOOKMARK" and self.check(None if type_ == "DELETED" else document):
            if self.pause:
                self.verb.terminal.after(self.pause, self.look, None, self.verb.because)
            else:
                self.look(None)
            stream.finish()

    def resume(self) -> None:
        self.verb.terminal.after(RETRY_DELAY, self.look, None, self.verb.because)

    def give_up(self) -> None:
        """Report the current object, and look once at each of the others."""
        target = self.queue.pop()
        plural = target.kind.plural.partition(".")[0]
        suffix = f" on {plural}/{target.name}" if self.names_objects else ""
        self.verb.print_error(
            f"error: timed out waiting for the condition{suffix}"
            if self.timeout
            else f"error: condition not met for {plural}/{target.name}"
        )
        self.look(None)


def is_gone(target: Reference, document: Document | None) -> bool:
    """Whether an object is deleted. Another one may have its name: `target.manifest` has the old uid."""
    uid = get(target.manifest or {}, "metadata.uid")
    return document is None or uid not in (None, document["metadata"]["uid"])
