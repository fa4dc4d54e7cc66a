"""Finds how many learners who do lesson 6.1 a site holds.

Each step keeps a number of learners at work, in classes with console and projector. They are spread evenly
over the lesson, and a new learner replaces each one who finishes. The number grows until a step fails, and is
then bisected until the time is over.
"""

import asyncio
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import count

from tests.bench.classroom.figures import CLICK_P99, BenchError, Row, percentile, taken
from tests.bench.classroom.learners import Instructor, Seen
from tests.bench.classroom.lesson import APPROACH, DURATION, LessonLearner
from tests.bench.classroom.server import cpu_of, memory_of

FIRST, CLASS_SIZE = 16, 30  # learners
SETTLES, MEASURES, MEASURES_MAX, LAST_STEP_AFTER = 3.0, 25.0, 50.0, 215.0  # real seconds
# The next step aims at this share of a core, but grows by a factor within these limits.
AIM, GROWTH_MIN, GROWTH_MAX = 0.75, 1.25, 3.0
PRECISION = 1.06  # the search ends at this ratio of the failed number to the held one
# Clocks keep up if a run to the next event takes less, in real seconds. An idle server needs up to 6 s.
APPROACH_P95 = 2.0 * APPROACH
JOINING_AT_ONCE = 8
GOLDEN_RATIO = 0.618034  # its multiples, modulo 1, are evenly spread however many there are


@dataclass(frozen=True, slots=True)
class Step:
    """`click` (p99) and `approach` (p95) are in seconds. `share` of a core and `memory` in MiB are those of
    the busiest and the largest server."""

    learners: int = 0
    clicks: int = 0
    click: float = 0.0
    approach: float = 0.0
    share: float = 0.0
    memory: float = 0.0

    @property
    def holds(self) -> bool:
        return 0 < self.click < CLICK_P99 and 0 < self.approach < APPROACH_P95

    def __str__(self) -> str:
        return (
            f"{self.learners:>4} learners: p99 of {self.clicks} clicks {self.click * 1e3:.0f} ms; next event "
            f"p95 {self.approach:.1f} s; {self.share:.0%} of a core; {self.memory:.0f} MiB; "
            f"{'holds' if self.holds else 'too slow'}"
        )


def is_undecided(clicks: list[float]) -> bool:
    """Whether there are so few clicks that a single slow one is their p99."""
    return len(clicks) <= 100 and sum(each >= CLICK_P99 for each in clicks) == 1


def next_size(held: Step, failed: Step | None) -> int | None:
    """The next number of learners, after the largest step that held and the smallest that failed, or None."""
    if failed is None:
        return round(held.learners * min(max(AIM / held.share, GROWTH_MIN), GROWTH_MAX))
    if failed.learners <= max(held.learners * PRECISION, held.learners + 1):
        return None
    return (held.learners + failed.learners) // 2


class Ramp:
    """`servers` has the address and pid of each server. Learners use them in turn."""

    def __init__(
        self, servers: Sequence[tuple[str, int]], instructor: Instructor, report: Callable[[str], None]
    ) -> None:
        self.addresses, self.pids = zip(*servers, strict=True)
        self.instructor, self.report = instructor, report
        self.seen, self.numbers = Seen(), count(1)
        self.codes: list[str] = []
        self.seats: list[asyncio.Task[None]] = []
        self.tasks = asyncio.TaskGroup()
        self.joining = asyncio.Semaphore(JOINING_AT_ONCE)

    async def run(self) -> list[Row]:
        """Report each step, and return the figures of the largest that held. Raises an ExceptionGroup if a
        learner cannot do the lesson, and BenchError if nobody has finished it."""
        held, failed = Step(), None
        size: int | None = FIRST * len(self.pids)
        ends = time.monotonic() + LAST_STEP_AFTER
        async with self.tasks:
            while size and time.monotonic() < ends:
                try:
                    await asyncio.wait_for(self.resize(size), ends - time.monotonic())
                except TimeoutError:
                    break
                step = await self.measure()
                held, failed = (step, failed) if step.holds else (held, step)
                size = next_size(held, failed)
            await self.resize(0)
        if not held.learners and failed is None:
            raise BenchError("The time was over before the first step. Is this machine busy?")
        if not self.seen.lessons:
            raise BenchError("No learner has finished the lesson.")
        if failed is None:
            self.report("The time is over and no step has failed, so the site may hold more.")
        return [
            Row("capacity: learners held", held.learners, "learners"),
            Row("  the fewest that were too many", failed.learners if failed else 0, "learners"),
            Row("  a click, p99", held.click * 1e3, "ms"),
            Row("  CPU of the server", held.share * 100, "% of a core"),
            Row("  memory of the server", held.memory, "MiB"),
        ]

    async def resize(self, size: int) -> None:
        """Return when so many learners work at their normal pace."""
        while len(self.seats) > size:
            self.seats.pop().cancel()
        while len(self.codes) * CLASS_SIZE < size:
            _, code = await self.instructor.open_class()
            self.codes.append(code)
        await asyncio.gather(*map(self.add_seat, range(len(self.seats), size)))

    async def add_seat(self, seat: int) -> None:
        async with self.joining:
            learner = self.new_learner(head_start=DURATION * (seat * GOLDEN_RATIO % 1))
            self.seats.append(self.tasks.create_task(self.occupy(learner, self.codes[seat // CLASS_SIZE])))
            await learner.is_at_pace.wait()

    def new_learner(self, head_start: float = 0.0) -> LessonLearner:
        number = next(self.numbers)
        return LessonLearner(self.addresses[number % len(self.addresses)], number, self.seen, head_start)

    async def occupy(self, learner: LessonLearner, code: str) -> None:
        while True:
            await learner.attend(code)
            learner = self.new_learner()

    async def measure(self) -> Step:
        await asyncio.sleep(SETTLES)
        begun, own, before = time.monotonic(), time.process_time(), {pid: cpu_of(pid) for pid in self.pids}
        await asyncio.sleep(MEASURES)
        while is_undecided(taken(self.seen.clicks, begun)) and time.monotonic() < begun + MEASURES_MAX:
            await asyncio.sleep(1)
        clicks, took = taken(self.seen.clicks, begun), time.monotonic() - begun
        step = Step(
            learners=len(self.seats),
            clicks=len(clicks),
            click=percentile(clicks, 0.99),
            approach=percentile(taken(self.seen.approaches, begun), 0.95),
            share=max(cpu_of(pid) - spent for pid, spent in before.items()) / took,
            memory=max(map(memory_of, self.pids)),
        )
        self.report(f"{step} (the learners use {(time.process_time() - own) / took:.0%} of a core)")
        return step
