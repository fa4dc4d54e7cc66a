"""`manage.py bench class --processes N`: how many learners N servers with PostgreSQL hold.

The load is that of ramp.py. Each server is pinned to one core, in turn. The database
and the learners need cores, too, so the figures say what each part computes.
"""

import asyncio
import os
import tempfile
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

from tests.bench.classroom.figures import load
from tests.bench.classroom.learners import Instructor
from tests.bench.classroom.lesson import PACE, fill_caches
from tests.bench.classroom.ramp import Ramp
from tests.bench.classroom.server import CLUSTERS, cpu_of, pin, until_rests
from tests.support.shared_site import SharedSite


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

    def run(self) -> None:
        with (
            tempfile.TemporaryDirectory() as folder,
            SharedSite(Path(folder), self.processes, fsync=True) as site,
        ):
            self.site = site
            for server in site.servers:
                server.environment["K8SARCH_CLUSTERS"] = str(CLUSTERS)
            asyncio.run(self.measure())
            for error, count in site.errors().most_common(10):
                self.report(f"{count} x a server logged: {error}")

    async def measure(self) -> None:
        await self.site.revive()
        servers = [(each.address, each.process.pid) for each in self.site.servers]
        allowed = sorted(os.sched_getaffinity(0))
        self.report(
            f"{self.processes} servers on {len(allowed)} cores; load of this machine before: {load()}"
        )
        self.report(f"pace in the lesson: {PACE}")
        async with Instructor(self.site.servers[0].address) as instructor:
            await instructor.sign_in(self.site.demo["instructor"], self.site.demo["password"])
            for index, (address, pid) in enumerate(servers):
                await until_rests(partial(cpu_of, pid))
                await fill_caches(address, instructor)
                pin(pid, [allowed[index % len(allowed)]])
            begun, before = time.monotonic(), used(self.site)
            for row in await Ramp(servers, instructor, self.report).run():
                self.report(str(row))
            self.report(f"over the whole ramp, {cores(self.site, before, time.monotonic() - begun)}")
