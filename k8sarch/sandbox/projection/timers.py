"""Chooses the timers of a cluster that the page shows.

A timer has its own row if it is tied to the learner's command or if something waits for it; routine timers
are counted. The rows are updated a few times a second at most, while the clock runs, which takes a
fraction of a millisecond. Only changes are sent. A timer that ran out keeps its row until something
follows from it.
"""

from functools import cached_property

from k8sarch.cluster import Cluster, CommandGiven
from k8sarch.explain import STATIC_PODS, Timer, TimerWatcher, list_timers
from k8sarch.sandbox.limits import TIMERS_SHOWN
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.protocol.rows import RowPatch, TimerRow

TIMERS_PERIOD = 0.4  # real seconds between two updates of a sandbox's timers

ENDED_KEPT = 60_000_000  # microseconds for which the row of a timer that ran out stays
CAUSE_CACHE_MAX = 50_000
CONSEQUENCE_SEARCH_MAX = 400  # changes to check for a consequence of a timer
DISPLAY_NAMES = {
    "api-server": "API server",
    "controller-manager": "controller-manager",
    "containers": "machine",
    "balancer": "load balancer",
}


class Candidate:
    """A possible row: one timer, or those of several processes that wait for the same affected thing. A busy
    cluster has hundreds, so only the shown ones become rows."""

    def __init__(self, key: str, members: list[Timer], is_tied: bool) -> None:
        self.key = key
        self.members = members
        self.is_tied = is_tied
        self.first = min(members, key=lambda timer: (timer.due, timer.key))

    def row(self, projection: Projection) -> TimerRow:
        row = _row_of(projection, self.first, self.is_tied)
        if len(self.members) > 1:
            row["text"] += f", +{len(self.members) - 1}"
            row["members"] = len(self.members)
        return row


class Timers:
    """The rows of one sandbox. After a jump in time they are computed again from the cluster."""

    def __init__(self) -> None:
        self.cluster: Cluster | None = None
        self.watcher: TimerWatcher | None = None
        self.rows: dict[str, TimerRow] = {}
        self.seen: dict[str, Timer] = {}  # timers with their own row at the last update
        self.ended: dict[str, Timer] = {}
        self.acts: dict[int, bool] = {}  # number of a change → whether a command is among its causes
        self.updated_at = -TIMERS_PERIOD  # real clock
        self.at = -1  # cluster clock of the last update

    @classmethod
    def copy_of(cls, other: "Timers") -> "Timers":
        """Return timers that continue from `other`, with any cluster that has the same history."""
        timers = cls()
        timers.show(other)
        return timers

    def show(self, other: "Timers") -> list[RowPatch]:
        """Take the rows of timers that were read elsewhere in the same history; returns what changed."""
        self.detach()
        self.seen, self.ended, self.at = other.seen, dict(other.ended), other.at
        return self._replace_rows(other.rows)

    def detach(self) -> None:
        """Let go of the cluster. The next update may be from another one with the same history."""
        self.cluster = self.watcher = None

    def are_of(self, cluster: Cluster) -> bool:
        """Whether the rows were read in the history of that cluster."""
        return self.at >= 0 and self.cluster in (None, cluster)

    def patch(
        self,
        cluster: Cluster,
        projection: Projection,
        wall: float,
        period: float = TIMERS_PERIOD,
        hides: bool = False,
    ) -> list[RowPatch]:
        """Return the changed rows if `period` real seconds have passed
        since the last update."""
        if cluster is self.cluster and (cluster.now == self.at or wall - self.updated_at < period):
            return []
        self.updated_at = wall
        return self.look(cluster, projection, hides)

    def look(self, cluster: Cluster, projection: Projection, hides: bool = False) -> list[RowPatch]:
        """Update the rows; returns what changed. `hides`: only the timers that the cluster can know."""
        if not self.are_of(cluster) or cluster.now < self.at:
            self.seen, self.ended, self.acts = {}, {}, {}
        self.cluster, self.at = cluster, cluster.now
        return self._replace_rows(self._folded(cluster, projection, hides))

    def _replace_rows(self, new_rows: dict[str, TimerRow]) -> list[RowPatch]:
        patch: list[RowPatch] = [("timers", key, None) for key in self.rows if key not in new_rows]
        for key, row in new_rows.items():
            old_row = self.rows.get(key)
            if old_row is None:
                patch.append(("timers", key, row))
            elif old_row.keys() - row.keys():  # a patch cannot remove a single field
                patch += [("timers", key, None), ("timers", key, row)]
            elif old_row != row:
                changed = {name: value for name, value in row.items() if old_row.get(name) != value}
                patch.append(("timers", key, changed))
        self.rows = new_rows
        return patch

    def _folded(self, cluster: Cluster, projection: Projection, hides: bool) -> dict[str, TimerRow]:
        """Return the rows by key: those tied to a command first, then by time. The others are one number."""
        if self.watcher is None or self.watcher.cluster is not cluster:
            self.watcher = TimerWatcher(cluster)
        timers, count = self.watcher.collect()
        if hides:
            timers = [known for timer in timers if (known := _as_known(timer)) is not None]
            count = len(timers)
        single = {}
        groups: dict[tuple[str, str], list[Timer]] = {}
        for timer in timers:
            if timer.kind != "routine":
                single[timer.key] = timer
            else:
                groups.setdefault((timer.what, timer.waits_on), []).append(timer)
        self._note_ended(cluster, single)
        candidates = [
            Candidate(timer.key, [timer], self.is_tied(timer))
            for timer in [*self.ended.values(), *single.values()]
        ]
        candidates += [
            Candidate(f"{what} {waits_on}", members, True) for (what, waits_on), members in groups.items()
        ]
        candidates.sort(key=lambda candidate: (not candidate.is_tied, candidate.first.due, candidate.key))
        rows = {candidate.key: candidate.row(projection) for candidate in candidates[:TIMERS_SHOWN]}
        rows["routine"] = {"count": count - sum(row.get("members", 1) for row in rows.values())}
        return rows

    def _note_ended(self, cluster: Cluster, single: dict[str, Timer]) -> None:
        """Keep timers that have run out since the last update, until something follows from them."""
        now, followers = cluster.now, Followers(cluster)
        for key, timer in self.seen.items():
            # The end of a process's own timer shows in what the process does.
            is_awaited = timer.about.startswith(("pods/", "nodes/"))
            if key not in single and timer.due <= now and is_awaited and not followers.has_any(timer):
                self.ended[key] = timer
        self.seen = single
        for key, timer in list(single.items()):
            if timer.due < now - ENDED_KEPT:
                del single[key]
        for key, timer in list(self.ended.items()):
            if key in single or timer.due < now - ENDED_KEPT or followers.has_any(timer):
                del self.ended[key]

    def is_tied(self, timer: Timer) -> bool:
        """Whether the timer is tied to a command of the learner."""
        return timer.is_touched or (
            timer.kind == "wait" and any(map(self._is_caused_by_command, timer.because))
        )

    def _is_caused_by_command(self, number: int) -> bool:
        """Whether a command of the learner is among the causes of the change. The result is remembered, so
        each change is checked once."""
        assert self.cluster is not None, "look() sets the cluster"
        find, cache = self.cluster.world.journal.find, self.acts
        if len(cache) > CAUSE_CACHE_MAX:
            cache.clear()
        stack = [number]
        while stack:
            current = stack[-1]
            if current in cache:
                stack.pop()
                continue
            change = find(current)
            if change is None:
                cache[current] = False
                continue
            if isinstance(change.fact, CommandGiven):
                cache[current] = not change.fact.line.startswith("open ")
                continue
            waiting = [parent for parent in change.because if parent not in cache]
            if waiting:
                stack.extend(waiting)
            else:
                cache[current] = any(cache[parent] for parent in change.because)
        return cache[number]


