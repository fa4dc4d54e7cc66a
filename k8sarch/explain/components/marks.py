"""Events of programs and their machines, as marks in a sequence diagram."""

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.etcd import facts as etcd
from k8sarch.cluster.kernel import facts as kernel
from k8sarch.cluster.kernel.clock import Instant
from k8sarch.cluster.kernel.journal import Change, Fact, Journal

from ..replies import SequenceMark

MACHINE_MESSAGES = {
    kernel.CableCut: ("you pull its cable", "its cable is cut"),
    kernel.CableJoined: ("you plug it in again", "its cable is whole again"),
    kernel.MachineWentDown: ("you cut its power", "loses its power"),
    kernel.MachineCameUp: ("you give it power again", "has power again"),
    kernel.LinkSlowed: ("you slow its network", "its network is slow"),
    kernel.LinkRestored: ("you make its network quick again", "its network is quick again"),
    kernel.ProcessStopped: ("you stop it", "stops"),
    kernel.ProcessStarted: ("you start it", "starts"),
    kernel.ProcessFrozen: ("you freeze it", "freezes"),
    kernel.ProcessThawed: ("you let it go on", "runs on"),
}


def list_marks(cluster: Cluster, since: Instant, lifelines: tuple[str, ...]) -> list[SequenceMark]:
    """Return the marks on these lifelines since `since`, oldest first."""
    marks = []
    journal = cluster.world.journal
    for change in journal.backwards():
        if change.at < since:
            if not change.fact.routine:  # routine changes and decisions are kept for different times
                break
            continue
        for line in lifelines:
            mark = mark_of(journal, change, line)
            if mark is not None:
                marks.append(mark)
    return marks[::-1]


def mark_of(journal: Journal, change: Change, line: str) -> SequenceMark | None:
    """Return the mark of a change on the lifeline `line`, or None."""
    fact = change.fact
    message = MACHINE_MESSAGES.get(type(fact))
    machine, _, program = line.partition("/")
    if message is not None:
        if getattr(fact, "machine", "") != machine or getattr(fact, "process", program) != program:
            return None
        by_user = is_commanded(journal, change)
        return {
            "at": change.at,
            "on": line,
            "message": message[0 if by_user else 1],
            "change": change.number,
            "you": by_user,
            "kind": "act" if by_user else "fault",
        }
    if getattr(fact, "member", "") != line:
        return None
    kind, words = member_message(fact)
    if not kind:
        return None
    return {
        "at": change.at,
        "on": line,
        "message": words,
        "change": change.number,
        "you": False,
        "kind": kind,
    }


def member_message(fact: Fact) -> tuple[str, str]:
    """Return (kind, text) for an event of an etcd member; ("", "") if it has no mark."""
    match fact:
        case etcd.LeaderLost():
            return "silence", f"{fact.silent_for / 1e6:.1f} s of silence"
        case etcd.ElectionStarted(pre=False):
            return "asks", f"stands for term {fact.term}"
        case etcd.LeaderElected():
            return "leads", f"leads term {fact.term}"
        case etcd.LeaderSteppedDown(later_term=0):
            return "follows", "heard no majority, steps down"
        case etcd.LeaderSteppedDown():
            return "follows", f"hears of term {fact.later_term}, steps down"
        case etcd.LeaderFollowed():
            return "follows", f"follows {fact.leader.partition('/')[0]}"
        case etcd.EntryDropped(first=first, last=last):
            return "drops", f"drops {first}" if first == last else f"drops {first} to {last}"
        case etcd.SnapshotInstalled():
            return "follows", f"takes a snapshot up to {fact.index}"
    return "", ""


def is_commanded(journal: Journal, change: Change) -> bool:
    """Whether a command caused the change directly."""
    cause = journal.find(change.because[0]) if change.because else None
    return cause is not None and isinstance(cause.fact, kernel.CommandGiven)
