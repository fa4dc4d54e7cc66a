"""A member of etcd as a process. It executes the plans of Raft and serves the API server on its machine.

Plans are executed in order. Steps after a disk write wait until it has finished, and everything written while
the disk is busy shares the next sync. Answers and watch events carry the causes of the entry that produced
them. After a start, nothing happens until the data found on the disk is synced.

When the database file reaches its quota, a member raises the alarm NOSPACE through the log. Until it is
disarmed, all members refuse transactions that put keys, and still serve reads and deletions.
Source: etcd `server/etcdserver` (raft.go, v3_server.go, server.go, api/v3rpc/quota.go, apply/apply.go).

After a start, the store is rebuilt from the last snapshot and the log; etcd also keeps the store itself on
disk. A read without a known leader waits for one, like a write, up to the request time-out.
"""

from collections import deque
from collections.abc import Callable
from typing import Any

from ..kernel.clock import Instant, ms, seconds
from ..kernel.component import Component, ConnectionClosed, ConnectionRefused
from ..kernel.impairments import DISK_FULL
from ..kernel.journal import Causes, merge
from ..kernel.machine import Machine
from ..kernel.structs import struct
from ..kernel.tls import handshake_error
from . import data_directory, mvcc, raft
from .data_directory import DATABASE, LOG_FILE
from .facts import (
    AlarmDisarmed,
    AlarmRaised,
    DatabaseDefragmented,
    DataReplaced,
    ElectionRepeated,
    ElectionStarted,
    HistoryCompacted,
    LeaderElected,
    LeaderFollowed,
    LogWriteFailed,
    MembershipChanged,
    PeerConnected,
    PeerLost,
    PeerProbeFailed,
    RequestTimedOut,
    machine_of,
)
from .membership import (
    REMOVED,
    Identity,
    Members,
    MembershipError,
    changed,
    check_change,
    new_identity,
    prepared_members,
)
from .messages import (
    BAD_MEMBER,
    COMPACTED,
    DROPPED,
    NEVER_PROPOSED,
    NO_SPACE,
    TIMED_OUT,
    TIMED_OUT_AFTER_LEADER_FAILURE,
    TOO_MANY_REQUESTS,
    WHY,
    Alarm,
    AlarmReply,
    AppendReply,
    AskProgress,
    CancelWatch,
    Command,
    Compact,
    CompactReply,
    Defragment,
    DefragmentReply,
    Entry,
    Forward,
    KeyValue,
    MemberChange,
    MembersReply,
    MoveLeader,
    Range,
    RangeReply,
    ReadIndexReply,
    ReadIndexRequest,
    Refused,
    SaveSnapshot,
    Snapshot,
    SnapshotReply,
    Status,
    StatusReply,
    Txn,
    TxnReply,
    Watch,
    WatchCancelled,
    WatchCreated,
)
from .plan import (
    BEAT,
    LISTEN,
    Answer,
    Apply,
    Beat,
    Confirm,
    Listen,
    LogBegin,
    Record,
    Restore,
    Save,
    Send,
    Store,
    StoreSnapshot,
)
from .quiescence import ELECTION, HEARTBEAT, Quiescence, is_quiescent
from .urls import Listener, process_at
from .watch import Envelope, Watchers

REQUEST_TIMEOUT = seconds(7)  # etcd ReqTimeout(): 5 s plus two election time-outs
CONNECT_RETRY = seconds(1)
READ_INDEX_RETRY = ms(500)  # etcd readIndexRetryTime
# Waiting requests per member; etcd refuses when applying is 5,000 entries behind.
REQUESTS_MAX = 5_000
# etcd adjustTicks(): a starting member waits for a leader for two ticks plus its random share.
BOOT_TICKS_SKIPPED = 8
PURGE_PERIOD = seconds(30)  # etcd purgeFileInterval
QUOTA = 2 * 1024**3  # --quota-backend-bytes
DEFRAGMENT_BYTES_PER_SECOND = 100 * 1024**2  # bytes; typical for an SSD
COMMIT_DETAILS_MAX = 64  # revisions whose details are kept until an API server records them


@struct
class Waiting:
    """A client's request that is not answered yet."""

    client: str
    request: Any  # a Txn, Compact, Alarm or Range, depending on what it waits for
    because: Causes
    asked: Instant


