"""Counts what a history has cost so far, so that two branches can be compared.

The result is the row `run` of the table `tally`:

    up, desired     pods of the application (application.py) that really work, and how many are desired
    stood           when all were up for the first time; nothing is counted before that
    below           microseconds with fewer up than desired, until `below_since`
    below_since     start of the current shortage; None if all are up
    anew            pods created since `stood`
    refused         writes that an API server refused since `stood`

The table `metrics` counts answered and failed requests. A pod is really up, whatever the cluster believes, if
its own kubelet has reported it ready, its containers run, its machine has power and network, and it is not
marked for deletion. The track `up` of the timeline shows the same.
"""

from k8sarch.cluster import (
    CableCut,
    CableJoined,
    Change,
    ContainerStarted,
    ContainerStopped,
    Fact,
    MachineCameUp,
    MachineRemoved,
    MachineWentDown,
    ObjectStored,
    RequestRefused,
    VisitorsSent,
    condition_status,
)
from k8sarch.sandbox.projection.application import list_counted_pods
from k8sarch.sandbox.protocol.rows import PodRow, Tables, TallyRow

AVAILABILITY_FACTS = (
    MachineWentDown,
    MachineCameUp,
    MachineRemoved,
    CableCut,
    CableJoined,
    ContainerStarted,
    ContainerStopped,
    VisitorsSent,
)


class Tally:
    """Counts along with a projection: call `take` with each change after the projection has applied it."""

    def __init__(self) -> None:
        self.reported_ready: set[str] = set()  # pods whose own kubelets reported them ready
        self.stood: int | None = None
        self.below = 0
        self.below_since: int | None = None
        self.anew = 0
        self.refused = 0

    def take(self, change: Change, tables: Tables) -> TallyRow | None:
        """Return the row after `change`, or None if the change does not matter."""
        fact = change.fact
        if isinstance(fact, ObjectStored):
            if fact.resource == "pods":
                self._pod(fact)
            elif fact.resource not in ("deployments", "statefulsets", "daemonsets"):
                return None
        elif isinstance(fact, RequestRefused) and not fact.routine:
            self.refused += self.stood is not None
        elif isinstance(fact, AVAILABILITY_FACTS):
            self._containers_stopped(fact, tables)
        else:
            return None
        return self._row(change.at, tables)

    def _pod(self, fact: ObjectStored) -> None:
        """Count a write of a pod object."""
        key = f"{fact.namespace}/{fact.name}"
        if fact.verb == "deleted":
            self.reported_ready.discard(key)
        elif fact.verb == "created":
            self.anew += self.stood is not None
        elif fact.by.startswith("system:node:"):
            is_ready = condition_status(fact.document, "Ready") == "True"
            (self.reported_ready.add if is_ready else self.reported_ready.discard)(key)

    def _containers_stopped(self, fact: Fact, tables: Tables) -> None:
        """Containers stopped. Those that start again have to become ready first."""
        if isinstance(fact, ContainerStopped):
            self.reported_ready.discard(fact.pod)
        elif isinstance(fact, MachineWentDown | MachineRemoved):
            self.reported_ready -= {key for key, pod in tables["pods"].items() if pod["node"] == fact.machine}

    def _row(self, at: int, tables: Tables) -> TallyRow:
        up = sum(self._is_up(key, pod, tables) for key, pod in list_counted_pods(tables))
        desired = tables["metrics"].get("shop", {}).get("desired", 0)
        if self.stood is None and 0 < desired <= up:
            self.stood = at
        if self.stood is not None and up < desired and self.below_since is None:
            self.below_since = at
        elif up >= desired and self.below_since is not None:
            self.below, self.below_since = self.below + at - self.below_since, None
        return {
            "up": up,
            "desired": desired,
            "stood": self.stood,
            "below": self.below,
            "below_since": self.below_since,
            "anew": self.anew,
            "refused": self.refused,
        }

    def _is_up(self, key: str, pod: PodRow, tables: Tables) -> bool:
        """Whether the pod really works."""
        machine = tables["machines"].get(pod["node"])
        return (
            key in self.reported_ready
            and pod["deleting"] is None
            and not pod["stopped"]
            and machine is not None
            and machine["power"]
            and machine["cable"]
        )
