"""Builds the status of a pod: phase, conditions and container statuses.

The functions have no side effects, except that conditions are remembered in the PodWorker, so that their
transition times stay the same while nothing changes.

Source: pkg/kubelet/kubelet_pods.go (generateAPIPodStatus), pkg/kubelet/status/generate.go; reasons are
upstream's.
"""

from ..api.conditions import condition_status
from ..api.document import Document
from ..api.pod_state import FINISHED_PHASES
from ..api.times import timestamp
from ..kernel.clock import Duration, Instant
from ..runtime.container_config import user_of
from ..runtime.images.names import full_name, image_id
from .pod_actions import (
    EPHEMERAL,
    EXITED,
    INIT,
    MAIN,
    READY,
    SIDECAR,
    WAITING,
    ContainerWorker,
    EndedInstance,
    PodWorker,
)
from .sources import is_sample

OWN_CONDITIONS = ("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady")
SCHEDULED = "PodScheduled"  # the kubelet adds its observedGeneration
RESIZE_PENDING = "PodResizePending"  # exists only while new resources do not fit
READ_ONLY = {"readOnly": True, "recursiveReadOnly": "Disabled"}
UNKNOWN_REASON = "ContainerStatusUnknown"
UNKNOWN_CODE = 137


def status_of(worker: PodWorker, host_ip: str, now: Instant, is_final: bool = False) -> Document:
    """Return the pod status. `is_final`: nothing of the pod is left on the node, and its API object is
    about to be deleted."""
    phase = worker.phase
    if is_final and phase not in FINISHED_PHASES:
        phase = "Failed"
    status = {
        **observed_generation(worker),
        "phase": phase,
        "conditions": conditions_of(worker, phase, timestamp(now)),
        "hostIP": host_ip,
        "hostIPs": [{"ip": host_ip}],
        "startTime": (worker.pod.get("status") or {}).get("startTime") or timestamp(worker.accepted_at),
        "containerStatuses": statuses_of(worker, is_final, MAIN),
    }
    for field, roles in (
        ("initContainerStatuses", (INIT, SIDECAR)),
        ("ephemeralContainerStatuses", (EPHEMERAL,)),
    ):
        statuses = statuses_of(worker, is_final, *roles)
        if statuses:
            status[field] = statuses
    if worker.has_failed and worker.failure:
        status["reason"], status["message"] = worker.failure
    if worker.rejected:
        status["containerStatuses"] = []
    if worker.ip:
        status["podIP"] = worker.ip
        status["podIPs"] = [{"ip": worker.ip}]
    return status


def observed_generation(worker: PodWorker) -> Document:
    """Return the field observedGeneration. A static pod has none."""
    return {"observedGeneration": worker.generation} if worker.generation else {}


def statuses_of(worker: PodWorker, is_final: bool, *roles: str) -> list[Document]:
    """Return the statuses of the containers with one of these roles."""
    return [
        container_status(worker, container, is_final) for container in worker.containers_with_role(*roles)
    ]


