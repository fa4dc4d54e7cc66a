"""The inside of a kubelet: its pods with their probes, compared with the stored objects and the running
containers.

All three can differ. During a partition the kubelet continues with the last state that it saw.
"""

from typing import Any

from k8sarch.cluster.api.conditions import condition_status
from k8sarch.cluster.api.document import Document, key_of
from k8sarch.cluster.api.pod_state import is_ready
from k8sarch.cluster.api.times import instant_of
from k8sarch.cluster.apiserver.storage import FOLDERS, decoded
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kubelet.kubelet import Kubelet
from k8sarch.cluster.kubelet.pod_actions import MAIN, SIDECAR, WAITING, ContainerWorker, PodWorker
from k8sarch.cluster.runtime.containers import Containers, Sandbox

from ..view import ClusterView
from .watching import connection, seen

PODS_SHOWN = 30


def view(cluster: Cluster, address: str) -> dict[str, Any]:
    """`pods` rows: {pod, uid, stored, worker, runs, differs}; `timers` [word, due]."""
    machine_name = address.partition("/")[0]
    machine = cluster.world.machines[machine_name]
    component = cluster.world.process_as(address, Kubelet)
    title = f"kubelet of {machine_name}"
    stored = stored_pods(cluster, machine_name)
    processes = {} if not machine.power else machine.component("containers", Containers).sandboxes
    if component is None:
        left = sum(
            1
            for sandbox in processes.values()
            for each in sandbox.processes.values()
            if each.state == "running"
        )
        why = "has no power" if not machine.power else "runs on"
        return {
            "title": title,
            "facts": [],
            "believes": [],
            "absent": f"The kubelet of {machine_name} does not run; the machine {why}. {left} containers run "
            f"without it. Nobody renews the lease of the node, and nobody reports on its {len(stored)} pods.",
        }
    pods = [
        pod_row(component, uid, stored.get(uid), component.pods.workers.get(uid), processes.get(uid))
        for uid in dict.fromkeys([*component.pods.workers, *stored, *processes])
    ]
    return {
        "title": title,
        "facts": facts(component, len(component.pods.workers)),
        "pods": pods[:PODS_SHOWN],
        "timers": timers(component),
        "believes": [
            node_row(cluster, component),
            lease_row(cluster, component),
            *[belief for belief in map(wrong_belief, pods) if belief],
            *correct_beliefs(pods),
            *seen(cluster, [component.pod_informer, component.node_informer]),
        ],
    }


def facts(kubelet: Kubelet, count: int) -> list[list[str]]:
    """Return the line above the drawing."""
    return [
        connection(kubelet.client),
        ["Runtime", "answers" if kubelet.runtime_answers else "silent"],
        ["Pods", str(count)],
    ]


def timers(kubelet: Kubelet) -> list[list[Any]]:
    """Return the kubelet's periodic tasks, soonest first: [word, due]."""
    names = {
        "lease": "renews its lease",
        "node status": "looks at its node",
        "runtime check": "asks the runtime",
    }
    found = [[word, kubelet.due(name)] for name, word in names.items() if kubelet.due(name) is not None]
    return sorted(found, key=lambda each: each[1])


def stored_pods(cluster: Cluster, machine: str) -> dict[str, Document]:
    """Map uid → pod for the pods that are bound to the node."""
    return {
        pod["metadata"]["uid"]: pod
        for pod in ClusterView(cluster).objects("pods")
        if pod["spec"].get("nodeName") == machine
    }


def pod_row(
    kubelet: Kubelet, uid: str, stored: Document | None, worker: PodWorker | None, sandbox: Sandbox | None
) -> dict[str, Any]:
    """Return one pod: as stored, as the kubelet knows it, and as it runs."""
    key = key_of(stored) if stored else worker.key if worker else sandbox.pod if sandbox else uid
    return {
        "pod": key,
        "uid": uid,
        "stored": None if stored is None else stored_words(stored),
        "worker": None if worker is None else worker_row(kubelet, worker),
        "runs": []
        if sandbox is None
        else [[each.container, each.state] for each in sandbox.processes.values()],
        "change": worker.because[0] if worker is not None and worker.because else None,
    }


def stored_words(pod: Document) -> dict[str, Any]:
    """Return the stored state of a pod."""
    metadata, status = pod["metadata"], pod.get("status") or {}
    return {
        "phase": status.get("phase", "Pending"),
        "ready": is_ready(pod),
        "deleting": instant_of(metadata.get("deletionTimestamp")),
    }


