"""Finds the stored object for a reference of the projection: "pods/shop/web-x", "machines/worker-2",
"object/leases/kube-system/kube-scheduler", "components/cp-1/scheduler"."""

from typing import NamedTuple

from k8sarch.cluster.api.resource import Resource
from k8sarch.cluster.api.resources import BY_PLURAL
from k8sarch.cluster.apiserver.storage import etcd_key
from k8sarch.cluster.cluster import Cluster

from ..components.reference import UnknownPlace

# Processes are not objects of the API, but some have a Lease.
LEASES = {"scheduler": "kube-scheduler", "controller-manager": "kube-controller-manager"}
NO_OBJECT = {
    "etcd": "etcd is a process, and its members are not API objects.",
    "api-server": "The API server is a process. It serves objects, but none of them describes it.",
    "runtime": "The container runtime is a process that the API does not know; its kubelet speaks for it.",
    "kube-proxy": "kube-proxy is a process. What it follows are Services and EndpointSlices.",
}


class Place(NamedTuple):
    """A stored object: its kind and name, its key in etcd, and a note about it."""

    kind: type[Resource]
    namespace: str | None
    name: str
    note: str = ""

    @property
    def key(self) -> str:
        """The key in etcd."""
        return etcd_key(self.kind, self.namespace, self.name)

    @property
    def title(self) -> str:
        """For example `Pod shop/web-x`."""
        return f"{self.kind.kind} {self.namespace + '/' if self.namespace else ''}{self.name}"


def place_named(cluster: Cluster, of: str) -> Place | str:
    """Return the object for `of`, or a sentence that says why there is none. Raises UnknownPlace."""
    table, _, rest = of.partition("/")
    parts = rest.split("/")
    match table, parts:
        case "object", [resource, *names]:
            return stored(resource, names, of)
        case "workloads", ["Deployment" | "ReplicaSet" as kind, namespace, name]:
            return stored(f"{kind.lower()}s", [namespace, name], of)
        case "workloads", [namespace, name]:
            return stored("deployments", [namespace, name], of)
        case "machines", [name]:
            return of_machine(cluster, name)
        case "components", [machine, program]:
            return of_component(cluster, machine, program)
        case (("pods" | "nodes" | "services"), names):
            return stored(table, names, of)
    raise UnknownPlace(f"{of[:80]!r} names no object. Select a pod, a node or a component.")


def stored(resource: str, names: list[str], of: str) -> Place:
    """Return an object by its resource and names; `-` means no namespace."""
    kind = BY_PLURAL.get(resource)
    if kind is None:
        raise UnknownPlace(f"There is no resource {resource[:40]!r} in this cluster.")
    names = [name for name in names if name not in ("", "-")]
    if len(names) != (2 if kind.namespaced else 1):
        raise UnknownPlace(f"{of[:80]!r} does not name one object.")
    return Place(kind, names[0] if kind.namespaced else None, names[-1])


def of_machine(cluster: Cluster, name: str) -> Place | str:
    """Return the Node of a machine."""
    machine = cluster.world.machines.get(name)
    if machine is None:
        raise UnknownPlace(f"There is no machine {name[:40]!r} in this cluster at this instant.")
    if "kubelet" not in machine.programs:
        return f"{name} runs no kubelet, so no Node object describes it."
    return Place(
        BY_PLURAL["nodes"], None, name, f"{name} is a machine. This is the Node object that describes it."
    )


def of_component(cluster: Cluster, machine: str, program: str) -> Place | str:
    """Return the Lease of a component, if it has one."""
    found = cluster.world.machines.get(machine)
    if found is None or program not in found.programs:
        raise UnknownPlace(
            f"There is no {program[:40]!r} on {machine[:40]!r} in this cluster at this instant."
        )
    if program in LEASES:
        note = f"The {program} is a process. This is the Lease that its instances compete for."
        return Place(BY_PLURAL["leases"], "kube-system", LEASES[program], note)
    if program == "kubelet":
        note = f"The kubelet is a process. This is the Lease by which it says that {machine} is alive."
        return Place(BY_PLURAL["leases"], "kube-node-lease", machine, note)
    return NO_OBJECT.get(program, f"{program} is a process, not an object of the API.")
