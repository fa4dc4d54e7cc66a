"""Keeps one pod of each DaemonSet on every node that matches it, and replaces the pods when the template
changes.

The scheduler binds the pods: each has a node affinity for the name of its node.

Source: pkg/controller/daemon (daemon_controller.go, update.go, util/daemonset_util.go), v1.34.
"""

from collections.abc import Generator, Iterable, Iterator
from typing import Any, NamedTuple

from ..api.document import Document, get, replaced, without
from ..api.node_selector import matches
from ..api.pod_state import is_finished, is_ready
from ..api.resources import DaemonSet, Node
from ..api.resources.daemonset import ROLLING
from ..api.resources.deployment import resolve_int_or_percent
from ..api.taints import is_tolerated, taint_of
from ..client.informer import Event
from ..kernel.clock import Instant, seconds
from ..kernel.cost import charge
from .controller import Cache, Controller, Watch, controller_uid, own_key
from .facts import counted_in_words
from .ownership import (
    OwnerOf,
    claims,
    controlled,
    new_pod,
    pod_event,
    refused_pod_event,
)
from .plan import AGAIN, Create, Delete, InParallel, Requeue, Step, Update, Why, WriteEvent
from .replicaset import count_available, is_available
from .revisions import REVISION_HASH, REVISIONS, NewestRevision, delete_old_revisions

BURST_MAX = 250
BACK_OFF_FIRST, BACK_OFF_MAX = seconds(1), seconds(15 * 60)
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
TOLERATED = (
    ("node.kubernetes.io/not-ready", "NoExecute"),
    ("node.kubernetes.io/unreachable", "NoExecute"),
    ("node.kubernetes.io/disk-pressure", "NoSchedule"),
    ("node.kubernetes.io/memory-pressure", "NoSchedule"),
    ("node.kubernetes.io/pid-pressure", "NoSchedule"),
    ("node.kubernetes.io/unschedulable", "NoSchedule"),
)
NETWORK_UNAVAILABLE = ("node.kubernetes.io/network-unavailable", "NoSchedule")


def affected_by_node(event: Event, cache: Cache) -> Iterable[str]:
    """Return the DaemonSets to check after a node was added, or its labels or taints changed.

    As upstream, a NoSchedule taint on a node that has its pod is no reason. The pod counts as misscheduled
    only after the next check.
    """
    node = event.new
    if node is None or (event.old is not None and placement(event.old) == placement(node)):
        return
    served = {uid for pod in cache.group("pods", "node", event.key).values() for uid in controller_uid(pod)}
    for key, document in cache.all("daemonsets").items():
        view = DaemonSet(document)
        may_only_stay = fit_of(node, pod_template(view)["spec"]) == Fit(starts=False, stays=True)
        if not (may_only_stay and view.uid in served) or get(document, "status.numberMisscheduled"):
            yield key


def placement(node: Document) -> tuple[object, ...]:
    """Return the fields of a node that decide which pods can run on it."""
    return node["metadata"].get("labels"), node["spec"].get("taints")


def pod_template(daemon_set: DaemonSet) -> Document:
    """Return the template with the tolerations that every daemon pod has."""
    template = daemon_set.template
    spec = template.get("spec") or {}
    tolerations = list(spec.get("tolerations") or ())
    for key, effect in (*TOLERATED, *([NETWORK_UNAVAILABLE] if spec.get("hostNetwork") else ())):
        toleration = {"effect": effect, "key": key, "operator": "Exists"}
        # It replaces the same toleration with a time limit.
        tolerations = [
            toleration if without(each, "tolerationSeconds") == toleration else each for each in tolerations
        ]
        if toleration not in tolerations:
            tolerations.append(toleration)
    return {**template, "spec": {**spec, "tolerations": tolerations}}


