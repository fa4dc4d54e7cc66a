"""Skips the heartbeats of an etcd cluster in which nothing changes.

The cluster is quiescent while all members run, reach each other without delay, and follow the same leader.
Heartbeats and most responses then carry no new information, so they need no events. The heartbeat timer and
the election timers are suspended. `catch_up` computes what the heartbeats would have done to them; the world
calls it before its state can be read. Quiescence ends when a machine, cable or process changes its state, or
when a write could overlap a heartbeat. Entries are always replicated message by message.
Measured: a quiet cluster has 42 events in a simulated second, instead of 98.

While all members of etcd work, a heartbeat or an answer without news is certain to arrive once it
is sent. A failure during the two milliseconds of such an exchange takes effect only after it, and the
answer does not make the leader repeat an append that has begun in the meantime.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from ..kernel.clock import Duration, Instant
from ..kernel.component import DEAD, RUNNING, ArmedTimer
from ..kernel.journal import Causes
from . import raft
from .messages import AppendReply, HeartbeatReply

if TYPE_CHECKING:
    from .member import EtcdMember


HEARTBEAT, ELECTION = "heartbeat", "election"  # the names of a member's timers


@dataclass(slots=True)
class Follower:
    """The state of a follower that heartbeats change. It stays readable after its process has ended."""

    member: EtcdMember
    state: raft.RaftState
    timer: ArmedTimer
    timeout: Duration
    progress: raft.Progress  # the leader's view of it
    latency: Duration


def is_quiescent(leader: EtcdMember) -> bool:
    """Whether this member is the leader and all followers are up to date."""
    world, state = leader.world, leader.state
    if state.role != raft.LEADER or leader.syncing or state.log.commit != state.log.last_index:
        return False
    # A world can have several clusters of etcd.
    if state.learners or state.successor or world.quiescence is not None:
        return False
    for peer in state.peers:
        member = world.process_as(peer, type(leader))
        if not (
            member is not None
            and member.alive == RUNNING
            and leader.knows(peer)
            and not member.syncing
            and world.links.is_clear(leader.machine.name, member.machine.name)
            and raft.is_in_step(state, member.state)
        ):
            return False
    return True


class Quiescence:
    """One period of quiescence. It begins when a heartbeat is due."""

    __slots__ = (
        "world",
        "alive",
        "leader",
        "state",
        "timer",
        "followers",
        "round_trip",
        "write_time",
        "began",
        "next_beat",
        "last_sent",
        "is_scheduled",
    )

    def __init__(self, leader: EtcdMember) -> None:
        self.world = world = leader.world
        self.alive = RUNNING
        self.leader, self.state, self.timer = leader, leader.state, leader.suspend(HEARTBEAT)
        self.followers: dict[str, Follower] = {}
        for peer, progress in self.state.progress.items():
            member = world.process_as(peer, type(leader))
            assert member is not None, "all members of a quiescent group run"
            latency = world.links.latency(leader.machine.name, member.machine.name)
            timer = member.suspend(ELECTION)
            self.followers[peer] = Follower(member, member.state, timer, member.timeout, progress, latency)
            member.quiescence = self
        world.quiescence = leader.quiescence = self
        latencies = sorted([0, *[follower.latency for follower in self.followers.values()]])
        self.round_trip = 2 * latencies[self.state.quorum - 1]  # until a majority has answered
        # the longest time until all followers answer an append, including an earlier write to disk
        self.write_time = 2 * latencies[-1] + 2 * leader.machine.disk.sync_latency
        self.began = self.next_beat = world.now
        self.last_sent: tuple[Instant, Causes] = (world.now, self.timer.because)  # the latest heartbeat
        self.is_scheduled = False  # whether an event waits for the next heartbeat, see `schedule_recording`
        self.catch_up()
        self.schedule_recording()

    @property
    def is_recorded(self) -> bool:
        return self.world.wire is not None and self.world.records_heartbeats

    # Called by the world

    def catch_up(self) -> None:
        """Bring the timers up to date. How often this is called makes no difference to the history."""
        now, timer = self.world.now, self.timer
        if self.next_beat <= now:
            timer.since = now - (now - self.began) % raft.HEARTBEAT_PERIOD
            timer.due = self.next_beat = timer.since + raft.HEARTBEAT_PERIOD
            self.last_sent = max(self.last_sent, (timer.since, timer.because))
            if self.is_recorded:
                self.record_heartbeats(timer.since, timer.because)
        sent, because = self.last_sent
        for follower in self.followers.values():
            arrival = sent + follower.latency
            if arrival > follower.state.heard_at:
                follower.state.heard_at = arrival
                timer = follower.timer
                timer.since, timer.due, timer.because = sent, arrival + follower.timeout, because

    def schedule_recording(self) -> None:
        """While messages are recorded, catch up at every heartbeat, so that each one is recorded in order."""
        if self.is_recorded and not self.is_scheduled:
            self.is_scheduled = True
            self.world.event_queue.schedule_for_viewer(self.next_beat, self, self.heartbeat_due)

    def heartbeat_due(self, _: None) -> None:
        self.is_scheduled = False
        self.catch_up()
        self.schedule_recording()

    def end(self) -> None:
        """End the quiescence: the members resume their timers and send real heartbeats."""
        self.catch_up()
        self.state.beats += (self.next_beat - self.began) // raft.HEARTBEAT_PERIOD
        self.alive, self.world.quiescence = DEAD, None
        timers = [(follower.member, ELECTION) for follower in self.followers.values()]
        for member, timer in [(self.leader, HEARTBEAT), *timers]:
            if member.alive != DEAD:
                member.quiescence = None
                member.resume(timer)

    # Called by the members

    def begin_write(self) -> None:
        """The leader appends entries. A heartbeat in the meantime would wait for disks, and its answer could
        make the leader repeat the append."""
        if (self.world.now - self.began) % raft.HEARTBEAT_PERIOD + self.write_time >= raft.HEARTBEAT_PERIOD:
            self.end()

    def confirm_read(self, asked_by: str, number: int) -> bool:
        """Ask the followers whether the leader still leads, with one event for all answers. Returns False if
        a disk may delay them. Then the leader must send real heartbeats."""
        leader, state, world = self.leader, self.state, self.world
        if leader.busy or leader.syncing or not self.followers:
            return False
        for follower in self.followers.values():
            if follower.progress.match != state.log.last_index:
                return False
        raft.begin_round(state, asked_by, number)
        self.last_sent = max(self.last_sent, (world.now, world.because))
        if self.is_recorded:
            self.record_heartbeats(world.now, world.because)
        world.schedule(
            self.round_trip, leader, leader.on_round_answered, (state.term, state.round), world.because
        )
        return True

    def absorb(self, reply: AppendReply, sender: str) -> bool:
        """Deliver a follower's answer without an event if the leader knows it already. Returns whether it
        did."""
        follower, world = self.followers[sender], self.world
        if not reply.accepted or reply.index > follower.progress.match:
            return False
        if world.wire is not None and world.records_heartbeats:
            arrival = world.now + follower.latency
            world.wire.append((world.now, arrival, sender, self.state.me, reply, "done", world.because))
        return True

    def record_heartbeats(self, sent: Instant, because: Causes) -> None:
        """Add the heartbeats to all followers, and their answers, to the recorded messages."""
        state, wire = self.state, self.world.wire
        assert wire is not None, "messages are being recorded"
        answer = HeartbeatReply(state.term, state.round)
        for peer, follower in self.followers.items():
            heartbeat = raft.heartbeat_for(state, follower.progress)
            arrival = sent + follower.latency
            wire.append((sent, arrival, state.me, peer, heartbeat, "done", because))
            wire.append((arrival, arrival + follower.latency, peer, state.me, answer, "done", because))
