"""The instructor of a load run, who opens classes and watches them."""

import re
from contextlib import suppress
from html import unescape
from typing import Self

from websockets.exceptions import WebSocketException

from courses.rehearsal.browser import Browser, Page, Refused
from courses.rehearsal.htmx_sockets import CONNECTS, HtmxSocket
from courses.rehearsal.stage import SocketClosed
from tests.bench.classroom.figures import BenchError

LESSON_NUMBER = "6.1"
LESSON = "/lessons/a-worker-dies/node-failure-and-eviction/"

REFUSAL = re.compile(r'class="notice error">\s*([^<]+?)\s*<')
Failures = (OSError, EOFError, TimeoutError, Refused, SocketClosed, WebSocketException)


async def open_sockets(browser: Browser, page: Page) -> list[HtmxSocket]:
    """Open the htmx sockets of a page, with heartbeats, as its scripts do."""
    sockets = {unescape(path): HtmxSocket() for path in CONNECTS.findall(page.text)}
    for path, socket in sockets.items():
        await socket.open(browser, f"{path}{'&' if '?' in path else '?'}beat=1")
    return list(sockets.values())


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
        return number, find_join_code(await self.browser.get(f"/teach/classes/{number}/live/"))

    async def choose(self, number: int, lesson: str, *, is_alone: bool = True) -> None:
        """Begin a live class on that lesson."""
        fields = {"lesson": lesson, "is_alone": "on" if is_alone else ""}
        await self.browser.post(f"/teach/classes/{number}/live/begin/", fields)

    async def class_fault(self, number: int, machine: str) -> None:
        """A power cut for the whole class. Raises Refused with what the console says."""
        form = {"fault": "power_off", "where": machine}
        page = await self.browser.post(f"/teach/classes/{number}/faults/", form)
        refusal = REFUSAL.search(page.text)
        if refusal is not None:
            raise Refused(refusal[1])

    async def watch(self, number: int) -> Page:
        """Open console and projector of a class."""
        page = await self.browser.get(f"/teach/classes/{number}/live/")
        self.pages[number] = page
        self.consoles += await open_sockets(self.browser, page)
        screen = await self.browser.get(f"/teach/classes/{number}/projector/")
        self.projectors += await open_sockets(self.browser, screen)
        return page

    async def open_class(self, lesson: str = LESSON_NUMBER, *, is_alone: bool = True) -> tuple[int, str]:
        """Create a class at a lesson with console and projector. Returns its number and join code."""
        number, code = await self.new_class(f"Class {len(self.pages) + 1}")
        await self.choose(number, lesson, is_alone=is_alone)
        await self.watch(number)
        return number, code

    def check_sockets(self) -> None:
        """Raises BenchError unless all consoles and projectors are open and have received something."""
        for socket in (*self.consoles, *self.projectors):
            if not socket.received or not socket.reading or socket.reading.done():
                raise BenchError("A console or a projector has not followed its class.")

    async def stop_watching(self) -> None:
        """Close all consoles and projectors."""
        for sockets in (self.consoles, self.projectors):
            while sockets:
                await sockets.pop().close()

    async def close(self) -> None:
        with suppress(*Failures):
            await self.stop_watching()
            await self.browser.close()


def find_join_code(page: Page) -> str:
    """The join code that a console shows."""
    found = re.search(r"\b[A-HJ-NP-Z2-9]{4}-[A-HJ-NP-Z2-9]{4}\b", page.text)
    assert found is not None, "a console shows the join code"
    return found[0]
