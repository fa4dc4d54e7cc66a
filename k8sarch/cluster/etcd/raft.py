"""The rules of Raft, as functions from a member's state and one message to the next state and a plan.

Nothing here sends, writes, waits, draws random numbers or reads a clock; `member.py` does that. `step`
updates the given state and returns the plan (`plan.py`). Timers arrive as the messages ElectionDue and
HeartbeatDue, finished disk writes as Persisted.
Source: Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm", figure 2; Ongaro's thesis,
sections 3.10 (leadership transfer), 6.4 (reads), 9.6 (pre-vote) and 10.2.1 (the leader writes to its disk in
parallel with its followers); etcd raft `raft.go` for pre-vote with check-quorum and for the leader's view of
a follower.

Simplified: a leader that is shut down does not hand over first, as a real one does, so the others wait for
their election time-out. A member does not tick every 100 ms; its timers are set to the tick at which it would
act. A lost snapshot is sent again after an election time-out; etcd's transport reports the loss.
"""

from collections.abc import Callable, Sequence

from ..kernel.clock import Instant, ms
from ..kernel.structs import struct
from .facts import (
    ElectionRepeated,
    ElectionStarted,
    EntryDropped,
    LeaderElected,
    LeaderFollowed,
    LeaderLost,
    LeaderSteppedDown,
    LeaderTransferStarted,
    MemberCaughtUp,
    SnapshotInstalled,
    VoteGranted,
)
from .messages import (
    AppendEntries,
    AppendReply,
    Command,
    Entry,
    Heartbeat,
    HeartbeatReply,
    InstallSnapshot,
    PreVoteReply,
    PreVoteRequest,
    ReadIndexReply,
    ReadIndexRequest,
    Snapshot,
    TimeoutNow,
    VoteReply,
    VoteRequest,
)
from .plan import (
    BEAT,
    LISTEN,
    LISTEN_FRESH,
    Answer,
    Apply,
    Confirm,
    Record,
    Restore,
    Save,
    Send,
    Step,
    Store,
    StoreSnapshot,
)
from .raft_log import RaftLog

HEARTBEAT_PERIOD = ms(100)  # etcd --heartbeat-interval
# etcd --election-timeout is 1000 ms; each time-out is a random value from 10 to 19 ticks.
ELECTION_TICKS = 10
ELECTION_TIMEOUT = ELECTION_TICKS * HEARTBEAT_PERIOD
ENTRIES_PER_MESSAGE_MAX = 256  # our own limit; etcd limits a message to 1 MiB
# etcd maxInflightMsgs; ours counts entries that were sent and not yet confirmed.
INFLIGHT_MAX = 512
# Entries. etcd --snapshot-count is 10,000; ours is smaller so that a sandbox stays small.
SNAPSHOT_PERIOD = 200
DROPPED_ENTRIES_MAX = 16
SNAPSHOT_KEPT_BEHIND = 500  # entries kept before a snapshot for slow followers; etcd keeps 5,000

FOLLOWER, PRE_CANDIDATE, CANDIDATE, LEADER = "follower", "pre-candidate", "candidate", "leader"
PROBE, REPLICATE, SNAPSHOT = "probe", "replicate", "snapshot"

Plan = Sequence[Step]  # in the order of execution
NOTHING: Plan = ()


@struct
class ElectionDue:
    """The election timer expired."""


@struct
class HeartbeatDue:
    """The leader's heartbeat timer expired."""


@struct
class Propose:
    """To the leader: append these commands, each with its own causes."""

    commands: tuple[tuple[Command, tuple[int, ...]], ...]


@struct
class Persisted:
    """The entries that we appended in `term` are on our disk up to `index`."""

    index: int
    term: int


ELECTION_DUE, HEARTBEAT_DUE = ElectionDue(), HeartbeatDue()


