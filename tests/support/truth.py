"""Compares the tables of a projection with the cluster itself: with etcd, its members, and the machines."""

from collections import Counter
from typing import Any

from k8sarch.cluster import Cluster, Document
from k8sarch.cluster.api.conditions import condition_status
from k8sarch.cluster.api.document import key_of
from k8sarch.cluster.etcd.mvcc import Store
from k8sarch.cluster.kernel.clock import format_instant, ms, seconds
from k8sarch.cluster.kernel.impairments import PACKET_LOSS
from k8sarch.cluster.runtime.containers import Containers
from k8sarch.explain import ClusterView
from k8sarch.explain.script import Runner
from k8sarch.sandbox.projection.known import create_projection
from k8sarch.sandbox.projection.system import system_tables

STEP = ms(330)
COPY_LAG_MAX = seconds(1)  # no fact tells when a follower applies an entry


def describe_difference(what: str, shown: dict[str, Any], real: dict[str, Any]) -> str:
    keys = sorted(key for key in {*shown, *real} if shown.get(key) != real.get(key))
    return f"{what}: " + "; ".join(
        f"{key} is shown as {shown.get(key)} but is {real.get(key)}" for key in keys
    )


def is_deleting(document: Document) -> bool:
    return "deletionTimestamp" in document["metadata"]


