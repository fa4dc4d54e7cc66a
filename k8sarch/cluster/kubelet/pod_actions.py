"""The state of one pod on a node, and the next steps that follow from it.

`plan` has no side effects: it returns the steps for a PodWorker at a given time. `pod_workers.py` executes
them and updates the worker. Containers change their stage only through `ContainerWorker.apply`.

Source: pkg/kubelet/pod_workers.go, kuberuntime_manager.go (computePodActions), kuberuntime_container.go
(computeInitContainerActions), kuberuntime_termination_order.go.
"""

from dataclasses import dataclass, field
from typing import NamedTuple

from ..api.document import Document
from ..kernel.clock import Duration, Instant, seconds
from ..kernel.journal import Causes
from .back_off import BackOff
from .probes import STARTUP, ProbeState

WAITING, PULLING, STARTING, RUNNING, STOPPING, EXITED = (
    "waiting",
    "pulling",
    "starting",
    "running",
    "stopping",
    "exited",
)

TRANSITIONS = {  # stage of a container → event → next stage
    WAITING: {"pull": PULLING, "start": STARTING, "found running": RUNNING, "found exited": EXITED},
    PULLING: {"pulled": WAITING, "pull failed": WAITING, "lost": WAITING},
    STARTING: {
        "started": RUNNING,
        "exited": EXITED,
        "lost": WAITING,
        "found running": RUNNING,
        "found exited": EXITED,
    },
    RUNNING: {"stop": STOPPING, "exited": EXITED, "lost": EXITED},
    STOPPING: {"exited": EXITED, "lost": EXITED, "stop failed": RUNNING},
    EXITED: {"restart": WAITING, "found running": RUNNING},
}

# The role of a container in its pod. A sidecar is an init container that always restarts.
INIT, SIDECAR, MAIN, EPHEMERAL = "init", "sidecar", "main", "ephemeral"

NO_SANDBOX, CREATING, READY, REMOVING = "no sandbox", "asked for", "ready", "leaving"
GRACE_MIN = seconds(2)
EVICTED = "Evicted"  # the reason of a pod that has to leave its node
POST_START, PRE_STOP = "postStart", "preStop"


class Hook(NamedTuple):
    """A lifecycle hook that runs. A preStop hook has the end of the grace period, and why the container is
    stopped."""

    name: str
    because: Causes
    deadline: Instant | None = None
    why: str = ""


class EndedInstance(NamedTuple):
    """One run of a container that has ended."""

    id: str
    exit_code: int
    reason: str
    started_at: Instant
    finished_at: Instant
    termination_message: str


@dataclass(slots=True)
class ContainerWorker:
    """The state of one container. `attempt`: the number of its current or last instance; -1 before the
    first."""

    name: str
    spec: Document
    role: str = MAIN
    stage: str = WAITING
    attempt: int = -1
    has_image: bool = False
    id: str = ""
    started_at: Instant = 0
    finished_at: Instant = 0
    clock_skew: Duration = 0  # of the machine, when it started
    exit_code: int = 0
    reason: str = ""  # why it waits, or why it ended if the exit code does not tell
    message: str = ""
    must_restart: bool = False  # the kubelet stopped it in order to start it again
    shows_back_off: bool = False  # its status says CrashLoopBackOff, and no longer how it ended
    retry_at: Instant = 0  # when a failed image pull or start is repeated
    termination_message: str = ""  # written by the container, or the runtime's error
    previous: EndedInstance | None = None
    crash_back_off: BackOff = field(default_factory=BackOff)
    pull_back_off: BackOff = field(default_factory=BackOff)
    probes: dict[str, ProbeState] = field(default_factory=dict)
    hook: Hook | None = None
    is_starting_up: bool = False  # it has a process, but its postStart hook has not succeeded
    because: Causes = ()  # causes of its last change
    config_cost: int = 0  # the size of its variables and files, in units of the cost meter
    # (kind, attempt, instant, whether it passed) of each probe whose result differs from the one before; only
    # for the Node scene
    probe_changes: tuple[tuple[str, int, Instant, bool], ...] = ()
    probe_failure: str = ""  # the message of the last probe that failed; only for the Node scene

    def apply(self, event: str) -> None:
        """Apply an event. It must be valid in the current stage."""
        assert event in TRANSITIONS[self.stage], f"a container that is {self.stage} cannot: {event}"
        self.stage = TRANSITIONS[self.stage][event]

    def allows(self, event: str) -> bool:
        """Return whether the event is valid in the current stage."""
        return event in TRANSITIONS[self.stage]

    @property
    def has_process(self) -> bool:
        """Whether the container has a process, as far as the kubelet knows."""
        return self.stage in (RUNNING, STOPPING)

    @property
    def restarts_at(self) -> Instant:
        """When its back-off ends. If the kubelet has stopped it, the time that it ran may already cover the
        back-off: a real kubelet first compares it with the end of the previous instance (doBackOff)."""
        allowed_at = self.crash_back_off.allowed_at
        if self.must_restart and self.previous and allowed_at(self.previous.finished_at) <= self.finished_at:
            return self.finished_at
        return allowed_at(self.finished_at)

    @property
    def has_succeeded(self) -> bool:
        """Whether it has exited without an error."""
        return self.stage == EXITED and self.exit_code == 0

    @property
    def has_started(self) -> bool:
        """Whether it is running and its postStart hook and startup probe, if any, have succeeded."""
        probe = self.probes.get(STARTUP)
        return self.has_process and not self.is_starting_up and (probe is None or probe.result)

    @property
    def is_ready(self) -> bool:
        """Whether it has started and its readiness probe, if any, succeeds; of an init container, whether it
        has succeeded."""
        if self.role == INIT:
            return self.has_succeeded
        probe = self.probes.get("readiness")
        return self.has_started and (probe is None or probe.result)


