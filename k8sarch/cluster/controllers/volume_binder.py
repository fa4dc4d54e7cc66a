"""Binds PersistentVolumeClaims to PersistentVolumes, and reclaims volumes whose claim is gone.

A volume and its claim refer to each other. The volume is written first: its reference decides who gets it. A
claim whose StorageClass waits for the first consumer is left to the scheduler, which selects a volume or a
node.

Source: pkg/controller/volume/persistentvolume/pv_controller.go, pkg/controller/volume/pvcprotection,
pkg/controller/volume/pvprotection.

Simplified: the reclaim policy Recycle frees a volume at once, without a pod that empties it. Claims do not
have the condition Unused.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from ..api.document import Document, get, key_of
from ..api.resources import PersistentVolume, PersistentVolumeClaim
from ..api.resources.storageclass import WAIT
from ..api.volumes import (
    BIND_COMPLETED,
    BOUND_BY_CONTROLLER,
    PROTECTION,
    PROVISIONED_BY,
    PROVISIONER,
    SELECTED_NODE,
    best_volume,
    default_class,
    is_reserved_for,
    mismatch,
    reference_to,
)
from ..client.informer import Event
from ..kernel.clock import seconds
from .controller import Cache, Controller, Watch, claims_of
from .plan import Delete, Patch, Requeue, Step, VerifyGone, Why, WriteEvent

CLAIMS, VOLUMES, CLASSES = "persistentvolumeclaims", "persistentvolumes", "storageclasses"
SYNC_PERIOD = seconds(15)  # --pvclaimbinder-sync-period
EXTERNAL = (
    "Waiting for a volume to be created either by the external provisioner '{}' or manually by the system "
    "administrator. If volume creation is delayed, please verify that the provisioner is running and "
    "correctly registered."
)
# provisioners that were once part of Kubernetes → the CSI drivers that replaced them
MIGRATED = {
    "kubernetes.io/aws-ebs": "ebs.csi.aws.com",
    "kubernetes.io/azure-disk": "disk.csi.azure.com",
    "kubernetes.io/azure-file": "file.csi.azure.com",
    "kubernetes.io/cinder": "cinder.csi.openstack.org",
    "kubernetes.io/gce-pd": "pd.csi.storage.gke.io",
    "kubernetes.io/portworx-volume": "pxd.portworx.com",
    "kubernetes.io/vsphere-volume": "csi.vsphere.vmware.com",
}


def volume_and_claims(event: Event, cache: Cache) -> Iterable[str]:
    """Return the volume, and its claim. For a volume that has become free: the first claim that it
    satisfies."""
    volume = event.document or {}
    reference = get(volume, "spec.claimRef")
    if reference:
        return event.key, f"{reference.get('namespace')}/{reference.get('name')}"
    if get(event.new or {}, "status.phase") != "Available":
        return (event.key,)
    for key, claim in cache.all(CLAIMS).items():
        named = claim["spec"].get("volumeName")
        if named == event.key or (not named and best_volume(claim, (volume,))):
            return event.key, key
    return (event.key,)


def claim_and_volume(event: Event, cache: Cache) -> Iterable[str]:
    """Return the claim and its volume."""
    name = get(event.document or {}, "spec.volumeName")
    return (event.key, name) if name else (event.key,)


def claims_of_class(event: Event, cache: Cache) -> Iterable[str]:
    """Return the claims without a volume that have this StorageClass or none."""
    return [
        key
        for key, claim in cache.all(CLAIMS).items()
        if not claim["spec"].get("volumeName") and claim["spec"].get("storageClassName") in (event.key, None)
    ]


def claims_of_pod(event: Event, cache: Cache) -> Iterable[str]:
    """Return the claims of a pod that was created, bound to a node, shut down or deleted."""
    pod, old = event.document or {}, event.old or {}
    if (
        event.new
        and event.old
        and old["spec"].get("nodeName") == pod["spec"].get("nodeName")
        and is_shut_down(old) == is_shut_down(pod)
    ):
        return ()
    return claims_of(pod)


class VolumeBinder(Controller):
    """The keys are claims (`shop/data`) and volumes (`pv-1`)."""

    name = "persistentvolume-binder"
    source = "persistentvolume-controller"
    workers = 1  # upstream has one worker for claims and one for volumes
    watches = (
        Watch(VOLUMES, volume_and_claims),
        Watch(CLAIMS, claim_and_volume),
        Watch(CLASSES, claims_of_class),
        Watch("pods", claims_of_pod),
    )

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        is_claim = "/" in key
        document = cache.find(CLAIMS if is_claim else VOLUMES, key)
        if document is not None:
            yield from (sync_claim if is_claim else sync_volume)(document, cache)
            if is_claim and get(document, "status.phase") != "Bound":
                yield Requeue(SYNC_PERIOD)


# Claims


def sync_claim(document: Document, cache: Cache) -> Iterator[Step]:
    """Bind a claim, or check that it still has its volume."""
    claim = PersistentVolumeClaim(document)
    if claim.is_being_deleted and not is_used(claim, cache):
        yield from remove_protection(document, CLAIMS, "no pod uses it")
        return
    volume = cache.find(VOLUMES, claim.volume) if claim.volume else None
    if BIND_COMPLETED in claim.annotations:
        if volume is None:
            yield from lost(
                document,
                "ClaimLost",
                "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
            )
        elif get(volume, "spec.claimRef") and not is_reserved_for(volume, document):
            why = "Two claims are bound to the same volume, this one is bound incorrectly"
            yield from lost(document, "ClaimMisbound", why)
        else:
            yield from bind(volume, document)
    elif not claim.volume:
        yield from find_volume(claim, cache)
    elif volume is not None:
        why = mismatch(volume, document)
        if get(volume, "spec.claimRef") and not is_reserved_for(volume, document):
            message = f'volume "{claim.volume}" already bound to a different claim.'
            yield WriteEvent(document, "Warning", "FailedBinding", message)
        elif why and not get(volume, "spec.claimRef"):
            message = f'Cannot bind to requested volume "{claim.volume}": {why}'
            yield WriteEvent(document, "Warning", "VolumeMismatch", message)
        else:
            yield from bind(volume, document)


def find_volume(claim: PersistentVolumeClaim, cache: Cache) -> Iterator[Step]:
    """Find a volume for a claim, or have one provisioned."""
    document, classes = claim.document, cache.all(CLASSES)
    storage = classes.get(claim.storage_class)
    waits = storage is not None and storage.get("volumeBindingMode") == WAIT
    volumes = [each for each in cache.all(VOLUMES).values() if not waits or get(each, "spec.claimRef")]
    volume = best_volume(document, volumes)
    if volume is not None:
        yield from bind(volume, document)
        return
    default = default_class(classes.values())
    if "storageClassName" not in document["spec"] and default is not None:
        name = default["metadata"]["name"]
        yield Why(f"Claim {claim.key} has no StorageClass: it gets the default one, {name}")
        yield Patch(CLAIMS, claim.key, {"spec": {"storageClassName": name}})
    elif waits and SELECTED_NODE not in claim.annotations:
        yield consumer_event(claim, cache)
    elif claim.storage_class:
        yield from ask_provisioner(claim, storage)
    else:
        message = "no persistent volumes available for this claim and no storage class is set"
        yield WriteEvent(document, "Normal", "FailedBinding", message)


def consumer_event(claim: PersistentVolumeClaim, cache: Cache) -> WriteEvent:
    """Return the event that says for which pod a claim waits."""
    names = [
        pod["metadata"]["name"]
        for pod in cache.group("pods", "claims", claim.key).values()
        if not pod["spec"].get("nodeName")
    ]
    if not names:
        message = "waiting for first consumer to be created before binding"
        return WriteEvent(claim.document, "Normal", "WaitForFirstConsumer", message)
    noun = "pod" if len(names) == 1 else "pods"
    message = f"waiting for {noun} {','.join(names)} to be scheduled"
    return WriteEvent(claim.document, "Normal", "WaitForPodScheduled", message)


def ask_provisioner(claim: PersistentVolumeClaim, storage: Document | None) -> Iterator[Step]:
    """Tell the provisioner of the claim's StorageClass that a volume is needed."""
    if storage is None:
        message = f'storageclass.storage.k8s.io "{claim.storage_class}" not found'
        yield WriteEvent(claim.document, "Warning", "ProvisioningFailed", message)
        return
    asked: str = storage["provisioner"]
    provisioner: str = MIGRATED.get(asked) or asked
    if provisioner.startswith("kubernetes.io/"):
        message = f"no volume plugin matched name: {provisioner}"
        yield WriteEvent(claim.document, "Warning", "ProvisioningFailed", message)
        return
    if claim.annotations.get(PROVISIONER) != provisioner:
        yield Why(f"Claim {claim.key} finds no volume: {provisioner} must provision one")
        note = {PROVISIONER: provisioner, f"volume.beta.{PROVISIONER.removeprefix('volume.')}": provisioner}
        yield Patch(CLAIMS, claim.key, {"metadata": {"annotations": note}})
    yield WriteEvent(claim.document, "Normal", "ExternalProvisioning", EXTERNAL.format(provisioner))


