"""A learner who writes an exam, and remembers what the site confirmed and how long it took."""

import asyncio
import re
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass, field
from random import Random
from typing import TypeVar

from courses.catalogue import exercises
from courses.rehearsal.browser import Browser, Page
from courses.rehearsal.stage import Content, Stage
from k8sarch.cluster import parse_typed_command
from k8sarch.explain.script import Execute, Wait, find_typed_text, parse_script
from tests.bench.classroom.figures import BenchError
from tests.bench.classroom.instructor import Failures

Result = TypeVar("Result")
TASK_LINK = re.compile(r'href="(/practice/tasks/exam-\d+/)"')
# Times are real seconds.
LOCKED_OUT_AFTER = 120.0
FIRST_WAIT, LONGEST_WAIT = 0.5, 10.0  # between attempts to connect, as in static/js/sandbox/connection/
THINKING = 2.0, 8.0  # before each command
READS = 6  # commands that only look, before the repair
WRONG_EVERY = 6  # so many learners have one among them who repairs wrongly


@dataclass(slots=True)
class Experience:
    """Real seconds for `pages`, for `openings` of clusters, and for `commands` that read. `confirmed` has the
    lines of the tape that a page has shown. `served_at`: monotonic times of the site's answers."""

    sitting_url: str = ""
    pages: list[float] = field(default_factory=list)
    openings: list[float] = field(default_factory=list)
    commands: list[float] = field(default_factory=list)
    confirmed: list[str] = field(default_factory=list)
    served_at: list[float] = field(default_factory=list)
    failures: int = 0
    failed_at: float = 0.0  # when a request first failed, or the socket was first lost


class ExamWriter:
    def __init__(self, address: str, number: int) -> None:
        self.number = number
        self.browser = Browser(address, compression="deflate")
        self.experience = Experience()
        self.stage = Stage()
        self.task_url = self.task = ""
        self.outputs: dict[str, Content] = {}

    async def join(self, code: str) -> None:
        await self.browser.get(f"/join/?code={code}")
        await self.browser.post("/join/", {"code": code, "nickname": f"Learner {self.number + 1}"})

    async def write(
        self, exam_url: str, find_task: Callable[[str], Awaitable[tuple[str, int]]]
    ) -> Experience:
        """Begin the exam, work on all tasks, and hand in. `find_task` returns the exercise and the variant
        behind the URL of a task. Raises BenchError if the learner is locked out."""
        self.experience, self.rng = Experience(), Random(self.number)
        self.browser.fetched.clear()
        await self.load(lambda: self.browser.get(exam_url))
        await asyncio.sleep(self.rng.uniform(0, THINKING[1]))
        sitting = await self.load(lambda: self.browser.post(exam_url, {}))
        self.experience.sitting_url = sitting.path
        for self.task_url in dict.fromkeys(TASK_LINK.findall(sitting.text)):
            await asyncio.sleep(self.rng.uniform(*THINKING))
            await self.work(*await find_task(self.task_url))
        await self.load(lambda: self.browser.post(f"{sitting.path}end/", {}))
        return self.experience

    async def work(self, slug: str, number: int) -> None:
        exercise = exercises.find(slug)
        assert exercise is not None, "the pool has only practice tasks"
        variant, self.task = exercise.variant(number), f"{slug}/{number}"
        await self.load(lambda: self.browser.get(self.task_url))
        await self.retry(self.connect)
        for index in range(READS):
            await self.think()
            await self.type(f"kubectl get pods -A -l look!={index} --request-timeout=1s", is_timed=True)
        is_wrong = variant.wrong and self.number % WRONG_EVERY == 0
        for step in parse_script(variant.wrong if is_wrong else variant.solution, awaits=True):
            if isinstance(step, Execute):
                await self.think()
                await self.type(find_typed_text(step.line))
            elif isinstance(step, Wait):
                await self.skip_to(self.stage.at + step.duration)
        await self.think()
        await self.stage.close()

    async def retry(self, attempt: Callable[[], Awaitable[Result]]) -> Result:
        """Return the result of the first attempt that succeeds."""
        wait = FIRST_WAIT
        try:
            async with asyncio.timeout(LOCKED_OUT_AFTER):
                while True:
                    with suppress(*Failures):
                        result = await attempt()
                        self.experience.served_at.append(time.monotonic())
                        return result
                    self.note_failure()
                    await asyncio.sleep(wait * self.rng.uniform(0.8, 1.2))
                    wait = min(2 * wait, LONGEST_WAIT)
        except TimeoutError:
            where = f"{self.task}, at {self.stage.at / 1e6:.0f} s: {self.stage.error}"
            raise BenchError(f"Learner {self.number + 1} is locked out in {where}") from None

    def note_failure(self) -> None:
        self.experience.failures += 1
        self.experience.failed_at = self.experience.failed_at or time.monotonic()

    async def load(self, request: Callable[[], Awaitable[Page]]) -> Page:
        begun = time.monotonic()
        page = await self.retry(request)
        self.experience.pages.append(time.monotonic() - begun)
        await self.retry(lambda: self.browser.fetch_assets(page))
        return page

    async def connect(self) -> None:
        begun, stage = time.monotonic(), Stage(self.on_message)
        await stage.open(self.browser, f"/ws{self.task_url}?beat=1")
        self.stage = stage
        self.experience.openings.append(time.monotonic() - begun)
        await self.stage.send({"do": "play"})

    def on_message(self, message: Content) -> None:
        if message["kind"] == "printed" and not message.get("more"):
            self.outputs[message["id"]] = message

    async def think(self) -> None:
        """Wait for some seconds. Meanwhile the page connects again if it loses its socket."""
        with suppress(TimeoutError):
            async with asyncio.timeout(self.rng.uniform(*THINKING)):
                await self.stage.until(lambda: bool(self.stage.closed))
        if self.stage.closed:
            self.note_failure()
            await self.retry(self.connect)

    async def request(self, request: Content, is_done: Callable[[], bool]) -> None:
        """Send a request until it is done, each time on a socket that is open."""

        async def attempt() -> None:
            if self.stage.closed:
                await self.connect()
                self.experience.served_at.append(time.monotonic())
            await self.stage.send(request)
            await self.stage.until(is_done)

        await self.retry(attempt)

    async def type(self, line: str, *, is_timed: bool = False) -> None:
        begun, command_id = time.monotonic(), f"{len(self.outputs):x}"
        await self.request(
            {"do": "kubectl", "id": command_id, "line": line}, lambda: command_id in self.outputs
        )
        self.experience.confirmed.append(parse_typed_command(line).line())
        if is_timed and not self.outputs[command_id].get("failed"):  # a broken cluster takes its time
            self.experience.commands.append(time.monotonic() - begun)

    async def skip_to(self, at: int) -> None:
        await self.request({"do": "run_until", "what": "instant", "at": at}, lambda: self.stage.at >= at)
        await self.request({"do": "play"}, lambda: True)