class Progress:
    """A leader's view of one follower."""

    __slots__ = ("match", "next", "mode", "paused", "active", "round", "snapshot_beat", "lagging_from")

    def __init__(self, next_index: int) -> None:
        self.match = 0  # highest entry known to be on its disk
        self.next = next_index  # the next entry to send
        # PROBE: one append at a time; REPLICATE: send without waiting for answers; SNAPSHOT: a snapshot is
        # being sent.
        self.mode = PROBE
        self.paused = False  # PROBE: waiting for the answer to an append
        self.active = False  # heard from since the last quorum check
        self.round = 0  # the last check of leadership that it received
        self.snapshot_beat = 0  # the heartbeat at which its snapshot was sent
        self.lagging_from: int | None = None  # its last entry when we noticed that it had missed some


class RaftState:
    """The consensus state of a member. `vote`, `term` and the log are also on disk; the rest is lost when the
    process ends."""

    __slots__ = (
        "me",
        "peers",
        "learners",
        "quorum",
        "term",
        "vote",
        "log",
        "snapshot",
        "role",
        "leader",
        "heard_at",
        "votes",
        "progress",
        "stable",
        "beats",
        "round",
        "reads",
        "postponed",
        "attempts",
        "dropped",
        "successor",
        "transfer_ends",
    )

    def __init__(self, me: str, members: tuple[str, ...]) -> None:
        self.me = me
        self.peers = tuple([member for member in sorted(members) if member != me])
        self.learners: tuple[str, ...] = ()  # the members without a vote
        self.quorum = (len(self.peers) + 1) // 2 + 1
        self.term = 0
        self.vote = ""  # the member that we voted for in `term`
        self.log = RaftLog()
        self.snapshot: Snapshot | None = None  # the newest, for followers that are too far behind
        self.role = FOLLOWER
        self.leader = ""
        self.heard_at: Instant = 0  # when the leader was last heard
        self.votes: dict[str, bool] = {}
        self.attempts = 0  # elections since a leader was known
        self.progress: dict[str, Progress] = {}
        self.stable = 0  # leader: our own entries up to here are on our disk
        self.beats = 0
        self.round = 0
        self.reads: list[tuple[int, int, str, int]] = []  # leader: (round, index, asking member, its number)
        self.postponed: list[tuple[str, int]] = []  # leader: reads that arrived before its first commit
        self.successor = ""  # leader: the member to which it is handing over
        self.transfer_ends: Instant = 0  # leader: when it gives that up
        # The last entries that a leader's log replaced; only for display.
        self.dropped: tuple[Entry, ...] = ()

    @property
    def members(self) -> tuple[str, ...]:
        """All members in order, including this one."""
        return tuple(sorted((self.me, *self.peers)))

    @property
    def voters(self) -> int:
        """The number of members that vote."""
        return len(self.peers) + 1 - len(self.learners)


def set_members(state: RaftState, members: tuple[str, ...], learners: tuple[str, ...]) -> Plan:
    """Change the membership (thesis 4.1). A smaller majority may commit more entries."""
    state.peers = tuple([member for member in sorted(members) if member != state.me])
    state.learners = learners
    state.quorum = state.voters // 2 + 1
    state.votes = {voter: granted for voter, granted in state.votes.items() if voter in members}
    plan: list[Step] = []
    if state.role == LEADER:
        for peer in state.peers:
            if peer not in state.progress:
                state.progress[peer] = Progress(state.log.last_index + 1)
                state.progress[peer].active = True  # it has until the next check of the quorum
        state.progress = {peer: state.progress[peer] for peer in state.peers}
        advance_commit(state, plan)
    return plan


def find_contradiction(state: RaftState, message: object) -> str:
    """Return the panic for a message that is impossible unless a member has lost data, or ""."""
    last = state.log.last_index
    match message:
        case Heartbeat(term=term, commit=index) | AppendReply(term=term, index=index, accepted=True) if (
            term >= state.term and index > last
        ):
            return (
                f"tocommit({index}) is out of range [lastIndex({last})]. "
                "Was the raft log corrupted, truncated, or lost?"
            )
        case Heartbeat() | AppendEntries() | InstallSnapshot() if (
            state.role == LEADER and message.term == state.term
        ):
            return f"[simulated] Two members lead term {state.term}, because data was lost."
    return ""