class EtcdMember(Component):
    """A member of etcd. Its log says to which cluster it belongs. Without a log, that is a prepared cluster
    with the members at the addresses `peers`, and the keys `content`.

    `quota`: the largest size of its file in bytes. `directory`: its data directory. `source`: what it starts
    from, if that is not the data of its last run. `listener`: how clients reach it.
    """

    __slots__ = (
        "boot",
        "identity",
        "members",
        "peer_ids",
        "peer_errors",
        "peers_checked",
        "member_name",
        "directory",
        "source",
        "era",
        "listener",
        "log_file",
        "state",
        "store",
        "quota",
        "postponed",
        "watchers",
        "applied",
        "followed",
        "last_role_change",
        "leader_since",
        "queue",
        "syncing",
        "proposed",
        "busy",
        "next_number",
        "writing",
        "held",
        "reading",
        "asked_reads",
        "readable",
        "timeout",
        "quiescence",
        "intercept",
    )

    def __init__(
        self,
        machine: Machine,
        name: str,
        peers: tuple[str, ...],
        content: tuple[KeyValue, ...] = (),
        quota: int = QUOTA,
        member_name: str = "",
        directory: str = "",
        source: str = "",
        listener: Listener | None = None,
    ) -> None:
        super().__init__(machine, name)
        # Distinguishes this process from earlier ones at the same address.
        self.boot = machine.starts
        self.log_file = self.file(LOG_FILE)
        if not self.log_file.synced:
            members = prepared_members(tuple(sorted({*peers, self.address})))
            self.log_file.replace([new_identity(members, self.address, "prepared", content)])
        self.identity: Identity = self.log_file.synced[0]
        self.members: Members = ()
        self.peer_ids: dict[str, int] = {}  # see `knows`
        self.peer_errors: dict[str, str] = {}  # as last logged
        self.peers_checked = 0  # the newest change of state at that time
        self.member_name = member_name or machine.name
        self.directory, self.source, self.listener = directory, source, listener
        self.era = 0  # see `enter_era`
        self.state = raft.RaftState(self.address, ())
        self.store = mvcc.Store(self.identity.content)
        self.quota = quota
        # Messages of clients, with their causes, that wait for a defragmentation. None: there is none.
        self.postponed: list[tuple[object, str, Causes]] | None = None
        self.watchers = Watchers()
        self.applied = 0
        # The change by which we began to follow our current or last leader.
        self.followed = 0
        self.last_role_change = 0  # our last change of role or leader
        self.leader_since: Instant = 0
        self.queue: deque[tuple[Causes, raft.Plan]] = deque()  # waiting plans, each with its causes
        self.syncing = False  # a disk write is in progress
        # Leader: commands that wait for the disk, with their causes.
        self.proposed: list[tuple[Command, Causes]] = []
        # A plan is being executed; new ones are queued.
        self.busy = False
        # Numbers of our proposals and reads. They are higher than those of earlier processes.
        self.next_number = self.world.now
        self.writing: dict[int, Waiting] = {}  # proposed, by number
        self.held: dict[int, Waiting] = {}  # not proposed yet, because no leader is known
        self.reading: dict[int, Waiting] = {}  # waiting for a read index
        # (number of the question to the leader, highest read that it covers)
        self.asked_reads: tuple[int, int] | None = None
        # (entry that must be applied, highest read that can then be served)
        self.readable: list[tuple[int, int]] = []
        self.quiescence: Quiescence | None = None  # set while the whole group is quiescent
        # Set while a person plays this member. Returns True to take over a message or a time-out.
        self.intercept: Callable[[EtcdMember, object, str], bool] | None = None

    def start(self) -> None:
        """Load the state from disk, and start the election timer."""
        if self.source:
            self.world.milestones["data replaced"] = self.record(DataReplaced(self.address, self.source))
            self.world.milestones[f"new data of {self.address}"] = self.world.milestones["data replaced"]
        self.world.milestones[self.address] = self.identity.cluster_id ^ self.identity.member_id
        self.set_members(self.identity.members)
        self.recover()
        self.connect(self.state.peers)
        self.leader_since = self.world.now
        ticks = raft.ELECTION_TICKS - BOOT_TICKS_SKIPPED + self.rng.below(raft.ELECTION_TICKS)
        if self.state.quorum == 1:
            ticks = 1
        self.timeout = self.draw_timeout(ticks)
        self.listen_step(LISTEN)
        self.syncing = True
        self.sync()

    def connect(self, peers: tuple[str, ...]) -> None:
        """Open connections to other members. Each side checks the certificate of the other, and reads its own
        again for each attempt."""
        refused = []
        for peer in peers:
            other = self.world.machines[machine_of(peer)]
            error = self.handshake_error(peer)
            self.world.links.handshake(self.machine.name, other.name, not error)
            if error:
                self.note(PeerProbeFailed(peer, error))
                refused.append(peer)
        self.peers_checked = 0
        if refused:
            then = "Then it tries again to connect to the other members."
            self.arm("peers", CONNECT_RETRY, self.connect, tuple(refused), then=then)

    def handshake_error(self, peer: str) -> str:
        own, other = self.machine.tls(self.name, "peer"), self.world.machines[machine_of(peer)]
        return handshake_error(own, other.tls(self.name, "peer") or own, self.now, self.now)

    def recover(self) -> None:
        """Load term, vote, snapshot and log from the disk, and apply the entries that are known to be
        committed."""
        state, records = self.state, self.log_file.records()
        state.log = data_directory.log_in(records)
        for record in records:
            match record:
                case Snapshot():
                    state.snapshot = record
                    self.load(record)
                case Save():
                    state.term, state.vote = record.term, record.voted_for
        self.apply(state.log.commit)

    def load(self, snapshot: Snapshot) -> None:
        self.store.thaw(snapshot.content)
        self.applied = snapshot.index
        if snapshot.index > self.identity.index and snapshot.members != self.members:
            self.set_members(snapshot.members)

    def fail(self, message: str) -> None:
        """Exit with an error."""
        machine, name = self.machine, self.name
        machine.write_log(name, f"{message}\n")
        machine.record_failure(name, message)
        machine.exit(name, 1)

    def file_changed(self, path: str) -> None:
        """Notice that the database was copied or deleted. If it was moved, its open file still works."""
        if not self.directory:
            return
        machine, label = self.machine, data_directory.current_label(self.machine)
        files = machine.invocations[self.name].files
        if files.content(f"{self.directory}/{DATABASE}") == label:
            if machine.files.content(path) == label and data_directory.count_files(self.world, label) > 1:
                data_directory.relabel(machine, files, self.directory)
        elif "purge" not in self.armed and label not in machine.root.contents.values():
            error = (
                f"failed to purge snap db file: open {self.directory}/member/snap: no such file or directory"
            )
            self.arm("purge", PURGE_PERIOD, self.fail, error, None, "Then it misses its files, and exits.")

    # Membership

    def set_members(self, members: Members) -> None:
        if self.quiescence is not None:
            self.quiescence.end()
        if all(member.id != self.identity.member_id for member in members):
            self.after(0, self.fail, REMOVED)
            return
        self.members = members
        self.peer_ids = {member.address: self.identity.cluster_id ^ member.id for member in members}
        learners = tuple(member.address for member in members if member.is_learner)
        if plan := raft.set_members(self.state, tuple(self.peer_ids), learners):
            self.carry_out(plan)

    def log_peers(self) -> None:
        """Log which other members have become reachable or unreachable."""
        world = self.world
        self.peers_checked = world.newest_state_change
        for member in self.members:
            peer, error = member.address, ""
            if peer == self.address:
                continue
            dial = f"dial tcp {member.peer_url.partition('//')[2]}"
            if world.is_down(machine_of(peer)):
                error = f"{dial}: i/o timeout"
            elif not world.reaches(self.address, peer, None):
                error = self.handshake_error(peer) or f"{dial}: i/o timeout"
            elif world.is_down(peer):
                error = f"{dial}: {'i/o timeout' if world.process(peer) else 'connect: connection refused'}"
            elif not self.knows(peer):
                error = "cluster ID mismatch"
            if error != self.peer_errors.get(peer) and not (error and world.now < world.prepared_until):
                self.peer_errors[peer] = error
                self.note(PeerLost(peer, error) if error else PeerConnected(peer))

    def knows(self, address: str) -> bool:
        """Whether a process is a member of our cluster. etcd sends the IDs of both with each connection."""
        return self.peer_ids.get(address, -1) == self.world.milestones.get(address)

    def change_members(self, request: MemberChange, client: str) -> None:
        world = self.world
        address = process_at(world, request.peer_url)
        request = MemberChange(request.id, request.action, request.peer_url, request.member_id, "", address)
        connected = [
            peer
            for peer in self.peer_ids
            if self.knows(peer) and not world.is_down(peer) and world.reaches(self.address, peer, None)
        ]
        try:
            check_change(self.members, request, connected)
        except MembershipError as error:
            self.send(client, Refused(request.id, BAD_MEMBER, str(error)))
        else:
            self.write(request, client)

    def is_changing_members(self) -> bool:
        """Whether a change of the membership may be under way. Only one at a time is safe."""
        log = self.state.log
        entries = log.slice(max(self.applied, log.offset) + 1, log.last_index)
        commands = [entry.command for entry in entries] + [command for command, _ in self.proposed]
        return any(command is None or changes_members(command) for command in commands)

    def apply_member_change(self, entry: Entry, request: MemberChange, mine: Waiting | None) -> None:
        if entry.index <= self.identity.index:  # we joined later
            return
        cluster_id = self.identity.cluster_id
        try:
            members, member = changed(self.members, request, entry.index)
        except MembershipError as error:
            answer: object = Refused(request.id, BAD_MEMBER, str(error))
        else:
            if not request.name and self.world.is_new_milestone(f"members of {cluster_id}", entry.index):
                voters = sum(not peer.is_learner for peer in members)
                self.world.because = (self.record(MembershipChanged(member.address, request.action, voters)),)
            self.set_members(members)
            answer = MembersReply(request.id, members, cluster_id)
        if mine is not None:
            self.send(mine.client, answer)

    def move_leader(self, request: MoveLeader, client: str) -> None:
        """Hand the leadership over to a member that can vote."""
        voters = {member.id: member.address for member in self.members if not member.is_learner}
        successor = voters.get(request.member_id)
        if self.state.role != raft.LEADER:
            self.send(client, Refused(request.id, BAD_MEMBER, "etcdserver: not leader"))
        elif successor is None:
            self.send(client, Refused(request.id, BAD_MEMBER, "etcdserver: bad leader transferee"))
        else:
            if successor not in (self.address, self.state.successor):
                if self.quiescence is not None:
                    self.quiescence.end()
                self.carry_out(raft.transfer_leadership(self.state, successor, self.now))
            self.await_successor((Waiting(client, request, self.world.because, self.now), successor))

    def await_successor(self, transfer: tuple[Waiting, str]) -> None:
        """Check at each tick whether the successor leads. If it never does, the client times out."""
        waiting, successor = transfer
        if self.state.leader == successor:
            self.send(waiting.client, MembersReply(waiting.request.id, (), self.identity.cluster_id))
        elif self.now < waiting.asked + REQUEST_TIMEOUT:
            self.after(raft.HEARTBEAT_PERIOD, self.await_successor, transfer)

    def announce(self, _: None) -> None:
        """Propose our name until it is applied."""
        own_id = self.identity.member_id
        is_unknown = any(member.id == own_id and member.name != self.member_name for member in self.members)
        if is_unknown and self.state.leader:
            request = MemberChange(0, "publish", "", own_id, self.member_name)
            self.propose(Command(self.address, 0, request), self.world.because)
            self.arm(
                "announce", REQUEST_TIMEOUT, self.announce, then="Then it checks that the others know it."
            )

    # Receiving messages

    def receive(self, message: object, sender: str) -> None:
        kind = type(message)
        if kind not in BETWEEN_MEMBERS:
            self.serve(message, sender)
        elif not self.knows(sender):
            return
        elif "data replaced" in self.world.milestones and (
            panic := raft.find_contradiction(self.state, message)
        ):
            self.world.because = (self.world.milestones["data replaced"],)
            self.fail(f"panic: {panic}")
        elif kind in FROM_PEERS:
            if self.intercept is not None and self.intercept(self, message, sender):
                return
            plan = RULES[kind](self.state, message, sender, self.world.now)
            if plan:
                self.carry_out(plan)
        elif type(message) is ReadIndexRequest:
            self.read_index(sender, message.number)
        elif type(message) is ReadIndexReply:
            self.on_read_index_known(message.number, message.index)
        elif type(message) is Forward:
            self.propose(message.command, self.world.because)

    def serve(self, message: object, sender: str) -> None:
        """Handle a message of a client."""
        if self.postponed is not None:
            self.postponed.append((message, sender, self.world.because))
            return
        match message:
            case Range() if not message.serializable:
                self.read(message, sender)
            case Txn() | Compact() | Alarm():
                self.write(message, sender)
            case Range():
                self.answer_range(Waiting(sender, message, self.world.because, self.world.now))
            case MemberChange(action="list"):
                self.read(message, sender)
            case MemberChange():
                self.change_members(message, sender)
            case MoveLeader():
                self.move_leader(message, sender)
            case SaveSnapshot():
                label = data_directory.save(self.machine, self.store, message.name)
                self.send(sender, SnapshotReply(message.id, label))
            case Defragment():
                self.defragment(message, sender)
            case Watch():
                self.watch(message, sender)
            case CancelWatch():
                self.deliver(self.watchers.cancel(sender, message.watch_id))
            case AskProgress():
                self.deliver(self.watchers.progress(sender, message.watch_id, self.store))
            case Status():
                state = self.state
                reply = StatusReply(
                    message.id,
                    state.leader,
                    state.term,
                    state.role,
                    state.log.commit,
                    self.applied,
                    self.store.revision,
                    self.store.size,
                    self.store.in_use,
                    self.quota,
                    self.store.alarms,
                    self.identity.cluster_id,
                    self.members,
                    self.listener.version if self.listener else "",
                )
                self.send(sender, reply)
            case ConnectionClosed(client) | ConnectionRefused(client):
                self.watchers.forget(client)
            case _:
                raise AssertionError(f"{self.address} cannot be sent {message!r}")

    health_checks = {  # Source: etcd `server/etcdserver/api/etcdhttp`
        "/health": ("linearizable_read",),
        "/livez": ("serializable_read",),
        "/readyz": ("data_corruption", "serializable_read", "linearizable_read", "non_learner"),
    }

    def failed_checks(self) -> tuple[str, ...]:
        return () if self.state.leader else ("linearizable_read",)

    def health_causes(self) -> Causes:
        return (self.last_role_change,) if self.last_role_change else ()

    # Plans

    def carry_out(self, plan: raft.Plan) -> None:
        """Execute a plan, or queue it while the disk is busy or another plan is being executed."""
        if self.peers_checked != self.world.newest_state_change:
            self.log_peers()
        if self.busy or self.syncing:
            self.queue.append((self.world.because, plan))
            return
        self.busy = True
        steps = iter(plan)
        for step in steps:
            kind = type(step)
            if kind in WRITES:
                self.queue.appendleft((self.world.because, (step, *steps)))
                break
            STEP_HANDLERS[kind](self, step)
        if self.queue:
            self.flush()
        self.busy = False

    def flush(self) -> None:
        """Execute the queued plans. After the first disk write, do only the writes, and leave the other steps
        until the sync has finished."""
        waiting = []
        outer_causes = self.world.because
        while self.queue:
            self.world.because, steps = self.queue.popleft()
            deferred = []
            for step in steps:
                kind = type(step)
                if kind in WRITES:
                    self.syncing = True
                elif self.syncing:
                    deferred.append(step)
                    continue
                STEP_HANDLERS[kind](self, step)
            if deferred:
                waiting.append((self.world.because, deferred))
        if self.syncing:
            self.queue.extend(waiting)
            self.sync()
        self.world.because = outer_causes

    def sync(self) -> None:
        """Flush the log to the disk. If that is full, the process exits."""
        if full := self.machine.impaired_by(DISK_FULL):
            self.after(0, self.exit_without_space, None, full)
        else:
            self.log_file.sync(self, self.synced, None, ())

    def exit_without_space(self, _: None) -> None:
        self.world.because = (self.record(LogWriteFailed(self.machine.name)),)
        self.machine.exit(self.name, 1)

    def synced(self, _: None) -> None:
        """The sync has finished: continue with the steps that waited for it."""
        self.syncing = False
        self.busy = True
        self.flush()
        self.busy = False
        if self.proposed:
            proposed, self.proposed = tuple(self.proposed), []
            if self.state.role == raft.LEADER:
                self.append(proposed)

    def save(self, step: Save) -> None:
        self.log_file.write(step)

    def store_entries(self, step: Store) -> None:
        self.log_file.write(step)

    def store_snapshot(self, step: StoreSnapshot) -> None:
        self.log_file.replace([self.identity, step.snapshot, Save(self.state.term, self.state.vote)])

    def send_step(self, step: Send) -> None:
        message, because = step.message, step.because
        if (
            type(message) is AppendReply
            and self.quiescence is not None
            and self.quiescence.absorb(message, self.address)
        ):
            return
        world = self.world
        world.post(self.address, step.to, message, world.because if because is None else because, None)

    def confirm(self, step: Confirm) -> None:
        plan = raft.step(self.state, raft.Persisted(step.index, step.term), self.address, self.world.now)
        if plan:
            self.carry_out(plan)

    def apply_step(self, step: Apply) -> None:
        self.apply(step.index)

    def restore(self, step: Restore) -> None:
        """Load a snapshot. Requests of our clients that it covers are answered only by their time-out."""
        self.load(step.snapshot)
        self.deliver(self.watchers.catch_all_up(self.store))
        self.serve_reads()

    def record_fact(self, step: Record) -> None:
        """Record a fact, which becomes the cause of the rest of its plan."""
        fact, silent, also = step.fact, step.silent, step.also
        because = self.causes_of_silence(silent) if silent else merge(self.world.because, also)
        if isinstance(fact, ElectionStarted) and not fact.pre:
            because = self.with_returned_member(because)
        if not because:
            # A heartbeat has no causes. We hear it now because we started or were reconnected.
            because = self.changed_since(0, self.machine.name, self.address)
        number = self.record(fact, because)
        if isinstance(fact, ElectionRepeated):
            for peer in filter(self.peer_errors.get, self.state.peers):
                self.note(PeerProbeFailed(peer, self.peer_errors[peer]))
        if fact.routine:
            return
        self.last_role_change = number
        self.machine.health_changed(self.name)
        self.world.because = (number,)
        if isinstance(fact, LeaderFollowed | LeaderElected):
            self.followed = number
            self.after(0, self.on_leader_known)  # not now: the current plan must finish first

    def with_returned_member(self, because: Causes) -> tuple[int, ...]:
        """Add the reason why a majority is possible now: a member that came back after we began to ask."""
        latest = max(map(self.last_change_of, self.state.members))
        return merge((latest,), because) if because and latest > because[0] else because

    def causes_of_silence(self, silent: tuple[str, ...]) -> tuple[int, ...]:
        """The causes of a missing answer: the last sign of life, and the last change of the silent members,
        or of this one if that came later."""
        seen = (self.followed,) if self.followed else ()
        ended = [change for change in map(self.last_change_of, silent) if change]
        ours = self.last_change_of(self.address)
        if ours > max(ended, default=0):
            return merge(seen, (ours,))
        return merge(seen, *[(change,) for change in ended])

    def last_change_of(self, address: str) -> int:
        """The number of the last change of state of a process, its machine or its cable. Only the simulation
        knows it."""
        changes = self.world.state_changes
        return max(changes.get(address, 0), changes.get(address.partition("/")[0], 0))

    def answer_step(self, step: Answer) -> None:
        self.on_read_index_known(step.number, step.index)

    # Timers

    def listen_step(self, step: Listen) -> None:
        if step.fresh:
            self.timeout = self.draw_timeout(raft.ELECTION_TICKS + self.rng.below(raft.ELECTION_TICKS))
            self.disarm(HEARTBEAT)
        self.arm(
            ELECTION,
            self.timeout,
            self.on_election_timer,
            None,
            None,
            "Then it asks the others whether it may lead.",
        )

    def draw_timeout(self, ticks: int) -> int:
        """A time-out of `ticks` ticks, counted from the next tick."""
        return ticks * raft.HEARTBEAT_PERIOD + self.rng.below(raft.HEARTBEAT_PERIOD)

    def on_election_timer(self, _: None) -> None:
        if self.intercept is not None and self.intercept(self, raft.ELECTION_DUE, self.address):
            self.listen_step(LISTEN)
            return
        self.carry_out(raft.step(self.state, raft.ELECTION_DUE, self.address, self.world.now))

    def beat(self, step: Beat) -> None:
        self.disarm(ELECTION)
        self.arm(
            HEARTBEAT,
            raft.HEARTBEAT_PERIOD,
            self.heartbeat_due,
            None,
            (self.followed,),
            "Then it tells its followers that it leads.",
        )

    def heartbeat_due(self, _: None) -> None:
        if is_quiescent(self):
            self.beat(BEAT)
            Quiescence(self)
        else:
            self.carry_out(raft.step(self.state, raft.HEARTBEAT_DUE, self.address, self.world.now))

    # Writing

    def write(self, request: Txn | Compact | Alarm | MemberChange, client: str) -> None:
        """Handle a client's write. It goes through the log, unless the transaction only reads."""
        cost = 0
        if type(request) is Txn:
            if not mvcc.has_writes(request):
                self.read(request, client)
                return
            cost = mvcc.cost(request)
            try:
                mvcc.check(request, cost, self.store)
            except mvcc.StoreError as error:
                self.send(client, Refused(request.id, error.reason, WHY[error.reason]))
                return
            if self.lacks_space(cost):
                request, cost = Alarm(request.id, "raise", self.address), 0
        if self.state.successor:
            self.send(client, Refused(request.id, DROPPED, WHY[DROPPED]))
            return
        if len(self.writing) + len(self.held) >= REQUESTS_MAX:
            self.send(client, Refused(request.id, TOO_MANY_REQUESTS, WHY[TOO_MANY_REQUESTS]))
            return
        number = self.next_number = self.next_number + 1
        waiting = Waiting(client, request, self.world.because, self.world.now)
        self.start_request_timer()
        if self.state.leader:
            self.writing[number] = waiting
            self.propose(Command(self.address, number, request, cost), waiting.because)
        else:
            self.held[number] = waiting

    def lacks_space(self, cost: int) -> bool:
        """Whether the database has no room for a write. Free pages in the file do not count."""
        return cost > 0 and self.store.size + cost >= self.quota

    def propose(self, command: Command, because: Causes) -> None:
        """Append the command if we lead, else forward it to the leader. Without a leader, a command of
        another member is dropped."""
        state = self.state
        if state.role == raft.LEADER:
            if state.successor or (changes_members(command) and self.is_changing_members()):
                return  # its client times out
            if self.syncing:
                # Commands that arrive while the disk is busy are sent together.
                self.proposed.append((command, because))
            else:
                self.append(((command, because),))
        elif state.leader:
            self.send(state.leader, Forward(command), because)

    def append(self, commands: tuple[tuple[Command, Causes], ...]) -> None:
        """On the leader: append commands, each with its causes, and replicate them."""
        if self.quiescence is not None:
            self.quiescence.begin_write()
        self.carry_out(raft.on_propose(self.state, raft.Propose(commands), self.address, self.world.now))

    def on_leader_known(self, _: None) -> None:
        """The leader is known again: send the proposals and reads that waited for one."""
        if not self.state.leader:
            return
        self.leader_since = self.world.now
        self.enter_era()
        self.announce(None)
        held, self.held = self.held, {}
        for number, waiting in held.items():
            self.writing[number] = waiting
            cost = mvcc.cost(waiting.request) if type(waiting.request) is Txn else 0
            self.propose(Command(self.address, number, waiting.request, cost), waiting.because)
        self.asked_reads = None
        self.ask_read_index()

    def enter_era(self) -> None:
        """Find out to which history our revisions belong. After a restore, the same numbers are used again.

        An era begins when a member is elected with replaced data, and has the number of that DataReplaced.
        Only the journal uses it. As in reality, clients cannot tell two eras apart.
        """
        milestones, name = self.world.milestones, f"era of {self.identity.cluster_id}"
        replacement = milestones.pop(f"new data of {self.address}", 0)
        if replacement and self.state.role == raft.LEADER:
            milestones[name] = replacement
        self.era = milestones.get(name, 0)

    def apply(self, index: int) -> None:
        """Apply the entries up to `index` to the store, and answer their clients and watchers, each with the
        causes of its entry."""
        world = self.world
        outer_causes = world.because
        log = self.state.log
        if self.postponed is not None or self.applied < log.offset:
            # We are defragmenting, or a snapshot has replaced these entries and its Restore is the next step.
            return
        while self.applied < index:
            entry = log.entry(self.applied + 1)
            self.applied = entry.index
            if entry.command is not None:
                world.because = entry.because
                self.apply_entry(entry, entry.command)
        world.because = outer_causes
        if self.readable:
            self.serve_reads()
        newest = self.state.snapshot
        if self.applied - (newest.index if newest else 0) >= raft.SNAPSHOT_PERIOD:
            self.take_snapshot()

    def apply_entry(self, entry: Entry, command: Command) -> None:
        """Apply one entry, answer its client and notify the watchers."""
        request = command.request
        waiting = self.writing.pop(command.number, None) if command.origin == self.address else None
        if type(request) is Txn:
            if command.cost and self.store.alarms:
                self.refuse_for_space(waiting)
                return
            if self.lacks_space(command.cost):
                # It is written nevertheless. Our file can be larger than that of the member that accepted it.
                self.next_number += 1
                alarm = Alarm(request.id, "raise", self.address)
                self.propose(Command(self.address, self.next_number, alarm), entry.because)
            succeeded, results, revision = self.store.txn(request, entry.because)
            if waiting is not None:
                number = revision.number if revision else self.store.revision
                self.send(waiting.client, TxnReply(request.id, succeeded, number, results))
            if revision is not None:
                if self.world.now < self.world.hidden_until:
                    self.world.first_revision = revision.number
                self.keep_commit_details(entry, request, revision.number)
                self.deliver(self.watchers.notify(revision))
            return
        if type(request) is Alarm:
            self.apply_alarm(entry, request, waiting)
            return
        if type(request) is MemberChange:
            self.apply_member_change(entry, request, waiting)
            return
        assert isinstance(request, Compact), f"{request!r} is in the log"
        try:
            self.store.compact(request.revision)
        except mvcc.StoreError as error:
            if waiting is not None:
                refused = Refused(request.id, error.reason, WHY[error.reason], error.compact_revision)
                self.send(waiting.client, refused)
            return
        if waiting is not None:
            self.record(HistoryCompacted(self.address, request.revision))
            self.send(waiting.client, CompactReply(request.id, self.store.revision))

    def apply_alarm(self, entry: Entry, request: Alarm, mine: Waiting | None) -> None:
        """List, raise or disarm alarms. The client whose write led to an alarm is refused."""
        store, before = self.store, self.store.alarms
        if request.action == "raise":
            store.alarms = tuple(dict.fromkeys((*before, request.member)))
        elif request.action == "disarm":
            store.alarms = ()
        kind = f"alarm of {self.identity.cluster_id}"
        if store.alarms != before:
            fact = AlarmRaised(request.member, self.quota) if store.alarms else AlarmDisarmed(before)
            if self.world.is_new_milestone(kind, entry.index):
                self.world.milestones["last alarm"] = self.record(fact)
            else:
                self.note(fact)
        if request.action == "raise":
            self.refuse_for_space(mine)
        elif mine is not None:
            self.send(mine.client, AlarmReply(request.id, before))

    def refuse_for_space(self, waiting: Waiting | None) -> None:
        """Refuse a write because of the alarm."""
        if waiting is not None:
            because = merge((self.world.milestones["last alarm"],), self.world.because)
            self.send(waiting.client, Refused(waiting.request.id, NO_SPACE, WHY[NO_SPACE]), because)

    def defragment(self, request: Defragment, client: str) -> None:
        """Rewrite the database file without its free pages. Meanwhile we take part in Raft, but apply no
        entries and serve no clients."""
        self.postponed = []
        self.after(
            seconds(1) * self.store.in_use // DEFRAGMENT_BYTES_PER_SECOND,
            self.finish_defragment,
            (request.id, client),
        )

    def finish_defragment(self, asked: tuple[int, str]) -> None:
        """The new file is complete: continue."""
        number, client = asked
        before = self.store.size
        self.store.defragment()
        if self.applied >= self.state.log.offset:
            self.take_snapshot()  # on our disk, it stands for the database file
        self.record(DatabaseDefragmented(self.address, before, self.store.size))
        self.send(client, DefragmentReply(number))
        postponed, self.postponed = self.postponed or [], None
        self.apply(self.state.log.commit)
        for message, sender, because in postponed:
            self.world.because = because
            self.serve(message, sender)

    def keep_commit_details(self, entry: Entry, request: Txn, revision: int) -> None:
        """Keep the details of how a revision was written, for the API server that records it: who requested
        it, and which members had it on disk when the leader, which applies it first, counted a majority.
        Members that apply it later add nothing."""
        details, state = self.world.commit_details, self.state
        if self.era != self.world.recorded_era:
            return
        if revision not in details and revision > self.world.milestones.get("revision", 0):
            holders = [peer for peer, progress in state.progress.items() if progress.match >= entry.index]
            leads = state.role == raft.LEADER
            details[revision] = (
                request.note,
                (
                    state.term,
                    entry.index,
                    self.address if leads else "",
                    tuple(sorted([*holders, self.address])) if leads else (),
                ),
            )
            details.pop(revision - COMMIT_DETAILS_MAX, None)

    def take_snapshot(self) -> None:
        """Replace the older part of the log by a snapshot, in memory and on disk."""
        state = self.state
        log = state.log
        snapshot = Snapshot(self.applied, log.term_at(self.applied) or 0, self.store.frozen(), self.members)
        raft.compact(state, snapshot)
        # The whole file is replaced at once, so data that was still being written is included.
        self.log_file.replace(
            [
                self.identity,
                snapshot,
                LogBegin(log.offset, log.offset_term),
                Save(state.term, state.vote),
                Store(tuple(log.entries), log.commit),
            ]
        )

    # Reading

    def read(self, request: Range | Txn | MemberChange, client: str) -> None:
        """Handle a linearizable read. All waiting reads share one question to the leader."""
        if len(self.reading) >= REQUESTS_MAX:
            self.send(client, Refused(request.id, TOO_MANY_REQUESTS, WHY[TOO_MANY_REQUESTS]))
            return
        number = self.next_number = self.next_number + 1
        self.reading[number] = Waiting(client, request, self.world.because, self.world.now)
        self.start_request_timer()
        self.ask_read_index()

    def ask_read_index(self) -> None:
        """Ask the leader which entry must be applied for all reads that wait now. One question at a time,
        repeated until it is answered."""
        if self.asked_reads is not None or not self.reading:
            return
        number = self.next_number = self.next_number + 1
        self.asked_reads = number, next(reversed(self.reading))
        self.send_read_index(number)

    def send_read_index(self, number: int) -> None:
        """Ask the leader, and repeat the request until it answers. All attempts have the same number, so that
        late answers count too."""
        if self.asked_reads is None or self.asked_reads[0] != number:
            return
        waiting = self.reading.get(self.asked_reads[1])
        if waiting is None:  # it has timed out
            self.asked_reads = None
            self.ask_read_index()
            return
        self.arm(
            "read index",
            READ_INDEX_RETRY,
            self.send_read_index,
            number,
            waiting.because,
            "Then it asks the leader again up to where it may read.",
        )
        state = self.state
        if state.role == raft.LEADER:
            self.read_index(self.address, number)
        elif state.leader:
            self.send(state.leader, ReadIndexRequest(number), waiting.because)

    def read_index(self, asked_by: str, number: int) -> None:
        """Find out which entry must be applied for the question `number` of a member."""
        if self.quiescence is None or not self.quiescence.confirm_read(asked_by, number):
            self.carry_out(raft.step(self.state, ReadIndexRequest(number), asked_by, self.world.now))

    def on_round_answered(self, asked: tuple[int, int]) -> None:
        """The followers of a quiescent group have answered the heartbeats of a term and round."""
        self.carry_out(raft.on_round_answered(self.state, *asked))

    def on_read_index_known(self, number: int, index: int) -> None:
        """The reads that the question covered can be served once `index` is applied."""
        if self.asked_reads is None or self.asked_reads[0] != number:
            return
        self.readable.append((index, self.asked_reads[1]))
        self.asked_reads = None
        self.disarm("read index")
        self.serve_reads()
        self.ask_read_index()

    def serve_reads(self) -> None:
        """Answer the reads whose entry is applied."""
        while self.postponed is None and self.readable and self.readable[0][0] <= self.applied:
            _, covered = self.readable.pop(0)
            for number in list(self.reading):
                if number > covered:
                    break
                waiting = self.reading.pop(number)
                if type(waiting.request) is Range:
                    self.answer_range(waiting)
                elif type(waiting.request) is MemberChange:
                    reply = MembersReply(waiting.request.id, self.members, self.identity.cluster_id)
                    self.send(waiting.client, reply, waiting.because)
                else:
                    self.answer_reading_txn(waiting)

    @property
    def first_readable_revision(self) -> int:
        """Earlier revisions would tell people a hidden cause."""
        world = self.world
        return min(world.first_revision, self.store.revision) if world.now >= world.hidden_until else 0

    def answer_range(self, waiting: Waiting) -> None:
        """Answer a read from the current content of the store."""
        request = waiting.request
        try:
            if 0 < request.revision < self.first_readable_revision:
                raise mvcc.StoreError(COMPACTED, self.first_readable_revision)
            result = self.store.range(request)
        except mvcc.StoreError as error:
            answer: object = Refused(request.id, error.reason, WHY[error.reason], error.compact_revision)
        else:
            answer = RangeReply(request.id, self.store.revision, result.key_values, result.count, self.era)
        self.send(waiting.client, answer, waiting.because)

    def answer_reading_txn(self, waiting: Waiting) -> None:
        """Answer a transaction that only reads."""
        request = waiting.request
        succeeded, results, _ = self.store.txn(request, waiting.because)
        self.send(
            waiting.client, TxnReply(request.id, succeeded, self.store.revision, results), waiting.because
        )

    # Time-outs

    def start_request_timer(self) -> None:
        """Start the timer for the oldest waiting request, if it is not running."""
        if "requests" not in self.armed:
            self.arm(
                "requests",
                REQUEST_TIMEOUT,
                self.requests_overdue,
                None,
                (),
                "Then the request that waits longest is answered: timed out.",
            )

    def requests_overdue(self, _: None) -> None:
        """Answer the requests that timed out. Each dict is in order of arrival."""
        now = self.world.now
        oldest: Instant | None = None
        for requests in (self.held, self.writing, self.reading):
            for number, waiting in list(requests.items()):
                if waiting.asked + REQUEST_TIMEOUT > now:
                    oldest = waiting.asked if oldest is None else min(oldest, waiting.asked)
                    break
                del requests[number]
                self.time_out(waiting, requests is not self.reading, requests is self.held)
        if oldest is not None:
            self.arm(
                "requests",
                oldest + REQUEST_TIMEOUT - now,
                self.requests_overdue,
                None,
                (),
                "Then the request that waits longest is answered: timed out.",
            )

    def time_out(self, waiting: Waiting, write: bool, was_held: bool) -> None:
        """Tell a client that its request timed out. A write may still be committed later."""
        fact = RequestTimedOut(self.address, write, self.state.leader)
        number = self.record(
            fact, merge((self.last_role_change,) if self.last_role_change else (), waiting.because)
        )
        why = NEVER_PROPOSED if was_held else WHY[TIMED_OUT]
        if (
            waiting.asked < self.leader_since
            and self.leader_since - 2 * raft.ELECTION_TIMEOUT < waiting.asked
        ):
            why = TIMED_OUT_AFTER_LEADER_FAILURE
        self.send(waiting.client, Refused(waiting.request.id, TIMED_OUT, why), (number,))

    # Watching

    def watch(self, request: Watch, client: str) -> None:
        """Create a watch. It ends when its client's connection closes."""
        if client not in self.connections:
            self.open_connection(client)
        first = self.first_readable_revision
        if 0 < request.start_revision <= first and not client.endswith("/api-server"):
            self.send(client, WatchCreated(request.watch_id, self.store.revision))
            self.send(client, WatchCancelled(request.watch_id, first + 1, WHY[COMPACTED]))
            return
        self.deliver(self.watchers.create(request, client, self.store))

    def deliver(self, envelopes: list[Envelope]) -> None:
        """Send messages to watching clients."""
        for envelope in envelopes:
            self.world.post(self.address, envelope.to, envelope.message, envelope.because, None)


def changes_members(command: Command) -> bool:
    return type(command.request) is MemberChange and command.request.action != "publish"


RULES = raft.RULES
FROM_PEERS = frozenset(raft.FROM_PEERS)
BETWEEN_MEMBERS = FROM_PEERS | {ReadIndexRequest, ReadIndexReply, Forward}
WRITES = frozenset((Save, Store, StoreSnapshot))
STEP_HANDLERS: dict[type, Callable[..., None]] = {
    Save: EtcdMember.save,
    Store: EtcdMember.store_entries,
    StoreSnapshot: EtcdMember.store_snapshot,
    Send: EtcdMember.send_step,
    Confirm: EtcdMember.confirm,
    Apply: EtcdMember.apply_step,
    Restore: EtcdMember.restore,
    Listen: EtcdMember.listen_step,
    Beat: EtcdMember.beat,
    Record: EtcdMember.record_fact,
    Answer: EtcdMember.answer_step,
}
