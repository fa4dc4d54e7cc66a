"""The rows of the Node scene: one machine, and one of its pods in detail.

Instants and durations are in microseconds, memory in MiB, and CPU in millicores.

- `subject`, row "node": {machine, pod, container, topic, silence}. `topic` selects the main panel.
  `silence`: how long the node controller waits for a heartbeat.
- `pod`, by key: {status, ready, total, restarts, ip, gone, accepted, mounted, sandbox, volumes}. The first
  four are the columns of `kubectl get pods`.
- `containers`, by name: see containers.py.
- `usage`: rows "machine" {total, system, pod, others} and "container" {memory, cpu, throttled, needs}.
- `samples`, by instant: {at, memory} of the main container.
- `settings`: see settings.py. `shutdown`, row "pod": see shutdown.py.

With `hides` there are only `subject`, `pod` and the states of `containers`, all from the stored pod.
"""

from dataclasses import replace

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.resources.pod import Pod, summary
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.controllers.node_lifecycle import MONITOR_GRACE_PERIOD
from k8sarch.cluster.kubelet.pod_actions import INIT, ContainerWorker
from k8sarch.cluster.kubelet.volumes import has_token
from k8sarch.cluster.runtime.containers import MACHINE_MEMORY, SYSTEM_MEMORY, Process
from k8sarch.cluster.runtime.image import MEBIBYTE
from k8sarch.explain.scenes.node.containers import container_row, containers_in, reported_row
from k8sarch.explain.scenes.node.settings import settings_of
from k8sarch.explain.scenes.node.shutdown import shutdown_of
from k8sarch.explain.scenes.node.subject import Subject, subject_of
from k8sarch.explain.scenes.rows import Row, Tables
from k8sarch.explain.view import ClusterView

VOLUMES_SHOWN = 6
IMAGE_ERRORS = ("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull")


def grace_period(cluster: Cluster) -> int:
    """Return how long the leading controller manager lets a node be silent."""
    leaders = [each for each in ClusterView(cluster).processes("controller-manager") if each.election.leads]
    return leaders[0].node_lifecycle.grace_period if leaders else MONITOR_GRACE_PERIOD


def tables(cluster: Cluster, focus: str, *, hides: bool) -> Tables:
    subject = subject_of(cluster, focus, hides=hides)
    head: Row = {"machine": subject.machine, "pod": subject.key, "silence": grace_period(cluster)}
    found: Tables = {"subject": {"node": head}, "usage": machine_usage(subject)}
    if not subject.pod:
        return found
    found["pod"] = {subject.key: pod_row(subject)}
    containers = containers_in(subject)
    make_row = reported_row if hides else container_row
    rows = found["containers"] = {
        each.name: {**make_row(subject, each), "place": place} for place, each in enumerate(containers)
    }
    large = max(containers, key=lambda each: interest_in(rows[each.name]))
    head.update(container=large.name, topic="status")
    if not hides:
        found["usage"].update(container_usage(subject.process(large.name), cluster.now))
        found["samples"] = samples_of(subject, large)
        found["settings"] = settings_of(subject, large)
        found["shutdown"] = shutdown_of(subject, large, rows[large.name])
        head["topic"] = topic_of(rows[large.name], found)
    return found


def interest_in(container: Row) -> tuple[bool, ...]:
    """Order the containers of a pod: the first one that keeps it from being ready is the main one."""
    is_done = container["role"] == INIT and container.get("code") == 0
    return not is_done, not container["ready"], container["restarts"] > 0, container["role"] == "main"


def topic_of(container: Row, found: Tables) -> str:
    """Return the topic for a container: its current activity or, if there is none, a default."""
    ended = [run for run in container["runs"] if run["end"] is not None]
    cause = ended[-1]["cause"] if ended else ""
    is_running = container["state"] == "running"
    topics = {
        "shutdown": found["shutdown"],
        "pull": container["reason"] in IMAGE_ERRORS or container["pulls"] and not container["runs"],
        "start": not container["runs"],
        "memory": cause == "memory" or found["samples"] and not cause,
        "probes": cause == "probe" or is_running and container["probes"] and not container["ready"],
        "settings": is_running and any(row["stale"] for row in found["settings"].values()),
        "restarts": ended,
        "cpu": found["usage"].get("container", {}).get("throttled"),
    }
    quiet = {
        "settings": found["settings"],
        "probes": container["probes"],
        "memory": container["memory"]["limit"],
        "restarts": True,
    }
    return next(name for name, applies in (*topics.items(), *quiet.items()) if applies)


def pod_row(subject: Subject) -> Row:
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
        "volumes": [] if subject.hides else [volume_row(each) for each in volumes[:VOLUMES_SHOWN]],
    }


def volume_row(volume: Document) -> Row:
    """Return the name of a volume and its type, such as "configMap"."""
    return {"name": volume["name"], "type": next((field for field in volume if field != "name"), "emptyDir")}


def machine_usage(subject: Subject) -> dict[str, Row]:
    """Return a breakdown of the machine's memory usage."""
    if subject.containers is None:
        return {}
    processes = subject.sandbox.processes.values() if subject.sandbox else ()
    own = sum(process.used_memory for process in processes if process.uses_memory)
    used = MACHINE_MEMORY - SYSTEM_MEMORY - subject.containers.available_memory()
    parts = {"total": MACHINE_MEMORY, "system": SYSTEM_MEMORY, "pod": own, "others": used - own}
    return {"machine": {name: size // MEBIBYTE for name, size in parts.items()}}


def container_usage(process: Process | None, now: int) -> dict[str, Row]:
    """Return a running container's usage. `throttled`: the percentage of its periods in which it had to
    wait. It is rounded, so that not every request changes the row. `needs`: the CPU time of a request."""
    if process is None or process.state != "running":
        return {}
    cpu = replace(process.cpu)  # a copy, because measuring changes its state
    share = cpu.throttled_periods / max(cpu.periods, 1)
    is_saturated = 0 < cpu.limit < cpu.constant
    row = {
        "memory": process.used_memory // MEBIBYTE,
        "cpu": cpu.usage(now) + process.is_serving,
        "throttled": 100 if is_saturated else 5 * round(20 * share) if process.throttled else 0,
        "needs": 0 if is_saturated else process.serves,
    }
    return {"container": row}


def samples_of(subject: Subject, container: ContainerWorker) -> dict[str, Row]:
    """Return how the memory of a container has changed."""
    samples = subject.sandbox.samples.get(container.name, ()) if subject.sandbox else ()
    return {str(at): {"at": at, "memory": size // MEBIBYTE} for at, size in samples}