@dataclass(slots=True)
class PodWorker:
    """The state of one pod, identified by its uid.

    `containers`: its init containers and sidecars in their order, then the others. `because`: the causes of
    its desired state. `status_causes`: the causes of its next status.
    """

    key: str
    uid: str
    pod: Document
    because: Causes
    accepted_at: Instant
    containers: dict[str, ContainerWorker]
    status_causes: Causes = ()
    are_volumes_ready: bool = True
    volumes_delay: Duration = 0  # the back-off of its volumes
    volumes_retry_at: Instant = 0
    sandbox: str = NO_SANDBOX
    ip: str = ""
    is_initialized: bool = False  # whether a main container has run in this sandbox
    # A new cluster has it as a running pod, so its first start is not reported; see World.prepared_until.
    is_prepared: bool = False
    is_static: bool = False  # it comes from a file, see static_pods.py
    is_gone: bool = False  # its API object or its file is gone
    is_ending: bool = False  # it is being deleted, or its API object is gone
    grace: Duration = seconds(30)
    stops_since: Instant | None = None  # when the termination of its containers began
    rejected: tuple[str, str] | None = None  # reason and message; it never runs
    resize: tuple[str, str] | None = None  # reason and message; its new resources do not fit yet
    killed: tuple[str, str] | None = None  # reason and message; the kubelet ended it before its time
    is_disrupted: bool = False  # it was evicted because its node ran short of something
    has_storage_limit: bool = False  # it limits its own disk space
    conditions: dict[str, Document] = field(default_factory=dict)
    status: Document | None = None  # the status that was last written
    is_writing: bool = False  # whether a PATCH of the status is pending
    is_deleting: bool = False  # whether the final DELETE is pending
    is_done: bool = False  # it has finished, and its status is written
    requests: dict[str, int] = field(default_factory=dict)  # what it takes of the node's capacity

    @property
    def restart_policy(self) -> str:
        """The restart policy: Always, OnFailure or Never."""
        return self.pod["spec"].get("restartPolicy") or "Always"

    @property
    def generation(self) -> int:
        """The generation of the spec that the kubelet works on."""
        return self.pod["metadata"].get("generation", 0)

    def restart_policy_of(self, container: ContainerWorker) -> str:
        """Return the restart policy of a container: its own, or else that of the pod."""
        return container.spec.get("restartPolicy") or self.restart_policy

    def should_restart(self, container: ContainerWorker) -> bool:
        """Return whether an exited container must be restarted."""
        if self.is_ending or self.failure or container.role == EPHEMERAL:
            return False
        if container.role == SIDECAR:
            return not self.is_finished
        if container.must_restart:
            return True
        if container.role == INIT and container.exit_code == 0:
            return False
        for rule in container.spec.get("restartPolicyRules") or ():
            codes = rule.get("exitCodes") or {}
            if (container.exit_code in (codes.get("values") or ())) == (codes.get("operator") == "In"):
                return True
        policy = self.restart_policy_of(container)
        return policy == "Always" or (policy == "OnFailure" and container.exit_code != 0)

    def containers_with_role(self, *roles: str) -> list[ContainerWorker]:
        """Return the containers with one of these roles."""
        return [container for container in self.containers.values() if container.role in roles]

    @property
    def failure(self) -> tuple[str, str] | None:
        """Why the whole pod has failed, as reason and message."""
        return self.rejected or self.killed

    @property
    def is_evicted(self) -> bool:
        """Whether it has to leave because its node runs short of something, or because it exceeds a limit."""
        return self.killed is not None and self.killed[0] == EVICTED

    @property
    def has_failed(self) -> bool:
        """Whether the whole pod has failed and all its containers have ended."""
        return bool(self.failure) and not any(container.has_process for container in self.containers.values())

    @property
    def has_failed_to_initialize(self) -> bool:
        """Whether an init container failed and is not restarted."""
        return any(
            container.stage == EXITED and container.exit_code != 0 and not self.should_restart(container)
            for container in self.containers_with_role(INIT)
        )

    @property
    def is_finished(self) -> bool:
        """Whether all main containers have exited, or an init container has failed, and none is restarted."""
        return bool(self.failure or self.has_failed_to_initialize) or all(
            container.stage == EXITED and not self.should_restart(container)
            for container in self.containers_with_role(MAIN)
        )

    @property
    def phase(self) -> str:
        """The phase for the status of the pod: Pending, Running, Succeeded or Failed."""
        mains = self.containers_with_role(MAIN)
        if self.has_failed or self.has_failed_to_initialize:
            return "Failed"
        is_over = self.is_finished and not self.failure
        if is_over and not any(sidecar.has_process for sidecar in self.containers_with_role(SIDECAR)):
            return "Succeeded" if all(container.exit_code == 0 for container in mains) else "Failed"
        is_new = any(main.attempt < 0 or (main.is_starting_up and not main.attempt) for main in mains)
        if is_new or (not self.is_initialized and self.incomplete):
            return "Pending"
        return "Running"

    @property
    def incomplete(self) -> list[ContainerWorker]:
        """The init containers that have not succeeded, and the sidecars that have not started."""
        return [
            container
            for container in self.containers_with_role(INIT, SIDECAR)
            if not (container.has_succeeded if container.role == INIT else container.has_started)
        ]

    @property
    def startable(self) -> list[ContainerWorker]:
        """The containers that may run now. Each init container waits for those before it, and the main
        containers wait for all of them, until a main container has run."""
        incomplete = [] if self.is_initialized else self.incomplete
        if not incomplete:
            return list(self.containers.values())
        init_containers = self.containers_with_role(INIT, SIDECAR)
        return [
            *init_containers[: init_containers.index(incomplete[0]) + 1],
            *self.containers_with_role(EPHEMERAL),
        ]