def step(state: RaftState, message: object, sender: str, now: Instant) -> Plan:
    """Handle `message` from `sender` at `now`, by a clock that never goes backwards. Updates `state` and
    returns the plan."""
    return RULES[type(message)](state, message, sender, now)


# Elections


def on_election_due(state: RaftState, _: ElectionDue, sender: str, now: Instant) -> Plan:
    """No leader was heard for a whole election time-out: start a pre-vote (thesis 9.6)."""
    if state.role == LEADER:
        return NOTHING
    if state.me in state.learners:
        return [LISTEN]
    plan: list[Step] = []
    if state.leader:
        plan.append(
            Record(
                LeaderLost(state.me, state.leader, state.term, now - state.heard_at), silent=(state.leader,)
            )
        )
        state.attempts = 0
    state.attempts += 1
    become(state, PRE_CANDIDATE, leader="")
    state.votes = {state.me: True}
    if state.quorum == 1:
        return [*plan, *start_election(state)]
    next_term = state.term + 1
    if state.attempts == 1:
        plan.append(Record(ElectionStarted(state.me, next_term, pre=True)))
    else:
        plan.append(Record(ElectionRepeated(state.me, next_term)))
    plan.append(LISTEN_FRESH)
    request = PreVoteRequest(next_term, state.log.last_index, state.log.last_term)
    plan.extend([Send(peer, request) for peer in state.peers])
    return plan


def start_election(state: RaftState, is_transfer: bool = False) -> list[Step]:
    """Become a candidate in a new term and vote for ourselves. The vote is on disk before the requests are
    sent."""
    become(state, CANDIDATE, leader="")
    state.term += 1
    state.vote = state.me
    state.votes = {state.me: True}
    plan: list[Step] = [Record(ElectionStarted(state.me, state.term, pre=False)), Save(state.term, state.me)]
    if state.quorum == 1:
        return [*plan, *become_leader(state)]
    request = VoteRequest(state.term, state.log.last_index, state.log.last_term, is_transfer)
    return [*plan, LISTEN_FRESH, *[Send(peer, request) for peer in state.peers]]


def on_pre_vote_request(state: RaftState, message: PreVoteRequest, candidate: str, now: Instant) -> Plan:
    """Answer whether we would vote for the candidate. The answer is no while we hear a leader. Changes no
    state."""
    if message.term > state.term and has_leader(state, now):
        return NOTHING
    granted = (
        (message.term > state.term or may_vote(state, candidate))
        and message.term >= state.term
        and state.log.is_up_to_date(message.last_log_index, message.last_log_term)
    )
    return [Send(candidate, PreVoteReply(message.term if granted else state.term, granted))]


def on_vote_request(state: RaftState, message: VoteRequest, candidate: str, now: Instant) -> Plan:
    """Grant at most one vote per term, and only to a log that is as complete as ours. The vote is on disk
    before the answer is sent."""
    if message.term < state.term:
        return [Send(candidate, VoteReply(state.term, granted=False))]
    if message.term > state.term and has_leader(state, now) and not message.is_transfer:
        # Check-quorum: a member that was disconnected must not replace a leader that a majority hears.
        return NOTHING
    before = state.term, state.vote
    plan = enter_term(state, message.term) if message.term > state.term else []
    granted = may_vote(state, candidate) and state.log.is_up_to_date(
        message.last_log_index, message.last_log_term
    )
    if granted:
        state.vote = candidate
    if (state.term, state.vote) != before:
        plan.append(Save(state.term, state.vote))
    if granted:
        plan += [Record(VoteGranted(state.me, candidate, state.term)), LISTEN]
    return [*plan, Send(candidate, VoteReply(state.term, granted))]


def on_pre_vote_reply(state: RaftState, message: PreVoteReply, sender: str, now: Instant) -> Plan:
    """Count a pre-vote. Stand for election with a majority; follow when the answer has a later term."""
    if not message.granted and message.term > state.term:
        return follow(state, message.term, leader="", now=now)
    if state.role != PRE_CANDIDATE or message.term != (state.term + 1 if message.granted else state.term):
        return NOTHING
    return count_vote(state, sender, message.granted, now, start_election)


