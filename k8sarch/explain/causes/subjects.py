"""Says what a thing is, and what it is doing now."""

from typing import Any

from k8sarch.cluster.api.conditions import condition_status
from k8sarch.cluster.api.document import Document, get
from k8sarch.cluster.api.pod_state import is_ready
from k8sarch.cluster.api.resources import BY_PLURAL
from k8sarch.cluster.kernel.component import FROZEN
from k8sarch.cluster.kernel.impairments import SENTENCES
from k8sarch.cluster.runtime.container_states import EXITED, RUNNING

from ..replies import Subject
from .context import Context
from .waiting import LEASES
from .words import capital, counted, duration_of, listed, program, short

ITEMS_MAX = 4  # of the finalizers or taints in a sentence
# Kinds and programs whose term in the glossary is not their own name
TERMS = {
    "Pod": "pod",
    "Node": "node",
    "Namespace": "namespace",
    "api-server": "API server",
    "runtime": "container runtime",
    "network-plugin": "network plugin",
    "balancer": "load balancer",
    "load-balancer": "load balancer",
    "control-plane": "control-plane machine",
    "kube-scheduler": "scheduler",
    "kube-controller-manager": "controller-manager",
}
WAITING_STATES = {  # by the reason for which a container waits
    "CrashLoopBackOff": "Its container keeps stopping, and {node} pauses before the next start.",
    "ErrImagePull": "It cannot start, because {node} cannot download its image.",
    "ImagePullBackOff": "It cannot start, because {node} cannot download its image.",
    "CreateContainerConfigError": "It cannot start, because a setting of its container is missing or wrong.",
}
NOTHING: Subject = {"name": "", "term": "", "state": ""}


def describe_subject(context: Context, table: str, key: str) -> Subject:
    """Describe a machine, a program or an object. `table`: "machines", "components", "leader", or the plural
    of a kind."""
    if table == "machines" and key in context.world.machines:
        role = context.world.machines[key].role
        term = key if role == "outside" else role
        return {"name": key, "term": TERMS.get(term, term), "state": describe_machine(context, key)}
    if table == "components":
        process = key.partition("/")[2]
        state = "" if context.records.hides else describe_program(context, key)
        return {"name": capital(program(key)), "term": TERMS.get(process, process), "state": state}
    if table == "leader":
        state = describe_etcd(context) if key == "etcd" and not context.records.hides else ""
        return {"name": key, "term": TERMS.get(key, key), "state": state}
    if table in BY_PLURAL:
        kind = BY_PLURAL[table].kind
        name = f"{kind} {key.rpartition('/')[2]}"
        return {"name": name, "term": TERMS.get(kind, kind), "state": describe_object(context, table, key)}
    return NOTHING


# Machines and programs


def describe_machine(context: Context, name: str) -> str:
    """Describe a machine, and what the cluster believes about it."""
    node, host = context.object("nodes", name), context.world.machines[name]
    if context.records.hides:
        return describe_node(node) if node else ""
    if not host.power:
        sentences = ["It has no power."]
    elif name in context.world.links.cuts:
        sentences = ["It runs, but is cut off from the network."]
    else:
        sentences = [f"{SENTENCES[fault][0].format(name)}." for fault in host.impairments]
        for each in ("kubelet", "runtime"):
            if node is not None and context.world.is_down(f"{name}/{each}"):
                sentences.append(f"{capital(program(f'/{each}'))} on it does not work.")
    is_broken = not all(context.is_running(f"{name}/{each}") for each in ("kubelet", "runtime"))
    if node is not None and condition_status(node, "Ready") == "True" and is_broken:
        sentences.append("The cluster has not noticed, and still counts it as ready.")
    elif node is not None and host.role == "worker":
        sentences.append(describe_node(node))
    elif host.power and host.role == "control-plane":
        names = ("api-server", "etcd", *LEASES)
        running = [program(f"/{each}") for each in names if not context.world.is_down(f"{name}/{each}")]
        sentences.append(f"It runs {listed(running) or 'no program of the control plane'}.")
    elif host.power and host.role == "worker" and context.view.store() is not None:
        sentences.append("It has not joined the cluster.")
    return " ".join(sentences) or "It runs."


def describe_program(context: Context, address: str) -> str:
    """Describe what a program does, or why it does nothing."""
    machine, _, name = address.partition("/")
    process: Any = context.world.process(address)
    if machine not in context.world.machines:
        return ""
    if not context.world.machines[machine].power:
        return "Nothing: its machine has no power."
    if process is None:
        return "Nothing: it does not run."
    if process.alive == FROZEN:
        return "Nothing: it is frozen."
    if machine in context.world.links.cuts:
        return "It runs, but its machine is cut off from the network."
    match name:
        case "etcd":
            return describe_member(context, process.state)
        case "api-server" if obstacle := find_storage_obstacle(context):
            return f"It runs, but cannot store anything: {obstacle}."
        case "api-server" if not process.is_ready:
            return "It runs, but is not ready: it waits for etcd."
        case "api-server":
            return "It answers requests, and tells all who watch about each change."
        case "scheduler" | "controller-manager":
            return describe_candidate(context, name, is_leader=process.election.leads)
        case "kubelet":
            return describe_kubelet(context, machine)
        case "runtime":
            return "It waits for orders from the kubelet."
        case "kube-proxy":
            return "It watches the Services and their pods, to update the rules of its node."
    return "It runs."


