"""`manage.py bench class`: runs the chosen loads, one after the other, on a new site."""

import asyncio
import tempfile
import time
from argparse import Namespace
from collections import Counter
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.bench.classroom.fault import measure_class_fault
from tests.bench.classroom.figures import Row, load
from tests.bench.classroom.instructor import Instructor
from tests.bench.classroom.lecture import measure_lecture
from tests.bench.classroom.lesson import measure_first_motion, measure_further_learners
from tests.bench.classroom.main_path import MainPathLoad
from tests.bench.classroom.server import CLUSTERS, serve
from tests.bench.classroom.site import Site


@dataclass(frozen=True, slots=True)
class ClassRun:
    """`options` are those of the command. `sizes` has the number of learners for each load to run."""

    options: Namespace
    sizes: dict[str, int]
    report: Callable[[str], None]

    def run(self) -> None:
        """Report the figures after each load. Raises BenchError or an ExceptionGroup if one fails."""
        self.report(f"load of this machine before: {load()}")
        with tempfile.TemporaryDirectory() as folder:
            asyncio.run(self.measure(Path(folder)))

    async def measure(self, folder: Path) -> None:
        start = self.start_several_servers if self.options.processes else self.start_one_server
        async with start(folder) as site, site.instructor:
            for name, count in self.sizes.items():
                self.report(f"-- {name}; the server has pid {', '.join(map(str, site.pids.values()))}")
                begun = time.monotonic()
                for row in await self.run_load(site, name, count):
                    self.report(str(row))
                self.report(str(Row("  this load took", round(time.monotonic() - begun), "s")))
                site.instructor.check_sockets()
                await site.instructor.stop_watching()

    async def run_load(self, site: Site, name: str, count: int) -> list[Row]:
        match name:
            case "follow" | "leave":
                return await measure_further_learners(site, count, leave=name == "leave")
            case "together":
                return await measure_first_motion(site, count)
            case "lecture":
                return await measure_lecture(site, count)
            case "fault":
                return await measure_class_fault(site, count)
            case _:
                main_path = MainPathLoad(site, self.options.seconds, self.report)
                return await main_path.measure(count, some_leave=not self.options.nobody_leaves)

    @asynccontextmanager
    async def start_one_server(self, folder: Path) -> AsyncIterator[Site]:
        async with serve(folder):  # the first start builds the front end, which doubles a server's memory
            pass
        async with serve(folder) as served:
            instructor = Instructor(served.address)
            await instructor.sign_in(served.instructor, served.password)
            try:
                yield Site({served.address: served.pid}, instructor)
            finally:
                self.report_errors(Counter(served.errors()))

    @asynccontextmanager
    async def start_several_servers(self, folder: Path) -> AsyncIterator[Site]:
        from tests.support.shared_site import SharedSite  # the container image has no tests/support/

        with SharedSite(folder, self.options.processes, fsync=True) as shared:
            for server in shared.servers:
                server.environment["K8SARCH_CLUSTERS"] = str(CLUSTERS)
            await shared.revive()
            instructor = Instructor(shared.address)
            await instructor.sign_in(shared.demo["instructor"], shared.demo["password"])
            try:
                yield Site({server.address: server.process.pid for server in shared.servers}, instructor)
            finally:
                self.report_errors(shared.errors())

    def report_errors(self, errors: Counter[str]) -> None:
        for message, count in errors.most_common(10):
            self.report(f"{count} x a server logged: {message}")
