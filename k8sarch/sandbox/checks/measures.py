"""Measures that decide predictions from the recorded history of the learner's own cluster.

A measure returns Measured once history has decided the question, Begun while a time is still running, and
None otherwise. A number is in seconds of cluster time. A shape is the reference of the machine or component.
A choice is whether the lesson's right choice is what happened.
"""

from collections.abc import Callable
from typing import Any

from k8sarch.cluster import (
    Change,
    MachineWentDown,
    MoveJudged,
    ProcessFrozen,
    ProcessStopped,
    RequestFailed,
)
from k8sarch.explain.events import NODE_UNKNOWN, POD_READY
from k8sarch.sandbox.checks.evidence import DONE, Begun, Evidence, Measured, Write
from k8sarch.sandbox.checks.history import (
    StateChange,
    belongs_to,
    finished_outages,
    learners_commands,
    outages,
    plural,
    pods_deleted_by_hand,
    ready_pods,
    seconds_text,
    stored,
)
from k8sarch.sandbox.checks.leaders import election_after_cut, takeover
from k8sarch.sandbox.checks.machines import PROXY_SYNC_DELAY, find_last_power_cut, replaced
from k8sarch.sandbox.checks.parts import CHECKS
from k8sarch.sandbox.checks.pointing import recorded_shape

SETTLING_TIME = 1_000_000  # a result is shown this much later, when the other components have reacted


def _measure_seconds(begun: int, change: Change, message: str) -> Measured:
    value = (change.at - begun) / 1_000_000
    return Measured(value, begun, change.at, change.number, message)


# Numbers


def seconds_from_power_cut_to_etcd_leader(evidence: Evidence) -> Measured | Begun | None:
    """From the power cut of the leader's machine to the next successful election in etcd."""
    cut, election = election_after_cut(evidence)
    if cut is None or election is None:
        return Begun(cut.at) if cut else None
    member = election.fact.member.partition("/")[0]
    return _measure_seconds(
        cut.at, election, f"{member} was elected {seconds_text(election.at - cut.at)} after the power cut"
    )


def seconds_from_kubelet_crash_to_unknown(evidence: Evidence, machine: str) -> Measured | Begun | None:
    """From the start of an outage of the machine's kubelet to Ready=Unknown of its node, while the machine
    keeps running. An outage that ends sooner does not count."""
    cuts = {change.at for change in evidence.of(MachineWentDown) if change.fact.machine == machine}
    unknowns = evidence.find(NODE_UNKNOWN, {"name": machine})
    for host, begun, ended in outages(evidence, "kubelet"):
        if host != machine or begun in cuts:
            continue
        unknown = next((change for change in unknowns if change.at > begun), None)
        if unknown is not None and (ended is None or unknown.at <= ended):
            silence = seconds_text(unknown.at - begun)
            message = f"{machine} became Unknown {silence} after its kubelet stopped"
            return _measure_seconds(begun, unknown, message)
        if ended is None:
            return Begun(begun)
    return None


def seconds_from_power_cut_to_replacements_ready(evidence: Evidence, machine: str) -> Measured | Begun | None:
    """From the power cut of the machine until each of its pods had a ready replacement elsewhere."""
    cut = find_last_power_cut(evidence, machine)
    if cut is None:
        return None
    pods, ready = replaced(evidence, machine, cut.at)
    if not ready:
        return Begun(cut.at) if pods else None
    last = ready[-1]
    return _measure_seconds(
        cut.at, last, f"the last replacement was ready {seconds_text(last.at - cut.at)} after the power cut"
    )


def seconds_from_crash_to_next_leader(evidence: Evidence, program: str) -> Measured | Begun | None:
    """From the crash of a program's leading copy until the next copy holds its Lease."""
    crashed, taken = takeover(evidence, program)
    if crashed is None or taken is None:
        return Begun(crashed[1]) if crashed else None
    machine, delay = taken.fact.leader.partition("/")[0], seconds_text(taken.at - crashed[1])
    message = f"the {program} on {machine} took the Lease {delay} after the failure"
    return _measure_seconds(crashed[1], taken, message)


# Shapes


def node_that_the_scheduler_prefers(evidence: Evidence) -> Measured | None:
    """The worker that the scheduler would have chosen for the first pod that the learner had to bind."""
    for change in evidence.of(MoveJudged):
        verb, _, node = change.fact.expected.partition(" ")
        if verb == "bind":
            message = f"{node} had the highest score"
            moved_at = change.fact.moved_at
            return Measured(f"machines/{node}", moved_at, moved_at + SETTLING_TIME, change.number, message)
    return None


# Choices


def replaced_by_a_new_name(evidence: Evidence, workload: str) -> Measured | None:
    """After a person deleted a pod, as many pods as desired are ready, and one of them has a new name."""
    deleted, created = _find_replacement(evidence, workload)
    desired = evidence.now["workloads"].get(workload, {}).get("desired", 0)
    ready = ready_pods(evidence, workload)
    if deleted is None or created is None or created.fact.key not in ready or len(ready) < desired:
        return None
    became_ready = evidence.find(POD_READY, {"key": created.fact.key})
    return Measured(
        True,
        deleted.at,
        min(became_ready[0].at + SETTLING_TIME, evidence.at) if became_ready else evidence.at,
        created.number,
        f"{plural(len(ready), 'pod')} are ready, and {created.fact.key} is new",
    )


