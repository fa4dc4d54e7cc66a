"""Describes what is new about a stored object, and decides whether the change is routine."""

from typing import Any

from ..api.document import Document
from ..api.errors import shortened
from ..api.resources import (
    BY_KIND,
    DaemonSet,
    Endpoints,
    EndpointSlice,
    Job,
    Lease,
    Node,
    Pod,
    Service,
    VolumeAttachment,
)
from ..api.resources.lease import holder_address


def describe_change(plural: str, old: Document | None, new: Document) -> str:
    """Describe the change in a few words, to follow "stored pod web-1: "."""
    if old is None:
        return CREATED.get(plural, created)(new)
    if "deletionTimestamp" in new["metadata"] and "deletionTimestamp" not in old["metadata"]:
        grace = new["metadata"].get("deletionGracePeriodSeconds")
        return f"marked for deletion, {grace} s of grace" if grace else "marked for deletion"
    return CHANGED.get(plural, changed)(old, new)


def created(new: Document) -> str:
    return "created"


def changed(old: Document, new: Document) -> str:
    return "changed"


def pod_created(new: Document) -> str:
    node = Pod.node_name.of(new)
    return f"created on {node}" if node else "created"


def pod_changed(old: Document, new: Document) -> str:
    before, after = Pod(old), Pod(new)
    if after.node_name != before.node_name:
        return f"bound to {after.node_name}"
    if after.phase != before.phase:
        return f"{after.phase}, ready" if after.is_ready else after.phase
    if after.is_ready != before.is_ready:
        return "ready" if after.is_ready else "not ready"
    if after.restarts != before.restarts:
        return f"restarted, {after.restarts} times so far"
    known = set(waiting_reasons(before))
    reasons = [reason for reason in waiting_reasons(after) if reason not in known]
    return ", ".join(reasons) if reasons else "status changed" if old["spec"] == new["spec"] else "changed"


def waiting_reasons(pod: Pod) -> list[str]:
    """The reasons why its containers are waiting."""
    states = [status.get("state", {}).get("waiting", {}) for status in pod.container_statuses]
    return [state["reason"] for state in states if state.get("reason")]


def node_changed(old: Document, new: Document) -> str:
    before, after = Node(old), Node(new)
    changes = []
    known = {each["type"]: each for each in reversed(before.conditions)}
    for condition in sorted(after.conditions, key=lambda each: each["type"] != "Ready"):
        was = known.get(condition["type"])
        if was is None or was.get("status") != condition.get("status"):
            changes.append(f"{condition['type']} is {condition.get('status')}")
    if after.unschedulable != before.unschedulable:
        changes.append("cordoned" if after.unschedulable else "uncordoned")
    taints_before, taints_after = [list(map(taint_text, node.taints)) for node in (before, after)]
    changes += [f"tainted {taint}" for taint in taints_after if taint not in taints_before]
    changes += [f"no longer tainted {taint}" for taint in taints_before if taint not in taints_after]
    changes += volume_changes(old, new)
    return shortened(", ".join(changes)) or "changed"


def volume_changes(old: Document, new: Document) -> list[str]:
    """Describe how the volumes of a node changed."""
    changes = []
    for field, more, less in (
        ("volumesAttached", "volume attached", "volume detached"),
        ("volumesInUse", "volume in use", "volume released"),
    ):
        before, after = [len((node.get("status") or {}).get(field) or ()) for node in (old, new)]
        changes += [more if after > before else less] if after != before else []
    return changes


def taint_text(taint: Document) -> str:
    """Format a taint: key:Effect, or key=value:Effect."""
    value = taint.get("value")
    return f"{taint.get('key')}{'=' + value if value else ''}:{taint.get('effect')}"


def workload_changed(old: Document, new: Document) -> str:
    view: Any = BY_KIND[new["kind"]]
    before, after = view(old), view(new)
    if after.replicas != before.replicas:
        return f"scaled from {before.replicas} to {after.replicas}"
    if after.template != before.template:
        return "a new template"
    if after.ready_replicas != before.ready_replicas:
        return f"{after.ready_replicas} of {after.replicas} ready"
    return "changed"


