"""Writes the status of the pods to the API.

A status is written when it changes, with one write at a time for each pod. Failed writes are repeated after
ten seconds. The final status is written before the final DELETE, which has the pod's uid as a precondition.
The status is sent as a strategic merge patch. It merges conditions by type, so that those of other writers
are kept. All other fields are sent each time, which stores the same object as upstream's patch of the
differences.

Source: pkg/kubelet/status/status_manager.go.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..api.document import Document
from ..api.pod_state import FINISHED_PHASES
from ..client.client import Reply
from ..cni.address_plan import node_address
from ..kernel.clock import seconds
from ..kernel.journal import merge
from .pod_actions import PodWorker
from .pod_status import status_of

if TYPE_CHECKING:
    from .kubelet import Kubelet


RETRY_PERIOD = seconds(10)
NO_REASON = {"reason": None, "message": None}


class StatusWriter:
    """The part of the kubelet that writes pod status."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet
        self.host_ip = node_address(kubelet.machine.name)
        self.pending: dict[str, bool] = {}  # pods whose status changed during a write, or whose write failed

    def write(self, worker: PodWorker, is_final: bool = False) -> None:
        """Write the pod's status if it changed."""
        if worker.is_gone:
            return
        uid = worker.uid
        if worker.is_static:
            static_pods = self.kubelet.static_pods
            static_pods.save_status(worker, status_of(worker, self.host_ip, self.kubelet.now, is_final))
            if (mirror := static_pods.mirror_of(worker)) is None:
                return
            uid = mirror["metadata"]["uid"]
        if worker.is_writing:
            self.pending[worker.uid] = True
            return
        status = status_of(worker, self.host_ip, self.kubelet.clock, is_final)
        if status == worker.status:
            return
        if worker.is_prepared and self.kubelet.world.now < self.kubelet.world.prepared_until:
            worker.status = status
            return
        before, worker.status, worker.is_writing = worker.status, status, True
        because, worker.status_causes = merge(worker.status_causes, worker.because), ()
        namespace, _, name = worker.key.partition("/")
        patch = {"metadata": {"uid": uid}, "status": mergeable(status, before)}
        self.kubelet.client.patch(
            "pods", name, namespace, patch, "status", "strategic", self.written, worker, because
        )

    def written(self, reply: Reply, worker: PodWorker) -> None:
        """Handle the reply to a status write."""
        worker.is_writing = False
        if not reply.ok and reply.reason != "NotFound":
            worker.status = None
            self.retry_later(worker)
            return
        if self.pending.pop(worker.uid, False):
            self.write(worker)
        if worker.is_ending:
            self.kubelet.pods.sync(worker)

    def retry_later(self, worker: PodWorker) -> None:
        """Repeat the write after ten seconds."""
        self.pending[worker.uid] = True
        if self.kubelet.due("pod status") is None:
            self.kubelet.arm(
                "pod status",
                RETRY_PERIOD,
                self.retry_all,
                then="Then it retries the status that it could not write.",
            )

    def retry_all(self, _: None) -> None:
        """Repeat all failed writes."""
        pending, self.pending = self.pending, {}
        for uid in pending:
            worker = self.kubelet.pods.workers.get(uid)
            if worker is not None:
                self.write(worker)
                self.kubelet.pods.sync(worker)

    def finish(self, worker: PodWorker) -> None:
        """Write the final status of a pod, then delete its API object if requested."""
        if worker.is_gone:
            self.kubelet.pods.forget(worker)
        elif not worker.is_ending:
            worker.is_done = True
            self.write(worker)
        elif not worker.is_writing and not worker.is_deleting and worker.uid not in self.pending:
            phase = (worker.status or worker.pod.get("status") or {}).get("phase")
            if phase not in FINISHED_PHASES:
                self.write(worker, is_final=True)
            else:
                self.delete(worker)

    def delete(self, worker: PodWorker) -> None:
        """Delete the API object immediately."""
        worker.is_deleting = True
        namespace, _, name = worker.key.partition("/")
        options = {"gracePeriodSeconds": 0, "preconditions": {"uid": worker.uid}}
        because = merge(worker.status_causes, worker.because)
        self.kubelet.client.delete(
            "pods", name, namespace, options, then=self.deleted, argument=worker, because=because
        )

    def deleted(self, reply: Reply, worker: PodWorker) -> None:
        """Remove the worker, or repeat the DELETE later."""
        worker.is_deleting = False
        if reply.ok or reply.reason in ("NotFound", "Conflict"):
            self.kubelet.pods.forget(worker)
        else:
            self.retry_later(worker)


def mergeable(status: Document, written: Document | None) -> Document:
    """Return the status as a strategic merge patch.

    It contains only the conditions that differ from those last `written`, with removed fields set to null. If
    there are new conditions, it also contains their order.
    """
    conditions = status["conditions"]
    known = (written or {}).get("conditions") or ()
    changed = [{**NO_REASON, **condition} for condition in conditions if condition not in known]
    types = [condition["type"] for condition in conditions]
    removed = [{"type": each["type"], "$patch": "delete"} for each in known if each["type"] not in types]
    patch = {**status, "conditions": changed + removed}
    if len(known) != len(conditions):
        patch["$setElementOrder/conditions"] = [{"type": condition["type"]} for condition in conditions]
    return patch
