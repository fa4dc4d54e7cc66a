"""The last messages between components, recorded while a view shows messages.

The recording is complete from the instant `since` on. It belongs to one cluster; when the sandbox shows
another branch or instant, a new one starts. Earlier messages are replayed from a snapshot, in slices, so that
a view also shows what happened just before it was opened.
"""

import time
from collections.abc import Iterable
from typing import Any

from k8sarch.cluster import Cluster
from k8sarch.explain import components
from k8sarch.sandbox.limits import MESSAGES_KEPT, MESSAGES_SHOWN
from k8sarch.sandbox.timeline.branches import Branch, Snapshot
from k8sarch.sandbox.timeline.playing import EVENTS_PER_CHECK, play
from k8sarch.sandbox.timeline.snapshots import restore

MESSAGES_REPLAY_WINDOW = 10_000_000  # microseconds before a view was opened whose messages are replayed

Message = components.Message


class Ring:
    """A bounded buffer of messages, in the order in which they arrived or were lost."""

    __slots__ = ("cluster", "since", "kept", "counts", "branch", "snapshot", "begins", "until", "past")

    def __init__(self, cluster: Cluster, branch: Branch) -> None:
        self.cluster = cluster
        self.since = self.until = cluster.now
        self.kept: list[Message] = []
        self.counts: dict[tuple[int, str, str], int] = {}
        self.branch = branch
        begins = max(cluster.now - MESSAGES_REPLAY_WINDOW, 0)
        # Start of the replay: a snapshot before the window, or, early in a sandbox's life, one within it.
        self.snapshot: Snapshot | None = branch.snapshots.best(begins) or branch.snapshots.best(cluster.now)
        if self.snapshot is not None and self.snapshot.is_large:  # not worth a copy of the cluster
            self.snapshot = None
        self.begins = begins if self.snapshot is None else max(begins, self.snapshot.at)
        self.past: Cluster | None = None  # the cluster of the replay

    @property
    def is_filling(self) -> bool:
        """Whether earlier messages are still being replayed."""
        return self.snapshot is not None or self.past is not None

    def fill(self, ends: float) -> None:
        """Continue the replay until the deadline `ends`, a value of `time.perf_counter()`."""
        if self.snapshot is not None:
            self.past, _ = restore(self.snapshot.world)
            self.snapshot = None
        while self.past is not None and time.perf_counter() < ends:
            world = self.past.world
            if world.wire is None and play(self.past, self.branch, self.begins, EVENTS_PER_CHECK):
                world.wire = []
            elif world.wire is not None and play(self.past, self.branch, self.until, EVENTS_PER_CHECK):
                self._put_before(components.numbered(world.wire, {}))
                self.past.dispose()
                self.past = None
            if self.past is not None:
                self.past.take_changes()  # not needed

    def _put_before(self, earlier: list[Message]) -> None:
        """Put the replayed messages before the recorded ones, without duplicates."""
        known = {message.id for message in earlier}
        self.kept = earlier + [message for message in self.kept if message.id not in known]
        self.since = self.begins
        self._count_again()

    def take(self, wire: Iterable[tuple[Any, ...]]) -> None:
        """Add the messages from the world's `wire`."""
        self.kept += components.numbered(wire, self.counts)
        if len(self.kept) >= 2 * MESSAGES_KEPT:
            del self.kept[:-MESSAGES_KEPT]
            self.since = self.kept[0].arrives
            self._count_again()

    def _count_again(self) -> None:
        """Count the messages for each sender, receiver and instant."""
        self.counts = {}
        for message in self.kept:
            key = (message.sent, message.sender, message.to)
            self.counts[key] = max(self.counts.get(key, 0), message.number + 1)

    def messages(self) -> list[Message]:
        """Return the last MESSAGES_SHOWN messages by the instant at which they were sent; those in flight
        come last."""
        now = self.cluster.now  # etcd's idle heartbeats are recorded with their responses when they are sent
        recorded = [
            message if message.arrives <= now else message._replace(outcome="way")
            for message in sorted(self.kept[-MESSAGES_SHOWN:], key=lambda message: message.sent)
            if message.sent <= now
        ]
        in_flight = components.numbered(self.cluster.world.messages_in_transit(), dict(self.counts))
        return sorted(recorded + in_flight, key=lambda message: message.sent)
