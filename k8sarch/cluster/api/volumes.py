"""Access modes and storage classes, and the choice of a volume for a claim.

Source: component-helpers `storage/volume/helpers.go`, `pkg/controller/volume/persistentvolume/index.go`.
"""

from collections.abc import Iterable, Mapping

from ..kernel.cost import charge
from .document import Document, get, key_of
from .node_selector import matches
from .quantity import thousandths
from .selectors import from_label_selector, selects

MODES = {
    "ReadWriteOnce": "RWO",
    "ReadOnlyMany": "ROX",
    "ReadWriteMany": "RWX",
    "ReadWriteOncePod": "RWOP",
}
BIND_COMPLETED = "pv.kubernetes.io/bind-completed"
BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller"
PROVISIONED_BY = "pv.kubernetes.io/provisioned-by"
SELECTED_NODE = "volume.kubernetes.io/selected-node"
PROVISIONER = "volume.kubernetes.io/storage-provisioner"
LOCAL_PATH = "rancher.io/local-path"
NETWORK_DISK = "disk.csi.cloud.example"  # the CSI driver of the class network-disk
NO_PROVISIONER = "kubernetes.io/no-provisioner"
VOLUME_COST = 4  # of comparing one volume with one claim
IS_DEFAULT = "storageclass.kubernetes.io/is-default-class"
PROTECTION = {
    "persistentvolumes": "kubernetes.io/pv-protection",
    "persistentvolumeclaims": "kubernetes.io/pvc-protection",
}


def modes_text(modes: Iterable[str]) -> str:
    """The short names of access modes: "RWO,ROX"."""
    return ",".join(short for mode, short in MODES.items() if mode in tuple(modes))


def default_class(classes: Iterable[Document]) -> Document | None:
    """The default StorageClass; the newest if there are several."""
    defaults = [each for each in classes if get(each, ("metadata", "annotations", IS_DEFAULT)) == "true"]
    defaults.sort(key=lambda each: each["metadata"]["name"])
    return max(defaults, key=lambda each: each["metadata"]["creationTimestamp"], default=None)


def storage_of(document: Document, path: str) -> int:
    """An amount of storage, in thousandths of a byte; 0 if it is malformed, which the validation reports."""
    try:
        return thousandths(get(document, path, 0))
    except ValueError:
        return 0


def is_reserved_for(volume: Document, claim: Document) -> bool:
    """Whether the volume refers to this claim, by name and, if given, by uid."""
    reference, metadata = get(volume, "spec.claimRef") or {}, claim["metadata"]
    return (
        reference.get("name") == metadata["name"]
        and reference.get("namespace") == metadata["namespace"]
        and reference.get("uid") in (None, "", metadata["uid"])
    )


def reference_to(claim: Document) -> Document:
    """The claimRef of a volume that is bound to this claim."""
    metadata = claim["metadata"]
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "namespace": metadata["namespace"],
        "name": metadata["name"],
        "uid": metadata["uid"],
        "resourceVersion": metadata["resourceVersion"],
    }


