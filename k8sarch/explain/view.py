"""Read-only queries on the true state of a cluster, for checks, stories and tests."""

from abc import ABC, abstractmethod
from bisect import bisect_left
from collections.abc import Iterable
from copy import copy
from typing import Any

from k8sarch.cluster.api.conditions import condition_status
from k8sarch.cluster.api.document import Document, get, key_of
from k8sarch.cluster.api.resources.lease import holder_address
from k8sarch.cluster.api.times import instant_of
from k8sarch.cluster.apiserver.storage import FOLDERS, folder_of_plural, parse_key
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd.member import EtcdMember
from k8sarch.cluster.etcd.messages import KeyValue
from k8sarch.cluster.etcd.mvcc import Store
from k8sarch.cluster.kernel.component import FROZEN, RUNNING
from k8sarch.cluster.runtime.containers import Containers
from k8sarch.cluster.runtime.messages import SandboxSeen

from .scope import Scope

LEASES = {"scheduler-leader": "kube-scheduler", "controller-manager-leader": "kube-controller-manager"}


def app_label(pod: dict[str, Any]) -> str:
    """The label `app` of a pod, or ""."""
    return pod["metadata"].get("labels", {}).get("app", "")


def _by_reference(entries: Iterable[KeyValue]) -> dict[str, Document]:
    return {"/".join(names): entry.value for entry in entries if (names := parse_key(entry.key))}


class StoredObjects(ABC):
    """Reads the objects in etcd."""

    scope: Scope

    @abstractmethod
    def entries(self) -> dict[str, KeyValue] | None:
        """Return the content of etcd by key; None if no member runs."""

    def objects(self, resource: str, namespace: str | None = None) -> list[Document]:
        """Return the stored objects of a kind, of one namespace or of all, in the order of their keys."""
        prefix = folder_of_plural(resource) if "." in resource else FOLDERS[resource]
        if namespace is not None:
            prefix += f"{namespace}/"
        return self._in_folder(prefix)

    def _in_folder(self, prefix: str) -> list[Document]:
        live = self.entries() or {}
        return [live[key].value for key in sorted([key for key in live if key.startswith(prefix)])]

    def shown(self, resource: str) -> list[Document]:
        """Return the stored objects of a kind that are within the scope."""
        omits = self.scope.omits_node if resource == "nodes" else self.scope.omits_object
        return [each for each in self.objects(resource) if not omits(key_of(each))]

    def omitted(self, resource: str) -> list[Document]:
        """Return the other stored objects of that kind."""
        omits = self.scope.omits_node if resource == "nodes" else self.scope.omits_object
        return [each for each in self.objects(resource) if omits(key_of(each))]


class SavedObjects(StoredObjects):
    """The objects that a cluster has now, however it changes later."""

    def __init__(self, cluster: Cluster) -> None:
        view = ClusterView(cluster)
        self.scope, self._entries = view.scope, copy(view.entries())

    def entries(self) -> dict[str, KeyValue] | None:
        return self._entries


