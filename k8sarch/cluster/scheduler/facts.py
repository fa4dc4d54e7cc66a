"""The facts that the scheduler records about its decisions."""

from dataclasses import dataclass

from ..kernel.journal import Fact


@dataclass(frozen=True, slots=True)
class PodScheduledTo(Fact):
    """A pod was assigned to a node.

    `scores`: (node, total, ((plugin, score 0-100, weight), …)), best first. `refusals`: (node, plugin,
    reason). `by`: the address of the scheduler. `attempt`: the number of this scheduling attempt, from 1.
    """

    pod: str
    node: str
    scores: tuple[tuple[str, int, tuple[tuple[str, int, int], ...]], ...]
    refusals: tuple[tuple[str, str, str], ...]
    by: str
    attempt: int
    _is_placed: bool = False  # where it ran before an import

    @property
    def is_placed(self) -> bool:
        return self._is_placed

    def describe(self) -> str:
        if self.is_placed:
            return f"The scheduler chose {self.node} for {self.pod}: it ran there before the import"
        if len(self.scores) > 1:
            return (
                f"The scheduler chose {self.node} for {self.pod}: "
                f"it has the highest score of {len(self.scores)} nodes that fit"
            )
        return f"The scheduler chose {self.node} for {self.pod}: no other node fits"


@dataclass(frozen=True, slots=True)
class PodUnschedulable(Fact):
    """No node can currently run the pod.

    `message`: the message that Kubernetes writes into the PodScheduled condition. The other fields are those
    of PodScheduledTo.
    """

    pod: str
    message: str
    refusals: tuple[tuple[str, str, str], ...]
    by: str
    attempt: int

    def describe(self) -> str:
        return f"The scheduler found no node for {self.pod}: {self.message}"


@dataclass(frozen=True, slots=True)
class PodsPreempted(Fact):
    """The scheduler deletes `victims` on `node`, because `pod` has a higher priority."""

    pod: str
    node: str
    victims: tuple[str, ...]

    def describe(self) -> str:
        return f"The scheduler makes room for {self.pod} on {self.node}: it deletes {', '.join(self.victims)}"


@dataclass(frozen=True, slots=True)
class BindingFailed(Fact):
    """The API server refused the binding. The pod is scheduled again unless it has been deleted."""

    pod: str
    node: str
    why: str

    def describe(self) -> str:
        return f"{self.pod} could not be bound to {self.node}: {self.why}"
