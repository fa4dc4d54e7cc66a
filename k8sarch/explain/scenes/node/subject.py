"""Chooses the machine and the pod that the Node scene shows, and collects what is known about them."""

from collections import defaultdict
from dataclasses import dataclass
from itertools import islice
from typing import Any

from k8sarch.cluster.api.conditions import find_condition
from k8sarch.cluster.api.document import Document, key_of
from k8sarch.cluster.api.pod_state import is_finished, is_ready
from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.clock import Instant, seconds
from k8sarch.cluster.kernel.journal import Change, F, Fact
from k8sarch.cluster.kubelet.facts import PodKilled
from k8sarch.cluster.kubelet.kubelet import Kubelet
from k8sarch.cluster.kubelet.pod_actions import PodWorker
from k8sarch.cluster.kubelet.static_pods import mirrored_uid
from k8sarch.cluster.outside.facts import RequestFailed
from k8sarch.cluster.proxy.facts import RulesSynced
from k8sarch.cluster.runtime.containers import Containers, Process, Sandbox
from k8sarch.cluster.runtime.facts import ContainerStarted, ContainerStopped, ImagePullFailed
from k8sarch.explain.knowledge import KNOWN
from k8sarch.explain.scope import component_of
from k8sarch.explain.view import ClusterView

CHANGES_READ = 3_000  # more than the routine changes that the journal keeps
JUST_NOW = seconds(2)
FACTS_READ = (
    ContainerStarted,
    ContainerStopped,
    ImagePullFailed,
    ObjectStored,
    PodKilled,
    RequestFailed,
    RulesSynced,
)

History = dict[type[Fact], list[Change[Any]]]  # class of a fact → its recent changes, oldest first


@dataclass(slots=True)
class Subject:
    """A machine and one of its pods. `pod` is empty if it has none. The parts of the machine are None if they
    do not run, or if the cluster hides them."""

    cluster: Cluster
    hides: bool
    history: History
    machine: str
    pod: Document
    is_gone: bool = False  # the API server no longer has the pod
    kubelet: Kubelet | None = None
    containers: Containers | None = None

    @property
    def key(self) -> str:
        return key_of(self.pod) if self.pod else ""

    @property
    def uid(self) -> str:
        return uid_of(self.pod) if self.pod else ""

    @property
    def worker(self) -> PodWorker | None:
        return self.kubelet.pods.workers.get(self.uid) if self.kubelet else None

    @property
    def sandbox(self) -> Sandbox | None:
        return self.containers.sandboxes.get(self.uid) if self.containers else None

    def process(self, container: str) -> Process | None:
        return self.sandbox.processes.get(container) if self.sandbox else None

    def changes(self, fact: type[F]) -> list[Change[F]]:
        """Return the recent changes of one kind that concern the pod, oldest first."""
        uid = self.uid
        return [change for change in self.history[fact] if change.fact.uid == uid]


def uid_of(pod: Document) -> str:
    """Return the uid by which the kubelet knows a pod."""
    return mirrored_uid(pod) or pod["metadata"]["uid"]