def on_vote_reply(state: RaftState, message: VoteReply, sender: str, now: Instant) -> Plan:
    """Count a vote. Become leader with a majority."""
    if message.term > state.term:
        return follow(state, message.term, leader="", now=now)
    if state.role != CANDIDATE or message.term != state.term:
        return NOTHING
    return count_vote(state, sender, message.granted, now, become_leader)


def count_vote(
    state: RaftState, voter: str, granted: bool, now: Instant, on_won: Callable[[RaftState], Plan]
) -> Plan:
    """Count a vote. Returns `on_won(state)` when a majority says yes, and the plan to follow when a majority
    says no."""
    if voter in state.learners:
        return NOTHING
    state.votes.setdefault(voter, granted)
    granted_count = sum(state.votes.values())
    if granted_count >= state.quorum:
        return on_won(state)
    if len(state.votes) - granted_count >= state.quorum:
        return follow(state, state.term, leader="", now=now)
    return NOTHING


def has_leader(state: RaftState, now: Instant) -> bool:
    """Whether a leader was heard within the shortest election time-out. A leader counts itself."""
    return state.role == LEADER or (state.leader != "" and now - state.heard_at < ELECTION_TIMEOUT)


def may_vote(state: RaftState, candidate: str) -> bool:
    """Whether we have not voted in this term yet, or voted for this candidate."""
    return state.vote == candidate or (state.vote == "" and state.leader == "")


def transfer_leadership(state: RaftState, successor: str, now: Instant) -> Plan:
    """On the leader: accept no more commands, and let `successor` stand for election once it has all entries.
    Give up after an election time-out."""
    state.successor, state.transfer_ends = successor, now + ELECTION_TIMEOUT
    plan: list[Step] = [Record(LeaderTransferStarted(state.me, successor, state.term))]
    if state.progress[successor].match == state.log.last_index:
        plan.append(Send(successor, TimeoutNow(state.term)))
    return plan


def on_timeout_now(state: RaftState, message: TimeoutNow, leader: str, now: Instant) -> Plan:
    """Our leader hands over to us: stand for election without a pre-vote."""
    if message.term != state.term or state.role != FOLLOWER or state.me in state.learners:
        return NOTHING
    return start_election(state, is_transfer=True)


# Roles


def become(state: RaftState, role: str, leader: str) -> None:
    """Change the role and reset the state that belonged to the old one."""
    state.role = role
    state.leader, state.successor = leader, ""
    state.votes, state.progress = {}, {}
    state.reads, state.postponed = [], []


def enter_term(state: RaftState, term: int) -> list[Step]:
    """Become a follower without a leader in a later term. The caller must plan the Save."""
    plan: list[Step] = []
    if state.role == LEADER:
        plan.append(Record(LeaderSteppedDown(state.me, state.term, term, 0, state.voters)))
    state.term, state.vote = term, ""
    become(state, FOLLOWER, leader="")
    plan.append(LISTEN_FRESH)
    return plan


def follow(state: RaftState, term: int, leader: str, now: Instant) -> list[Step]:
    """Become a follower in `term`, of `leader` if it is known."""
    if term > state.term:
        plan = [*enter_term(state, term), Save(term, "")]
    else:
        plan = [LISTEN_FRESH]
    become(state, FOLLOWER, leader)
    if leader:
        state.heard_at = now
        state.attempts = 0
        plan.append(Record(LeaderFollowed(state.me, leader, term)))
    return plan


def become_leader(state: RaftState) -> list[Step]:
    """Become leader and append an empty entry, because only an entry of our own term commits the entries
    before it (5.4.2)."""
    voters = tuple(sorted(voter for voter, granted in state.votes.items() if granted))
    become(state, LEADER, leader=state.me)
    state.attempts = 0
    log = state.log
    # Our vote was on disk before it was counted, and the log before the vote.
    state.stable = log.last_index
    state.round = state.beats = 0
    state.progress = {peer: Progress(log.last_index + 1) for peer in state.peers}
    return [
        Record(LeaderElected(state.me, state.term, len(voters), state.voters, voters)),
        BEAT,
        *append(state, ((None, ()),)),
    ]


