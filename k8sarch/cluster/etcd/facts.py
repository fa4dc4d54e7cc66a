"""Facts about members of etcd. `member` and `leader` are addresses ("cp-1/etcd")."""

from dataclasses import dataclass

from ..kernel.clock import Duration
from ..kernel.journal import Fact, Notice


def label(address: str) -> str:
    """Format an address for people: `cp-1/etcd` becomes "etcd on cp-1"."""
    machine, _, process = address.partition("/")
    return f"{process} on {machine}"


def machine_of(address: str) -> str:
    """`cp-1/etcd` → cp-1."""
    return address.partition("/")[0]


def count_noun(count: int, noun: str, plural: str = "") -> str:
    """A count with its noun: "1 entry", "2 entries"."""
    return f"{count} {noun if count == 1 else plural or noun + 's'}"


@dataclass(frozen=True, slots=True)
class LeaderLost(Fact):
    """The election time-out of a follower expired without a heartbeat."""

    member: str
    leader: str
    term: int
    silent_for: Duration

    def describe(self) -> str:
        return (
            f"{label(self.member)} heard nothing from its leader {machine_of(self.leader)} "
            f"for {self.silent_for / 1_000_000:.1f} s"
        )


@dataclass(frozen=True, slots=True)
class ElectionStarted(Fact):
    """`pre`: a pre-vote, which changes no member's term."""

    member: str
    term: int
    pre: bool

    def describe(self) -> str:
        if self.pre:
            return f"{label(self.member)} asks the others whether they would elect it in term {self.term}"
        return f"{label(self.member)} stands for election in term {self.term} and votes for itself"


@dataclass(frozen=True, slots=True)
class ElectionRepeated(Fact):
    """The previous attempt did not get a majority."""

    member: str
    term: int
    routine = True

    def describe(self) -> str:
        return f"{label(self.member)} still has no leader and asks again whether it may lead term {self.term}"


@dataclass(frozen=True, slots=True)
class VoteGranted(Fact):
    member: str
    candidate: str
    term: int
    routine = True

    def describe(self) -> str:
        return f"{label(self.member)} gave its vote of term {self.term} to {machine_of(self.candidate)}"


@dataclass(frozen=True, slots=True)
class LeaderElected(Fact):
    """`voters`: who had voted yes when the majority was reached. Later votes are not included."""

    member: str
    term: int
    votes: int
    members: int
    voters: tuple[str, ...]

    def describe(self) -> str:
        return f"{label(self.member)} leads term {self.term} with {self.votes} of {self.members} votes"


@dataclass(frozen=True, slots=True)
class LeaderFollowed(Fact):
    member: str
    leader: str
    term: int

    def describe(self) -> str:
        return f"{label(self.member)} follows {machine_of(self.leader)} in term {self.term}"


@dataclass(frozen=True, slots=True)
class LeaderSteppedDown(Fact):
    """`later_term` above 0: the leader learned of that term. 0: it lost its majority and heard only from
    `heard` of `members`, including itself."""

    member: str
    term: int
    later_term: int
    heard: int
    members: int

    def describe(self) -> str:
        if self.later_term:
            return (
                f"{label(self.member)} no longer leads term {self.term}: it learned of term {self.later_term}"
            )
        return (
            f"{label(self.member)} no longer leads term {self.term}: within 1 s it heard from {self.heard} "
            f"of {count_noun(self.members, 'member')}, including itself, which is not a majority"
        )


@dataclass(frozen=True, slots=True)
class LeaderTransferStarted(Fact):
    member: str
    successor: str
    term: int

    def describe(self) -> str:
        return f"{label(self.member)} begins to hand its leadership over to {machine_of(self.successor)}"


@dataclass(frozen=True, slots=True)
class EntryDropped(Fact):
    """The entries `first` … `last` were never committed, and the log of the new leader has different ones."""

    member: str
    leader: str
    first: int
    last: int
    term: int

    def describe(self) -> str:
        which, they, others = (
            (f"entry {self.first}", "it was", "another in its")
            if self.first == self.last
            else (f"entries {self.first} to {self.last}", "they were", "others in their")
        )
        return (
            f"{label(self.member)} drops {which} of term {self.term}: {they} never committed, "
            f"and the leader {machine_of(self.leader)} has {others} place"
        )


