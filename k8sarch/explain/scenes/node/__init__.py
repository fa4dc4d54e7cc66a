"""The rows of the Node scene: one machine, and one of its pods in detail.

With `hides` there are only `subject`, `pod` and the states of `containers`, all from the stored pod.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Literal, NotRequired, TypedDict

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.resources.pod import Pod, summary
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.controllers.node_lifecycle import MONITOR_GRACE_PERIOD
from k8sarch.cluster.kubelet.pod_actions import INIT, ContainerWorker
from k8sarch.cluster.kubelet.volumes import has_token
from k8sarch.cluster.runtime.containers import SYSTEM_MEMORY, Process
from k8sarch.cluster.runtime.image import MEBIBYTE
from k8sarch.explain.scenes.node.containers import (
    ContainerRow,
    ReportedContainerRow,
    build_container_row,
    build_reported_row,
    list_containers,
)
from k8sarch.explain.scenes.node.settings import SettingRow, build_setting_rows
from k8sarch.explain.scenes.node.shutdown import ShutdownRow, build_shutdown_rows
from k8sarch.explain.scenes.node.subject import Subject, choose_subject
from k8sarch.explain.view import ClusterView

VOLUMES_SHOWN = 6
IMAGE_ERRORS = ("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull")

Topic = Literal["status", "shutdown", "pull", "start", "memory", "probes", "settings", "restarts", "cpu"]


class NodeSubjectRow(TypedDict):
    machine: str
    pod: str  # "" if the machine has none
    silence: int  # how long the node controller waits for a heartbeat
    container: NotRequired[str]  # the one that is drawn in detail
    topic: NotRequired[Topic]  # of that container's panel


class PodVolume(TypedDict):
    name: str
    type: str  # such as "configMap"


class OpenedPodRow(TypedDict):
    """The pod that is shown. The first four fields are the columns of `kubectl get pods`."""

    status: str
    ready: int
    total: int
    restarts: int
    ip: str
    gone: bool  # the API server no longer has it
    accepted: bool  # by the kubelet
    mounted: bool  # its volumes are ready
    sandbox: bool
    volumes: list[PodVolume]


class MachineMemoryRow(TypedDict):
    """Who uses the memory of the machine, in MiB."""

    total: int
    system: int
    pod: int
    others: int


class ContainerUsageRow(TypedDict):
    memory: int  # in MiB
    cpu: int  # in millicores
    throttled: int  # percent of its periods; rounded, so that not every request changes the row
    needs: int  # the CPU time of one request


class UsageTable(TypedDict, total=False):
    machine: MachineMemoryRow
    container: ContainerUsageRow  # while it runs


class MemorySampleRow(TypedDict):
    at: int
    memory: int  # in MiB


class NodeTables(TypedDict, total=False):
    subject: dict[str, NodeSubjectRow]  # one row, "node"
    usage: UsageTable
    pod: dict[str, OpenedPodRow]  # one row, by its key
    containers: Mapping[str, ContainerRow | ReportedContainerRow]  # by name
    samples: dict[str, MemorySampleRow]  # by instant
    settings: dict[str, SettingRow]
    shutdown: dict[str, ShutdownRow]  # one row, "pod"


def node_grace_period(cluster: Cluster) -> int:
    """Return how long the leading controller manager lets a node be silent."""
    leaders = [
        manager for manager in ClusterView(cluster).processes("controller-manager") if manager.election.leads
    ]
    return leaders[0].node_lifecycle.grace_period if leaders else MONITOR_GRACE_PERIOD


def build_tables(cluster: Cluster, focus: str, *, hides: bool) -> NodeTables:
    subject = choose_subject(cluster, focus, hides=hides)
    subject_row: NodeSubjectRow = {
        "machine": subject.machine,
        "pod": subject.key,
        "silence": node_grace_period(cluster),
    }
    tables: NodeTables = {"subject": {"node": subject_row}, "usage": measure_machine(subject)}
    if not subject.pod:
        return tables
    tables["pod"] = {subject.key: build_pod_row(subject)}
    containers = {container.name: container for container in list_containers(subject)}
    if hides:
        reported = {
            name: build_reported_row(subject, containers[name], place)
            for place, name in enumerate(containers)
        }
        tables["containers"] = reported
        subject_row["container"] = max(reported, key=lambda name: rank_container(reported[name]))
        subject_row["topic"] = "status"
        return tables
    rows = {
        name: build_container_row(subject, containers[name], place) for place, name in enumerate(containers)
    }
    shown = max(rows, key=lambda name: rank_container(rows[name]))
    tables["containers"] = rows
    tables["usage"] |= measure_container(subject.process(shown), cluster.now)
    tables["samples"] = build_sample_rows(subject, containers[shown])
    tables["settings"] = build_setting_rows(subject, containers[shown])
    tables["shutdown"] = build_shutdown_rows(subject, containers[shown], rows[shown])
    subject_row["container"] = shown
    subject_row["topic"] = choose_topic(rows[shown], tables)
    return tables


def rank_container(container: ReportedContainerRow) -> tuple[bool, ...]:
    """Order the containers of a pod: the first one that keeps it from being ready is shown in detail."""
    is_done = container["role"] == INIT and container["code"] == 0
    return not is_done, not container["ready"], container["restarts"] > 0, container["role"] == "main"


def choose_topic(container: ContainerRow, tables: NodeTables) -> Topic:
    """Return the topic for a container: its current activity or, if there is none, a default."""
    ended = [run for run in container["runs"] if run["end"] is not None]
    cause = ended[-1]["cause"] if ended else ""
    is_running = container["state"] == "running"
    activities: dict[Topic, object] = {
        "shutdown": tables["shutdown"],
        "pull": container["reason"] in IMAGE_ERRORS or container["pulls"] and not container["runs"],
        "start": not container["runs"],
        "memory": cause == "memory" or tables["samples"] and not cause,
        "probes": cause == "probe" or is_running and container["probes"] and not container["ready"],
        "settings": is_running and any(row["stale"] for row in tables["settings"].values()),
        "restarts": ended,
        "cpu": "container" in tables["usage"] and tables["usage"]["container"]["throttled"],
    }
    defaults: dict[Topic, object] = {
        "settings": tables["settings"],
        "probes": container["probes"],
        "memory": container["memory"]["limit"],
        "restarts": True,
    }
    return next(name for name, applies in (*activities.items(), *defaults.items()) if applies)


def build_pod_row(subject: Subject) -> OpenedPodRow:
    """Return the pod as it is stored, and whether its sandbox exists."""
    pod, worker, sandbox = subject.pod, subject.worker, subject.sandbox
    columns = summary(Pod(pod))
    ip = (pod.get("status") or {}).get("podIP", "")
    volumes = [volume for volume in pod["spec"].get("volumes") or () if not has_token(volume)]
    return {
        "status": "Terminating" if "deletionTimestamp" in pod["metadata"] else columns.word,
        "ready": columns.ready,
        "total": columns.total,
        "restarts": columns.restarts,
        "ip": sandbox.ip if sandbox else ip,
        "gone": subject.is_gone,
        "sandbox": bool(ip) if subject.hides else sandbox is not None,
        "accepted": subject.hides or worker is not None or sandbox is not None,
        "mounted": not volumes or sandbox is not None or worker is not None and worker.are_volumes_ready,
        "volumes": [] if subject.hides else [describe_volume(volume) for volume in volumes[:VOLUMES_SHOWN]],
    }


def describe_volume(volume: Document) -> PodVolume:
    return {"name": volume["name"], "type": next((field for field in volume if field != "name"), "emptyDir")}


def measure_machine(subject: Subject) -> UsageTable:
    if subject.containers is None:
        return {}
    processes = subject.sandbox.processes.values() if subject.sandbox else ()
    used_by_pod = sum(process.used_memory for process in processes if process.uses_memory)
    total = subject.containers.total_memory
    used = total - SYSTEM_MEMORY - subject.containers.available_memory()
    return {
        "machine": {
            "total": total // MEBIBYTE,
            "system": SYSTEM_MEMORY // MEBIBYTE,
            "pod": used_by_pod // MEBIBYTE,
            "others": (used - used_by_pod) // MEBIBYTE,
        }
    }


def measure_container(process: Process | None, now: int) -> UsageTable:
    if process is None or process.state != "running":
        return {}
    cpu = replace(process.cpu)  # a copy, because measuring changes its state
    share = cpu.throttled_periods / max(cpu.periods, 1)
    is_saturated = 0 < cpu.limit < cpu.constant
    row: ContainerUsageRow = {
        "memory": process.used_memory // MEBIBYTE,
        "cpu": cpu.usage(now) + process.is_serving,
        "throttled": 100 if is_saturated else 5 * round(20 * share) if process.throttled else 0,
        "needs": 0 if is_saturated else process.serves,
    }
    return {"container": row}


def build_sample_rows(subject: Subject, container: ContainerWorker) -> dict[str, MemorySampleRow]:
    """Return how the memory of a container has changed."""
    samples = subject.sandbox.samples.get(container.name, ()) if subject.sandbox else ()
    return {str(at): {"at": at, "memory": size // MEBIBYTE} for at, size in samples}