def bind(volume: Document, claim: Document) -> Iterator[Step]:
    """Make the volume and the claim refer to each other, unless they already do."""
    name, key = volume["metadata"]["name"], key_of(claim)
    steps = [*volume_steps(volume, claim), *claim_steps(volume, claim)]
    if steps:
        yield Why(f"Volume {name} satisfies claim {key}: they are bound to each other")
        yield from steps


def volume_steps(volume: Document, claim: Document) -> Iterator[Step]:
    """Return the steps that bind the volume."""
    metadata, name = claim["metadata"], volume["metadata"]["name"]
    reference = get(volume, "spec.claimRef") or {}
    if reference.get("uid") != metadata["uid"]:
        changes: dict[str, Any] = {"resourceVersion": volume["metadata"]["resourceVersion"]}
        if not reference:
            changes["annotations"] = {BOUND_BY_CONTROLLER: "yes"}
        yield Patch(VOLUMES, name, {"metadata": changes, "spec": {"claimRef": reference_to(claim)}})
    if get(volume, "status.phase") != "Bound":
        yield Patch(VOLUMES, name, {"status": {"phase": "Bound", "message": None}}, "status")


def claim_steps(volume: Document, claim: Document) -> Iterator[Step]:
    """Return the steps that bind the claim."""
    key, spec, annotations = key_of(claim), volume["spec"], claim["metadata"].get("annotations") or {}
    if BIND_COMPLETED not in annotations or not claim["spec"].get("volumeName"):
        notes = {BIND_COMPLETED: "yes"}
        if not claim["spec"].get("volumeName"):
            notes[BOUND_BY_CONTROLLER] = "yes"
        changes = {"metadata": {"annotations": notes}, "spec": {"volumeName": volume["metadata"]["name"]}}
        yield Patch(CLAIMS, key, changes)
    if get(claim, "status.phase") != "Bound":
        status = {"phase": "Bound", "accessModes": spec["accessModes"], "capacity": spec["capacity"]}
        yield Patch(CLAIMS, key, {"status": status}, "status")