@dataclass(frozen=True, slots=True)
class SnapshotInstalled(Fact):
    member: str
    leader: str
    index: int

    def describe(self) -> str:
        return (
            f"{label(self.member)} installed a snapshot up to entry {self.index} "
            f"from {machine_of(self.leader)}, because the entries that it lacked are compacted"
        )


@dataclass(frozen=True, slots=True)
class MemberCaughtUp(Fact):
    """Recorded by the leader."""

    member: str
    leader: str
    index: int
    missed: int

    def describe(self) -> str:
        return (
            f"{label(self.member)} has caught up with the leader {machine_of(self.leader)}: "
            f"it had missed {count_noun(self.missed, 'entry', 'entries')}"
        )


@dataclass(frozen=True, slots=True)
class RequestTimedOut(Fact):
    """A write that timed out may still be committed later."""

    member: str
    write: bool
    leader: str  # "" when the member knew none
    routine = True

    def describe(self) -> str:
        asked = "A write" if self.write else "A read"
        lack = f"no answer from its leader {machine_of(self.leader)}" if self.leader else "no leader"
        return f"{asked} asked of {label(self.member)} timed out after 7 s: it had {lack}"


def bytes_for_people(size: int) -> str:
    """A size as etcd prints it: "2.1 MB"."""
    value, units = float(size), ["GB", "MB", "kB", "B"]
    while value >= 1000 and len(units) > 1:
        value /= 1000
        units.pop()
    return f"{value:.{int(value < 10 and len(units) < 4)}f} {units[-1]}"


@dataclass(frozen=True, slots=True)
class AlarmRaised(Fact):
    """`quota`: in bytes."""

    member: str
    quota: int

    def describe(self) -> str:
        return (
            f"The database of {label(self.member)} has reached its limit of {bytes_for_people(self.quota)}: "
            "etcd raised the alarm NOSPACE, and now allows only reading and deleting"
        )


@dataclass(frozen=True, slots=True)
class AlarmDisarmed(Fact):
    members: tuple[str, ...]

    def describe(self) -> str:
        return "The alarm NOSPACE was disarmed: etcd accepts writes again"


@dataclass(frozen=True, slots=True)
class DatabaseDefragmented(Fact):
    """`before`, `after`: the size of the file in bytes."""

    member: str
    before: int
    after: int

    def describe(self) -> str:
        return (
            f"{label(self.member)} defragmented its database: the file had {bytes_for_people(self.before)} "
            f"and now has {bytes_for_people(self.after)}"
        )


@dataclass(frozen=True, slots=True)
class HistoryCompacted(Fact):
    member: str
    revision: int
    routine = True

    def describe(self) -> str:
        return f"{label(self.member)} compacted its history before revision {self.revision}"


@dataclass(frozen=True, slots=True)
class LogWriteFailed(Fact):
    machine: str

    def describe(self) -> str:
        return f"etcd on {self.machine} cannot write its log, and exits: no space left on device"


@dataclass(frozen=True, slots=True)
class MembershipChanged(Fact):
    """`action`: that of a MemberChange. `voters`: how many members can vote now."""

    member: str
    action: str
    voters: int

    def describe(self) -> str:
        what = {
            "add": "was added as a member",
            "add-learner": "was added as a learner, which has no vote",
            "promote": "was promoted to a voting member",
            "remove": "was removed from the members",
        }[self.action]
        return f"{label(self.member)} {what}: a majority is now {self.voters // 2 + 1} of {self.voters}"


@dataclass(frozen=True, slots=True)
class DataReplaced(Fact):
    """`source`: what the member starts from, such as "a restored snapshot"."""

    member: str
    source: str

    def describe(self) -> str:
        return f"{label(self.member)} starts from {self.source}"


@dataclass(frozen=True, slots=True)
class PeerConnected(Notice):
    """The member can reach another one."""

    peer: str


@dataclass(frozen=True, slots=True)
class PeerLost(Notice):
    """The member cannot reach another one."""

    peer: str
    error: str


@dataclass(frozen=True, slots=True)
class PeerProbeFailed(PeerLost):
    """The member still cannot reach another one."""
