"""Finds the transitions between two revisions of an object, and decides whether the change is routine."""

from collections.abc import Callable
from typing import Any

from ..api.document import Document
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
from .transitions import (
    Attached,
    AttachmentChanged,
    Bound,
    ConditionChanged,
    CordonChanged,
    Created,
    MarkedForDeletion,
    PhaseChanged,
    ReadyChanged,
    Remark,
    Scaled,
    StatusChanged,
    TaintChanged,
    TemplateChanged,
    Transition,
    Transitions,
    VolumeUseChanged,
)


def find_transitions(plural: str, old: Document | None, new: Document) -> Transitions:
    """Return what is notable about the revision `new`. `old` is None if the object was created."""
    if old is None:
        return (creation_transition(plural, new),)
    if "deletionTimestamp" in new["metadata"] and "deletionTimestamp" not in old["metadata"]:
        return (MarkedForDeletion(new["metadata"].get("deletionGracePeriodSeconds") or 0),)
    compare = COMPARISONS.get(plural)
    return compare(old, new) if compare else ()


def creation_transition(plural: str, new: Document) -> Transition:
    match plural:
        case "pods":
            return Created(node=Pod.node_name.of(new) or "")
        case "services" if (address := Service.cluster_ip.of(new)) and address != "None":
            return Created(address=address)
        case "endpointslices":
            return summarize_slice(new)
        case "leases":
            return Remark(f"taken by {holder_address(new)}")
        case "events":
            return summarize_event(new)
    return Created()


def compare_pods(old: Document, new: Document) -> Transitions:
    before, after = Pod(old), Pod(new)
    if after.node_name != before.node_name:
        return (Bound(after.node_name),)
    if after.phase != before.phase:
        if after.is_ready:
            return PhaseChanged(after.phase), ReadyChanged(is_ready=True)
        return (PhaseChanged(after.phase),)
    if after.is_ready != before.is_ready:
        return (ReadyChanged(after.is_ready),)
    if after.restarts != before.restarts:
        return (Remark(f"restarted, {after.restarts} times so far"),)
    old_reasons = set(waiting_reasons(before))
    if new_reasons := [reason for reason in waiting_reasons(after) if reason not in old_reasons]:
        return tuple(map(Remark, new_reasons))
    return (StatusChanged(),) if old["spec"] == new["spec"] else ()


def waiting_reasons(pod: Pod) -> list[str]:
    """The reasons why its containers are waiting."""
    states = [status.get("state", {}).get("waiting", {}) for status in pod.container_statuses]
    return [state["reason"] for state in states if state.get("reason")]


def compare_nodes(old: Document, new: Document) -> Transitions:
    before, after = Node(old), Node(new)
    transitions: list[Transition] = []
    old_conditions = {condition["type"]: condition for condition in reversed(before.conditions)}
    for condition in sorted(after.conditions, key=lambda condition: condition["type"] != "Ready"):
        old_condition = old_conditions.get(condition["type"])
        if old_condition is None or old_condition.get("status") != condition.get("status"):
            transitions.append(ConditionChanged(condition["type"], str(condition.get("status"))))
    if after.unschedulable != before.unschedulable:
        transitions.append(CordonChanged(bool(after.unschedulable)))
    old_taints, new_taints = list(map(split_taint, before.taints)), list(map(split_taint, after.taints))
    transitions += [TaintChanged(*taint, is_added=True) for taint in new_taints if taint not in old_taints]
    transitions += [TaintChanged(*taint, is_added=False) for taint in old_taints if taint not in new_taints]
    return (*transitions, *compare_node_volumes(old, new))


def compare_node_volumes(old: Document, new: Document) -> list[Transition]:
    transitions: list[Transition] = []
    for field, transition in (("volumesAttached", AttachmentChanged), ("volumesInUse", VolumeUseChanged)):
        before, after = [len((node.get("status") or {}).get(field) or ()) for node in (old, new)]
        if after != before:
            transitions.append(transition(after > before))
    return transitions


