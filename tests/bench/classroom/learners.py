"""The people of a load run: learners who join, open the class's lesson and click, and the instructor who
watches them. Every figure is real seconds as the browser saw them.
"""

import asyncio
import random
import re
import time
from collections.abc import AsyncIterator, Iterable, Iterator
from contextlib import asynccontextmanager, contextmanager, suppress
from dataclasses import dataclass, field
from html import unescape
from typing import Self

from websockets.exceptions import WebSocketException

from courses.rehearsal.browser import Browser, Page, Refused
from courses.rehearsal.htmx_sockets import CONNECTS, HtmxSocket
from courses.rehearsal.stage import SocketClosed, Stage
from tests.bench.classroom.figures import BenchError

LESSON_NUMBER = "6.1"
LESSON = "/lessons/a-worker-dies/node-failure-and-eviction/"
SOCKET = "/ws/lessons/a-worker-dies/node-failure-and-eviction/"
CLICKED = "worker-4"
CLICK_EACH = 5.0  # real seconds between two clicks of one learner
CLICK_TIMEOUT = 20.0  # real seconds

SCENE = re.compile(r'data-lesson-scene="([^"]+)"')
REFUSAL = re.compile(r'class="notice error">\s*([^<]+?)\s*<')
Failures = (OSError, EOFError, TimeoutError, Refused, SocketClosed, WebSocketException)


@dataclass(slots=True)
class Seen:
    """The measurements of one run. Each list holds (real time, real seconds).

    `joins` times the join page, `join_posts` from pressing Join to the lesson's page, and `projections` from
    pressing Join to the first projection. `clicks` end with the frame or response that shows them, and
    `approaches` when the clock stops at the next event. `lessons` counts those that were completed.
    """

    joins: list[tuple[float, float]] = field(default_factory=list)
    join_posts: list[tuple[float, float]] = field(default_factory=list)
    projections: list[tuple[float, float]] = field(default_factory=list)
    clicks: list[tuple[float, float]] = field(default_factory=list)
    approaches: list[tuple[float, float]] = field(default_factory=list)
    frames: int = 0
    lessons: int = 0
    slider_moves: int = 0


@contextmanager
def timed(pairs: list[tuple[float, float]]) -> Iterator[None]:
    """Append when the block began and how long it took, even if it is cancelled."""
    begun = time.monotonic()
    try:
        yield
    finally:
        pairs.append((begun, time.monotonic() - begun))


async def open_sockets(browser: Browser, page: Page) -> list[HtmxSocket]:
    """Open the htmx sockets of a page, with heartbeats, as its scripts do."""
    sockets = {unescape(path): HtmxSocket() for path in CONNECTS.findall(page.text)}
    for path, socket in sockets.items():
        await socket.open(browser, f"{path}{'&' if '?' in path else '?'}beat=1")
    return list(sockets.values())


class Learner:
    """One learner with a browser of their own."""

    def __init__(self, address: str, number: int, seen: Seen) -> None:
        self.browser = Browser(address, compression="deflate")
        self.number, self.seen = number, seen
        self.rng = random.Random(number)
        self.stage = Stage(self.on_message)
        self.lines: list[HtmxSocket] = []
        self.clock = {"paused": False, "approaching": False, "searching": False}
        self.affected_at: float | None = None  # real time at which the class's fault was seen here
        self.awaited = ""  # a machine whose power is going to be cut for all

    @property
    def is_running(self) -> bool:
        return not self.clock["paused"] or self.clock["approaching"] or self.clock["searching"]

    async def join(self, code: str) -> None:
        """Load the join page, join, and load the lesson up to its first projection. Raises Refused if joining
        leads elsewhere.
        """
        with timed(self.seen.joins):
            page = await self.browser.get(f"/join/?code={code}")
        await self.browser.fetch_assets(page)
        with timed(self.seen.projections):
            with timed(self.seen.join_posts):
                page = await self.browser.post("/join/", {"code": code, "nickname": f"Learner {self.number}"})
            if page.path != LESSON:
                raise Refused(f"joining leads to {page.path}, not to the lesson")
            await self.browser.fetch_assets(page)
            await self.stage.open(self.browser, f"{SOCKET}?beat=1")
        if scene := SCENE.search(page.text):
            await self.stage.send({"do": "scene", "name": scene[1], "focus": ""})
        self.lines = await open_sockets(self.browser, page)
        await self.browser.get(f"{LESSON}strip/", htmx=True)

    def on_message(self, content: dict) -> None:
        self.seen.frames += 1
        if content["kind"] in ("projection", "frame"):
            self.clock = {name: content.get(name, was) for name, was in self.clock.items()}
        if self.awaited and self.affected_at is None:
            machine = self.stage.tables.get("machines", {}).get(self.awaited)
            if machine is not None and not machine["power"]:
                self.affected_at = time.monotonic()

    async def keep_clicking(self) -> None:
        """Pull a cable and put it back, again and again. Raises TimeoutError if a click shows nothing."""
        await asyncio.sleep(self.rng.uniform(0.2, CLICK_EACH))
        while True:
            due = time.monotonic() + CLICK_EACH * self.rng.uniform(0.8, 1.2)
            with timed(self.seen.clicks):
                async with asyncio.timeout(CLICK_TIMEOUT):
                    await self.click()
            await asyncio.sleep(due - time.monotonic())

    async def click(self) -> None:
        """One click, up to the frame that shows what it changed."""
        was = self.stage.tables["machines"][CLICKED]["cable"]
        await self.stage.send({"do": "inject" if was else "heal", "fault": "isolate", "machine": CLICKED})
        await self.stage.until(lambda: self.stage.tables["machines"][CLICKED]["cable"] != was)

    async def close(self) -> None:
        with suppress(*Failures):
            await self.stage.close()
            for line in self.lines:
                await line.close()
            await self.browser.close()


