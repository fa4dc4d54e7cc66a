"""Runs the pods of a node: combines the desired state from the API with the actual state from the runtime.

Only static pods start before the kubelet has both the list of its pods from the API and the list of sandboxes
from the runtime. Pods that only the runtime has are stopped; pods that both have are adopted. While the
runtime does not respond, nothing is planned. While the API server is unreachable, the known pods continue to
run and are restarted if necessary.

Source: pkg/kubelet/kubelet.go (syncLoop, HandlePodAdditions, HandlePodCleanups), pod_workers.go.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..api.document import Document, get, key_of
from ..api.pod_spec import port_mappings
from ..api.pod_state import is_finished
from ..api.times import instant_of
from ..apiserver.shared_objects import is_original
from ..client.client import Reply
from ..client.informer import ADDED, Event, Informer
from ..cni.configuration import NOT_READY
from ..kernel.clock import ms, seconds
from ..kernel.cost import meter
from ..kernel.journal import Causes, merge
from ..runtime.components import component_in
from ..runtime.containers import containers_of as containers_of_machine
from ..runtime.images import image_named
from ..runtime.images.unknown import assumption
from ..runtime.messages import (
    PullImage,
    RemovePodSandbox,
    RunPodSandbox,
    SandboxSeen,
    StartContainer,
    StopContainer,
)
from .admission import (
    capacities_of,
    check_admission,
    check_feasibility,
    check_free_capacity,
    is_selected,
    pod_requests,
    tolerates_node,
)
from .back_off import BackOff
from .container_configs import allocate_config, limits_of
from .eviction import has_storage_limit
from .facts import PodAccepted, PodKilled, PodRejected
from .image_names import name_error
from .pod_actions import (
    CREATING,
    EPHEMERAL,
    EXITED,
    GRACE_MIN,
    INIT,
    MAIN,
    NO_SANDBOX,
    REMOVING,
    RUNNING,
    SIDECAR,
    STOPPING,
    ContainerWorker,
    EndedInstance,
    Finish,
    MountVolumes,
    PodWorker,
    Pull,
    RemoveSandbox,
    Restart,
    RunSandbox,
    Start,
    Step,
    Stop,
    Wait,
    WaitForVolumes,
    plan,
)
from .pod_status import (
    UNKNOWN_CODE,
    UNKNOWN_REASON,
    image_present_message,
    instance,
    statuses_in,
    was_status_overwritten,
)
from .sandbox_errors import SANDBOX_RETRY_PERIOD, find_sandbox_error
from .sources import Unavailable
from .static_pods import mirrored_uid
from .volumes import has_token

if TYPE_CHECKING:
    from .kubelet import Kubelet


OWN_STATUS_FIELDS = (
    "observedGeneration",
    "phase",
    "conditions",
    "hostIP",
    "hostIPs",
    "startTime",
    "containerStatuses",
    "initContainerStatuses",
    "ephemeralContainerStatuses",
    "podIP",
    "podIPs",
    "reason",
    "message",
)
DEADLINE_FAILURE = "DeadlineExceeded", "Pod was active on the node longer than the specified deadline"
LOST_WITH_POWER = 255, "Unknown"  # how containerd reports a container whose process has vanished
OVERDUE = "it was active longer than its activeDeadlineSeconds"
SYNC_COST_MAX = 50_000  # after this much work at one instant, further pods have to wait
RETRY_PERIOD = seconds(10)  # backOffPeriod in pkg/kubelet/pod_workers.go


class PodWorkers:
    """The part of the kubelet that runs pods."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet
        self.runtime = kubelet.runtime
        self.workers: dict[str, PodWorker] = {}  # by uid
        self.found: dict[str, SandboxSeen] = {}  # sandboxes of the runtime that are not adopted yet
        self.is_listed = False  # whether the runtime has sent its list
        self.used: dict[str, int] = {}
        self.rechecked: dict[str, bool] = {}  # uid of a new pod → whether the Node was read again for it
        self.is_open = False
        self.is_manual = False  # a learner makes the calls to the runtime; see roles/
        self.work = 0, 0  # when the last pod was synced, and what all syncs of that instant cost

    def find(self, uid: str, container: str) -> tuple[PodWorker | None, ContainerWorker | None]:
        """Return the worker of a pod, and its container of this name."""
        worker = self.workers.get(uid)
        return worker, None if worker is None else worker.containers.get(container)

    # Desired state from the API

    def start(self, _: Informer | None) -> None:
        """Start to run pods, if both lists have arrived."""
        kubelet = self.kubelet
        knows_pods = kubelet.pod_informer.synced or kubelet.settings.is_standalone
        if self.is_open or not self.is_listed or not knows_pods:
            return
        self.is_open = True
        for key, document in kubelet.pod_informer.cache.items():
            if mirrored_uid(document) is not None:
                kubelet.static_pods.mirror_changed(Event(ADDED, key, None, document, ()))
                continue
            self.update_pod(
                document, merge(kubelet.pod_informer.because.get(key, ()), kubelet.heartbeat.because)
            )
        kubelet.adoption.stop_orphans()
        kubelet.static_pods.sync_mirrors()

    def pod_changed(self, event: Event) -> None:
        """Handle a pod event from the informer."""
        if not self.is_open:
            return
        if mirrored_uid(event.document) is not None:
            self.kubelet.static_pods.mirror_changed(event)
            return
        # A restarted API server can lose the causes of old changes. In that case, use the reconnect's cause.
        because = event.because or self.kubelet.client.path_change(0)
        if event.new is not None:
            self.update_pod(event.new, because)
            return
        worker = self.workers.get(event.document["metadata"]["uid"])
        if worker is not None:
            worker.is_gone = True
            # A watch reports a last version, whose grace period is 0. A new list only lacks the pod.
            cached, last = worker.pod["metadata"], event.document["metadata"]
            is_forced = last["resourceVersion"] != cached.get("resourceVersion")
            grace = 0 if is_forced else cached.get("deletionGracePeriodSeconds")
            self.end(worker, "the API no longer has it", because, grace)
            self.sync(worker)

    def update_pod(self, document: Document, because: Causes) -> None:
        """Handle a new version of a pod."""
        metadata = document["metadata"]
        worker = self.workers.get(metadata["uid"])
        if worker is None:
            if self.waits_for_node(document, because):
                return
            worker = self.accept(document, because)
            if worker is None:
                return
        before, worker.pod = worker.pod, document
        if document["spec"] is not before["spec"]:
            self.kubelet.sources.follow(worker)
            self.update_containers(worker, because)
            self.limit_time(worker)
            if resources_of(document) != resources_of(before):
                self.resize(worker, because)
        if (
            worker.generation != before["metadata"].get("generation", 0)
            and "deletionTimestamp" not in metadata
        ):
            worker.status_causes = merge(because, worker.status_causes)
            self.kubelet.status.write(worker)  # during a deletion, the next status reports the generation
        if document["spec"].get("readinessGates"):
            self.kubelet.status.write(worker)  # others may have written the conditions of the gates
        if "deletionTimestamp" in metadata and not worker.is_gone:
            self.end(
                worker, "its deletion was asked for", because, metadata.get("deletionGracePeriodSeconds")
            )
        self.correct_status(worker, because)
        self.sync(worker)

    def correct_status(self, worker: PodWorker, because: Causes) -> None:
        """Write the status again if someone else has changed it."""
        if not worker.is_writing and was_status_overwritten(worker):
            worker.status = None
            worker.status_causes = merge(because, worker.status_causes)
            self.kubelet.status.write(worker)

    def update_containers(self, worker: PodWorker, because: Causes) -> None:
        """Add new ephemeral containers, and restart a container whose image was changed."""
        for name, new in containers_of(worker.pod["spec"]).items():
            container = worker.containers.setdefault(name, new)
            if container.spec.get("image") != new.spec.get("image"):
                container.spec, container.has_image = new.spec, False
                if container.stage == RUNNING and not worker.is_ending:
                    container.must_restart = container.role == MAIN
                    self.stop(worker, container, "its image was changed", because)
                    text = f"Container {name} definition changed, will be restarted"
                    self.kubelet.events.record(worker.pod, "Normal", "Killing", text, because)

    def waits_for_node(self, document: Document, because: Causes) -> bool:
        """If the cached Node would refuse a new pod, read the Node first: the scheduler may have seen a newer
        one. Returns whether the pod has to wait for the answer."""
        uid, node = document["metadata"]["uid"], self.kubelet.heartbeat.node or {}
        if uid in self.rechecked:
            return not self.rechecked[uid]
        if uid in self.found or is_finished(document) or "deletionTimestamp" in document["metadata"]:
            return False
        if is_selected(document, node) and tolerates_node(document, node):
            return False
        self.rechecked[uid] = False
        self.read_node((key_of(document), uid, because))
        return True

    def read_node(self, entry: tuple[str, str, Causes]) -> None:
        """Read the Node for a pod, which is given by its key, its uid and its causes."""
        self.kubelet.client.get("nodes", self.kubelet.machine.name, None, self.on_node_reply, entry, entry[2])

    def on_node_reply(self, reply: Reply, entry: tuple[str, str, Causes]) -> None:
        """Admit or refuse the pod that waited for the Node."""
        key, uid, because = entry
        kubelet, document = self.kubelet, self.kubelet.pod_informer.cache.get(key)
        if document is not None and document["metadata"]["uid"] == uid:
            if not reply.ok:
                kubelet.after(RETRY_PERIOD, self.read_node, entry)
                return
            kubelet.heartbeat.node, self.rechecked[uid] = reply.body, True
            self.update_pod(document, because)
        del self.rechecked[uid]

    def accept(self, document: Document, because: Causes, is_static: bool = False) -> PodWorker | None:
        """Create a worker for a pod. Returns None if the pod has already finished."""
        kubelet, uid, key = self.kubelet, document["metadata"]["uid"], key_of(document)
        sandbox = self.found.pop(uid, None)
        status = document.get("status") or {}
        is_ended = is_finished(document)
        if is_ended and sandbox is None and "deletionTimestamp" not in document["metadata"]:
            return None
        worker = self.workers[uid] = PodWorker(
            key,
            uid,
            document,
            because,
            kubelet.world.now,
            containers_of(document["spec"]),
            is_static=is_static,
        )
        worker.are_volumes_ready = all(map(has_token, document["spec"].get("volumes") or ()))
        kubelet.sources.follow(worker)
        kubelet.disks.find(worker)
        worker.grace = seconds(document["spec"].get("terminationGracePeriodSeconds", 30))
        worker.has_storage_limit = has_storage_limit(document["spec"])
        requests = pod_requests(document)
        if sandbox is None and not is_ended and "deletionTimestamp" not in document["metadata"]:
            change = kubelet.record(PodAccepted(kubelet.machine.name, key, uid), because)
            others = (other.pod for other in self.workers.values() if other.requests and not is_static)
            node = kubelet.heartbeat.node or {}
            rejection = kubelet.eviction.refusal(document) or check_admission(
                document, node, self.used, others, kubelet.settings, kubelet.machine.capacity
            )
            if rejection:
                worker.rejected = rejection[0], f"Pod was rejected: {rejection[1]}"
                change = kubelet.record(
                    PodRejected(kubelet.machine.name, key, uid, *worker.rejected), because
                )
                kubelet.events.record(document, "Warning", *rejection, (change,))
            worker.status_causes = (change,)
        if not worker.rejected:
            self.reserve(worker, requests)
        is_first = kubelet.machine.runs[kubelet.name] == 1
        if is_first and is_original(document) and status.get("phase") == "Running":
            worker.is_prepared, status = True, {"conditions": status["conditions"]}
        worker.is_prepared |= is_first and is_static and not kubelet.world.now
        self.restore_status(worker, status)
        if status.get("phase") == "Failed" and status.get("reason"):
            worker.killed = status["reason"], status.get("message", "")  # stop what still runs
        if sandbox is not None:
            if kubelet.was_restarted:
                # as upstream, to spread the probes of adopted pods
                worker.accepted_at -= kubelet.rng.below(seconds(10))
            kubelet.adoption.adopt(worker, sandbox)
        if not is_ended and "deletionTimestamp" not in document["metadata"]:
            self.limit_time(worker)
            kubelet.status.write(worker)
        return worker

    def limit_time(self, worker: PodWorker) -> None:
        """Start the timer for the activeDeadlineSeconds of a pod."""
        limit = worker.pod["spec"].get("activeDeadlineSeconds")
        if limit is not None:
            started = instant_of((worker.pod.get("status") or {}).get("startTime"))
            due = (worker.accepted_at if started is None else started) + seconds(limit)
            then = f"Then {worker.key} has been active for too long."
            timer = f"{worker.uid}: deadline"
            self.kubelet.arm(timer, max(due - self.kubelet.now, 0), self.expire, worker, then=then)

    def expire(self, worker: PodWorker) -> None:
        """Stop a pod that has exceeded its activeDeadlineSeconds."""
        if worker.is_ending or worker.is_finished:
            return
        self.kubelet.events.record(worker.pod, "Normal", *DEADLINE_FAILURE, worker.because)
        self.kill(worker, DEADLINE_FAILURE, OVERDUE, worker.because)

    def kill(self, worker: PodWorker, failure: tuple[str, str], why: str, because: Causes) -> None:
        """Stop all containers of a pod that is not deleted. It then has failed. `failure`: the reason and the
        message of its status."""
        worker.killed = failure
        fact = PodKilled(self.kubelet.machine.name, worker.key, worker.uid, why, worker.grace)
        worker.because = merge((self.kubelet.record(fact, because),), worker.because)
        self.kubelet.status.write(worker)
        self.sync(worker)

    def restore_status(self, worker: PodWorker, status: Document) -> None:
        """Restore state that only the API has: conditions, restart counts, and containers that ended with
        the power or an earlier kubelet."""
        worker.status = {name: status[name] for name in OWN_STATUS_FIELDS if name in status}
        for entry in status.get("conditions") or ():
            worker.conditions[entry["type"]] = entry
        for entry in statuses_in(status):
            container = worker.containers.get(entry["name"])
            state = entry.get("state") or {}
            if container is not None and (
                "running" in state or "terminated" in state or entry.get("restartCount")
            ):
                container.attempt = entry.get("restartCount", 0)
                old = (entry.get("containerID") or "").removeprefix("containerd://")
                container.previous = EndedInstance(old, UNKNOWN_CODE, UNKNOWN_REASON, 0, 0, "")
                if (started := instant_of(get(state, "running.startedAt"))) is not None:
                    container.previous = EndedInstance(old, *LOST_WITH_POWER, started, self.kubelet.now, "")

    def end(self, worker: PodWorker, why: str, because: Causes, grace_seconds: int | None) -> None:
        """Stop the pod. A later call can only shorten the grace period."""
        grace = max(worker.grace if grace_seconds is None else seconds(grace_seconds), GRACE_MIN)
        if worker.is_ending:
            if grace < worker.grace:
                worker.grace = grace
                for container in worker.containers.values():
                    if container.stage == STOPPING:
                        self.send_request(StopContainer(worker.uid, container.name, grace, why), because)
            return
        worker.is_ending, worker.grace, worker.because = True, grace, because
        if worker.sandbox != NO_SANDBOX:
            change = self.kubelet.record(
                PodKilled(self.kubelet.machine.name, worker.key, worker.uid, why, grace), because
            )
            worker.because = merge((change,), because)

    def forget(self, worker: PodWorker) -> None:
        """Remove the worker of a pod that no longer concerns this node."""
        if self.workers.pop(worker.uid, None) is None:
            return
        for container in worker.containers.values():
            self.kubelet.disarm(f"{worker.uid} {container.name}: back-off")
        self.kubelet.disarm(f"{worker.uid}: volumes")
        self.kubelet.disarm(f"{worker.uid}: deadline")
        self.kubelet.disarm(f"{worker.uid}: files")
        self.kubelet.sources.release(worker)
        self.release(worker)
        self.kubelet.disks.forget(worker)
        if worker.is_static:
            self.kubelet.static_pods.pod_ended(worker)

    def release(self, worker: PodWorker) -> None:
        """Free the capacity of a pod whose containers have all stopped.

        This happens before the final status is written, because the scheduler may then fill the space
        immediately (upstream: IsPodKnownTerminated).
        """
        if worker.requests:
            self.kubelet.disks.because = worker.because
            self.reserve(worker, {})
            for other in list(self.workers.values()):
                if other.resize is not None:
                    self.resize(other, worker.because)

    def reserve(self, worker: PodWorker, requests: dict[str, int]) -> None:
        """Give a pod this much of the node's capacity, in place of what it had."""
        for name, amount in worker.requests.items():
            self.used[name] -= amount
        for name, amount in requests.items():
            self.used[name] = self.used.get(name, 0) + amount
        worker.requests = requests

    def resize(self, worker: PodWorker, because: Causes) -> None:
        """Change the resources of running containers to those of the pod's spec, if the node has enough. If
        not, try again when another pod ends.

        Source: pkg/kubelet/allocation/allocation_manager.go, kuberuntime_manager.go (computePodResizeAction).
        """
        if worker.is_ending or worker.is_finished:
            return
        wanted = pod_requests(worker.pod)
        others = {name: amount - worker.requests.get(name, 0) for name, amount in self.used.items()}
        capacities = capacities_of({}, self.kubelet.machine.capacity)
        worker.resize = check_feasibility(wanted, capacities)
        rejection = check_free_capacity({**wanted, "pods": 0}, others, capacities)
        if rejection is not None:
            worker.resize = worker.resize or ("Deferred", rejection[1])
        else:
            self.reserve(worker, wanted)
            for name, new in containers_of(worker.pod["spec"]).items():
                self.resize_container(worker, worker.containers[name], new.spec, because)
        worker.status_causes = merge(because, worker.status_causes)
        self.kubelet.status.write(worker)

    def resize_container(
        self, worker: PodWorker, container: ContainerWorker, spec: Document, because: Causes
    ) -> None:
        """Change the resources of a container. Restart it if its resizePolicy demands this."""
        before, after = (limits_and_requests(version) for version in (container.spec, spec))
        changed = [name for name in ("cpu", "memory") if before[name] != after[name]]
        if not changed:
            return
        container.spec = {**container.spec, "resources": spec["resources"]}
        policies = {
            policy["resourceName"]: policy["restartPolicy"] for policy in spec.get("resizePolicy") or ()
        }
        if any(policies.get(name) == "RestartContainer" for name in changed):
            if container.stage == RUNNING and not worker.is_ending:
                text = f"Container {container.name} resize requires restart"
                self.kubelet.events.record(worker.pod, "Normal", "Killing", text, because)
                self.stop(worker, container, "its resources were changed", because)
        else:
            containers_of_machine(self.kubelet).set_limits(worker.uid, container.name, *limits_of(spec))

    # Executing steps

    def sync(self, worker: PodWorker) -> None:
        """Plan and execute the next steps for the pod."""
        kubelet = self.kubelet
        if worker.uid not in self.workers:
            return
        if not kubelet.runtime_answers:
            if plan(worker, kubelet.now) == [RunSandbox()] and (error := kubelet.runtime_error):
                text = f"Failed to create pod sandbox: {error}"
                because = merge(worker.because, kubelet.runtime_because)
                kubelet.events.record(worker.pod, "Warning", "FailedCreatePodSandBox", text, because)
            return
        instant, spent = self.work
        spent, spent_before = spent if instant == kubelet.now else 0, meter.spent
        if spent > SYNC_COST_MAX:
            kubelet.after(ms(1), self.wake, worker)
            return
        steps = plan(worker, kubelet.now)
        if self.is_manual:
            steps = [
                step for step in steps if isinstance(step, MountVolumes | WaitForVolumes | Wait | Finish)
            ]
        for step in steps:
            self.execute(worker, step)
        self.work = kubelet.now, spent + meter.spent - spent_before
        if any(isinstance(step, Restart) for step in steps):
            self.sync(worker)

    def execute(self, worker: PodWorker, step: Step) -> None:
        """Execute one step."""
        match step:
            case MountVolumes():
                if self.kubelet.sources.are_synced(worker) and self.kubelet.disks.are_known(worker):
                    self.kubelet.volumes.prepare(worker)
                    self.sync(worker)
            case WaitForVolumes(until):
                self.kubelet.arm(
                    f"{worker.uid}: volumes",
                    until - self.kubelet.now,
                    self.wake,
                    worker,
                    worker.because,
                    f"Then the volumes of {worker.key} are tried again.",
                )
            case RunSandbox() if not (self.kubelet.has_network or worker.pod["spec"].get("hostNetwork")):
                text = f"network is not ready: {NOT_READY}"
                self.kubelet.events.record(worker.pod, "Warning", "NetworkNotReady", text, worker.because)
            case RunSandbox() if error := find_sandbox_error(self.kubelet, worker):
                self.delay_sandbox(worker, *error)
            case RunSandbox():
                worker.sandbox, worker.is_initialized = CREATING, False
                for container in worker.containers_with_role(INIT):
                    if container.stage == EXITED:
                        self.renew(container)
                spec = worker.pod["spec"]
                request = RunPodSandbox(
                    worker.uid,
                    worker.key,
                    port_mappings(spec),
                    bool(spec.get("hostNetwork")),
                    worker.pod["metadata"].get("labels"),
                )
                self.send_request(request, worker.because)
            case Pull(name):
                self.pull_image(worker, worker.containers[name])
            case Start(name):
                self.start_container(worker, worker.containers[name])
            case Restart(name):
                container = worker.containers[name]
                if container.previous or not container.must_restart:  # see `restarts_at`
                    container.crash_back_off.attempt(container.finished_at, self.kubelet.now)
                self.renew(container)
                if container.spec["imagePullPolicy"] != "Always":
                    text = image_present_message(container.spec["image"])
                    self.kubelet.record_event(worker, container, "Pulled", text)
            case Wait(name, until):
                self.wait(worker, worker.containers[name], until)
            case Stop(name):
                self.kubelet.record_event(
                    worker, worker.containers[name], "Killing", f"Stopping container {name}"
                )
                if worker.stops_since is None:
                    worker.stops_since = self.kubelet.now
                why = "its pod was evicted" if worker.is_evicted else "its pod has ended"
                if worker.is_ending:
                    why = "its manifest was changed or removed" if worker.is_static else "its pod was deleted"
                self.stop(worker, worker.containers[name], why, worker.because)
            case RemoveSandbox():
                worker.sandbox = REMOVING
                self.send_request(RemovePodSandbox(worker.uid), worker.because)
            case Finish():
                self.release(worker)
                if not worker.is_done or worker.is_ending:
                    self.kubelet.status.finish(worker)

    def renew(self, container: ContainerWorker) -> None:
        """Prepare an exited container for its next instance."""
        container.previous = instance(container)
        container.apply("restart")
        container.must_restart = False
        container.reason = container.message = ""

    def delay_start(self, worker: PodWorker, container: ContainerWorker, reason: str, message: str) -> None:
        """Try again after 10 to 15 s to start a container that cannot be started now."""
        kubelet = self.kubelet
        container.reason, container.message = reason, message
        kubelet.log_waiting(worker, container)
        container.retry_at = kubelet.now + RETRY_PERIOD + kubelet.rng.below(RETRY_PERIOD // 2)
        kubelet.status.write(worker)
        self.wait(worker, container, container.retry_at)

    def pull_image(self, worker: PodWorker, container: ContainerWorker) -> None:
        """Ask the runtime to pull the image of a container, unless its name or its pull policy forbids it."""
        kubelet, image = self.kubelet, container.spec["image"]
        policy, error = container.spec["imagePullPolicy"], name_error(image)
        if error:
            kubelet.record_event(worker, container, "InspectFailed", error, "Warning")
            kubelet.record_event(worker, container, "Failed", "Error: InvalidImageName", "Warning")
            self.delay_start(worker, container, "InvalidImageName", error)
            return
        if policy == "Never" and not kubelet.has_image(image):
            text = f'Container image "{image}" is not present with pull policy of Never'
            kubelet.record_event(worker, container, "ErrImageNeverPull", text, "Warning")
            self.delay_start(worker, container, "ErrImageNeverPull", text)
            return
        container.apply("pull")
        if policy == "Always" or not kubelet.has_image(image):
            kubelet.record_event(worker, container, "Pulling", f'Pulling image "{image}"')
        self.send_request(PullImage(worker.uid, container.name, image, policy == "Always"), worker.because)

    def delay_sandbox(self, worker: PodWorker, error: str, path: str) -> None:
        """Report that the file at `path` prevents the sandbox of a pod, and try again later."""
        kubelet, timer = self.kubelet, f"{worker.uid}: sandbox"
        if kubelet.due(timer) is not None:
            return
        change = kubelet.machine.last_file_change(path)
        because = merge((change,) if change else kubelet.heartbeat.because, worker.because)
        text = f"Failed to create pod sandbox: {error}"
        kubelet.events.record(worker.pod, "Warning", "FailedCreatePodSandBox", text, because)
        then = f"Then the sandbox of {worker.key} is tried again."
        kubelet.arm(timer, SANDBOX_RETRY_PERIOD, self.wake, worker, worker.because, then)

    def start_container(self, worker: PodWorker, container: ContainerWorker) -> None:
        """Ask the runtime to start a container, or try again later if something that it needs is missing."""
        kubelet = self.kubelet
        if not kubelet.sources.are_synced(worker) or not kubelet.disks.are_found(worker):
            return  # the pod is synced again when they are
        try:
            config = allocate_config(kubelet, worker, container)
        except Unavailable as error:
            self.delay_start(worker, container, "CreateContainerConfigError", str(error))
            kubelet.events.record(worker.pod, "Warning", "Failed", f"Error: {error}", worker.because)
            return
        machine = kubelet.machine
        program = component_in(machine, image_named(container.spec["image"]), config)
        if program in machine.off or (program in machine.stopped and container.attempt >= 0):
            container.crash_back_off = BackOff()  # so that it starts as soon as the fault ends
            machine.when_released(program, kubelet, self.resume, (worker, container))
            return
        container.apply("start")
        because = merge(container.because, worker.because)
        image, attempt = container.spec["image"], container.attempt + 1
        kubelet.record_event(worker, container, "Created", "Container created")
        if not attempt and not (assumed := image_named(image)).is_known:
            text = assumption(assumed.name, config.runs_to_completion)
            kubelet.record_event(worker, container, "Simulated", text)
        self.send_request(StartContainer(worker.uid, container.name, image, attempt, config), because)

    def resume(self, entry: tuple[PodWorker, ContainerWorker]) -> None:
        """Start a container that a fault has kept down."""
        worker, container = entry
        container.because = self.kubelet.world.because
        self.sync(worker)

    def send_request(self, message: object, because: Causes) -> None:
        """Send a request to the runtime."""
        self.kubelet.send(self.runtime, message, because)

    def stop(
        self,
        worker: PodWorker,
        container: ContainerWorker,
        why: str,
        because: Causes,
        grace_seconds: int | None = None,
    ) -> None:
        """Stop a container within the grace period, by default the pod's: run its preStop hook, then ask the
        runtime."""
        container.apply("stop")
        kubelet, grace = self.kubelet, worker.grace if grace_seconds is None else seconds(grace_seconds)
        if container.role == SIDECAR and worker.stops_since is not None:
            grace -= kubelet.now - worker.stops_since
        kubelet.hooks.before_stop(worker, container, grace, why, because)

    def wait(self, worker: PodWorker, container: ContainerWorker, until: int) -> None:
        """Sync the pod again when the back-off of a container ends."""
        kubelet = self.kubelet
        timer = f"{worker.uid} {container.name}: back-off"
        if kubelet.due(timer) is None:
            then = f"Then container {container.name} of {worker.key} is tried again."
            kubelet.arm(timer, until - kubelet.now, self.wake, worker, container.because, then)

    def wake(self, worker: PodWorker) -> None:
        """Handle the end of a back-off."""
        self.sync(worker)


def resources_of(pod: Document) -> list[Document]:
    """Return the resources of the containers of a pod."""
    return [container.get("resources") or {} for container in pod["spec"]["containers"]]


def limits_and_requests(container: Document) -> dict[str, tuple[str | None, ...]]:
    """Return the limit and the request of a container for each kind of resource that can change."""
    parts = [(container.get("resources") or {}).get(part) or {} for part in ("limits", "requests")]
    return {name: tuple(part.get(name) for part in parts) for name in ("cpu", "memory")}


def containers_of(spec: Document) -> dict[str, ContainerWorker]:
    """Return a worker for each container of a pod, in the order in which they start."""
    workers = {}
    for field, role in (("initContainers", INIT), ("containers", MAIN), ("ephemeralContainers", EPHEMERAL)):
        for container in spec.get(field) or ():
            is_sidecar = role == INIT and container.get("restartPolicy") == "Always"
            workers[container["name"]] = ContainerWorker(
                container["name"], container, SIDECAR if is_sidecar else role
            )
    return workers
