"""A simulated learner: joins with the code, opens the class's lesson, and does there what a person can do.

Everything goes through the site's pages, forms and sockets. The right answers come from the lesson file.
Times are real seconds; `patience` stretches or shortens all thinking.
"""

import asyncio
import math
import random
import re
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from websockets.exceptions import WebSocketException

from courses.catalogue.challenges import Challenge
from courses.catalogue.lesson import Block, Lesson
from courses.catalogue.questions import Quiz
from courses.learning.tries import quiz_key
from courses.rehearsal.browser import Browser, Page, Refused
from courses.rehearsal.htmx_sockets import HtmxSocket, open_htmx_sockets
from courses.rehearsal.stage import SocketClosed, Stage
from k8sarch.cluster import extract_typed_text
from k8sarch.explain.script import PLACEHOLDER, Execute, Wait, parse_script

OFFER = re.compile(r'class="class-bar-offer is-(\w+)"\s+action="(/class/offers/\d+/)"')
CHOICE = re.compile(r'type="radio" name="choice"')
CLASS_LESSON = re.compile(r'data-class-lesson="([^"]+)"[^>]*data-to="([^"]+)"')
HELD = re.compile(r'data-held-before="(\d)"')
SLIDE = re.compile(r'id="slide"[^>]*data-step="([^"]*)"[^>]*data-question="([^"]*)"')
CLUSTER = re.compile(r'data-socket="([^"]+/cluster/)"')
QUESTION = re.compile(r'name="question" value="(\d+)"')
PICKS = re.compile(r'data-picks="([^"]+)"')
CARD = re.compile(r'name="card" value="(\d+)">.*?<span>(.*?)</span>', re.DOTALL)
STEP = re.compile(r'<li data-shape="[^"]*">.*?<span>(.*?)</span>', re.DOTALL)
OPEN_TIMEOUT = 60.0  # real seconds
IDLE_PERIOD = 0.25  # real seconds between two looks at the page while waiting

Failures = (OSError, TimeoutError, Refused, SocketClosed, WebSocketException)