class MountVolumes(NamedTuple):
    """Prepare the pod's volumes."""


class WaitForVolumes(NamedTuple):
    """Plan again at `until`, when the back-off of the volumes ends."""

    until: Instant


class RunSandbox(NamedTuple):
    """Ask the runtime to create the pod's sandbox."""


class Pull(NamedTuple):
    """Ask the runtime to pull the container's image."""

    container: str


class Start(NamedTuple):
    """Ask the runtime to start the container."""

    container: str


class Restart(NamedTuple):
    """Prepare an exited container for its next instance."""

    container: str


class Wait(NamedTuple):
    """Plan again at `until`, when the container's back-off ends."""

    container: str
    until: Instant


class Stop(NamedTuple):
    """Ask the runtime to stop the container within what is left of the pod's grace period."""

    container: str


class RemoveSandbox(NamedTuple):
    """Ask the runtime to remove the pod's sandbox."""


class Finish(NamedTuple):
    """Nothing of the pod is left on the node. Write its final status, and delete its API object if
    requested."""


Step = (
    MountVolumes | WaitForVolumes | RunSandbox | Pull | Start | Restart | Wait | Stop | RemoveSandbox | Finish
)


def plan(worker: PodWorker, now: Instant) -> list[Step]:
    """Return the next steps for the pod at `now`. Requests to the runtime that are still pending are not
    repeated."""
    if worker.is_ending or worker.is_finished:
        return plan_termination(worker)
    if worker.sandbox == NO_SANDBOX and not worker.are_volumes_ready:
        due = worker.volumes_retry_at
        return [MountVolumes() if now >= due else WaitForVolumes(due)]
    if worker.sandbox == NO_SANDBOX:
        return [RunSandbox()]
    if worker.sandbox != READY:
        return []
    steps: list[Step] = []
    for container in worker.startable:
        if container.stage == EXITED and worker.should_restart(container):
            due = container.restarts_at
            steps.append(Restart(container.name) if now >= due else Wait(container.name, due))
        elif container.stage == WAITING and now < container.retry_at:
            steps.append(Wait(container.name, container.retry_at))
        elif container.stage == WAITING:
            steps.append(Start(container.name) if container.has_image else Pull(container.name))
        if delays_later_containers(container, now):
            break
    return steps


def delays_later_containers(container: ContainerWorker, now: Instant) -> bool:
    """Return whether a container is on its way to the end of its postStart hook."""
    if POST_START not in (container.spec.get("lifecycle") or ()):
        return False
    is_due = container.stage == WAITING and now >= container.retry_at
    return is_due or container.stage in (PULLING, STARTING) or container.is_starting_up


def plan_termination(worker: PodWorker) -> list[Step]:
    """Return the next steps to end the pod: stop the containers, then the sidecars one by one, the last
    one first, then remove the sandbox, then finish."""
    sidecars = worker.containers_with_role(SIDECAR)
    for group in (
        worker.containers_with_role(INIT, MAIN, EPHEMERAL),
        *([sidecar] for sidecar in reversed(sidecars)),
    ):
        if any(container.has_process or container.stage == STARTING for container in group):
            return [Stop(container.name) for container in group if container.stage == RUNNING]
    if worker.sandbox == READY:
        return [RemoveSandbox()]
    return [Finish()] if worker.sandbox == NO_SANDBOX else []
