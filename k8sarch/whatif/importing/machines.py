"""Builds the machines of an imported cluster: from its Nodes, or else from a size and what its pods need.

Machines are named worker-1, worker-2, and so on. The label `kubernetes.io/hostname` keeps the name that a
node had, so that affinities and local volumes still find it.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from string import ascii_lowercase
from typing import NamedTuple

from k8sarch.cluster.api.amounts import pod_amounts
from k8sarch.cluster.api.conditions import condition_status
from k8sarch.cluster.api.document import Document, get
from k8sarch.cluster.api.node_selector import whole
from k8sarch.cluster.api.quantity import quantity_text, thousandths
from k8sarch.cluster.kernel.machine import CAPACITY
from k8sarch.cluster.kubelet.admission import REQUIRED_AFFINITY, pod_requests
from k8sarch.cluster.scheduler.plugins.pod_topology_spread import HOSTNAME
from k8sarch.cluster.scheduler.snapshot import ZONE
from k8sarch.cluster.spec import CONTROL_PLANES

from ..workloads import is_zone_label, list_spreading_rules
from .cleaning import pick

OLD_ZONE = "failure-domain.beta.kubernetes.io/zone"
CONTROL_PLANE_ROLES = ("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master")
# Controllers set these for the state of a node.
STATE_TAINTS = ("node.kubernetes.io/", "node.cloudprovider.kubernetes.io/")
SYSTEM_PODS = 2  # kube-proxy and the network plugin run on each simulated node
# In thousandths. With less, a simulated kubelet would not start.
ROOM_MIN = {
    "pods": 1000 * SYSTEM_PODS,
    "memory": thousandths("128Mi"),
    "ephemeral-storage": thousandths(CAPACITY["ephemeral-storage"]),
}
DEVICES_PER_NODE = 8  # of an extended resource, such as GPUs


class Size(NamedTuple):
    """The workers for an input without Nodes. `memory` is in GiB. With the default, each zone can lose a
    node."""

    nodes: int = 6
    zones: int = 3
    cpu: int = 4
    memory: int = 16


@dataclass(frozen=True, slots=True)
class Machines:
    """The Nodes for a spec. Without `control_planes`, the control plane is managed: it is in no zone, and no
    pod of the application runs on it. `names` maps the names in the input to those of the machines."""

    workers: list[Document]
    control_planes: list[Document]
    names: dict[str, str]


def is_control_plane(node: Document) -> bool:
    """Whether a node is reserved for the control plane. One that takes ordinary pods counts as a worker."""
    return any(taint.get("key") in CONTROL_PLANE_ROLES for taint in get(node, "spec.taints", ()))


def copy_nodes(
    workers: Sequence[Document], control_planes: Sequence[Document], other_pods: Iterable[Document]
) -> Machines:
    """Return machines like these Nodes. `other_pods` are not imported, but their requests stay taken."""
    taken: dict[str, Counter[str]] = {}
    for pod in other_pods:
        taken.setdefault(pod["spec"]["nodeName"], Counter()).update(pod_requests(pod))
    count = max((count for count in CONTROL_PLANES if count <= len(control_planes)), default=0)
    names, machines = {}, []
    for role, nodes in (("worker", workers), ("cp", control_planes[:count])):
        for number, node in enumerate(nodes, start=1):
            name = node["metadata"]["name"]
            names[name] = f"{role}-{number}"
            machines.append(_copy_node(node, names[name]))
            if role == "worker":
                machines[-1]["status"] = {"capacity": _measure_room(node, taken.get(name, Counter()))}
    return Machines(machines[: len(workers)], machines[len(workers) :], names)


def _copy_node(node: Document, name: str) -> Document:
    labels = {HOSTNAME: node["metadata"]["name"][:63].rstrip("-."), **get(node, "metadata.labels", {})}
    if OLD_ZONE in labels:
        labels.setdefault(ZONE, labels[OLD_ZONE])
    taints = [
        pick(taint, "key", "value", "effect")
        for taint in get(node, "spec.taints", ())
        if not taint.get("key", "").startswith(STATE_TAINTS)
    ]
    is_out = get(node, "spec.unschedulable") or condition_status(node, "Ready") in ("False", "Unknown")
    spec = ({"taints": taints} if taints else {}) | ({"unschedulable": True} if is_out else {})
    return {"metadata": {"name": name, "labels": labels}, "spec": spec}


def _measure_room(node: Document, taken: Counter[str]) -> dict[str, str]:
    allocatable = get(node, "status.allocatable") or get(node, "status.capacity", {})
    room = {name: thousandths(amount) - taken[name] for name, amount in (CAPACITY | allocatable).items()}
    room["pods"] += 1000 * SYSTEM_PODS
    return {
        name: quantity_text(max(amount, ROOM_MIN.get(name, 0)), is_binary=name == "memory")
        for name, amount in room.items()
        if amount > 0 or name in CAPACITY
    }


def invent_nodes(
    size: Size, names: Sequence[str], pod_specs: Sequence[Document], volumes: Sequence[Document]
) -> Machines:
    """Return workers of this size, with the labels and devices that the pods and volumes require. `names`:
    the nodes on which pods of the input ran."""
    affinities = [
        *(get(spec, REQUIRED_AFFINITY, {}) for spec in pod_specs),
        *(get(volume, "spec.nodeAffinity.required", {}) for volume in volumes),
    ]
    selectors = [spec.get("nodeSelector", {}) for spec in pod_specs] + [{}] * len(volumes)
    demands = list(map(_find_demand, selectors, affinities))
    named_zones = [
        zone for demand in demands for key in filter(is_zone_label, demand) for zone in demand[key]
    ]
    named_zones = list(dict.fromkeys(named_zones))
    named_hosts = [host for demand in demands for host in demand.get(HOSTNAME, ())]
    other_zones = [zone for zone in ascii_lowercase if zone not in named_zones]
    hosts = list(dict.fromkeys([*names, *named_hosts]))
    count = max(size.nodes, len(hosts))
    zones = [*named_zones, *other_zones][: min(max(size.zones, len(named_zones)), count)]
    pools = _group_demands(demands)
    keys = [rule["topologyKey"] for spec in pod_specs for rule in list_spreading_rules(spec)]
    keys += [key for demand in demands for key in filter(is_zone_label, demand)]
    devices = {
        name: str(DEVICES_PER_NODE * max(amount.size // 1000, 1))
        for spec in pod_specs
        for part in ("requests", "limits")
        for name, amount in pod_amounts(spec, part).items()
        if name not in CAPACITY
    }
    capacity = {"cpu": str(size.cpu), "memory": f"{size.memory}Gi"} | devices
    workers = []
    for index in range(count):
        name, zone = f"worker-{index + 1}", zones[index * len(zones) // count]
        host = hosts[index] if index < len(hosts) else name
        labels = {key: zone if is_zone_label(key) else name for key in keys} | pools[index % len(pools)]
        labels |= {HOSTNAME: host[:63].rstrip("-."), ZONE: zone}
        workers.append({"metadata": {"name": name, "labels": labels}, "status": {"capacity": capacity}})
    return Machines(workers, [], {host: f"worker-{number}" for number, host in enumerate(hosts, start=1)})


def _find_demand(selector: Mapping[str, str], required: Document) -> dict[str, list[str]]:
    """Return the labels that a nodeSelector and a required node affinity ask for, with their values."""
    demand = {key: [value] for key, value in selector.items()}
    for term in required.get("nodeSelectorTerms", [])[:1]:  # a node has to match only one
        for expression in term.get("matchExpressions", ()):
            if expression.get("operator") == "In" and expression.get("values"):
                demand[expression["key"]] = expression["values"]
            elif expression.get("operator") == "Exists" and expression["key"] not in (HOSTNAME, ZONE):
                demand[expression["key"]] = ["true"]
            elif step := {"Gt": 1, "Lt": -1}.get(expression.get("operator")):
                limit = whole(next(iter(expression.get("values", ())), None))
                demand[expression["key"]] = [str((limit or 0) + step)]
    return demand


def _group_demands(demands: Iterable[Mapping[str, list[str]]]) -> list[dict[str, str]]:
    """Return the labels of as few node pools as are needed."""
    pools: list[dict[str, str]] = [{}]
    for demand in demands:
        labels = {
            key: values[0] for key, values in demand.items() if key != HOSTNAME and not is_zone_label(key)
        }
        pool = next((pool for pool in pools if pool | labels == labels | pool), None)
        if pool is None:
            pools.append(labels)
        else:
            pool.update(labels)
    return pools
