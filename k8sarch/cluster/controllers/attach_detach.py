"""Attaches volumes to the nodes of the pods that use them, and detaches them afterwards.

A volume stays attached until the kubelet reports that it no longer uses it (status.volumesInUse of the node).
If the node is not ready, the volume is detached by force after six minutes, and at once if the node has the
taint out-of-service. Until then, no other node can use a volume with the access mode ReadWriteOnce.

Source: pkg/controller/volume/attachdetach (attach_detach_controller.go, reconciler/reconciler.go),
pkg/volume/csi/csi_attacher.go.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from hashlib import sha256
from typing import Any

from ..api.document import Document, get
from ..api.pod_state import is_finished
from ..api.resources import Node, VolumeAttachment
from ..api.times import instant_of
from ..api.volumes import can_attach_twice, is_attachable, unique_name
from ..client.informer import Event
from ..kernel.clock import Instant, minutes
from .controller import Cache, Controller, Watch, claims_of, own_key
from .network_disks import ATTACHMENTS, disk_of, volume_of_attachment
from .plan import Create, Delete, Patch, Requeue, StartTimer, Step, StopTimer, Why, WriteEvent
from .pod_garbage_collector import OUT_OF_SERVICE
from .volume_binder import CLAIMS, VOLUMES

UNMOUNT_MAX = minutes(6)  # maxWaitForUnmountDuration
ATTACH_MAX = minutes(2)  # how long a driver may take
PREFIX = "csi-"  # of the names of the attachments that this controller makes


def volumes_of_pod(event: Event, cache: Cache) -> Iterable[str]:
    """Return the volumes of a pod that came to a node, ended, or was removed."""
    pod, old = event.document or {}, event.old or {}
    if not cache.all(VOLUMES) or not pod["spec"].get("nodeName"):
        return ()
    if event.new and event.old and old["spec"].get("nodeName") and is_finished(pod) == is_finished(old):
        return ()
    names = (get(cache.find(CLAIMS, key) or {}, "spec.volumeName") for key in claims_of(pod))
    return [name for name in names if name]


def volumes_of_node(event: Event, cache: Cache) -> Iterable[str]:
    """Return the volumes that are attached to a node, if the node changed in a way that matters to them."""
    attachments = cache.all(ATTACHMENTS)
    if not attachments or (event.new and event.old and detach_state(event.new) == detach_state(event.old)):
        return ()
    return [
        VolumeAttachment.volume.of(attachment)
        for attachment in attachments.values()
        if VolumeAttachment.node.of(attachment) == event.key and VolumeAttachment.volume.of(attachment)
    ]


def detach_state(node: Document) -> tuple[Any, bool, bool]:
    """Return the state that decides whether volumes can be detached from a node: which volumes it uses, and
    whether it is ready and out of service."""
    view = Node(node)
    return get(node, "status.volumesInUse"), view.is_ready, is_out_of_service(view)


def is_out_of_service(node: Node) -> bool:
    return any(taint["key"] == OUT_OF_SERVICE for taint in node.taints)


def volume_of_claim(event: Event, cache: Cache) -> Iterable[str]:
    """Return the volume of a claim."""
    name = get(event.document or {}, "spec.volumeName")
    return (name,) if name else ()


@dataclass(slots=True)
class Memory:
    """What the controller remembers of a volume.

    `unneeded`: node → since when no pod there needs the volume. `told`: node → the uids of the pods that were
    told that another node has it.
    """

    unneeded: dict[str, Instant] = field(default_factory=dict)
    told: dict[str, list[str]] = field(default_factory=dict)


class AttachDetachController(Controller):
    """The keys are PersistentVolumes."""

    name = "persistentvolume-attach-detach"
    source = "attachdetach-controller"
    watches = (
        Watch(VOLUMES, own_key),
        Watch(CLAIMS, volume_of_claim),
        Watch(ATTACHMENTS, volume_of_attachment),
        Watch("pods", volumes_of_pod),
        Watch("nodes", volumes_of_node),
    )

    def __init__(self) -> None:
        self.memories: dict[str, Memory] = {}  # by volume

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        volume = cache.find(VOLUMES, key)
        attached = {
            VolumeAttachment.node.of(attachment): attachment
            for attachment in cache.all(ATTACHMENTS).values()
            if VolumeAttachment.volume.of(attachment) == key
            and attachment["metadata"]["name"].startswith(PREFIX)
        }
        if volume is None or not needs_attachment(volume, cache):
            self.memories.pop(key, None)
            for attachment in attached.values():
                yield from detach(attachment, "", Memory(), cache)
            return
        wanted, name = users_by_node(volume, cache), unique_name(volume)
        memory = self.memories.setdefault(key, Memory())
        memory.told = {node: told for node, told in memory.told.items() if node in wanted}
        for node, attachment in attached.items():
            if node not in wanted:
                yield from detach(attachment, name, memory, cache)
                continue
            if memory.unneeded.pop(node, None) is not None:
                yield StopTimer(timer_of(attachment))
            yield from report(volume, attachment, wanted[node], cache)
        for node, pods in wanted.items():
            if node in attached:
                memory.told.pop(node, None)
            elif not attached or can_attach_twice(volume):
                yield Why(
                    f"{names_of(pods)} on {node} needs {disk_of(key, cache)}: it must be attached there"
                )
                attached[node] = attachment_for(volume, node)
                yield Create(ATTACHMENTS, attached[node])
            else:
                users = [pod for other in attached for pod in wanted.get(other, ())]
                yield from refuse(key, pods, users, memory.told.setdefault(node, []))


def needs_attachment(volume: Document, cache: Cache) -> bool:
    """Return whether a volume has a CSI driver, and its CSIDriver does not decline attachments."""
    driver = cache.find("csidrivers", get(volume, "spec.csi.driver", "")) or {}
    return is_attachable(volume) and get(driver, "spec.attachRequired", True)


def detach(attachment: Document, volume: str, memory: Memory, cache: Cache) -> Iterator[Step]:
    """Detach a volume that no pod on its node needs, if that is safe. `volume`: its unique name."""
    node, disk = VolumeAttachment.node.of(attachment), disk_of(VolumeAttachment.volume.of(attachment), cache)
    if "deletionTimestamp" in attachment["metadata"]:
        return
    document = cache.find("nodes", node) or {"metadata": {}}
    view, left = (
        Node(document),
        memory.unneeded.setdefault(node, cache.monotonic) + UNMOUNT_MAX - cache.monotonic,
    )
    why = f"No pod on {node} uses {disk} any more: it is detached"
    if volume in (get(document, "status.volumesInUse") or ()):
        if is_out_of_service(view):
            why = f"{node} is out of service: {disk} is detached from it without waiting"
        elif left <= 0 and not view.is_ready:
            why = f"{node} has not released {disk} for 6 min: it is detached by force"
        else:
            if left > 0:
                then = f"Then {disk} is detached from {node} by force, if the node is not ready."
                yield StartTimer(timer_of(attachment), left, then)
            return
    del memory.unneeded[node]
    yield StopTimer(timer_of(attachment))
    yield Why(why)
    entries = get(document, "status.volumesAttached") or []
    others = [entry for entry in entries if entry["name"] != volume]
    if others != entries:
        yield with_attached(document, others)
    yield Delete(ATTACHMENTS, attachment)


def refuse(volume: str, pods: list[Document], users: list[Document], told: list[str]) -> Iterator[Step]:
    """Tell pods, once, that their volume is attached to another node, where `users` use it."""
    why = (
        "Volume is already exclusively attached to one node, waiting on detach before it can be attached to "
        "another node"
    )
    if users:
        names = ", ".join(user["metadata"]["name"] for user in users)
        why = f"Volume is already used by pod(s) {names}"
    for pod in pods:
        if pod["metadata"]["uid"] not in told:
            told.append(pod["metadata"]["uid"])
            message = f'Waiting for detach for volume "{volume}" {why}'
            yield WriteEvent(pod, "Warning", "FailedAttachVolume", message)


def users_by_node(volume: Document, cache: Cache) -> dict[str, list[Document]]:
    """Return the pods that use a volume, by their nodes. Pods that have ended do not count; those that are
    being deleted do."""
    reference = get(volume, "spec.claimRef") or {}
    claim = cache.find(CLAIMS, f"{reference.get('namespace')}/{reference.get('name')}")
    found: dict[str, list[Document]] = {}
    if claim is None or claim["spec"].get("volumeName") != volume["metadata"]["name"]:
        return found
    for pod in cache.group("pods", "claims", f"{reference['namespace']}/{reference['name']}").values():
        node = pod["spec"].get("nodeName")
        if node and not is_finished(pod) and cache.find("nodes", node) is not None:
            found.setdefault(node, []).append(pod)
    return found


def report(volume: Document, attachment: Document, pods: list[Document], cache: Cache) -> Iterator[Step]:
    """Tell the kubelet that a volume is attached, or the pods that the driver takes too long."""
    key, node = volume["metadata"]["name"], cache.find("nodes", VolumeAttachment.node.of(attachment))
    entries = get(node or {}, "status.volumesAttached") or []
    name = unique_name(volume)
    if "deletionTimestamp" in attachment["metadata"] or node is None:
        return
    if not VolumeAttachment.is_attached.of(attachment):
        asked = instant_of(attachment["metadata"]["creationTimestamp"]) or 0
        left = asked + ATTACH_MAX - cache.now
        if left <= 0:
            source = volume["spec"]["csi"]
            message = (
                f'AttachVolume.Attach failed for volume "{key}" : timed out waiting for external-attacher of '
                f"{source.get('driver')} CSI driver to attach volume {source.get('volumeHandle')}"
            )
            for pod in pods:
                yield WriteEvent(pod, "Warning", "FailedAttachVolume", message)
        yield Requeue(left if left > 0 else ATTACH_MAX)
    elif all(entry["name"] != name for entry in entries):
        name_of_node = node["metadata"]["name"]
        yield Why(f"The kubelet of {name_of_node} can now use {disk_of(key, cache)}: it is attached")
        yield with_attached(node, [*entries, {"name": name, "devicePath": ""}])
        for pod in pods:
            message = f'AttachVolume.Attach succeeded for volume "{key}" '
            yield WriteEvent(pod, "Normal", "SuccessfulAttachVolume", message)


def with_attached(node: Document, entries: list[Document]) -> Patch:
    """Return the step that writes the attached volumes of a node, if nobody else has changed it meanwhile."""
    metadata = node["metadata"]
    changes = {
        "metadata": {"resourceVersion": metadata["resourceVersion"]},
        "status": {"volumesAttached": entries or None},
    }
    return Patch("nodes", metadata["name"], changes, "status")


def attachment_for(volume: Document, node: str) -> Document:
    """Return the VolumeAttachment that asks the volume's driver to attach it."""
    name, driver = volume["metadata"]["name"], get(volume, "spec.csi.driver", "")
    handle = get(volume, "spec.csi.volumeHandle", "")
    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "VolumeAttachment",
        "metadata": {"name": f"{PREFIX}{sha256(f'{handle}{driver}{node}'.encode()).hexdigest()}"},
        "spec": {"attacher": driver, "nodeName": node, "source": {"persistentVolumeName": name}},
    }


def names_of(pods: list[Document]) -> str:
    """Return the keys of up to three pods, for a sentence."""
    return ", ".join(f"{pod['metadata']['namespace']}/{pod['metadata']['name']}" for pod in pods[:3])


def timer_of(attachment: Document) -> str:
    """Return the name of the timer after which a volume is detached by force."""
    return f"forced detachment: {attachment['metadata']['name']}"
