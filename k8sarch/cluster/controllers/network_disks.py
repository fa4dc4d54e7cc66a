"""The driver of network disks: provisions volumes for claims of the StorageClass `network-disk`, attaches
them to nodes, and enlarges them.

A disk can be reached from all nodes, unless its StorageClass has the parameter `zonal: "true"`. Then only the
nodes of its zone can reach it. This is the zone of the node that the scheduler selected, or a random one.

Source: the behaviour of drivers such as pd.csi.storage.gke.io and ebs.csi.aws.com; kubernetes-csi
external-provisioner, pkg/controller/topology.go; external-attacher, pkg/controller/csi_handler.go;
external-resizer, pkg/controller/controller.go.

Simplified: attaching and detaching a disk takes 2 s each, and always succeeds. A node can have any number of
disks. The driver has no CSIDriver and CSINode objects. It also enlarges the file system, which is the
kubelet's work upstream.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from ..api.document import Document, get
from ..api.resources import PersistentVolumeClaim, Pod, VolumeAttachment
from ..api.times import timestamp
from ..api.volumes import NETWORK_DISK, storage_of
from ..client.informer import Event
from ..kernel.clock import Instant, seconds
from ..kernel.rng import Rng
from .controller import Cache, Controller, Watch, claims_of, own_key
from .plan import Patch, StartTimer, Step, Why, WriteEvent
from .provisioner import Provisioner, reached_from
from .volume_binder import CLAIMS, VOLUMES

ATTACHMENTS = "volumeattachments"
ZONE = "topology.kubernetes.io/zone"
FINALIZER = f"external-attacher/{NETWORK_DISK.replace('.', '-')}"
ATTACH_TIME = seconds(2)
RESIZE_PENDING = {
    "type": "FileSystemResizePending",
    "status": "True",
    "message": "Waiting for user to (re-)start a pod to finish file system resize of volume on node.",
}


def disk_of(name: str, cache: Cache) -> str:
    """Return a readable name for a volume, such as "the disk of shop/data"."""
    reference = get(cache.find(VOLUMES, name) or {}, "spec.claimRef") or {}
    namespace, claim = reference.get("namespace"), reference.get("name")
    return f"the disk of {namespace}/{claim}" if namespace and claim else name


def volume_of_attachment(event: Event, cache: Cache) -> Iterable[str]:
    """Return the volume that was attached or detached."""
    name = VolumeAttachment.volume.of(event.document or {})
    return (name,) if name else ()


class NetworkDiskProvisioner(Provisioner):
    """Makes network disks. A disk is deleted only after it was detached."""

    name = "network-disk-provisioner"
    source = f"{NETWORK_DISK}_provisioner"
    driver = NETWORK_DISK
    watches = (*Provisioner.watches, Watch(ATTACHMENTS, volume_of_attachment))

    def place(
        self, claim: PersistentVolumeClaim, node: str, storage: Document, cache: Cache
    ) -> tuple[str, dict[str, Any]]:
        fields: dict[str, Any] = {"csi": {"driver": NETWORK_DISK, "volumeHandle": f"disk-{claim.uid}"}}
        if get(storage, "parameters.zonal") != "true":
            return "a network disk", fields
        nodes = [cache.find("nodes", node)] if node else cache.all("nodes").values()
        zones = sorted({get(each or {}, ("metadata", "labels", ZONE), ""): None for each in nodes} or [""])
        zone = Rng(0, claim.uid).pick(zones)
        return f"a network disk in zone {zone}", {**fields, "nodeAffinity": reached_from(ZONE, zone)}

    def delete(self, volume: Document, cache: Cache) -> Iterator[Step]:
        name = volume["metadata"]["name"]
        for attachment in cache.all(ATTACHMENTS).values():
            if VolumeAttachment.volume.of(attachment) == name:
                node = VolumeAttachment.node.of(attachment)
                message = f"persistentvolume {name} is still attached to node {node}"
                yield WriteEvent(volume, "Warning", "VolumeFailedDelete", message)
                return
        yield from super().delete(volume, cache)


class NetworkDiskAttacher(Controller):
    """Attaches and detaches disks as VolumeAttachments request. The keys are VolumeAttachments."""

    name = "network-disk-attacher"
    watches = (Watch(ATTACHMENTS, own_key),)

    def __init__(self) -> None:
        # key → whether the disk is being attached (or else detached), and since when
        self.begun: dict[str, tuple[bool, Instant]] = {}

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        attachment = cache.find(ATTACHMENTS, key)
        if attachment is None or attachment["spec"]["attacher"] != NETWORK_DISK:
            self.begun.pop(key, None)
            return
        metadata, node = attachment["metadata"], VolumeAttachment.node.of(attachment)
        finalizers = metadata.get("finalizers") or []
        attaches = "deletionTimestamp" not in metadata
        disk = disk_of(VolumeAttachment.volume.of(attachment), cache)
        if VolumeAttachment.is_attached.of(attachment) if attaches else FINALIZER not in finalizers:
            return
        if attaches and FINALIZER not in finalizers:
            yield Patch(ATTACHMENTS, key, {"metadata": {"finalizers": [*finalizers, FINALIZER]}})
        if self.begun.get(key, (None,))[0] != attaches:
            self.begun[key] = attaches, cache.monotonic
        due = self.begun[key][1] + ATTACH_TIME
        if cache.monotonic < due:
            then = f"Then {disk} is {'attached to' if attaches else 'detached from'} {node}."
            yield StartTimer(f"attachment: {key}", due - cache.monotonic, then)
        elif attaches:
            yield Why(f"The cloud has attached {disk} to {node}")
            yield Patch(ATTACHMENTS, key, {"status": {"attached": True}}, "status")
        else:
            yield Why(f"The cloud has detached {disk} from {node}")
            others = [each for each in finalizers if each != FINALIZER]
            yield Patch(ATTACHMENTS, key, {"metadata": {"finalizers": others}})


def claims_of_started_pod(event: Event, cache: Cache) -> Iterable[str]:
    """Return the claims of a pod that has started to run."""
    if not cache.all(CLAIMS) or event.new is None or Pod.phase.of(event.new) != "Running":
        return ()
    return () if event.old and Pod.phase.of(event.old) == "Running" else claims_of(event.new)


class NetworkDiskResizer(Controller):
    """Enlarges a disk when its claim requests more, and its file system as soon as a pod uses it. The keys
    are claims."""

    name = "network-disk-resizer"
    source = f"external-resizer {NETWORK_DISK}"
    watches = (Watch(CLAIMS, own_key), Watch("pods", claims_of_started_pod))

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find(CLAIMS, key) or {}
        claim = PersistentVolumeClaim(document)
        volume = cache.find(VOLUMES, claim.volume) or {"spec": {}}
        size = storage_of(document, "spec.resources.requests.storage")
        if (
            claim.phase != "Bound"
            or get(volume, "spec.csi.driver") != NETWORK_DISK
            or storage_of(document, "status.capacity.storage") >= size
        ):
            return
        capacity = {"storage": claim.requested}
        if storage_of(volume, "spec.capacity.storage") < size:
            message = f"External resizer is resizing volume {claim.volume}"
            yield WriteEvent(document, "Normal", "Resizing", message)
            yield Why(f"Claim {key} asks for {claim.requested}: its disk grows")
            yield Patch(VOLUMES, claim.volume, {"spec": {"capacity": capacity}})
        pods = cache.group("pods", "claims", key).values()
        if any(Pod.phase.of(pod) == "Running" for pod in pods):
            yield Why(f"The file system of claim {key} grows to {claim.requested}")
            yield Patch(CLAIMS, key, {"status": {"capacity": capacity, "conditions": None}}, "status")
            message = f'MountVolume.NodeExpandVolume succeeded for volume "{claim.volume}"'
            yield WriteEvent(document, "Normal", "FileSystemResizeSuccessful", message)
        elif not claim.is_true(RESIZE_PENDING["type"]):
            condition = {**RESIZE_PENDING, "lastTransitionTime": timestamp(cache.now)}
            yield Patch(CLAIMS, key, {"status": {"conditions": [condition]}}, "status")
            message = "Require file system resize of volume on node"
            yield WriteEvent(document, "Normal", "FileSystemResizeRequired", message)
