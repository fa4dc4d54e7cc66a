"""A lecture hall: everybody joins from one address, predicts, and follows the instructor through a lesson."""

import asyncio
import re
import time
from contextlib import AsyncExitStack

from courses.catalogue.lesson import Lesson
from courses.rehearsal.browser import Browser
from courses.rehearsal.person import CLUSTER, Person
from courses.rehearsal.stage import Content, Stage
from tests.bench.classroom.cluster import TIMEOUT
from tests.bench.classroom.figures import BenchError, Row, Timings, percentile, timed
from tests.bench.classroom.lesson import find_lesson
from tests.bench.classroom.page import LessonPage
from tests.bench.classroom.server import on_one_core_each
from tests.bench.classroom.site import Site
from tests.bench.classroom.steps import Step

# All times are real seconds.
JOINING = 45.0  # in which everybody opens the join page
PREDICTING = 8.0  # in which everybody sends a prediction
TALKING = 3.0  # of the instructor in each step
VERDICT_INTERVAL = 0.025  # for each follower
SHOW = re.compile(r'data-show="([^"]+)"')
SOCKET = re.compile(r'data-socket="([^"]+)"')
RIGHT = re.compile(r"Right: <b>\d+ of (\d+)</b>")


class Console(LessonPage):
    """This follows static/js/lecture/presenter.js."""

    shown_at = 0.0  # when the last step was posted (monotonic)

    @property
    def cluster_path(self) -> str:
        return SOCKET.findall(self.response.text)[0]

    async def show(self, step: Step, *, is_chosen: bool = True) -> None:
        self.shown_at = time.monotonic()
        await super().show(step, is_chosen=is_chosen)
        scene, focus = self.cluster.scene
        view = {"step": step.id, "slide": step.section.id, "scene": scene, "focus": focus}
        await self.browser.post(SHOW.findall(self.response.text)[0], view, htmx=True)


class Follower(Person):
    """`changed_at` is when the slide or the instant of the picture last changed (monotonic)."""

    def __init__(self, address: str, number: int, lesson: Lesson) -> None:
        super().__init__(address, f"Learner {number}", lesson, seed=number)
        self.browser = Browser(address, compression="deflate")
        self.stage = Stage(self.on_message)
        self.shown: tuple[str, int] = ("", 0)
        self.changed_at = 0.0
        self.slide_html = ""

    async def join(self, code: str) -> None:
        """Load all that a phone loads, up to the first picture."""
        await self.browser.fetch_assets(await self.browser.get(f"/join/?code={code}"))
        page = await self.browser.post("/join/", {"code": code, "nickname": self.nickname})
        await self.browser.fetch_assets(page)
        await self.open_sockets(page)
        await self.stage.open(self.browser, f"{CLUSTER.findall(page.text)[0]}?beat=1")
        await self.stage.send({"do": "scene", "name": "cluster", "focus": ""})

    def read_parts(self, html: str) -> None:
        super().read_parts(html)
        if 'id="slide"' in html:
            self.slide_html = html
        self.on_message({})

    def on_message(self, content: Content) -> None:
        if self.shown != (self.slide, self.stage.at):
            self.shown, self.changed_at = (self.slide, self.stage.at), time.monotonic()


async def measure_lecture(site: Site, count: int) -> list[Row]:
    """Measure on one core. Raises BenchError or an ExceptionGroup if anybody is left behind."""
    lesson, instructor = find_lesson(), site.instructor
    number, code = await instructor.open_class(is_alone=False)
    console = Console(instructor.browser, lesson, instructor.pages[number], Timings())
    followers = [Follower(site.address, index, lesson) for index in range(count)]
    async with AsyncExitStack() as stack:
        for page in (console, *followers):
            stack.push_async_callback(page.close)
        console.step_id = "join"
        await console.open()
        stack.enter_context(on_one_core_each(site.pids.values()))
        rows = await measure_joining(followers, code)
        begun, cpu_before = time.monotonic(), site.measure_cpu()
        rows += await measure_lesson(console, followers)
        share = (site.measure_cpu() - cpu_before) / (time.monotonic() - begun)
        return [
            *rows,
            Row("  CPU of the server during the lesson", 100 * share, "% of a core"),
            Row("  memory of server and workers", site.measure_memory(), "MiB"),
        ]


async def measure_joining(followers: list[Follower], code: str) -> list[Row]:
    waits: list[float] = []

    async def join(follower: Follower) -> None:
        await asyncio.sleep(follower.rng.uniform(0, JOINING))
        with timed(waits):
            await follower.join(code)

    begun = time.monotonic()
    await asyncio.gather(*map(join, followers))
    return [
        Row(
            f"{len(followers)} arrive in {JOINING:g} s; all see the cluster after",
            time.monotonic() - begun,
            "s",
        ),
        Row("  from the join page to the first picture, p99", percentile(waits, 0.99), "s"),
    ]


async def measure_predicting(followers: list[Follower]) -> list[Row]:
    waits: list[float] = []

    async def predict(follower: Follower) -> None:
        await asyncio.sleep(follower.rng.uniform(0, PREDICTING))
        with timed(waits):
            await follower.answer_slide(is_right=follower.rng.random() < 0.5)

    begun = time.monotonic()
    await asyncio.gather(*map(predict, followers))
    return [
        Row(f"  they predict in {PREDICTING:g} s; all are confirmed after", time.monotonic() - begun, "s"),
        Row("  a prediction, p99", percentile(waits, 0.99), "s"),
    ]


async def measure_lesson(console: Console, followers: list[Follower]) -> list[Row]:
    """Press the main button up to the last step."""
    rows: list[Row] = []
    delays: list[float] = []
    async with asyncio.TaskGroup() as tasks:
        while console.step_id != "end":
            before = console.step_id
            await console.press_main_button(str)
            await asyncio.sleep(TALKING)
            await wait_for_all(console, followers)
            if console.step_id != before:
                delays += [max(follower.changed_at - console.shown_at, 0) for follower in followers]
            if console.step_id == "predict":
                rows += await measure_predicting(followers)
            elif console.step_id == "result":
                counted = int(RIGHT.findall(followers[0].slide_html)[0])
                rows.append(Row("  answers that are lost", len(followers) - counted, ""))
                for follower in followers:
                    tasks.create_task(load_verdict(follower, len(followers) * VERDICT_INTERVAL))
    return [
        *rows,
        Row(f"  text and picture of a step arrive after, p50 of {len(delays)}", percentile(delays, 0.5), "s"),
        Row("  the same, p99", percentile(delays, 0.99), "s"),
        Row("  the same, at worst", percentile(delays, 1), "s"),
    ]


async def wait_for_all(console: Console, followers: list[Follower]) -> None:
    """Wait until everybody has the step and the instant of the console."""
    deadline = time.monotonic() + TIMEOUT
    while late := [
        follower for follower in followers if follower.shown != (console.step_id, console.cluster.at)
    ]:
        if time.monotonic() > deadline:
            raise BenchError(f"{len(late)} learners do not see {console.step_id}, but {late[0].shown}.")
        await asyncio.sleep(0.1)


async def load_verdict(follower: Follower, spread: float) -> None:
    """Raises BenchError unless the learner is told whether they were right. See follower.js."""
    await asyncio.sleep(follower.rng.uniform(0, spread))
    page = await follower.browser.get(f"{follower.class_url}answers/", htmx=True)
    if not re.search(r'class="(holds|misread)"', page.text):
        raise BenchError(f"{follower.nickname} has no verdict.")
