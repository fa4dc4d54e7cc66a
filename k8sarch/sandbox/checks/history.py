"""Queries on the recorded changes that several checks use."""

import re
from collections.abc import Iterable, Iterator

from k8sarch.cluster import (
    CableCut,
    CableJoined,
    Change,
    CommandGiven,
    MachineCameUp,
    MachineWentDown,
    ProcessFrozen,
    ProcessStarted,
    ProcessStopped,
    ProcessThawed,
    condition_status,
    extract_typed_text,
)
from k8sarch.sandbox.checks.evidence import Evidence, Write
from k8sarch.sandbox.projection.commands import is_read_only

NAMES = {"kube-proxy": "kube-proxy", "etcd": "etcd", "api-server": "The API server"}
StateChange = (
    ProcessStopped
    | ProcessFrozen
    | MachineWentDown
    | CableCut
    | ProcessStarted
    | ProcessThawed
    | MachineCameUp
    | CableJoined
)
DOWNLOAD = re.compile(r"scp [\w@-]+:\S+ (?!\S*\.kube/config)[^\s:]+")  # unless it replaces the kubeconfig


def stored(evidence: Evidence, resource: str, verb: str | None = None) -> Iterator[Write]:
    """Writes of objects of `resource`, oldest first."""
    for change in evidence.stored(resource):
        if verb is None or change.fact.verb == verb:
            yield change


def app_of(workload: str) -> str:
    """Return the app that a workload like shop/web runs: its own name."""
    return workload.rpartition("/")[2]


def belongs_to(change: Write, workload: str) -> bool:
    """Whether the written pod belongs to the workload."""
    namespace, _, name = workload.partition("/")
    return change.fact.namespace == namespace and change.fact.name.startswith(f"{name}-")


def pods_deleted_by_hand(evidence: Evidence, workload: str = "") -> list[Write]:
    """Return the write with which a person deleted each pod of the workload, or of any workload; oldest
    first.

    Counts writes instead of commands, because a command with a wrong name deletes nothing.
    """
    first: dict[str, Write] = {}
    for change in stored(evidence, "pods"):
        metadata = change.fact.document["metadata"]
        if change.fact.verb == "deleted" or metadata.get("deletionTimestamp"):
            first.setdefault(metadata["uid"], change)
    return [
        change
        for change in first.values()
        if not change.fact.by.startswith("system:") and (not workload or belongs_to(change, workload))
    ]


def outages(evidence: Evidence, process: str) -> list[tuple[str, int, int | None]]:
    """Return (machine, start, end or None) of the times at which a process was killed, frozen, or without
    power."""
    open_since: dict[str, int] = {}
    finished: list[tuple[str, int, int | None]] = []
    changes: list[Change[StateChange]] = evidence.of(
        ProcessStopped, ProcessFrozen, ProcessStarted, ProcessThawed, MachineWentDown, MachineCameUp
    )
    for change in changes:
        fact = change.fact
        if getattr(fact, "process", process) != process:
            continue
        is_component = f"{fact.machine}/{process}" in evidence.now.get("components", ())
        if isinstance(fact, MachineCameUp) and is_component:
            continue  # the process starts later
        if isinstance(fact, ProcessStopped | ProcessFrozen | MachineWentDown):
            open_since.setdefault(fact.machine, change.at)
        elif fact.machine in open_since:
            finished.append((fact.machine, open_since.pop(fact.machine), change.at))
    return finished + [(machine, since, None) for machine, since in open_since.items()]


def finished_outages(evidence: Evidence, process: str) -> list[tuple[str, int, int]]:
    """Return the outages that are over, as (machine, start, end). Nothing in them changes any more."""
    return [
        (machine, since, until) for machine, since, until in outages(evidence, process) if until is not None
    ]


def ready_pods(evidence: Evidence, workload: str, node: str | None = None) -> list[str]:
    """Return the keys of the workload's pods that are ready now and not being deleted."""
    namespace, _, name = workload.partition("/")
    return [
        key
        for key, pod in evidence.now["pods"].items()
        if key.startswith(f"{namespace}/{name}-")
        and pod["ready"]
        and pod["deleting"] is None
        and node in (None, pod["node"])
    ]


def plural(count: int, word: str) -> str:
    """`1 pod`, `2 pods`."""
    return f"{count} {word}" if count == 1 else f"{count} {word}s"