def describe_member(context: Context, state: Any) -> str:
    """Describe a member of etcd by its state of Raft."""
    if state.voters == 1 and state.role == "leader":
        return "It is the only member, so it stores each write by itself."
    majority = f"{state.quorum} of the {state.voters} members"
    if state.role == "leader":
        return f"It is the leader. It accepts a write when {majority} have stored it."
    if not state.leader:
        return f"It has no leader, so it accepts no writes. An election needs {majority}."
    leader = state.leader.partition("/")[0]
    if not context.is_running(state.leader):
        return f"It waits for news from its leader on {leader}, which no longer answers."
    return f"It follows the leader on {leader}, and keeps a copy of each write."


def describe_etcd(context: Context) -> str:
    obstacle = find_storage_obstacle(context)
    if obstacle:
        return f"It accepts no writes: {obstacle}."
    return f"It accepts writes. The member on {context.view.etcd_leader()} leads."


def find_storage_obstacle(context: Context) -> str:
    """Return why etcd can store nothing, or ""."""
    members, store = context.view.etcd_members(), context.view.store()
    running = [member for member in members if not context.world.is_down(member.address)]
    if store is None or not running:
        return "etcd does not run"
    reachable = [member for member in running if context.is_running(member.address)]
    if max(len(reachable), 1) < running[0].state.quorum:
        return "etcd has no majority"
    if not any(member.state.role == "leader" for member in reachable or running):
        return "etcd has no leader"
    return "the database of etcd is full" if store.alarms else ""


def describe_candidate(context: Context, name: str, *, is_leader: bool) -> str:
    """Describe a scheduler or a controller manager."""
    if not is_leader:
        leader = find_leader(context, name)
        if leader:
            return f"It stands by, while {program(leader)} does the work."
        return "It does no work until it gets the Lease that makes it the leader."
    if name == "controller-manager":
        return "Its controllers watch the objects, and act on each difference from what is desired."
    count = sum(not pod["spec"].get("nodeName") for pod in context.stored["pods"].values())
    waiting = "There is 1." if count == 1 else f"There are {count or 'none'}."
    return f"It watches for pods without a node. {waiting}"


def find_leader(context: Context, name: str) -> str:
    """Return the address of the scheduler or controller manager that leads and works, or ""."""
    leaders = (process.address for process in context.view.processes(name) if process.election.leads)
    return next(filter(context.is_running, leaders), "")


def describe_kubelet(context: Context, machine: str) -> str:
    if context.world.is_down(f"{machine}/runtime"):
        return "It runs, but can start and stop nothing: its container runtime does not answer."
    heartbeat = context.view.last_heartbeat(machine)
    work = f"It looks after the pods of {machine}."
    if heartbeat is None:
        return work
    age = context.cluster.now - heartbeat + context.world.machines[machine].clock_skew
    return f"{work} Its last heartbeat was stored {duration_of(age)} ago."


# Objects


def describe_object(context: Context, resource: str, key: str) -> str:
    """Describe an object by what is stored about it; "" if it only holds data."""
    document = context.object(resource, key)
    if document is None:
        is_gone = context.stored["namespaces"] and context.records.versions_of(resource, key)
        return "Nothing: it no longer exists." if is_gone else ""
    if resource == "pods":
        return describe_pod(context, document)
    if "deletionTimestamp" in document["metadata"]:
        return "It was deleted, but has not been removed yet."
    status = document.get("status") or {}
    match resource:
        case "nodes":
            return describe_node(document)
        case "services":
            return describe_service(context, document)
        case "endpointslices":
            return f"It lists {counted(len(document.get('endpoints') or ()), 'pod')}."
        case "deployments" | "replicasets" | "statefulsets":
            return describe_workload(document)
        case "daemonsets":
            nodes = counted(status.get("desiredNumberScheduled", 0), "node")
            return f"It wants a pod on {nodes}. Ready: {status.get('numberReady', 0)}."
        case "jobs" if condition_status(document, "Failed") == "True":
            return "It has failed, and starts no more pods."
        case "jobs" if condition_status(document, "Complete") == "True":
            return "It is complete."
        case "jobs":
            return f"It has {counted(status.get('active', 0), 'pod')} at work."
        case "cronjobs" if document["spec"].get("suspend"):
            return "It is suspended, and creates no Jobs."
        case "cronjobs":
            return f"It creates Jobs on the schedule {document['spec'].get('schedule')}."
        case "horizontalpodautoscalers" if condition_status(document, "ScalingActive") == "False":
            return "It does not scale, because it has no usable metrics."
        case "horizontalpodautoscalers" if "desiredReplicas" in status:
            target = get(document, "spec.scaleTargetRef.name")
            return f"It asks for {counted(status['desiredReplicas'], 'pod')} of {target}."
        case "persistentvolumeclaims":
            return "It has a volume." if status.get("phase") == "Bound" else "It has no volume."
    return ""