def daemon_set_changed(old: Document, new: Document) -> str:
    before, after = DaemonSet(old), DaemonSet(new)
    if after.template != before.template:
        return "a new template"
    return f"{after.ready} of {after.desired} ready" if after.ready != before.ready else "changed"


def job_changed(old: Document, new: Document) -> str:
    before, after = Job(old), Job(new)
    if after.is_finished and not before.is_finished:
        return "complete" if after.is_true("Complete") else "failed"
    if (after.succeeded, after.failed) != (before.succeeded, before.failed):
        return f"{after.succeeded} succeeded, {after.failed} failed"
    return "changed"


def volume_changed(old: Document, new: Document) -> str:
    """Describe a change of a PersistentVolume or PersistentVolumeClaim."""
    phase = (new.get("status") or {}).get("phase")
    return phase if phase and phase != (old.get("status") or {}).get("phase") else "changed"


def attachment_changed(old: Document, new: Document) -> str:
    is_new = VolumeAttachment.is_attached.of(new) and not VolumeAttachment.is_attached.of(old)
    return "attached" if is_new else "changed"


def service_created(new: Document) -> str:
    address = Service.cluster_ip.of(new)
    return f"created at {address}" if address and address != "None" else "created"


def describe_endpoints(new: Document) -> str:
    endpoints = EndpointSlice.endpoints.of(new)
    ready = sum((endpoint.get("conditions") or {}).get("ready", True) is not False for endpoint in endpoints)
    return f"{ready} of {len(endpoints)} addresses ready"


def endpoints_changed(old: Document, new: Document) -> str:
    return describe_endpoints(new)


def lease_created(new: Document) -> str:
    return f"taken by {holder_address(new)}"


def lease_changed(old: Document, new: Document) -> str:
    if not Lease.holder.of(new):
        return "given up"
    is_renewal = Lease.holder.of(new) == Lease.holder.of(old)
    return f"{'renewed' if is_renewal else 'taken'} by {holder_address(new)}"


def describe_event(new: Document) -> str:
    return f"{new.get('reason', '')} of {(new.get('involvedObject') or {}).get('name', '')}"


def event_changed(old: Document, new: Document) -> str:
    return describe_event(new)


CREATED = {
    "pods": pod_created,
    "services": service_created,
    "endpointslices": describe_endpoints,
    "leases": lease_created,
    "events": describe_event,
}
CHANGED = {
    "pods": pod_changed,
    "nodes": node_changed,
    "deployments": workload_changed,
    "replicasets": workload_changed,
    "replicationcontrollers": workload_changed,
    "statefulsets": workload_changed,
    "daemonsets": daemon_set_changed,
    "jobs": job_changed,
    "persistentvolumes": volume_changed,
    "persistentvolumeclaims": volume_changed,
    "volumeattachments": attachment_changed,
    "endpointslices": endpoints_changed,
    "leases": lease_changed,
    "events": event_changed,
}


def is_routine(plural: str, old: Document | None, new: Document) -> bool:
    """Whether a revision is routine: a lease, an event, the Endpoints that repeat a Service's slices, or a
    node's heartbeat that changes no condition."""
    if plural in ("leases", "events") or (plural == "endpoints" and Endpoints(new).is_managed):
        return True
    if plural != "nodes" or old is None or old["spec"] != new["spec"]:
        return False
    return (
        conditions_without_times(old) == conditions_without_times(new)
        and user_metadata(old) == user_metadata(new)
        and not volume_changes(old, new)
    )


def conditions_without_times(node: Document) -> list[tuple[object, ...]]:
    """The conditions without their timestamps."""
    return [(each.get("type"), each.get("status"), each.get("reason")) for each in Node.conditions.of(node)]


def user_metadata(node: Document) -> tuple[object, ...]:
    """The metadata of a node that people set."""
    metadata = node["metadata"]
    return metadata.get("labels"), metadata.get("annotations"), metadata.get("deletionTimestamp")