def statuses_in(status: Document) -> list[Document]:
    """Return the statuses of all containers, including init and ephemeral ones, from the status of a pod."""
    fields = ("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
    return [entry for field in fields for entry in status.get(field) or ()]


def conditions_of(worker: PodWorker, phase: str, at: str) -> list[Document]:
    """Return the kubelet's own conditions, followed by those that others wrote."""
    unready = [
        container.name for container in worker.containers_with_role(SIDECAR, MAIN) if not container.is_ready
    ]
    is_finished = phase in FINISHED_PHASES
    if not unready and not is_finished:
        ready = ("True", "", "")
    elif is_finished:
        ready = ("False", "PodCompleted" if phase == "Succeeded" else "PodFailed", "")
    else:
        ready = ("False", "ContainersNotReady", f"containers with unready status: [{' '.join(unready)}]")
    initialized = ("True", "PodCompleted" if phase == "Succeeded" else "", "")
    incomplete = [] if worker.is_initialized or phase == "Succeeded" else worker.incomplete
    if incomplete:
        names = " ".join(container.name for container in incomplete)
        message = f"containers with incomplete status: [{names}]"
        initialized = ("False", "ContainersNotInitialized", message)
    gates_message = unmet_gates_message(worker) if ready[0] == "True" else ""
    pod_ready = ("False", "ReadinessGatesNotReady", gates_message) if gates_message else ready
    has_network = ("True" if worker.sandbox == READY else "False", "", "")
    verdicts = zip(OWN_CONDITIONS, (has_network, initialized, pod_ready, ready), strict=True)
    own = [update_condition(worker, type_, *verdict, at) for type_, verdict in verdicts]
    present = (worker.pod.get("status") or {}).get("conditions") or ()
    foreign = [
        entry for entry in present if entry["type"] not in (*OWN_CONDITIONS, SCHEDULED, RESIZE_PENDING)
    ]
    own.append(update_condition(worker, SCHEDULED, "True", "", "", at))
    if worker.resize:
        own.append(update_condition(worker, RESIZE_PENDING, "True", *worker.resize, at))
    if worker.killed and worker.is_disrupted:
        foreign = [entry for entry in foreign if entry["type"] != "DisruptionTarget"]
        own.append(
            update_condition(worker, "DisruptionTarget", "True", "TerminationByKubelet", worker.killed[1], at)
        )
    return own + foreign


def unmet_gates_message(worker: PodWorker) -> str:
    """Return upstream's message about the readiness gates whose conditions are not True, or an empty text."""
    messages = []
    for gate in worker.pod["spec"].get("readinessGates") or ():
        type_ = gate["conditionType"]
        status = condition_status(worker.pod, type_)
        if status is None:
            messages.append(f'corresponding condition of pod readiness gate "{type_}" does not exist.')
        elif status != "True":
            messages.append(f'the status of pod readiness gate "{type_}" is not "True", but {status}')
    return ", ".join(messages)


def update_condition(
    worker: PodWorker, type_: str, status: str, reason: str, message: str, at: str
) -> Document:
    """Return a condition. Its transition time changes only with its status."""
    previous = worker.conditions.get(type_)
    since = (
        previous.get("lastTransitionTime", at)
        if previous is not None and previous["status"] == status
        else at
    )
    updated = {
        "type": type_,
        **observed_generation(worker),
        "status": status,
        "lastTransitionTime": since,
    }
    if reason:
        updated["reason"] = reason
    if message:
        updated["message"] = message
    if updated != previous:
        worker.conditions[type_] = updated
    return worker.conditions[type_]


def container_status(worker: PodWorker, container: ContainerWorker, is_final: bool = False) -> Document:
    """Return one entry of containerStatuses."""
    state = container_state(worker, container, is_final)
    last = container.previous
    if "waiting" in state and container.stage == EXITED:
        last = instance(container)
    status = {
        "name": container.name,
        "image": container.spec.get("image", ""),
        "imageID": image_id(container.spec.get("image", "")) if container.attempt >= 0 else "",
        "ready": container.role != EPHEMERAL and container.is_ready,
        **({} if container.role == EPHEMERAL else {"started": container.has_started}),
        "restartCount": max(container.attempt, 0),
        "state": state,
        "lastState": {"terminated": terminated(*last)} if last else {},
    }
    if not is_sample(container.spec):
        status |= details_of(worker, container)
    if container.id:
        status["containerID"] = f"containerd://{container.id}"
    return status


def details_of(worker: PodWorker, container: ContainerWorker) -> Document:
    """Return the mounts of a container and, once it was created, what the runtime reports about it."""
    spec = container.spec
    mounts = [
        {
            "name": mount["name"],
            "mountPath": mount["mountPath"],
            **(READ_ONLY if mount.get("readOnly") else {}),
        }
        for mount in spec.get("volumeMounts") or ()
    ]
    details: Document = {"volumeMounts": mounts} if mounts else {}
    if container.attempt < 0:
        return details
    image, resources = spec.get("image", ""), spec.get("resources") or {}
    user = user_of(worker.pod["spec"].get("securityContext") or {}, spec.get("securityContext") or {}, image)
    linux = {"uid": user.id, "gid": user.group, "supplementalGroups": list(user.groups)}
    if resources.get("requests"):
        details["allocatedResources"] = resources["requests"]
    return {**details, "image": str(full_name(image)), "resources": resources, "user": {"linux": linux}}


def container_state(worker: PodWorker, container: ContainerWorker, is_final: bool) -> Document:
    """Return the container state (waiting, running or terminated) with upstream's reasons."""
    if container.has_process and not container.is_starting_up and not is_final:
        return {"running": {"startedAt": timestamp(container.started_at + container.clock_skew)}}
    if container.stage == EXITED:
        if worker.should_restart(container) and container.shows_back_off and not is_final:
            return {"waiting": {"reason": "CrashLoopBackOff", "message": crash_message(worker, container)}}
        return {"terminated": terminated(*instance(container))}
    if is_final and container.attempt >= 0:
        return {"terminated": terminated(container.id, UNKNOWN_CODE, UNKNOWN_REASON, 0, 0)}
    default_reason = "PodInitializing" if worker.pod["spec"].get("initContainers") else "ContainerCreating"
    waiting = {
        "reason": container.reason if container.stage == WAITING and container.reason else default_reason
    }
    if container.message and container.stage == WAITING:
        waiting["message"] = container.message
    return {"waiting": waiting}


def crash_message(worker: PodWorker, container: ContainerWorker) -> str:
    """Return upstream's message for a container in back-off."""
    delay = duration_text(container.crash_back_off.delay)
    return f"back-off {delay} restarting failed container={container.name} pod={display_name(worker)}"


def image_present_message(image: str) -> str:
    """Return the text of the event for an image that needs no pull."""
    return f'Container image "{image}" already present on machine and can be accessed by the pod'


def display_name(worker: PodWorker) -> str:
    """Return the pod's name as in the kubelet's messages (pkg/kubelet/util/format/pod.go)."""
    namespace, _, name = worker.key.partition("/")
    return f"{name}_{namespace}({worker.uid})"


def duration_text(duration: Duration) -> str:
    """Return a duration as Go prints it, in whole milliseconds: "512ms", "1.25s", "2m40s"."""
    minutes, rest = divmod(duration // 1_000, 60_000)
    if not minutes and 0 < rest < 1_000:
        return f"{rest}ms"
    return (f"{minutes}m" if minutes else "") + f"{rest / 1_000:g}s"


def instance(container: ContainerWorker) -> EndedInstance:
    """Return the last instance of a container that ended, with times by the clock of its machine."""
    return EndedInstance(
        container.id,
        container.exit_code,
        container.reason,
        container.started_at and container.started_at + container.clock_skew,
        container.finished_at and container.finished_at + container.clock_skew,
        container.termination_message,
    )


def terminated(
    container: str,
    exit_code: int,
    reason: str,
    started_at: Instant,
    finished_at: Instant,
    message: str = "",
) -> Document:
    """Return the state of an instance that has ended."""
    state = {
        "exitCode": exit_code,
        "reason": reason or ("Completed" if exit_code == 0 else "Error"),
        "startedAt": timestamp(started_at) if finished_at else None,  # both are 0 if unknown
        "finishedAt": timestamp(finished_at) if finished_at else None,
    }
    if message:
        state["message"] = message
    if container:
        state["containerID"] = f"containerd://{container}"
    return state


def was_status_overwritten(worker: PodWorker) -> bool:
    """Return whether someone else changed the status in the API since the kubelet last wrote it."""
    if worker.status is None:
        return False
    present = worker.pod.get("status") or {}
    if present.get("phase") != worker.status["phase"]:
        return True
    theirs = {entry["type"]: entry["status"] for entry in present.get("conditions") or ()}
    ours = worker.conditions  # a status that was written before this kubelet started may lack some
    return any(type_ not in ours or theirs.get(type_) != ours[type_]["status"] for type_ in OWN_CONDITIONS)