class ClusterView(StoredObjects):
    def __init__(self, cluster: Cluster, *, system: bool = False) -> None:
        """`system`: the learner has asked for the system pods."""
        self.scope = Scope("all" if system else cluster.spec.shown_system_pods)
        self.cluster = cluster
        self.world = cluster.world

    def processes(self, name: str) -> list[Any]:
        """Return the running or frozen processes with that name, by machine."""
        machines = self.world.machines
        found = [machines[machine].components.get(name) for machine in machines]
        return [
            component for component in found if component is not None and component.alive in (RUNNING, FROZEN)
        ]

    def list_sandboxes(self, machine: str) -> tuple[SandboxSeen, ...]:
        """Return the sandboxes of the pods on a machine, whether or not its runtime runs."""
        containers = self.world.process_as(f"{machine}/containers", Containers)
        return containers.list_sandboxes() if containers else ()

    def etcd_members(self) -> list[EtcdMember]:
        """Return the running members of etcd, by machine."""
        return self.processes("etcd")

    def etcd_leader(self) -> str | None:
        """Return the machine of the member that leads the latest term, or None."""
        leaders = [
            (member.state.term, member.machine.name)
            for member in self.etcd_members()
            if member.state.role == "leader"
        ]
        return max(leaders)[1] if leaders else None

    def store(self) -> Store | None:
        """Return the store of the etcd member that has applied the most; None if no member runs."""
        members = self.etcd_members()
        if not members:
            return None
        era = self.cluster.world.recorded_era  # a restore of some members leaves two clusters
        return max(members, key=lambda member: (member.era == era, member.store.revision)).store

    def stored(self) -> dict[str, Document]:
        """Map the keys of etcd to documents, from the member that has applied the most."""
        store = self.store()
        return {} if store is None else {key: store.live[key].value for key in sorted(store.live)}

    def entries(self) -> dict[str, KeyValue] | None:
        store = self.store()
        return None if store is None else store.live

    def _in_folder(self, prefix: str) -> list[Document]:
        store = self.store()
        if store is None:
            return []
        # Not `Store.keys_between`: it sorts new keys into the index, and a view must change nothing.
        keys, end = store.keys, prefix[:-1] + chr(ord(prefix[-1]) + 1)
        found = set(keys[bisect_left(keys, prefix) : bisect_left(keys, end)])
        found.update(key for key in store.newcomers if key.startswith(prefix))
        return [store.live[key].value for key in sorted(found) if key in store.live]

    def by_reference(self) -> dict[str, Document]:
        """Map references such as "pods/shop/web-1" to the stored objects."""
        return _by_reference((self.entries() or {}).values())

    def first_by_reference(self) -> dict[str, Document]:
        """Like `by_reference`, for the objects with which etcd starts. No change reports them."""
        machine = self.world.machines[self.cluster.spec.control_plane_names()[0]]
        return _by_reference(machine.programs["etcd"][1]["content"])

    def last_heartbeat(self, node: str) -> int | None:
        """Return the instant of the last renewal that the Lease of a node states."""
        leases = (
            each for each in self.objects("leases", "kube-node-lease") if each["metadata"]["name"] == node
        )
        return instant_of(get(next(leases, {}), "spec.renewTime"))

    def holder(self, lease: str) -> str | None:
        """Return the machine whose process holds that lease in kube-system, or None."""
        for document in self.objects("leases", "kube-system"):
            if document["metadata"]["name"] == lease:
                return holder_address(document).partition("/")[0] or None
        return None

    def pods_of(self, app: str, node: str | None = None, *, is_unready: bool = False) -> list[str]:
        """Return the names of the pods with the label app=`app` that are not being deleted, of one node or of
        all. With `is_unready`, only those that are not ready."""
        return [
            pod["metadata"]["name"]
            for pod in self.objects("pods")
            if app_label(pod) == app
            and not pod["metadata"].get("deletionTimestamp")
            and (node is None or pod["spec"].get("nodeName") == node)
            and not (is_unready and condition_status(pod, "Ready") == "True")
        ]

    def word(self, placeholder: str) -> str:
        """Return the current value of a placeholder in a story or answer: etcd-leader, etcd-follower,
        revision (of etcd), scheduler-leader, controller-manager-leader, pod:APP, unready-pod:APP,
        pod-on:NODE:APP, node-of:APP, busiest-worker, accident (the last fault from the `accidents` of the
        cluster).
        Raises LookupError with a sentence if there is no such thing now."""
        found: str | None = None
        match placeholder.split(":"):
            case ["etcd-leader"]:
                found = self.etcd_leader()
            case ["etcd-follower"]:
                leader = self.etcd_leader()
                found = next(
                    (member.machine.name for member in self.etcd_members() if member.machine.name != leader),
                    None,
                )
            case ["revision"]:
                store = self.store()
                found = None if store is None else str(store.revision)
            case [("scheduler-leader" | "controller-manager-leader") as which]:
                found = self.holder(LEASES[which])
            case ["pod", app]:
                found = next(iter(self.pods_of(app)), None)
            case ["unready-pod", app]:
                found = next(iter(self.pods_of(app, is_unready=True)), None)
            case ["pod-on", node, app]:
                found = next(iter(self.pods_of(app, node)), None)
            case ["node-of", app]:  # also that of a pod which a dead node cannot delete
                pods = [
                    pod
                    for pod in self.objects("pods")
                    if app_label(pod) == app and pod["spec"].get("nodeName")
                ]
                pods.sort(key=lambda pod: "deletionTimestamp" in pod["metadata"])
                found = pods[0]["spec"]["nodeName"] if pods else None
            case ["busiest-worker"]:
                counts: dict[str, int] = {}
                for pod in self.shown("pods"):
                    node_name = pod["spec"].get("nodeName")
                    if node_name and not Scope().omits_node(node_name):
                        counts[node_name] = counts.get(node_name, 0) + 1
                found = max(sorted(counts), key=counts.__getitem__, default=None)
            case ["accident"]:
                found = self.cluster.accident.line() if self.cluster.accident else None
            case _:
                raise LookupError(f"{{{placeholder}}} is no placeholder")
        if found is None:
            raise LookupError(f"there is no {{{placeholder}}} now")
        return found