def describe_node(node: Document) -> str:
    """Describe what the cluster believes about a node."""
    match condition_status(node, "Ready"):
        case "True" if node["spec"].get("unschedulable"):
            return "It is ready, but cordoned: it gets no new pods."
        case "True":
            taints = sorted({short(taint["key"]) for taint in node["spec"].get("taints", ())[:ITEMS_MAX]})
            if taints:
                return f"It is ready, but has the taint{'s' * (len(taints) > 1)} {listed(taints)}."
            return "It is ready, and can take new pods."
        case "Unknown":
            return "The cluster no longer hears from it, and gives it no new pods."
    return "Its kubelet reports that it is not ready, so it gets no new pods."


def describe_pod(context: Context, pod: Document) -> str:
    """Describe a pod: as it is reported, unless the report is known to be out of date."""
    node, phase = pod["spec"].get("nodeName", ""), get(pod, "status.phase")
    is_deleted = "deletionTimestamp" in pod["metadata"]
    host = None if context.records.hides else context.world.machines.get(node)
    if phase in ("Succeeded", "Failed") and not is_deleted:
        return (
            "It has finished its work." if phase == "Succeeded" else "It has failed, and will not run again."
        )
    if host is not None and not host.power:
        belief = " The cluster still counts it as ready." if is_ready(pod) and not is_deleted else ""
        return f"Nothing: {node} has no power.{belief}"
    if is_deleted:
        return "It was deleted, but has not been removed yet."
    if not node:
        return "It waits for a node. None of its containers exists yet."
    is_running, has_stopped = find_container_states(context, pod)
    if condition_status(context.object("nodes", node) or {}, "Ready") == "Unknown":
        if is_running:
            return f"It still runs on {node}, but the cluster no longer hears from that node."
        return f"The cluster does not know, because it no longer hears from {node}."
    if is_running and node in context.world.links.cuts:
        return f"It runs on {node}, which is cut off from the network."
    if is_ready(pod) and has_stopped:
        return f"Its container on {node} has stopped. The cluster still counts it as ready."
    if is_ready(pod):
        return f"It runs on {node}, and is ready."
    containers = [*get(pod, "status.initContainerStatuses", ()), *get(pod, "status.containerStatuses", ())]
    for container in containers:
        if sentence := WAITING_STATES.get(get(container, "state.waiting.reason")):
            return sentence.format(node=node)
    if phase == "Pending" and is_running:
        return f"It is starting on {node}, and is not ready yet."
    if phase == "Pending":
        return f"It was assigned to {node}, and has not started yet."
    if any(get(container, "state.terminated") for container in get(pod, "status.containerStatuses", ())):
        return f"Its container on {node} has stopped."
    return f"It runs on {node}, but is not ready, so no Service sends it requests."


def find_container_states(context: Context, pod: Document) -> tuple[bool, bool]:
    """Return whether a container of a pod really runs, and whether all that were started have stopped. Both
    are false if the machines are hidden."""
    containers: Any = context.world.process(f"{pod['spec'].get('nodeName')}/containers")
    if context.records.hides or containers is None:
        return False, False
    sandbox = containers.sandboxes.get(pod["metadata"]["uid"])
    states = {process.state for process in sandbox.processes.values()} if sandbox else set()
    return RUNNING in states, states == {EXITED}


def describe_service(context: Context, service: Document) -> str:
    """Describe a Service by its slices."""
    if service["spec"].get("type") == "ExternalName":
        return f"It is another name for {service['spec'].get('externalName')}."
    identity = service["metadata"]["namespace"], service["metadata"]["name"]
    count = sum(
        bool(get(endpoint, "conditions.ready"))
        for endpoint_slice in context.stored["endpointslices"].values()
        if identity == service_of_slice(endpoint_slice)
        for endpoint in endpoint_slice.get("endpoints") or ()
    )
    if count:
        noun = "pod" if service["spec"].get("selector") else "endpoint"
        return f"It leads to {counted(count, noun)} that the cluster counts as ready."
    return "It has no ready pod, so requests to it fail."


def service_of_slice(endpoint_slice: Document) -> tuple[str, str]:
    """Return the namespace and the name of the Service that a slice belongs to."""
    metadata = endpoint_slice["metadata"]
    return metadata["namespace"], (metadata.get("labels") or {}).get("kubernetes.io/service-name", "")


def describe_workload(workload: Document) -> str:
    """Describe a Deployment, a ReplicaSet or a StatefulSet."""
    wanted, status = workload["spec"].get("replicas", 1), workload.get("status") or {}
    ready, existing = status.get("readyReplicas", 0), status.get("replicas", 0)
    if not wanted:
        return "It asks for no pods."
    sentence = (
        f"It asks for {counted(wanted, 'pod')}, and {ready or 'none'} {'are' if ready > 1 else 'is'} ready."
    )
    if workload["kind"] == "Deployment" and status.get("updatedReplicas", 0) < existing:
        return f"{sentence} Its rollout is not finished."
    return sentence