def nobody_noticed_the_outage(evidence: Evidence, process: str, seconds: str) -> Measured | None:
    """While the process was down for that long, no request of the shop failed."""
    span = int(seconds) * 1_000_000
    for machine, since, until in outages(evidence, process):
        end = evidence.at if until is None else until
        if end - since < span:
            continue
        failed = [change for change in evidence.of(RequestFailed) if since <= change.at < end]
        last = failed[-1] if failed else next(iter(_find_outage_start(evidence, machine, since)), None)
        return Measured(
            not failed,
            since,
            min(end, since + span),
            last.number if last else 0,
            f"{plural(len(failed), 'request') if failed else 'no request'} failed in the "
            f"{'first ' if until is None else ''}{seconds_text(end - since)} of the outage",
        )
    return None


def nobody_followed_up(evidence: Evidence, workload: str) -> Measured | None:
    """While the controller-manager was down, a deleted pod was not replaced and requests to it failed."""
    for _, since, end in finished_outages(evidence, "controller-manager"):
        deleted = [change for change in pods_deleted_by_hand(evidence, workload) if since < change.at < end]
        if not deleted or end - deleted[0].at < 15_000_000:
            continue
        created = [
            change
            for change in stored(evidence, "pods", "created")
            if belongs_to(change, workload) and deleted[0].at < change.at < end
        ]
        failed = [change for change in evidence.of(RequestFailed) if deleted[0].at < change.at < end]
        return Measured(
            not created and bool(failed),
            deleted[0].at,
            failed[-1].at if failed else end,
            (failed or created or deleted)[0].number,
            f"{plural(len(created), 'pod') if created else 'no pod'} replaced the deleted one in "
            f"{seconds_text(end - deleted[0].at)}, and {plural(len(failed), 'request')} failed",
        )
    return None


def only_requests_by_way_of(evidence: Evidence, machine: str) -> Measured | None:
    """While kube-proxy was frozen on the machine and a pod was replaced, only requests through that machine
    failed."""
    for host, since, until in finished_outages(evidence, "kube-proxy"):
        deleted = [change for change in pods_deleted_by_hand(evidence) if since < change.at < until]
        if host != machine or not deleted or until - deleted[0].at < 15_000_000:
            continue
        failed = [
            change
            for change in evidence.of(RequestFailed)
            if deleted[0].at + PROXY_SYNC_DELAY < change.at < until
        ]
        others = [change for change in failed if change.fact.by != machine]
        if failed:
            return Measured(
                not others,
                deleted[0].at,
                failed[-1].at,
                failed[0].number,
                f"{plural(len(failed), 'request')} failed, "
                f"{len(failed) - len(others) if others else 'all'} of them through {machine}",
            )
    return None


# Any check as a measure


def happened(evidence: Evidence, check: str, message: str, **arguments: Any) -> Measured | None:
    """The lesson's right choice is what happened if this check is done. `message`: the result as a
    sentence."""
    state = CHECKS[check](evidence, evidence.arrival, **arguments)
    if state.at is None or state.name != DONE:
        return None
    begun = max(
        (command.at for command in learners_commands(evidence) if command.at <= state.at),
        default=evidence.arrival,
    )
    return Measured(True, begun, state.at, _change_at(evidence, state.at), message)


def _change_at(evidence: Evidence, at: int) -> int:
    """Return the number of the last change up to that instant."""
    return next((change.number for change in reversed(evidence.changes) if change.at <= at), 0)


# Queries that several measures use


def _find_replacement(evidence: Evidence, workload: str) -> tuple[Write | None, Write | None]:
    """Return the first deletion of one of the workload's pods by a person, and the creation of the next
    pod."""
    for deleted in pods_deleted_by_hand(evidence, workload):
        created = next(
            (
                change
                for change in stored(evidence, "pods", "created")
                if belongs_to(change, workload) and change.at > deleted.at
            ),
            None,
        )
        return deleted, created
    return None, None


def _find_outage_start(evidence: Evidence, machine: str, since: int) -> list[Change]:
    """Return the change that started an outage on that machine."""
    stops: list[Change[StateChange]] = evidence.of(ProcessStopped, ProcessFrozen, MachineWentDown)
    return [change for change in stops if change.at == since and change.fact.machine == machine]


MEASURES: dict[str, Callable[..., Measured | Begun | None]] = {
    measure.__name__: measure
    for measure in (
        seconds_from_power_cut_to_etcd_leader,
        seconds_from_kubelet_crash_to_unknown,
        seconds_from_power_cut_to_replacements_ready,
        seconds_from_crash_to_next_leader,
        node_that_the_scheduler_prefers,
        replaced_by_a_new_name,
        nobody_noticed_the_outage,
        nobody_followed_up,
        only_requests_by_way_of,
        recorded_shape,
        happened,
    )
}
