"""`bench course`: what the pages of a large class cost, and whether an export delays a learner."""

import asyncio
import os
import sqlite3
import subprocess
import sys
import time
from collections.abc import Awaitable, Callable
from contextlib import closing
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from courses.rehearsal import browser
from tests.bench.classroom.figures import BenchError, Row, load, percentile
from tests.bench.classroom.instructor import LESSON, Instructor
from tests.bench.classroom.server import ROOT, Served, cpu_of, serve, until_rests
from tests.bench.classroom.witness import Witness

PAGES = {"Overview": "", "Grades": "gradebook/", "People": "people/", "Term": "term/"}
EXPORTS = {"CSV": "gradebook.csv", "XLSX": "gradebook.xlsx", "Details": "gradebook-details.csv"}
REPEATS = 5
CLICK_PAUSE, QUIET_SECONDS = 0.25, 5  # real seconds
TIMEOUT = 600  # real seconds


async def run_course(learners: int, week: int, report: Callable[[object], None]) -> None:
    """Raises BenchError."""
    with TemporaryDirectory() as name:
        folder = Path(name)
        async with serve(folder):  # the first start creates the database and the instructor
            report(f"Inventing the work of {learners} learners until week {week}. This takes minutes.")
        await measure_course(folder, create_large_class(folder, learners, week), report)


def create_large_class(folder: Path, learners: int, week: int) -> int:
    """Return its id. This needs another process, because the settings of this one name another database."""
    code = (
        f"from tests.bench.classroom import large_class; print(large_class.create_class({learners}, {week}))"
    )
    command = [sys.executable, "manage.py", "shell", "--no-imports", "--command", code]
    environment = os.environ | {"K8SARCH_DATA": str(folder), "K8SARCH_NO_VENV": "1"}
    return int(subprocess.run(command, cwd=ROOT, env=environment, check=True, stdout=subprocess.PIPE).stdout)


async def measure_course(folder: Path, class_id: int, report: Callable[[object], None]) -> None:
    browser.TIMEOUT = TIMEOUT  # for the longest export
    address = f"/teach/classes/{class_id}/"
    async with serve(folder) as server, Instructor(server.address) as instructor:

        async def measure_cpu(path: str) -> float:
            before = cpu_of(server.pid)
            await instructor.browser.get(address + path)
            return cpu_of(server.pid) - before

        await instructor.sign_in(server.instructor, server.password)
        report(Row("Grades, before any summary is stored: CPU", await measure_cpu(PAGES["Grades"]), "s"))
        await wait_for_summaries(folder)
        await until_rests(lambda: cpu_of(server.pid))
        for name, path in PAGES.items():
            report(
                Row(f"{name}: CPU, median", median([await measure_cpu(path) for _ in range(REPEATS)]), "s")
            )
        learner = await open_lesson(server)
        try:
            report_clicks("no export", await click_during(learner, asyncio.sleep(QUIET_SECONDS)), report)
            for name, path in EXPORTS.items():
                started, export = time.monotonic(), asyncio.create_task(measure_cpu(path))
                waits = await click_during(learner, export)
                report(Row(f"Export {name}: CPU, with the clicks", export.result(), "s"))
                report(Row(f"Export {name}: real time", time.monotonic() - started, "s"))
                report_clicks(f"export {name}", waits, report)
        finally:
            await learner.close()
        if errors := server.errors():
            raise BenchError(f"The server logged errors: {errors}")
    report(f"Load of this machine: {load()}")


async def wait_for_summaries(folder: Path) -> None:
    without_summary = (
        "courses_membership where learner_id not in (select learner_id from courses_worksummary)"
    )
    async with asyncio.timeout(TIMEOUT):
        with closing(sqlite3.connect(folder / "k8sarch.sqlite3")) as database:
            while database.execute(f"select count(*) from {without_summary}").fetchone()[0]:
                await asyncio.sleep(2)


async def open_lesson(server: Served) -> Witness:
    learner = Witness(server.address, "Witness")
    await learner.browser.get(LESSON)
    await learner.connect()
    await learner.click()  # the first command is slow, because it leaves the recording of the lesson
    return learner


async def click_during(learner: Witness, work: Awaitable[object]) -> list[float]:
    """Send commands until `work` is done. Return the real seconds until each was shown."""
    learner.waits.clear()
    task = asyncio.ensure_future(work)
    while not task.done():
        if not await learner.click():
            raise BenchError(f"A command was refused: {learner.stage.error}")
        await asyncio.wait([task], timeout=CLICK_PAUSE)
    return learner.waits.copy()


def report_clicks(during: str, waits: list[float], report: Callable[[object], None]) -> None:
    report(Row(f"A learner's command, {during}: median", 1000 * percentile(waits, 0.5), "ms"))
    report(Row(f"A learner's command, {during}: longest of {len(waits)}", 1000 * max(waits), "ms"))
