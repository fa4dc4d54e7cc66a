"""Deletes pods from nodes with a NoExecute taint that they do not tolerate, or no longer tolerate.

A limited toleration (tolerationSeconds) starts when the controller sees the taint.

Source: pkg/controller/tainteviction/taint_eviction.go, v1.34.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from ..api.conditions import with_condition
from ..api.document import Document, get
from ..api.taints import toleration_seconds
from ..api.times import timestamp
from ..client.informer import Event
from ..kernel.clock import Instant, seconds
from .controller import Cache, Controller, Watch
from .facts import EvictionCancelled, EvictionScheduled, whole_seconds
from .plan import Delete, Patch, StartTimer, Step, StopTimer, Why, WriteEvent


@dataclass(slots=True)
class Eviction:
    """A pod that will be deleted at `due`."""

    uid: str
    since: Instant
    due: Instant


@dataclass(slots=True)
class Memory:
    """`planned`: node → pod key → planned eviction."""

    planned: dict[str, dict[str, Eviction]] = field(default_factory=dict)


def no_execute_taints(node: Document | None) -> list[Document]:
    """Return the NoExecute taints of a node."""
    return (
        []
        if node is None
        else [taint for taint in get(node, "spec.taints", ()) if taint.get("effect") == "NoExecute"]
    )


def keys_for_node_event(event: Event, cache: Cache) -> Iterable[str]:
    """Return the node if its NoExecute taints changed."""
    return (event.key,) if no_execute_taints(event.old) != no_execute_taints(event.new) else ()


def keys_for_pod_event(event: Event, cache: Cache) -> Iterable[str]:
    """Return the node if it is tainted and the pod is new there, changed its tolerations, or is gone."""
    pod = event.document
    name = pod["spec"].get("nodeName")
    if not name or not no_execute_taints(cache.find("nodes", name)):
        return ()
    if (
        event.old is None
        or event.new is None
        or event.old["spec"] is not event.new["spec"]
        or ("deletionTimestamp" in event.new["metadata"])
    ):
        return (name,)
    return ()


class TaintEvictionController(Controller):
    """A key is either `node` (plan the evictions of this node) or `node pod` (evict this pod now)."""

    name = "taint-eviction"
    source = "taint-eviction-controller"
    workers = 8
    watches = Watch("nodes", keys_for_node_event), Watch("pods", keys_for_pod_event)

    def __init__(self) -> None:
        self.memory = Memory()

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        node, _, pod_key = key.partition(" ")
        taints = no_execute_taints(cache.find("nodes", node))
        planned = self.memory.planned.setdefault(node, {})
        pods = cache.group("pods", "node", node)
        if pod_key:
            yield from self.evict(pod_key, pods.get(pod_key), node, taints, planned, cache)
        else:
            yield from self.cancel_stale(node, taints, pods, planned)
            if taints:
                for pod_key, pod in list(pods.items()):
                    if "deletionTimestamp" not in pod["metadata"]:
                        yield from self.plan_eviction(pod_key, pod, node, taints, planned, cache)
        if not planned:
            del self.memory.planned[node]

    def cancel_stale(
        self, node: str, taints: list[Document], pods: dict[str, Document], planned: dict[str, Eviction]
    ) -> Iterator[Step]:
        """Drop planned evictions of pods that are gone; without a taint, drop all of the node."""
        for pod_key, eviction in list(planned.items()):
            pod = pods.get(pod_key)
            if pod is None or not is_same_and_alive(pod, eviction.uid):
                del planned[pod_key]
                yield StopTimer(timer_of(pod_key))
            elif not taints:
                del planned[pod_key]
                yield StopTimer(timer_of(pod_key), EvictionCancelled(pod_key, node))
                yield WriteEvent(
                    pod, "Normal", "TaintManagerEviction", f"Cancelling deletion of Pod {pod_key}"
                )

    def plan_eviction(
        self,
        pod_key: str,
        pod: Document,
        node: str,
        taints: list[Document],
        planned: dict[str, Eviction],
        cache: Cache,
    ) -> Iterator[Step]:
        """Plan or cancel the eviction of one pod on a tainted node."""
        now, existing = cache.monotonic, planned.get(pod_key)
        wait = toleration_seconds(pod["spec"].get("tolerations") or (), taints)
        if wait is None:
            if existing is not None:
                del planned[pod_key]
                yield StopTimer(timer_of(pod_key), EvictionCancelled(pod_key, node))
            return
        since = now if existing is None else existing.since
        due = since + seconds(wait)
        if existing is None or due < existing.due:
            planned[pod_key] = Eviction(pod["metadata"]["uid"], since, due)
            fact = EvictionScheduled(pod_key, node, due, seconds(wait)) if wait else None
            then = f"Then taint eviction deletes {pod_key}."
            yield StartTimer(
                timer_of(pod_key),
                max(due - now, 0),
                then,
                fact,
                cache.because_of_spec("nodes", node),
                f"{node} {pod_key}",
            )

    def evict(
        self,
        pod_key: str,
        pod: Document | None,
        node: str,
        taints: list[Document],
        planned: dict[str, Eviction],
        cache: Cache,
    ) -> Iterator[Step]:
        """Delete a pod whose toleration has ended.

        The eviction stays planned until the deletion is seen, so that a refused request does not restart the
        toleration.
        """
        eviction = planned.get(pod_key)
        if (
            eviction is None
            or pod is None
            or not taints
            or eviction.due > cache.monotonic
            or pod["metadata"]["uid"] != eviction.uid
            or "deletionTimestamp" in pod["metadata"]
        ):
            return
        names = " and ".join(taint["key"] for taint in taints)
        wait = eviction.due - eviction.since
        toleration_text = (
            f"tolerated it for {whole_seconds(wait)}, which have passed" if wait else "does not tolerate it"
        )
        yield Why(
            f"{node} is tainted {names}; {pod_key} {toleration_text}: "
            "the taint eviction controller deletes it"
        )
        yield WriteEvent(pod, "Normal", "TaintManagerEviction", f"Marking for deletion Pod {pod_key}")
        changes = {
            "metadata": {"uid": eviction.uid},
            "status": {"conditions": with_disruption_target(pod, cache.now)},
        }
        yield Patch("pods", pod_key, changes, "status")
        yield Delete("pods", pod)


def is_same_and_alive(pod: Document, uid: str) -> bool:
    """Return whether the pod has this uid and is not being deleted."""
    return pod["metadata"]["uid"] == uid and "deletionTimestamp" not in pod["metadata"]


def timer_of(pod_key: str) -> str:
    """Return the name of the timer for a pod's eviction."""
    return f"eviction of {pod_key}"


def with_disruption_target(pod: Document, now: Instant) -> list[Document]:
    """Return the pod's conditions with DisruptionTarget set."""
    condition = {
        "type": "DisruptionTarget",
        "status": "True",
        "reason": "DeletionByTaintManager",
        "message": "Taint manager: deleting due to NoExecute taint",
        "lastTransitionTime": timestamp(now),
        "observedGeneration": pod["metadata"].get("generation", 1),
    }
    return with_condition(pod, condition)