class Person:
    """One simulated learner. `rng` makes the random choices."""

    def __init__(
        self,
        base_url: str,
        nickname: str,
        lesson: Lesson,
        *,
        seed: int,
        patience: float = 1.0,
        tls: bool = False,
    ) -> None:
        self.browser = Browser(base_url, tls=tls)
        self.nickname, self.lesson = nickname, lesson
        self.rng = random.Random(seed)
        self.patience = patience
        self.stage = Stage()
        self.sockets: list[HtmxSocket] = []
        self.answered: set[str] = set()
        # What the class bar says.
        self.class_lesson = self.class_url = ""
        self.held_before = 0  # the step before which the class waits
        self.has_hand_up = False
        self.offers = ""  # the HTML of that part
        # In a lecture: the step on the slide, and the key of its question.
        self.slide = self.question = ""

    @property
    def path(self) -> str:
        return f"/lessons/{self.lesson.module_slug}/{self.lesson.slug}/"

    # Join and leave

    async def join(self, code: str) -> None:
        """Join the class. Raises Refused if it is closed or the nickname is taken."""
        await self.browser.get(f"/join/?code={code}")
        await self.browser.post("/join/", {"code": code, "nickname": self.nickname})

    async def open(self, url: str = "") -> None:
        """Open the lesson's page, or that of a lecture, with its cluster and the class bar."""
        async with asyncio.timeout(OPEN_TIMEOUT):
            page = await self.browser.get(url or self.path)
            if not SLIDE.search(page.text):
                await self.stage.open(self.browser, f"/ws{self.path}")
            elif cluster := CLUSTER.search(page.text):
                await self.stage.open(self.browser, cluster[1])
            await self.open_sockets(page)

    async def open_sockets(self, page: Page) -> None:
        self.read_parts(page.text)
        self.sockets = await open_htmx_sockets(self.browser, page, self.read_parts)

    def read_parts(self, html: str) -> None:
        """Take in the slide and the parts of the class bar that a page or a message contains."""
        if 'id="class-bar-lesson"' in html:
            self.held_before = int(match[1]) if (match := HELD.search(html)) else 0
        if 'id="class-bar-hand"' in html:
            self.has_hand_up = "/class/hand/lower/" in html
        if 'id="class-bar-offer"' in html:
            self.offers = html
        if match := CLASS_LESSON.search(html):
            self.class_lesson, self.class_url = match.groups()
        if match := SLIDE.search(html):
            self.slide, self.question = match.groups()

    async def go_to(self, lesson: Lesson, url: str = "") -> None:
        """Leave the page, and open another lesson, or the lecture at `url`."""
        await self.close()
        self.lesson, self.stage, self.slide = lesson, Stage(), ""
        await self.open(url)

    async def close(self) -> None:
        """Close all connections."""
        for close in (self.stage.close, *(socket.close for socket in self.sockets)):
            with suppress(*Failures):
                await close()
        await self.browser.close()

    async def think(self, least: float, most: float) -> None:
        """Wait a while, then answer offers."""
        await asyncio.sleep(self.patience * self.rng.uniform(least, most))
        await self.answer_offers()

    async def idle_while(self, condition: Callable[[], bool], seconds: float = math.inf) -> None:
        """Only answer offers while `condition()` is true, for `seconds` of thinking at most."""
        deadline = time.monotonic() + self.patience * seconds
        while condition() and time.monotonic() < deadline:
            if self.stage.closed:
                raise SocketClosed(self.stage.closed)
            await asyncio.sleep(IDLE_PERIOD)
            await self.answer_offers()

    # In a lesson

    async def look(self, of: str) -> None:
        """Select a thing or a part of the page, and ask for its causes."""
        await self.stage.send({"do": "looked", "of": of})
        if not of.startswith("part:"):
            await self.stage.send({"do": "why", "of": of})

    async def predict(self, *, is_right: bool) -> None:
        if self.lesson.predict is not None:
            await self.stage.send({"do": "predict", **self.choose_prediction(is_right=is_right)})

    def choose_prediction(self, *, is_right: bool) -> dict[str, Any]:
        """The answer, by the kind of its question. A wrong one is a misconception that the lesson knows."""
        request: dict[str, Any] = {}
        if self.lesson.predict:
            question = self.lesson.predict.question
            if question.kind == "choice":
                candidates = [choice.text for choice in question.choices if choice.is_right == is_right]
                request["choice"] = self.rng.choice(candidates)
            elif question.kind == "number":
                wrong = [number for number, _ in question.misconceptions] or [
                    question.smallest,
                    question.largest,
                ]
                estimate = round(question.nominal * self.rng.uniform(0.95, 1.05))
                number = estimate if is_right else self.rng.choice(wrong)
                request["number"] = max(question.smallest, min(number, question.largest))
            else:
                request["shape"] = self.shape(question.among[0])
        return request

    def shape(self, pattern: str) -> str:
        """A random shape in the picture that matches the pattern."""
        table = pattern.partition("/")[0]
        names = sorted(self.stage.tables.get(table, {})) or ["cp-1"]
        matching = [
            name for name in names if re.match(pattern.replace("*", ".*"), f"{table}/{name}")
        ] or names
        return f"{table}/{self.rng.choice(matching)}"

    async def act(self, line: str) -> None:
        """Send a command of a script in the way the page's controls do."""
        line = Execute(self.fill_placeholders(line)).without_waiting().line
        words = line.split()
        if words[0] in ("fault", "heal"):
            settings = dict(word.split("=", 1) for word in words[2:])
            verb = "inject" if words[0] == "fault" else "heal"
            await self.stage.send({"do": verb, "fault": words[1], **settings})
        elif words[0] == "move":
            await self.move(" ".join(words[1:]))
        elif words == ["solved"]:
            await self.browser.post(f"{self.path}check/", {})
        elif typed := extract_typed_text(line):
            await self.stage.send({"do": "kubectl", "line": typed})
        elif words[:2] == ["machine", "add"]:
            await self.stage.send({"do": "add_worker", "zone": words[3].removeprefix("zone=")})
        elif words[:2] == ["machine", "remove"]:
            await self.stage.send({"do": "remove_worker", "machine": words[2]})

    async def move(self, line: str) -> None:
        """Make a move in the place of a component, and wait for the next turn."""
        stage = self.stage
        if not stage.role:
            await stage.send({"do": "scene", "name": "cluster", "focus": ""})
            await stage.until(lambda: bool(stage.role))
        before = stage.role["round"], stage.last_move
        await stage.send({"do": "move", "line": line})
        await self.until(lambda: (stage.role["round"], stage.last_move) != before, 30)
        await self.idle_while(lambda: stage.role["state"] == "settling")

    def fill_placeholders(self, line: str) -> str:
        """The line with its placeholders replaced, as far as the projection tells."""
        return PLACEHOLDER.sub(lambda match: self.resolve_placeholder(match[1]), line)

    def resolve_placeholder(self, name: str) -> str:
        """The value of a placeholder such as `etcd-leader` or `pod:web`."""
        kind, _, app = name.partition(":")
        if kind in ("pod", "unready-pod"):
            rows = sorted(self.stage.tables.get("pods", {}).items())
            pods = (
                key.rpartition("/")[2]
                for key, row in rows
                if kind == "pod" or not (row.get("ready") or row.get("deleting"))
            )
            return next((pod for pod in pods if pod.startswith(f"{app}-")), name)
        if kind == "node-of":
            rows = sorted(self.stage.tables.get("pods", {}).items())
            return next((row["node"] for key, row in rows if f"/{app}-" in key and row.get("node")), name)
        program = name.removesuffix("-leader")
        leaders = (
            key.partition("/")[0]
            for key, row in sorted(self.stage.tables.get("components", {}).items())
            if key.endswith(f"/{program}") and row.get("leads")
        )
        return next(leaders, "cp-1")

    async def pass_time(self, seconds: float, speed: float) -> None:
        """Run the cluster at `speed` for `seconds` of cluster time, or until the task is passed."""
        until = self.stage.at + int(seconds * 1_000_000)
        await self.stage.send({"do": "pace", "speed": speed})
        await self.stage.send({"do": "play"})
        await self.until(lambda: self.stage.at >= until or self.is_passed, 20 + 2 * seconds / speed)
        await self.stage.send({"do": "pace", "speed": 1})

    async def until(self, condition: Callable[[], bool], timeout: float) -> bool:
        """Wait until `condition()` is true, for `timeout` real seconds. Returns whether it is."""
        with suppress(TimeoutError):
            async with asyncio.timeout(timeout):
                await self.stage.until(condition)
        return condition()

    @property
    def is_passed(self) -> bool:
        return bool(self.stage.verdict.get("passed"))

    @property
    def class_faults(self) -> list[int]:
        """The instants of the instructor's commands in this cluster."""
        points = self.stage.tables.get("turning_points", {}).values()
        return sorted(row["at"] for row in points if row.get("sender") == "instructor")

    async def do_blocks(self, blocks: tuple[Block, ...]) -> None:
        for block in blocks:
            await self.think(5, 15)
            if isinstance(block, Challenge):
                await self.design(block)
            address = f"{self.path}blocks/{block.key}/"
            await self.browser.post(address, {})
            for shape in await self.candidates(address):
                await self.browser.post(address, {"shape": shape})

    async def design(self, challenge: Challenge) -> None:
        """Build the reference design, and wait for its test."""
        for step in parse_script(challenge.reference.prepare[: -len(challenge.experiment.prepare)]):
            if isinstance(step, Wait):
                await self.pass_time(step.duration / 1_000_000, speed=60)
            elif isinstance(step, Execute):
                await self.act(step.without_waiting().line)
        await self.browser.post(f"{self.path}design/test/", {})
        while f'hx-get="{self.path}design/test/"' in (await self.browser.get(f"{self.path}strip/")).text:
            await asyncio.sleep(1)

    async def candidates(self, address: str) -> list[str]:
        """The shapes that the form with this address offers, in random order. Picks after the right one are
        ignored."""
        page = (await self.browser.get(f"{self.path}strip/")).text
        match = PICKS.search(page.partition(address)[2].partition("</form>")[0])
        shapes = match[1].split() if match else []
        return self.rng.sample(shapes, len(shapes))

    async def explain(self, tries: int) -> None:
        """Put the cards of the causal chain in any order and check them, `tries` times."""
        for _ in range(tries):
            page = (await self.browser.get(f"{self.path}strip/")).text
            cards = CARD.findall(page)
            await self.check_cards(page, self.rng.sample(cards, len(cards)))

    async def copy_solution(self) -> None:
        """Read the solution of the cards, and put them in that order."""
        with suppress(Refused):
            await self.browser.post(f"{self.path}explain/", {"show": "1"})
        page = (await self.browser.get(f"{self.path}strip/")).text
        positions = {step: index for index, step in enumerate(STEP.findall(page))}
        cards = sorted(CARD.findall(page), key=lambda card: positions.get(card[1], len(positions)))
        await self.check_cards(page, cards)

    async def check_cards(self, page: str, cards: list[tuple[str, str]]) -> None:
        """Send the cards, as (index, sentence), in this order."""
        question = QUESTION.search(page)
        if question is None:  # the cluster has recorded no chain
            return
        await self.think(2, 6)
        fields = {"question": question[1], "card": [index for index, _ in cards]}
        with suppress(Refused):
            await self.browser.post(f"{self.path}explain/", fields)

    async def answer(self, quiz: Quiz, *, is_right: bool) -> None:
        await self.browser.post(
            f"{self.path}answer/{quiz.name}/", self.choose_answer(quiz, is_right=is_right)
        )

    def choose_answer(self, quiz: Quiz, *, is_right: bool) -> dict[str, Any]:
        candidates = [index for index, choice in enumerate(quiz.choices) if choice.is_right == is_right]
        return {"choice": self.rng.choice(candidates)}

    # In the class

    async def answer_slide(self, *, is_right: bool) -> None:
        """Answer the question of the lecture's slide."""
        quiz = next((quiz for quiz in self.lesson.quizzes if quiz_key(quiz) == self.question), None)
        fields = (
            self.choose_answer(quiz, is_right=is_right) if quiz else self.choose_prediction(is_right=is_right)
        )
        await self.browser.post(f"{self.class_url}answers/", {"question": self.question, **fields})

    async def raise_hand(self, message: str) -> None:
        with suppress(Refused):
            await self.browser.post("/class/hand/", {"message": message})
            self.has_hand_up = True

    async def lower_hand(self) -> None:
        with suppress(Refused):
            await self.browser.post("/class/hand/lower/", {})

    async def answer_offers(self) -> None:
        """Answer a new offer from the instructor, once."""
        match = OFFER.search(self.offers)
        if match is None or match[2] in self.answered:
            return
        self.answered.add(match[2])
        choices = len(CHOICE.findall(self.offers.partition(match[0])[2].partition("</form>")[0]))
        request = {"do": "choose", "choice": str(self.rng.randrange(choices))} if choices else {"do": "take"}
        with suppress(Refused):
            await self.browser.post(match[2], request)
