"""What the scheduler knows about the nodes and the pods on them.

A pod counts on its node from the decision on ("assumed"), before its binding is confirmed. If the binding
fails, it is removed again. Terminated pods do not count. Requests are in thousandths of a core and in bytes.

Source: pkg/scheduler/framework/types.go (NodeInfo), component-helpers resource/helpers.go,
pkg/scheduler/util/pod_resources.go.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

import orjson

from ..api.document import Document, get, key_of
from ..api.node_selector import named_nodes
from ..api.pod_spec import host_ports
from ..api.quantity import thousandths, units
from ..api.selectors import Selector, selects
from ..api.taints import Taint, taint_of
from ..installation.configuration import CONTROL_PLANE
from ..kernel.cost import charge
from .pod_terms import PREFERRED, REQUIRED, terms_of

# values used for scoring when a container has no requests
DEFAULT_CPU = 100
DEFAULT_MEMORY = 200 * 1024 * 1024
COUNTS_MAX = 256
SIGNATURES_MAX = 8
UNKNOWN = ...  # pickled by reference, so it can be compared with `is`
ZONE = "topology.kubernetes.io/zone"


class Requests(NamedTuple):
    """The resource requests of a pod. The `counted` values are for scoring: they include defaults for
    containers without requests."""

    cpu: int
    memory: int
    counted_cpu: int
    counted_memory: int
    others: tuple[tuple[str, int], ...] = ()  # (resource, amount), such as nvidia.com/gpu


def container_request(container: Document, name: str) -> int:
    """Return a container's request for a resource: cpu in thousandths of a core, others in units or bytes."""
    asked = ((container.get("resources") or {}).get("requests") or {}).get(name)
    if asked is None:
        return 0
    return thousandths(asked) if name == "cpu" else units(asked)


def pod_request(spec: Document, name: str, default: int) -> int:
    """Return the request of a pod, including its overhead.

    This is the larger of two values: the sum of all app containers and sidecars, and the largest sum of an
    init container and the sidecars started before it.
    """
    together = sum(
        container_request(container, name) or default for container in spec.get("containers") or ()
    )
    sidecars, largest = 0, 0
    for container in spec.get("initContainers") or ():
        asked = container_request(container, name) or default
        if container.get("restartPolicy") == "Always":
            sidecars += asked
            largest = max(largest, sidecars)
        else:
            largest = max(largest, asked + sidecars)
    overhead = (spec.get("overhead") or {}).get(name)
    extra = 0 if overhead is None else thousandths(overhead) if name == "cpu" else units(overhead)
    return max(together + sidecars, largest) + extra


def requests_of(spec: Document) -> Requests:
    """Return the requests of a pod with this spec."""
    return Requests(
        pod_request(spec, "cpu", 0),
        pod_request(spec, "memory", 0),
        pod_request(spec, "cpu", DEFAULT_CPU),
        pod_request(spec, "memory", DEFAULT_MEMORY),
        other_requests(spec),
    )