# The log


def on_propose(state: RaftState, message: Propose, sender: str, now: Instant) -> Plan:
    """Append commands. Only the leader can do that."""
    assert state.role == LEADER, f"{state.me} does not lead and cannot append"
    return append(state, message.commands)


def append(state: RaftState, commands: tuple[tuple[Command | None, tuple[int, ...]], ...]) -> list[Step]:
    """Append new entries of our term. They go to the followers and to our own disk at the same time (thesis
    10.2.1)."""
    log = state.log
    term, index = state.term, log.last_index
    entries = tuple(
        [
            Entry(index + offset, term, because, command)
            for offset, (command, because) in enumerate(commands, 1)
        ]
    )
    log.put(entries)
    plan: list[Step] = []
    for peer, progress in state.progress.items():
        send_missing(state, peer, progress, plan)
    plan += [Store(entries, log.commit), Confirm(log.last_index, term)]
    return plan


def send_missing(
    state: RaftState, peer: str, progress: Progress, plan: list[Step], even_if_empty: bool = False
) -> None:
    """Send `peer` the entries that it lacks, unless it must wait; send a snapshot when they are compacted."""
    log = state.log
    if progress.next > log.last_index and not even_if_empty:
        return
    if progress.paused or progress.mode == SNAPSHOT:
        return
    in_flight = progress.next - 1 - progress.match
    if progress.mode == REPLICATE and in_flight >= INFLIGHT_MAX and not even_if_empty:
        return
    previous = progress.next - 1
    term = log.term_at(previous)
    if term is None:
        if progress.active:
            assert state.snapshot is not None, f"{state.me} compacted its log without a snapshot"
            progress.mode, progress.snapshot_beat = SNAPSHOT, state.beats
            plan.append(Send(peer, InstallSnapshot(state.term, state.snapshot)))
        return
    is_behind = previous < log.last_index
    entries = log.slice(progress.next, previous + ENTRIES_PER_MESSAGE_MAX) if is_behind else ()
    if progress.mode == PROBE:
        progress.paused = True
    else:
        progress.next += len(entries)
    because = (entries[-1].because or None) if entries else None
    plan.append(Send(peer, AppendEntries(state.term, previous, term, entries, log.commit), because))


def on_append(state: RaftState, message: AppendEntries, leader: str, now: Instant) -> Plan:
    """Accept the leader's entries if our log contains the entry before them (5.3)."""
    term, previous_index, entries = message.term, message.previous_index, message.entries
    if term < state.term:
        return [Send(leader, AppendReply(state.term, previous_index, accepted=False))]
    plan = accept_leader(state, term, leader, now)
    log = state.log
    if previous_index < log.commit:
        plan.append(Send(leader, AppendReply(term, log.commit, accepted=True)))
        return plan
    if log.term_at(previous_index) != message.previous_term:
        hint = log.last_not_after(previous_index, message.previous_term)
        plan.append(Send(leader, AppendReply(term, previous_index, False, hint, log.term_at(hint) or 0)))
        return plan
    last = previous_index + len(entries)
    new_entries = entries
    while (
        new_entries
        and new_entries[0].index <= log.last_index
        and log.term_at(new_entries[0].index) == new_entries[0].term
    ):
        new_entries = new_entries[1:]
    if new_entries:
        dropped = log.put(new_entries)
        if dropped:
            state.dropped = (*state.dropped, *dropped)[-DROPPED_ENTRIES_MAX:]
            fact = EntryDropped(state.me, leader, dropped[0].index, dropped[-1].index, dropped[-1].term)
            plan.append(Record(fact, also=dropped[-1].because))
    commit = min(message.commit, last)
    has_new_commit = commit > log.commit
    if has_new_commit:
        log.commit = commit
    if new_entries:
        plan.append(Store(new_entries, log.commit))
    plan.append(Send(leader, AppendReply(term, last, accepted=True)))
    if has_new_commit:
        plan.append(Apply(commit))
    return plan