def seconds_text(span: int) -> str:
    """`353.4 s`, from microseconds."""
    return f"{span / 1_000_000:.1f} s"


def bindings(evidence: Evidence, workload: str) -> Iterator[Write]:
    """Yield the write that assigned a node to each pod of the workload, oldest first."""
    seen: set[str] = set()
    for change in stored(evidence, "pods", "updated"):
        key = change.fact.key
        if belongs_to(change, workload) and change.fact.document["spec"].get("nodeName") and key not in seen:
            seen.add(key)
            yield change


def join_names(names: Iterable[str]) -> str:
    """`a`, `a and b`, `a, b and c`."""
    *all_but_last, last = names
    return f"{', '.join(all_but_last)} and {last}" if all_but_last else last


# The learner, and the instants at which something was so


def learners_commands(evidence: Evidence) -> list[Change[CommandGiven]]:
    """Return the commands with which the learner changed the cluster, oldest first."""
    return [change for change in commands(evidence) if is_own(change)]


def commands(evidence: Evidence) -> list[Change[CommandGiven]]:
    """Return the commands that changed the cluster, oldest first."""
    return [
        change
        for change in evidence.of(CommandGiven)
        if not is_read_only(change.fact.line) and change.number not in evidence.failed
    ]


def is_inspection(line: str) -> bool:
    """Whether a command only reads, runs a program in a container, or copies a file from a machine."""
    typed = extract_typed_text(line)
    return is_read_only(line) or typed.startswith("kubectl exec ") or DOWNLOAD.fullmatch(typed) is not None


def is_own(command: Change[CommandGiven]) -> bool:
    """Whether the learner gave the command, and not an instructor or, before, a colleague."""
    return command.fact.sender == "learner"


def is_colleagues(change: Change) -> bool:
    """Whether this is a command that the cluster's own spec contains; see ClusterSpec."""
    return isinstance(change.fact, CommandGiven) and change.fact.sender == "colleague"


def is_learners(evidence: Evidence, at: int) -> bool:
    """Whether what happened at that instant counts as the learner's: the last command until then is theirs,
    or a fault for their whole class. A branch with other commands of an instructor is never judged."""
    earlier = [change for change in commands(evidence) if change.at <= at]
    return bool(earlier) and not is_colleagues(earlier[-1])


def first_instant(states: Iterable[tuple[int, bool]], since: int) -> int | None:
    """Return the first instant from `since` on at which something was so, or None. `states`: (instant,
    whether it is so from then on), oldest first."""
    start: int | None = None
    for at, holds in states:
        if start is not None and at > since:
            return max(start, since)
        start = at if holds else None
    return None if start is None else max(start, since)


def replica_counts(evidence: Evidence, workload: str) -> Iterator[tuple[int, int, int]]:
    """Yield (instant, ready pods, desired pods) of the Deployment after each change of them. A pod that is
    being deleted is not ready."""
    ready: set[str] = set()
    desired = 0
    for change in evidence.stored("deployments", "pods"):
        document, is_gone = change.fact.document, change.fact.verb == "deleted"
        if change.fact.key == workload and change.fact.resource == "deployments":
            desired = 0 if is_gone else document["spec"].get("replicas", 1)
        elif belongs_to(change, workload) and change.fact.resource == "pods":
            is_gone = is_gone or "deletionTimestamp" in document["metadata"]
            if condition_status(document, "Ready") == "True" and not is_gone:
                ready.add(change.fact.key)
            else:
                ready.discard(change.fact.key)
        else:
            continue
        yield change.at, len(ready), desired


def hold_duration(seconds: str) -> int:
    """Return how long something has to last, in microseconds. The clock stops that long after the learner's
    command, and what the command does begins some milliseconds later."""
    return int(seconds) * 1_000_000 - 50_000


def program(process: str) -> str:
    """Return the name of a program, as a sentence begins with it."""
    return NAMES.get(process, f"The {process}")


def find_restart(evidence: Evidence, process: str, since: int, machine: str = "") -> int | None:
    """Return the instant, from `since` on, at which the process began to run again, or None."""
    ends = [until for host, _, until in outages(evidence, process) if machine in ("", host)]
    if not ends or None in ends:
        return None
    last_end = max(filter(None, ends), default=0)
    return last_end if last_end >= since else None