def mismatch(volume: Document, claim: Document) -> str:
    """Why the volume does not satisfy the claim; empty if it does."""
    if (get(volume, "spec.storageClassName") or "") != (get(claim, "spec.storageClassName") or ""):
        return "storageClassName does not match"
    if storage_of(volume, "spec.capacity.storage") < storage_of(claim, "spec.resources.requests.storage"):
        return "requested PV is too small"
    if get(volume, "spec.volumeMode", "Filesystem") != get(claim, "spec.volumeMode", "Filesystem"):
        return "incompatible volumeMode"
    offered, wanted = get(volume, "spec.accessModes", ()), get(claim, "spec.accessModes", ())
    charge((len(offered) + len(wanted)) // 40)
    if not frozenset(offered).issuperset(wanted):
        return "incompatible accessMode"
    return ""


def best_volume(
    claim: Document, volumes: Iterable[Document], node: tuple[str, Mapping[str, str]] | None = None
) -> Document | None:
    """The volume that is reserved for the claim, or else the smallest available one that satisfies it. With
    `node` (name and labels), only volumes that this node can access. Without, those with the fewest access
    modes come first, so that the more versatile ones stay free."""
    selector = from_label_selector(get(claim, "spec.selector") or {})
    found: list[Document] = []
    for volume in volumes:
        charge(VOLUME_COST)
        if "deletionTimestamp" in volume["metadata"] or mismatch(volume, claim):
            continue
        if node is not None and not reaches(volume, *node):
            continue
        if get(volume, "spec.claimRef"):
            if is_reserved_for(volume, claim):
                return volume
        elif get(volume, "status.phase") == "Available" and selects(
            selector, volume["metadata"].get("labels")
        ):
            found.append(volume)
    return min(
        found,
        key=lambda volume: (
            0 if node else len(volume["spec"]["accessModes"]),
            storage_of(volume, "spec.capacity.storage"),
            volume["metadata"]["name"],
        ),
        default=None,
    )


def reaches(volume: Document, node: str, labels: Mapping[str, str]) -> bool:
    """Whether the node can access the volume, according to the volume's node affinity."""
    return matches({}, get(volume, "spec.nodeAffinity.required"), node, labels)


def claims_by_volume(pod: Document) -> dict[str, str]:
    """The names of a pod's volumes and of the claims behind them, including those of ephemeral volumes."""
    found = {}
    for volume in pod["spec"].get("volumes") or ():
        if volume.get("persistentVolumeClaim"):
            found[volume["name"]] = volume["persistentVolumeClaim"]["claimName"]
        elif volume.get("ephemeral"):
            found[volume["name"]] = f"{pod['metadata']['name']}-{volume['name']}"
    return found


def claim_names(pod: Document) -> list[str]:
    """The names of the claims that a pod uses."""
    return list(claims_by_volume(pod).values())


def ephemeral_claims(pod: Document) -> dict[str, Document]:
    """The names of the claims that are created for a pod, each with its volume."""
    volumes = pod["spec"].get("volumes") or ()
    return {f"{pod['metadata']['name']}-{each['name']}": each for each in volumes if each.get("ephemeral")}


def foreign_owner(claim: Document, pod: Document) -> str:
    """The error if a claim has the name of a pod's ephemeral volume by accident; otherwise empty."""
    owners = claim["metadata"].get("ownerReferences") or ()
    if any(owner.get("controller") and owner["uid"] == pod["metadata"]["uid"] for owner in owners):
        return ""
    return f"PVC {key_of(claim)} was not created for pod {key_of(pod)} (pod is not owner)"


def is_allowed_topology(storage: Document, labels: Mapping[str, str]) -> bool:
    """Whether a StorageClass may provision volumes for a node with these labels."""
    terms = [term.get("matchLabelExpressions") or () for term in storage.get("allowedTopologies") or ()]
    charge(sum(map(len, terms)))
    return not terms or any(
        term and all(labels.get(each["key"]) in each.get("values", ()) for each in term) for term in terms
    )


def is_attachable(volume: Document) -> bool:
    """Whether the volume must be attached to a node before pods can use it, like a cloud disk."""
    return "csi" in volume["spec"]


def unique_name(volume: Document) -> str:
    """The name of an attachable volume in the status of a node.

    Source: `pkg/volume/util/util.go`, GetUniqueVolumeName; `pkg/volume/csi/csi_plugin.go`, GetVolumeName.
    """
    source = volume["spec"]["csi"]
    return f"kubernetes.io/csi/{source.get('driver', '')}^{source.get('volumeHandle', '')}"


def can_attach_twice(volume: Document) -> bool:
    """Whether several nodes can use the volume at the same time."""
    modes = get(volume, "spec.accessModes") or ()
    return not modes or "ReadWriteMany" in modes or "ReadOnlyMany" in modes