def accept_leader(state: RaftState, term: int, leader: str, now: Instant) -> list[Step]:
    """A message from the leader of `term`, which is not before ours: restart the election timer, and follow
    the leader if we did not yet."""
    if term == state.term and state.leader == leader:
        state.heard_at = now
        return [LISTEN]
    assert state.role != LEADER or term > state.term, f"{state.me} and {leader} both lead term {term}"
    return follow(state, term, leader, now)


def on_append_reply(state: RaftState, message: AppendReply, peer: str, now: Instant) -> Plan:
    """A follower accepted entries, which may commit them, or refused them, which makes us try earlier
    ones."""
    if message.term > state.term:
        return follow(state, message.term, leader="", now=now)
    if state.role != LEADER or message.term < state.term:
        return NOTHING
    progress = state.progress[peer]
    progress.active = True
    plan: list[Step] = []
    if not message.accepted:
        if step_back(state, progress, message):
            send_missing(state, peer, progress, plan, even_if_empty=True)
        return plan
    index = message.index
    if index > progress.match or (index == progress.match and progress.mode == PROBE):
        progress.match = index
        progress.next = max(progress.next, index + 1) if progress.mode == REPLICATE else index + 1
        progress.mode, progress.paused = REPLICATE, False
        if index > state.log.commit:
            advance_commit(state, plan)
        if peer == state.successor and index == state.log.last_index:
            plan.append(Send(peer, TimeoutNow(state.term)))
    if progress.lagging_from is not None and progress.match >= state.log.commit:
        missed = progress.match - progress.lagging_from
        progress.lagging_from = None
        if missed > 0:
            plan.append(Record(MemberCaughtUp(peer, state.me, progress.match, missed), silent=(peer,)))
    send_missing(state, peer, progress, plan)
    return plan


def step_back(state: RaftState, progress: Progress, message: AppendReply) -> bool:
    """Choose an earlier entry from the follower's hint. Returns False when the refusal is outdated."""
    if progress.mode == REPLICATE:
        if message.index <= progress.match:
            return False
        progress.next = progress.match + 1
    else:
        if progress.mode == SNAPSHOT or message.index != progress.next - 1:
            return False
        agreed = state.log.last_not_after(message.hint_index, message.hint_term)
        progress.next = max(min(message.index, agreed + 1), progress.match + 1)
    progress.mode, progress.paused = PROBE, False
    if progress.lagging_from is None:
        progress.lagging_from = message.hint_index
    return True


def on_persisted(state: RaftState, message: Persisted, sender: str, now: Instant) -> Plan:
    """Our own disk counts towards the majority."""
    if state.role != LEADER or message.term != state.term:
        return NOTHING
    state.stable = max(state.stable, message.index)
    plan: list[Step] = []
    advance_commit(state, plan)
    return plan


def advance_commit(state: RaftState, plan: list[Step]) -> None:
    """Advance the commit index if a majority has more entries of our term, and tell the followers
    (figure 8)."""
    log = state.log
    stored_indexes = [state.stable]
    for peer, progress in state.progress.items():
        if peer not in state.learners:
            stored_indexes.append(progress.match)
    stored_indexes.sort()
    index = stored_indexes[-state.quorum]
    if index <= log.commit or log.term_at(index) != state.term:
        return
    log.commit = index
    for peer, progress in state.progress.items():
        send_missing(state, peer, progress, plan, even_if_empty=progress.mode == REPLICATE)
    plan.append(Apply(index))
    postponed, state.postponed = state.postponed, []
    for asked_by, number in postponed:
        plan.extend(read_index(state, asked_by, number))


# Heartbeats


def on_heartbeat_due(state: RaftState, _: HeartbeatDue, sender: str, now: Instant) -> Plan:
    """Send heartbeats (every 100 ms). On every 10th one, check the quorum."""
    if state.role != LEADER:
        return NOTHING
    state.beats += 1
    if now >= state.transfer_ends:
        state.successor = ""
    if state.beats % ELECTION_TICKS == 0 and state.peers:
        stepping_down = check_quorum(state, now)
        if stepping_down:
            return stepping_down
    return [BEAT, *plan_heartbeats(state)]


