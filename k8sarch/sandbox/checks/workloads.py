"""Checks about Deployments and their pods: how many are ready, which were deleted, and which wait."""

from k8sarch.cluster import ContainerStarted
from k8sarch.sandbox.checks import status
from k8sarch.sandbox.checks.evidence import Evidence, PartState, done, missed, todo, working
from k8sarch.sandbox.checks.history import (
    app_of,
    belongs_to,
    bindings,
    find_restart,
    first_instant,
    hold_duration,
    is_learners,
    plural,
    pods_deleted_by_hand,
    program,
    ready_pods,
    replica_counts,
    stored,
)


def pods_ready(evidence: Evidence, since: int, workload: str, count: str = "1") -> PartState:
    """The Deployment asks for `count` pods or more, and all of them are ready."""
    app, wanted = app_of(workload), int(count)
    ready = len(ready_pods(evidence, workload))
    desired = evidence.now["workloads"].get(workload, {}).get("desired", 0)
    history = (
        (at, ready_count >= replicas >= wanted)
        for at, ready_count, replicas in replica_counts(evidence, workload)
    )
    at = first_instant(history, since)
    if at is None and ready >= desired >= wanted:  # the record of an old cluster is not complete
        at = evidence.at
    if at is not None:
        return done(at, f"All {app} pods are ready.")
    if desired < wanted:
        return todo(status.objects(evidence, "deployments", workload))
    return working(status.objects(evidence, "pods", f"{workload}-*"))


def pod_replaced(evidence: Evidence, since: int, workload: str) -> PartState:
    """The learner deleted a pod, and all pods that the Deployment asks for are ready again."""
    deleted = pod_deleted(evidence, since, workload)
    if deleted.at is None:
        return deleted
    history = (
        (at, ready_count >= replicas > 0) for at, ready_count, replicas in replica_counts(evidence, workload)
    )
    at = first_instant(history, deleted.at)
    if at is not None:
        return done(at, f"All {app_of(workload)} pods are ready again, and one of them is new.")
    return working(status.objects(evidence, "pods", f"{workload}-*"))


def pod_deleted(
    evidence: Evidence, since: int, workload: str, without: str = "", machine: str = ""
) -> PartState:
    """The learner deleted a pod, while the process `without` of the machine did not run."""
    app = app_of(workload)
    deleted = _find_deletion_times(evidence, since, workload)
    restarted_at = find_restart(evidence, without, since, machine) if without else None
    if deleted and (restarted_at is None or deleted[0] < restarted_at):
        return done(deleted[0], f"You deleted one of the {app} pods.")
    if restarted_at is not None:
        return missed(restarted_at, f"{program(without)} ran again before you deleted a pod in this step.")
    return todo(f"You still have to delete one of the {app} pods.")


def _find_deletion_times(evidence: Evidence, since: int, workload: str) -> list[int]:
    """Return when the learner deleted pods of the Deployment."""
    deleted = (change.at for change in pods_deleted_by_hand(evidence, workload))
    return [at for at in deleted if at >= since and is_learners(evidence, at)]


def pod_missing(evidence: Evidence, since: int, workload: str, seconds: str) -> PartState:
    """The learner deleted a pod, and without a controller-manager nothing replaced it for that long."""
    span = hold_duration(seconds)
    deleted = _find_deletion_times(evidence, since, workload)
    created = [change.at for change in stored(evidence, "pods", "created") if belongs_to(change, workload)]
    for at in deleted:
        replaced_at = next((born for born in created if born >= at), None)
        if (replaced_at or evidence.at) - at >= span:
            return done(at + span, f"For {seconds} s, nothing replaced the pod.")
        if replaced_at is None:
            return working(f"Nothing has replaced the pod. Wait until {seconds} s have passed.")
    restarted_at = find_restart(evidence, "controller-manager", since)
    if restarted_at is not None:
        message = f"The controller-manager ran again before a pod had been missing for {seconds} s."
        return missed(restarted_at, message)
    if deleted:
        return todo(status.objects(evidence, "pods", f"{workload}-*"))
    return todo(f"You still have to delete one of the {app_of(workload)} pods.")


def pods_unscheduled(evidence: Evidence, since: int, workload: str, count: str, seconds: str) -> PartState:
    """Without a scheduler, `count` new pods waited that long for a node."""
    bound = {change.fact.key: change.at for change in bindings(evidence, workload)}
    created = {
        change.fact.key: change.at
        for change in stored(evidence, "pods", "created")
        if belongs_to(change, workload) and change.at >= since
    }
    return _check_pods_waited(evidence, since, created, bound, int(count), seconds, "scheduler", "a node")


def pods_unstarted(evidence: Evidence, since: int, workload: str, machine: str, seconds: str) -> PartState:
    """Without a runtime, a pod that was bound to the machine waited that long for a container."""
    started: dict[str, int] = {}
    for change in evidence.of(ContainerStarted):
        started.setdefault(change.fact.pod, change.at)
    bound = {
        change.fact.key: change.at
        for change in bindings(evidence, workload)
        if change.fact.document["spec"]["nodeName"] == machine and change.at >= since
    }
    return _check_pods_waited(evidence, since, bound, started, 1, seconds, "runtime", "a container")


def _check_pods_waited(
    evidence: Evidence,
    since: int,
    begun: dict[str, int],
    ended: dict[str, int],
    count: int,
    seconds: str,
    process: str,
    what: str,
) -> PartState:
    """Judge whether `count` pods waited that long while the process did not run. `begun` and `ended`: when
    the wait of each pod began and ended."""
    span, pods = hold_duration(seconds), plural(count, "new pod")
    waited = sorted(at + span for key, at in begun.items() if ended.get(key, evidence.at) - at >= span)
    if len(waited) >= count:
        return done(waited[count - 1], f"{plural(len(waited), 'new pod')} waited {seconds} s for {what}.")
    waiting = [key for key in begun if key not in ended and key in evidence.now["pods"]]
    if len(waiting) >= count:
        message = f"Wait until {seconds} s have passed."
        return working(f"New pods that wait for {what}: {count} of {count}. {message}")
    restarted_at = find_restart(evidence, process, since)
    if restarted_at is not None:
        message = f"{program(process)} ran again before {pods} had waited {seconds} s for {what}."
        return missed(restarted_at, message)
    return todo(f"New pods that wait for {what}: {len(waiting)} of {count}.")
