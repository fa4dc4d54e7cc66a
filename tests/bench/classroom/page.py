"""The page of a lesson: what its main button does, and the requests that it sends by itself.

This follows static/js/lesson/: main.js, live.js, task.js, strip.js and tour.js.
"""

import asyncio
import re
from collections.abc import Callable, Mapping
from html import unescape
from math import inf

from courses.catalogue.lesson import Lesson
from courses.rehearsal.browser import Browser, Page
from courses.rehearsal.htmx_sockets import HtmxSocket
from courses.rehearsal.person import PICKS
from courses.rehearsal.stage import Content
from tests.bench.classroom.cluster import TIMEOUT, ClusterOnPage
from tests.bench.classroom.figures import BenchError, Timings, timed
from tests.bench.classroom.instructor import open_sockets
from tests.bench.classroom.steps import SAME_MOMENT, Step, Strip

REFRESH_AFTER, ASK_AGAIN = 0.4, 0.3  # real seconds
SHORT_WAIT = 5_000_000  # microseconds; the main button skips such a wait before a part's first command
RECORDING = re.compile(r'data-recording="([^"]+)"\s+data-save="([^"]+)"')
FINISH_TOUR = re.compile(r'id="finish-tour"[^>]*?action="([^"]+)"')
RUN_FRAMES = re.compile(r'data-run="([^"]+)"')