def check_quorum(state: RaftState, now: Instant) -> Plan:
    """Step down unless a majority was heard since the last check (etcd's CheckQuorum)."""
    silent = tuple([peer for peer, progress in state.progress.items() if not progress.active])
    if silent:
        heard_from = state.voters - sum(peer not in state.learners for peer in silent)
        if heard_from < state.quorum:
            fact = LeaderSteppedDown(state.me, state.term, 0, heard_from, state.voters)
            return [Record(fact, silent=silent), *follow(state, state.term, leader="", now=now)]
        stop_sending_ahead(state, silent)
    for progress in state.progress.values():
        progress.active = False
    return NOTHING


def plan_heartbeats(state: RaftState) -> list[Step]:
    return [Send(peer, heartbeat_for(state, progress)) for peer, progress in state.progress.items()]


def heartbeat_for(state: RaftState, progress: Progress) -> Heartbeat:
    return Heartbeat(state.term, min(progress.match, state.log.commit), state.round)


def stop_sending_ahead(state: RaftState, silent: tuple[str, ...]) -> None:
    """Stop sending entries ahead to followers that do not answer. What was sent may be lost."""
    for peer in silent:
        progress = state.progress[peer]
        if progress.lagging_from is None and progress.match:
            progress.lagging_from = progress.match
        if progress.mode != PROBE:  # a probe is repeated from the same entry (BecomeProbe)
            progress.mode, progress.next = PROBE, progress.match + 1
        progress.paused = True


def on_heartbeat(state: RaftState, message: Heartbeat, leader: str, now: Instant) -> Plan:
    """The leader is alive: restart the election timer, and answer."""
    term, commit = message.term, message.commit
    if term < state.term:
        # Tells a leader that was disconnected about our term.
        return [Send(leader, AppendReply(state.term, 0, accepted=False))]
    plan = accept_leader(state, term, leader, now)
    plan.append(Send(leader, HeartbeatReply(term, message.round)))
    if commit > state.log.commit:
        assert commit <= state.log.last_index, (
            f"{state.me} is told that entry {commit} is committed, and does not hold it"
        )
        state.log.commit = commit
        plan.append(Apply(commit))
    return plan


def is_in_step(leader: RaftState, follower: RaftState) -> bool:
    """Whether a heartbeat and its answer would only confirm that both members are alive."""
    progress = leader.progress[follower.me]
    return (
        (follower.term, follower.leader) == (leader.term, leader.me)
        and progress.match == follower.log.commit == leader.log.last_index
        and progress.round == leader.round
        and progress.mode == REPLICATE
        and progress.active
        and progress.lagging_from is None
    )


def on_heartbeat_reply(state: RaftState, message: HeartbeatReply, peer: str, now: Instant) -> Plan:
    """A follower is alive, and confirms that we led when we asked."""
    term, round_ = message.term, message.round
    if term != state.term or state.role != LEADER:
        return follow(state, term, leader="", now=now) if term > state.term else NOTHING
    progress = state.progress[peer]
    progress.active = True
    if progress.mode == REPLICATE and progress.match == state.log.last_index and progress.round == round_:
        return NOTHING
    plan: list[Step] = []
    if round_ > progress.round:
        progress.round = round_
        confirm_reads(state, plan)
    if progress.mode == SNAPSHOT and state.beats - progress.snapshot_beat >= ELECTION_TICKS:
        progress.mode = PROBE  # the snapshot was lost: continue with the last confirmed entry
        progress.next = progress.match + 1
    progress.paused = False
    if progress.match < state.log.last_index or progress.mode == PROBE:
        send_missing(state, peer, progress, plan, even_if_empty=True)
    return plan


# Reads


def on_read_index(state: RaftState, message: ReadIndexRequest, sender: str, now: Instant) -> Plan:
    """Return the index that must be applied before a linearizable read. A member that does not lead does not
    answer, and the asking member retries."""
    return read_index(state, sender, message.number) if state.role == LEADER else NOTHING


