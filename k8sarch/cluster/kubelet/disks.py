"""Finds the PersistentVolumes of the pods of a node, and waits until they are attached.

The kubelet lists the attachable volumes of its pods in status.volumesInUse of its node, from before their
first use until all containers of their pods have stopped. It writes the list with the periodic check of the
node status. A pod can start when its volumes are in that list, and in status.volumesAttached.

Source: pkg/kubelet/volumemanager (volume_manager.go, populator/desired_state_of_world_populator.go,
reconciler), pkg/volume/util/operationexecutor/operation_generator.go (VerifyControllerAttachedVolume).

Simplified: a pod on a node that is cut off keeps its disk after this was detached by force. The devices in
`volumeDevices` do not appear in the container.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..api.document import Document, get
from ..api.pod_spec import containers_in
from ..api.volumes import claim_names, claims_by_volume, is_attachable, unique_name
from ..client.client import Reply
from ..client.informer import Event
from ..kernel.journal import Causes, merge
from .pod_actions import NO_SANDBOX, PodWorker

if TYPE_CHECKING:
    from .kubelet import Kubelet


class Disks:
    """The part of the kubelet that knows the volumes of claims."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet
        self.volumes: dict[str, dict[str, Document]] = {}  # pod uid → claim → its PersistentVolume
        self.errors: dict[str, dict[str, str]] = {}  # pod uid → claim → why it has no volume
        self.asked: dict[str, int] = {}  # pod uid → how many of its claims are being read
        self.because: Causes = ()  # why the volumes in use changed last
        self.attached_because: Causes = ()  # why the attached volumes changed last

    # Finding the volumes

    def find(self, worker: PodWorker) -> None:
        """Read the claims of a pod whose volumes are not known."""
        uid, namespace = worker.uid, worker.pod["metadata"]["namespace"]
        for claim in claim_names(worker.pod):
            if claim not in self.volumes.setdefault(uid, {}):
                self.asked[uid] = self.asked.get(uid, 0) + 1
                self.kubelet.client.get(
                    "persistentvolumeclaims", claim, namespace, self.claim_read, (worker, claim), ()
                )

    def claim_read(self, reply: Reply, argument: tuple[PodWorker, str]) -> None:
        """Read the volume to which a claim is bound."""
        name = get(reply.body, "spec.volumeName")
        if not reply.ok:
            self.answered(argument, None, f"failed to fetch PVC from API server: {reply.message}")
        elif get(reply.body, "status.phase") != "Bound" or not name:
            self.answered(argument, None, "PVC is not bound")
        else:
            self.kubelet.client.get("persistentvolumes", name, None, self.volume_read, argument, ())

    def volume_read(self, reply: Reply, argument: tuple[PodWorker, str]) -> None:
        """Remember the volume of a claim."""
        error = "" if reply.ok else f"failed to fetch PV from API server: {reply.message}"
        self.answered(argument, reply.body if reply.ok else None, error)

    def answered(self, argument: tuple[PodWorker, str], volume: Document | None, error: str) -> None:
        """Continue with the pod when all its claims are read."""
        worker, claim = argument
        if self.kubelet.pods.workers.get(worker.uid) is not worker:
            return  # the pod has gone
        error = error or mode_error(worker.pod, claim, volume)
        if volume is None or error:
            self.errors.setdefault(worker.uid, {})[claim] = error
        else:
            self.volumes[worker.uid][claim] = volume
            self.because = worker.because
        self.asked[worker.uid] -= 1
        if not self.asked[worker.uid]:
            del self.asked[worker.uid]
            self.kubelet.pods.sync(worker)

    def forget(self, worker: PodWorker) -> None:
        """Forget the volumes of a pod that no longer concerns this node."""
        for known in (self.volumes, self.errors, self.asked):
            known.pop(worker.uid, None)

    def are_found(self, worker: PodWorker) -> bool:
        """Return whether the volumes of a pod are known."""
        found = self.volumes.get(worker.uid, {})
        return all(claim in found for claim in claim_names(worker.pod))

    # Waiting for their attachment

    def are_known(self, worker: PodWorker) -> bool:
        """Return whether the claims of a pod are read, and its attachable volumes reported as in use."""
        return worker.uid not in self.asked and all(
            unique_name(volume) in self.reported for volume in self.attachable(worker)
        )

    def attachable(self, worker: PodWorker) -> list[Document]:
        """Return the known volumes of a pod that must be attached."""
        return [volume for volume in self.volumes.get(worker.uid, {}).values() if is_attachable(volume)]

    def are_usable(self, worker: PodWorker) -> bool:
        """Return whether a pod can use all its volumes. If a claim has none, write an event."""
        errors, known = self.errors.pop(worker.uid, {}), self.volumes.get(worker.uid, {})
        attached = attached_to(self.kubelet.heartbeat.node)
        missing = [
            claim
            for claim, volume in known.items()
            if is_attachable(volume) and unique_name(volume) not in attached
        ]
        if errors:
            self.find(worker)
            text = wait_message(worker.pod, missing, errors)
            self.kubelet.events.record(worker.pod, "Warning", "FailedMount", text, worker.because)
        if errors or missing:
            return False
        if self.attachable(worker):
            worker.because = merge(worker.because, self.attached_because)
        return True

    def node_changed(self, event: Event) -> None:
        """Handle a new version of the node."""
        if attached_to(event.new) != attached_to(event.old):
            self.attached_because = event.because

    # Reporting them

    @property
    def reported(self) -> list[str]:
        """The volumes in use that the API server knows."""
        return get(self.kubelet.heartbeat.node or {}, "status.volumesInUse") or []

    def in_use(self) -> list[str]:
        """Return the unique names of the attachable volumes that this node uses. While the volumes of a pod
        are not known, nothing changes."""
        if self.asked or not self.kubelet.pods.is_open:
            return self.reported
        found = {}
        for worker in self.kubelet.pods.workers.values():
            if worker.uid in self.volumes and uses_volumes(worker):
                if worker.sandbox != NO_SANDBOX and not self.are_found(worker):
                    self.find(worker)
                    return self.reported
                found.update({unique_name(volume): True for volume in self.attachable(worker)})
        return sorted(found)

    def written(self) -> None:
        """The API server has the volumes in use. Continue with the pods that waited for that."""
        for uid in list(self.volumes):
            worker = self.kubelet.pods.workers[uid]
            if not worker.are_volumes_ready:
                self.kubelet.pods.sync(worker)