def lost(claim: Document, reason: str, message: str) -> Iterator[Step]:
    """Mark a claim whose volume is gone."""
    if get(claim, "status.phase") != "Lost":
        yield Why(f"Claim {key_of(claim)} has lost its volume")
        yield Patch(
            CLAIMS,
            key_of(claim),
            {"status": {"phase": "Lost", "accessModes": None, "capacity": None}},
            "status",
        )
        yield WriteEvent(claim, "Warning", reason, message)


def is_used(claim: PersistentVolumeClaim, cache: Cache) -> bool:
    """Return whether a pod on a node uses the claim. A pod that is shut down does not use its ephemeral
    volumes any more. It may itself wait until their claims are gone."""
    owner = (claim.controller or {}).get("uid")
    return any(
        pod["spec"].get("nodeName") and not (is_shut_down(pod) and pod["metadata"]["uid"] == owner)
        for pod in cache.group("pods", "claims", claim.key).values()
    )


def is_shut_down(pod: Document) -> bool:
    """Return whether the kubelet has finished with the pod, or somebody forced its deletion."""
    metadata = pod["metadata"]
    return "deletionTimestamp" in metadata and metadata.get("deletionGracePeriodSeconds") == 0


# Volumes


def sync_volume(document: Document, cache: Cache) -> Iterator[Step]:
    """Set the phase of a volume, and reclaim it when its claim is gone."""
    volume = PersistentVolume(document)
    reference = volume.claim
    if volume.is_being_deleted and volume.phase != "Bound":
        yield from remove_protection(document, VOLUMES, "it is not bound")
        return
    if not reference.get("uid"):
        yield from with_phase(volume, "Available", "is free")
        return
    key = f"{reference.get('namespace')}/{reference.get('name')}"
    claim = cache.find(CLAIMS, key)
    if claim is None or claim["metadata"]["uid"] != reference["uid"]:
        yield VerifyGone(CLAIMS, key, reference["uid"])
        if volume.phase != "Failed":
            yield from with_phase(volume, "Released", f"is released: its claim {key} is gone")
        yield from reclaim(volume)
    elif claim["spec"].get("volumeName") == volume.name:
        yield from with_phase(volume, "Bound", f"is bound to {key}")
    elif claim["spec"].get("volumeName"):
        yield Why(f"Volume {volume.name} is free again: claim {key} is bound to another volume")
        yield Patch(VOLUMES, volume.name, {"spec": {"claimRef": None}})


