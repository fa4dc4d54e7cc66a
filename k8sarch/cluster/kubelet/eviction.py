"""Evicts pods while the node has too little free memory or disk space, one at a time.

By default, the thresholds are 100 MiB of memory and 15 % of the disk. First go pods that use more than they
requested; among them those of lower priority, then those that exceed their request the most. An evicted pod
is stopped at once, and has failed; its controller replaces it on another node. The node's condition stays for
five minutes. MemoryPressure keeps out new pods without requests, and DiskPressure all. Before it evicts a pod
for disk space, the kubelet removes the images that no container uses.

A pod that exceeds a limit of its own for ephemeral storage is evicted also if the node has space.

The kernel does not wait for this. If the memory is used up between two checks, it kills a container
(see `Containers.allocate`).

Source: pkg/kubelet/eviction/eviction_manager.go, helpers.go (rankMemoryPressure, rankDiskPressureFunc,
evictionMessage), pkg/kubelet/images/image_gc_manager.go.

Simplified: images and containers are on the same disk. Inodes and process numbers never run out. After an
eviction, the next check follows in ten seconds, even if the pod is gone earlier. The condition is written at
once. Upstream it is written up to ten seconds later, and until then the controller of an evicted pod creates
one pod after the other for the node to refuse. An emptyDir in memory counts as disk space. Unused images are
removed only under disk pressure, not also every five minutes.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from ..api.amounts import ZERO, Amount, amounts_of, pod_amounts
from ..api.document import Document, get
from ..api.pod_spec import is_critical, quality_of_service
from ..api.taints import toleration_seconds
from ..kernel.clock import Instant, seconds
from ..kernel.impairments import DISK_FULL, MEMORY_PRESSURE
from ..kernel.journal import Causes, merge
from ..runtime.containers import containers_of
from ..runtime.image import MEBIBYTE
from ..runtime.runtime import Runtime
from .facts import DiskRanShort, MemoryRanShort
from .pod_actions import EVICTED, GRACE_MIN, PodWorker

if TYPE_CHECKING:
    from .kubelet import Kubelet


PERIOD = seconds(10)
MEMORY, STORAGE = "memory", "ephemeral-storage"
CONDITIONS = {MEMORY: "MemoryPressure", STORAGE: "DiskPressure"}
FACTS = {MEMORY: MemoryRanShort, STORAGE: DiskRanShort}
IMPAIRMENTS = {MEMORY: MEMORY_PRESSURE, STORAGE: DISK_FULL}
TAINT = {"key": "node.kubernetes.io/memory-pressure", "effect": "NoSchedule"}


@dataclass(slots=True)
class Shortage:
    """When a resource was last short, and the change that says so."""

    at: Instant
    because: Causes


class Eviction:
    """The part of the kubelet that protects the node's memory and disk."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet
        self.thresholds = {
            MEMORY: kubelet.settings.memory_threshold,
            STORAGE: kubelet.settings.disk_threshold,
        }
        self.checked_at = -PERIOD
        self.shortages: dict[str, Shortage] = {}  # by resource

    @property
    def conditions(self) -> list[str]:
        """The conditions of the node: what is short, or was within the transition period."""
        now, period = self.kubelet.now, self.kubelet.settings.pressure_transition_period
        return [
            condition
            for resource, condition in CONDITIONS.items()
            if resource in self.shortages and now - self.shortages[resource].at < period
        ]

    @property
    def because(self) -> tuple[int, ...]:
        """The last shortages."""
        return merge(*(shortage.because for shortage in self.shortages.values()))

    def refusal(self, pod: Document) -> tuple[str, str] | None:
        """Return reason and message if a new pod is refused because the node runs short of something."""
        conditions = self.conditions
        if not conditions or is_critical(pod):
            return None
        has_only_memory_pressure = conditions == [CONDITIONS[MEMORY]]
        if has_only_memory_pressure and (
            quality_of_service(pod["spec"]) != "BestEffort"
            or toleration_seconds(pod["spec"].get("tolerations") or (), (TAINT,)) != 0
        ):
            return None
        return EVICTED, f"The node had condition: [{' '.join(conditions)}]. "

    def check(self) -> None:
        """Every ten seconds, evict the pods that exceed a limit, or else one if the node runs short."""
        kubelet = self.kubelet
        if kubelet.now - self.checked_at < PERIOD:
            return
        self.checked_at = kubelet.now
        containers = containers_of(kubelet)
        available = {MEMORY: containers.available_memory(), STORAGE: containers.free_disk()}
        starved = [resource for resource, free in available.items() if free < self.thresholds[resource]]
        for resource in starved:
            self.note_shortage(resource, available[resource])
        if self.evict_above_limits() or not starved:
            return
        resource = starved[0]
        because = self.shortages[resource].because
        kubelet.heartbeat.record_event(
            "Warning", "EvictionThresholdMet", f"Attempting to reclaim {resource}", because
        )
        if resource == STORAGE and self.remove_images():
            return
        ranked = self.rank_pods(resource)
        if ranked:
            self.evict_for(resource, ranked[0], available[resource])

    def note_shortage(self, resource: str, available: int) -> None:
        """Record that a resource is short, and report the condition if it is new."""
        kubelet = self.kubelet
        if CONDITIONS[resource] in self.conditions:
            self.shortages[resource].at = kubelet.now
            return
        ranked = self.rank_pods(resource)
        causes = merge(*(container.because for container in ranked[0].containers.values())) if ranked else ()
        causes = kubelet.machine.impaired_by(IMPAIRMENTS[resource]) or causes
        fact = FACTS[resource](kubelet.machine.name, available // MEBIBYTE)
        self.shortages[resource] = Shortage(kubelet.now, (kubelet.record(fact, causes),))
        kubelet.heartbeat.update_status(None)

    def remove_images(self) -> bool:
        """Remove the images that no container uses. Returns whether that frees enough disk space."""
        runtime = self.kubelet.world.process_as(self.kubelet.runtime, Runtime)
        if runtime is not None:
            runtime.images.remove_unused(self.shortages[STORAGE].because)
        return containers_of(self.kubelet).free_disk() >= self.thresholds[STORAGE]

    # Choosing a pod

    def running(self) -> list[PodWorker]:
        """Return the pods that can be evicted."""
        return [
            worker
            for worker in self.kubelet.pods.workers.values()
            if not worker.is_ending
            and not worker.is_finished
            and not is_critical(worker.pod)
            and any(container.has_process for container in worker.containers.values())
        ]

    def rank_pods(self, resource: str) -> list[PodWorker]:
        """Return the pods that can be evicted, the first one first."""

        def rank(worker: PodWorker) -> tuple[bool, int, int]:
            usage = sum(self.usage(worker, resource).values())
            if resource == STORAGE:
                usage += sum(containers_of(self.kubelet).storage(worker.uid)[1].values())
            excess = usage - pod_amounts(worker.pod["spec"], "requests").get(resource, ZERO).size // 1_000
            return excess <= 0, worker.pod["spec"].get("priority") or 0, -excess

        return sorted(self.running(), key=rank)

    def usage(self, worker: PodWorker, resource: str) -> dict[str, int]:
        """Return the used bytes of each container of a pod."""
        containers = containers_of(self.kubelet)
        if resource == STORAGE:
            return containers.storage(worker.uid)[0]
        return {name: containers.usage(worker.uid, name)[1] for name in worker.containers}

    def evict_for(self, resource: str, worker: PodWorker, available: int) -> None:
        """Stop a pod because the node runs short of a resource."""
        message = (
            f"The node was low on resource: {resource}. "
            f"Threshold quantity: {bytes_text(self.thresholds[resource])}, "
            f"available: {bytes_text(available // 1024 * 1024)}. "
        )
        for name, used in self.usage(worker, resource).items():
            requests = amounts_of((worker.containers[name].spec.get("resources") or {}).get("requests"))
            request = requests.get(resource, ZERO)
            if used * 1_000 > request.size:
                message += (
                    f"Container {name} was using {bytes_text(used // 1024 * 1024)}, request is {request}, "
                    f"has larger consumption of {resource}. "
                )
        worker.is_disrupted = True
        resource_name = "disk space" if resource == STORAGE else resource
        self.evict(
            worker, message, f"its node has too little free {resource_name}", self.shortages[resource].because
        )

    def evict(self, worker: PodWorker, message: str, why: str, because: Causes) -> None:
        """Stop a pod, and report why."""
        self.kubelet.events.record(worker.pod, "Warning", EVICTED, message, because)
        worker.grace = GRACE_MIN
        self.kubelet.pods.kill(worker, (EVICTED, message), why, because)

    # Limits of the pods

    def evict_above_limits(self) -> bool:
        """Evict all pods that use more disk space than they may. Returns whether there were any."""
        if not any(worker.has_storage_limit for worker in self.kubelet.pods.workers.values()):
            return False
        over_limit = [
            (worker, message)
            for worker in self.running()
            if worker.has_storage_limit and (message := self.find_exceeded_limit(worker))
        ]
        for worker, message in over_limit:
            causes = merge(*(container.because for container in worker.containers.values()))
            self.evict(worker, message, "it uses more disk space than its limit", causes)
        return bool(over_limit)

    def find_exceeded_limit(self, worker: PodWorker) -> str:
        """Return the message about the limit that a pod exceeds, or an empty text."""
        spec = worker.pod["spec"]
        containers, volumes = containers_of(self.kubelet).storage(worker.uid)
        for volume in spec.get("volumes") or ():
            limit = amounts_of({STORAGE: get(volume, "emptyDir.sizeLimit") or 0})[STORAGE]
            if limit.size and volumes.get(volume["name"], 0) * 1_000 > limit.size:
                return f'Usage of EmptyDir volume "{volume["name"]}" exceeds the limit "{limit}". '
        limit = pod_amounts(spec, "limits").get(STORAGE, ZERO)
        if limit.size and (sum(containers.values()) + sum(volumes.values())) * 1_000 > limit.size:
            return f"Pod ephemeral local storage usage exceeds the total limit of containers {limit}. "
        for container in spec["containers"]:
            limit = amounts_of(get(container, "resources.limits")).get(STORAGE, ZERO)
            if limit.size and containers.get(container["name"], 0) * 1_000 > limit.size:
                return f'Container {container["name"]} exceeded its local ephemeral storage limit "{limit}". '
        return ""


def has_storage_limit(spec: Document) -> bool:
    """Return whether a pod limits its own disk space."""
    return any(get(volume, "emptyDir.sizeLimit") for volume in spec.get("volumes") or ()) or any(
        STORAGE in (get(container, "resources.limits") or ()) for container in spec["containers"]
    )


def bytes_text(size: int) -> str:
    """Format a number of bytes as a quantity: "100Mi"."""
    return str(Amount(size * 1_000, True))
