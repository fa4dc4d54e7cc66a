"""Deletes pods that no kubelet will delete: pods of missing nodes, surplus finished pods, pods deleted before
they had a node, and deleted pods of nodes that are out of service.

Runs every 20 s. Pods of a missing node are deleted after the node has been missing for 40 s, and only if the
API server confirms that it does not exist.

Source: pkg/controller/podgc/gc_controller.go, v1.34.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from ..api.conditions import with_condition
from ..api.document import Document
from ..api.pod_state import is_finished
from ..api.resources import Node
from ..api.times import timestamp
from ..kernel.clock import Instant, seconds
from ..kernel.journal import merge
from .controller import Cache, Controller, Watch
from .plan import Delete, Patch, Step, VerifyGone, Why

PERIOD = seconds(20)
QUARANTINE = seconds(40)
TERMINATED_MAX = 12_500  # --terminated-pod-gc-threshold
OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"


@dataclass(slots=True)
class Memory:
    """`missing`: node name → when it was first found missing."""

    missing: dict[str, Instant] = field(default_factory=dict)


def no_keys(event: object, cache: Cache) -> Iterable[str]:
    """Return no keys: only the periodic check enqueues pods."""
    return ()


class PodGarbageCollector(Controller):
    """The keys are pods."""

    name = "pod-garbage-collector"
    source = "pod-garbage-collector"
    workers = 5
    watches = (Watch("pods", no_keys),)
    tick = PERIOD

    def __init__(self) -> None:
        self.memory = Memory()

    def due_keys(self, cache: Cache) -> Iterable[str]:
        """Return the pods to delete."""
        now, nodes, missing = cache.monotonic, cache.all("nodes"), self.memory.missing
        due, ended, lost = [], [], {}
        for key, pod in cache.all("pods").items():
            name = pod["spec"].get("nodeName")
            is_deleted = "deletionTimestamp" in pod["metadata"]
            if name and name not in nodes:
                lost[name] = True
                if missing.setdefault(name, now) + QUARANTINE <= now:
                    due.append(key)
            elif is_deleted and (not name or is_out_of_service(nodes[name])):
                due.append(key)
            elif is_finished(pod):
                ended.append((pod["metadata"].get("creationTimestamp", ""), key))
        for name in [name for name in missing if name not in lost]:
            del missing[name]
        ended.sort()
        return [*due, *(key for _, key in ended[: max(len(ended) - TERMINATED_MAX, 0)])]

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        pod = cache.find("pods", key)
        if pod is None:
            return
        name = pod["spec"].get("nodeName")
        node = cache.find("nodes", name) if name else None
        if name and node is None:
            if self.memory.missing.get(name, cache.monotonic) + QUARANTINE > cache.now:
                return
            yield VerifyGone("nodes", name, "")
            yield Why(f"{name} is no longer a node of this cluster, so its pod {key} is removed")
            yield from remove(key, pod, conditions=with_condition(pod, disruption(pod, cache.now)))
        elif "deletionTimestamp" in pod["metadata"] and node is None:
            yield Why(f"{key} was deleted before it had a node, so it is removed", cache.because("pods", key))
            yield from remove(key, pod)
        elif "deletionTimestamp" in pod["metadata"] and node is not None and is_out_of_service(node):
            yield Why(
                f"{name} is out of service, so its deleted pod {key} is removed without waiting for it",
                merge(cache.because_of_spec("nodes", node["metadata"]["name"]), cache.because("pods", key)),
            )
            yield from remove(key, pod)
        elif is_finished(pod):
            yield Why(f"More than {TERMINATED_MAX} pods have ended; {key} is among the oldest and is removed")
            yield from remove(key, pod)


def is_out_of_service(node: Document) -> bool:
    """Return whether the node is not ready and has the out-of-service taint."""
    view = Node(node)
    return not view.is_ready and any(taint["key"] == OUT_OF_SERVICE for taint in view.taints)


def remove(key: str, pod: Document, **status: object) -> Iterator[Step]:
    """Delete a pod without a grace period. If it is still active, first set its phase to Failed, because a
    Job can wait for that phase. `status` has more fields to set."""
    if not is_finished(pod):
        changes = {"metadata": {"uid": pod["metadata"]["uid"]}, "status": {"phase": "Failed", **status}}
        yield Patch("pods", key, changes, "status")
    yield Delete("pods", pod, {"gracePeriodSeconds": 0})


def disruption(pod: Document, now: Instant) -> Document:
    """Return the condition of a pod whose node is gone."""
    return {
        "type": "DisruptionTarget",
        "status": "True",
        "reason": "DeletionByPodGC",
        "message": "PodGC: node no longer exists",
        "lastTransitionTime": timestamp(now),
        "observedGeneration": pod["metadata"].get("generation", 1),
    }