def choose_subject(cluster: Cluster, focus: str, *, hides: bool) -> Subject:
    """Return the highest-ranked pod that matches the focus. If none matches, all pods are considered."""
    world, view, history = cluster.world, ClusterView(cluster), read_history(cluster, hides=hides)
    nodes = [name for name, machine in world.machines.items() if "kubelet" in machine.programs]
    nodes.sort(key=lambda name: world.machines[name].role != "worker")
    kubelets = {} if hides else {name: world.process_as(f"{name}/kubelet", Kubelet) for name in nodes}
    stored = {uid_of(pod): pod for pod in view.objects("pods")}
    table, _, pattern = focus.partition("/")
    deleted = {
        uid_of(change.fact.document): change.fact.document
        for change in history[ObjectStored]
        if change.fact.verb == "deleted"
        and (change.at > cluster.now - JUST_NOW or key_of(change.fact.document) == pattern)
    }
    # A kubelet that is cut off still runs pods that the API server no longer has.
    running = {
        uid: worker.pod
        for kubelet in kubelets.values()
        if kubelet
        for uid, worker in kubelet.pods.workers.items()
    }
    pods = [pod for pod in {**running, **deleted, **stored}.values() if pod["spec"].get("nodeName") in nodes]

    def is_shown(pod: Document) -> bool:
        return not view.scope.omits_object(key_of(pod))

    if table in ("machines", "nodes", "components"):
        nodes = [name for name in nodes if matches(pattern.partition("/")[0], name)] or nodes
        pods = [pod for pod in pods if pod["spec"]["nodeName"] in nodes]
        if len(nodes) == 1 and world.machines[nodes[0]].role != "worker":
            in_focus = [pod for pod in pods if component_of(key_of(pod)) == pattern]
            pods = in_focus or [pod for pod in pods if is_shown(pod) or component_of(key_of(pod))]
        else:
            pods = list(filter(is_shown, pods))
    else:
        if table in ("workloads", "services"):
            pattern = "/".join(pattern.split("/")[-2:]) + "-*"
        in_focus = [pod for pod in pods if matches(pattern, key_of(pod))]
        if not pattern.startswith("kube-system/"):
            in_focus = list(filter(is_shown, in_focus))
        pods = in_focus or list(filter(is_shown, pods))
    urgency = Urgency(cluster.now, history, stored)
    pod: Document = max(pods, key=urgency.rank, default={})
    machine = pod["spec"]["nodeName"] if pod else next(iter(nodes), "")
    subject = Subject(cluster, hides, history, machine, pod)
    subject.is_gone = bool(pod) and subject.uid not in stored and view.store() is not None
    if machine and not hides:
        subject.kubelet = kubelets[machine]
        subject.containers = world.process_as(f"{machine}/containers", Containers)
    return subject


def read_history(cluster: Cluster, *, hides: bool) -> History:
    """Return the recent changes that the scene reads. Of the stored objects, these are only the pods."""
    history: History = {kind: [] for kind in FACTS_READ}
    for change in islice(cluster.world.journal.backwards(), CHANGES_READ):
        if hides and change.at < cluster.spec.arrival:
            break
        changes = history.get(type(change.fact))
        if changes is not None:
            changes.append(change)
    history[ObjectStored] = [change for change in history[ObjectStored] if change.fact.resource == "pods"]
    return {kind: [] if hides and kind not in KNOWN else changes[::-1] for kind, changes in history.items()}


def matches(pattern: str, name: str) -> bool:
    """Return whether a name matches a pattern, in which * is a wildcard."""
    first, *parts = pattern.split("*")
    if not parts:
        return name == first
    return name.startswith(first) and name.endswith(parts[-1]) and all(part in name for part in parts)


class Urgency:
    """Ranks pods by their recent activity. Within one rank the order rarely changes, so that the
    scene does not jump between pods."""

    def __init__(self, now: Instant, history: History, stored: dict[str, Document]) -> None:
        self.stored = stored
        self.failed = {
            change.fact.at_pod: change.number
            for change in history[RequestFailed]
            if change.at > now - JUST_NOW
        }
        self.marked: dict[str, int] = defaultdict(int)  # uid → the change that began its deletion
        self.created: dict[str, int] = defaultdict(int)
        self.turned: dict[str, int] = defaultdict(int)  # uid → the change that has just made it ready or not
        was_ready: dict[str, bool] = {}
        for change in history[ObjectStored]:
            uid, pod = uid_of(change.fact.document), change.fact.document
            if change.fact.verb == "created":
                self.created[uid] = change.number
            if "deletionTimestamp" in pod["metadata"]:
                self.marked.setdefault(uid, change.number)
            ready = is_ready(pod)
            if ready != was_ready.get(uid, change.fact.verb != "created") and change.at > now - JUST_NOW:
                self.turned[uid] = change.number
            was_ready[uid] = ready

    def rank(self, pod: Document) -> tuple[object, ...]:
        metadata = pod["metadata"]
        uid = uid_of(pod)
        is_ending = "deletionTimestamp" in metadata or uid not in self.stored
        # A pod on an unreachable node is not ready either, but its containers have reported nothing.
        has_trouble = (find_condition(pod, "ContainersReady") or {}).get("status") != "True"
        return (
            self.failed.get(key_of(pod), 0) if is_ending else 0,
            self.marked[uid] + 1 if is_ending else 0,
            0 if is_finished(pod) else self.turned[uid],
            not is_finished(pod),
            has_trouble,
            metadata["namespace"] != "kube-system",
            metadata.get("creationTimestamp", ""),
            self.created[uid],
        )
