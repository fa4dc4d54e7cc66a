"""Describes objects as `kubectl describe` does.

Each function returns lines with tabs, which are aligned afterwards. `related` has the documents that belong
to the object, by resource. Times are in UTC, the time zone of the workstation.

Source: `k8s.io/kubectl/pkg/describe/describe.go`.
"""

from collections.abc import Callable

from ...api.document import Document
from ...api.resources import BY_KIND
from ...kernel.clock import Instant
from ...kernel.cost import charge
from .access import binding, certificate_request, role, service_account
from .infrastructure import csi_node, ip_address, service_cidr, volume_attributes_class
from .network import endpoint_slice, endpoints, ingress, ingress_class, network_policy
from .nodes import node
from .others import anything, namespace, secret, service, settings
from .pods import deployment, pod
from .storage import (
    claim,
    disruption_budget,
    limit_range,
    priority_class,
    quota,
    storage_class,
    volume,
)
from .text import Related, events, prepared, tabbed
from .workloads import autoscaler, cron_job, daemon_set, job, replica_set, stateful_set

DESCRIBED: dict[str, Callable[[Document, Related, Instant], list[str]]] = {
    "Pod": pod,
    "Node": node,
    "Deployment": deployment,
    "ReplicaSet": replica_set,
    "DaemonSet": daemon_set,
    "StatefulSet": stateful_set,
    "ReplicationController": replica_set,
    "Job": job,
    "CronJob": cron_job,
    "HorizontalPodAutoscaler": autoscaler,
    "Service": service,
    "Endpoints": endpoints,
    "EndpointSlice": endpoint_slice,
    "Ingress": ingress,
    "IngressClass": ingress_class,
    "ServiceCIDR": service_cidr,
    "IPAddress": ip_address,
    "CSINode": csi_node,
    "VolumeAttributesClass": volume_attributes_class,
    "NetworkPolicy": network_policy,
    "Namespace": namespace,
    "ConfigMap": settings,
    "Secret": secret,
    "ServiceAccount": service_account,
    "CertificateSigningRequest": certificate_request,
    "Role": role,
    "ClusterRole": role,
    "RoleBinding": binding,
    "ClusterRoleBinding": binding,
    "PersistentVolumeClaim": claim,
    "PersistentVolume": volume,
    "StorageClass": storage_class,
    "PriorityClass": priority_class,
    "ResourceQuota": quota,
    "LimitRange": limit_range,
    "PodDisruptionBudget": disruption_budget,
}


def built_in_kind(document: Document) -> str:
    """The kind of an object, or "" for a custom resource, whose kind can have the name of a built-in one."""
    kind = BY_KIND.get(document["kind"])
    return kind.kind if kind is not None and kind.api_version == document["apiVersion"] else ""


def description(document: Document, related: Related, now: Instant) -> str:
    """What `kubectl describe` prints of an object."""
    describe = DESCRIBED.get(built_in_kind(document), anything)
    charge(30 + 3 * sum(map(len, related.values())))
    lines, happened = describe(prepared(document), related, now), related.get("events")
    if happened:
        return f"{tabbed(lines)}\n{events(happened, now)}"
    return tabbed(lines if happened is None else [*lines, "Events:\t<none>"])