class TruthRunner(Runner):
    """Plays scripts, and asserts after each STEP that the projection is true. `seen` counts the situations in
    which it compared, so that a test can tell that it reached them."""

    def __init__(self, cluster: Cluster) -> None:
        self.projection = create_projection(cluster)
        super().__init__(cluster, self.projection.fold)
        self.view, self.tables = ClusterView(cluster), self.projection.tables
        self.seen: Counter[str] = Counter()
        self._stores: dict[str, Store] = {}  # of each member; the last one if it does not run
        self._wrong_since: dict[str, int] = {}  # member → since when its copy differs
        self._uncertain: set[str] = set()  # members that fell behind in a bad network
        self._born: dict[str, int] = {}  # uid of a pod → `born` of its last row
        self.notify_observers()

    def run_until(self, instant: int) -> None:
        while self.cluster.now < instant:
            super().run_until(min(instant, self.cluster.now + STEP))
            self.compare()

    def compare(self) -> None:
        self._born.update({pod["uid"]: pod["born"] for pod in self.tables["pods"].values()})
        self._stores.update({member.address: member.store for member in self.view.etcd_members()})
        self._compare_containers()
        if self._is_record_current():
            self._compare_record()
            self._compare_copies()
        else:
            self._wrong_since.clear()

    def _expect(self, what: str, shown: dict[str, Any], real: dict[str, Any]) -> None:
        assert shown == real, (
            f"at {format_instant(self.cluster.now)}, {describe_difference(what, shown, real)}"
        )

    def _is_record_current(self) -> bool:
        """Whether an API server has seen the last write. Before that, no fact tells of it."""
        world, store = self.cluster.world, self.view.store()
        has_era = any(
            member.store is store and member.era == world.recorded_era for member in self.view.etcd_members()
        )
        return has_era and store.revision == world.milestones.get("revision")

    def _compare_record(self) -> None:
        self.seen["record"] += 1
        pods = {
            key_of(pod): (
                pod["metadata"]["uid"],
                pod["spec"].get("nodeName", ""),
                pod.get("status", {}).get("phase", "Pending"),
                condition_status(pod, "Ready") == "True",
                is_deleting(pod),
            )
            for pod in self.view.shown("pods")
        }
        shown_pods = {
            key: (row["uid"], row["node"], row["phase"], row["ready"], row["deleting"] is not None)
            for key, row in self.tables["pods"].items()
        }
        self._expect("pods", shown_pods, pods)

        nodes = {
            key_of(node): (
                condition_status(node, "Ready") or "False",
                bool(node["spec"].get("unschedulable")),
                [f"{taint['key']}:{taint['effect']}" for taint in node["spec"].get("taints", [])],
            )
            for node in self.view.shown("nodes")
        }
        shown_nodes = {
            key: (row["ready"], row["unschedulable"], row["taints"])
            for key, row in self.tables["nodes"].items()
        }
        self._expect("nodes", shown_nodes, nodes)

        workloads = {
            prefix + key_of(workload): (
                workload["spec"].get("replicas", 1),
                workload.get("status", {}).get("readyReplicas", 0),
            )
            for prefix, resource in (("", "deployments"), ("ReplicaSet/", "replicasets"))
            for workload in self.view.shown(resource)
        }
        shown_workloads = {
            key: (row["desired"], row["ready"]) for key, row in self.tables["workloads"].items()
        }
        self._expect("workloads", shown_workloads, workloads)

    def _compare_copies(self) -> None:
        record = {key: (row["node"], row["deleting"] is not None) for key, row in self.tables["pods"].items()}
        self._stores = {key: store for key, store in self._stores.items() if key in self.tables["components"]}
        assert self._stores.keys() <= self.tables["copies"].keys()
        for member, store in self._stores.items():
            pods = [entry.value for key, entry in store.live.items() if key.startswith("/registry/pods/")]
            real = {
                key_of(pod): (pod["spec"].get("nodeName", ""), is_deleting(pod))
                for pod in pods
                if not self.view.scope.omits_object(key_of(pod))
            }
            shown = record
            if (own_pods := self.tables["copies"][member]["pods"]) is not None:
                self.seen["old copy"] += 1
                shown = {key: (pod["node"], pod["is_deleting"]) for key, pod in own_pods.items()}
            if shown == real:
                self._wrong_since.pop(member, None)
                self._uncertain.discard(member)
            elif member in self._uncertain or self._has_bad_network():
                self._uncertain.add(member)
            elif self.cluster.now - self._wrong_since.setdefault(member, self.cluster.now) > COPY_LAG_MAX:
                self._expect(f"the copy of {member}", shown, real)

    def _has_bad_network(self) -> bool:
        """Whether messages between members are slow or get lost. No fact tells which ones arrived."""
        machines = [row for row in self.tables["machines"].values() if row["role"] == "control-plane"]
        return any(row["slow"] or PACKET_LOSS in row.get("impairments", []) for row in machines)

    def _compare_containers(self) -> None:
        world = self.cluster.world
        rows = [*self.tables["containers"].values()]
        has_system_rows = self.seen["containers"] % 20 == 0  # they are slow to compute
        if has_system_rows:
            rows += system_tables(self.cluster, self.projection)["system_containers"].values()
        self.seen["containers"] += 1
        shown: dict[str, list[tuple[int, bool]]] = {}
        for row in rows:
            if world.machines[row["node"]].power:
                shown.setdefault(f"{row['node']}/{row['pod']}", []).append((row["running"], row["has_run"]))
            else:
                self.seen["dead"] += 1
                assert not row["running"]

        real: dict[str, list[tuple[int, bool]]] = {}
        running_pods = set()
        for machine in world.machines:
            containers = world.process_as(f"{machine}/containers", Containers)
            for sandbox in containers.sandboxes.values() if containers else ():
                if self.view.scope.omits_object(sandbox.pod) and not has_system_rows:
                    continue
                running = sum(process.state == "running" for process in sandbox.processes.values())
                real.setdefault(f"{machine}/{sandbox.pod}", []).append((running, bool(sandbox.processes)))
                if running:
                    running_pods |= {(machine, sandbox.uid), (machine, sandbox.pod)}
                    self._compare_born(machine, sandbox.pod, sandbox.uid)
        self.seen["same name"] += any(len(sandboxes) > 1 for sandboxes in real.values())
        self._expect("containers", shown, real)
        self._compare_stopped(running_pods)

    def _compare_born(self, machine: str, key: str, uid: str) -> None:
        """A page finds the containers of a pod by `born`. Those of a deleted pod keep it."""
        if uid not in self._born:
            return
        self.seen["deleted but running"] += self.tables["pods"].get(key, {}).get("uid") != uid
        rows = [
            row for row in self.tables["containers"].values() if row["pod"] == key and row["node"] == machine
        ]
        assert self._born[uid] in [row["born"] for row in rows if row["running"]], key

    def _compare_stopped(self, running_pods: set[tuple[str, str]]) -> None:
        """`running_pods` has a machine with the uid of a pod, and with its key for a mirror pod."""
        shown, real = {}, {}
        for key, row in self.tables["pods"].items():
            machine = self.cluster.world.machines.get(row["node"])
            should_run = row["phase"] != "Pending" or (machine is not None and not machine.power)
            is_running = (
                row["node"],
                key if row["owner"].startswith("Node ") else row["uid"],
            ) in running_pods
            shown[key], real[key] = row["stopped"], bool(row["node"]) and should_run and not is_running
        self._expect("stopped", shown, real)