def read_index(state: RaftState, asked_by: str, number: int) -> list[Step]:
    """Remember the commit index, and ask all followers whether we still lead (thesis 6.4)."""
    log = state.log
    if log.term_at(log.commit) != state.term:
        # Entries of earlier terms may be committed without our knowledge.
        state.postponed.append((asked_by, number))
        return []
    begin_round(state, asked_by, number)
    plan = plan_heartbeats(state)
    confirm_reads(state, plan)
    return plan


def begin_round(state: RaftState, asked_by: str, number: int) -> None:
    """Begin a check of our leadership, for a read at the present commit index."""
    state.round += 1
    state.reads.append((state.round, state.log.commit, asked_by, number))


def on_round_answered(state: RaftState, term: int, round_: int) -> Plan:
    """All followers have confirmed that we led `term` in that round; see quiescence.py."""
    if state.role != LEADER or term != state.term:
        return NOTHING
    for progress in state.progress.values():
        if round_ > progress.round:
            progress.round = round_
    plan: list[Step] = []
    answer_reads(state, round_, plan)
    return plan


def confirm_reads(state: RaftState, plan: list[Step]) -> None:
    """Answer the reads that a majority has confirmed."""
    rounds = [progress.round for peer, progress in state.progress.items() if peer not in state.learners]
    heard_rounds = sorted([state.round, *rounds])
    answer_reads(state, heard_rounds[-state.quorum], plan)


def answer_reads(state: RaftState, confirmed: int, plan: list[Step]) -> None:
    """Answer the reads of the rounds up to `confirmed`."""
    while state.reads and state.reads[0][0] <= confirmed:
        _, index, asked_by, number = state.reads.pop(0)
        plan.append(
            Answer(number, index) if asked_by == state.me else Send(asked_by, ReadIndexReply(number, index))
        )


# Snapshots


def on_install_snapshot(state: RaftState, message: InstallSnapshot, leader: str, now: Instant) -> Plan:
    """Replace our log by the leader's snapshot, because the entries that we lack are compacted."""
    term, snapshot = message.term, message.snapshot
    if term < state.term:
        return [Send(leader, AppendReply(state.term, 0, accepted=False))]
    plan = accept_leader(state, term, leader, now)
    log = state.log
    if snapshot.index > log.commit:
        if log.term_at(snapshot.index) == snapshot.term:
            # We have these entries, and now know that they are committed.
            log.commit = snapshot.index
            plan.append(Apply(snapshot.index))
        else:
            log.restore(snapshot.index, snapshot.term)
            state.snapshot = snapshot
            plan += [
                Record(SnapshotInstalled(state.me, leader, snapshot.index)),
                StoreSnapshot(snapshot),
                Restore(snapshot),
            ]
    plan.append(Send(leader, AppendReply(term, log.commit, accepted=True)))
    return plan


def compact(state: RaftState, snapshot: Snapshot) -> None:
    """Replace the entries up to the snapshot's index by `snapshot`, except for some that slow followers may
    still need."""
    state.snapshot = snapshot
    state.log.compact(snapshot.index - SNAPSHOT_KEPT_BEHIND)


RULES: dict[type, Callable[..., Plan]] = {
    ElectionDue: on_election_due,
    HeartbeatDue: on_heartbeat_due,
    Propose: on_propose,
    Persisted: on_persisted,
    PreVoteRequest: on_pre_vote_request,
    PreVoteReply: on_pre_vote_reply,
    VoteRequest: on_vote_request,
    VoteReply: on_vote_reply,
    TimeoutNow: on_timeout_now,
    AppendEntries: on_append,
    AppendReply: on_append_reply,
    Heartbeat: on_heartbeat,
    HeartbeatReply: on_heartbeat_reply,
    ReadIndexRequest: on_read_index,
    InstallSnapshot: on_install_snapshot,
}
# The messages of other members that go straight to their rule. A ReadIndexRequest may take a shortcut first.
FROM_PEERS = (
    PreVoteRequest,
    PreVoteReply,
    VoteRequest,
    VoteReply,
    TimeoutNow,
    AppendEntries,
    AppendReply,
    Heartbeat,
    HeartbeatReply,
    InstallSnapshot,
)
