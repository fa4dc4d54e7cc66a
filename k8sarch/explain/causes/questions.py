"""Answers the questions about each kind of thing: finds the change that gave it its state, and adds other
facts."""

from typing import cast

from k8sarch.cluster.api.conditions import condition_status
from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.pod_state import FINISHED_PHASES, is_ready
from k8sarch.cluster.api.resources import BY_PLURAL
from k8sarch.cluster.apiserver.facts import (
    CacheFilled,
    ObjectStored,
    OverloadBegan,
    OverloadEnded,
    RequestsRejected,
    StoreLost,
)
from k8sarch.cluster.apiserver.transitions import (
    MarkedForDeletion,
    Scaled,
    StatusChanged,
)
from k8sarch.cluster.client.facts import LeadershipAcquired, LeadershipLost
from k8sarch.cluster.client.leader_election import Candidate
from k8sarch.cluster.etcd.facts import LeaderElected, LeaderFollowed, LeaderLost, LeaderSteppedDown
from k8sarch.cluster.kernel.facts import MachineRemoved
from k8sarch.cluster.kernel.journal import Change, Fact
from k8sarch.cluster.kubelet.facts import (
    ContainerBackedOff,
    NodeReadinessReported,
    NodeRegistered,
    PodRejected,
    ProbeFailed,
    ReadinessChanged,
    RuntimeAnswered,
    RuntimeFellSilent,
)
from k8sarch.cluster.outside.facts import BackendDown, BackendUp
from k8sarch.cluster.proxy.facts import RulesRemoved, RulesSynced
from k8sarch.cluster.runtime.facts import ContainerStopped

from ..scope import component_of
from .context import Answer, Context, UnknownReference
from .delays import explain_delay
from .evidence import table
from .fields import MISSING, parts_of, shown, value_at
from .missing import explain_missing_endpoint, explain_unscheduled
from .records import Write
from .requests import request_answer
from .sentences import new_readiness
from .stops import last_obstacle, why_stopped
from .subjects import find_container_states
from .waiting import LEASES, last_stop_number, list_absent, waits
from .words import program, seconds_of

LEADER_FACTS = (LeaderElected, LeaderFollowed, LeaderSteppedDown, LeaderLost)
LEASE_FACTS: tuple[type[LeadershipAcquired | LeadershipLost], ...] = (LeadershipAcquired, LeadershipLost)
PROGRAM_FACTS: dict[
    str, tuple[tuple[type[Fact], str], ...]
] = {  # (fact, the field with the program or its machine)
    "api-server": (
        (CacheFilled, "server"),
        (StoreLost, "server"),
        (OverloadBegan, "server"),
        (RequestsRejected, "server"),
        (OverloadEnded, "server"),
        (BackendDown, "backend"),
        (BackendUp, "backend"),
    ),
    "kube-proxy": ((RulesSynced, "node"), (RulesRemoved, "node")),
    "kubelet": (
        (NodeRegistered, "node"),
        (NodeReadinessReported, "node"),
        (RuntimeFellSilent, "node"),
        (RuntimeAnswered, "node"),
    ),
}


def significant_version(context: Context, resource: str, key: str) -> Change | None:
    """Return the newest revision of an object that changed more than a detail of its status."""
    versions = context.records.versions_of(resource, key)
    notable = [version for version in versions if is_notable(version.fact)]
    about_readiness = [version for version in notable if new_readiness(version.fact)]
    candidates = about_readiness or notable or versions
    return candidates[-1] if candidates else None


def is_notable(fact: ObjectStored) -> bool:
    return not fact.routine and bool(fact.transitions) and not fact.find(StatusChanged)


# Pods


def pod(context: Context, key: str) -> Answer:
    """Explain why a pod is here, waits, or is gone."""
    address = "" if context.records.hides else component_of(key)
    if address.partition("/")[0] in context.world.machines and context.world.process(address) is None:
        return explain_component(context, address)
    document = context.object("pods", key)
    change = significant_version(context, "pods", key)
    if document is None:
        return explain_missing_object(context, "pods", key)
    node, status = document["spec"].get("nodeName", ""), document.get("status") or {}
    if document["metadata"].get("deletionTimestamp"):
        return explain_terminating(context, key, node)
    if not node:
        return explain_unscheduled(context, key, document)
    ready = is_ready(document)
    phase = status.get("phase", "Pending")
    if phase in FINISHED_PHASES:
        return Answer(f"Why has {key} {phase.lower()} on {node}?", context.change(change))
    if phase == "Pending" or not ready:
        return explain_not_ready(context, key, node, phase, context.change(change))
    _, has_stopped = find_container_states(context, document)
    if has_stopped:
        return Answer(f"Why has the container of {key} stopped?", newest_about(context, key))
    return Answer(f"Why is {key} ready on {node}?", context.change(change))


