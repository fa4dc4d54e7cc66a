"""`manage.py bench class --processes N`: how many learners N servers with PostgreSQL hold.

Classes come one by one, until clicks take too long. Each server is pinned to one core, in turn. The database
and the learners need cores, too, so the figures say what each part computes.
"""

import asyncio
import os
import tempfile
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from tests.bench.classroom.class_run import (
    CLICK_P99,
    SETTLES,
    STEP,
    STEP_CLICKING,
    Row,
    load,
    percentile,
    taken,
)
from tests.bench.classroom.learners import LESSON_NUMBER, Instructor, Learner, Seen
from tests.support.shared_site import SharedSite

LEARNERS_MAX = 2_000
COMES_EACH = 0.1  # real seconds between two learners
RESTS = 0.1  # CPU seconds a second of a server that has finished its start


def cpu_of(pid: int) -> float:
    """CPU seconds of a process and its living children. Needs Linux."""
    with suppress(OSError):
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
        children = Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
        own = (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
        return own + sum(cpu_of(int(child)) for child in children)
    return 0.0


def used(site: SharedSite) -> list[float]:
    """CPU seconds of each server, then of PostgreSQL, and of the learners."""
    return [*(cpu_of(each.process.pid) for each in (*site.servers, site.postgresql)), time.process_time()]


def cores(site: SharedSite, before: list[float], took: float) -> str:
    """Describe what each part has computed in the `took` real seconds since `before`."""
    *servers, database, learners = [(now - then) / took for now, then in zip(used(site), before, strict=True)]
    of_servers = " + ".join(f"{each:.0%}" for each in servers)
    return f"of a core: servers {of_servers}, PostgreSQL {database:.0%}, learners {learners:.0%}"


class ProcessesRun:
    def __init__(self, processes: int, report: Callable[[str], None]) -> None:
        self.processes, self.report = processes, report
        self.seen, self.ends = Seen(), asyncio.Event()
        self.tasks: list[asyncio.Task] = []

    def run(self) -> None:
        with (
            tempfile.TemporaryDirectory() as folder,
            SharedSite(Path(folder), self.processes, fsync=True) as site,
        ):
            self.site = site
            asyncio.run(self.measure())
            for error, count in site.errors().most_common(10):
                self.report(f"{count} x a server logged: {error}")

    async def measure(self) -> None:
        await self.site.revive()
        await self.rest()
        allowed = sorted(os.sched_getaffinity(0))
        for index, server in enumerate(self.site.servers):
            for thread in Path(f"/proc/{server.process.pid}/task").iterdir():
                os.sched_setaffinity(int(thread.name), [allowed[index % len(allowed)]])
        self.report(
            f"{self.processes} servers on {len(allowed)} cores; load of this machine before: {load()}"
        )
        instructor, demo = Instructor(self.site.servers[0].address), self.site.demo
        await instructor.sign_in(demo["instructor"], demo["password"])
        held, has_failed = 0, False
        for count in range(STEP, LEARNERS_MAX, STEP):
            await self.open_class(instructor, range(count - STEP, count))
            if await self.holds(count):
                held, has_failed = count, False
            elif has_failed:  # one slow step can be noise
                break
            else:
                has_failed = True
        self.ends.set()
        await asyncio.gather(*self.tasks)
        self.report(str(Row("learners that it holds with every promise kept", held, "learners")))

    async def rest(self) -> None:
        """Wait until the servers have prepared what all lessons share."""
        spent = -1.0
        while (now := sum(used(self.site)[: self.processes])) - spent > RESTS * self.processes:
            spent = now
            await asyncio.sleep(1)

    async def open_class(self, instructor: Instructor, numbers: range) -> None:
        """Its learners connect to the servers in turn, as through a load balancer."""
        class_id, code = await instructor.new_class(f"Load run {numbers[0]}")
        await instructor.choose(class_id, LESSON_NUMBER)
        await instructor.watch(class_id)

        async def come(number: int) -> None:
            await asyncio.sleep((number - numbers[0]) * COMES_EACH)
            learner = Learner(self.site.servers[number % self.processes].address, number, self.seen)
            if await learner.arrive(code):
                self.tasks.append(asyncio.create_task(learner.click_on(self.ends)))

        await asyncio.gather(*map(come, numbers))
        await asyncio.sleep(SETTLES)

    async def holds(self, count: int) -> bool:
        begun, before = time.monotonic(), used(self.site)
        await asyncio.sleep(STEP_CLICKING)
        took, clicks = time.monotonic() - begun, taken(self.seen.clicks, begun)
        p50, p99 = percentile(clicks, 0.5), percentile(clicks, 0.99)
        self.report(
            f"{count:>4} learners: click p50 {p50 * 1e3:.0f} ms, p99 {p99 * 1e3:.0f} ms; "
            f"{cores(self.site, before, took)}"
        )
        return p99 < CLICK_P99 and not self.seen.failures