def split_taint(taint: Document) -> tuple[str, str]:
    """Return (key or key=value, effect)."""
    key, value = taint.get("key"), taint.get("value")
    return f"{key}={value}" if value else str(key), str(taint.get("effect"))


def compare_workloads(old: Document, new: Document) -> Transitions:
    view: Any = BY_KIND[new["kind"]]
    before, after = view(old), view(new)
    if after.replicas != before.replicas:
        return (Scaled(before.replicas, after.replicas),)
    if after.template != before.template:
        return (TemplateChanged(),)
    if after.ready_replicas != before.ready_replicas:
        return (Remark(f"{after.ready_replicas} of {after.replicas} ready"),)
    return ()


def compare_daemon_sets(old: Document, new: Document) -> Transitions:
    before, after = DaemonSet(old), DaemonSet(new)
    if after.template != before.template:
        return (TemplateChanged(),)
    return (Remark(f"{after.ready} of {after.desired} ready"),) if after.ready != before.ready else ()


def compare_jobs(old: Document, new: Document) -> Transitions:
    before, after = Job(old), Job(new)
    if after.is_finished and not before.is_finished:
        return (Remark("complete" if after.is_true("Complete") else "failed"),)
    if (after.succeeded, after.failed) != (before.succeeded, before.failed):
        return (Remark(f"{after.succeeded} succeeded, {after.failed} failed"),)
    return ()


def compare_volumes(old: Document, new: Document) -> Transitions:
    """Compare two revisions of a PersistentVolume or PersistentVolumeClaim."""
    phase = (new.get("status") or {}).get("phase")
    return (PhaseChanged(phase),) if phase and phase != (old.get("status") or {}).get("phase") else ()


def compare_attachments(old: Document, new: Document) -> Transitions:
    is_new = VolumeAttachment.is_attached.of(new) and not VolumeAttachment.is_attached.of(old)
    return (Attached(),) if is_new else ()


def compare_leases(old: Document, new: Document) -> Transitions:
    if not Lease.holder.of(new):
        return (Remark("given up"),)
    is_renewal = Lease.holder.of(new) == Lease.holder.of(old)
    return (Remark(f"{'renewed' if is_renewal else 'taken'} by {holder_address(new)}"),)


def summarize_slice(document: Document) -> Remark:
    endpoints = EndpointSlice.endpoints.of(document)
    ready = sum((endpoint.get("conditions") or {}).get("ready", True) is not False for endpoint in endpoints)
    return Remark(f"{ready} of {len(endpoints)} addresses ready")


def summarize_event(event: Document) -> Remark:
    return Remark(f"{event.get('reason', '')} of {(event.get('involvedObject') or {}).get('name', '')}")


COMPARISONS: dict[str, Callable[[Document, Document], Transitions]] = {
    "pods": compare_pods,
    "nodes": compare_nodes,
    "deployments": compare_workloads,
    "replicasets": compare_workloads,
    "replicationcontrollers": compare_workloads,
    "statefulsets": compare_workloads,
    "daemonsets": compare_daemon_sets,
    "jobs": compare_jobs,
    "persistentvolumes": compare_volumes,
    "persistentvolumeclaims": compare_volumes,
    "volumeattachments": compare_attachments,
    "leases": compare_leases,
    "endpointslices": lambda old, new: (summarize_slice(new),),
    "events": lambda old, new: (summarize_event(new),),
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
        and not compare_node_volumes(old, new)
    )


def conditions_without_times(node: Document) -> list[tuple[object, ...]]:
    """The conditions without their timestamps."""
    return [
        (condition.get("type"), condition.get("status"), condition.get("reason"))
        for condition in Node.conditions.of(node)
    ]


def user_metadata(node: Document) -> tuple[object, ...]:
    """The metadata of a node that people set."""
    metadata = node["metadata"]
    return metadata.get("labels"), metadata.get("annotations"), metadata.get("deletionTimestamp")