def explain_not_ready(context: Context, key: str, node: str, phase: str, number: int) -> Answer:
    """Explain why a pod that has a node is not ready."""
    word = "starting" if phase == "Pending" else "not ready"
    newest = newest_about(context, key)
    answer = Answer(f"Why is {key} {word} on {node}?", max(number, newest))
    answer.waits = waits(context, (key, context.object("pods", key)["metadata"]["uid"]))  # type: ignore[index]
    answer.absent = list_absent(context, ("kubelet", "runtime"), (node,))[::-1]
    return answer


def newest_about(context: Context, key: str) -> int:
    """Return the newest change on the node about a pod: a back-off, a failed probe, a rejection."""
    return context.change(
        context.records.last(
            ContainerBackedOff,
            ContainerStopped,
            ReadinessChanged,
            PodRejected,
            ProbeFailed,
            pod=key,
        )
    )


def explain_terminating(context: Context, key: str, node: str) -> Answer:
    """Explain why a pod that is marked for deletion still exists."""
    versions = context.records.versions_of("pods", key)
    marked = [version for version in versions if version.fact.find(MarkedForDeletion)]
    answer = Answer(f"Why is {key} being deleted?", context.change(marked[-1] if marked else None))
    if node:
        answer.absent = list_absent(context, ("kubelet",), (node,))
        answer.waits = waits(context, (key,))
    return answer


def explain_missing_object(context: Context, resource: str, key: str) -> Answer:
    """Explain why an object does not exist, from its last recorded change."""
    versions = context.records.versions_of(resource, key)
    noun = BY_PLURAL[resource].kind if resource in BY_PLURAL else resource
    if not versions:
        return Answer(f"Why is there no {noun} {key}?", missing=f"Nothing is recorded about {noun} {key}.")
    return Answer(f"Why is {key} gone?", versions[-1].number)


# Nodes, machines, programs


def node(context: Context, name: str) -> Answer:
    """Explain the Ready condition of a node."""
    document = context.object("nodes", name)
    if document is None:
        return explain_missing_object(context, "nodes", name)
    ready = condition_status(document, "Ready") or "not said"
    answer = Answer(
        f"Why does the cluster believe {name} is Ready={ready}?",
        context.change(significant_version(context, "nodes", name)),
    )
    absences = list_absent(context, ("kubelet",), (name,))
    if absences and ready == "True":
        answer.message = (
            f"This belief is wrong: {absences[0]['so']}. Its last heartbeat is not old enough yet."
        )
        answer.waits = waits(context, (name,))
        answer.absent = absences
        answer.number = last_stop_number(context, absences) or answer.number
    elif absences:
        answer.absent, answer.message = absences, why_stopped(context, absences[0]["process"])
    return answer


def machine(context: Context, name: str) -> Answer:
    """Explain why a machine is running, without power, or cut off."""
    host = context.world.machines.get(name)
    if host is None:
        change = context.records.last(MachineRemoved, machine=name)
        return Answer(
            f"Why is there no machine {name}?",
            context.change(change),
            missing="" if change else f"There is no machine {name[:40]} in this cluster.",
        )
    if host.impairments and not context.world.is_down(name):
        return Answer(f"What is wrong with {name}?", max(host.impairments.values()))
    if (
        host.role == "worker"
        and not context.world.is_down(name)
        and is_troubled(context.object("nodes", name))
    ):
        return node(context, name)
    word = "without power" if not host.power else "cut off" if name in context.world.links.cuts else "running"
    return Answer(f"Why is {name} {word}?", context.world.state_changes.get(name, 0))


def is_troubled(document: Document | None) -> bool:
    """Whether a Node exists and is not ready."""
    return document is not None and condition_status(document, "Ready") != "True"


def explain_component(context: Context, address: str) -> Answer:
    """Explain the state of a program: stopped, leading, following, or with new rules."""
    name, _, process = address.partition("/")
    host = context.world.machines.get(name)
    if host is None or process not in host.programs:
        raise UnknownReference(f"There is no program {address[:80]!r} in this cluster.")
    changes = context.world.state_changes
    state = max(changes.get(address, 0), 0 if host.power else changes.get(name, 0))
    last = last_of_program(context, address, name, process)
    title = program(address)
    running = context.world.process(address) is not None
    answer = Answer(phrase_question(title, last), max(state, context.change(last)) or changes.get(name, 0))
    if not running:
        answer.title, answer.number = f"Why does {title} not run?", last_obstacle(context, address)
        answer.message = why_stopped(context, address)
    answer.absent = list_absent(context, (process,), (name,))
    answer.waits = [timer for timer in waits(context) if timer["owner"] == address]
    return answer


