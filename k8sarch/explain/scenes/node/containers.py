"""The containers of the pod in the Node scene.

A row has {image, role, place, state, ready, restarts, reason, code}. `state`: waiting, pulling, running,
stopping or exited. Unless the cluster hides them, it also has:

- `message`: why it waits.
- `memory` and `cpu`: {request, limit}; 0 for none.
- `runs`: its last instances, {attempt, start, end, code, cause}. `cause`: memory, probe, grace or "".
- `pulls`: the instants of the last failed pulls; `failed_pulls`: the number of all that are still known.
- `retry`: when its back-off ends, or None.
- `probe_failure`: the message of the last probe that failed, unless all pass again.
- `probes`: {kind, period, threshold, changes}. `changes`: [attempt, instant, passed] of each result that
  differs from the one before. The results in between are the same, one in each period.
"""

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
from k8sarch.explain.scenes.rows import Row

CONTAINERS_SHOWN = 12
ATTEMPTS_SHOWN = 8
TEXT_MAX = 200
CAUSES = {"the kernel killed it": "memory", "probe failed": "probe", "within its grace period": "grace"}


def containers_in(subject: Subject) -> list[ContainerWorker]:
    """Return the containers from the kubelet's state, or in their initial state."""
    found = subject.worker.containers if subject.worker else containers_of(subject.pod["spec"])
    return list(found.values())[:CONTAINERS_SHOWN]


def reported_row(subject: Subject, container: ContainerWorker) -> Row:
    """Return a container as the status of its pod describes it."""
    statuses = statuses_in(subject.pod.get("status") or {})
    status = next((each for each in statuses if each["name"] == container.name), {})
    state = status.get("state") or {}
    return {
        "image": container.spec.get("image", "")[:TEXT_MAX],
        "role": container.role,
        "state": RUNNING if "running" in state else EXITED if "terminated" in state else WAITING,
        "ready": bool(status.get("ready")),
        "restarts": status.get("restartCount", 0),
        "reason": state_word(status),
        "code": get(state, "terminated.exitCode"),
    }


def container_row(subject: Subject, container: ContainerWorker) -> Row:
    """Return the actual state of a container."""
    row, process = reported_row(subject, container), subject.process(container.name)
    runs, pulls = runs_of(subject, container), failed_pulls(subject, container)
    if process is not None and process.state == RUNNING:
        is_stopping = process.is_stopping or container.stage == STOPPING
        row.update(state=STOPPING if is_stopping else RUNNING, reason="", code=None, restarts=process.attempt)
    elif container.stage == PULLING:
        row.update(state=PULLING, reason="")
    elif container.stage == WAITING and container.reason:
        row.update(state=WAITING, reason=container.reason)
    elif runs:
        reason = OOM_KILLED if runs[-1]["cause"] == "memory" else ""
        row.update(state=EXITED, reason=reason, code=runs[-1]["code"])
    elif row["state"] != EXITED:
        row.update(state=WAITING, reason="")
    if subject.worker:
        row["ready"] = container.is_ready or row["state"] == RUNNING and not probes_of(container.spec)
    is_passing = row["ready"] and all(probe.last is not False for probe in container.probes.values())
    timer = f"{subject.uid} {container.name}: back-off"
    message = container.message or (pulls[-1].fact.why if pulls and not runs else "")
    return {
        **row,
        "message": message[-TEXT_MAX:].rpartition('": ')[2],
        "memory": amounts(container, "memory", 1_000 * MEBIBYTE),
        "cpu": amounts(container, "cpu", 1),
        "runs": runs[-ATTEMPTS_SHOWN:],
        "pulls": [each.at for each in pulls[-ATTEMPTS_SHOWN:]],
        "failed_pulls": len(pulls),
        "retry": subject.kubelet.due(timer) if subject.kubelet else None,
        "probe_failure": "" if is_passing else container.probe_failure[:TEXT_MAX],
        "probes": [
            {
                "kind": kind,
                "period": probe.period,
                "threshold": probe.failure_threshold,
                "changes": [list(each[1:]) for each in container.probe_changes if each[0] == kind],
            }
            for kind, probe in probes_of(container.spec).items()
        ],
    }


def amounts(container: ContainerWorker, resource: str, unit: int) -> Row:
    """Return the request and the limit of a resource. `unit` is in thousandths of its quantity."""
    return {
        name: thousandths(get(container.spec, ("resources", f"{name}s", resource), "0")) // unit
        for name in ("request", "limit")
    }


def runs_of(subject: Subject, container: ContainerWorker) -> list[Row]:
    """Return the instances of a container, oldest first. One that ended with its machine is left out, because
    nothing recorded its end."""
    runs: dict[int, Row] = {}
    attempt = None
    changes: list[Change[ContainerStarted | ContainerStopped]]
    changes = [*subject.changes(ContainerStarted), *subject.changes(ContainerStopped)]
    for change in sorted(changes):
        fact = change.fact
        if fact.container != container.name:
            continue
        if isinstance(fact, ContainerStarted):
            attempt = fact.attempt
            runs[attempt] = run_row(attempt, change.at)
            continue
        if attempt is None:  # it started before the changes that were read
            attempt = -1
            runs[attempt] = run_row(0, None)
        cause = next((name for words, name in CAUSES.items() if words in fact.why), "")
        runs[attempt].update(end=change.at, code=fact.exit_code, cause=cause)
    found = [run for run in runs.values() if run["end"] is not None]
    process = subject.process(container.name)
    if process is not None and process.state == RUNNING:
        return [*found, run_row(process.attempt, process.started_at)]
    if process is not None:
        cause = "memory" if process.reason == OOM_KILLED else found[-1]["cause"] if found else ""
        last = run_row(process.attempt, process.started_at, process.finished_at, process.exit_code, cause)
        return [*found[:-1], last]
    return found


def run_row(
    attempt: int, start: int | None, end: int | None = None, code: int | None = None, cause: str = ""
) -> Row:
    return {"attempt": attempt, "start": start, "end": end, "code": code, "cause": cause}


def failed_pulls(subject: Subject, container: ContainerWorker) -> list[Change[ImagePullFailed]]:
    """Return the failed pulls of the image of a container on its machine, since its pod was created."""
    created = instant_of(subject.pod["metadata"].get("creationTimestamp")) or 0
    wanted = subject.machine, container.spec.get("image")
    changes = subject.history[ImagePullFailed]
    return [each for each in changes if (each.fact.node, each.fact.image) == wanted and each.at >= created]
