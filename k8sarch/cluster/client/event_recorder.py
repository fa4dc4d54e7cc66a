"""Records Events: messages about objects for people. Nothing depends on their delivery.

A repeated message about the same object is one Event whose count grows. An object gets at most 25 events in a
burst, then one every five minutes. The name of an Event ends with its time in nanoseconds, so that Events of
the same second are listed in their order.
Source: client-go, tools/record/event.go and events_correlator.go.
Simplified: similar events (same reason, different message) are not aggregated. When the memory of past events
is full, the oldest is dropped.
"""

from ..api.document import Document
from ..api.times import EPOCH, timestamp
from ..kernel.clock import minutes
from ..kernel.journal import Causes
from .client import Client

WALL_EPOCH = int(EPOCH.timestamp()) * 1_000_000_000
BURST = 25
REFILL_PERIOD = minutes(5)
REMEMBERED_MAX = 512


class EventRecorder:
    """Records the events of one component (`source`: "default-scheduler", …)."""

    def __init__(self, client: Client, source: str, agent: str = "") -> None:
        self.agent = agent  # see Client.users
        self.client = client
        self.source = source
        # (uid, type, reason, message) → (event name, count)
        self.recorded: dict[tuple[str, str, str, str], tuple[str, int]] = {}
        # uid → (number of events, instant of the last refill)
        self.spent: dict[str, tuple[int, int]] = {}
        self.named_at = 0  # the instant in the name of the last event

    def record(
        self, about: Document, type_: str, reason: str, message: str, because: Causes | None = None
    ) -> None:
        """Record an event about the object `about`, whose document needs kind, apiVersion and metadata.
        `type_`: Normal, Warning."""
        metadata = about["metadata"]
        uid = metadata.get("uid", "")
        if not self.take_allowance(uid):
            return
        namespace = metadata.get("namespace") or "default"
        component = self.client.component
        now = timestamp(component.now)
        fingerprint = (uid, type_, reason, message)
        name, count = self.recorded.pop(fingerprint, ("", 0))
        if count:
            self.recorded[fingerprint] = (name, count + 1)
            with self.client.acting_for(self.agent):
                self.client.patch(
                    "events", name, namespace, {"count": count + 1, "lastTimestamp": now}, because=because
                )
            return
        instant = WALL_EPOCH + component.now * 1_000 + component.rng.bits() % 1_000
        self.named_at = max(instant, self.named_at + 1)
        name = f"{metadata['name']}.{self.named_at:x}"
        self.recorded[fingerprint] = (name, 1)
        if len(self.recorded) > REMEMBERED_MAX:
            del self.recorded[next(iter(self.recorded))]
        event = {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"name": name, "namespace": namespace},
            "involvedObject": {
                "kind": about["kind"],
                "apiVersion": about["apiVersion"],
                "name": metadata["name"],
                **({"namespace": metadata["namespace"]} if "namespace" in metadata else {}),
                "uid": uid,
                "resourceVersion": metadata.get("resourceVersion", ""),
            },
            "reason": reason,
            "message": message,
            "type": type_,
            "count": 1,
            "firstTimestamp": now,
            "lastTimestamp": now,
            "source": {"component": self.source},
            "reportingComponent": self.source,
            "reportingInstance": "",
        }
        with self.client.acting_for(self.agent):
            self.client.create("events", event, because=because)

    def take_allowance(self, uid: str) -> bool:
        """Whether the object may get one more event. If so, counts it."""
        now = self.client.component.world.now
        spent, refilled = self.spent.pop(uid, (0, now))
        back = (now - refilled) // REFILL_PERIOD
        spent, refilled = max(spent - back, 0), refilled + back * REFILL_PERIOD
        may = spent < BURST
        self.spent[uid] = (spent + may, refilled)
        if len(self.spent) > REMEMBERED_MAX:
            del self.spent[next(iter(self.spent))]
        return may