def phrase_question(name: str, last: Change | None) -> str:
    """Return the question about a running program that its last decision answers."""
    match last and last.fact:
        case LeaderElected() | LeadershipAcquired():
            return f"Why does {name} lead?"
        case LeaderFollowed():
            return f"Why does {name} follow?"
        case None:
            return f"Why does {name} run?"
    return "What happened to it last, and why?"


def last_of_program(context: Context, address: str, machine_name: str, process: str) -> Change | None:
    """Return the last decision of a program, or the last event that affected it."""
    if process == "etcd":
        return context.records.last(*LEADER_FACTS, member=address)
    if process in LEASES:
        return context.records.last(*LEASE_FACTS, leader=address)
    changes = []
    for kind, field in PROGRAM_FACTS.get(process, ()):
        changes += [
            change
            for change in context.records.of_fact(kind)
            if getattr(change.fact, field) == (machine_name if field == "node" else address)
            and not context.view.scope.omits_object(getattr(change.fact, "service", ""))
        ]
    return max(changes, key=lambda change: change.number, default=None)


def explain_leader(context: Context, of: str) -> Answer:
    """Explain the last change of leadership, of etcd or of a lease."""
    if of == "etcd":
        election = context.records.last(LeaderElected)
        fact = election.fact if election else None
        title = (
            f"Why does etcd on {fact.member.partition('/')[0]} lead?"
            if fact
            else "Why does nobody lead etcd?"
        )
        answer = Answer(title, context.change(election))
        current_leader = context.view.etcd_leader()
        if fact is None or (current_leader is not None and current_leader == fact.member.partition("/")[0]):
            return answer
        lost = context.records.last(LeaderSteppedDown, LeaderLost)
        answer = Answer(
            "Why does nobody lead etcd?"
            if current_leader is None
            else f"Why does etcd on {current_leader} lead?",
            context.change(lost),
        )
    elif of in ("kube-scheduler", "kube-controller-manager"):
        change = context.records.last(*LEASE_FACTS, lease=of)
        if change is None or isinstance(change.fact, LeadershipLost):
            answer = Answer(f"Why does nobody lead {of}?", context.change(change))
        elif is_leading(context, change.fact.leader):
            answer = Answer(f"Why does {program(change.fact.leader)} lead {of}?", context.change(change))
        else:
            changes = context.world.state_changes
            number = max(
                changes.get(name, 0) for name in (change.fact.leader, change.fact.leader.partition("/")[0])
            )
            answer = Answer(f"Why does nobody lead {of}?", number)
            answer.waits = waits(context, (of,))
    else:
        raise UnknownReference(
            f"Nobody leads {of[:40]!r}; ask about etcd, kube-scheduler or kube-controller-manager."
        )
    program_name = of.removeprefix("kube-")
    answer.absent = list_absent(context, (program_name,))
    return answer


def is_leading(context: Context, address: str) -> bool:
    """Whether the process holds its Lease and acts as leader."""
    process = cast("Candidate | None", context.world.process(address))
    return process is not None and process.election.leads


def service(context: Context, key: str) -> Answer:
    """Explain the endpoints of a Service."""
    name = key.rpartition("/")[2]
    title = f"Why does Service {name} lead to these pods?"
    slices = [
        version
        for (resource, _), versions in context.records.versions.items()
        if resource == "endpointslices"
        for version in versions
        if service_of(version) == key
    ]
    change = max(slices, key=lambda version: version.number, default=None)
    if context.object("services", key) is None:
        return explain_missing_object(context, "services", key)
    return Answer(
        title, context.change(change) or context.change(significant_version(context, "services", key))
    )


def service_of(change: Write) -> str:
    """Return the Service that a slice belongs to."""
    fact = change.fact
    name = (fact.document["metadata"].get("labels") or {}).get("kubernetes.io/service-name")
    return f"{fact.namespace}/{name}"


# Changes, objects, fields


def change_answer(context: Context, text: str) -> Answer:
    """Explain one change."""
    if not (text.isascii() and text.isdigit() and len(text) < 16):
        return Answer("Why did this happen?", missing="That is not the number of a change.")
    number = int(text)
    if context.records.find(number) is None and not context.records.is_forgotten(number):
        return Answer("Why did this happen?", missing="There is no such change yet.")
    return Answer("Why did this happen?", number)


