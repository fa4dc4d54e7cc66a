"""A learner who remembers what the site showed and acknowledged, to hold it against the database later."""

import asyncio
import json
import re
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any

from courses import catalogue
from courses.rehearsal.person import Failures, Person
from courses.rehearsal.stage import Stage
from k8sarch.cluster import parse_spec
from tests.bench.classroom.instructor import LESSON_NUMBER
from tests.support.audit import Seen, not_from_tape
from tests.support.services import PostgreSQL
from tests.support.timeouts import TIMEOUT

CLICK = re.compile(r"click=(\d+)")
TAPE = """select at, line from sandbox_tapeline join sandbox_branchrecord branch on branch.id = branch_id
    where sandbox_id = %s order by index"""


class Witness(Person):
    """`acknowledged` maps the number of each command that a page has shown to its instant. `shown` is the
    number of the last change that it has shown. `waits`: how long each acknowledgement took, in seconds."""

    def __init__(self, address: str, nickname: str, seed: int = 0) -> None:
        lesson = catalogue.current().numbered(LESSON_NUMBER)
        assert lesson is not None, "the course has this lesson"
        super().__init__(address, nickname, lesson, seed=seed)
        self.clicks = 0
        self.shown: int | None = None
        self.sandbox = ""
        self.acknowledged: dict[int, int] = {}
        self.sent_at: dict[int, float] = {}  # when each unacknowledged command was sent
        self.waits: list[float] = []
        self.seen: list[Seen] = []
        self.taken_back: list[tuple[int, int]] = []  # a page went from the first change back to the second

    async def connect(self) -> None:
        """Open the lesson's cluster on a new socket, as a page does when it has lost one."""
        self.stage, self.sent_at = Stage(self.on_message), {}
        await self.stage.open(self.browser, f"/ws{self.path}?beat=1", self.shown)

    async def disconnect(self) -> None:
        """Drop the socket without waiting for a server that may hang."""
        if self.stage.websocket is not None:
            self.stage.websocket.transport.abort()
        with suppress(*Failures):
            await self.stage.close()

    def on_message(self, message: dict[str, Any]) -> None:
        if message["kind"] not in ("projection", "frame"):
            return
        if message["kind"] == "projection":
            self.sandbox = message.get("sandbox", self.sandbox)
            self.seen.append(Seen(message["number"], message["at"], message["digest"]))
            events = list(message["tables"]["events"].values())
            if self.shown is not None and message["number"] < self.shown:
                self.taken_back.append((self.shown, message["number"]))
        else:
            events = [row for table, _key, row in message["rows"] if table == "events" and row]
        self.shown = message["number"]
        for event in events:
            if event.get("kind") == "act" and (found := CLICK.search(event["text"])):
                self.acknowledged.setdefault(int(found[1]), event["at"])
                if (sent_at := self.sent_at.pop(int(found[1]), None)) is not None:
                    self.waits.append(time.monotonic() - sent_at)

    async def send_click(self) -> int:
        """Send a command that no other equals, and return its number. Raises SocketClosed."""
        self.clicks += 1
        self.sent_at[self.clicks] = time.monotonic()
        await self.act(f"kubectl annotate namespace shop click={self.clicks} --overwrite")
        return self.clicks

    async def click(self) -> bool:
        """Send a command, and wait for the response. Returns whether it was carried out. Raises
        SocketClosed."""
        stage, stage.error = self.stage, ""
        number = await self.send_click()
        await stage.until(lambda: number in self.acknowledged or bool(stage.error))
        return number in self.acknowledged

    async def until_closed(self) -> str:
        """Wait until the server closes the socket, and return its code and reason."""
        async with asyncio.timeout(TIMEOUT):
            await self.stage.until(lambda: bool(self.stage.closed))
        return self.stage.closed

    # Afterwards

    def saved(self, database: PostgreSQL) -> dict[int, int]:
        """Map the number of each command on the tape to its instant."""
        lines = database.rows(TAPE, self.sandbox)
        return {int(found[1]): at for at, line in lines if (found := CLICK.search(line))}

    def lost(self, database: PostgreSQL) -> list[int]:
        """The acknowledged commands that are not on the tape at their instant."""
        return sorted(number for number, _at in self.acknowledged.items() - self.saved(database).items())

    def replay(self, database: PostgreSQL) -> Callable[[], list[Seen]]:
        """A function that finds the projections that the tape does not lead to. It can run elsewhere."""
        ((spec,),) = database.rows("select spec from sandbox_sandboxrecord where id = %s", self.sandbox)
        lines = database.rows(TAPE, self.sandbox)
        return partial(not_from_tape, self.seen, parse_spec(json.loads(spec)), lines)

    def shown_wrongly(self, database: PostgreSQL) -> list[object]:
        """The projections that the tape does not lead to, or that took changes back."""
        return [*self.replay(database)(), *self.taken_back]
