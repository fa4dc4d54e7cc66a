"""`manage.py bench class --only fault`: the busiest moments of a large class.

First everybody joins within ten seconds; then all clusters run at x1 while learners click and the console and
the projector are open; then a fault comes for the whole class. Every figure stands beside its promise.
"""

import asyncio
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

import orjson

from tests.bench.classroom.figures import CLICK_P99, Row, percentile, taken, under
from tests.bench.classroom.learners import Instructor, Learner, Seen, clicking
from tests.bench.classroom.server import Served

JOINING = 10.0  # real seconds in which everybody is in
COMING = 8.5  # of these, in which they open the join page
CLICKING = 15.0  # real seconds of clicks in the class
FAULT_TIMEOUT = 20.0  # real seconds until the class's fault has to be seen everywhere
AFTERWARDS = 10.0  # real seconds of clicks after it
FAILED_MACHINE = "worker-2"
SETTLES = 2.0  # real seconds after a crowd has come, before clicks are counted

JOIN_P99, PICTURE_P99 = 1.5, 3.0
SLICE_MAX = 0.010
MEMORY_MAX = 1024  # MiB
WALL_MAX = 2.0


class FaultRun:
    """One run with `learners` in the class. `meter` is the file that the server's K8SARCH_METER names."""

    def __init__(
        self,
        served: Served,
        meter: Path,
        instructor: Instructor,
        learners: int,
        report: Callable[[str], None],
    ) -> None:
        self.served, self.meter, self.instructor, self.report = served, meter, instructor, report
        self.seen = Seen()
        self.people = [Learner(served.address, number, self.seen) for number in range(learners)]

    async def run(self) -> None:
        """Run all measurements and report each figure as it comes."""
        self.number, self.code = await self.instructor.open_class()
        try:
            await self.measure_joining()
            for learner in self.people:
                await learner.stage.send({"do": "play"})
            async with clicking(self.people):
                await self.measure_clicks()
                await self.measure_class_fault()
        finally:
            await asyncio.gather(*(each.close() for each in self.people))

    # Parts

    async def measure_joining(self) -> None:
        """Everybody comes within COMING, and is in within JOINING."""
        begun, spent = time.monotonic(), self.served.cpu()
        came = len(self.people)
        async with asyncio.TaskGroup() as tasks:
            for index, learner in enumerate(self.people):
                await asyncio.sleep(begun + COMING * index / came - time.monotonic())
                tasks.create_task(learner.join(self.code))
        took = time.monotonic() - begun
        seen = self.seen
        self.report(f"-- {came} learners join; they come within {COMING:g} s")
        self.rows(
            under("the join page, p99", percentile(taken(seen.joins), 0.99), "s", JOIN_P99),
            under("Join to the lesson's page, p99", percentile(taken(seen.join_posts), 0.99), "s", JOIN_P99),
            under("Join to first picture, p99", percentile(taken(seen.projections), 0.99), "s", PICTURE_P99),
            Row("the same, p50", percentile(taken(seen.projections), 0.5), "s"),
            under("everybody is in after", took, "s", JOINING),
            *self.cores(begun, spent, came),
            Row("the collector's longest stop", self.span("collection", begun).longest * 1e3, "ms"),
        )

    async def measure_clicks(self) -> None:
        """Clusters at x1, clicks, console and projector."""
        await asyncio.sleep(SETTLES)
        begun, spent, frames = time.monotonic(), self.served.cpu(), self.seen.frames
        await asyncio.sleep(CLICKING)
        took = time.monotonic() - begun
        self.report(f"-- {len(self.people)} clusters at x1, {len(taken(self.seen.clicks, begun))} clicks")
        self.rows(
            *self.clicks(begun),
            *self.loop(begun),
            *self.walls(begun),
            *self.renders(begun),
            Row("frames to a learner", (self.seen.frames - frames) / took / len(self.people), "a s"),
            *self.cores(begun, spent),
            self.memory(),
        )

    async def measure_class_fault(self) -> None:
        """One fault for the whole class, by the console's form: the same instant of every cluster."""
        begun, spent = time.monotonic(), self.served.cpu()
        for learner in self.people:
            learner.awaited = FAILED_MACHINE
        await self.instructor.class_fault(self.number, FAILED_MACHINE)
        asked = time.monotonic() - begun
        last = begun + FAULT_TIMEOUT
        while time.monotonic() < last and any(each.affected_at is None for each in self.people):
            await asyncio.sleep(0.05)
        seen = [each.affected_at - begun for each in self.people if each.affected_at is not None]
        since = time.monotonic()
        await asyncio.sleep(AFTERWARDS)
        everybody = len(self.people)
        self.report(f"-- a fault for the class, then {len(taken(self.seen.clicks, since))} clicks")
        self.rows(
            Row("clusters in which it is seen", len(seen), f"of {everybody}", "all", len(seen) == everybody),
            Row("the console's form is answered after", asked, "s"),
            Row("seen after, p50 (clusters run on to the instant first)", percentile(seen, 0.5), "s"),
            Row("the same, the last", max(seen, default=0.0), "s"),
            *self.clicks(since),
            *self.loop(begun),
            *self.walls(begun),
            *self.renders(begun),
            *self.cores(begun, spent),
            self.memory(),
        )

    # Figures

    def rows(self, *rows: Row) -> None:
        for row in rows:
            self.report(str(row))

    def clicks(self, since: float) -> Iterator[Row]:
        """From a click to the frame that shows it."""
        clicks = taken(self.seen.clicks, since)
        yield Row("a click to the frame that shows it, p50", percentile(clicks, 0.5) * 1e3, "ms")
        yield under("the same, p99", percentile(clicks, 0.99) * 1e3, "ms", CLICK_P99 * 1e3)

    def loop(self, since: float) -> Iterator[Row]:
        """What the server's loop says of itself."""
        piece, late = self.span("slice", since), self.span("late", since)
        computing = self.span("slice computing", since)
        yield under("longest slice of one cluster, computing", computing.longest * 1e3, "ms", SLICE_MAX * 1e3)
        yield Row("slices over 10 ms of computing", computing.long, f"of {computing.count}")
        yield Row("longest slice with what others took of the core", piece.longest * 1e3, "ms")
        yield Row("such slices over 10 ms", piece.long, f"of {piece.count}")
        yield Row("the loop comes late, on average", late.mean * 1e3, "ms")
        yield Row("the same, at most", late.longest * 1e3, "ms")
        for name in ("tick", "frame", "open", "checkpoint", "collection"):
            span = self.span(name, since)
            if span.count:
                yield Row(f"a {name}, on average ({span.count} of them)", span.mean * 1e3, "ms")

    def renders(self, since: float) -> Iterator[Row]:
        """The cost of rendering consoles, projectors and class bars."""
        took = time.monotonic() - since
        for name in ("ConsoleConsumer", "ProjectorConsumer", "ClassBarConsumer", "Recorder"):
            span = self.span(f"look of {name}", since)
            if span.count:
                yield Row(
                    f"{name}: computing ({span.count} renders)", 100 * span.seconds / took, "% of a core"
                )

    def walls(self, since: float) -> Iterator[Row]:
        """Updates of the console."""
        took = time.monotonic() - since
        sizes = [size for line in self.instructor.consoles[:1] for at, size in line.received if at >= since]
        yield Row(
            "updates of the console",
            len(sizes) / took,
            "a s",
            "at most 2",
            len(sizes) / took <= WALL_MAX + 0.1,
        )
        yield Row("the same, on the wire", sum(sizes) / took / 1024, "KiB/s")

    def cores(self, since: float, spent: float, came: int = 0) -> Iterator[Row]:
        """Computing of the server, and of these clients."""
        took, used = time.monotonic() - since, self.served.cpu() - spent
        yield Row("the server computes", 100 * used / took, "% of a core")
        if came:  # clusters that run meanwhile are in it
            yield Row("the same, a learner who joins", 1e3 * used / came, "ms CPU")

    def memory(self) -> Row:
        return under("memory of the server", self.served.memory(), "MiB", MEMORY_MAX)

    def span(self, name: str, since: float) -> "Span":
        """A span of the server's meter, over all whole seconds since the real time `since`."""
        clock = time.time() - time.monotonic()
        spans = [
            line["spans"][name]
            for line in map(orjson.loads, self.meter.read_bytes().splitlines())
            if line["at"] >= since + clock + 1 and name in line["spans"]
        ]
        return Span(
            count=sum(span[0] for span in spans),
            seconds=sum(span[1] for span in spans),
            longest=max((span[2] for span in spans), default=0.0),
            long=sum(span[3] for span in spans),
        )


@dataclass(frozen=True, slots=True)
class Span:
    """How often something was done, and how long it took, in real seconds; `long`: over 10 ms."""

    count: int
    seconds: float
    longest: float
    long: int

    @property
    def mean(self) -> float:
        return self.seconds / self.count if self.count else 0.0
