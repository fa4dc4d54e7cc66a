"""A learner who does all of lesson 6.1, with the requests of the real page."""

import asyncio
import re
import time
from collections.abc import Callable, Mapping

from courses.rehearsal.person import CARD, QUESTION
from courses.rehearsal.stage import Content
from tests.bench.classroom.figures import BenchError
from tests.bench.classroom.learners import LESSON, LESSON_NUMBER, Instructor, Learner, Seen, timed

# The learner's pace, in real seconds. Each wait varies by half of its length.
READING, THINKING = 20.0, 5.0
PACE = f"{READING:g} s of reading, then {THINKING:g} s before each click"
# As on the page: static/js/sandbox/state/playback.js, panels/index.js, lesson/main.js and lesson/slider.js
APPROACH, WHY_AGAIN, REFRESH_AFTER, SLIDER_AGAIN = 4, 1.0, 0.4, 0.3
STEP_TIMEOUT = 120.0  # real seconds for one step

MACHINE = "worker-2"
STOPS_MAX = 12  # turning points after one command
SLIDER_POSITIONS = (4, 1, 2)  # its start, a wrong value, and the solution
SLIDER = re.compile(r'action="(/sliders/[^"]+)"')
MARKS = 3


class LessonLearner(Learner):
    """A learner who `hurries` does not stop to think, and jumps from event to event."""

    def __init__(self, address: str, number: int, seen: Seen, *, hurries: bool = False) -> None:
        super().__init__(address, number, seen)
        self.hurries = hurries
        self.slider_positions: tuple[int, ...] = SLIDER_POSITIONS
        self.strip = ""  # the HTML of the lesson's steps

    async def attend(self, code: str) -> None:
        """Join the class, do the lesson, and close the page."""
        try:
            await self.join(code)
            await self.do_lesson()
        finally:
            await self.close()

    async def do_lesson(self) -> None:
        """Do the lesson on the open page. Raises BenchError unless that earns all its marks."""
        await self.think(READING)
        await self.predict()
        await self.think()
        await self.switch_power("inject")
        await self.continue_to("shop_complete")
        await self.refresh_until('data-scored="1"')
        await self.think()
        await self.ask_why()  # the click that opens the machine's menu
        await self.switch_power("heal")
        await self.until(lambda: self.stage.verdict["passed"], "the task to be passed")
        await self.refresh_until('name="question"')
        await self.move_sliders()
        await self.order_cards()
        if (earned := self.strip.count('class="mark is-earned"')) != MARKS:
            raise BenchError(f"Learner {self.number} has earned {earned} of {MARKS} marks.")
        self.seen.lessons += 1

    # Waiting

    async def think(self, seconds: float = THINKING) -> None:
        await asyncio.sleep(0 if self.hurries else seconds * self.rng.uniform(0.5, 1.5))

    async def until(self, condition: Callable[[], bool], what: str) -> None:
        """Raises BenchError if the server refuses a request, or `condition()` does not become true."""
        try:
            async with asyncio.timeout(STEP_TIMEOUT):
                await self.stage.until(lambda: condition() or bool(self.stage.error))
        except TimeoutError:
            raise BenchError(f"Learner {self.number} has waited {STEP_TIMEOUT:g} s for {what}.") from None
        if self.stage.error:
            raise BenchError(f"Learner {self.number} got an error: {self.stage.error}")

    # In the cluster

    @property
    def stops(self) -> list[str]:
        """The events of the turning points so far, without the learner's commands."""
        points = self.stage.tables.get("turning_points", {}).values()
        return [point["event"] for point in points if point["event"] != "command"]

    @property
    def machine(self) -> Content:
        return self.stage.tables["machines"][MACHINE]

    async def switch_power(self, verb: str) -> None:
        """Send the command. The page then runs to the next event, and selects the machine."""
        known, had_power = len(self.stops), self.machine["power"]
        with timed(self.seen.approaches):
            with timed(self.seen.clicks):
                await self.stage.send({"do": verb, "fault": "power_off", "machine": MACHINE})
                await self.approach()
                await self.ask_why()
                if had_power:
                    await self.stage.send({"do": "attend", "level": "closer"})
                await self.until(lambda: self.machine["power"] != had_power, "the command")
            await asyncio.sleep(0 if self.hurries else WHY_AGAIN)
            await self.ask_why(unasked=True)
            if had_power:
                await self.refresh()
                await self.until_stopped(known)

    async def continue_to(self, event: str) -> None:
        """Press "Next event" until the clock stops at this one."""
        for _ in range(STOPS_MAX):
            if event in self.stops:
                return
            await self.think()
            await self.next_event()
        raise BenchError(f"Learner {self.number} has not come to {event}, only to {self.stops}.")

    async def next_event(self) -> None:
        known = len(self.stops)
        with timed(self.seen.approaches):
            with timed(self.seen.clicks):
                await self.approach()
                await self.until(lambda: self.is_running or len(self.stops) > known, "the clock to start")
            await self.until_stopped(known)

    async def approach(self) -> None:
        seconds = 0 if self.hurries else APPROACH
        await self.stage.send({"do": "approach", "seconds": seconds, "slower": False})

    async def until_stopped(self, known: int) -> None:
        await self.until(
            lambda: len(self.stops) > known and not self.is_running, f"the event after {self.stops[:known]}"
        )

    async def ask_why(self, *, unasked: bool = False) -> None:
        await self.stage.send({"do": "why", "of": f"machines/{MACHINE}", "unasked": unasked})

    # In the steps

    async def submit(self, path: str, fields: Mapping[str, str | list[str]]) -> None:
        with timed(self.seen.clicks):
            self.strip = (await self.browser.post(LESSON + path, fields, htmx=True)).text

    async def predict(self) -> None:
        await self.submit("predict/", {"number": "355"})

    async def refresh(self) -> None:
        self.strip = (await self.browser.get(f"{LESSON}strip/", htmx=True)).text

    async def refresh_until(self, html: str) -> None:
        """Fetch the steps until the server has saved the verdict that puts `html` into them."""
        ends = time.monotonic() + STEP_TIMEOUT
        while html not in self.strip:
            if time.monotonic() > ends:
                raise BenchError(f"The steps of learner {self.number} do not show {html}.")
            await asyncio.sleep(REFRESH_AFTER)
            await self.refresh()

    async def move_sliders(self) -> None:
        """The learner takes the same time in a checkout whose lesson has no slider."""
        for position in self.slider_positions:
            await self.think()
            for path in set(SLIDER.findall(self.strip)):
                address = f"{path}?at={position}"
                with timed(self.seen.clicks):
                    page = await self.browser.get(address, htmx=True)
                async with asyncio.timeout(STEP_TIMEOUT):
                    while "refresh" in page.headers:
                        await asyncio.sleep(SLIDER_AGAIN)
                        page = await self.browser.get(address, htmx=True)
                if position == SLIDER_POSITIONS[-1] and "is-met" not in page.text:
                    raise BenchError(f"The slider of learner {self.number} does not meet its goals.")
                await self.browser.get(f"{path}frames/?at={position}")
                self.seen.slider_moves += 1

    async def order_cards(self) -> None:
        """Try twice, look at the answer, and put the cards in that order."""
        for extra in ({}, {}, {"show": "1"}, {}):
            await self.think()
            cards = CARD.findall(self.strip)
            self.rng.shuffle(cards)
            solution = self.strip.partition('<ol class="solution"')[2].partition("</ol>")[0]
            cards.sort(key=lambda card: (card[1] not in solution, solution.find(card[1])))
            fields = {"question": QUESTION.findall(self.strip), "card": [index for index, _ in cards]}
            await self.submit("explain/", {**fields, **extra})


async def fill_caches(address: str, instructor: Instructor) -> None:
    """Let one learner hurry through the lesson, so that the server has computed what it computes only once,
    such as the results of the slider."""
    number, code = await instructor.new_class("First learner")
    await instructor.choose(number, LESSON_NUMBER)
    await LessonLearner(address, 0, Seen(), hurries=True).attend(code)