@asynccontextmanager
async def clicking(people: Iterable[Learner]) -> AsyncIterator[None]:
    """Let these learners click during the block."""
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(each.keep_clicking()) for each in people]
        yield
        for task in tasks:
            task.cancel()


class Instructor:
    """A signed-in instructor with a console and a projector for each class."""

    def __init__(self, address: str) -> None:
        self.browser = Browser(address, compression="deflate")
        self.pages: dict[int, Page] = {}
        self.consoles: list[HtmxSocket] = []
        self.projectors: list[HtmxSocket] = []

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close()

    async def sign_in(self, name: str, password: str) -> None:
        """Raises Refused if signing in fails."""
        await self.browser.get("/sign-in/")
        await self.browser.post("/sign-in/", {"username": name, "password": password})

    async def new_class(self, name: str) -> tuple[int, str]:
        """Another class: its number and join code."""
        await self.browser.get("/teach/")
        page = await self.browser.post("/teach/classes/new/", {"name": name})
        number = int(page.path.split("/classes/")[1].split("/")[0])
        return number, code_on(page)

    async def choose(self, number: int, lesson: str) -> None:
        """The class is at that lesson from now on."""
        await self.browser.get(f"/teach/classes/{number}/")
        await self.browser.post(f"/teach/classes/{number}/lesson/", {"lesson": lesson})

    async def class_fault(self, number: int, machine: str) -> None:
        """A power cut for the whole class. Raises Refused with what the console says."""
        form = {"fault": "power_off", "where": machine, "is_confirmed": "on"}
        page = await self.browser.post(f"/teach/classes/{number}/faults/", form)
        refusal = REFUSAL.search(page.text)
        if refusal is not None:
            raise Refused(refusal[1])

    async def watch(self, number: int) -> Page:
        """Open console and projector of a class."""
        page = await self.browser.get(f"/teach/classes/{number}/")
        self.pages[number] = page
        self.consoles += await open_sockets(self.browser, page)
        screen = await self.browser.get(f"/teach/classes/{number}/projector/")
        self.projectors += await open_sockets(self.browser, screen)
        return page

    async def open_class(self) -> tuple[int, str]:
        """Create a class at the lesson with console and projector. Returns its number and join code."""
        number, code = await self.new_class(f"Class {len(self.pages) + 1}")
        await self.choose(number, LESSON_NUMBER)
        await self.watch(number)
        return number, code

    def check_sockets(self) -> None:
        """Raises BenchError unless all consoles and projectors are open and have received something."""
        for sockets in (self.consoles, self.projectors):
            if not sockets or any(
                not each.received or not each.reading or each.reading.done() for each in sockets
            ):
                raise BenchError("A console or a projector has not followed its class.")

    async def close(self) -> None:
        with suppress(*Failures):
            for line in (*self.consoles, *self.projectors):
                await line.close()
            await self.browser.close()


def code_on(page: Page) -> str:
    """The join code that a console shows."""
    found = re.search(r"\b[A-HJ-NP-Z2-9]{4}-[A-HJ-NP-Z2-9]{4}\b", page.text)
    assert found is not None, "a console shows the join code"
    return found[0]
