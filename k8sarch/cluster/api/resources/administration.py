"""Kinds for the administration of a cluster: admission, certificates, drivers, devices. Like
those in stored.py, they are only stored.

Source of the columns: k8s `pkg/printers/internalversion/printers.go`, kube-aggregator
`pkg/registry/apiservice/strategy.go`.
"""

from typing import Any

from ...kernel.clock import Instant
from ..document import get
from ..resource import NAME, Column, Resource, name_cell
from .stored import WITH_STATUS, Cell, count, kind, text

NETWORKING, STORAGE, DEVICES = "networking.k8s.io/v1", "storage.k8s.io/v1", "resource.k8s.io/v1"


def truth(name: str, path: str, missing: bool = False) -> Column:
    """A column that shows a boolean field as true or false."""
    return Column(name, lambda view, now: str(get(view.document, path, missing)).lower(), type="boolean")


def joined(path: str, field: str, missing: str) -> Cell:
    """A cell with the values of `field` in all items of a list, joined by commas."""
    return lambda view, now: ",".join(str(each[field]) for each in get(view.document, path, ())) or missing


def parent_cell(address: Resource, now: Instant) -> str:
    """The object that owns an IP address: services/default/kubernetes."""
    parent = get(address.document, "spec.parentRef") or {}
    parts = ("group", "resource", "namespace", "name")
    return "/".join(parent[part] for part in parts if parent.get(part)) or "<none>"


def decision_cell(request: Resource, now: Instant) -> str:
    """The state of a pod's certificate request: "Issued", "Denied", "Failed" or "Pending"."""
    types = [condition.get("type") for condition in request.conditions]
    return next((word for word in ("Issued", "Denied", "Failed") if word in types), "Pending")


CLUSTER: dict[str, Any] = {"namespaced": False}

ADMINISTRATION = (
    kind(
        "certificates.k8s.io/v1",
        "ClusterTrustBundle",
        "clustertrustbundles",
        (),
        (NAME, text("SignerName", "spec.signerName")),
        selectable=("spec.signerName",),
        **CLUSTER,
    ),
    kind(
        "certificates.k8s.io/v1",
        "PodCertificateRequest",
        "podcertificaterequests",
        (),
        (
            NAME,
            text("PodName", "spec.podName"),
            text("ServiceAccountName", "spec.serviceAccountName"),
            text("NodeName", "spec.nodeName"),
            text("SignerName", "spec.signerName"),
            Column("State", decision_cell),
        ),
        subresources=WITH_STATUS,
    ),
    kind(
        NETWORKING,
        "IPAddress",
        "ipaddresses",
        ("ip",),
        (Column("ParentRef", parent_cell),),
        stored_as="networking/ipaddresses",  # the Services' claims are in the folder with the plural
        **CLUSTER,
    ),
    kind(
        NETWORKING,
        "ServiceCIDR",
        "servicecidrs",
        (),
        (text("CIDRs", "spec.cidrs"),),
        subresources=WITH_STATUS,
        **CLUSTER,
    ),
    kind(
        STORAGE,
        "CSIDriver",
        "csidrivers",
        (),
        (
            truth("AttachRequired", "spec.attachRequired", missing=True),
            truth("PodInfoOnMount", "spec.podInfoOnMount"),
            truth("StorageCapacity", "spec.storageCapacity"),
            Column("TokenRequests", joined("spec.tokenRequests", "audience", "<unset>")),
            truth("RequiresRepublish", "spec.requiresRepublish"),
            text("Modes", "spec.volumeLifecycleModes", "Persistent"),
        ),
        has_effect=True,
        returns_deleted=True,
        **CLUSTER,
    ),
    kind(
        STORAGE,
        "CSINode",
        "csinodes",
        (),
        (Column("Drivers", count("spec.drivers"), type="integer"),),
        has_effect=True,
        returns_deleted=True,
        **CLUSTER,
    ),
    kind(
        STORAGE,
        "CSIStorageCapacity",
        "csistoragecapacities",
        columns=(
            Column("Name", name_cell),
            text("StorageClassName", "storageClassName"),
            text("Capacity", "capacity", "<unset>"),
        ),
        has_effect=True,
    ),
    kind(
        STORAGE,
        "VolumeAttributesClass",
        "volumeattributesclasses",
        ("vac",),
        (text("DriverName", "driverName"),),
        returns_deleted=True,
        **CLUSTER,
    ),
    kind(DEVICES, "DeviceClass", "deviceclasses", returns_deleted=True, has_effect=True, **CLUSTER),
    kind(
        DEVICES,
        "ResourceSlice",
        "resourceslices",
        (),
        (text("Node", "spec.nodeName"), text("Driver", "spec.driver"), text("Pool", "spec.pool.name")),
        returns_deleted=True,
        **CLUSTER,
    ),
    kind(
        DEVICES,
        "DeviceTaintRule",
        "devicetaintrules",
        (),
        tuple(text(name, f"spec.taint.{name.lower()}") for name in ("Key", "Value", "Effect")),
        subresources=WITH_STATUS,
        **CLUSTER,
    ),
    kind(
        "storagemigration.k8s.io/v1",
        "StorageVersionMigration",
        "storageversionmigrations",
        subresources=WITH_STATUS,
        **CLUSTER,
    ),
)
