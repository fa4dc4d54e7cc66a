"""The steps of a pod's termination.

The row has these instants, each None until it is reached: `marked` (the deletion is stored), `begun` (the
kubelet acts on it), `signalled` (SIGTERM), `exited`, and `unrouted` (the last worker dropped its address).
It also has `grace`, `hook` (whether there is a preStop hook), `routed` (how many workers still have its
address in their rules), `failed` (the instants of the last requests to it that failed), `failures` (their
number), `request` (the number of the last one) and `evicted`.
"""

from k8sarch.cluster.api.document import get
from k8sarch.cluster.apiserver.facts import ObjectStored
from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.kubelet.facts import PodKilled
from k8sarch.cluster.kubelet.pod_actions import ContainerWorker
from k8sarch.cluster.outside.facts import RequestFailed
from k8sarch.cluster.proxy.facts import RulesSynced
from k8sarch.explain.scenes.node.subject import Subject
from k8sarch.explain.scenes.rows import Row
from k8sarch.explain.view import ClusterView

FAILURES_SHOWN = 20


def shutdown_of(subject: Subject, container: ContainerWorker, row: Row) -> dict[str, Row]:
    """Return the row of a pod that is being deleted or was evicted. `row`: that of the container."""
    metadata, killed = subject.pod["metadata"], subject.changes(PodKilled)
    stored = subject.changes(ObjectStored)
    marks = [each.at for each in stored if "deletionTimestamp" in each.fact.document["metadata"]]
    if not marks and not killed:
        return {}
    begun = killed[0].at if killed else None
    marked = marks[0] if marks else killed[0].at
    grace = killed[0].fact.grace if killed else seconds(metadata.get("deletionGracePeriodSeconds") or 0)
    hook = get(container.spec, "lifecycle.preStop") or {}
    exited = row["runs"][-1]["end"] if row["runs"] else None
    process, signalled = subject.process(container.name), None
    if process is not None:
        signalled = process.signalled_at if process.is_stopping else None
    elif begun is not None and exited is not None and exited >= begun and "exec" not in hook:
        signalled = min(begun + min(seconds(get(hook, "sleep.seconds") or 0), grace), exited)
    failed = [
        each
        for each in subject.history[RequestFailed]
        if each.fact.at_pod == subject.key and each.at >= marked
    ]
    addresses = [get(pod, "status.podIP") for pod in (subject.pod, *(each.fact.document for each in stored))]
    found = {
        "marked": marked,
        "begun": begun,
        "signalled": signalled,
        "exited": exited,
        "grace": grace,
        "hook": bool(hook),
        "evicted": not marks,
        "failed": [each.at for each in failed[-FAILURES_SHOWN:]],
        "failures": len(failed),
        "request": failed[-1].fact.request if failed else None,
        **routing_of(subject, next(filter(None, addresses), ""), marked),
    }
    return {"pod": found}


def routing_of(subject: Subject, ip: str, since: int) -> Row:
    """Return how many workers still send requests to an address, or else when the last one stopped."""
    view, metadata = ClusterView(subject.cluster), subject.pod["metadata"]
    labels = (metadata.get("labels") or {}).items()
    services = [
        f"{metadata['namespace']}/{service['metadata']['name']}"
        for service in view.objects("services", metadata["namespace"])
        if (selector := service["spec"].get("selector")) and selector.items() <= labels
    ]
    routed = sum(
        any(each.ip == ip for name in services if name in plane.rules for each in plane.rules[name].endpoints)
        for plane in view.processes("dataplane")
    )
    dropped: dict[str, int] = {}
    for change in subject.history[RulesSynced]:
        fact = change.fact
        if change.at >= since and fact.service in services and ip not in fact.endpoints:
            dropped.setdefault(fact.node, change.at)
    return {"routed": routed, "unrouted": None if routed else max(dropped.values(), default=None)}