class LessonPage:
    """`response` is the HTML page that the browser has loaded."""

    def __init__(self, browser: Browser, lesson: Lesson, response: Page, timings: Timings) -> None:
        self.browser, self.lesson, self.response, self.timings = browser, lesson, response, timings
        self.strip = Strip(response.text)
        self.recording = RECORDING.search(response.text)
        self.cluster = ClusterOnPage(timings, self.on_message)
        self.sockets: list[HtmxSocket] = []
        self.step_id = "start"
        self.followed_point: Content | None = None
        self.is_stale = asyncio.Event()
        self.refreshing = asyncio.create_task(self.keep_strip_fresh())
        self.hint_timer: asyncio.TimerHandle | None = None

    @property
    def cluster_path(self) -> str:
        return f"/ws{self.lesson.url}"

    async def open(self) -> None:
        """Load the rest, up to the first picture."""
        await self.browser.fetch_assets(self.response)
        self.sockets = await open_sockets(self.browser, self.response)
        if self.recording:
            await self.fetch_when_computed(self.recording[1])
        else:
            await self.cluster.open(self.browser, f"{self.cluster_path}?beat=1&page={id(self):x}")
            await self.cluster.wait_for(lambda: self.cluster.verdict, "the first verdict")
        await self.show(self.step, is_chosen=False)

    async def close(self) -> None:
        self.refreshing.cancel()
        for socket in (self.cluster, *self.sockets):
            await socket.close()

    # The strip

    def on_message(self, content: Content) -> None:
        """Ask for the steps if the cluster reports something that they lack."""
        data = self.strip.data
        events = [row for table, _, row in content.get("rows", ()) if table == "events" and row]
        has_acted = any(event.get("kind") == "act" for event in events)
        if (has_acted and int(data["step"]) <= 2) or (content.get("verdict") and self.lacks_verdict):
            self.is_stale.set()

    @property
    def lacks_verdict(self) -> bool:
        verdict, data = self.cluster.verdict, self.strip.data
        is_scored = "prediction" in data and len(verdict["measured"]) > int(data["scored"])
        has_cards = verdict["explained"] and "chain-form" not in self.strip.html
        return self.lacks_pass or is_scored or has_cards

    @property
    def lacks_pass(self) -> bool:
        return self.cluster.verdict.get("passed", False) and "passed" not in self.strip.data

    async def keep_strip_fresh(self) -> None:
        while True:
            await self.is_stale.wait()
            await asyncio.sleep(REFRESH_AFTER)
            self.is_stale.clear()
            self.update_strip(await self.browser.get(self.strip.data["refresh"]))

    def update_strip(self, response: Page) -> None:
        self.strip = Strip(response.text)
        if self.lacks_pass:
            self.is_stale.set()
        if self.hint_timer:
            self.hint_timer.cancel()
        if wait := self.strip.data.get("hint-wait"):
            self.hint_timer = asyncio.get_running_loop().call_later(float(wait), self.is_stale.set)

    async def wait_for_strip(self) -> None:
        """Wait until the steps know that the task is passed. Raises TimeoutError, and what a refresh has."""
        async with asyncio.timeout(TIMEOUT):
            while self.lacks_pass and not self.refreshing.done():
                await asyncio.sleep(0.05)
        if self.refreshing.done():
            self.refreshing.result()

    async def submit(self, path: str, fields: Mapping[str, str | list[str]]) -> None:
        """Send a form of a step."""
        with timed(self.timings.clicks):
            self.update_strip(await self.browser.post(path, fields, htmx=True))

    # Recordings

    async def fetch_when_computed(self, path: str, *, htmx: bool = False) -> Page:
        """Ask until the server has the result. Only the first response is timed. Raises TimeoutError."""
        with timed(self.timings.clicks):
            response = await self.browser.get(path, htmx=htmx)
        async with asyncio.timeout(TIMEOUT):
            while response.status == 202 or "refresh" in response.headers:
                await asyncio.sleep(ASK_AGAIN)
                response = await self.browser.get(path, htmx=htmx)
        return response

    async def load_slider(self, name: str, query: str) -> None:
        """Load the result of a slider's position, and its frames. Raises BenchError if the run fails."""
        result = await self.fetch_when_computed(f"/sliders/{name}/?{query}", htmx=True)
        frames = RUN_FRAMES.search(result.text)
        if frames is None:
            raise BenchError(f"The slider {name} has no result at {query}.")
        await self.fetch_when_computed(unescape(frames[1]))

    # The steps

    @property
    def steps(self) -> list[Step]:
        return self.strip.list_steps(self.cluster.verdict, self.cluster.points)

    @property
    def step(self) -> Step:
        """The step that is shown."""
        return self.find_step(self.step_id) or self.open_part

    @property
    def next_step(self) -> Step | None:
        return next(iter(self.later_steps), None)

    @property
    def later_steps(self) -> list[Step]:
        steps = self.steps
        return steps[steps.index(self.step) + 1 :]

    @property
    def open_part(self) -> Step:
        """The last part of the task that has begun."""
        return [step for step in self.steps if step.part is not None][-1]

    def find_step(self, step_id: str) -> Step | None:
        return next((step for step in self.steps if step.id == step_id), None)

    async def show(self, step: Step, *, is_chosen: bool = True) -> None:
        """Show a step with its scene. If it `is_chosen`, the cluster goes to its instant."""
        self.step_id = step.id
        if self.recording:
            await self.save_tour_position(self.recording[2])
            return
        point = step.point
        if step.id in ("result", "cards"):
            near = (point for point in self.cluster.points if abs(point["at"] - step.at) <= SAME_MOMENT)
            point = next(near, None)
        if scene := self.choose_scene(step, point or {}):
            await self.cluster.show_scene(*scene)
        if not is_chosen or step.at is None:
            return
        at = step.at
        if step.id == "result" and point and point["event"] != "command":
            at = max(at, point["at"])
        elif step.part is not None and not self.is_done(step) and not self.is_point_next:
            at = inf
        await self.cluster.go_to(at)

    def choose_scene(self, step: Step, point: Content) -> tuple[str, str] | None:
        """The name and the focus of a step's scene, if it has one."""
        data = step.section.data
        if "in-scene" in data:
            return data["in-scene"], data["in-focus"]
        if scene := data.get("scene", point.get("scene")):
            return scene, data.get("focus", point.get("focus", ""))
        if step.id.startswith("start") or PICKS.search(step.section.html):
            return self.lesson.scene or "cluster", self.lesson.focus
        return None

    async def save_tour_position(self, path: str) -> None:
        pages = [name for name in self.strip.sections if name.startswith("tour-")]
        unseen = [step for step in (self.step, *self.later_steps) if step.id in pages]
        await self.browser.post(path, {"step": str(len(pages) - len(unseen))})
        finish = FINISH_TOUR.search(self.strip.html)
        if finish and not unseen:
            await self.submit(finish[1], {})

    async def follow_cluster(self) -> None:
        """Show the step that describes what has happened in the cluster."""
        await self.wait_for_strip()
        step, point = self.step, self.cluster.current_point
        is_new, self.followed_point = point != self.followed_point, point
        if step.part is None and not step.point:
            return
        if point and is_new:
            await self.show(self.find_step(f"event-{point['number']}") or step, is_chosen=False)
        elif self.is_behind(step):
            await self.show(self.open_part, is_chosen=False)

    def is_behind(self, step: Step) -> bool:
        return step.point is not None and self.cluster.at - step.point["at"] > SAME_MOMENT

    # The main button

    def is_done(self, step: Step) -> bool:
        return step.part is not None and self.cluster.verdict["parts"][step.part]["state"] == "done"

    @property
    def is_point_next(self) -> bool:
        return bool(self.next_step and self.next_step.point)

    @property
    def expects_stop(self) -> bool:
        """Whether another turning point follows before the learner has anything new to do."""
        cluster, step, following = self.cluster, self.step, self.next_step
        if not cluster.verdict.get("expects_stop") or cluster.flags["past"] or cluster.flags["over"]:
            return False
        is_next_reached = following is not None and (bool(following.point) or self.is_done(following))
        return (bool(step.point) or self.is_done(step)) and not is_next_reached

    @property
    def is_at_work(self) -> bool:
        """Whether the learner works on the open part in this step, and does not only read."""
        if self.recording or self.cluster.verdict["passed"] or self.cluster.flags["past"]:
            return False
        if not self.step.point:
            return self.step.part is not None and self.step == self.open_part
        return not self.is_point_next and (self.next_step is None or self.next_step.part is None)

    async def press_main_button(self, choose_move: Callable[[], str]) -> None:
        """Press it in a step without an open form. In a role, make the move that `choose_move()` returns.
        Raises BenchError if the lesson cannot go on."""
        cluster = self.cluster
        command = cluster.verdict.get("next")
        wait = SHORT_WAIT if command and command["position"] == 0 else 0
        if self.expects_stop:
            await cluster.let_time_pass()
        elif not self.is_at_work:
            await self.advance()
            return
        elif "round" in self.open_part.section.data:
            await cluster.make_move(choose_move())
        elif command and command["at"] <= cluster.at + wait:
            await self.give(command)
        elif cluster.verdict["parts"][-1]["state"] == "missed" or (cluster.flags["over"] and not command):
            raise BenchError(f"Lesson {self.lesson.number} is stuck in {self.step_id}: {cluster.verdict}")
        else:
            await cluster.let_time_pass()
        await self.follow_cluster()

    async def advance(self) -> None:
        """Go to the next step. A part can end after its turning points, which are then skipped."""
        is_past = self.cluster.flags["past"]
        following = next((step for step in self.later_steps if is_past or not self.is_behind(step)), None)
        if following is None:
            raise BenchError(f"Lesson {self.lesson.number} has no step after {self.step_id}.")
        await self.show(following)

    async def give(self, command: Content) -> None:
        """Give the command that the verdict names."""
        cluster, line = self.cluster, command["line"]
        if command["at"] > cluster.at:
            await cluster.run_until(command["at"])
        if command["is_typed"]:
            await cluster.type_command(line)
            return
        later_parts = self.strip.parts[len(cluster.verdict["parts"]) :]
        is_wait_next = bool(later_parts) and "commands" not in later_parts[0].data
        approaches = line.startswith("heal") and not is_wait_next
        await cluster.send_fault(line, approaches=approaches)
        if not approaches and self.is_done(self.step) and not self.expects_stop and self.next_step:
            await self.advance()
