"""An instructor follows the plan "A two-hour class" on a real server, with simulated learners.

Of its lessons, CI plays the one that the instructor leads.
"""

import asyncio
import csv
import os
import re
import subprocess
import sys
from collections.abc import Callable

import pytest

from courses import catalogue
from courses.catalogue.plans import PlanStep
from courses.rehearsal.browser import Browser
from courses.rehearsal.htmx_sockets import open_htmx_sockets
from tests.courses.rehearsal.browsers import sign_in
from tests.support import sampling
from tests.support.servers import ROOT, Server
from tests.support.timeouts import TIMEOUT

CLASS = "/teach/classes/1/"
LAST_EVENT = "All replacements are ready."


@pytest.fixture
def temperaments() -> list[str]:
    return ["careful", "hasty", "stuck"] if sampling.is_exhaustive else ["stuck"]


@pytest.fixture
def server(tmp_path, temperaments):
    """A server whose demo class has a rehearsal."""
    served = Server(tmp_path).start()
    options = [*(f"--{name}=1" for name in temperaments), "--patience=0.01"]
    variables = {"K8SARCH_NO_VENV": "1", "DJANGO_SETTINGS_MODULE": "k8sarch.settings"}
    rehearsal = subprocess.Popen(
        [sys.executable, "manage.py", "rehearse", served.join_code(), *options],
        cwd=ROOT,
        env={**os.environ, **variables, "K8SARCH_DATA": str(tmp_path)},
    )
    yield served
    rehearsal.kill()
    rehearsal.wait()
    served.stop()


class Instructor:
    """Reads the console, and clicks its buttons by their words."""

    def __init__(self, browser: Browser, learners: int) -> None:
        self.browser, self.page = browser, ""
        self.learners = learners
        self.everybody = f"{learners} of {learners}"

    async def wait_until(self, condition: Callable[[], bool], again: str = "") -> None:
        """Reload the console until `condition()` is true. Meanwhile, click the button `again`."""
        pause = 0.5
        try:
            async with asyncio.timeout(TIMEOUT):
                while True:
                    self.page = " ".join((await self.browser.get(CLASS)).text.split())
                    if condition():
                        return
                    if again:
                        await self.click(again)
                        # A click restarts the search for the next event. A busy server needs time to end it.
                        pause += 0.5
                    await asyncio.sleep(pause)
        except TimeoutError:
            raise AssertionError(f"the console stays at: {re.sub('<.*?>', '', self.page)}") from None

    async def read(self, text: str) -> None:
        await self.wait_until(lambda: text in self.page)

    def all_at(self, *steps: str) -> bool:
        found = re.findall(r'class="tile-step" role="cell"> ?(\w+)', self.page)
        return len(found) == self.learners and set(found) <= set(steps)

    def form_of(self, words: str) -> tuple[str, dict[str, str]] | None:
        """The action and the fields that the enabled button with these words sends."""
        for action, form in re.findall(r'<form [^>]*action="([^"]+)"(.*?)</form>', self.page):
            button = re.search(rf"<button([^>]*)> ?{re.escape(words)} ?</button>", form)
            if button and " disabled" not in button[1]:
                sent = [*re.findall(r'<input type="hidden"([^>]*)>', form), button[1]]
                return action, dict(re.findall(r'name="(\w+)" value="([^"]*)"', " ".join(sent)))
        return None

    async def click(self, words: str) -> None:
        if self.form_of(words) is None:
            await self.wait_until(lambda: self.form_of(words) is not None)
        self.page = " ".join((await self.browser.post(*self.form_of(words))).text.split())

    async def follow(self, step: PlanStep) -> None:
        """Click what the step's text has in bold, each when the text says."""
        await self.click(step.lesson.number if step.lesson else step.title)
        if step.lesson:
            await self.read(f"{self.everybody} submitted")
        for words in re.findall(r"\*\*(.+?)\*\*", step.live):
            if words != "Next event":
                await self.click(words)
            else:
                await self.go_to_last_event()
        if step.lesson:
            await self.wait_until(lambda: self.all_at("Check", "Done"))
            await self.click("Ask")
            await self.read(f"{self.everybody} answered")

    async def go_to_last_event(self) -> None:
        while True:
            await self.read(f"{self.everybody} clusters have arrived")
            if LAST_EVENT in self.page:
                return
            await self.click("Next event")


async def test_two_hour_plan_gives_everybody_all_marks(server, temperaments):
    learners = len(temperaments)
    plan = catalogue.read(catalogue.CONTENT).course.plan("two-hours")
    steps = [step for step in plan.steps if sampling.is_exhaustive or step.locked or not step.lesson]
    lessons = sum(1 for step in steps if step.lesson)
    instructor = Instructor(await sign_in(server), learners)
    (console,) = await open_htmx_sockets(instructor.browser, await instructor.browser.get(CLASS))
    await instructor.read(f"{learners} learner")

    await instructor.click(plan.title)
    for step in steps:
        await instructor.follow(step)

    book = await instructor.browser.get(f"{CLASS}gradebook-details.csv")
    await console.close()
    await instructor.browser.close()
    rows = list(csv.DictReader(book.text.splitlines()))
    assert [[row["predicted"], row["experiment checked"], row["explained"]] for row in rows] == [
        ["yes"] * 3
    ] * learners * lessons
    assert [row["Assignment"][:3] for row in rows if "done with the class" in str(row)] == ["6.1"] * learners
