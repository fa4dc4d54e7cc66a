"""The load of a normal day: learners all over the main path, at the pace that its lessons state."""

import asyncio
import time
from collections.abc import Callable
from itertools import cycle, islice
from statistics import mean

from courses import catalogue
from courses.catalogue.lesson import Lesson
from tests.bench.classroom.figures import Row, Timings, percentile
from tests.bench.classroom.learner import Learner
from tests.bench.classroom.server import on_one_core_each
from tests.bench.classroom.site import SETTLES, Site

CLASS_SIZE = 40
LEAVES_EVERY = 5  # one of so many learners leaves the steps
ARRIVING_AT_ONCE = 8
SLOW_CLOCK = 1.0  # real seconds by which a turning point is late


class MainPathLoad:
    """Learners are spread evenly over the minutes of the path. They hurry to their places, and are then
    measured for `seconds` real seconds, with one core for each server."""

    def __init__(self, site: Site, seconds: float, report: Callable[[str], None]) -> None:
        self.site, self.seconds, self.report = site, seconds, report
        course = catalogue.current().course
        self.lessons = course.lessons_on(course.main_path)
        self.timings = Timings()

    async def measure(self, count: int, *, some_leave: bool) -> list[Row]:
        """Raises an ExceptionGroup if a learner cannot go on."""
        await self.site.fill_caches(self.lessons)
        paces = ", ".join(f"{lesson.number}: {self.find_period(lesson):.0f}" for lesson in self.lessons)
        self.report(f"seconds from one action to the next, by lesson: {paces}")
        places = [self.find_place((number + 0.5) / count) for number in range(count)]
        async with self.site.create_learners([lesson for lesson, _ in places], self.timings) as learners:
            for learner in learners:
                learner.leaves = some_leave and learner.number % LEAVES_EVERY == LEAVES_EVERY - 1
            await self.bring_to_places(learners, [actions for _, actions in places])
            await asyncio.sleep(SETTLES)
            self.report(f"all learners are at their places; measuring for {self.seconds:g} s")
            with on_one_core_each(self.site.pids.values()):
                return await self.measure_work(learners)

    def find_period(self, lesson: Lesson) -> float:
        """The real seconds for each action with which a lesson takes as long as it says."""
        return 60 * lesson.minutes / self.site.actions[lesson.number]

    def find_place(self, share: float) -> tuple[Lesson, int]:
        """The lesson after this share of the path's time, and the number of actions done in it."""
        seconds = share * 60 * sum(lesson.minutes for lesson in self.lessons)
        for lesson in self.lessons:
            if seconds < 60 * lesson.minutes:
                return lesson, int(seconds / self.find_period(lesson))
            seconds -= 60 * lesson.minutes
        raise ValueError(f"{share} is after the end of the path")

    async def bring_to_places(self, learners: list[Learner], actions: list[int]) -> None:
        """Let the learners join their classes, and hurry through so many actions."""
        turns = asyncio.Semaphore(ARRIVING_AT_ONCE)

        async def bring(learner: Learner, code: str) -> None:
            async with turns:
                await learner.join(code)
                learner.hurries = True
                while learner.actions < actions[learner.number] and not learner.has_finished:
                    await learner.do_next_action()
                learner.hurries = False

        async with asyncio.TaskGroup() as tasks:
            for first in range(0, len(learners), CLASS_SIZE):
                members = learners[first : first + CLASS_SIZE]
                _, code = await self.site.instructor.open_class(members[len(members) // 2].lesson.number)
                for learner in members:
                    tasks.create_task(bring(learner, code))

    async def work(self, learner: Learner) -> None:
        """Go on along the path for ever."""
        await asyncio.sleep(learner.rng.uniform(0, self.find_period(learner.lesson)))
        following = self.lessons.index(learner.lesson) + 1
        for lesson in islice(cycle(self.lessons), following, None):
            await learner.finish_lesson(self.find_period(learner.lesson))
            await learner.go_to(lesson)

    async def measure_work(self, learners: list[Learner]) -> list[Row]:
        timings = self.timings
        timings.clear()
        before, own_before = self.site.measure_cpu(), time.process_time()
        async with asyncio.TaskGroup() as tasks:
            working = [tasks.create_task(self.work(learner)) for learner in learners]
            await asyncio.sleep(self.seconds)
            for task in working:
                task.cancel()
        share = (self.site.measure_cpu() - before) / self.seconds
        own_share = (time.process_time() - own_before) / self.seconds
        leaving = mean(learner.leaves for learner in learners)
        delays = timings.clock_delays
        slow_count = sum(delay > SLOW_CLOCK for delay in delays)
        return [
            Row(f"learners on the main path; {leaving:.0%} leave the steps", len(learners), ""),
            Row(f"  a click, p50 of {len(timings.clicks)}", percentile(timings.clicks, 0.5), "s"),
            Row("  a click, p99", percentile(timings.clicks, 0.99), "s"),
            Row(
                f"  opening a lesson, the worst of {len(timings.openings)}",
                percentile(timings.openings, 1),
                "s",
            ),
            Row(
                f"  slow clocks: a turning point over {SLOW_CLOCK:g} s late", slow_count, f"of {len(delays)}"
            ),
            Row("  a turning point comes late by, at worst", percentile(delays, 1), "s"),
            Row("  CPU of server and workers", 100 * share, "% of a core"),
            Row("  memory of server and workers", self.site.measure_memory(), "MiB"),
            Row("  CPU of the simulated learners", 100 * own_share, "% of a core"),
        ]