def object_answer(context: Context, resource: str, key: str) -> Answer:
    """Explain the state of an object, or why it is gone."""
    explain = {"pods": pod, "nodes": node, "services": service}.get(resource)
    if explain is not None:
        return explain(context, key)
    document = context.object(resource, key)
    if document is None:
        return explain_missing_object(context, resource, key)
    if resource == "horizontalpodautoscalers" and (scaling := find_last_scaling(context, document)):
        return Answer("Why was the number of pods last changed?", scaling.number)
    return Answer(
        "What happened to it last, and why?",
        context.change(significant_version(context, resource, key)),
    )


def find_last_scaling(context: Context, scaler: Document) -> Write | None:
    """Return the last write that scaled the target of an autoscaler."""
    target = scaler["spec"]["scaleTargetRef"]
    key = f"{scaler['metadata']['namespace']}/{target['name']}"
    versions = context.records.versions_of(f"{target['kind'].lower()}s", key)
    return next((version for version in reversed(versions) if version.fact.find(Scaled)), None)


def field_answer(context: Context, resource: str, key: str, path: str) -> Answer:
    """Explain the value of a field: which revision set it."""
    try:
        parts = parts_of(path)
    except ValueError as error:
        raise UnknownReference(str(error)) from error
    kind = BY_PLURAL[resource].kind
    all_versions = context.records.versions_of(resource, key)
    versions: list[Write] = []
    for version in all_versions:
        versions = [] if version.fact.verb == "created" else versions
        versions.append(version)
    if not versions or not parts:
        return Answer(
            f"Why is {path} of {kind} {key} what it is?",
            missing=f"No revision of {kind} {key} is kept." if not versions else "No field was named.",
        )
    current = value_at(versions[-1].fact.document, parts)
    setter = versions[-1]
    for version in reversed(versions[:-1]):
        if value_at(version.fact.document, parts) != current:
            break
        setter = version
    value = shown(current)
    title = (
        f"Why is {path} of {kind} {key} {value}?"
        if current is not MISSING
        else f"Why does {kind} {key} have no {path}?"
    )
    if resource == "pods" and path == "spec.nodeName" and current is not MISSING:
        title = f"Why is {key} on {value}?"
    answer = Answer(title, setter.number)
    fact = setter.fact
    if setter is versions[0] and fact.verb != "created":
        answer.message = f"It had this value already in revision {fact.revision}, the oldest that is kept."
        answer.number = 0
        answer.missing = "The revision that set it is too old and no longer in the record."
        return answer
    before = versions[versions.index(setter) - 1] if setter is not versions[0] else None
    previous = value_at(before.fact.document, parts) if before is not None else MISSING
    answer.message = f"Before revision {fact.revision}, it was {shown(previous)}."
    if before is None:
        answer.message = "It has had this value since the object was created."
    answer.tables.append(
        table("diff", f"The field {path}", ["rev", "at", "value"], field_history(versions, parts))
    )
    return answer


def field_history(alive: list[Write], parts: list[str]) -> list[list[str]]:
    """Return the last twelve values of a field, newest first."""
    rows: list[list[str]] = []
    last: object = None
    for version in alive:
        value = value_at(version.fact.document, parts)
        if not rows or value != last:
            rows.append([str(version.fact.revision), seconds_of(version.at), shown(value)])
            last = value
    return rows[::-1][:12]


# Waiting


def waiting_answer(context: Context, table_name: str, key: str) -> Answer:
    """Explain why nothing has happened yet, to one thing or at all."""
    about: tuple[str, ...] = (key,) if key else ()
    programs: tuple[str, ...] = ()
    machines: tuple[str, ...] = ()
    match table_name:
        case "pods":
            document = context.object("pods", key)
            node_name = ((document or {}).get("spec") or {}).get("nodeName", "")
            uid = ((document or {}).get("metadata") or {}).get("uid", "")
            about = tuple(word for word in (key, uid) if word)
            machines, programs = ((node_name,), ("kubelet", "runtime")) if node_name else ((), ("scheduler",))
        case "nodes" | "machines":
            machines = (key,)
        case "components":
            machines, programs = (key.partition("/")[0],), (key.partition("/")[2],)
    timers = waits(context, about)
    absences = list_absent(context, programs, machines)
    answer = Answer(
        f"Why has nothing happened yet to {key}?" if key else "Why has nothing happened yet?",
        last_stop_number(context, absences),
    )
    answer.waits, answer.absent = timers, absences
    if not answer.number:
        answer.number = next((timer["number"] for timer in timers if timer["yours"]), 0)
    answer.message = explain_delay(context, table_name, key) or "It waits for nothing."
    return answer


__all__ = [
    "change_answer",
    "explain_component",
    "field_answer",
    "explain_leader",
    "machine",
    "explain_missing_endpoint",
    "node",
    "object_answer",
    "pod",
    "request_answer",
    "service",
    "waiting_answer",
]
