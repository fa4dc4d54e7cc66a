"""The steps of a pod's termination."""

from typing import TypedDict

from k8sarch.cluster.api.document import get
from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.kubelet.facts import PodKilled
from k8sarch.cluster.kubelet.pod_actions import ContainerWorker
from k8sarch.cluster.outside.facts import RequestFailed
from k8sarch.cluster.proxy.facts import RulesSynced
from k8sarch.cluster.roles.role import SAME
from k8sarch.explain.scenes.node.containers import ContainerRow
from k8sarch.explain.scenes.node.subject import Subject
from k8sarch.explain.view import ClusterView

FAILURES_SHOWN = 20


class PodRouting(TypedDict):
    routed: int  # how many workers still have the pod's address in their rules
    unrouted: int | None  # when the last one dropped it


class ShutdownRow(PodRouting):
    """The instant of each step is None until it is reached."""

    marked: int  # the deletion is stored
    begun: int | None  # the kubelet acts on it
    signalled: int | None  # SIGTERM
    exited: int | None
    grace: int  # the grace period
    hook: bool  # whether there is a preStop hook
    evicted: bool
    failed: list[int]  # the instants of the last requests to the pod that failed
    failures: int  # the number of all that failed
    request: int | None  # the number of the last one


def build_shutdown_rows(
    subject: Subject, container: ContainerWorker, container_row: ContainerRow
) -> dict[str, ShutdownRow]:
    """Return the row of a pod that is being deleted or was evicted."""
    metadata, killed = subject.pod["metadata"], subject.changes(PodKilled)
    stored = subject.changes(ObjectStored)
    marks = [change.at for change in stored if "deletionTimestamp" in change.fact.document["metadata"]]
    if not marks and not killed:
        return {}
    begun = killed[0].at if killed else None
    marked = marks[0] if marks else killed[0].at
    grace = killed[0].fact.grace if killed else seconds(metadata.get("deletionGracePeriodSeconds") or 0)
    hook = get(container.spec, "lifecycle.preStop") or {}
    exited = container_row["runs"][-1]["end"] if container_row["runs"] else None
    process, signalled = subject.process(container.name), None
    if process is not None:
        signalled = process.signalled_at if process.is_stopping else None
    elif begun is not None and exited is not None and exited >= begun and "exec" not in hook:
        stopped = find_stop_call(subject, begun, exited)
        signalled = stopped and min(stopped + min(seconds(get(hook, "sleep.seconds") or 0), grace), exited)
    failed = [
        change
        for change in subject.history[RequestFailed]
        if change.fact.at_pod == subject.key and change.at >= marked
    ]
    addresses = [
        get(pod, "status.podIP") for pod in (subject.pod, *(change.fact.document for change in stored))
    ]
    shutdown: ShutdownRow = {
        "marked": marked,
        "begun": begun,
        "signalled": signalled,
        "exited": exited,
        "grace": grace,
        "hook": bool(hook),
        "evicted": not marks,
        "failed": [change.at for change in failed[-FAILURES_SHOWN:]],
        "failures": len(failed),
        "request": failed[-1].fact.request if failed else None,
        **describe_routing(subject, next(filter(None, addresses), ""), marked),
    }
    return {"pod": shutdown}


def find_stop_call(subject: Subject, begun: int, exited: int) -> int | None:
    """Return when the kubelet went on to stop the container: at once, unless a learner decided for it."""
    rounds = subject.cluster.rounds
    if rounds is None or rounds.role.of != subject.machine or rounds.role.program != "kubelet":
        return begun
    moves = [move for move in (*rounds.judged, rounds.pending) if move and begun <= move.moved_at <= exited]
    stops = (move.moved_at for move in moves if (move.expected, move.grade) == ("stop", SAME))
    return next(stops, None) if moves else begun


def describe_routing(subject: Subject, ip: str, since: int) -> PodRouting:
    """Return how many workers still send requests to an address, or else when the last one stopped."""
    view, metadata = ClusterView(subject.cluster), subject.pod["metadata"]
    labels = (metadata.get("labels") or {}).items()
    services = [
        f"{metadata['namespace']}/{service['metadata']['name']}"
        for service in view.objects("services", metadata["namespace"])
        if (selector := service["spec"].get("selector")) and selector.items() <= labels
    ]
    routed = sum(
        any(
            endpoint.ip == ip
            for name in services
            if name in dataplane.rules
            for endpoint in dataplane.rules[name].endpoints
        )
        for dataplane in view.processes("dataplane")
    )
    dropped: dict[str, int] = {}
    for change in subject.history[RulesSynced]:
        fact = change.fact
        if change.at >= since and fact.service in services and ip not in fact.endpoints:
            dropped.setdefault(fact.node, change.at)
    return {"routed": routed, "unrouted": None if routed else max(dropped.values(), default=None)}
