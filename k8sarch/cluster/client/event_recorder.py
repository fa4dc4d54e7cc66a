"""Records Events: messages about objects for people. Nothing depends on their delivery.

A repeated message about the same object is one Event whose count grows. From the tenth different message with
the same reason on, they are combined into one Event, until there is none for ten minutes. An object gets at
most 25 events of each type in a burst, then one every five minutes. The name of an Event ends with its time
in nanoseconds, so that Events of the same second are listed in their order.
Source: client-go, tools/record/event.go and events_cache.go.
"""

from dataclasses import dataclass
from typing import Any

from ..api.document import Document
from ..api.times import EPOCH, timestamp
from ..kernel.clock import Instant, minutes
from ..kernel.journal import Causes
from .client import Client, Reply
from .facts import WarningReported

WALL_EPOCH = int(EPOCH.timestamp()) * 1_000_000_000
BURST = 25
REFILL_PERIOD = minutes(5)
SIMILAR_MAX = 10
SIMILAR_PERIOD = minutes(10)
COMBINED = "(combined from similar events): "
REMEMBERED_MAX = 512  # of each cache; upstream's are larger, and so are its clusters


@dataclass(slots=True)
class Series:
    """The occurrences that share one Event."""

    name: str
    first: Instant
    count: int = 0
    is_sent: bool = False


def remember(cache: dict[Any, Any], key: object, value: object) -> None:
    """Store the newest entry of a cache, and drop the one that was used least recently."""
    cache.pop(key, None)
    cache[key] = value
    if len(cache) > REMEMBERED_MAX:
        del cache[next(iter(cache))]


class EventRecorder:
    """Records the events of one component (`source`: "default-scheduler", …). `instance`: which of its
    processes it is, if it says so."""

    def __init__(self, client: Client, source: str, agent: str = "", instance: str = "") -> None:
        self.agent = agent  # see Client.users
        self.client = client
        self.source = source
        self.instance = instance
        # by (uid, type, reason, message); combined events have no message here
        self.recorded: dict[tuple[str, str, str, str | None], Series] = {}
        # (uid, type, reason) → the last different messages, and when the last one was recorded
        self.similar: dict[tuple[str, str, str], tuple[tuple[str, ...], Instant]] = {}
        # (uid, type) → number of events, instant of the last refill
        self.spent: dict[tuple[str, str], tuple[int, Instant]] = {}
        self.named_at = 0  # the instant in the name of the last event

    def record(
        self, about: Document, type_: str, reason: str, message: str, because: Causes | None = None
    ) -> None:
        """Record an event about the object `about`, whose document needs kind, apiVersion and metadata.
        `type_`: Normal, Warning."""
        if self.client.is_stopped:
            return
        metadata = about["metadata"]
        uid = metadata.get("uid", "")
        now, namespace = self.client.component.clock, metadata.get("namespace") or "default"
        world = self.client.component.world
        if world.now < world.prepared_until and namespace == "kube-system" and about["kind"] != "Lease":
            return
        if type_ == "Warning":
            self.client.component.note(
                WarningReported(f"{namespace}/{metadata['name']}", uid, reason, message)
            )
        is_combined = self.is_one_of_many((uid, type_, reason), message)
        fingerprint = (uid, type_, reason, None if is_combined else message)
        series = self.recorded.get(fingerprint) or Series(self.new_name(metadata["name"]), now)
        series.count += 1
        remember(self.recorded, fingerprint, series)
        if not self.take_allowance((uid, type_)):
            return
        event = {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"name": series.name, "namespace": namespace},
            "involvedObject": {
                "kind": about["kind"],
                "apiVersion": about["apiVersion"],
                "name": metadata["name"],
                **({"namespace": metadata["namespace"]} if "namespace" in metadata else {}),
                "uid": uid,
                "resourceVersion": metadata.get("resourceVersion", ""),
            },
            "reason": reason,
            "message": COMBINED + message if is_combined else message,
            "type": type_,
            "count": series.count,
            "firstTimestamp": timestamp(series.first),
            "lastTimestamp": timestamp(now),
            "source": {"component": self.source},
            "reportingComponent": self.source,
            "reportingInstance": self.instance,
        }
        if not series.is_sent:
            series.is_sent = True
            self.create(event, because)
            return
        changes = {field: event[field] for field in ("count", "lastTimestamp", "message")}
        with self.client.acting_for(self.agent):
            self.client.patch(
                "events", series.name, namespace, changes, then=self.patched, argument=event, because=because
            )

    def create(self, event: Document, because: Causes | None = None) -> None:
        with self.client.acting_for(self.agent):
            self.client.create("events", event, because=because)

    def patched(self, reply: Reply, event: Document) -> None:
        """Create an Event again that has expired or was deleted."""
        if reply.reason == "NotFound":
            self.create(event)

    def new_name(self, about: str) -> str:
        component = self.client.component
        instant = WALL_EPOCH + component.clock * 1_000 + component.rng.bits() % 1_000
        self.named_at = max(instant, self.named_at + 1)
        return f"{about}.{self.named_at:x}"

    def is_one_of_many(self, key: tuple[str, str, str], message: str) -> bool:
        """Whether the message is combined with similar ones. Remembers it."""
        now = self.client.component.world.now
        messages, last = self.similar.get(key, ((), now))
        if now - last > SIMILAR_PERIOD:
            messages = ()
        if message not in messages:
            messages = (*messages, message)
        remember(self.similar, key, (messages[1 - SIMILAR_MAX :], now))
        return len(messages) >= SIMILAR_MAX

    def take_allowance(self, key: tuple[str, str]) -> bool:
        """Whether the object may get one more event. If so, counts it."""
        now = self.client.component.world.now
        spent, refilled = self.spent.get(key, (0, now))
        back = (now - refilled) // REFILL_PERIOD
        spent, refilled = max(spent - back, 0), refilled + back * REFILL_PERIOD
        may = spent < BURST
        remember(self.spent, key, (spent + may, refilled))
        return may
