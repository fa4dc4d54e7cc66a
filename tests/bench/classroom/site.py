"""The site under load: its servers, its instructor, and the lessons whose results it has computed."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from itertools import cycle

from courses.catalogue.lesson import Lesson
from tests.bench.classroom.figures import Timings
from tests.bench.classroom.instructor import Instructor
from tests.bench.classroom.learner import Learner
from tests.bench.classroom.server import cpu_of, memory_of, until_rests

SETTLES = 5.0  # real seconds after learners have arrived; with many open pages, a server is never idle


@dataclass(frozen=True, slots=True)
class Site:
    """`pids` has the process of each server by its address. `actions` says, by the number of a lesson, how
    many actions its first learner has needed."""

    pids: dict[str, int]
    instructor: Instructor
    actions: dict[str, int] = field(default_factory=dict)

    @property
    def address(self) -> str:
        """The URL of the site. With several servers, it is that of Caddy."""
        return self.instructor.browser.origin

    def measure_cpu(self) -> float:
        """The CPU seconds of all servers and their workers so far."""
        return sum(map(cpu_of, self.pids.values()))

    def measure_memory(self) -> float:
        """The resident memory of all servers and their workers, in MiB."""
        return sum(map(memory_of, self.pids.values()))

    async def wait_until_idle(self) -> float:
        """Return the CPU seconds when they have stopped growing. Raises BenchError."""
        return await until_rests(self.measure_cpu)

    @asynccontextmanager
    async def create_learners(
        self, lessons: Sequence[Lesson], timings: Timings
    ) -> AsyncIterator[list[Learner]]:
        """One learner for each of `lessons`. They leave after the block."""
        learners = [Learner(self.address, number, lesson, timings) for number, lesson in enumerate(lessons)]
        async with AsyncExitStack() as stack:
            for learner in learners:
                stack.push_async_callback(learner.close)
            yield learners

    async def fill_caches(self, lessons: Sequence[Lesson]) -> None:
        """Let a first learner for each server follow those lessons that nobody has done yet."""
        new_lessons = [lesson for lesson in lessons if lesson.number not in self.actions for _ in self.pids]
        codes = [(await self.instructor.new_class("First learners"))[1] for _ in self.pids]
        async with self.create_learners(new_lessons, Timings()) as learners, asyncio.TaskGroup() as tasks:
            for learner, code in zip(learners, cycle(codes)):
                learner.curiosity = 0
                await learner.join(code)
                tasks.create_task(learner.finish_lesson())
        self.actions.update({learner.lesson.number: learner.actions for learner in learners})