def attached_to(node: Document | None) -> list[str]:
    """Return the unique names of the volumes that are attached to a node."""
    return [entry["name"] for entry in get(node or {}, "status.volumesAttached") or ()]


def uses_volumes(worker: PodWorker) -> bool:
    """Return whether a pod needs its volumes: until its sandbox is removed at its end."""
    return worker.sandbox != NO_SANDBOX or not (worker.is_ending or worker.is_finished)


def mode_error(pod: Document, claim: str, volume: Document | None) -> str:
    """Return the error if a container mounts a raw block device, or uses a file system as a device."""
    mode = get(volume or {}, "spec.volumeMode") or "Filesystem"
    field = "volumeMounts" if mode == "Block" else "volumeDevices"
    claims = claims_by_volume(pod)
    for container, _ in containers_in(pod["spec"], "spec"):
        for each in container.get(field) or ():
            if claims.get(each["name"]) == claim:
                return f"volume {each['name']} has volumeMode {mode}, but is specified in {field}"
    return ""


def wait_message(pod: Document, missing: list[str], errors: dict[str, str]) -> str:
    """Return the text of the event for a pod that waits for its volumes. `missing`: the claims whose volume
    is not attached. `errors`: claim → why it has no volume."""
    claims, namespace = claims_by_volume(pod), pod["metadata"]["namespace"]
    unattached = [volume for volume, claim in claims.items() if claim in missing]
    failed = [volume for volume, claim in claims.items() if claim in errors]
    why = "; ".join(f"error processing PVC {namespace}/{claim}: {error}" for claim, error in errors.items())
    return (
        f"Unable to attach or mount volumes: unmounted volumes=[{' '.join([*unattached, *failed])}], "
        f"unattached volumes=[{' '.join(unattached)}], failed to process volumes=[{' '.join(failed)}]: "
        f"{why}"
    )
