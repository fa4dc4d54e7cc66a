"""The facts that controllers record."""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.clock import Instant, seconds
from ..kernel.journal import Fact


def whole_seconds(duration: int) -> str:
    """Return a duration in words, such as `5 s`."""
    return f"{round(duration / seconds(1))} s"


def counted_in_words(count: int, noun: str) -> str:
    """Return a count with its noun: `1 pod`, `2 pods`."""
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"


@dataclass(frozen=True, slots=True)
class PlanMade(Fact):
    """A controller found a difference between the desired and the actual state of the object `key`, and is
    about to act.

    `by`: the address of the controller manager. `compared`: (what, desired, observed). `steps`: the requests
    that it is about to send, (count, verb, resource, name or "").
    """

    controller: str
    key: str
    sentence: str
    by: str
    compared: tuple[tuple[str, str, str], ...]
    steps: tuple[tuple[int, str, str, str], ...]

    def describe(self) -> str:
        return self.sentence


@dataclass(frozen=True, slots=True)
class PlanRefused(Fact):
    """The API server refused a step. The rest of the plan is dropped, and the key is retried after a
    back-off."""

    routine: ClassVar[bool] = True

    controller: str
    key: str
    reason: str

    def describe(self) -> str:
        return (
            f"A step of the {self.controller} controller for {self.key} was refused ({self.reason}); "
            "it will be retried"
        )


@dataclass(frozen=True, slots=True)
class NodeSilent(Fact):
    """A node sent no heartbeat during the whole grace period. `since`: the time of the last one. `heard`:
    what it was."""

    node: str
    since: Instant
    heard: str
    grace: int

    def describe(self) -> str:
        return (
            f"{self.node} has been silent for {whole_seconds(self.grace)}: "
            "the node controller no longer knows whether it runs"
        )


@dataclass(frozen=True, slots=True)
class NodeHeardAgain(Fact):
    """A node that was silent reports that it is ready."""

    node: str

    def describe(self) -> str:
        return f"{self.node} is heard again and says that it is ready"


@dataclass(frozen=True, slots=True)
class EvictionScheduled(Fact):
    """A pod tolerates its node's NoExecute taint until `due`."""

    pod: str
    node: str
    due: Instant
    wait: int

    def describe(self) -> str:
        return (
            f"{self.pod} tolerates the taint of {self.node} for {whole_seconds(self.wait)}, "
            "then the taint eviction controller deletes it"
        )


@dataclass(frozen=True, slots=True)
class EvictionCancelled(Fact):
    """The taint was removed before the toleration ended."""

    pod: str
    node: str

    def describe(self) -> str:
        return f"{self.pod} stays: {self.node} is no longer tainted"


PACES = {
    "Normal": "nodes are tainted at the normal rate",
    "PartialDisruption": "no more nodes are tainted NoExecute",
    "FullDisruption": "nodes are tainted at the normal rate, unless every zone is like this",
}


@dataclass(frozen=True, slots=True)
class ZoneStateChanged(Fact):
    """The state of a zone changed: Normal, PartialDisruption or FullDisruption. It determines how fast
    further nodes are tainted."""

    zone: str
    state: str
    not_ready: int
    nodes: int

    def describe(self) -> str:
        return (
            f"Zone {self.zone or '(none)'}: {self.not_ready} of {self.nodes} nodes are not ready; "
            f"{PACES[self.state]}"
        )


@dataclass(frozen=True, slots=True)
class EvictionsHalted(Fact):
    """No node in any zone is ready. The control plane itself is probably cut off, so evictions stop."""

    def describe(self) -> str:
        return "No node is ready: the control plane may itself be cut off, so nothing is evicted"
