"""The containers of the pod in the Node scene."""

from typing import TypedDict

from k8sarch.cluster.api.document import get
from k8sarch.cluster.api.quantity import thousandths
from k8sarch.cluster.api.resources.pod import state_word
from k8sarch.cluster.api.times import instant_of
from k8sarch.cluster.kernel.journal import Change
from k8sarch.cluster.kubelet.pod_actions import EXITED, PULLING, RUNNING, STOPPING, WAITING, ContainerWorker
from k8sarch.cluster.kubelet.pod_status import statuses_in
from k8sarch.cluster.kubelet.pod_workers import containers_of
from k8sarch.cluster.kubelet.probes import probes_of
from k8sarch.cluster.runtime.containers import OOM_KILLED
from k8sarch.cluster.runtime.facts import ContainerStarted, ContainerStopped, ImagePullFailed
from k8sarch.cluster.runtime.image import MEBIBYTE
from k8sarch.explain.scenes.node.subject import Subject

CONTAINERS_SHOWN = 12
ATTEMPTS_SHOWN = 8
TEXT_MAX = 200
CAUSES = {"the kernel killed it": "memory", "probe failed": "probe", "within its grace period": "grace"}


class ReportedContainerRow(TypedDict):
    """What the status of its pod can say about a container."""

    image: str
    role: str  # "init", "sidecar", "main" or "ephemeral"
    place: int  # its position in the pod
    state: str  # "waiting", "pulling", "running", "stopping" or "exited"
    ready: bool
    restarts: int
    reason: str
    code: int | None  # its exit code


class ResourceBounds(TypedDict):
    request: int  # 0 for none
    limit: int


class ContainerRun(TypedDict):
    """One instance of a container."""

    attempt: int
    start: int | None  # None if that was before the changes that were read
    end: int | None
    code: int | None
    cause: str  # why it was killed: "memory", "probe", "grace" or ""


class ProbeHistory(TypedDict):
    kind: str
    period: int
    threshold: int  # of failures
    # Attempt, instant and success of each result that differs from the one before. The results in between
    # are the same, one in each period.
    changes: list[tuple[int, int, bool]]


class ContainerRow(ReportedContainerRow):
    """The actual state of a container, with what only its machine knows."""

    message: str  # why it waits
    memory: ResourceBounds  # in MiB
    cpu: ResourceBounds  # in millicores
    runs: list[ContainerRun]  # the last ones
    has_image: bool  # the kubelet has found or pulled it
    pulls: list[int]  # the instants of the last failed pulls
    failed_pulls: int  # the number of all that are still known
    retry: int | None  # when its back-off ends
    probe_failure: str  # the message of the last probe that failed, unless all pass again
    probes: list[ProbeHistory]


def list_containers(subject: Subject) -> list[ContainerWorker]:
    """Return the containers from the kubelet's state, or in their initial state."""
    containers = subject.worker.containers if subject.worker else containers_of(subject.pod["spec"])
    return list(containers.values())[:CONTAINERS_SHOWN]


def build_reported_row(subject: Subject, container: ContainerWorker, place: int) -> ReportedContainerRow:
    statuses = statuses_in(subject.pod.get("status") or {})
    status = next((status for status in statuses if status["name"] == container.name), {})
    state = status.get("state") or {}
    return {
        "image": container.spec.get("image", "")[:TEXT_MAX],
        "role": container.role,
        "place": place,
        "state": RUNNING if "running" in state else EXITED if "terminated" in state else WAITING,
        "ready": bool(status.get("ready")),
        "restarts": status.get("restartCount", 0),
        "reason": state_word(status),
        "code": get(state, "terminated.exitCode"),
    }