def _as_known(timer: Timer) -> Timer | None:
    """Return a timer as the cluster knows it, or None. It knows those of controllers about nodes and pods,
    without their causes."""
    if timer.owner.partition("/")[2] not in ("", *STATIC_PODS) or not timer.about.startswith(
        ("nodes/", "pods/")
    ):
        return None
    return timer._replace(because=(), is_touched=False)


class Followers:
    """What followed from timers, among the latest CONSEQUENCE_SEARCH_MAX changes."""

    def __init__(self, cluster: Cluster) -> None:
        self.journal = cluster.world.journal

    @cached_property
    def index(self) -> tuple[dict[int, int], dict[str, int]]:
        """When the last consequence of each change was recorded, and the last change of each node and pod. It
        takes some milliseconds, and most updates do not need it."""
        by_cause: dict[int, int] = {}
        by_subject: dict[str, int] = {}
        count = self.journal.count
        for number in range(max(count - CONSEQUENCE_SEARCH_MAX, 0) + 1, count + 1):
            change = self.journal.find(number)
            if change is not None:
                by_cause.update(dict.fromkeys(change.because, change.at))
                for name in ("node", "pod"):
                    by_subject[getattr(change.fact, name, "")] = change.at
        return by_cause, by_subject

    def has_any(self, timer: Timer) -> bool:
        """Whether a consequence of the timer was recorded since its end: a change with one of the timer's
        causes, or, if it has none, a change about the same subject."""
        by_cause, by_subject = self.index
        if timer.because:
            return any(by_cause.get(number, -1) >= timer.due for number in timer.because)
        return by_subject.get(timer.about.partition("/")[2], -1) >= timer.due


def routine_rows(cluster: Cluster, projection: Projection) -> list[TimerRow]:
    """Return the routine timers, soonest first."""
    rows = [_row_of(projection, timer, False) for timer in list_timers(cluster) if timer.kind == "routine"]
    return sorted(rows, key=lambda row: (row["due"], row["owner"], row["text"]))


def _row_of(projection: Projection, timer: Timer, is_tied: bool) -> TimerRow:
    """Return a timer as the page shows it, with pods by their names."""
    return {
        "owner": timer.owner,
        "text": projection.insert_pod_names(_text_of(timer)),
        "armed": timer.since,
        "due": timer.due,
        "then": projection.insert_pod_names(timer.then),
        "tied": is_tied,
        "kind": timer.kind,
        "about": timer.about,
        "change": timer.because[0] if timer.because else None,
    }


def _text_of(timer: Timer) -> str:
    """Return the name of the timer and of its owner."""
    if not timer.owner or timer.about.startswith(("pods/", "nodes/")):
        return timer.what
    machine, _, program = timer.owner.partition("/")
    display_name = DISPLAY_NAMES.get(program, program)
    if machine == "load-balancer" or machine == program:
        return f"{display_name}: {timer.what}"
    return f"{display_name} of {machine}: {timer.what}"
