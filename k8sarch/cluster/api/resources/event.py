"""Event: a message of a component about an object, kept for an hour.

Source: `pkg/apis/core/validation/events.go`, `pkg/apis/events/v1/conversion.go`.
"""

from collections.abc import Iterator

from ...kernel.clock import Instant
from ..document import Document, get
from ..errors import Problem, invalid, required
from ..resource import Column, Field, Resource, human_age


def last_seen_cell(event: "Event", now: Instant) -> str:
    last = human_age(event.last_timestamp or event.event_time or event.first_timestamp, now)
    return (
        f"{last} (x{event.count} over {human_age(event.first_timestamp, now)})" if event.count > 1 else last
    )


def source_cell(event: Resource, now: Instant) -> str:
    """The component, and its host or instance."""
    component = get(event.document, "source.component") or event.document.get("reportingComponent")
    instance = get(event.document, "source.host") or event.document.get("reportingInstance")
    return ", ".join(filter(None, (component, instance)))


class Event(Resource):
    """A message of a component about an object, for people."""

    __slots__ = ()
    api_version, kind, plural, singular, short = "v1", "Event", "events", "event", ("ev",)
    selectable = (
        "involvedObject.kind",
        "involvedObject.namespace",
        "involvedObject.name",
        "involvedObject.uid",
        "involvedObject.apiVersion",
        "involvedObject.resourceVersion",
        "involvedObject.fieldPath",
        "reason",
        "reportingComponent",
        "source",
        "type",
    )

    involved_kind = Field("involvedObject.kind", str, default="")
    involved_namespace = Field("involvedObject.namespace", str, default="")
    involved_name = Field("involvedObject.name", str, default="")
    reason = Field("reason", str, default="")
    message = Field("message", str, default="")
    type = Field("type", str, default="Normal")
    count = Field("count", int, default=1)
    source_component = Field("source.component", str, default="")
    first_timestamp = Field("firstTimestamp", str)
    last_timestamp = Field("lastTimestamp", str)
    event_time = Field("eventTime", str)

    columns = (
        Column("Last Seen", last_seen_cell),
        Column("Type", lambda event, now: event.type),
        Column("Reason", lambda event, now: event.reason),
        Column("Object", lambda event, now: f"{event.involved_kind.lower()}/{event.involved_name}"),
        Column(
            "Subobject", lambda event, now: event.document["involvedObject"].get("fieldPath", ""), wide=True
        ),
        Column("Source", source_cell, wide=True),
        Column("Message", lambda event, now: event.message.strip()),
        Column(
            "First Seen",
            lambda event, now: human_age(event.first_timestamp or event.event_time, now),
            wide=True,
        ),
        Column("Count", lambda event, now: event.count, wide=True),
        Column("Name", lambda event, now: event.name, wide=True),
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        """Add the reference to the object. Go always writes it because it is not a pointer."""
        return document if "involvedObject" in document else {**document, "involvedObject": {}}

    @classmethod
    def is_collected(cls, document: Document) -> bool:
        return False

    def problems(self) -> Iterator[Problem]:
        """Validate the event. The rules are stricter for events with `eventTime`, from newer clients."""
        if not self.event_time:
            if (self.involved_namespace or "default") != self.namespace:
                yield self.foreign()
            return
        if not self.involved_namespace and self.namespace not in ("default", "kube-system"):
            yield self.foreign()
        for field, name, most in LENGTHS:
            text = self.document.get(field) or ""
            if not text and field != "message":
                yield required(name)
            if len(text.encode()) > most:
                yield invalid(name, "", f"can have at most {most} characters")

    def foreign(self) -> Problem:
        """The event is not in the namespace of its object."""
        return invalid("involvedObject.namespace", self.involved_namespace, "does not match event.namespace")


# Field, its name in errors, and its length at most.
LENGTHS = (
    ("reportingComponent", "reportingController", 317),
    ("reportingInstance", "reportingInstance", 128),
    ("action", "action", 128),
    ("reason", "reason", 128),
    ("message", "message", 1024),
)


class EventV1(Event):
    """The newer version of the kind, with other names for some fields."""

    __slots__ = ()
    api_version = "events.k8s.io/v1"


RENAMED = {
    "regarding": "involvedObject",
    "note": "message",
    "reportingController": "reportingComponent",
    "deprecatedSource": "source",
    "deprecatedFirstTimestamp": "firstTimestamp",
    "deprecatedLastTimestamp": "lastTimestamp",
    "deprecatedCount": "count",
}
OLD_NAMES = {old: new for new, old in RENAMED.items()}
FIELDS_OF_V1 = {"regarding.": "involvedObject.", "reportingController": "reportingComponent"}


def event_from_v1(body: Document) -> Document:
    """Convert an object of events.k8s.io/v1, or a merge patch for one, to the core group."""
    body = {RENAMED.get(key, key): value for key, value in body.items()}
    return {**body, "apiVersion": Event.api_version} if "apiVersion" in body else body


def event_to_v1(document: Document) -> Document:
    """Convert an Event or a list of them to events.k8s.io/v1. Returns other documents unchanged."""
    if document.get("kind") not in ("Event", "EventList"):
        return document
    if "items" in document:
        return {
            **document,
            "apiVersion": EventV1.api_version,
            "items": list(map(event_to_v1, document["items"])),
        }
    renamed = {OLD_NAMES.get(key, key): value for key, value in document.items()}
    return {**renamed, "apiVersion": EventV1.api_version}
