"""`bench exam`: a class writes one exam on a quiet site, under attack, and while its server is killed."""

import asyncio
import json
import sys
import time
from argparse import Namespace
from collections import Counter
from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, asynccontextmanager, nullcontext
from pathlib import Path
from subprocess import PIPE
from tempfile import TemporaryDirectory
from typing import Any

from tests.bench.classroom.exam_sites import SeveralServers, SingleServer
from tests.bench.classroom.exam_writer import ExamWriter, Experience
from tests.bench.classroom.figures import BenchError, Row, load, percentile
from tests.bench.classroom.server import ROOT, until_rests

KILLED_AFTER = 35.0  # real seconds; everybody is at work by then
KINDS = ("pages", "openings", "commands")
IMPORTS = "import json; from tests.bench.classroom import exam_records"
Records = dict[str, dict[str, Any]]  # see `exam_records.read_sittings`


async def run_exam(options: Namespace, report: Callable[[object], None]) -> int:
    """Report the figures of all runs, and return the number of losses. Raises BenchError."""
    async with AsyncExitStack() as stack:
        folder, count = Path(stack.enter_context(TemporaryDirectory())), options.processes
        site = SeveralServers(folder, stack, count) if count else SingleServer(folder, stack)
        await site.start()
        run = ExamRun(site, report)
        try:
            await run.prepare(options, stack)
            for name in ["quiet", *([options.only] if options.only else ["attacked", "killed"])]:
                await run.measure(name)
        finally:
            for message, count in site.count_errors().most_common(10):
                report(f"{count} x a server logged: {message}")
    return run.losses


