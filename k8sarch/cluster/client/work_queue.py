"""The work queue of a controller: keys to process, each with the changes that caused it.

A key is never processed twice at the same time. If it is added while it is being processed, it is handed out
again after `done`. A key that fails is retried after 5 ms, 10 ms, … up to 1000 s. After a burst of 100,
all keys together are retried at most ten times a second.
Source: client-go, util/workqueue (queue.go, delaying_queue.go, default_rate_limiters.go).
"""

from collections.abc import Callable

from ..kernel.clock import Duration, Instant, ms, seconds
from ..kernel.component import Component
from ..kernel.cost import charge, meter
from ..kernel.journal import Causes, merge

BACK_OFF_FIRST = ms(5)
BACK_OFF_MAX = seconds(1000)
RETRY_INTERVAL, RETRY_BURST = ms(100), 100
WORKERS = 5
KEY_COST = 100
HAND_OUT_COST_MAX = 20_000  # after this much work in one event, the remaining keys get an event of their own


class WorkQueue:
    """Hands out keys in the order in which they were added, at most `workers` at a time.

    `work(key)` is called with `world.because` set to the causes of the key. The worker calls `done(key)` when
    it has finished.
    """

    __slots__ = (
        "component",
        "name",
        "work",
        "workers",
        "pending",
        "working",
        "failures",
        "later",
        "collected",
        "refilled_at",
        "is_woken",
    )

    def __init__(
        self, component: Component, name: str, work: Callable[..., None], workers: int = WORKERS
    ) -> None:
        self.component = component
        self.name = name  # the name of the controller
        self.work: Callable[..., None] | None = work
        self.workers = workers
        # key → source → causes of its latest change, and whether decisions depend on it
        self.pending: dict[str, dict[str, tuple[Causes, bool]]] = {}
        self.working: dict[str, bool] = {}
        self.failures: dict[str, int] = {}
        self.later: dict[str, tuple[Instant, Causes]] = {}
        # like `pending`, for changes that are collected until the key's delay is over
        self.collected: dict[str, dict[str, tuple[Causes, bool]]] = {}
        self.refilled_at: Instant = 0  # when the token bucket of the retries is full again
        self.is_woken = False

    def add(
        self, key: str, because: Causes, source: str = "", is_important: bool = True, delay: Duration = 0
    ) -> None:
        """Add `key`. `source` names the object whose change `because` refers to. For each source, the latest
        change is kept, and before it the latest one with `is_important`, which is a change that decisions
        depend on. With a `delay`, the changes during that time are processed together."""
        sources = (self.collected if delay else self.pending).setdefault(key, {})
        known = sources.pop(source, None)
        if known is not None and known[1] and not is_important:
            because, is_important = merge(known[0], because), True
        sources[source] = because, is_important
        if delay:
            self.add_after(key, delay)
        else:
            self.wake()

    def add_cause(self, because: Causes, only_if_none: bool = False) -> None:
        """Add `because` to the causes of every waiting key, after the most important one. With
        `only_if_none`, keys that already have causes are left alone."""
        for key, sources in self.pending.items():
            before = causes_of(sources)
            if before and only_if_none:
                continue
            self.pending[key] = {"": (merge(before[:1], because, before[1:]), True)}

    def add_newer_cause(self, key: str, because: Causes) -> None:
        """Make `because` the most important cause of a waiting key, if it is newer than all others."""
        before = causes_of(self.pending[key]) if key in self.pending else None
        if before is not None and max(because, default=0) > max(before, default=0):
            self.pending[key] = {"": (merge(because, before), True)}

    def add_after(self, key: str, delay: Duration, because: Causes = ()) -> None:
        """Add `key` after `delay`, unless it is already scheduled earlier."""
        if delay <= 0:
            self.add(key, because)
            return
        due = self.component.world.now + delay
        known = self.later.get(key)
        if known is not None and known[0] <= due:
            if known[1] or not because:
                return
            due = known[0]  # keep the earlier time; it has no causes, so give it these
        self.later[key] = (due, because)
        self.component.arm(
            self.timer(key),
            due - self.component.world.now,
            self.delay_over,
            (key, due),
            because,
            f"Then the {self.name} controller looks at {key} again.",
        )

    def timer(self, key: str) -> str:
        """The name of the timer for a delayed key."""
        return f"queue: {self.name} {key}"

    def retry(self, key: str, because: Causes) -> None:
        """Add `key` again after its back-off, which doubles with each failure until `forget`."""
        failures = self.failures.get(key, 0)
        self.failures[key] = failures + 1
        now = self.component.world.now
        self.refilled_at = max(self.refilled_at, now) + RETRY_INTERVAL
        throttle = self.refilled_at - RETRY_BURST * RETRY_INTERVAL - now
        self.add_after(key, max(min(BACK_OFF_FIRST << min(failures, 30), BACK_OFF_MAX), throttle), because)

    def forget(self, key: str) -> None:
        """Reset the back-off of `key` after a success."""
        self.failures.pop(key, None)

    def done(self, key: str) -> None:
        """Mark `key` as processed, successfully or not."""
        self.working.pop(key, None)
        if self.pending:
            self.wake()

    def delay_over(self, entry: tuple[str, Instant]) -> None:
        """The delay of a key is over: add it to the queue."""
        key, due = entry
        known = self.later.get(key)
        if known is not None and known[0] == due:
            del self.later[key]
            self.add(key, known[1])

    def wake(self) -> None:
        """Schedule `hand_out` as a separate event, so that keys added by the same event are merged."""
        if not self.is_woken and len(self.working) < self.workers:
            self.is_woken = True
            self.component.after(0, self.hand_out, None, ())

    def hand_out(self, _: None) -> None:
        """Give each free worker the next key that is not being processed."""
        self.is_woken = False
        world, begun = self.component.world, meter.spent
        for key in list(self.pending):
            if self.work is None or len(self.working) >= self.workers:
                return
            if meter.spent - begun > HAND_OUT_COST_MAX:
                self.wake()
                return
            if key not in self.working and key in self.pending:
                sources = self.collected.pop(key, {}) | self.pending.pop(key)
                self.working[key] = True
                world.because = causes_of(sources)
                charge(KEY_COST)
                self.work(key)


def causes_of(sources: dict[str, tuple[Causes, bool]]) -> Causes:
    """The causes of a key: the important ones first, each group with the newest first. The newest has the
    highest number; it need not be the last one that was received, because a client that lists again receives
    old changes late."""
    newest = sorted(sources.values(), key=lambda each: each[0][:1], reverse=True)
    return merge(
        *(causes for causes, is_important in newest if is_important),
        *(causes for causes, is_important in newest if not is_important),
    )
