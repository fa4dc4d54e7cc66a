"""Finds how many learners who do lesson 6.1 a site holds.

Learners arrive at a growing rate, do the lesson and leave. They are in classes with console and projector.
The ramp ends when the site has been too slow for a while, so that a single stall does not decide the result.
"""

import asyncio
import math
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import count
from statistics import mean

from tests.bench.classroom.figures import CLICK_P99, Row, percentile, taken
from tests.bench.classroom.learners import Instructor, Seen
from tests.bench.classroom.lesson import APPROACH, LessonLearner
from tests.bench.classroom.server import cpu_of, memory_of

CLASS_SIZE = 40
FIRST = 5  # learners for each server, in the first DOUBLES_AFTER
# All times are real seconds.
DOUBLES_AFTER = 60.0  # the rate of arrivals
SAMPLE_EACH, WINDOW, ENDS_AFTER = 2.0, 40.0, 46.0  # a stall affects the windows for less than ENDS_AFTER
REPORT_EACH = 5  # samples
# Clocks keep up if a run to the next event takes less than this. An idle server needs about 6 s.
APPROACH_P95 = 2.0 * APPROACH


@dataclass(frozen=True, slots=True)
class Sample:
    """The site at a real time. `cpu` (seconds so far) and `memory` (MiB) are means over its servers."""

    at: float
    learners: int
    cpu: float
    memory: float


@dataclass(frozen=True, slots=True)
class Window:
    """The figures of some consecutive samples: the mean number of `learners` at work, the p99 of a `click`
    and the p95 of an `approach` in seconds, and a server's `share` of a core and `memory` in MiB."""

    learners: float = 0.0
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
            f"{self.learners:>4.0f} learners: p99 of {self.clicks} clicks {self.click * 1e3:.0f} ms; "
            f"next event p95 {self.approach:.1f} s; {self.share:.0%} of a core; {self.memory:.0f} MiB"
            f"{'' if self.holds else '; too slow'}"
        )


def window_of(samples: Sequence[Sample], seen: Seen) -> Window:
    """Count the clicks and approaches that began between the first sample and the last."""
    first, last = samples[0], samples[-1]
    clicks = taken(seen.clicks, first.at, last.at)
    return Window(
        learners=mean(each.learners for each in samples),
        clicks=len(clicks),
        click=percentile(clicks, 0.99),
        approach=percentile(taken(seen.approaches, first.at, last.at), 0.95),
        share=(last.cpu - first.cpu) / (last.at - first.at),
        memory=last.memory,
    )


def largest_held(candidates: Sequence[Sequence[Sample]], seen: Seen) -> Window:
    """The window with the most learners that holds, or an empty one."""
    windows = (window_of(samples, seen) for samples in candidates)
    return max((each for each in windows if each.holds), key=lambda each: each.learners, default=Window())


class Ramp:
    """`servers` has the address and pid of each server. Learners use them in turn."""

    def __init__(
        self, servers: Sequence[tuple[str, int]], instructor: Instructor, report: Callable[[str], None]
    ) -> None:
        self.addresses, self.pids = zip(*servers, strict=True)
        self.instructor, self.report = instructor, report
        self.seen = Seen()
        self.at_work: set[asyncio.Task[None]] = set()

    async def run(self) -> list[Row]:
        """Return the figures of the most learners that were held. Raises an ExceptionGroup if a learner
        cannot do the lesson."""
        async with asyncio.TaskGroup() as tasks:
            arrivals = tasks.create_task(self.admit(tasks))
            candidates = await self.watch()
            for task in (arrivals, *self.at_work):
                task.cancel()
        # Judge them again, with the requests that were still unanswered at the time.
        held = largest_held(candidates, self.seen)
        return [
            Row("capacity: learners held", round(held.learners), "learners"),
            Row("  a click, p99", held.click * 1e3, "ms"),
            Row("  a run to the next event, p95", held.approach, "s"),
            Row("  CPU of the server", held.share * 100, "% of a core"),
            Row("  memory of the server", held.memory, "MiB"),
            Row("  lessons completed in the whole ramp", self.seen.lessons, ""),
        ]

    async def admit(self, tasks: asyncio.TaskGroup) -> None:
        begun, servers = time.monotonic(), len(self.addresses)
        for number in count():
            if number % CLASS_SIZE == 0:
                _, code = await self.instructor.open_class()
            due = begun + DOUBLES_AFTER * math.log2(1 + number / (FIRST * servers))
            await asyncio.sleep(due - time.monotonic())
            learner = LessonLearner(self.addresses[number % servers], number, self.seen)
            task = tasks.create_task(learner.attend(code))
            self.at_work.add(task)
            task.add_done_callback(self.at_work.discard)

    async def watch(self) -> list[list[Sample]]:
        """Take samples until somebody has completed the lesson, and no window has held for ENDS_AFTER.
        Returns the samples of each window that held."""
        samples, candidates = [self.sample()], []
        held_at, size = samples[0].at, round(WINDOW / SAMPLE_EACH) + 1
        while not self.seen.lessons or samples[-1].at < held_at + ENDS_AFTER:
            await asyncio.sleep(SAMPLE_EACH)
            samples.append(self.sample())
            if len(samples) < size:
                continue
            window = window_of(samples[-size:], self.seen)
            if window.holds:
                held_at = samples[-1].at
                candidates.append(samples[-size:])
            if len(samples) % REPORT_EACH == 0:
                self.report(str(window))
        return candidates

    def sample(self) -> Sample:
        cpu, memory = mean(map(cpu_of, self.pids)), mean(map(memory_of, self.pids))
        return Sample(time.monotonic(), len(self.at_work), cpu, memory)
