"""Checks what pages have shown against the tape of their cluster, which is replayed here."""

from collections import deque
from collections.abc import Iterable
from typing import NamedTuple

from k8sarch.cluster import Cluster, ClusterSpec, parse_command


class Seen(NamedTuple):
    """A projection: the number of its last change, its instant, and the digest of its history."""

    number: int
    at: int
    digest: str


def not_from_tape(seen: Iterable[Seen], spec: ClusterSpec, lines: Iterable[tuple[int, str]]) -> list[Seen]:
    """Return the projections that the tape does not lead to."""
    cluster, waiting, wrong = Cluster(spec), deque(lines), []
    journal = cluster.world.journal
    for each in sorted(set(seen)):
        while journal.count < each.number:
            due = min(waiting[0][0], each.at) if waiting else each.at
            if cluster.now < due - 1:
                cluster.run(due - 1)
            elif not cluster.run(max(due, cluster.now), events_max=1):  # one instant can have many changes
                if not waiting or waiting[0][0] > due:
                    break
                cluster.execute(parse_command(waiting.popleft()[1]))
        journal.take_fresh()  # or it would keep every change
        if (journal.count, cluster.digest) != (each.number, each.digest):
            wrong.append(each)
    return wrong
