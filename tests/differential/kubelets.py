"""Stands in for the kubelets and the local-path provisioner beside a real control plane. It runs nothing.

A container starts after a second. If its command is `[sleep N;] exit CODE` it ends so; CODE may be
$JOB_COMPLETION_INDEX. A readiness probe that executes `false` never succeeds, and other probes do in each
period after their initial delay. The tag `doesnotexist` cannot be pulled. A deleted pod ends at once, or
after the `sleep` of its preStop hook.
"""

import math
import re
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any

from k8sarch.cluster import Document
from tests.differential.resources import path_of

if TYPE_CHECKING:
    from tests.differential.remote import Remote

State = str | int  # the reason for waiting, "running", or an exit code
STRATEGIC = "application/strategic-merge-patch+json"
MERGE = "application/merge-patch+json"
HEALTH = (
    ("MemoryPressure", "False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"),
    ("DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
    ("PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"),
    ("Ready", "True", "KubeletReady", "kubelet is posting ready status"),
)
PROVISIONER = "rancher.io/local-path"


def now(form: str = "%Y-%m-%dT%H:%M:%SZ") -> str:
    return datetime.now(UTC).strftime(form)


def number_of(node: str) -> str:
    return node.removeprefix("worker-")


def find_probe_delay(pod: Document) -> int:
    """Return after how many seconds on its node all probes of a pod have succeeded."""
    delays = [0]
    for container in pod["spec"]["containers"]:
        for probe in (container.get("startupProbe", {}), container.get("readinessProbe", {})):
            if delay := probe.get("initialDelaySeconds"):
                periods = math.ceil((1 + delay) / probe["periodSeconds"]) + probe["successThreshold"] - 1
                delays.append(periods * probe["periodSeconds"])
    return max(delays)


def find_stop_delay(container: Document) -> int:
    """Return for how many seconds the preStop hook of a container sleeps."""
    hook = container.get("lifecycle", {}).get("preStop", {})
    sleep = re.search(r"sleep (\d+)", " ".join(hook.get("exec", {}).get("command", ())))
    return int(sleep[1]) if sleep else hook.get("sleep", {}).get("seconds", 0)


class Kubelets:
    """The kubelets of worker-1 to worker-N. They run in threads until the cluster is stopped."""

    def __init__(self, api: "Remote", workers: int) -> None:
        self.api = api
        self.nodes = {f"worker-{number}" for number in range(1, workers + 1)}
        self.off: set[str] = set()
        self.pods: dict[str, Document] = {}  # by UID
        self.memory: dict[str, dict[str, Any]] = {}  # the UID of a pod → what its kubelet knows of it
        self.addresses = 1
        for name in sorted(self.nodes):
            self.register(name)
        api.watch("pods", "", self.take_pod)
        api.watch("persistentvolumeclaims", "", self.provision)
        api.watch("persistentvolumes", "", self.reclaim)
        for work, pause in ((self.renew_leases, 10), (self.sync_pods, 0.2)):
            threading.Thread(target=self.repeat, args=(work, pause), daemon=True).start()

    def repeat(self, work: Callable[[], None], pause: float) -> None:
        while not self.api.is_stopped:
            with suppress(OSError):
                work()
            time.sleep(pause)

    def set_power(self, node: str, is_on: bool) -> None:
        if is_on:
            self.off.discard(node)
            self.register(node)
            self.renew_leases()
        else:
            self.off.add(node)

    def register(self, name: str) -> None:
        labels = {"kubernetes.io/hostname": name, "topology.kubernetes.io/region": "home"}
        labels["topology.kubernetes.io/zone"] = "a"
        for prefix in ("", "beta."):
            labels |= {f"{prefix}kubernetes.io/arch": "amd64", f"{prefix}kubernetes.io/os": "linux"}
        size = {"cpu": "4", "memory": "8Gi", "ephemeral-storage": "100Gi", "pods": "110"}
        times = {"lastHeartbeatTime": now(), "lastTransitionTime": now()}
        status = {
            "capacity": size,
            "allocatable": size,
            "addresses": [
                {"type": "InternalIP", "address": f"192.168.0.{number_of(name)}"},
                {"type": "Hostname", "address": name},
            ],
            "conditions": [
                dict(zip(("type", "status", "reason", "message"), row, strict=True), **times)
                for row in HEALTH
            ],
            "nodeInfo": {"kubeletVersion": "v1.34.0", "operatingSystem": "linux", "architecture": "amd64"},
        }
        self.api.call(
            "POST", path_of("nodes"), {"metadata": {"name": name, "labels": labels}, "status": status}
        )
        self.api.call("PATCH", path_of("nodes", name=name) + "/status", {"status": status}, STRATEGIC)

    def renew_leases(self) -> None:
        for name in self.nodes - self.off:
            spec = {
                "holderIdentity": name,
                "leaseDurationSeconds": 40,
                "renewTime": now("%Y-%m-%dT%H:%M:%S.%fZ"),
            }
            if (
                self.api.call("PATCH", path_of("leases", "kube-node-lease", name), {"spec": spec}, MERGE)[0]
                == 404
            ):
                self.api.call(
                    "POST", path_of("leases", "kube-node-lease"), {"metadata": {"name": name}, "spec": spec}
                )

    def take_pod(self, change: str, pod: Document) -> None:
        if change == "DELETED":
            self.pods.pop(pod["metadata"]["uid"], None)
        elif pod["spec"].get("nodeName") in self.nodes:
            self.pods[pod["metadata"]["uid"]] = pod

    def sync_pods(self) -> None:
        for uid, pod in list(self.pods.items()):
            if pod["spec"]["nodeName"] not in self.off:
                self.sync(pod, self.memory.setdefault(uid, {"seen": time.monotonic(), "startTime": now()}))

    def sync(self, pod: Document, memory: dict[str, Any]) -> None:
        meta, container = pod["metadata"], pod["spec"]["containers"][0]
        path = path_of("pods", meta["namespace"], meta["name"])
        age = time.monotonic() - memory["seen"]
        script = " ".join(container.get("command", []) + container.get("args", [])).partition("\n")[0]
        index = meta.get("annotations", {}).get("batch.kubernetes.io/job-completion-index", "0")
        ending = re.search(r"(?:sleep (\d+); *)?exit (\d+)", script.replace("$JOB_COMPLETION_INDEX", index))
        state = memory.get("state")
        if not isinstance(state, int):
            if age < 1:
                state = "ContainerCreating"
            elif container["image"].endswith(":doesnotexist"):
                state = "ImagePullBackOff"
            elif ending and age > 1.3 + int(ending[1] or 0):
                state = int(ending[2])
            else:
                state = "running"
            if "deletionTimestamp" in meta:
                delay = find_stop_delay(container)
                if time.monotonic() - memory.setdefault("deleted", time.monotonic()) > delay + 0.3:
                    state = (
                        0 if state == "running" and not script else state if isinstance(state, int) else 137
                    )
        ready = next((c["status"] for c in pod["status"].get("conditions", []) if c["type"] == "Ready"), None)
        fails_probe = container.get("readinessProbe", {}).get("exec", {}).get("command") == ["false"]
        is_ready = state == "running" and not fails_probe and age >= find_probe_delay(pod)
        is_news = (state, is_ready) != (memory.get("state"), memory.get("is_ready"))
        if is_news or (is_ready and ready == "False" and age > memory["written"] + 5):
            body = {
                "metadata": {"uid": meta["uid"]},
                "status": self.status(pod, memory, state, is_ready, ready),
            }
            code, _ = self.api.call("PATCH", path + "/status", body, STRATEGIC)
            if code == 200:
                memory.update(state=state, is_ready=is_ready, written=age)
            elif code == 404:  # the watch has missed its deletion
                self.pods.pop(meta["uid"], None)
        elif isinstance(state, int) and "deletionTimestamp" in meta and not memory.get("removed"):
            memory["removed"] = True
            self.api.call("DELETE", path, {"gracePeriodSeconds": 0, "preconditions": {"uid": meta["uid"]}})

    def status(
        self, pod: Document, memory: dict[str, Any], state: State, is_ready: bool, ready_before: str | None
    ) -> Document:
        number = number_of(pod["spec"]["nodeName"])
        status = {"startTime": memory["startTime"], "hostIP": f"192.168.0.{number}", "phase": "Pending"}
        detail = {"waiting": {"reason": state}}
        if state != "ContainerCreating":
            if "ip" not in memory:
                self.addresses = self.addresses % 250 + 1
                memory.update(ip=f"10.244.{number}.{self.addresses}", startedAt=now())
            status |= {"podIP": memory["ip"], "podIPs": [{"ip": memory["ip"]}]}
        if state == "running":
            status["phase"], detail = "Running", {"running": {"startedAt": memory["startedAt"]}}
        elif isinstance(state, int):
            status["phase"] = "Failed" if state else "Succeeded"
            times = {"startedAt": memory["startedAt"], "finishedAt": now()}
            detail = {"terminated": {"exitCode": state, "reason": "Error" if state else "Completed", **times}}
        since = {} if ready_before == str(is_ready) else {"lastTransitionTime": now()}
        status["conditions"] = [
            {"type": "PodReadyToStartContainers", "status": str(state in ("running", "ImagePullBackOff"))},
            {"type": "Initialized", "status": "True"},
            {"type": "Ready", "status": str(is_ready), **since},
            {"type": "ContainersReady", "status": str(is_ready), **since},
        ]
        status["containerStatuses"] = [
            {
                "name": c["name"],
                "image": c["image"],
                "ready": is_ready,
                "started": state == "running",
                "state": detail,
            }
            | {"resources": c.get("resources", {})}
            for c in pod["spec"]["containers"]
        ]
        return status

    def provision(self, change: str, claim: Document) -> None:
        meta, spec = claim["metadata"], claim["spec"]
        node = meta.get("annotations", {}).get("volume.kubernetes.io/selected-node")
        if (
            change == "DELETED"
            or not node
            or spec.get("volumeName")
            or spec.get("storageClassName") != "standard"
        ):
            return
        reference = {"apiVersion": "v1", "kind": "PersistentVolumeClaim"}
        term = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}]}
        volume = {
            "metadata": {
                "name": f"pvc-{meta['uid']}",
                "annotations": {"pv.kubernetes.io/provisioned-by": PROVISIONER},
            },
            "spec": {
                "accessModes": spec["accessModes"],
                "capacity": spec["resources"]["requests"],
                "claimRef": reference | {key: meta[key] for key in ("name", "namespace", "uid")},
                "hostPath": {"path": f"/data/{meta['uid']}"},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}},
                "persistentVolumeReclaimPolicy": "Delete",
                "storageClassName": "standard",
            },
        }
        self.api.call("POST", path_of("persistentvolumes"), volume)

    def reclaim(self, change: str, volume: Document) -> None:
        is_ours = volume["spec"].get("storageClassName") == "standard"
        if change != "DELETED" and is_ours and volume["status"].get("phase") == "Released":
            self.api.call("DELETE", path_of("persistentvolumes", name=volume["metadata"]["name"]))