def with_phase(volume: PersistentVolume, phase: str, why: str) -> Iterator[Step]:
    """Set the phase of a volume if it differs."""
    if volume.phase != phase:
        yield Why(f"Volume {volume.name} {why}")
        yield Patch(VOLUMES, volume.name, {"status": {"phase": phase, "message": None}}, "status")


def reclaim(volume: PersistentVolume) -> Iterator[Step]:
    """Apply the reclaim policy to a released volume. Provisioned volumes are deleted by their provisioner."""
    document, name = volume.document, volume.name
    if volume.reclaim_policy == "Recycle":
        yield Why(f"Volume {name} is emptied for the next claim")
        yield Patch(VOLUMES, name, {"spec": {"claimRef": None}})
    if volume.reclaim_policy != "Delete" or PROVISIONED_BY in volume.annotations or volume.phase == "Failed":
        return
    path = get(document, "spec.hostPath.path")
    if path is None:
        why = f'error getting deleter volume plugin for volume "{name}": no deletable volume plugin matched'
    elif not path.startswith("/tmp/"):
        why = f"host_path deleter only supports /tmp/.+ but received provided {path}"
    else:
        yield Why(f"Volume {name} is deleted with its claim")
        yield Delete(VOLUMES, document)
        return
    yield Patch(VOLUMES, name, {"status": {"phase": "Failed", "message": why}}, "status")
    yield WriteEvent(document, "Warning", "VolumeFailedDelete", why)


def remove_protection(document: Document, resource: str, why: str) -> Iterator[Step]:
    """Remove the finalizer that protects an object while it is in use."""
    finalizers = document["metadata"].get("finalizers") or []
    left = [each for each in finalizers if each != PROTECTION[resource]]
    if left != finalizers:
        yield Why(f"{key_of(document)} can be deleted: {why}")
        yield Patch(resource, key_of(document), {"metadata": {"finalizers": left}})
