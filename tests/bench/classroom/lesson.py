"""The loads in lesson 6.1: what a further learner costs, and how soon a whole class sees time pass."""

import asyncio
from statistics import median

from courses import catalogue
from courses.catalogue.lesson import Lesson
from tests.bench.classroom.figures import Row, Timings, percentile
from tests.bench.classroom.instructor import LESSON_NUMBER
from tests.bench.classroom.server import on_one_core_each
from tests.bench.classroom.site import SETTLES, Site

PERIOD = 1.0  # real seconds from one action to the next, and from one learner to the next
TURNING_POINTS = 3  # to which the class goes together


def find_lesson() -> Lesson:
    lesson = catalogue.current().numbered(LESSON_NUMBER)
    assert lesson is not None, "the course has this lesson"
    return lesson


async def measure_further_learners(site: Site, count: int, *, leave: bool) -> list[Row]:
    """Let a class do the lesson after a first learner, from joining to the saving of its clusters."""
    lesson, timings = find_lesson(), Timings()
    await site.fill_caches([lesson])
    _, code = await site.instructor.open_class()
    before = await site.wait_until_idle()
    async with site.create_learners([lesson] * count, timings) as learners, asyncio.TaskGroup() as tasks:
        for learner in learners:
            learner.leaves = leave
            await learner.join(code)
            tasks.create_task(learner.finish_lesson(PERIOD))
            await asyncio.sleep(PERIOD)
    used = await site.wait_until_idle() - before
    behaviour = "leaves the steps of" if leave else "follows"
    return [
        Row(f"a further learner who {behaviour} {lesson.number}, mean of {count}", used / count, "s CPU"),
        Row("  clicks of each", len(timings.clicks) / count, ""),
        Row("  messages from the cluster to each", timings.messages / count, ""),
        Row("  a click, p50", percentile(timings.clicks, 0.5), "s"),
        Row("  a click, p99", percentile(timings.clicks, 0.99), "s"),
        Row("  a turning point comes late by, at worst", max(timings.clock_delays), "s"),
    ]


async def measure_first_motion(site: Site, count: int) -> list[Row]:
    """Let a class cut the power, and press "Let time pass" at the same moment, on one core."""
    lesson, timings = find_lesson(), Timings()
    await site.fill_caches([lesson])
    _, code = await site.instructor.open_class()
    async with site.create_learners([lesson] * count, timings) as learners:
        for learner in learners:
            learner.curiosity = 0
            await learner.join(code)
            while not learner.page.cluster.points:
                await learner.do_next_action()
        await asyncio.sleep(SETTLES)
        with on_one_core_each(site.pids.values()):
            for _ in range(TURNING_POINTS):
                await asyncio.gather(*(learner.do_next_action() for learner in learners))
                await asyncio.sleep(PERIOD)
    motions = timings.first_motions
    return [
        Row(f'{count} press "Let time pass" together: first motion, median', median(motions), "s"),
        Row(f"  the worst of {len(motions)} presses", max(motions), "s"),
        Row("  a turning point comes late by, at worst", max(timings.clock_delays), "s"),
    ]