def pod_for(daemon_set: DaemonSet, template: Document, node: str, revision: str) -> Document:
    """Return a new pod that can run only on the node `node`."""
    term = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node]}]}
    labels = {
        **get(template, "metadata.labels", {}),
        REVISION_HASH: revision,
        "pod-template-generation": daemon_set.template_generation,
    }
    spec = replaced(template["spec"], f"affinity.nodeAffinity.{REQUIRED}", {"nodeSelectorTerms": [term]})
    return new_pod(daemon_set, template, spec, labels=labels)


def node_of_pod(pod: Document) -> str:
    """Return the node for which a daemon pod was made, even before it is bound."""
    bound = pod["spec"].get("nodeName")
    if bound:
        return bound
    for term in get(pod, f"spec.affinity.nodeAffinity.{REQUIRED}.nodeSelectorTerms", ()):
        for field in term.get("matchFields") or ():
            if field["key"] == "metadata.name":
                return field["values"][0]
    return ""


class Fit(NamedTuple):
    """Whether a daemon pod should be created on a node, and whether an existing one may stay."""

    starts: bool
    stays: bool


def fit_of(node: Document, spec: Document) -> Fit:
    """Return whether a pod with this spec fits on a node: name, labels, and taints."""
    view = Node(node)
    charge(3 + len(view.taints) // 2)
    wanted = spec.get("nodeName")
    required = get(spec, f"affinity.nodeAffinity.{REQUIRED}")
    if (wanted and wanted != view.name) or not matches(
        spec.get("nodeSelector") or {}, required, view.name, view.labels
    ):
        return Fit(False, False)
    refused = [
        taint
        for taint in map(taint_of, view.taints)
        if taint.effect in ("NoSchedule", "NoExecute") and not is_tolerated(spec["tolerations"], taint)
    ]
    return Fit(not refused, all(taint.effect != "NoExecute" for taint in refused))


class Daemons:
    """A DaemonSet with its nodes and their pods, during one `reconcile`."""

    __slots__ = ("document", "view", "revision", "template", "fits", "pods", "now")

    def __init__(self, daemon_set: Document, cache: Cache) -> None:
        self.document = daemon_set
        self.view = DaemonSet(daemon_set)
        self.revision = NewestRevision(self.view, cache)
        self.template = pod_template(self.view)
        self.now = cache.now
        self.fits = {
            name: fit_of(node, self.template["spec"]) for name, node in sorted(cache.all("nodes").items())
        }
        # node → its pods, oldest first
        self.pods: dict[str, list[Document]] = {}
        for pod in controlled("pods", self.view.uid, cache):
            if not (is_finished(pod) and "deletionTimestamp" in pod["metadata"]):
                self.pods.setdefault(node_of_pod(pod), []).append(pod)
        for pods in self.pods.values():
            pods.sort(key=lambda pod: (pod["metadata"]["creationTimestamp"], pod["metadata"]["name"]))

    def is_new(self, pod: Document) -> bool:
        """Return whether the pod has the newest template."""
        return (pod["metadata"].get("labels") or {}).get(REVISION_HASH) == self.revision.hash

    def is_available(self, pod: Document) -> bool:
        """Return whether the pod has been ready for long enough."""
        return is_available(pod, seconds(self.view.min_ready_seconds), self.now)

    def limits(self) -> tuple[int, int]:
        """Return how many nodes may have an additional pod during an update, and how many may have none."""
        desired = sum(fit.starts for fit in self.fits.values())
        surge, unavailable = (
            resolve_int_or_percent(limit, desired, rounded_up=True) or 0
            for limit in (self.view.max_surge, self.view.max_unavailable)
        )
        return surge, unavailable if surge or unavailable else 1

    def old_and_new(self, pods: list[Document]) -> tuple[list[Document], list[Document]]:
        """Split the pods of a node that are not being deleted into those of old templates and of the
        newest."""
        alive = [pod for pod in pods if "deletionTimestamp" not in pod["metadata"]]
        return [pod for pod in alive if not self.is_new(pod)], [pod for pod in alive if self.is_new(pod)]


class DaemonSetController(Controller):
    """Creates and deletes the pods of DaemonSets."""

    name = "daemonset"
    source = "daemonset-controller"
    workers = 2
    watches = (
        Watch("daemonsets", own_key),
        Watch("pods", OwnerOf("daemonsets")),
        Watch("nodes", affected_by_node),
        Watch("controllerrevisions", OwnerOf("daemonsets")),
    )

    def __init__(self) -> None:
        # (DaemonSet, node) → the back-off before the next failed pod is deleted, and when it began
        self.failures: dict[tuple[str, str], tuple[int, Instant]] = {}

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find("daemonsets", key)
        if document is None:
            for place in [place for place in self.failures if place[0] == key]:
                del self.failures[place]
            return
        view = DaemonSet(document)
        if view.is_being_deleted:
            return
        claimed = claims(REVISIONS, view, cache) + claims("pods", view, cache)
        if claimed:
            yield from (*claimed, AGAIN)
            return
        daemons = Daemons(document, cache)
        yield from daemons.revision.keep(REVISION_HASH)
        nodes, surplus = yield from self.missing_and_surplus(daemons)
        if not nodes and not surplus and view.strategy == ROLLING:
            nodes, surplus = self.next_of_update(daemons)
        yield from self.change_pods(daemons, nodes, surplus)
        used = {
            (pod["metadata"].get("labels") or {}).get(REVISION_HASH, ""): True
            for pods in daemons.pods.values()
            for pod in pods
        }
        yield from delete_old_revisions(
            view, {**used, daemons.revision.hash: True}, view.revision_history_limit, cache
        )
        yield from self.write_status(daemons)

    def missing_and_surplus(
        self, daemons: Daemons
    ) -> Generator[Step, None, tuple[list[str], list[Document]]]:
        """Compare each node with its pods. Return the nodes without a pod, and the pods to delete."""
        nodes: list[str] = []
        surplus: list[Document] = []
        may_surge = daemons.limits()[0] > 0
        for node, fit in daemons.fits.items():
            pods = daemons.pods.get(node, [])
            alive = [pod for pod in pods if "deletionTimestamp" not in pod["metadata"]]
            if not fit.stays:
                surplus += alive
                continue
            if not pods:
                nodes += [node] if fit.starts else []
                continue
            running = []
            for pod in alive:
                phase = (pod.get("status") or {}).get("phase")
                if phase not in ("Failed", "Succeeded"):
                    running.append(pod)
                elif (yield from self.gives_up(daemons, node, pod, phase)):
                    surplus.append(pod)
            if may_surge:
                old, new = daemons.old_and_new(running)
                surplus += [*old[1:], *new[1:]]
                if old and new and not is_ready(old[0]):
                    surplus.append(old[0])
                nodes += [node] if fit.starts and not alive else []
            else:
                surplus += running[1:]
        for node, pods in daemons.pods.items():
            if node not in daemons.fits:  # bound pods are left to the pod garbage collector
                unbound = [pod for pod in pods if not pod["spec"].get("nodeName")]
                surplus += [pod for pod in unbound if "deletionTimestamp" not in pod["metadata"]]
        return nodes, surplus

    def gives_up(self, daemons: Daemons, node: str, pod: Document, phase: str) -> Generator[Step, None, bool]:
        """Return whether to delete a finished pod now. If the pods of a node keep failing, this is delayed by
        a growing back-off."""
        name, place = pod["metadata"]["name"], (daemons.view.key, node)
        if phase == "Failed":
            wait, since = self.failures.get(place, (0, 0))
            if since + wait > daemons.now:
                yield Requeue(since + wait - daemons.now, keeps_causes=True)
                return False
            if since + 2 * BACK_OFF_MAX < daemons.now:
                wait = 0
            self.failures[place] = min(max(2 * wait, BACK_OFF_FIRST), BACK_OFF_MAX), daemons.now
        action = "kill" if phase == "Failed" else "delete"
        yield WriteEvent(
            daemons.document,
            "Warning" if phase == "Failed" else "Normal",
            f"{phase}DaemonPod",
            f"Found {phase.lower()} daemon pod {daemons.view.namespace}/{name} on node {node}, will try to "
            f"{action} it",
        )
        return True

    def next_of_update(self, daemons: Daemons) -> tuple[list[str], list[Document]]:
        """Return the nodes that get an additional pod now, and the old pods that are deleted now."""
        surge, unavailable = daemons.limits()
        must: list[Any] = []
        may: list[Any] = []
        replaced_pods: list[Document] = []
        used = 0  # how much of the limit is in use
        for node, pods in sorted(daemons.pods.items()):
            old, new = daemons.old_and_new(pods)
            if surge and old and new:
                if daemons.is_available(new[0]):
                    replaced_pods += old
                else:
                    used += 1
            elif surge and old and not daemons.fits.get(node, Fit(False, False)).starts:
                replaced_pods += filter(daemons.is_available, old)
            elif old and not new:
                (may if daemons.is_available(old[0]) else must).append(node if surge else old[0])
            elif not surge and (not new or not daemons.is_available(new[0])):
                used += 1
        chosen = must + may[: max((surge or unavailable) - used, 0)]
        return (chosen, replaced_pods) if surge else ([], chosen)

    def change_pods(self, daemons: Daemons, nodes: list[str], surplus: list[Document]) -> Iterator[Step]:
        """Create pods for these nodes and delete others, at most 250 of each."""
        view = daemons.view
        if nodes:
            nodes = nodes[:BURST_MAX]
            where = nodes[0] if len(nodes) == 1 else counted_in_words(len(nodes), "node")
            yield Why(
                f"DaemonSet {view.key} lacks a pod on {where}: its controller creates "
                f"{counted_in_words(len(nodes), 'pod')}"
            )
            yield InParallel(
                tuple(
                    Create("pods", pod_for(view, daemons.template, node, daemons.revision.hash))
                    for node in nodes
                )
            )
        if surplus:
            surplus = surplus[:BURST_MAX]
            is_update = any(daemons.fits.get(node_of_pod(pod), Fit(False, False)).stays for pod in surplus)
            why = "replaces" if is_update else "no longer wants"
            yield Why(
                f"DaemonSet {view.key} {why} {counted_in_words(len(surplus), 'pod')}: its controller deletes "
                f"{'it' if len(surplus) == 1 else 'them'}"
            )
            yield InParallel(tuple(Delete("pods", pod) for pod in surplus))

    def write_status(self, daemons: Daemons) -> Iterator[Step]:
        """Write the status if it changed."""
        view = daemons.view
        desired = current = misplaced = ready = available = updated = 0
        for node, fit in daemons.fits.items():
            pods = daemons.pods.get(node)
            if not fit.starts:
                misplaced += bool(pods)
                continue
            desired += 1
            if pods:
                current += 1
                ready += is_ready(pods[0])
                available += daemons.is_available(pods[0])
                updated += daemons.is_new(pods[0])
        status: Document = {
            "currentNumberScheduled": current,
            "numberMisscheduled": misplaced,
            "desiredNumberScheduled": desired,
            "numberReady": ready,
            "observedGeneration": view.generation,
        }
        for field, count in (
            ("updatedNumberScheduled", updated),
            ("numberAvailable", available),
            ("numberUnavailable", desired - available),
            ("collisionCount", daemons.revision.collisions),
        ):
            if count:
                status[field] = count
        if daemons.document.get("status") != status:
            yield Update("daemonsets", {**daemons.document, "status": status}, "status")
        everywhere = (pod for pods in daemons.pods.values() for pod in pods)
        _, recheck_after = count_available(everywhere, seconds(view.min_ready_seconds), daemons.now)
        if recheck_after is not None:
            yield Requeue(recheck_after, keeps_causes=True)

    def on_success(self, step: Step, document: Document, cache: Cache) -> WriteEvent | None:
        return pod_event("daemonsets", step, document, cache)

    def on_refusal(self, step: Step, message: str, cache: Cache) -> WriteEvent | None:
        return refused_pod_event("daemonsets", step, message, cache)
