"""Checks about leaders: etcd's by election, those of the scheduler and the controller-manager by Lease."""

from k8sarch.cluster import (
    Change,
    LeaderElected,
    LeadershipAcquired,
    LeadershipLost,
    MachineWentDown,
    ProcessStopped,
    machine_of,
)
from k8sarch.sandbox.checks import status
from k8sarch.sandbox.checks.evidence import Evidence, PartState, done, missed, todo, working

LEASES = {"scheduler": "kube-scheduler", "controller-manager": "kube-controller-manager"}


def etcd_leader_replaced(evidence: Evidence, since: int) -> PartState:
    """The learner cut the power of the machine whose etcd led, and another member leads."""
    cut, election = election_after_cut(evidence, since)
    if election is not None:
        return done(
            election.at, f"etcd on {machine_of(election.fact.member)} leads term {election.fact.term}."
        )
    if cut is not None:
        return working(status.etcd(evidence))
    for other in evidence.of(MachineWentDown):
        if other.at >= since and not evidence.now["machines"].get(other.fact.machine, {}).get("power"):
            return missed(other.at, f"{other.fact.machine} was not the leader of etcd.")
    return todo(status.etcd(evidence))


def leader_replaced(evidence: Evidence, since: int, program: str) -> PartState:
    """The learner stopped the leading copy of the program, and another one holds its Lease."""
    crashed, acquisition = takeover(evidence, program, since)
    if acquisition is not None:
        return done(acquisition.at, f"The {program} on {acquisition.fact.leader.partition('/')[0]} leads.")
    return (todo if crashed is None else working)(status.leader(evidence, program))


def election_after_cut(
    evidence: Evidence, since: int = 0
) -> tuple[Change | None, Change[LeaderElected] | None]:
    """Return the first power cut, from `since` on, of a machine whose etcd led, and the next election."""
    elected = evidence.of(LeaderElected)
    for cut in evidence.of(MachineWentDown):
        before = [change for change in elected if change.at < cut.at]
        was_leader = before and machine_of(before[-1].fact.member) == cut.fact.machine
        if cut.at >= since and was_leader:
            return cut, next((change for change in elected if change.at > cut.at), None)
    return None, None


def takeover(
    evidence: Evidence, program: str, since: int = 0
) -> tuple[tuple[str, int] | None, Change[LeadershipAcquired] | None]:
    """Return (machine, instant) at which the leading copy first stopped or lost power, from `since` on, and
    the change in which another one took the Lease. A copy that gave up by itself, or got the Lease back, does
    not count.
    """
    acquisitions = [
        change for change in evidence.of(LeadershipAcquired) if change.fact.lease == LEASES[program]
    ]
    given_up = {(change.fact.leader, change.at) for change in evidence.of(LeadershipLost)}
    stops: list[Change[ProcessStopped | MachineWentDown]] = evidence.of(ProcessStopped, MachineWentDown)
    for crash in stops:
        process = crash.fact.process if isinstance(crash.fact, ProcessStopped) else program
        address = f"{crash.fact.machine}/{process}"
        before = [change for change in acquisitions if change.at < crash.at]
        was_leader = before and before[-1].fact.leader == address and (address, crash.at) not in given_up
        if crash.at >= since and was_leader:
            after = next((change for change in acquisitions if change.at > crash.at), None)
            if after is None or after.fact.leader != address:
                return (crash.fact.machine, crash.at), after
    return None, None