def other_requests(spec: Document) -> tuple[tuple[str, int], ...]:
    """Return what a pod requests besides CPU and memory, sorted by name. Raises TooExpensive."""
    containers = (*(spec.get("containers") or ()), *(spec.get("initContainers") or ()))
    found: dict[str, None] = {}
    for container in containers:
        found.update(dict.fromkeys((container.get("resources") or {}).get("requests") or ()))
    names = sorted(found.keys() - {"cpu", "memory"})
    charge(len(names) * (4 + len(containers)) // 4)
    return tuple((name, pod_request(spec, name, 0)) for name in names)


class PodInfo:
    """The fields of a pod that the scheduler needs, parsed once."""

    __slots__ = (
        "document",
        "key",
        "uid",
        "namespace",
        "labels",
        "requests",
        "host_ports",
        "tolerations",
        "node_selector",
        "required_affinity",
        "named_nodes",
        "preferred_affinity",
        "terms",
        "spread_constraints",
        "priority",
        "wanted_node",
        "is_terminating",
    )

    def __init__(self, document: Document) -> None:
        metadata, spec = document["metadata"], document["spec"]
        affinities = spec.get("affinity") or {}
        affinity = affinities.get("nodeAffinity") or {}
        self.document = document
        self.key = key_of(document)
        self.uid: str = metadata.get("uid", "")
        self.namespace: str = metadata["namespace"]
        self.labels: dict[str, str] = metadata.get("labels") or {}
        self.requests = requests_of(spec)
        self.host_ports = host_ports(spec)
        self.tolerations: list[Document] = spec.get("tolerations") or []
        self.node_selector: dict[str, str] = spec.get("nodeSelector") or {}
        self.required_affinity: Document | None = affinity.get(REQUIRED)
        self.named_nodes = named_nodes(self.required_affinity)
        self.preferred_affinity: list[Document] = affinity.get(PREFERRED) or []
        self.terms = terms_of(affinities, self.namespace, self.labels) if affinities else None
        self.spread_constraints: list[Document] = spec.get("topologySpreadConstraints") or []
        self.priority: int = spec.get("priority") or 0
        self.wanted_node: str = spec.get("nodeName") or ""
        self.is_terminating = metadata.get("deletionTimestamp") is not None

    def signature(self) -> bytes:
        """Return every field that plugins with `looks_at_one_node` read from a pod. For pods with the same
        signature, their results are the same."""
        read = (
            str(tuple(self.requests)),  # the numbers can be too large for JSON
            self.host_ports,
            self.tolerations,
            self.node_selector,
            self.required_affinity,
            self.preferred_affinity,
            self.wanted_node,
        )
        return orjson.dumps(read)


class NodeInfo:
    """A node, the pods on it, and the sums of their requests."""

    __slots__ = (
        "name",
        "labels",
        "taints",
        "unschedulable",
        "cpu",
        "memory",
        "pods_max",
        "pods",
        "used_cpu",
        "used_memory",
        "counted_cpu",
        "counted_memory",
        "allocatable",
        "used_others",
        "is_known",
        "place",
    )

    def __init__(self, name: str) -> None:
        self.name = name
        self.labels: dict[str, str] = {}
        self.taints: tuple[Taint, ...] = ()
        self.unschedulable = False
        self.allocatable: Document = {}  # resource → quantity
        self.cpu = self.memory = self.pods_max = 0  # those of `allocatable`, parsed
        self.pods: dict[str, PodInfo] = {}
        self.used_cpu = self.used_memory = self.counted_cpu = self.counted_memory = 0
        self.used_others: dict[str, int] = {}  # resource → amount, without CPU and memory
        self.is_known = False  # False if pods on the node were seen before the Node object
        self.place: int | None = None  # its index among the known nodes

    def update(self, document: Document | None) -> None:
        """Update from the Node object, or from None if it does not exist."""
        self.is_known = document is not None
        if document is None:
            return
        spec = document.get("spec") or {}
        self.allocatable = allocatable = get(document, "status.allocatable", {})
        self.labels = document["metadata"].get("labels") or {}
        self.taints = tuple(map(taint_of, spec.get("taints") or ()))
        self.unschedulable = bool(spec.get("unschedulable"))
        self.cpu = thousandths(allocatable.get("cpu", 0))
        self.memory = units(allocatable.get("memory", 0))
        self.pods_max = units(allocatable.get("pods", 0))

    def add(self, pod: PodInfo) -> None:
        """Count `pod` on this node."""
        requests = pod.requests
        self.pods[pod.key] = pod
        self.used_cpu += requests.cpu
        self.used_memory += requests.memory
        self.counted_cpu += requests.counted_cpu
        self.counted_memory += requests.counted_memory
        for name, amount in requests.others:
            self.used_others[name] = self.used_others.get(name, 0) + amount

    def remove(self, key: str) -> PodInfo:
        """Remove the pod `key` from the counts and return it."""
        pod = self.pods.pop(key)
        requests = pod.requests
        self.used_cpu -= requests.cpu
        self.used_memory -= requests.memory
        self.counted_cpu -= requests.counted_cpu
        self.counted_memory -= requests.counted_memory
        for name, amount in requests.others:
            self.used_others[name] -= amount
        return pod


class Results:
    """The results of the plugins that look at one node, for all pods with the same signature. Each list has
    an entry for every known node.

    `verdicts`: the refusal of the node, None if the pods fit, or UNKNOWN if the plugins must check it again.
    `scores`: a list for each plugin that scores.
    """

    __slots__ = ("verdicts", "scores")

    def __init__(self, nodes: int, scorers: int) -> None:
        self.verdicts: list[Any] = [UNKNOWN] * nodes
        self.scores = [[0] * nodes for _ in range(scorers)]


class Snapshot:
    """All nodes, and the node of each pod that has one."""

    def __init__(self) -> None:
        self.nodes: dict[str, NodeInfo] = {}
        self.placed: dict[str, str] = {}  # pod key → node name
        self.assumed: dict[str, bool] = {}  # the pods of `placed` whose binding has not been confirmed yet
        # The known nodes, alternating between zones. None if it must be computed again.
        self.order: list[NodeInfo] | None = None
        self.results: dict[bytes, Results] = {}  # by the signature of the pods
        self.counts: dict[tuple[str, Selector], dict[str, int]] = {}
        self.priorities: dict[int, int] = {}  # priority → how many pods of `placed` have it
        self.with_terms: dict[str, bool] = {}  # the pods of `placed` with pod affinity or anti-affinity

    def known_nodes(self) -> list[NodeInfo]:
        """Return the known nodes, alternating between zones."""
        if self.order is None:
            # Control plane nodes count as zones of their own, so that they do not affect ties among workers.
            zones: dict[tuple[str, bool], list[NodeInfo]] = {}
            for node in self.nodes.values():
                if node.is_known:
                    zone = node.labels.get(ZONE, ""), CONTROL_PLANE in node.labels
                    zones.setdefault(zone, []).append(node)
            longest = max(map(len, zones.values()), default=0)
            self.order = [
                nodes[place] for place in range(longest) for nodes in zones.values() if place < len(nodes)
            ]
            self.results = {}
            for place, node in enumerate(self.order):
                node.place = place
        return self.order

    def results_for(self, pod: PodInfo, scorers: int) -> Results:
        """Return the results that are kept for pods like this one. `scorers`: the number of plugins that
        score."""
        signature = pod.signature()
        results = self.results.get(signature)
        if results is None:
            if len(self.results) >= SIGNATURES_MAX:
                del self.results[next(iter(self.results))]
            results = self.results[signature] = Results(len(self.known_nodes()), scorers)
        return results

    def node_changed(self, node: NodeInfo) -> None:
        """Forget the results of a node."""
        if self.order is not None and node.place is not None:
            for results in self.results.values():
                results.verdicts[node.place] = UNKNOWN

    def update(self, name: str, document: Document | None) -> None:
        """Update the node `name` from its object, or from None if it was deleted."""
        node = self.nodes.get(name)
        if node is None:
            node = self.nodes[name] = NodeInfo(name)
        before = node.is_known, node.labels.get(ZONE)
        node.update(document)
        if document is None and not node.pods:
            del self.nodes[name]
        if (node.is_known, node.labels.get(ZONE)) != before:
            self.order = node.place = None
        self.node_changed(node)

    def place(self, pod: PodInfo, name: str, is_assumed: bool = False) -> None:
        """Count `pod` on the node `name`, and no longer where it was counted before."""
        if pod.key in self.placed:
            self.remove(pod.key)
        node = self.nodes.get(name)
        if node is None:
            node = self.nodes[name] = NodeInfo(name)
        node.add(pod)
        self.node_changed(node)
        self.placed[pod.key] = name
        if is_assumed:
            self.assumed[pod.key] = True
        self.priorities[pod.priority] = self.priorities.get(pod.priority, 0) + 1
        if pod.terms is not None:
            self.with_terms[pod.key] = True
        self.count(pod, name, 1)

    def remove(self, key: str) -> bool:
        """Remove the pod `key`. Returns False if it was not counted on any node."""
        name = self.placed.pop(key, None)
        if name is None:
            return False
        self.assumed.pop(key, None)
        self.with_terms.pop(key, None)
        node = self.nodes[name]
        pod = node.remove(key)
        self.node_changed(node)
        self.priorities[pod.priority] -= 1
        if not self.priorities[pod.priority]:
            del self.priorities[pod.priority]
        self.count(pod, name, -1)
        if not node.pods and not node.is_known:
            del self.nodes[name]
        return True

    def find(self, key: str) -> PodInfo | None:
        """Return the pod `key` if it is counted on a node."""
        return self.nodes[self.placed[key]].pods[key] if key in self.placed else None

    def pods_with_terms(self) -> Iterator[tuple[PodInfo, NodeInfo]]:
        """Yield the pods with pod affinity or anti-affinity, and their nodes."""
        for key in self.with_terms:
            node = self.nodes[self.placed[key]]
            yield node.pods[key], node

    # Matching pods per node

    def forget_counts(self) -> None:
        """Drop the counts before many pods are moved, because each move updates all of them."""
        self.counts.clear()

    def count(self, pod: PodInfo, name: str, difference: int) -> None:
        """Update the cached counts of `matching`."""
        if pod.is_terminating:
            return
        for (namespace, selector), counts in self.counts.items():
            if namespace == pod.namespace and selects(selector, pod.labels):
                counts[name] = counts.get(name, 0) + difference

    def matching(self, namespace: str, selector: Selector) -> dict[str, int]:
        """Return node name → number of pods in `namespace` that match `selector`, without those being
        deleted."""
        counts = self.counts.get((namespace, selector))
        if counts is None:
            if len(self.counts) >= COUNTS_MAX:
                del self.counts[next(iter(self.counts))]
            counts = {}
            for name, node in self.nodes.items():
                for pod in node.pods.values():
                    if (
                        pod.namespace == namespace
                        and not pod.is_terminating
                        and selects(selector, pod.labels)
                    ):
                        counts[name] = counts.get(name, 0) + 1
            self.counts[namespace, selector] = counts  # only now, because `selects` can raise TooExpensive
        return counts
