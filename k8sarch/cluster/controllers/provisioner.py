"""What the provisioners of volumes have in common: they create the volume of a claim that waits for them, and
delete it when the claim is gone.

Source: sig-storage-lib-external-provisioner, controller/controller.go.

Simplified: provisioners run inside the controller manager, not in pods, and creating a volume takes no time.
"""

from collections.abc import Iterator
from typing import Any

from ..api.document import Document
from ..api.resources import PersistentVolume, PersistentVolumeClaim
from ..api.volumes import PROVISIONED_BY, PROVISIONER, SELECTED_NODE, reference_to
from .controller import Cache, Controller, Watch, own_key
from .plan import Create, Delete, Step, Why, WriteEvent
from .volume_binder import CLAIMS, CLASSES, VOLUMES


class Provisioner(Controller):
    """The keys are claims (`shop/data`) and volumes (`pvc-…`). `driver`: the name in StorageClasses."""

    driver: str
    watches: tuple[Watch, ...] = (Watch(CLAIMS, own_key), Watch(VOLUMES, own_key))

    def problem(self, claim: PersistentVolumeClaim, node: str) -> str:
        """Return why the claim cannot get a volume, or an empty text. `node`: the node that the scheduler
        selected, if any."""
        return ""

    def place(
        self, claim: PersistentVolumeClaim, node: str, storage: Document, cache: Cache
    ) -> tuple[str, dict[str, Any]]:
        """Return a short description of the new volume, and the fields of its spec that are specific to this
        provisioner."""
        raise NotImplementedError

    def delete(self, volume: Document, cache: Cache) -> Iterator[Step]:
        """Yield the steps that delete a volume whose claim is gone."""
        yield Why(f"Volume {volume['metadata']['name']} is deleted with its claim")
        yield Delete(VOLUMES, volume)

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        if "/" in key:
            claim = cache.find(CLAIMS, key)
            if claim is not None:
                yield from self.provision(PersistentVolumeClaim(claim), cache)
            return
        volume = cache.find(VOLUMES, key)
        if volume is not None:
            view = PersistentVolume(volume)
            if (
                view.annotations.get(PROVISIONED_BY) == self.driver
                and view.phase == "Released"
                and view.reclaim_policy == "Delete"
                and not view.is_being_deleted
            ):
                yield from self.delete(volume, cache)

    def provision(self, claim: PersistentVolumeClaim, cache: Cache) -> Iterator[Step]:
        """Create the volume of a claim that waits for this provisioner."""
        name = f"pvc-{claim.uid}"
        storage = cache.find(CLASSES, claim.storage_class)
        if (
            claim.annotations.get(PROVISIONER) != self.driver
            or claim.volume
            or claim.is_being_deleted
            or storage is None
            or cache.find(VOLUMES, name) is not None
        ):
            return
        message = f'External provisioner is provisioning volume for claim "{claim.key}"'
        yield WriteEvent(claim.document, "Normal", "Provisioning", message)
        node = claim.annotations.get(SELECTED_NODE, "")
        wrong = self.problem(claim, node)
        if wrong:
            message = f'failed to provision volume with StorageClass "{claim.storage_class}": {wrong}'
            yield WriteEvent(claim.document, "Warning", "ProvisioningFailed", message)
            return
        what, fields = self.place(claim, node, storage, cache)
        yield Why(f"Claim {claim.key} gets {what}")
        yield Create(VOLUMES, volume_for(claim, name, self.driver, storage, fields))
        message = f"Successfully provisioned volume {name}"
        yield WriteEvent(claim.document, "Normal", "ProvisioningSucceeded", message)


def volume_for(
    claim: PersistentVolumeClaim, name: str, driver: str, storage: Document, fields: dict[str, Any]
) -> Document:
    """Return the volume for a claim."""
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolume",
        "metadata": {"name": name, "annotations": {PROVISIONED_BY: driver}},
        "spec": {
            "capacity": {"storage": claim.requested},
            "accessModes": claim.access_modes,
            "claimRef": reference_to(claim.document),
            **fields,
            "persistentVolumeReclaimPolicy": storage.get("reclaimPolicy", "Delete"),
            "storageClassName": claim.storage_class,
            "volumeMode": claim.volume_mode,
        },
    }


def reached_from(label: str, value: str) -> Document:
    """Return the node affinity of a volume that only nodes with this label can reach."""
    expression = {"key": label, "operator": "In", "values": [value]}
    return {"required": {"nodeSelectorTerms": [{"matchExpressions": [expression]}]}}