def build_container_row(subject: Subject, container: ContainerWorker, place: int) -> ContainerRow:
    row = build_reported_row(subject, container, place)
    process = subject.process(container.name)
    runs, pulls = list_runs(subject, container), find_failed_pulls(subject, container)
    if process is not None and process.state == RUNNING:
        is_stopping = process.is_stopping or container.stage == STOPPING
        row |= {
            "state": STOPPING if is_stopping else RUNNING,
            "reason": "",
            "code": None,
            "restarts": process.attempt,
        }
    elif container.stage == PULLING:
        row |= {"state": PULLING, "reason": ""}
    elif container.stage == WAITING and container.reason:
        row |= {"state": WAITING, "reason": container.reason}
    elif runs:
        reason = OOM_KILLED if runs[-1]["cause"] == "memory" else ""
        row |= {"state": EXITED, "reason": reason, "code": runs[-1]["code"]}
    elif row["state"] != EXITED:
        row |= {"state": WAITING, "reason": ""}
    if subject.worker:
        row["ready"] = container.is_ready or row["state"] == RUNNING and not probes_of(container.spec)
    is_passing = row["ready"] and all(probe.last is not False for probe in container.probes.values())
    message = container.message or (pulls[-1].fact.why if pulls and not runs else "")
    return {
        **row,
        "message": message[-TEXT_MAX:].rpartition('": ')[2],
        "memory": read_bounds(container, "memory", 1_000 * MEBIBYTE),
        "cpu": read_bounds(container, "cpu", 1),
        "runs": runs[-ATTEMPTS_SHOWN:],
        "has_image": container.has_image,
        "pulls": [pull.at for pull in pulls[-ATTEMPTS_SHOWN:]],
        "failed_pulls": len(pulls),
        "retry": find_back_off_end(subject, container),
        "probe_failure": "" if is_passing else container.probe_failure[:TEXT_MAX],
        "probes": [
            {
                "kind": kind,
                "period": probe.period,
                "threshold": probe.failure_threshold,
                "changes": [result[1:] for result in container.probe_changes if result[0] == kind],
            }
            for kind, probe in probes_of(container.spec).items()
        ],
    }


def find_back_off_end(subject: Subject, container: ContainerWorker) -> int | None:
    """Return when the back-off of a container ends. While a learner decides, that can be in the past."""
    kubelet, worker = subject.kubelet, subject.worker
    if kubelet is None or worker is None:
        return None
    is_waiting = kubelet.pods.is_manual and container.stage == EXITED and not worker.is_ending
    if is_waiting and container.restarts_at > container.finished_at:
        return container.restarts_at
    return kubelet.due(f"{subject.uid} {container.name}: back-off")


def read_bounds(container: ContainerWorker, resource: str, unit: int) -> ResourceBounds:
    """Return the request and the limit of a resource. `unit` is in thousandths of its quantity."""
    request = get(container.spec, ("resources", "requests", resource), "0")
    limit = get(container.spec, ("resources", "limits", resource), "0")
    return {"request": thousandths(request) // unit, "limit": thousandths(limit) // unit}


def list_runs(subject: Subject, container: ContainerWorker) -> list[ContainerRun]:
    """Return the instances of a container, oldest first. One that ended with its machine is left out, because
    nothing recorded its end."""
    runs: dict[int, ContainerRun] = {}
    attempt = None
    changes: list[Change[ContainerStarted | ContainerStopped]]
    changes = [*subject.changes(ContainerStarted), *subject.changes(ContainerStopped)]
    for change in sorted(changes):
        fact = change.fact
        if fact.container != container.name:
            continue
        if isinstance(fact, ContainerStarted):
            attempt = fact.attempt
            runs[attempt] = build_run(attempt, change.at)
            continue
        if attempt is None:  # it started before the changes that were read
            attempt = -1
            runs[attempt] = build_run(0, start=None)
        cause = next((name for words, name in CAUSES.items() if words in fact.why), "")
        runs[attempt] |= {"end": change.at, "code": fact.exit_code, "cause": cause}
    ended = [run for run in runs.values() if run["end"] is not None]
    process = subject.process(container.name)
    if process is not None and process.state == RUNNING:
        return [*ended, build_run(process.attempt, process.started_at)]
    if process is not None:
        cause = "memory" if process.reason == OOM_KILLED else ended[-1]["cause"] if ended else ""
        last = build_run(process.attempt, process.started_at, process.finished_at, process.exit_code, cause)
        return [*ended[:-1], last]
    return ended


def build_run(
    attempt: int, start: int | None, end: int | None = None, code: int | None = None, cause: str = ""
) -> ContainerRun:
    return {"attempt": attempt, "start": start, "end": end, "code": code, "cause": cause}


def find_failed_pulls(subject: Subject, container: ContainerWorker) -> list[Change[ImagePullFailed]]:
    """Return the failed pulls of the image of a container on its machine, since its pod was created."""
    created = instant_of(subject.pod["metadata"].get("creationTimestamp")) or 0
    wanted = subject.machine, container.spec.get("image")
    pulls = subject.history[ImagePullFailed]
    return [pull for pull in pulls if (pull.fact.node, pull.fact.image) == wanted and pull.at >= created]
