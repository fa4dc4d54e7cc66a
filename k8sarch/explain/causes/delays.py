"""Names the wait that decides when something will happen next to a thing.

Many timers concern a thing, and the one that ends first is rarely the one that matters. So each function asks
what has to happen next in the present state. It returns "" if the thing waits for nothing.
"""

from typing import Any

from k8sarch.cluster.api.conditions import condition_status, find_condition
from k8sarch.cluster.api.document import Document, get, key_of
from k8sarch.cluster.api.pod_state import FINISHED_PHASES, is_ready
from k8sarch.cluster.api.selectors import document_selects
from k8sarch.cluster.api.taints import toleration_seconds
from k8sarch.cluster.controllers.facts import EvictionScheduled
from k8sarch.cluster.controllers.node_lifecycle import NOT_READY, UNREACHABLE, eviction_pause, zone_of
from k8sarch.cluster.kernel.clock import seconds

from ..scope import STATIC_PODS
from ..timers import Timer
from .context import Context
from .subjects import ITEMS_MAX, find_container_states, find_leader, find_storage_obstacle
from .waiting import LEASES, state_of
from .words import capital, duration_of, listed, program

PODS_MAX = 50  # of a node or a workload, that are examined


def explain_delay(context: Context, table: str, key: str) -> str:
    """Return what a thing waits for. `table` and `key`: as for `describe_subject`."""
    if context.records.hides:
        return ""
    document = context.object(table, key)
    match table:
        case "machines" | "nodes":
            return explain_machine_delay(context, key)
        case "components":
            return explain_program_delay(context, key)
        case "leader":
            return explain_election(context, key.removeprefix("kube-"))
        case "pods" if document:
            return explain_pod_delay(context, document)
        case _ if document and "deletionTimestamp" in document["metadata"]:
            return explain_finalizers(document)
        case "deployments" | "replicasets" | "statefulsets" | "daemonsets" if document:
            return explain_workload_delay(context, document)
        case "horizontalpodautoscalers" if document:
            return explain_obstacle(context, "controller-manager") or explain_autoscaler_delay(document)
    return ""


def find_timer(context: Context, ending: str, about: str = "") -> Timer | None:
    """Return the first timer to end whose name has this ending and whose process works."""
    timers = [
        timer
        for timer in context.timers
        if timer.key.endswith(ending)
        and about in ("", timer.about)
        and not context.world.is_down(timer.owner)
    ]
    return min(timers, key=lambda timer: timer.due, default=None)


def time_left(context: Context, timer: Timer) -> str:
    return duration_of(timer.due - context.cluster.now)


# The control plane


def explain_obstacle(context: Context, name: str) -> str:
    """Return what keeps every scheduler, or every controller manager, from acting."""
    if obstacle := find_storage_obstacle(context):
        return f"Nothing can be decided, because {obstacle}."
    if not any(context.is_running(server.address) for server in context.view.processes("api-server")):
        return "Nothing can be decided, because no API server works."
    return explain_election(context, name)


def explain_election(context: Context, name: str) -> str:
    """Return when etcd, the schedulers or the controller managers will have a leader again."""
    if name == "etcd":
        obstacle = find_storage_obstacle(context)
        if obstacle == "etcd has no leader":
            return "The members wait a second or two for their leader. Then they elect a new one."
        return f"Nothing can be stored as long as {obstacle}." if obstacle else ""
    if name not in LEASES or find_leader(context, name):
        return ""
    noun = program(f"/{name}").removeprefix("the ")
    if not any(context.is_running(process.address) for process in context.view.processes(name)):
        return f"No {noun} works, and nobody else does its job."
    timer = find_timer(context, f"/{name} leader lease")
    if timer is not None and timer.due > context.cluster.now:
        return (
            f"No {noun} leads. The Lease of the last leader counts for another {time_left(context, timer)}, "
            "in case it is only slow. Then it can be taken over."
        )
    return f"No {noun} leads. The Lease can be taken at the next attempt that reaches an API server."


def explain_program_delay(context: Context, address: str) -> str:
    machine, _, name = address.partition("/")
    if machine not in context.world.machines:
        return ""
    if context.world.process(address) is None:
        pod = f"pods/kube-system/{STATIC_PODS.get(name)}-{machine}"
        if timer := find_timer(context, ": back-off", pod):
            return f"Its kubelet pauses for another {time_left(context, timer)}. Then it starts it again."
    if name == "kubelet":
        return explain_node_delay(context, machine)
    if name in LEASES and not find_leader(context, name):
        return explain_obstacle(context, name)
    return explain_election(context, name)


# Nodes


