"""`kubectl events`: prints events, the oldest first.

Source: `k8s.io/kubectl/pkg/cmd/events/events.go`, `event_printer.go`.
"""

from ...api.document import Document
from ...api.resources import Event
from ...api.resources.event import last_seen_cell
from ...client.client import Reply
from ...kernel.cost import charge
from ..output import OUTPUT_FLAGS
from ..parser import UsageError, parse_target
from ..printers import aligned
from ..stream import Stream
from ..verb import REQUEST_TIMEOUT, Verb

HEADER = ["NAMESPACE", "LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"]


class Events(Verb):
    """Prints events."""

    usage = "kubectl events [--for TYPE/NAME] [--types=Warning] [-n NAMESPACE | -A] [-w]"
    flags = ("for", "types", "all-namespaces", "no-headers", "watch", *OUTPUT_FLAGS)

    def check(self) -> None:
        self.widths: list[int] = []  # of the columns; a watch goes on with them
        self.types = list(
            dict.fromkeys(filter(None, self.arguments.flags.get("types", "").lower().split(",")))
        )
        if any(type_ not in ("normal", "warning") for type_ in self.types):
            raise UsageError("error: valid --types are Normal or Warning")
        self.options = {}
        if "for" in self.arguments.flags:
            if "/" not in self.arguments.flags["for"]:
                raise UsageError("error: --for must be in resource/name form")
            kind, name = parse_target(self.arguments.flags["for"])
            self.options["fieldSelector"] = f"involvedObject.kind={kind.kind},involvedObject.name={name}"
        self.everywhere = self.arguments.has("all-namespaces")

    def begin(self) -> None:
        self.pending = 1
        self.client.list(
            Event.plural,
            None if self.everywhere else self.namespace,
            self.options,
            then=self.listed,
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

    def listed(self, reply: Reply, _: object) -> None:
        """Print the events."""
        if reply.ok:
            with self.printing():
                self.show_events([Event(item) for item in reply.body["items"]])
            if self.arguments.has("watch"):
                self.flush()
                options = {**self.options, "resourceVersion": reply.body["metadata"]["resourceVersion"]}
                namespace = None if self.everywhere else self.namespace
                Stream(self, Event.plural, namespace, options, self.event_received)
        else:
            self.print_refusal(reply)
        self.request_done()

    def event_received(self, type_: str, document: Document, stream: Stream) -> None:
        """Print a new event, or one that was repeated."""
        if type_ != "DELETED":
            self.show_events([Event(document)])

    def show_events(self, events: list[Event]) -> None:
        """Print a table."""
        charge(12 * len(events))
        shown = [event for event in events if not self.types or event.type.lower() in self.types]
        shown.sort(key=lambda event: event.last_timestamp or event.event_time or "")
        if self.format.shows_objects and shown:
            event_list = {
                "apiVersion": "v1",
                "kind": "EventList",
                "items": [event.document for event in shown],
            }
            self.output(self.format.formatted([{**event_list, "metadata": {}}]))
            return
        rows = [
            [event.namespace] * self.everywhere
            + [
                last_seen_cell(event, self.terminal.now),
                event.type,
                event.reason,
                f"{event.involved_kind}/{event.involved_name}",
                event.message.strip(),
            ]
            for event in shown
        ]
        if not rows and not self.arguments.has("watch"):
            where = "" if self.everywhere else f" in {self.namespace} namespace"
            self.notice(f"No events found{where}.")
            return
        if rows:
            header = (
                [] if self.arguments.has("no-headers") or self.widths else [HEADER[not self.everywhere :]]
            )
            self.output(aligned([*header, *rows], self.widths))
