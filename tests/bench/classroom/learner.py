"""A learner in a class, who does lessons on their real page, one action at a time."""

import asyncio
import random
import re
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from html import unescape
from uuid import uuid4

from courses.catalogue.lesson import Lesson
from courses.rehearsal.browser import Browser, Page
from courses.rehearsal.person import CARD, PICKS, QUESTION, STEP, Failures, Person
from tests.bench.classroom.figures import BenchError, Timings, timed
from tests.bench.classroom.page import LessonPage
from tests.bench.classroom.steps import Step

CURIOSITIES = (0.0, 0.5, 1.0)
WHY_SHARE = 0.25  # of the turning points, for the most curious
ACTIONS_MAX = 200  # in one lesson
FORM_ACTION = re.compile(r'hx-post="([^"]+)"')
OFFERED_COMMAND = re.compile(r"<code>((?:kubectl|etcdctl) \S+ [^<]+)</code>")  # see text_commands.js
LISTING = re.compile(r"<pre\b.*?</pre>", re.DOTALL)

Action = Callable[[], Awaitable[None]]


class Learner(Person):
    """By their `number`, learners run none, half or all of the read-only commands that the steps offer.

    One who `leaves` the steps begins each task with a command that nobody else gives. One who `hurries` lets
    time jump, and sees only the solution of a slider. `actions` counts those in the open lesson.
    """

    page: LessonPage

    def __init__(self, address: str, number: int, lesson: Lesson, timings: Timings) -> None:
        super().__init__(address, f"Learner {number}", lesson, seed=number)
        self.browser = Browser(address, compression="deflate")
        self.number, self.timings = number, timings
        self.curiosity = CURIOSITIES[number % len(CURIOSITIES)]
        self.choices = random.Random(-number)  # apart from `rng`, so that the pace does not change them
        self.leaves = self.hurries = False
        self.actions = 0
        self.seen_steps: set[str] = set()
        self.planned: list[Action] = []
        self.moves: list[str] = []

    async def join(self, code: str) -> None:
        """Join the class, and open the learner's lesson. Raises Refused."""
        await self.browser.fetch_assets(await self.browser.get(f"/join/?code={code}"))
        with timed(self.timings.openings):
            response = await self.browser.post("/join/", {"code": code, "nickname": self.nickname})
            if response.path != self.lesson.url:
                response = await self.browser.get(self.lesson.url)
            await self.open_page(response)

    async def go_to(self, lesson: Lesson) -> None:
        await asyncio.shield(self.page.close())  # closing a socket would swallow a cancellation
        self.lesson = lesson
        with timed(self.timings.openings):
            await self.open_page(await self.browser.get(lesson.url))

    async def open_page(self, response: Page) -> None:
        self.page = LessonPage(self.browser, self.lesson, response, self.timings)
        self.stage = self.page.cluster
        self.actions, self.seen_steps, self.planned = 0, set(), []
        answer = self.lesson.task.answer if self.lesson.task else ()
        self.moves = [line.removeprefix("move ") for line in answer if line.startswith("move ")]
        await self.page.open()

    async def close(self) -> None:
        with suppress(AttributeError, *Failures):  # there is no page if joining has failed
            await self.page.close()
        await self.browser.close()

    @property
    def has_finished(self) -> bool:
        return self.page.step_id == "end"

    async def finish_lesson(self, period: float = 0.0) -> None:
        """Do the rest of the lesson, with an action about every `period` real seconds. Raises BenchError
        unless that earns all its marks."""
        while not self.has_finished:
            due = time.monotonic() + period * self.rng.uniform(0.5, 1.5)
            await self.do_next_action()
            await asyncio.sleep(due - time.monotonic())
        earned = self.page.strip.html.count('class="mark is-earned"')
        if earned != len(self.lesson.marks):
            raise BenchError(
                f"{self.nickname} has earned only {earned} marks in lesson {self.lesson.number}."
            )

    async def do_next_action(self) -> None:
        """Do what the step suggests, and wait until the page is at rest. Raises BenchError."""
        page, step = self.page, self.page.step
        self.actions += 1
        if self.actions > ACTIONS_MAX:
            raise BenchError(f"{self.nickname} does not get past {step.id} in lesson {self.lesson.number}.")
        page.cluster.reduces_motion = self.hurries
        if step.id not in self.seen_steps:
            self.seen_steps.add(step.id)
            self.planned = self.plan_actions(step)
        if self.planned:
            await self.planned.pop(0)()
        elif step.part is None and "open" in step.section.data:
            await self.answer_question(step)
        else:
            await page.press_main_button(lambda: self.fill_placeholders(self.moves.pop(0)))

    def plan_actions(self, step: Step) -> list[Action]:
        """Return the actions that come before the main button in this step."""
        cluster = self.page.cluster
        actions: list[Action] = []
        if self.page.recording:
            return actions
        if self.leaves and step.part == 0:
            actions.append(partial(self.type_command, f"kubectl create configmap learner-{uuid4().hex[:8]}"))
        for line in map(unescape, OFFERED_COMMAND.findall(LISTING.sub("", step.section.html))):
            if cluster.is_read_only_line(line) and self.choices.random() < self.curiosity:
                actions.append(partial(self.type_command, line))
        if step.point and step.point["of"] and self.choices.random() < self.curiosity * WHY_SHARE:
            actions.append(partial(cluster.ask_why, step.point["of"]))
        for slider in self.lesson.sliders:
            if step.id == f"try-{slider.name}":
                known = (slider.start, *slider.solutions)
                wrong = next(position for position in slider.positions if position not in known)
                tries = (slider, slider.moved_to(wrong), slider.solved)
                actions += [partial(self.try_slider, slider.name, moved.query) for moved in tries]
            elif step.id == f"solution-{slider.name}":
                actions.append(partial(self.page.load_slider, slider.name, slider.solved.query))
        if step.id == "cards" and "open" in step.section.data:
            # Two tries, a look at the answer, and the right order.
            actions += [partial(self.send_cards, extra) for extra in ({}, {}, {"show": "1"}, {})]
        return actions

    async def type_command(self, line: str) -> None:
        await self.page.cluster.type_command(line)
        await self.page.follow_cluster()

    async def try_slider(self, name: str, query: str) -> None:
        if not self.hurries:
            await self.page.load_slider(name, query)

    async def send_cards(self, extra: dict[str, str]) -> None:
        """Submit the cards in random order, or in the right order if the solution is shown."""
        html = self.page.step.section.html
        cards = CARD.findall(html)
        self.choices.shuffle(cards)
        positions = {sentence: index for index, sentence in enumerate(STEP.findall(html))}
        cards.sort(key=lambda card: positions.get(card[1], len(positions)))
        fields = {"question": QUESTION.findall(html), "card": [index for index, _ in cards]}
        await self.page.submit(FORM_ACTION.findall(html)[0], {**fields, **extra})

    async def answer_question(self, step: Step) -> None:
        """Send the form of a prediction, of a quiz, or of a question about the picture."""
        html = step.section.html
        fields = {}
        if picks := PICKS.search(html):
            shapes = picks[1].split()
            picked = step.section.data.get("picked")
            fields["shape"] = shapes[shapes.index(picked) + 1 if picked else 0]
        if step.id == "predict":
            question = self.lesson.predict.question
            if question.kind == "number":
                fields["number"] = str(question.nominal)
            elif question.kind == "choice":
                fields["choice"] = next(choice.text for choice in question.choices if choice.is_right)
        elif step.id.startswith("quiz-"):
            choices = self.lesson.quiz(step.id.removeprefix("quiz-")).choices
            fields["choice"] = str([choice.is_right for choice in choices].index(True))
        await self.page.submit(FORM_ACTION.findall(html)[0], fields)
        if step.id == "predict":
            await self.page.advance()