def explain_machine_delay(context: Context, name: str) -> str:
    host = context.world.machines.get(name)
    if host is not None and host.role == "control-plane":
        elections = (explain_election(context, each) for each in ("etcd", "controller-manager", "scheduler"))
        return next(filter(None, elections), "")
    return explain_node_delay(context, name)


def explain_node_delay(context: Context, name: str, pod: Document | None = None) -> str:
    """Return the next step from a silent node to the replacement of its pods, or of this one."""
    node = context.object("nodes", name)
    if node is None:
        return ""
    taints = [taint for taint in node["spec"].get("taints", ()) if taint["effect"] == "NoExecute"]
    is_node_ready = condition_status(node, "Ready") == "True"
    is_silent = not context.is_running(f"{name}/kubelet")
    if is_node_ready and not taints and not is_silent:
        return ""
    if obstacle := explain_obstacle(context, "controller-manager"):
        return obstacle
    if is_node_ready and any(taint["key"] in (NOT_READY, UNREACHABLE) for taint in taints):
        return f"{name} is ready again. The node controller removes its taint at the next check."
    if taints:
        pods = [each for each in context.view.shown("pods") if each["spec"].get("nodeName") == name]
        return explain_toleration(context, node, taints, [pod] if pod else pods[:PODS_MAX])
    if is_node_ready:
        timer = find_timer(context, f" silence of {name}")
        wait = f"for another {time_left(context, timer)}" if timer else "for some time"
        return (
            f"A missed heartbeat proves nothing, so the node controller waits {wait}. "
            f"Then it marks {name} as Unknown."
        )
    if are_taints_halted(context, node):
        return (
            "So many nodes are not ready that the node controller suspects the network, and evicts no pods."
        )
    return (
        f"The node controller has not yet tainted {name} for eviction. It checks every 5 s, "
        "and taints one node at a time."
    )


def are_taints_halted(context: Context, node: Document) -> bool:
    """Whether the node controller gives no NoExecute taints in the zone of a node."""
    manager: Any = context.world.process(find_leader(context, "controller-manager"))
    runner = manager.runners.get("node-lifecycle")
    if runner is None:
        return False
    memory = runner.controller.memory
    zone = memory.zones.get(zone_of(node))
    return memory.is_halted or (zone is not None and eviction_pause(zone, runner.controller.settings) is None)


def explain_toleration(context: Context, node: Document, taints: list[Document], pods: list[Document]) -> str:
    """Return how long pods may stay on a node with these NoExecute taints."""
    name, waits = node["metadata"]["name"], []
    for pod in pods:
        tolerated = toleration_seconds(pod["spec"].get("tolerations", ()), taints)
        if tolerated is not None and "deletionTimestamp" not in pod["metadata"]:
            timer = find_timer(context, f" eviction of {key_of(pod)}")  # it starts just after the taint
            scheduled = context.records.last(EvictionScheduled, pod=key_of(pod))
            if not tolerated or (scheduled and 0 <= context.cluster.now - scheduled.fact.due < seconds(1)):
                return (
                    f"The wait is over: the pods that no longer tolerate the taint of {name} are deleted now."
                )
            waits.append(timer.due - context.cluster.now if timer else seconds(tolerated))
    if waits:
        hope = "" if condition_status(node, "Ready") == "True" else ", in case the node comes back"
        if len(waits) == 1:
            return (
                f"The pod may stay on {name} for another {duration_of(waits[0])}{hope}. "
                "When this toleration ends, it is deleted."
            )
        return (
            f"The pods of {name} may stay for another {duration_of(min(waits))}{hope}. "
            "When this toleration ends, they are deleted."
        )
    has_deleted_pods = any("deletionTimestamp" in pod["metadata"] for pod in pods)
    if has_deleted_pods and not context.is_running(f"{name}/kubelet"):
        return (
            "No timer runs. "
            f"The deleted pods of {name} stay Terminating "
            "until its kubelet confirms that they have stopped, or the Node is deleted."
        )
    return ""


# Pods and their owners


