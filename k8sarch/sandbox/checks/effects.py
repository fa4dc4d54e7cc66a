"""The effects that a lesson can ask its learner to explain.

Each function takes the evidence and returns the recorded changes of one kind, oldest first. The question uses
the first one that has all links of the lesson among its causes.
"""

from collections.abc import Callable, Iterator

from k8sarch.cluster import Change
from k8sarch.explain import events
from k8sarch.sandbox.checks.evidence import Evidence


def pod_bound(evidence: Evidence, workload: str) -> Iterator[Change]:
    """The writes that assigned a node to a pod of the workload."""
    return iter(evidence.find(events.POD_BOUND, {"key": f"{workload}-*"}))


def container_started(evidence: Evidence, workload: str) -> Iterator[Change]:
    """The workload's containers that started."""
    return iter(evidence.find(events.CONTAINER_STARTED, {"pod": f"{workload}-*"}))


def leader_elected(evidence: Evidence) -> Iterator[Change]:
    """The elections that a member of etcd won."""
    return iter(evidence.find(events.LEADER_ELECTED))


def request_failed(evidence: Evidence) -> Iterator[Change]:
    """The requests that failed at a pod that the rules had chosen."""
    return (change for change in evidence.find(events.REQUEST_FAILED) if change.fact.at_pod)


EFFECTS: dict[str, Callable[..., Iterator[Change]]] = {
    effect.__name__: effect for effect in (pod_bound, container_started, leader_elected, request_failed)
}
