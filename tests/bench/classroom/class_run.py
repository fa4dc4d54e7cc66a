"""`manage.py bench class`: what learners cost a default server, in this checkout and in others.

Each load gets a new server, in a process of its own. For CPU figures, all checkouts run at the same time, so
that a noisy machine affects them alike. Loads that measure latency run one checkout at a time, on one core.
"""

import asyncio
import shutil
import tempfile
import time
from collections import Counter
from collections.abc import AsyncIterator, Callable, Coroutine, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import mean
from urllib.parse import quote

from tests.bench.classroom.fault_run import FaultRun
from tests.bench.classroom.figures import BenchError, Row, comparison, load, percentile, taken
from tests.bench.classroom.learners import CLICK_EACH, Instructor, Learner, Seen, clicking
from tests.bench.classroom.lesson import PACE, LessonLearner, fill_caches
from tests.bench.classroom.ramp import APPROACH_P95, Ramp
from tests.bench.classroom.server import ROOT, Served, on_one_core, serve, until_rests

STATES = ("paused", "watching", "clicking")
CLASS_SIZE, FAULT_CLASS_SIZE = 40, 100
LESSON_CLASS_SIZE = 10  # a server that is short of CPU sends fewer frames, which would lower its figure
SETTLES, MEASURES, JOINS_EACH = 5.0, 30.0, 1.0  # real seconds
SPEED_MIN = 0.9  # of a clock at x1; an idle cluster sends its time only now and then


@dataclass(frozen=True, slots=True)
class Options:
    """The options of the command. `cache` is a folder for the data of each checkout after its first start."""

    only: Sequence[str]
    against: Sequence[Path]
    runs: int
    learners: int | None
    warm_up: bool
    cache: Path


@dataclass(frozen=True, slots=True)
class Loads:
    """The loads for one checkout. All that run at the same time wait at `barrier` before they measure."""

    checkout: Path
    folder: Path
    barrier: asyncio.Barrier
    options: Options
    report: Callable[[str], None]

    async def start(self) -> list[Row]:
        """Start twice, because a server may keep the results of its warm-up on disk."""
        async with serve(self.checkout, self.folder) as served:
            await until_rests(served.cpu)
        await self.barrier.wait()
        async with serve(self.checkout, self.folder) as served:
            ready = served.cpu()
            await self.begin("start", served)
            return [
                Row(
                    "start: from a warm start until the server rests", await until_rests(served.cpu), "s CPU"
                ),
                Row("  until it is ready", ready, "s CPU"),
                Row("  memory of the server", served.memory(), "MiB"),
            ]

    async def states(self) -> list[Row]:
        """One class in each of the chosen STATES."""
        async with self.site() as (served, instructor), AsyncExitStack() as pages:
            _, code = await instructor.open_class()
            await until_rests(served.cpu)
            await self.barrier.wait()
            seen, rows = Seen(), []
            people = [
                Learner(served.address, number, seen) for number in range(self.options.learners or CLASS_SIZE)
            ]
            for learner in people:
                pages.push_async_callback(learner.close)
                await learner.join(code)
            for state in (each for each in STATES if each in self.options.only):
                for learner in people:
                    await learner.stage.send({"do": "pause" if state == "paused" else "play"})
                await self.barrier.wait()
                async with clicking(people if state == "clicking" else []):
                    await asyncio.sleep(SETTLES)
                    rows += await self.measure_state(state, served, people, seen)
            return rows

    async def measure_state(self, state: str, served: Served, people: list[Learner], seen: Seen) -> list[Row]:
        await self.begin(state, served)
        begun, spent, instants = time.monotonic(), served.cpu(), [each.stage.at for each in people]
        await asyncio.sleep(MEASURES)
        took, used = time.monotonic() - begun, served.cpu() - spent
        speeds = [(each.stage.at - at) / 1e6 / took for each, at in zip(people, instants, strict=True)]
        for learner, speed in zip(people, speeds, strict=True):
            if problem := learner.stage.closed or learner.stage.error:
                raise BenchError(f"Learner {learner.number}: {problem}")
            if (speed == 0) != (state == "paused"):
                raise BenchError(f"The clock of learner {learner.number} ran at x{speed:.2f} while {state}.")
        if state != "paused" and mean(speeds) < SPEED_MIN:
            self.warn(f"clocks ran at x{mean(speeds):.2f}")
        name = f"clicking every {CLICK_EACH:g} s" if state == "clicking" else state
        return [
            Row(f"{name}: each of {len(people)} learners", 100 * used / took / len(people), "% of a core"),
            *(click_rows(taken(seen.clicks, begun)) if state == "clicking" else []),
            Row("  memory of the server", served.memory(), "MiB"),
        ]

    async def lesson(self) -> list[Row]:
        """A class from joining to the end of the lesson."""
        async with self.site() as (served, instructor):
            idle = served.cpu()
            await fill_caches(served.address, instructor)
            _, code = await instructor.open_class()
            first = await until_rests(served.cpu) - idle
            await self.begin("lesson", served)
            seen, size = Seen(), self.options.learners or LESSON_CLASS_SIZE
            begun, spent = time.monotonic(), served.cpu()
            async with asyncio.TaskGroup() as tasks:
                for number in range(size):
                    tasks.create_task(LessonLearner(served.address, number, seen).attend(code))
                    await asyncio.sleep(JOINS_EACH)
            took = time.monotonic() - begun
            used = await until_rests(served.cpu) - spent  # with the saving after the pages have closed
            if (approach := percentile(taken(seen.approaches), 0.95)) >= APPROACH_P95:
                self.warn(f"runs to the next event took {approach:.0f} s")
            return [
                Row(f"lesson: each of {size} learners", used / size, "s CPU"),
                *click_rows(taken(seen.clicks)),
                Row("  moves of a slider", seen.slider_moves, ""),
                Row("  a run to the next event, p95", approach, "s"),
                Row("  messages from the cluster to a learner", seen.frames / size, ""),
                Row("  the class has finished after", took, "s"),
                Row("  before that, one learner who fills the caches", first, "s CPU"),
                Row("  memory of the server", served.memory(), "MiB"),
            ]

    async def capacity(self) -> list[Row]:
        async with self.site() as (served, instructor):
            await fill_caches(served.address, instructor)
            await self.begin("capacity", served)
            with on_one_core(served.pid):
                return await Ramp([(served.address, served.pid)], instructor, self.report).run()

    async def fault(self) -> list[Row]:
        """Reports its figures beside their limits, and returns none to compare."""
        meter = self.folder / "meter"
        async with self.site(K8SARCH_METER=str(meter)) as (served, instructor):
            await self.begin("fault", served)
            with on_one_core(served.pid):
                await FaultRun(
                    served, meter, instructor, self.options.learners or FAULT_CLASS_SIZE, self.report
                ).run()
        return []

    @asynccontextmanager
    async def site(self, **environment: str) -> AsyncIterator[tuple[Served, Instructor]]:
        """A server that rests, and its instructor. Raises BenchError if a console or projector closes."""
        options = [] if self.options.warm_up else ["--no-warm-up"]
        async with (
            serve(self.checkout, self.folder, *options, **environment) as served,
            Instructor(served.address) as instructor,
        ):
            try:
                await instructor.sign_in(served.instructor, served.password)
                await until_rests(served.cpu)
                yield served, instructor
                instructor.check_sockets()
            except Exception as error:
                error.add_note(f"The server was that of {self.checkout}.")
                raise
            finally:
                for message, count in Counter(served.errors()).items():
                    self.report(f"{count} x the server of {self.checkout} logged: {message}")

    def warn(self, symptom: str) -> None:
        self.report(f"WARNING: {self.checkout} was short of CPU, which distorts its figures: {symptom}")

    async def begin(self, name: str, served: Served) -> None:
        await self.barrier.wait()
        self.report(f"-- measuring {name}: pid {served.pid}, {self.checkout}")