def explain_pod_delay(context: Context, pod: Document) -> str:
    node = pod["spec"].get("nodeName", "")
    if "deletionTimestamp" in pod["metadata"]:
        return explain_termination(context, pod)
    if get(pod, "status.phase") in FINISHED_PHASES:
        return ""
    if not node:
        return explain_scheduling_delay(context, pod)
    if delay := explain_node_delay(context, node, pod):
        return delay
    _, has_stopped = find_container_states(context, pod)
    if (is_ready(pod) and not has_stopped) or node not in context.world.machines:
        return ""
    for name in ("kubelet", "runtime"):
        if problem := state_of(context, node, name):
            return f"{capital(program(f'{node}/{name}'))} has to act next, but {problem}."
    about = f"pods/{key_of(pod)}"
    if timer := find_timer(context, ": back-off", about):
        reasons = [get(each, "state.waiting.reason", "") for each in get(pod, "status.containerStatuses", ())]
        is_pull = "ErrImagePull" in reasons or "ImagePullBackOff" in reasons
        attempt = "to download the image" if is_pull else "to start the container"
        return (
            f"The kubelet pauses for another {time_left(context, timer)}. Then it tries again {attempt}. "
            "This back-off grows with each failure, up to 5 minutes."
        )
    for kind in ("startup", "readiness"):
        if timer := find_timer(context, f": {kind} probe", about):
            return (
                f"Its {kind} probe has to succeed first. "
                f"The kubelet sends the next one in {time_left(context, timer)}."
            )
    if timer := find_timer(context, "", about):
        return f"The kubelet waits for another {time_left(context, timer)}. {timer.then}"
    if get(pod, "status.phase") == "Pending" and not find_container_states(context, pod)[0]:
        return "Its node has to prepare its network, volumes and image, and then start its containers."
    return ""


def explain_scheduling_delay(context: Context, pod: Document) -> str:
    if pod["spec"].get("schedulingGates"):
        return "No timer runs. Somebody has to remove its scheduling gates."
    if obstacle := explain_obstacle(context, "scheduler"):
        return obstacle
    if condition_status(pod, "PodScheduled") == "False":
        return (
            "No node can take it, and waiting does not help. "
            "The scheduler tries again when nodes or pods change."
        )
    return "No scheduler has looked at it yet."


def explain_termination(context: Context, pod: Document) -> str:
    """Return why a deleted pod still exists."""
    node, about = pod["spec"].get("nodeName", ""), f"pods/{key_of(pod)}"
    if get(pod, "status.phase") in FINISHED_PHASES or node not in context.world.machines:
        return explain_finalizers(pod)
    if problem := state_of(context, node, "kubelet"):
        return f"No timer runs. The kubelet of {node} has to confirm that the pod has stopped, but {problem}."
    if timer := find_timer(context, ": hook", about):
        return (
            f"Its preStop hook runs for another {time_left(context, timer)}. "
            "Then its program is asked to stop."
        )
    if timer := find_timer(context, ": grace", about):
        return (
            f"Its program was asked to stop, and has not. It is killed in {time_left(context, timer)}, "
            "when its grace period ends."
        )
    return "The kubelet removes it as soon as its containers have stopped."


def explain_finalizers(document: Document) -> str:
    finalizers = (document["metadata"].get("finalizers") or ())[:ITEMS_MAX]
    return (
        f"No timer runs. It stays until its finalizers are removed: {listed(finalizers)}."
        if finalizers
        else ""
    )


def explain_workload_delay(context: Context, workload: Document) -> str:
    """Return the delay of the first pod of a workload that has one."""
    if workload["spec"].get("paused"):
        return "Its rollout is paused, until somebody resumes it."
    pods = [
        pod
        for pod in context.view.objects("pods", workload["metadata"]["namespace"])
        if document_selects(workload["spec"].get("selector"), pod["metadata"].get("labels"))
    ]
    pods.sort(key=lambda pod: ("deletionTimestamp" in pod["metadata"], is_ready(pod)))
    for pod in pods[:PODS_MAX]:
        if "deletionTimestamp" in pod["metadata"] and workload["kind"] != "StatefulSet":
            break  # only a StatefulSet waits until a deleted pod is gone
        if delay := explain_pod_delay(context, pod):
            return f"It waits for its pod {key_of(pod)}. {delay}"
    status = workload.get("status") or {}
    if status.get("availableReplicas", 0) < status.get("readyReplicas", 0):
        wait = workload["spec"].get("minReadySeconds", 0)
        return f"A new pod counts only when it has been ready for {wait} s (minReadySeconds)."
    active = sum("deletionTimestamp" not in pod["metadata"] for pod in pods)
    is_behind = status.get("observedGeneration") != workload["metadata"].get("generation")
    if is_behind or active != workload["spec"].get("replicas", active):
        return explain_obstacle(context, "controller-manager")
    return ""


def explain_autoscaler_delay(scaler: Document) -> str:
    if (find_condition(scaler, "AbleToScale") or {}).get("reason") == "ScaleDownStabilized":
        window = get(scaler, "spec.behavior.scaleDown.stabilizationWindowSeconds", 300)
        return f"It removes pods only when the load has been low for {window} s, in case the load returns."
    return "It reads the metrics every 15 s, and decides only then."
