"""The promise of high availability, checked while a fault lasts.

If a cluster has three or more control plane machines, and only one machine has trouble, then after
SETTLED_WITHIN the other nodes are Ready, their pods are not evicted, and new pods are created and scheduled.

A real cluster shares these limits:

- Until then, other nodes can be NotReady. An API server without its etcd member keeps its clients until the
  kubelet ends it, and the load balancer closes no connections (kubeadm, docs/ha-considerations.md).
- The load balancer itself is a single point of failure, unless keepalived moves its address (same source).
- The faults in EXCEPTIONS can break the promise if they hit a control plane machine.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8sarch.cluster.api.conditions import condition_status
from k8sarch.cluster.api.document import get
from k8sarch.cluster.kernel.clock import Instant, seconds
from k8sarch.cluster.kernel.facts import CommandGiven
from k8sarch.cluster.kernel.impairments import CLOCK_BEHIND, PACKET_LOSS
from k8sarch.cluster.kernel.journal import Change
from k8sarch.cluster.kernel.machine import Machine

if TYPE_CHECKING:
    from .cluster import Known

# The slowest case is the loss of an etcd member. The API server beside it fails eight probes (80 s), and has
# 30 s to end. Then its clients reconnect, and each kubelet reports within 10 s.
SETTLED_WITHIN = seconds(135)
DEPLOYED_WITHIN = seconds(30)
CHECK_PERIOD = seconds(5)
EXCEPTIONS = {
    PACKET_LOSS: "The kubelet probes its API server without the network, so nothing ends a server that "
    "answers others too slowly (kubeadm's manifest: the probes use the machine's own address).",
    CLOCK_BEHIND: "The API server refuses certificates that are not valid yet (Go, crypto/x509), but passes "
    "its probes, which have none. Those of a simulated cluster are younger than a day.",
}


class Availability:
    """What the check remembers."""

    def __init__(self) -> None:
        self.checked_at: Instant = 0
        self.fault_at: Instant = 0  # when a fault last began or ended
        self.troubled_at: dict[str, Instant] = {}  # machine → when it last had trouble
        self.waiting_since: dict[str, Instant] = {}  # by the key of a Deployment that is not ready
        self.checks = 0  # how often the promise was due while a machine had trouble


def notes_faults(known: Known, change: Change) -> tuple[str, ...]:
    """Never broken."""
    if isinstance(change.fact, CommandGiven) and change.fact.line.startswith(("fault ", "heal ")):
        known.availability.fault_at = change.at
    return ()


def has_trouble(machine: Machine) -> bool:
    links = machine.world.links
    is_faulty = (
        machine.name in links.cuts or machine.name in links.extra_latencies or bool(machine.impairments)
    )
    running = [name for name, process in machine.components.items() if process.is_serving]
    return is_faulty or not set(machine.programs) <= set(running)


def one_fault_harms_no_other_node(known: Known) -> Iterator[str]:
    """The promise. A Ready node has no taint that evicts, so evictions need no check of their own."""
    memory, now = known.availability, known.now
    if now - memory.checked_at < CHECK_PERIOD or len(known.control_planes) < 3:
        return
    memory.checked_at = now
    memory.troubled_at |= {machine.name: now for machine in known.nodes if has_trouble(machine)}
    troubled = [name for name, at in memory.troubled_at.items() if now - at < SETTLED_WITHIN]
    is_exception = any(name in machine.impairments for machine in known.control_planes for name in EXCEPTIONS)
    if len(troubled) != 1 or now - memory.fault_at < SETTLED_WITHIN or is_exception:
        memory.waiting_since = {}
        return
    memory.checks += 1
    for name, node in known.objects["nodes"].items():
        if name not in troubled and condition_status(node, "Ready") != "True":
            yield f"only {troubled[0]} has trouble, but node {name} is not Ready"
    waiting = waiting_deployments(known, troubled[0])
    memory.waiting_since = {key: memory.waiting_since.get(key, now) for key in waiting}
    for key, since in memory.waiting_since.items():
        if now - since > DEPLOYED_WITHIN:
            yield f"only {troubled[0]} has trouble, but deployment {key} does not become ready"


def waiting_deployments(known: Known, troubled: str) -> Iterator[str]:
    """Yield the Deployments of a storm that lack ready pods, unless a pod has no room or is on the machine
    with trouble."""
    for key, deployment in known.objects["deployments"].items():
        name = deployment["metadata"]["name"]
        if not name.startswith("guest-") or "deletionTimestamp" in deployment["metadata"]:
            continue
        pods = [pod for pod in known.objects["pods"].values() if get(pod, "metadata.labels.app") == name]
        is_excused = any(
            get(pod, "spec.nodeName") == troubled or condition_status(pod, "PodScheduled") == "False"
            for pod in pods
        )
        if get(deployment, "status.readyReplicas", 0) < deployment["spec"]["replicas"] and not is_excused:
            yield key