def click_rows(clicks: list[float]) -> list[Row]:
    return [
        Row("  clicks", len(clicks), ""),
        Row("  a click, p50", percentile(clicks, 0.5) * 1e3, "ms"),
        Row("  a click, p99", percentile(clicks, 0.99) * 1e3, "ms"),
    ]


Load = Callable[[Loads], Coroutine[None, None, list[Row]]]
LOADS: dict[str, Load] = {
    "start": Loads.start,
    **dict.fromkeys(STATES, Loads.states),
    "lesson": Loads.lesson,
    "capacity": Loads.capacity,
    "fault": Loads.fault,
}
ALONE = (Loads.capacity, Loads.fault)


@dataclass(frozen=True, slots=True)
class ClassRun:
    """Runs the chosen LOADS in this checkout and in the others."""

    options: Options
    report: Callable[[str], None]

    async def run(self) -> None:
        """Report the figures after each load. Raises an ExceptionGroup if a load fails."""
        checkouts = [ROOT, *self.options.against]
        self.report(f"load of this machine before: {load()}")
        self.report(f"pace in the lesson: {PACE}")
        await asyncio.gather(*map(self.prepare, set(checkouts)))
        for chosen in dict.fromkeys(LOADS[name] for name in self.options.only):
            groups = [[each] for each in checkouts] if chosen in ALONE else [checkouts]
            runs = [
                [rows for group in groups for rows in await self.run_together(chosen, group)]
                for _ in range(self.options.runs)
            ]
            for line in comparison([each.name for each in checkouts], runs):
                self.report(line)
        self.report(f"load of this machine after: {load()}")

    def data_of(self, checkout: Path) -> Path:
        return self.options.cache / quote(str(checkout), safe="")

    async def prepare(self, checkout: Path) -> None:
        """Start once. Building the front end and the database takes long, and doubles a server's memory."""
        self.data_of(checkout).mkdir(parents=True, exist_ok=True)
        async with serve(checkout, self.data_of(checkout)):
            pass

    async def run_together(self, chosen: Load, checkouts: Sequence[Path]) -> list[list[Row]]:
        barrier = asyncio.Barrier(len(checkouts))

        async def run_one(checkout: Path) -> list[Row]:
            with tempfile.TemporaryDirectory() as folder:
                shutil.copytree(self.data_of(checkout), folder, dirs_exist_ok=True)
                return await chosen(Loads(checkout, Path(folder), barrier, self.options, self.report))

        async with asyncio.TaskGroup() as tasks:
            running = [tasks.create_task(run_one(each)) for each in checkouts]
        return [each.result() for each in running]
