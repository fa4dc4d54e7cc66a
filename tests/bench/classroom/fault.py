"""The busiest moments of a large class: everybody joins, all clocks run, and the instructor breaks all
clusters."""

import asyncio
from statistics import median

from tests.bench.classroom.cluster import ClusterOnPage
from tests.bench.classroom.figures import Row, Timings, percentile, timed
from tests.bench.classroom.learner import Learner
from tests.bench.classroom.lesson import find_lesson
from tests.bench.classroom.server import on_one_core_each
from tests.bench.classroom.site import Site

# All times are real seconds.
JOINING = 10.0  # in which everybody opens the join page
CLICK_PERIOD = 5.0
CLICKING = 10.0  # before the fault, and again after it
CLICKED_MACHINE, FAILED_MACHINE = "worker-4", "worker-2"


async def measure_class_fault(site: Site, count: int) -> list[Row]:
    """Measure on one core. Raises an ExceptionGroup if a learner does not see the fault."""
    timings = Timings()
    waits: list[float] = []
    number, code = await site.instructor.open_class()
    async with site.create_learners([find_lesson()] * count, timings) as learners:
        with on_one_core_each(site.pids.values()):
            async with asyncio.TaskGroup() as tasks:
                for learner in learners:
                    tasks.create_task(learner.join(code))
                    await asyncio.sleep(JOINING / count)
            async with asyncio.TaskGroup() as tasks:
                clicking = [tasks.create_task(keep_clicking(learner)) for learner in learners]
                await asyncio.sleep(CLICKING)
                watching = [wait_for_fault(learner.page.cluster, waits) for learner in learners]
                await asyncio.gather(site.instructor.class_fault(number, FAILED_MACHINE), *watching)
                await asyncio.sleep(CLICKING)
                for task in clicking:
                    task.cancel()
    return [
        Row(f"a fault for a class of {count} is seen after, median", median(waits), "s"),
        Row("  the last learner", max(waits), "s"),
        Row("  from Join to the first picture, p99", percentile(timings.openings, 0.99), "s"),
        Row("  a click while all clocks run, p50", percentile(timings.clicks, 0.5), "s"),
        Row("  the same, p99", percentile(timings.clicks, 0.99), "s"),
    ]


async def keep_clicking(learner: Learner) -> None:
    """Start the clock. Then pull a cable and put it back, again and again."""
    cluster = learner.page.cluster

    def has_cable() -> bool:
        return cluster.tables["machines"][CLICKED_MACHINE]["cable"]

    await cluster.send({"do": "play"})
    while True:
        await asyncio.sleep(CLICK_PERIOD * learner.rng.uniform(0.2, 1.8))
        verb = "inject" if has_cable() else "heal"
        await cluster.click({"do": verb, "fault": "isolate", "machine": CLICKED_MACHINE}, has_cable)


async def wait_for_fault(cluster: ClusterOnPage, waits: list[float]) -> None:
    with timed(waits):
        await cluster.wait_for(lambda: not cluster.tables["machines"][FAILED_MACHINE]["power"], "the fault")
