"""Runs an application on a real control plane, exports it, and records its pods during a failure."""

import argparse
import json
import signal
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml

from k8sarch.cluster import Document
from k8sarch.whatif import EXPORT_COMMAND
from k8sarch.whatif.rows import DRAIN_FLAGS
from tests.differential.remote import ControlPlane
from tests.differential.whatif.outcomes import RECORDINGS, PodState

APPLICATION = Path(__file__).with_name("application.yaml")
RECOVERY_TIMEOUT = 900  # seconds; an eviction and a forced detach take about 720
# In seconds, as the report drains a node
QUIET_TIME = 30
MAINTENANCE_TIME = 60


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.differential.whatif", description=__doc__)
    parser.add_argument("failure", choices=("node", "drain"), help="cut the power of a node, or drain it")
    parser.add_argument("--bin", type=Path, required=True, help="the folder with kubectl and the servers")
    parser.add_argument("--manifests", type=Path, default=APPLICATION, metavar="FILE")
    parser.add_argument("--recordings", type=Path, default=RECORDINGS, metavar="FOLDER")
    parser.add_argument("--nodes", nargs="+", help="the nodes that fail (the one with the most pods)")
    return parser.parse_args()


def is_installed(document: Document) -> bool:
    """Helm does not install its tests, and no program runs here that could answer for a webhook."""
    is_test = "test" in (document["metadata"].get("annotations") or {}).get("helm.sh/hook", "")
    return not is_test and not document["kind"].endswith("WebhookConfiguration")


class Recorder:
    """Follows the pods of an application. `pods` has the present state of each, by its UID."""

    def __init__(self, cluster: ControlPlane) -> None:
        self.cluster = cluster
        self.start = self.changed_at = cluster.now()
        self.replicas = 0
        self.pods: dict[str, PodState] = {}
        self.changes: list[tuple[float, PodState]] = []

    def install(self, manifests: Path) -> None:
        documents = list(filter(is_installed, filter(None, yaml.safe_load_all(manifests.read_bytes()))))
        for namespace in {document["metadata"].get("namespace") for document in documents} - {
            None,
            "default",
        }:
            self.cluster.kubectl(f"create namespace {namespace}")
        output, code = self.cluster.kubectl("create", yaml.safe_dump_all(documents))
        assert code == 0, output
        workloads = [document for document in documents if document["kind"] in ("Deployment", "StatefulSet")]
        self.replicas = sum(workload["spec"].get("replicas", 1) for workload in workloads)
        self.cluster.watch("pods", "", self.note_pod)
        self.cluster.wait_for("the application", self.is_whole)
        self.cluster.sleep(5)  # for the status of the workloads and budgets

    def note_pod(self, change: str, pod: Document) -> None:
        metadata, status = pod["metadata"], pod["status"]
        if metadata["namespace"] == "kube-system":
            return
        owner = metadata["ownerReferences"][0]["name"]
        conditions = {condition["type"]: condition["status"] for condition in status.get("conditions", ())}
        state = PodState(
            uid=metadata["uid"][:8],
            workload=owner.removesuffix(f"-{metadata['labels'].get('pod-template-hash')}"),
            node=pod["spec"].get("nodeName", ""),
            is_ready=conditions.get("Ready") == "True" and change != "DELETED",
            is_deleted="deletionTimestamp" in metadata,
        )
        if self.pods.get(state.uid) != state:
            self.pods[state.uid] = state
            self.changed_at = self.cluster.now()
            self.changes.append((round(self.changed_at - self.start, 1), state))

    def is_whole(self, lost_nodes: tuple[str, ...] = ()) -> bool:
        pods = [pod for pod in list(self.pods.values()) if pod.node not in lost_nodes]
        return sum(pod.is_ready and not pod.is_deleted for pod in pods) >= self.replicas

    def is_quiet(self) -> bool:
        """Whether no pod is starting, and none has changed for a while."""
        pods = list(self.pods.values())
        is_starting = any(pod.node and not pod.is_ready and not pod.is_deleted for pod in pods)
        return not is_starting and self.cluster.now() - self.changed_at > QUIET_TIME

    def wait(self, is_done: Callable[[], bool], timeout: float) -> None:
        deadline = self.cluster.now() + timeout
        self.cluster.sleep(1)
        while not is_done() and self.cluster.now() < deadline:
            self.cluster.sleep(1)

    def record(self, failure: str, nodes: list[str]) -> dict[str, Any]:
        """Play the failure, and return its recording."""
        self.start = self.cluster.now()
        self.changes = [(0, state) for state in self.pods.values()]
        drains = []
        if failure == "node":
            for node in nodes:
                self.cluster.set_power(node, is_on=False)
            self.wait(lambda: self.is_whole(tuple(nodes)), RECOVERY_TIMEOUT)
        else:
            drains = [self.drain(node) for node in nodes]
            self.wait(self.is_whole, RECOVERY_TIMEOUT)
        return {"failure": failure, "nodes": nodes, "drains": drains, "changes": list(self.changes)}

    def drain(self, node: str) -> dict[str, Any]:
        """Drain a node, give up if that is blocked, and let the node return. Returns whose pods stayed."""
        self.changed_at = self.cluster.now()
        command = self.cluster.kubectl_command(f"drain {node} {DRAIN_FLAGS}")
        with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as kubectl:
            try:
                self.wait(lambda: kubectl.poll() is not None or self.is_quiet(), RECOVERY_TIMEOUT)
            finally:
                kubectl.kill()
        stayed = {pod.workload for pod in list(self.pods.values()) if pod.node == node and not pod.is_deleted}
        self.wait(self.is_whole, MAINTENANCE_TIME)
        self.cluster.kubectl(f"uncordon {node}")
        self.wait(self.is_whole, MAINTENANCE_TIME)
        return {"stayed": sorted(stayed)}


def main() -> None:
    options = parse_arguments()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # stops the servers
    path = options.recordings / f"{options.failure}.json"
    with tempfile.TemporaryDirectory() as folder:
        cluster = ControlPlane(Path(folder), options.bin.resolve())
        try:
            cluster.start()
            recorder = Recorder(cluster)
            recorder.install(options.manifests)
            export, code = cluster.kubectl(EXPORT_COMMAND.removeprefix("kubectl ").partition(" > ")[0])
            assert code == 0, export
            path.with_suffix(".yaml").write_text(export.rstrip() + "\n", encoding="utf-8")
            [(busiest, _count)] = Counter(pod.node for pod in recorder.pods.values()).most_common(1)
            recording = recorder.record(options.failure, options.nodes or [busiest])
        finally:
            cluster.stop()
    path.write_text(json.dumps(recording) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