class ExamRun:
    """`quiet` has the results of the first run, with which the others are compared."""

    def __init__(self, site: SingleServer | SeveralServers, report: Callable[[object], None]) -> None:
        self.site, self.report = site, report
        self.writers: list[ExamWriter] = []
        self.quiet: list[tuple[Experience, dict[str, Any]]] = []
        self.losses = 0

    async def call(self, call: str) -> Any:
        """Return the result of a function in `exam_records.py`."""
        code = f"{IMPORTS}; print(json.dumps(exam_records.{call}))"
        command = [sys.executable, "manage.py", "shell", "--no-imports", "--command", code]
        process = await asyncio.create_subprocess_exec(
            *command, cwd=ROOT, env=self.site.environment, stdout=PIPE
        )
        return json.loads((await process.communicate())[0])

    async def prepare(self, options: Namespace, stack: AsyncExitStack) -> None:
        """Set the exam, let the class join, and wait until the server has prepared the clusters."""
        self.exam = await self.call(f"create_exam({options.pool}, {options.tasks})")
        cpu_before = self.site.measure_cpu()
        for number in range(options.learners):
            writer = ExamWriter(self.site.address, number)
            stack.push_async_callback(writer.browser.close)
            await writer.join(self.exam["code"])
            self.writers.append(writer)
        cpu_seconds = await until_rests(self.site.measure_cpu, timeout=60 * options.pool) - cpu_before
        self.report(Row("joining, and preparing the clusters: CPU", cpu_seconds, "s"))

    async def find_task(self, url: str) -> tuple[str, int]:
        attempt_id = int(url.rstrip("/").rpartition("-")[2])
        sql = f"select exercise, variant from courses_exerciseattempt where id = {attempt_id}"
        return (await asyncio.to_thread(self.site.query, sql))[0]

    async def measure(self, name: str) -> None:
        async with self.attack() if name == "attacked" else nullcontext():
            self.report(f"-- {name}; load of this machine: {load()}")
            killed_at = time.monotonic() + KILLED_AFTER
            async with asyncio.TaskGroup() as group:
                tasks = [
                    group.create_task(writer.write(self.exam["url"], self.find_task))
                    for writer in self.writers
                ]
                if name == "killed":
                    await asyncio.sleep(KILLED_AFTER)
                    await self.site.kill(self.exam["shard"])
            handed_in_at = time.monotonic()
            records: Records = await self.call("read_sittings()")
            self.report(
                Row("from the last hand-in to the last verdict", time.monotonic() - handed_in_at, "s")
            )
        results = [(task.result(), records[task.result().sitting_url]) for task in tasks]
        self.quiet = self.quiet or results
        added = [record["seconds_added"] for record in records.values()]
        self.report_waits([experience for experience, _record in results])
        self.report(Row("exam time given back, p50", percentile(added, 0.5), "s"))
        self.report_losses(results)
        if name == "killed":
            self.report_lost_time(results, killed_at)

    @asynccontextmanager
    async def attack(self) -> AsyncIterator[None]:
        command = [sys.executable, "-m", "tests.bench.attacks", self.site.address]
        process = await asyncio.create_subprocess_exec(*command, cwd=ROOT, stdin=PIPE, stdout=PIPE)
        try:
            assert process.stdout is not None, "it was asked for a pipe"
            if await process.stdout.readline() != b"ready\n":
                raise BenchError("The attacks have not begun.")
            yield
            if process.returncode is not None:
                raise BenchError("The attacks have ended early.")
        finally:
            output, _ = await process.communicate(b"\n")
        self.report(f"attacks: {output.decode().strip()}")

    def report_waits(self, experiences: list[Experience]) -> None:
        for kind in KINDS:
            waits = [wait for experience in experiences for wait in getattr(experience, kind)]
            quiet_waits = [wait for experience, _record in self.quiet for wait in getattr(experience, kind)]
            ratio = percentile(waits, 0.99) / (percentile(quiet_waits, 0.99) or 1)
            self.report(Row(f"{len(waits)} {kind}, p50", percentile(waits, 0.5), "s"))
            self.report(Row("  p99", percentile(waits, 0.99), f"s, {ratio:.1f} times that of the quiet run"))
            self.report(Row("  the longest", max(waits, default=0), "s"))
        entrances = [experience.pages[0] for experience in experiences]
        others = [wait for experience in experiences for wait in experience.pages[1:]]
        self.report(Row("the longest first page, before the exam's clock starts", max(entrances), "s"))
        self.report(Row("the longest other page", max(others), "s"))
        failures = sum(experience.failures for experience in experiences)
        self.report(Row("requests that had to be repeated", failures, ""))

    def report_losses(self, results: list[tuple[Experience, dict[str, Any]]]) -> None:
        confirmed = sum(len(experience.confirmed) for experience, _record in results)
        lost = sum(
            (Counter(experience.confirmed) - Counter(record["commands"])).total()
            for experience, record in results
        )
        differences = [
            f"{quiet['verdicts']} became {record['verdicts']}"
            for (_, record), (_, quiet) in zip(results, self.quiet, strict=True)
            if record["verdicts"] != quiet["verdicts"]
        ]
        tasks = sum(len(record["verdicts"]) for _experience, record in results)
        self.report(Row("confirmed commands that are lost", lost, f"of {confirmed}"))
        self.report(
            Row("tasks that are solved", sum(record["passed"] for _, record in results), f"of {tasks}")
        )
        self.report(Row("learners with another verdict than in the quiet run", len(differences), ""))
        for difference in differences[:10]:
            self.report(f"  {difference}")
        self.losses += lost + len(differences)

    def report_lost_time(self, results: list[tuple[Experience, dict[str, Any]]], killed_at: float) -> None:
        """A learner is away from the kill until the first request that succeeds afterwards."""
        absences = [
            (min(later) - killed_at, record["seconds_added"])
            for experience, record in results
            if experience.failed_at
            and (later := [at for at in experience.served_at if at > experience.failed_at])
        ]
        losers = sum(away > added for away, added in absences)
        self.report(
            Row(f"{len(absences)} learners were away, the longest", max(absences, default=(0,))[0], "s")
        )
        self.report(
            Row("the least time that one of them got back", min((a for _, a in absences), default=0), "s")
        )
        self.report(Row("learners who lost exam time", losers, ""))
        self.losses += losers