def worker_row(kubelet: Kubelet, worker: PodWorker) -> dict[str, Any]:
    """Return the kubelet's state of a pod."""
    return {
        "sandbox": worker.sandbox,
        "ip": worker.ip,
        "ending": worker.is_ending,
        "ready": all(container.is_ready for container in worker.having(SIDECAR, MAIN)),
        "grace": worker.grace,
        "writing": worker.is_writing,
        "containers": [container_row(kubelet, worker, each) for each in worker.containers.values()],
    }


def container_row(kubelet: Kubelet, worker: PodWorker, container: ContainerWorker) -> dict[str, Any]:
    """Return one container: its stage, its back-off, its probes."""
    timer = f"{worker.uid} {container.name}: back-off"
    due = kubelet.due(timer) if container.stage == WAITING or not container.has_process else None
    return {
        "name": container.name,
        "image": container.spec.get("image", ""),
        "stage": container.stage,
        "restarts": max(container.attempt, 0),
        "reason": container.reason,
        "exit": container.exit_code if container.stage == "exited" else None,
        "retries": due,
        "waits_since": None if due is None else kubelet.armed_at(timer),
        "probes": [
            {
                "kind": probe.kind,
                "last": probe.last,
                "believed": probe.result,
                "row": probe.row,
                "needs": probe.success_threshold if probe.last else probe.failure_threshold,
                "period": probe.period,
                "next": kubelet.due(kubelet.prober.timer(worker, container.name, probe.kind)),
            }
            for probe in container.probes.values()
        ],
    }


# Beliefs


def node_row(cluster: Cluster, kubelet: Kubelet) -> dict[str, Any]:
    """Compare the readiness that the kubelet reports with the stored Node."""
    verdict = kubelet.heartbeat.verdict
    mine = "nothing yet" if verdict is None else f"Ready={verdict[0]}"
    store = ClusterView(cluster).store()
    found = None if store is None else store.get(f"{FOLDERS['nodes']}{kubelet.machine.name}")
    ready = None if found is None else condition_status(decoded(found), "Ready")
    so = "no Node object" if found is None else f"Ready={ready}"
    return {"what": "its node, as the cluster has it", "believed": mine, "so": so, "differs": mine != so}


def lease_row(cluster: Cluster, kubelet: Kubelet) -> dict[str, Any]:
    """Compare the last renewal of the lease that the kubelet knows with the stored one."""
    lease = kubelet.heartbeat.lease
    mine = None if lease is None else instant_of(lease["spec"].get("renewTime"))
    store = ClusterView(cluster).store()
    found = None if store is None else store.get(f"{FOLDERS['leases']}kube-node-lease/{kubelet.machine.name}")
    stored = None if found is None else instant_of(found.value["spec"].get("renewTime"))
    return {
        "what": "the last renewal of its lease",
        "believed": at_words(mine),
        "so": at_words(stored),
        "differs": mine is not None and mine != stored,
    }


def at_words(at: int | None) -> str:
    return "none that it knows of" if at is None else f"at {at / 1_000_000:.1f} s"


def wrong_belief(row: dict[str, Any]) -> dict[str, Any] | None:
    """Return a row if the kubelet is wrong about a pod, else None."""
    stored, worker = row["stored"], row["worker"]
    so, mine = of_stored(stored), of_worker(worker)
    if so == mine or (
        stored is not None and worker is not None and bool(stored["deleting"]) == worker["ending"]
    ):
        return None
    if stored is None and worker is not None and worker["ending"]:
        return None
    return {"what": f"pod {row['pod']}", "believed": mine, "so": so, "differs": True}


def of_stored(stored: dict[str, Any] | None) -> str:
    """Return what the API wants the kubelet to do with a pod."""
    if stored is None:
        return "not stored any more"
    return (
        f"marked for deletion, due at {stored['deleting'] / 1_000_000:.0f} s"
        if stored["deleting"]
        else "to be run"
    )


def of_worker(worker: dict[str, Any] | None) -> str:
    """Return what the kubelet believes it should do with a pod."""
    if worker is None:
        return "nothing of it"
    return "to be ended" if worker["ending"] else "to be run"


def correct_beliefs(pods: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return one row for all pods about which the kubelet is right."""
    count = sum(wrong_belief(row) is None for row in pods)
    if not count:
        return []
    what = "what is asked of 1 pod" if count == 1 else f"what is asked of {count} pods"
    return [{"what": what, "believed": "as it is", "so": "as it is", "differs": False}]
